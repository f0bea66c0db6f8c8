"""Texts that are decided on are shown as they are meant, and words that were typed as words keep looking like them."""

import lxml.html
import pytest

from govern.voting.votes.actions.motions import revise_motion
from govern.voting.votes.queries.votes import get_motion
from govern.web.markdown import markdown
from tests.support import votes as story
from tests.support.steps import steps_of

STANDARD = """# Aftercare

**Purpose:** who goes home is *not* alone.

## 1. Duties

C-05 MUST (HOS) Each quarter is logged. [restates: FLR art. 22]
Why: Infection.

1. A clinic keeps the log.
3. A hotel keeps [the form](https://law.example/form).
"""


def shown(text, level=3):
    return lxml.html.fragment_fromstring(str(markdown(text, level)), create_parent="div")


@pytest.mark.parametrize(
    "text",
    [
        "3.1 The clinic keeps the log.",
        "3.2.1.b MUST keep it",
        "#",
        "#5 of the list",
        "-",
        "2.",
        "+ 3,000",
        "2 * 3 * 4 = 24 and 2*3*4*5",
        "Name (____), day (____)",
        "EUR 1,500.00 * without VAT",
        "anna_maria_rossi@clinic.example",
        "https://clinic.example/a_b_c?x=1&y=2",
        "a) first",
        "for | against | abstained",
        "[exceeds: CPD art. 8, because]",
        "<b>bold</b> & <script>alert(1)</script>",
        "[open](javascript:alert(1)) [file](file:notes.txt) [data](data:text/html,x)",
        "[vote for it](/votes/3) [number](tel:112) [server](ftp://x.example)",
    ],
)
def test_words_that_mean_themselves_stay_as_typed(text):
    (paragraph,) = shown(text)
    assert (paragraph.tag, paragraph.text_content(), len(paragraph)) == ("p", text, 0)


def test_numbers_and_signs_of_points_are_those_that_were_typed():
    found = shown("7. Seventh\n9. Ninth\n\n- 3,000 less\n\n2) in brackets")
    assert [item.get("value") for item in found.iter("li")] == ["7", "9", None, "2"]
    assert [each.get("class") for each in found] == [None, "dash", "paren"]


def test_a_typed_line_break_stays_one():
    assert len(shown("C-05 MUST keep it.\r\nWhy: Infection.\nProof: the log").findall("p/br")) == 2


def test_headings_fit_below_those_of_the_page():
    assert [each.tag for each in shown("### A\n#### B\n###### C\n# D\n### E", 3)] == ["h3", "h4", "h5", "h3", "h4"]
    assert [each.tag for each in shown("# A\n## B\n### C", 5)] == ["h5", "h6", "h6"]


def test_links_lead_to_the_web_or_to_a_mailbox_and_pictures_are_not_loaded():
    found = shown("[a](https://x.example) <mail@x.example> ![b](https://x.example/b.png)")
    assert [link.get("href") for link in found.iter("a")][:2] == ["https://x.example", "mailto:mail@x.example"]
    assert {link.get("rel") for link in found.iter("a")} == {"external noreferrer"}
    assert not list(found.iter("img"))


def test_tables_are_tables():
    found = shown("| Unit | Beds |\n| --- | ---: |\n| **A** | 12 |\n| B |\n\nafter")
    rows = [[cell.text_content() for cell in row] for row in found.iter("tr")]
    assert rows == [["Unit", "Beds"], ["A", "12"], ["B", ""]]
    assert [cell.get("class") for cell in found.iter("th", "td")] == [None, "r"] * 3
    assert not found.xpath("//*[@style]")
    assert found[-1].text_content() == "after"


def test_no_word_is_lost_in_lists_however_deep():
    assert "deep" in shown("- " * 5000 + "deep").text_content()


@pytest.mark.parametrize("piece", ["[", "[*", "*a_ ", "[a](", "<a@", "- ", "1. a\n", "\\", "|a\n|-\n", "|"])
def test_the_work_for_a_text_grows_with_its_length(piece):
    assert steps_of(markdown, piece * 2000) < 5 * steps_of(markdown, piece * 500)


def test_voters_read_the_text_as_it_is_meant(lite_app, at_d):
    house = story.found()
    vote = story.prepare(house, story.adopt(house, story.simple()), title="Aftercare", text=STANDARD)
    story.open_now(house, vote)
    reader = lite_app.test_client().as_user(house.delegates["M05"].id, f"member:{house.members['M05'].id}")
    page = lxml.html.fromstring(reader.get(f"/votes/{vote.id}").text)
    text = page.get_element_by_id("proposal")
    assert [each.text_content() for each in text.iter("h3", "h4")] == ["Aftercare", "1. Duties"]
    assert [each.text_content() for each in text.iter("strong", "em")] == ["Purpose:", "not"]
    assert "#" not in text.text_content()
    assert "**" not in text.text_content()
    found = lxml.html.fromstring(reader.get("/search?q=alone").text).text_content()
    assert "Purpose: who goes home is not alone." in found


def test_two_versions_show_what_differs_and_fold_the_rest(lite_app, at_d):
    house = story.found()
    points = [f"{number}. Duty {number} is kept." for number in range(1, 9)]
    vote = story.prepare(house, story.adopt(house, story.simple()), title="Duties", text="\n".join(points))
    motion = get_motion(vote.motion_id)
    changed = "\n".join(["1. A new duty.", *points]).replace("Duty 8 is", "Duty 8 is **never**")
    revise_motion(house.staff, motion, title=motion.title, text=changed, mover="", subjects=[])
    reader = lite_app.test_client().as_user(house.staff_user.id, "staff")
    sides = lxml.html.fromstring(reader.get(f"/votes/{vote.id}/versions").text).get_element_by_id("comparison")
    assert [each.text_content() for each in sides.iter("summary")] == ["7 unchanged parts"]
    told = ["".join(each.xpath("text()")) for each in sides.iter("ins", "del")]
    assert told == ["A new duty.", "never "]
