"""A fixed title stays stored as it is. Pages, lists and the search show its correction, and proofs still hold."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.meetings.actions.item_votes import attach_vote
from govern.meetings.actions.titles import correct_item_title, correct_vote_title
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.lifecycle import ItemKind
from govern.overview.queries.bundle import build_bundle
from govern.overview.rules.verification.bundle import verify
from govern.people.accounts.models import User
from govern.people.bodies.rules import BodyKind
from govern.services.audit.queries.payloads import find_last_payload
from govern.voting.votes.actions.declaring import declare_due
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.decisions import get_decision_by_number
from govern.voting.votes.queries.votes import get_motion
from tests.support import factories, meetings, paper
from tests.support import votes as story
from tests.support.audit import seal_all
from tests.support.edits import post_seen
from tests.support.moving_in import faults_of_check
from tests.support.pages import leads_to, refusal, text_in

pytestmark = pytest.mark.slow
NEW = "Zebra crossing"


def correct(client, address, title=NEW):
    assert post_seen(client, f"{address}/title", {"title": title}).status_code == 303


def shows_correction(client, address, original):
    text = text_in(client.get(address, follow_redirects=True), "main")
    return NEW in text and f"Title corrected on Fri 20 Nov 2026. It was “{original}”." in text


def test_every_kind_is_corrected_from_its_page_and_stays_provable(demo_app, at_d):
    staff = demo_app.test_client().as_user(db.session.scalar(select(User.id).filter_by(name="Petra Lund")), "staff")
    sealed = select(AgendaItem).join(AgendaItem.meeting).where(Meeting.approved_at.is_not(None))
    item = db.session.scalar(sealed.order_by(AgendaItem.id))
    running = db.session.scalar(select(Vote).where(Vote.closes_at > at_d, Vote.opens_at <= at_d))
    decision = get_decision_by_number("2026-001")
    meeting = f"/meetings/{item.meeting_id}"
    vote = f"/votes/{running.id}"
    things = [
        (meeting, item.meeting.title, [meeting, "/meetings?view=past&q=zebra"]),
        (f"/meetings/items/{item.id}", item.title, [meeting]),
        (vote, get_motion(running.motion_id).title, [vote, "/votes?q=zebra"]),
        (
            "/decisions/2026-001",
            decision.title,
            ["/decisions/2026-001", f"/votes/{decision.vote_id}", "/decisions?q=zebra"],
        ),
    ]
    for address, original, pages in things:
        assert leads_to(staff.get(pages[0]), f"{address}/title")
        correct(staff, address)
        for page in (*pages, "/search?q=zebra"):
            assert shows_correction(staff, page, original), page
        logged = find_last_payload("title.corrected")["with"]
        assert logged["before"] == {"title": original}
        assert logged["after"] == {"title": NEW}
    for model in (Meeting, AgendaItem, Motion, Decision):
        assert NEW not in db.session.scalars(select(model.title)).all()
    seal_all()
    assert verify(build_bundle([get_decision_by_number("2026-001")], in_folders=True)).faults == []
    assert faults_of_check() == []


@pytest.fixture
def house(app, at_d):
    found = story.found(members=["M01", "M02"], weights=False)
    story.adopt(found, story.simple(), code="ordinary")
    return found


def test_one_person_corrects_a_decision_on_paper_and_a_closed_one_stays_closed(app, house):
    board = factories.body("X", "Board", BodyKind.BOARD).id
    people = [house.staff_user.id, factories.staff("Rui Second").id, house.delegates["M01"].id]
    clerk, second, member = (app.test_client().as_user(key) for key in people)
    paper.record(clerk, second, body=board, title="Zbera crossing", confidential="y")
    address = "/decisions/7~2019"
    correct(clerk, address)
    for page in (address, "/decisions", "/search?q=zebra", "/search?q=7/2019", "/search?q=zbera"):
        assert shows_correction(clerk, page, "Zbera crossing"), page
        assert "crossing" not in member.get(page).text

    assert refusal(post_seen(clerk, f"{address}/title", {"title": " "}))
    assert "competition law" in refusal(post_seen(clerk, f"{address}/title", {"title": "Minimum prices"}))
    correct(clerk, address, "Zbera crossing")
    assert get_decision_by_number("7/2019").title_corrected_on is None


def test_a_correction_made_while_voting_goes_into_the_decision(demo_app, at_d):
    vote = db.session.scalar(select(Vote).where(Vote.closes_at > at_d, Vote.opens_at <= at_d).order_by(Vote.id))
    correct_vote_title(SYSTEM, vote, NEW)
    with clock.frozen_at(vote.closes_at + timedelta(hours=1)):
        declare_due()
    decision = db.session.scalars(select(Decision).filter_by(vote_id=vote.id)).one()
    assert decision.shown_title == NEW != decision.title


def test_rewording_a_motion_drops_the_correction_of_its_old_title(lite_app):
    motion = Motion(title="Zbera", corrected_title="Zebra", title_corrected_on=date(2026, 11, 20))
    motion.title = "Zbera"
    assert motion.shown_title == "Zebra"
    motion.title = "Pelican"
    assert motion.shown_title == "Pelican"


def test_a_motion_with_the_words_of_a_corrected_item_gets_its_correction(lite_app, at_d):
    house = meetings.found()
    vote = meetings.vote_on(house, opened=False)
    motion = get_motion(vote.motion_id)
    meeting = meetings.hold(house, agenda=[(motion.title, ItemKind.DECISION, "Decide.")])
    [item] = list_items(meeting.id)
    correct_item_title(house["staff"], item, "Zebra strategy")
    attach_vote(house["staff"], item, vote.id)
    assert (motion.title, motion.shown_title) == (item.title, "Zebra strategy")
    minutes = f"/meetings/{meeting.id}/minutes"
    assert "to “Zebra strategy”" in lite_app.test_client().as_user(house.people["petra"]).get(minutes).text
