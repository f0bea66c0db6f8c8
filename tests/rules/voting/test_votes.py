"""By-laws of votes, without a database."""

from dataclasses import dataclass, replace
from datetime import UTC, date, datetime, timedelta
from fractions import Fraction

import pytest

from govern.counting.rule import Criterion, Rule
from govern.finance.dues.rules.standing import Standing
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.people.bodies.rules import BodyKind, check_seat
from govern.people.members.rules.status import MemberStatus
from govern.voting.bylaws.rules.roll import ElectorKind, RollLine, check_mandates, check_roll, member_line
from govern.voting.votes.rules.access import may_cast_ballot, may_declare_result, may_see_ballots, may_see_vote
from govern.voting.votes.rules.lifecycle import (
    Choice,
    VoteState,
    check_closed,
    check_declaring,
    check_elector,
    check_open,
    check_withdrawing,
    decision_number,
    state_of,
)
from govern.voting.votes.rules.receipts import commitment, receipt
from govern.voting.votes.rules.recusals import resolve_elector_codes
from govern.voting.votes.rules.subjects import SubjectDraft, check_subjects
from tests.support.counting import MEMBER

T = datetime(2026, 11, 24, 16, tzinfo=UTC)
TICK = timedelta(microseconds=1)
MAJORITY = Rule((Criterion("Majority", "weight", "cast", Fraction(1, 2), "more_than"),))
GOOD = Standing(good=True, days_overdue=0, owed_minor=0, overdue_minor=0, reason="Nothing is owed.", way_out="")
OVERDUE = Standing(
    good=False,
    days_overdue=120,
    owed_minor=100,
    overdue_minor=100,
    reason="The dues are 120 days overdue.",
    way_out="Pay EUR 1.00 to vote again.",
)


@dataclass
class Dates:
    opens_at: datetime | None = None
    closes_at: datetime | None = None
    withdrawn_at: datetime | None = None
    declared_at: datetime | None = None


@dataclass
class Head:
    state: VoteState
    opened: bool = True
    body_id: int = 1
    body_kind: BodyKind = BodyKind.ASSEMBLY
    announced: bool = False
    confidential: bool = False


def line(code, weight=1, category=None, **given):
    return RollLine(code, code, ElectorKind.MEMBER, weight=weight, category=category, **given)


@pytest.mark.parametrize(
    ("now", "state"), [(T - TICK, VoteState.OPEN), (T, VoteState.CLOSED), (T + TICK, VoteState.CLOSED)]
)
def test_the_clock_alone_closes(now, state):
    assert state_of(Dates(T - timedelta(days=1), T), now) is state


def test_stored_acts_come_before_the_clock():
    assert state_of(Dates(), T) is VoteState.PREPARED
    assert state_of(Dates(T, T, declared_at=T), T) is VoteState.DECLARED
    assert state_of(Dates(T, T, withdrawn_at=T), T) is VoteState.WITHDRAWN


@pytest.mark.parametrize(
    ("member", "standing", "weight", "told"),
    [
        (MEMBER, GOOD, 2, ""),
        (replace(MEMBER, status=MemberStatus.SUSPENDED), GOOD, 2, "suspended"),
        (replace(MEMBER, college_code=None), GOOD, 2, "does not belong to a college yet"),
        (MEMBER, OVERDUE, 2, "The dues are 120 days overdue. Pay EUR 1.00 to vote again."),
        (MEMBER, GOOD, 0, "not been calculated yet"),
    ],
)
def test_who_stands_on_the_roll_without_a_vote_is_told_why(member, standing, weight, told):
    found = member_line(member, standing, weight)
    assert found.entitled is (told == "")
    assert told in found.reason


def test_the_cap_of_a_category_is_exact():
    third = Fraction(1, 3)
    even = [line("A", 2, "HOS"), line("B", 2, "CLI"), line("C", 2, "GOV")]
    check_roll(even, MAJORITY, third)
    with pytest.raises(RuleBrokenError, match=r"Category GOV has 3 of the 7 votes, .* \(2 1/3\)"):
        check_roll([*even[:2], line("C", 3, "GOV")], MAJORITY, third)
    check_roll([*even[:2], line("C", 3, "GOV")], MAJORITY, None)
    with pytest.raises(RuleBrokenError):
        check_roll([*even[:2], line("C", 3, "GOV")], replace(MAJORITY, category_cap=third), Fraction(1, 2))
    check_roll([*even, line("D", 9, "GOV", entitled=False)], MAJORITY, third)


def test_opening_needs_somebody_to_vote():
    for nobody in ([], [line("A", entitled=False)], [line("A", recused=True)]):
        with pytest.raises(RuleBrokenError, match="nobody"):
            check_roll(nobody, MAJORITY, None)


@pytest.mark.parametrize(
    ("days", "last", "second_call", "refused"),
    [(30, 30, False, False), (30, 29, False, True), (30, 12, True, False), (0, 1, False, False)],
)
def test_time_for_a_mandate(days, last, second_call, refused):
    roll = [line("M20", needs_mandate=True), line("M21")]
    opens = date(2026, 10, 1)
    given = {"days": days, "opens": opens, "last": opens + timedelta(days=last), "second_call": second_call}
    if refused:
        with pytest.raises(RuleBrokenError, match=r"at least 30 days, .* M20"):
            check_mandates(roll, **given)
    else:
        check_mandates(roll, **given)
    check_mandates([line("M20", needs_mandate=True, recused=True)], **given | {"last": opens})


@pytest.mark.parametrize("state", [s for s in VoteState if s is not VoteState.OPEN])
def test_ballots_only_while_open(state):
    with pytest.raises(RuleBrokenError):
        check_open(state)
    check_open(VoteState.OPEN)


def test_refusals_of_electors_say_why():
    fine = {"on_roll": True, "entitled": True, "reason": "", "recused": False, "ground": ""}
    check_elector(**fine)
    told = {
        "not entitled to vote on the day": {"on_roll": False},
        "Pay": {"entitled": False, "reason": "Pay"},
        "supplier": {"recused": True, "ground": "supplier"},
    }
    for message, change in told.items():
        with pytest.raises(NotAllowedError, match=message):
            check_elector(**fine | change)


@pytest.mark.parametrize("state", list(VoteState))
def test_what_may_follow_each_state(state):
    def allowed(check):
        try:
            check(state)
        except RuleBrokenError:
            return False
        return True

    counted = {VoteState.CLOSED, VoteState.DECLARED}
    assert allowed(check_closed) is (state in counted)
    assert allowed(check_declaring) is (state in counted)
    assert allowed(check_withdrawing) is (state in {VoteState.PREPARED, VoteState.OPEN})


def test_a_ground_written_behind_a_name_keeps_all_its_letters():
    roll = [line("M07"), replace(line("M08"), label="Weißes Roß")]
    assert resolve_elector_codes(roll, {"weißes roß": "supplier", "m07 caterer": "line L3"}) == {
        "M08": "supplier",
        "M07": "caterer: line L3",
    }


def test_subjects_have_codes_of_their_own_and_no_negative_amounts():
    check_subjects([SubjectDraft("budget_line", "L1", "A"), SubjectDraft("budget_line", "L2", "B", 5, {1: 0})])
    with pytest.raises(InputError) as refused:
        check_subjects(
            [SubjectDraft("x", "L1", "A"), SubjectDraft("x", "L1", "B", -1), SubjectDraft("x", "", "", 0, {1: 5})]
        )
    assert len(refused.value.faults) == 3


def test_the_receipt_is_the_beginning_of_the_commitment():
    committed = commitment(7, "M01", Choice.YES, "salt")
    assert receipt(committed).replace("-", "").lower() == committed[:16]
    assert committed != commitment(7, "M01", Choice.NO, "salt")


def test_decision_numbers_keep_three_places():
    assert [decision_number(2026, n) for n in (1, 14, 1000)] == ["2026-001", "2026-014", "2026-1000"]


def actor(capacity, *roles, **given):
    return Actor(1, "x", capacity=capacity, roles=frozenset(roles), **given)


DELEGATE = actor(Capacity.MEMBER, Role.DELEGATE, member_id=1)
HOLDER = actor(Capacity.SEAT, Role.SEAT, seat_id=1, body_id=2)
CHAIR = actor(Capacity.SEAT, Role.CHAIR, seat_id=2, body_id=2)
STAFF = actor(Capacity.STAFF, Role.SECRETARIAT)
AUDITOR = actor(Capacity.OFFICE, Role.AUDITOR)
LIAISON = actor(Capacity.LIAISON, Role.LIAISON, department_id=1)
NOBODY = actor(Capacity.NONE)


@pytest.mark.parametrize(
    ("state", "kind", "readers"),
    [
        (VoteState.PREPARED, BodyKind.ASSEMBLY, {STAFF, AUDITOR, CHAIR}),
        (VoteState.OPEN, BodyKind.ASSEMBLY, {STAFF, AUDITOR, CHAIR, DELEGATE}),
        (VoteState.OPEN, BodyKind.BOARD, {STAFF, AUDITOR, CHAIR, HOLDER}),
        (VoteState.CLOSED, BodyKind.BOARD, {STAFF, AUDITOR, CHAIR, HOLDER, DELEGATE, LIAISON}),
        (VoteState.DECLARED, BodyKind.ASSEMBLY, {STAFF, AUDITOR, CHAIR, HOLDER, DELEGATE, LIAISON}),
    ],
)
def test_who_sees_a_vote(state, kind, readers):
    head = Head(state, opened=state is not VoteState.PREPARED, body_id=2, body_kind=kind)
    everybody = (DELEGATE, HOLDER, CHAIR, STAFF, AUDITOR, LIAISON, NOBODY)
    assert {one for one in everybody if may_see_vote(one, head)} == readers
    named = {one for one in everybody if may_see_ballots(one, head)}
    assert named == (readers - {LIAISON} if state in {VoteState.CLOSED, VoteState.DECLARED} else set())


def test_who_casts_manages_and_declares():
    assert {one for one in (DELEGATE, HOLDER, CHAIR, STAFF, AUDITOR, LIAISON) if may_cast_ballot(one)} == {
        DELEGATE,
        HOLDER,
        CHAIR,
    }
    assert not may_cast_ballot(actor(Capacity.MEMBER, Role.DUES_CONTACT, member_id=1))
    own, other = (
        Head(VoteState.CLOSED, body_id=2, body_kind=BodyKind.BOARD),
        Head(VoteState.CLOSED, body_kind=BodyKind.PANEL),
    )
    assert [may_declare_result(who, own) for who in (STAFF, CHAIR, HOLDER, DELEGATE)] == [True, True, False, False]
    assert [may_declare_result(who, other) for who in (STAFF, CHAIR)] == [True, False]


@pytest.mark.parametrize(
    ("kind", "given"),
    [
        (BodyKind.ASSEMBLY, {"votes": True, "is_chair": False, "has_chair": False}),
        (BodyKind.BOARD, {"votes": True, "is_chair": True, "has_chair": True}),
        (BodyKind.BOARD, {"votes": False, "is_chair": True, "has_chair": False}),
    ],
)
def test_seats_that_cannot_be(kind, given):
    with pytest.raises(RuleBrokenError):
        check_seat(kind, **given)
    check_seat(BodyKind.BOARD, votes=True, is_chair=True, has_chair=False)
