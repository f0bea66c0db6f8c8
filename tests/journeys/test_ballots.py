"""Ballots in a real browser that must not be lost: a deadline that passes under an open page, two ballots on one."""

from datetime import timedelta

import pytest

from govern import database
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.bodies.models import Body
from govern.voting.bylaws.actions.versions import ProfileDraft, store_version
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Ballot, Elector, Motion, Vote
from govern.voting.votes.rules.lifecycle import Choice
from tests.support.votes import simple

MEMBER = "Miguel Sarmento"
REASON = "The second hall is not needed before spring."


def open_motion(house):
    """(key, closing) of an open vote of the assembly on a motion, with named ballots."""
    with house.app.app_context():
        now = clock.now()
        running = db.select(Vote).where(Vote.closes_at > now, Vote.withdrawn_at.is_(None), Vote.secret.is_(False))
        vote = db.session.scalars(running.join(Motion).where(Vote.kind == "motion").order_by(Vote.id)).first()
        return vote.id, vote.closes_at


def test_a_deadline_passes_under_an_open_page(house, visitor):
    vote, closes_at = open_motion(house)
    miguel, plain = visitor(width=390).sign_in(MEMBER), visitor(javascript=False).sign_in(MEMBER)
    house.ahead = closes_at - clock.now() - timedelta(minutes=2)
    miguel.page.clock.install()
    for person in (miguel, plain):
        page = person.goto(f"/votes/{vote}")
        page.get_by_role("radio", name="Against").check()
        page.get_by_text("Give a reason").click()
        page.get_by_label("Reason").fill(REASON)
    house.ahead += timedelta(minutes=2)
    miguel.page.clock.fast_forward("02:10")
    ballot = miguel.page.locator("#ballot")
    ballot.get_by_text("This vote closed on").wait_for()
    assert ballot.get_by_label("Reason").input_value() == REASON
    assert ballot.get_by_role("radio", name="Against").is_checked()
    assert ballot.get_by_role("button", name="Submit vote").count() == 0
    assert "Open" not in miguel.page.locator(".over").inner_text()
    miguel.check()

    plain.press("Submit vote")
    shown = plain.page.get_by_role("main").inner_text()
    assert "This vote closed on" in shown
    assert REASON in shown
    plain.press("See the vote", role="link")
    assert plain.page.url.endswith(f"/votes/{vote}")
    with house.app.app_context():
        late = db.select(Ballot.choice).where(Ballot.vote_id == vote, Ballot.cast_at >= closes_at)
        assert db.session.scalars(late).all() == []


def open_with_proxies(house):
    """The key of an open vote of the assembly under a rule that allows two proxies and asks two colleges to agree."""
    with house.app.app_context():
        database.set_mode(database.WRITE)
        profile = store_version(
            SYSTEM,
            ProfileDraft(
                code="by-proxy",
                name="Votes by proxy",
                source="Statutes",
                body=db.session.scalars(db.select(Body).where(Body.kind == "assembly")).one(),
                counting="heads",
                rule=simple(colleges={"needed": 2}),
                opening_days=14,
                review_days=15,
                in_force_from=clock.today("Europe/Lisbon"),
                terms=Terms(proxies=2),
            ),
        )
        motion = draft_motion(SYSTEM, title="A second hall", text="We rent it.", mover="Board", subjects=[])
        vote = prepare_vote(SYSTEM, motion, profile)
        open_vote(SYSTEM, vote, closes_at=clock.now() + timedelta(days=14))
        db.session.commit()
        return vote.id


@pytest.mark.parametrize(("width", "javascript"), [(390, True), (1280, False)])
def test_a_proxy_holder_casts_two_ballots_and_loses_no_mark(house, visitor, width, javascript):
    vote = open_with_proxies(house)
    petra, miguel = (visitor(width=width, javascript=javascript) for _ in range(2))
    petra.sign_in("Petra Lund").goto(f"/votes/{vote}")
    for member in ("Lumen Eye Clinic", "Harbour Smiles Dental"):
        petra.goto(f"/votes/{vote}")
        petra.press("Record a paper proxy", role="link")
        petra.page.get_by_label("Member", exact=True).select_option(label=member)
        petra.page.get_by_label("Proxy holder").select_option(label="Miguel Sarmento, Sorriso Dental Centre")
        petra.page.get_by_label("Document").fill("Letter of 18 November")
        petra.press("Give the proxy")
    miguel.sign_in(MEMBER)
    for _member in range(2):
        miguel.goto("/votes/proxies")
        miguel.press("Accept")

    page = miguel.goto(f"/votes/{vote}")
    own, carried = (page.get_by_role("region", name=name) for name in ("Sorriso Dental Centre", "Lumen Eye Clinic"))
    own.get_by_role("radio", name="Against").check()
    own.get_by_text("Give a reason").click()
    own.get_by_label("Reason").fill(REASON)
    carried.get_by_role("radio", name="For").check()
    miguel.press("Submit vote for Lumen Eye Clinic")
    assert page.locator("#uncast li").count() == 2
    assert "You voted in favour" in carried.inner_text()
    assert own.get_by_role("radio", name="Against").is_checked()
    assert own.get_by_label("Reason").input_value() == REASON
    assert own.get_by_label("Reason").is_visible()
    miguel.press("Submit vote for Sorriso Dental Centre")
    assert page.locator("#uncast li").count() == 1
    with house.app.app_context():
        cast = db.session.execute(db.select(Elector.label, Ballot.choice).join(Ballot).where(Elector.vote_id == vote))
        assert dict(map(tuple, cast)) == {"Lumen Eye Clinic": Choice.YES, "Sorriso Dental Centre": Choice.NO}


def test_a_result_that_the_colleges_reject_fits_its_page(house, visitor):
    vote = open_with_proxies(house)
    house.ahead = timedelta(days=15)
    page = visitor().sign_in("Petra Lund").goto(f"/votes/{vote}")
    assert "Votes by college" in page.content()
