"""Advice is numbered, certified and announced, and settles nothing."""

import json
from dataclasses import replace
from datetime import date

import pytest
from lxml import html

from govern.budgets.queries.plans import list_lines
from govern.extensions import db
from govern.finance.dues.actions.tariffs import save_draft
from govern.finance.dues.models import Tariff
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.overview.mails import tell_results
from govern.overview.rules.verification.bundle import verify
from govern.people.accounts.models import Appointment
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.admitting import propose
from govern.people.members.actions.applications import complete
from govern.people.members.models import Application
from govern.reviews.models import Review
from govern.services.cluster.actions import record_stage
from govern.services.cluster.queries import today_here
from govern.services.cluster.rules.stages import Stage, StageDraft
from govern.standards.actions.editions import draft_edition, put_to_vote
from govern.standards.actions.standards import found_standard
from govern.standards.queries.editions import in_force
from govern.voting.bylaws.queries.profiles import find_draft, find_profile_in_force
from govern.voting.bylaws.rules.choices import ProfileStatus
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.actions import amendments
from govern.voting.discussion.actions.amendments import propose_amendment
from govern.voting.discussion.queries.forum import get_forum
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.actions.proposals import draft_with_motion, propose_tariff
from govern.voting.votes.actions.register import enter_act
from govern.voting.votes.actions.room import open_in_room
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.votes import get_vote, get_vote_detail
from govern.voting.votes.rules.decisions import ActKind
from govern.voting.votes.rules.room import InMeeting, Room
from tests.support import contests, factories
from tests.support import votes as story
from tests.support.audit import seal_all
from tests.support.budgets import line
from tests.support.decided import rule_draft
from tests.support.mailbox import Mailbox
from tests.support.motions import attached
from tests.support.moving_in import faults_of_check, stored
from tests.support.pages import leads_to, to_do
from tests.support.votes import NO, YES

pytestmark = pytest.mark.ci

LATER = date(2027, 6, 1)
ADVICE = "The result is advisory and not binding."
ONLINE_ADVICE = Terms(outside_meeting="advice")


@pytest.fixture
def house(app, at_d):
    made = story.found(members=("M13", "M16", "M17"), weights=False)
    set_rules(made, ONLINE_ADVICE)
    return made


@pytest.fixture
def clerk(app, house):
    return app.test_client().as_user(house.staff_user, "staff")


def set_rules(house, terms):
    for purpose in ("ordinary", "admission"):
        story.adopt(house, story.simple(), code=purpose, terms=replace(terms, purpose=purpose))


def ordinary():
    return find_profile_in_force("ordinary", today_here())


def hold(house, choice=YES):
    vote = story.open_now(house, stored(Vote)[-1])
    story.cast_all(house, vote, choice)
    with story.after_closing(vote):
        return declare(house.staff, vote)


def budget(house):
    lines = [line("L1", 164_000, {factories.department().id: 50})]
    story.prepare(house, ordinary(), title="Budget 2027", subjects=lines)
    return lambda: list_lines(2027, LATER) or stored(Review)


def tariff(house):
    document = {"format": "govern-tariff/1", "name": "Dues", "currency": "EUR"}
    document["rules"] = [{"name": "Members", "components": [1200]}]
    propose_tariff(house.staff, save_draft(SYSTEM, json.dumps(document), from_year=2027))
    return lambda: stored(Tariff)


def bylaw(house):
    draft_with_motion(house.staff, rule_draft(house.assembly, "ordinary", story.simple("2/3")), today_here())
    return lambda: find_draft(stored(Vote)[-1].motion_id).profile.status is not ProfileStatus.DRAFT


def standard(house):
    care = found_standard(SYSTEM, code="CARE", title="Care", reviewers=[])
    edition = draft_edition(SYSTEM, care, label="1", text="C-01 MUST Keep the lift clean. [fills a gap: asked for]")
    put_to_vote(house.staff, care, edition)
    return lambda: in_force(LATER)


@pytest.mark.parametrize(
    ("prepare", "choice"), [(budget, YES), (tariff, YES), (bylaw, YES), (bylaw, NO), (standard, YES)]
)
def test_a_draft_stays_a_draft_until_a_binding_vote(house, clerk, prepare, choice):
    is_settled = prepare(house)
    hold(house, choice)
    assert not is_settled()
    set_rules(house, Terms())
    db.session.commit()
    assert "/votes/new?follows=1" in clerk.get("/votes/1").text
    form = html.fromstring(clerk.get("/votes/new?follows=1").text).get_element_by_id("vote-form")
    assert clerk.post("/votes/new", data=dict(form.form_values())).status_code == 303
    attached(house)
    hold(house)
    assert is_settled()
    assert get_vote(2).follows_id == 1


@pytest.mark.parametrize("choice", [YES, NO])
def test_an_applicant_is_neither_admitted_nor_refused(house, clerk, choice):
    story.apply("REC", "Bright Arch")
    [application] = stored(Application)
    complete(house.staff, application)
    propose(house.staff, application)
    hold(house, choice)
    assert (application.outcome, application.member_id) == ("", None)
    assert propose(house.staff, application) == 2
    db.session.commit()
    assert clerk.get("/votes/new?follows=1").location.endswith("/applications/1")


@pytest.mark.parametrize(("outside", "seated"), [("same", 1), ("advice", 0), ("all_agree", 0)])
def test_an_election_seats_nobody(house, clerk, outside, seated):
    house.board = factories.body("BOARD", "Board", BodyKind.BOARD)
    factories.seat(house.board, 1, "Member")
    draft = contests.board_election(house, seats=1, most=1, reserved={})
    vote = contests.opened(house, draft, terms=Terms(outside_meeting=outside))
    contests.mark(house, vote, "M13", "Elena Marsh")
    with story.after_closing(vote):
        assert declare(house.staff, vote).outcome == "elected"
        db.session.commit()
    clerk.post("/votes/1/seats")
    assert len([post for post in stored(Appointment) if post.seat_id]) == seated
    assert not [title for title in to_do(clerk.get("/")).values() if "Two board seats" in title]


def test_advice_does_not_choose_who_is_in_a_binding_run_off(house):
    draft = contests.board_election(house, seats=1, most=1, reserved={})
    vote = contests.opened(house, draft, terms=replace(ONLINE_ADVICE, majority="valid"))
    contests.mark(house, vote, "M13", "Elena Marsh")
    contests.mark(house, vote, "M17", "Jonas Feld")
    with story.after_closing(vote):
        declare(house.staff, vote)
        with pytest.raises(RuleBrokenError, match="advisory"):
            open_in_room(house.staff, get_vote(2), InMeeting(Room.PHONES), called_at=None)


def test_it_revokes_nothing_and_cannot_be_suspended(house):
    story.prepare(house, story.adopt(house, story.simple()))
    binding = hold(house)
    story.prepare(house, ordinary())
    advice = hold(house)
    for decision, kind in ((binding, ActKind.RESCINDED), (advice, ActKind.STAYED)):
        with pytest.raises(RuleBrokenError, match="never in force"):
            enter_act(house.staff, decision, kind, reason="Asked", effective_on=LATER, by=advice.number)


def test_an_amendment_still_changes_the_draft(house):
    vote = story.prepare(house, ordinary(), text="1. We meet.\n\n2. In April.")
    announce_vote(house.staff, vote)
    forum = get_forum(vote.id)
    amendment = propose_amendment(house.delegate("M13"), forum, clause_key="/2", new_text="2. In May.", reason="Time")
    amendments.put_amendment_to_vote(house.staff, forum, amendment)
    hold(house)
    assert get_vote_detail(vote.id).text.endswith("In May.")


def test_every_record_says_that_it_is_advice(house, clerk):
    budget(house)
    hold(house)
    db.session.commit()
    seal_all()
    tell_results()
    mail = Mailbox().take("results")[0]
    mail.says("Adopted (advisory)", ADVICE)
    mail.never_says("in force", "Text of the decision")
    for address in ("/votes/1", "/votes/1/certificate", "/decisions/2026-001"):
        page = clerk.get(address).text
        assert [words for words in (ADVICE, "In force", "Text of the decision", "to review") if words in page] == [
            ADVICE
        ]
    states = ("advice", "effective", "none")
    assert [state for state in states if "2026-001" in clerk.get(f"/decisions?state={state}").text] == ["advice"]
    report = verify(clerk.get("/decisions/2026-001/bundle.zip").data)
    assert (report.faults, faults_of_check()) == ([], [])
    assert "Decision 2026-001 is advice and not binding." in report.checked


@pytest.mark.parametrize(
    ("terms", "stage", "way_on"),
    [
        (ONLINE_ADVICE, Stage.FORMING, "agenda of a meeting"),
        (Terms(binding=False), Stage.FORMING, "choose another rule"),
        (ONLINE_ADVICE, Stage.EXPLORING, "record your statutes"),
    ],
)
def test_the_last_look_before_opening_gives_the_way_to_a_binding_vote(house, clerk, terms, stage, way_on):
    record_stage(SYSTEM, StageDraft(stage, today_here(), "Founded", "Statutes"))
    story.prepare(house, story.adopt(house, story.simple(), terms=terms))
    db.session.commit()
    page = clerk.get("/votes/1/opening?closes_on=2026-12-20").text
    assert "This vote is advisory and not binding" in page
    assert way_on in page


def test_a_budget_goes_on_to_one_binding_vote_without_being_retyped(house, clerk):
    budget(house)
    hold(house)
    db.session.commit()
    form = html.fromstring(clerk.get("/votes/new?follows=1").text).get_element_by_id("vote-form")
    assert "text" not in form.fields
    assert leads_to(clerk.get("/budgets/2027"), "/votes/new?follows=1", "only-advice")
    sent = dict(form.form_values())
    assert clerk.post("/votes/new", data=sent).status_code == 303
    for address in ("/votes/1", "/decisions/2026-001", "/budgets/2027"):
        assert 'href="/votes/2"' in clerk.get(address).text
    assert get_vote_detail(2).text == get_vote_detail(1).text
    assert clerk.post("/votes/new", data={"follows": 1, "profile": sent["profile"]}).status_code == 422


def test_a_rejected_budget_is_not_retyped_either(app, at_d):
    house = story.found(members=("M13", "M16", "M17"), weights=False)
    rule = story.adopt(house, story.simple())
    story.prepare(house, rule, title="Budget 2027", subjects=[line("L1", 164_000)])
    assert not hold(house, NO).advisory
    db.session.commit()
    clerk = app.test_client().as_user(house.staff_user, "staff")
    assert 'name="text"' not in clerk.get("/votes/new?follows=1").text
    assert 'name="text"' in clerk.get("/votes/new?follows=1&part=L1").text
