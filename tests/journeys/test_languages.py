"""The most used pages in each language, wide and on a phone: longer words must not be cut off."""

import pytest

from govern import database
from govern.extensions import db
from govern.people.accounts.models import User
from govern.voting.votes.models import Vote
from tests.journeys.conftest import DESKTOP, WCAG, axe
from tests.support.browsing import BUTTONS

PAGES = {
    "nobody": "/sign-in /complain",
    "delegate": "/ /votes/{vote} /decisions /meetings/ /meetings/1 /dues/mine /standards/",
    "liaison": "/reviews/ /reviews/1",
    "secretariat": (
        "/ /votes/new /meetings/new /tasks/ /members/ /members/1 /dues/ /bank/queue /budgets/ "
        "/dues/invoices/1 /meetings/1/minutes"
    ),
}
CUT_OFF = """() => [...document.querySelectorAll(".btn, .tag, .choice, nav a, nav a span, tbody th, h1, h2")]
  .filter((node) => node.checkVisibility() && !node.closest(".vh") && node.clientWidth > 1)
  .filter((node) => node.scrollWidth > node.clientWidth + 1)
  .map((node) => node.innerText)"""


def visit_pages(house, visitor, language):
    """Yield a visitor on each page, at each width."""
    with house.app.app_context():
        database.set_mode(database.WRITE)
        for user in db.session.scalars(db.select(User)):
            user.locale = language
        open_vote = db.session.scalar(
            db.select(Vote.id).where(Vote.opens_at.is_not(None)).order_by(Vote.closes_at.desc())
        )
        db.session.commit()
    for role, paths in PAGES.items():
        who = visitor()
        if role in BUTTONS:
            who.sign_in(BUTTONS[role])
        for path in paths.format(vote=open_vote).split():
            for width in (DESKTOP, 390):
                who.page.set_viewport_size({"width": width, "height": 780})
                assert who.page.goto(f"{who.address}{path}?lang={language}").ok, path
                yield who


@pytest.mark.parametrize("language", ["en", "es", "pt_PT", "tr"])
def test_the_most_used_pages_fit_and_are_accessible(house, visitor, language):
    for who in visit_pages(house, visitor, language):
        who.check()
        assert who.page.locator("html").get_attribute("lang") == language.partition("_")[0]
        assert who.page.evaluate(CUT_OFF) == [], who.page.url
        # Colours are the same in every language, and the check above has seen to them.
        assert axe(who.page, {"runOnly": WCAG, "rules": {"color-contrast": {"enabled": False}}}) == [], who.page.url
