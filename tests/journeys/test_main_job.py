"""The main job in a real browser, by four people: the secretariat, two members, a liaison.

A motion on a co-funded line is drafted, opened, voted on, closed by the clock, declared, and reviewed by the ministry.

A member behind with its dues is told why it has no vote and what brings it back.
"""

import re
from datetime import timedelta

import pytest

TITLE = "Shall the cluster fund a night nurse for the aftercare line?"
SECRETARY, MEMBER, LIAISON = "Petra Lund", "Miguel Sarmento", "Helena Voss"
SUSPENDED = "idris.kaya@example.org"


def draft(petra):
    """The secretariat drafts a motion on line L6 with a share of the Department of Tourism, and prepares the vote."""
    page = petra.goto("/budgets/")
    petra.press("Change the 20", role="link")
    page.get_by_label("Question").fill(TITLE)
    page.get_by_label("Introductory text").fill("The cluster pays a night nurse from line L6.")
    page.get_by_label("Row 6, Cluster's contribution").fill("8000.00")
    page.get_by_label("Row 6, Department of Health").fill("")
    petra.press("Put to the vote")
    # The Department of Health has lost its share, so the page asks first.
    page.get_by_label("Yes, lower these shares").check()
    petra.press("Put to the vote")


def open_it(petra):
    """Opened for the rule's period, after a page that shows what will be frozen."""
    assert "58 votes" in petra.page.get_by_role("main").inner_text()
    petra.page.get_by_label("I confirm that nothing here").check()
    petra.press("Open the vote now")
    return re.search(r"/votes/(\d+)", petra.page.url).group(1)


def cast(person, vote, choice):
    """From home to the ballot, choose, cast; the receipt is shown and no result."""
    person.goto("/")
    person.press(TITLE, role="link")
    person.page.get_by_role("radio", name=choice).check()
    person.press(re.compile("^Submit vote|^Change"))
    shown = person.page.get_by_role("main").inner_text()
    assert "receipt" in shown.lower()
    assert person.page.locator(f'a[href="/votes/{vote}/count"]').count() == 0
    assert f"/votes/{vote}" in person.page.url


def asked_again(person, vote):
    """What the income covers is on the first screen, and the choices just below; an empty ballot comes back to them."""
    first = person.goto(f"/votes/{vote}").get_by_role("radio").first
    screen = person.page.viewport_size["height"]
    cover = person.page.locator(".cover").first.bounding_box()
    assert cover["y"] + cover["height"] < screen
    assert first.bounding_box()["y"] < 1.2 * screen
    person.press(re.compile("^Submit vote"))
    person.page.wait_for_function("document.activeElement.name === 'choice'")
    assert person.page.get_by_role("group", name="Your vote").locator("#choice-error").is_visible()


@pytest.mark.ci
def test_from_a_motion_to_a_ministrys_answer(house, visitor):
    """The secretariat sits at a desk, everybody else has a phone."""
    petra = visitor().sign_in(SECRETARY)
    draft(petra)
    vote = open_it(petra)

    miguel = visitor(width=390).sign_in(MEMBER)
    asked_again(miguel, vote)
    cast(miguel, vote, "Against")
    miguel.goto(f"/votes/{vote}")
    miguel.page.get_by_role("radio", name=re.compile("^For")).check()
    miguel.press("Change my vote")

    for code in ("M01", "M02", "M03", "M13", "M14", "M15", "M20", "M21", "M22"):
        house.cast(code, int(vote), "yes")

    idris = visitor(width=390)
    idris.follow_mailed_link(house, SUSPENDED)
    idris.goto(f"/votes/{vote}")
    told = idris.page.get_by_role("main").inner_text()
    assert re.search(r"dues were \d+ days overdue, so you cannot take part", told)
    assert idris.page.get_by_role("radio").count() == 0

    house.ahead = timedelta(days=15)
    house.work()
    petra.sign_in(SECRETARY)
    petra.goto(f"/votes/{vote}")
    assert "Adopted" in petra.page.get_by_role("main").inner_text()

    helena = visitor(width=390).sign_in(LIAISON)
    helena.goto("/reviews/")
    helena.press(TITLE, role="link")
    helena.press("Object", role="link", exact=True)
    helena.page.get_by_label("Legal grounds").wait_for()
    helena.press("Cancel", role="link")
    helena.press("No objection")
    assert "has been saved" in helena.page.get_by_role("main").inner_text()

    miguel.sign_in(MEMBER)
    miguel.goto("/decisions")
    miguel.press(TITLE, role="link")
    shown = miguel.page.get_by_role("main").inner_text()
    assert "In force" in shown
    assert "No objection" in shown


def test_a_vote_without_javascript(house, visitor):
    petra = visitor(javascript=False).sign_in(SECRETARY)
    draft(petra)
    vote = open_it(petra)
    miguel = visitor(javascript=False, width=390).sign_in(MEMBER)
    miguel.goto(f"/votes/{vote}")
    miguel.press(re.compile("^Submit vote"))
    assert miguel.page.locator("#error-summary").is_visible()
    cast(miguel, vote, "Abstain")
