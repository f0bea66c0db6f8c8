"""An annulled decision takes along what followed from it, in one transaction, and everybody concerned is told."""

import json
from datetime import date, timedelta

import pytest

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.zips import pack, unpack
from govern.overview.queries.bundle import build_bundle
from govern.overview.queries.register import states_on
from govern.overview.rules.decision_state import DecisionState
from govern.overview.rules.verification.bundle import verify
from govern.people.accounts.queries.people import list_seat_holders
from govern.reviews.actions.clocks import record_deemings
from govern.reviews.queries.effects import states_of
from govern.reviews.queries.register import ReviewFilter, Show, list_waiting
from govern.reviews.queries.reviews import get_line, reviews_of
from govern.reviews.rules.clock import Answer, Ground, ReviewState
from govern.reviews.rules.effects import EffectState
from govern.services.audit.actions import seal
from govern.services.cluster.models import Cluster
from govern.services.notifications.models import Mail
from govern.tasks.actions.tasks import assign_task
from govern.tasks.rules import TaskState
from govern.voting.elections.actions.seats import seat_elected
from govern.voting.votes.actions import annulling
from govern.voting.votes.actions.annulling import annul_decision
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.register import enter_act
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.decisions import ActKind
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import contests as contests_material
from tests.support import factories
from tests.support import votes as story
from tests.support.factories import ZONE
from tests.support.motions import CHAIR, decide
from tests.support.reviews import answer_review, ask_question, list_reviews, reply_to_question

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("app", "at_d")]
REASON = "The roll left out a member."


@pytest.fixture
def house(app, at_d):
    return story.found(weights=False, board=True)


def annul(house, decision):
    with clock.frozen_at(decision.declared_at):
        return annul_decision(house.seat("chair"), decision, reason=REASON).effects


def subjects_of_lines(*departments):
    return [SubjectDraft("budget_line", f"L{n}", f"Line {n}", 100, {d.id: 100}) for n, d in enumerate(departments, 1)]


def test_clocks_end_and_answers_stay(house):
    first, second, third = (factories.department(code, code.title()) for code in ("tourism", "health", "works"))
    liaisons = [factories.liaison(department, department.name) for department in (first, second, third)]
    acting = [
        factories.actor_of(person, Capacity.LIAISON, Role.LIAISON, department_id=department.id)
        for person, department in zip(liaisons, (first, second, third), strict=True)
    ]
    decision = decide(house, *subjects_of_lines(first, second, third))
    running, paused, objected = reviews_of(decision.id)
    with clock.frozen_at(decision.declared_at):
        question = ask_question(acting[1], paused, "Which hotels?")
        answer_review(acting[2], objected, answer=Answer.OBJECTED, ground=Ground.EQUAL_ACCESS, remedy="An open call")
    told = annul(house, decision)
    assert "Tourism: the review of L1 ended without an answer." in told
    assert "Health: the review of L2 ended without an answer." in told
    assert "L3" not in told.replace("objection to L3", "")
    states = [get_line(each.id).state for each in (running, paused, objected)]
    assert states == [ReviewState.WITHDRAWN, ReviewState.WITHDRAWN, ReviewState.OBJECTED]
    assert running.withdrawn_why == REASON
    assert not list_waiting(acting[0])
    assert not list_waiting(house.staff)
    assert [line.id for line in list_reviews(house.staff, ReviewFilter(Show.RUNNING))] == []
    assert states_of([decision.id])[decision.id].overall.state is EffectState.VOID
    mails = {mail.to for mail in db.session.query(Mail).filter(Mail.key.startswith("review-annulled"))}
    assert mails == {liaison.email for liaison in liaisons}
    with pytest.raises(RuleBrokenError, match="annulled"):
        answer_review(acting[0], running, answer=Answer.NO_OBJECTION)
    with pytest.raises(RuleBrokenError, match="annulled"):
        reply_to_question(house.staff, question, "These.")
    with clock.frozen_at(running.ends_at):
        assert record_deemings() == 0


def test_tasks_are_cancelled_with_the_reason(house):
    decision = decide(house)
    due = date(2027, 1, 31)
    source = {"source_kind": "decision", "source_id": decision.id, "source_label": f"Decision {decision.number}"}
    member = house.members["M01"]
    open_one = assign_task(house.staff, title="Call for offers", due_on=due, member_id=member.id, **source)
    done = assign_task(house.staff, title="Tell the press", due_on=due, **source)
    done.state = TaskState.DONE
    other = assign_task(house.staff, title="Something else", due_on=due)
    assert "The task Call for offers has been cancelled." in annul(house, decision)
    assert [task.state for task in (open_one, done, other)] == [TaskState.CANCELLED, TaskState.DONE, TaskState.OPEN]
    mail = db.session.query(Mail).filter(Mail.subject == "Task cancelled: Call for offers").one()
    assert mail.to == house.delegates["M01"].email
    assert REASON in mail.text


def test_what_ended_is_listed_in_the_clusters_language(house):
    decision = decide(house)
    source = {"source_kind": "decision", "source_id": decision.id, "source_label": f"Decision {decision.number}"}
    assign_task(house.staff, title="Call for offers", due_on=date(2027, 1, 31), **source)
    db.session.execute(db.update(Cluster).values(locale="pt_PT"))
    assert "A tarefa Call for offers foi cancelada." in annul(house, decision)


def test_everybody_who_voted_is_told_and_the_register_says_so(house):
    decision = decide(house, title="A flag for the harbour")
    annul(house, decision)
    told = db.session.query(Mail).filter(Mail.subject == "Annulled: A flag for the harbour").all()
    # M19 had no vote, but got the result like the secretariat.
    assert {mail.to for mail in told} == {user.email for user in [*house.delegates.values(), house.staff_user]}
    assert states_on([decision], date(2026, 12, 24))[decision.id][0] is DecisionState.ANNULLED


def test_the_bundle_says_so_too(house):
    decision = decide(house)
    annul(house, decision)
    while seal():
        db.session.flush()
    files = unpack(build_bundle([decision], in_folders=False))
    assert verify(pack(files)).faults == []
    assert json.loads(files["register.json"])["annulment"]["reason"] == REASON
    files["register.json"] = files["register.json"].replace(REASON.encode(), b"No reason.")
    assert any("register.json: the annulment" in fault for fault in verify(pack(files)).faults)


def test_what_it_superseded_stands_again(house):
    earlier = decide(house, title="First")
    with clock.frozen_at(earlier.declared_at):
        later = decide(house, code="second", title="Second")
    day = clock.local_day(later.declared_at, ZONE)
    enter_act(house.staff, earlier, ActKind.SUPERSEDED, reason="New words", effective_on=day, by=later.number)
    assert states_on([earlier], day)[earlier.id][0] is DecisionState.SUPERSEDED
    assert f"Decision {earlier.number} is no longer treated as replaced." in annul(house, later)
    assert states_on([earlier], day)[earlier.id][0] is DecisionState.IN_FORCE


def test_the_elected_leave_their_seats(house):
    vote = contests_material.prepare(house, contests_material.board_election(house, reserved={}), terms=CHAIR)
    story.open_now(house, vote)
    for code in contests_material.COLLEGE_II:
        contests_material.mark(house, vote, code, "Elena Marsh")
    seat = factories.seat(house.board, 10, "The new seat")
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        day = clock.local_day(decision.declared_at, ZONE)
        factories.appointment(
            house.delegates["M13"],
            Capacity.SEAT,
            Role.SEAT,
            seat_id=seat.id,
            valid_from=day,
            document=f"Decision {decision.number}",
        )
    assert "Delegate M13 no longer holds the seat The new seat." in annul(house, decision)
    assert get_vote(vote.id).annulled_at
    with clock.frozen_at(decision.declared_at), pytest.raises(RuleBrokenError, match="annulled"):
        seat_elected(house.staff, decision, on=day)


def test_who_was_to_take_a_seat_later_does_not(house):
    vote = contests_material.prepare(house, contests_material.board_election(house, reserved={}), terms=CHAIR)
    story.open_now(house, vote)
    for code in contests_material.COLLEGE_II:
        contests_material.mark(house, vote, code, "Elena Marsh", "Ruta Vale")
    with story.after_closing(vote):
        decision = declare(house.staff, vote)
        for position in (10, 11):
            factories.seat(house.board, position, f"Seat {position}")
        day = clock.local_day(decision.declared_at, ZONE)
        places = seat_elected(house.staff, decision, on=day + timedelta(days=20))
    told = annul(house, decision)
    assert told.count("will not take up the seat") == len(places) == 2
    assert not list_seat_holders([place.seat.id for place in places], day + timedelta(days=20))


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_ministry_that_was_sent_the_result_hears_of_its_end(house, is_closed):
    liaison = factories.liaison(factories.department("tourism", "Tourism"))
    vote = story.prepare(house, story.adopt(house, story.simple()))
    vote.confidential = is_closed
    story.open_now(house, vote)
    story.cast_all(house, vote, story.YES)
    with story.after_closing(vote):
        annulling.annul(house.staff, declare(house.staff, vote), reason=REASON)
    told = db.session.scalars(db.select(Mail.to).where(Mail.subject.startswith("Annulled"))).all()
    assert told.count(house.delegates["M01"].email) == 1
    assert (liaison.email in told) is not is_closed
