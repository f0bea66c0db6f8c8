"""The pages that people use most answer their reader's question without scrolling, and with few words."""

import pytest
from playwright.sync_api import expect

from tests.support.browsing import BUTTONS

STANDARD, BUDGET = "#open-vote-1", "#open-vote-2"
# By role: a page, the link to follow on it (if any), and what must then be in sight.
ANSWERS = {
    "secretariat": [
        ("/", None, "#needs li"),
        ("/", BUDGET, "#turnout .btn"),
        ("/", "#recent a:has-text('Budget')", "#reservations"),
        ("/meetings/1", None, "#agreed li"),
        ("/standards/", None, "#in-force h3"),
        ("/budgets/", None, "#used"),
        ("/dues/", None, "#list tbody tr"),
    ],
    "delegate": [("/", None, ".vote-now .btn"), ("/", STANDARD, "#proposal ins"), ("/", BUDGET, ".largest .changes")],
    "liaison": [("/", None, "#needs li"), ("/", None, "#grant")],
}
MOST_WORDS = 450
IS_IN_SIGHT = """(node) => {
  const bar = document.querySelector(".tabbar");
  const fold = bar.checkVisibility() ? bar.getBoundingClientRect().top : innerHeight;
  return node.checkVisibility() && node.getBoundingClientRect().bottom <= fold;
}"""


@pytest.fixture
def demo_file(shipped_demo):
    """The story that is shipped, in the place of the long one."""
    return shipped_demo / "govern.db"


def test_each_answers_on_the_first_screen_of_a_phone_and_a_laptop(visitor):
    for role, pages in ANSWERS.items():
        who = visitor().sign_in(BUTTONS[role])
        for path, link, answer in pages:
            who.goto(path)
            if link:
                who.goto(who.page.locator(link).get_attribute("href"))
            for width, height in ((390, 844), (1280, 800)):
                who.page.set_viewport_size({"width": width, "height": height})
                assert who.page.locator(answer).first.evaluate(IS_IN_SIGHT), (role, answer, width)
            assert len(who.page.locator("main").inner_text().split()) <= MOST_WORDS, (role, answer)

    # Without JavaScript and a mouse, the rules open from the ballot, and the receipt leads to the other vote.
    page = visitor(width=390, javascript=False).sign_in(BUTTONS["delegate"]).page
    page.locator(STANDARD).press("Enter")
    expect(page.locator("#ballot")).to_be_visible()
    assert not page.locator("#rules").is_visible()
    page.get_by_role("link", name="All rules").press("Enter")
    expect(page.locator("#rules")).to_be_visible()
    page.get_by_role("radio", name="For").press("Space")
    page.get_by_role("button", name="Submit vote").press("Enter")
    page.get_by_role("link", name="Next vote: Budget").press("Enter")
    page.get_by_text("Read the full text").press("Enter")
    expect(page.locator("#proposal table").first).to_be_visible()
