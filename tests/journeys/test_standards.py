"""A standard changes, in real browsers: a committee drafts, members adopt, a ministry agrees, a clinic answers."""

import re
from datetime import timedelta

from tests.support.browsing import IN_GOOD_STANDING, said

COMMITTEE, MINISTRY = "aylin.demir@example.org", "tomas.arden@example.org"
NEW = "The sterilisation log is shown to every patient who asks for it."


def draft(aylin):
    """The committee begins with the text in force and adds a duty, which needs a source."""
    aylin.page.locator("details.who summary").click()
    aylin.press(re.compile("Standards committee"))
    aylin.press("Standards", role="link")
    aylin.page.locator("#CARE").get_by_role("link", name="Text and editions").click()
    aylin.press("Draft a new edition")
    aylin.press("Add a clause", role="link")
    page = aylin.page
    page.get_by_label("Code").fill("C-11")
    page.get_by_label("Words").fill(NEW)
    page.get_by_label("Hospitals").check()
    page.get_by_label("Clinics").check()
    aylin.press("Save")
    assert "C-11 says MUST but has no source" in said(aylin)
    page.get_by_text("Name one source for several clauses").click()
    source = page.locator("#source-form")
    source.get_by_label("C-11").check()
    source.get_by_label("Relation to the law").select_option(value="exceeds")
    source.get_by_label("Law", exact=True).select_option(index=1)
    source.get_by_label("Article").fill("art. 22")
    source.get_by_label("Why").fill("the law lets only inspectors see it")
    aylin.press("Add the source")
    assert "To do before notice" not in said(aylin)
    aylin.press("Put it to the vote")


def adopt(house, petra):
    """Notice, sixty days of consultation, two weeks of voting."""
    petra.goto("/votes/")
    petra.press("Coming", role="link")
    petra.press(re.compile("^Adoption of Care Standard 1.1"), role="link")
    vote = re.search(r"/votes/(\d+)", petra.page.url).group(1)
    petra.press("Give notice", role="link")
    petra.press("Give notice")
    house.ahead += timedelta(days=61)
    petra.sign_in("Petra Lund")
    petra.goto(f"/votes/{vote}")
    petra.press("Open the vote", role="link")
    petra.press("Check before opening")
    petra.press("Open the vote now")
    for code in IN_GOOD_STANDING:
        house.cast(code, int(vote), "yes")
    house.ahead += timedelta(days=15)
    house.work()
    petra.sign_in("Petra Lund")
    petra.goto(f"/votes/{vote}")
    assert "Adopted" in said(petra)


def test_from_the_committee_to_the_answer_of_a_clinic(house, visitor):
    aylin = visitor()
    aylin.follow_mailed_link(house, COMMITTEE)
    draft(aylin)
    adopt(house, visitor().sign_in("Petra Lund"))

    tomas = visitor(width=390)
    tomas.follow_mailed_link(house, MINISTRY)
    tomas.press(re.compile("Care Standard"), role="link")
    tomas.press("No change: confirm and continue")  # it is a year since
    tomas.press("No objection")
    assert "is saved" in said(tomas)

    miguel = visitor(width=390).sign_in("Miguel Sarmento")
    miguel.press("More", role="link")
    miguel.press("Standards", role="link")
    assert NEW in said(miguel)
    miguel.press("Our commitments", role="link")
    assert "C-11" in said(miguel)
    while miguel.page.get_by_role("button", name="We comply").count():
        with miguel.page.expect_response(re.compile("/commitments/")):
            miguel.page.get_by_role("button", name="We comply").first.click()
        miguel.page.wait_for_timeout(100)
    miguel.check()
    assert "Every clause has an answer." in said(miguel)
