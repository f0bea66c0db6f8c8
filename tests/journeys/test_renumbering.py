"""An amendment in a real browser: its clause gets another number, and it changes that clause and no other."""

import re

TITLE = "Duties of members, version 1"
CONSENT = "The clinic keeps the consent form for ten years."
RECORD = "The clinic keeps the hand-over record for two years."
LOG = "The hotel keeps the medication log for two years."
LINE = "Budget line L5"


def numbered(*clauses):
    return "\n".join(f"{at}. {clause}" for at, clause in enumerate(clauses, 1))


def announce(petra):
    """The secretariat writes the motion, with its budget line, and gives notice; returns the vote's address."""
    page = petra.goto("/budgets/")
    petra.press("Change the 20", role="link")
    page.get_by_label("Question").fill(TITLE)
    page.get_by_label("Introductory text").fill(numbered(CONSENT, RECORD, LOG))
    page.get_by_label("Row 5, Cluster's contribution").fill("9000")
    petra.press("Put to the vote")
    petra.press("Cancel", role="link")
    give_notice(petra)
    return re.search(r"/votes/\d+", page.url).group(0)


def give_notice(petra):
    petra.press("Ask for comments", role="link")
    petra.press("Ask for comments")


def propose(member, vote, place, old, new):
    """The member rewrites a clause; returns the address of its amendment."""
    page = member.goto(f"{vote}/discussion")
    member.press(f"Propose an amendment for {place}", role="link", exact=True)
    words = page.get_by_label("Row 1, Department of Health" if place == LINE else "Your wording for the clause")
    assert old in words.input_value()
    words.fill(words.input_value().replace(old, new))
    page.get_by_label("Reason").fill("Our insurer asks for it.")
    member.press("Propose an amendment")
    if place == LINE:
        page.get_by_label("Should the cluster's contribution be adjusted to keep the total the same?").select_option(
            label="No: the total becomes EUR 19,000.00"
        )
        page.get_by_label("Yes, lower these shares").check()
        member.press("Propose an amendment")
    member.check_on_a_phone()
    return page.url.partition("/votes/")[2]


def accept(petra, amendment):
    petra.goto(f"/votes/{amendment}")
    petra.press("Accept on the proposer's behalf")


def test_an_amendment_survives_renumbering(house, visitor):
    petra, miguel = visitor().sign_in("Petra Lund"), visitor().sign_in("Miguel Sarmento")
    vote = announce(petra)
    five = propose(miguel, vote, "Point 3", "two years", "five years")
    accept(petra, propose(miguel, vote, "Point 1", CONSENT, f"{CONSENT}\n2. Staff are trained every year."))

    # There are two points "2." by now. The secretariat numbers them 1 to 4, and gives notice of that text.
    page = petra.goto(f"{vote}/edit")
    words = [CONSENT, "Staff are trained every year.", RECORD, LOG]
    petra.press("Edit the text", role="link")
    page.get_by_label("Introductory text").fill(numbered(*words))
    petra.press("Save", exact=True)
    assert "Give notice again" in page.locator(".messages").inner_text()
    give_notice(petra)

    page = miguel.goto(f"/votes/{five}")
    assert "4. The hotel keeps the medication log" in page.get_by_role("main").inner_text()
    accept(petra, five)
    accept(petra, propose(miguel, vote, LINE, "14,000.00", "10,000.00"))
    petra.goto(f"{vote}/versions")
    petra.check_on_a_phone()

    text = petra.goto(vote).get_by_role("main").inner_text()
    assert "\n".join([*words[:3], LOG.replace("two", "five")]) in text.replace("\n\n", "\n")
    assert re.search(r"14,000\.00\s10,000\.00", text)
