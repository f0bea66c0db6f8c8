"""Who speaks, until when, in which order amendments are decided."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

import pytest

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.bodies.rules import BodyKind
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.rules.access import (
    may_accept_amendment,
    may_amend_motion,
    may_comment_on_motion,
    may_read_discussion,
)
from govern.voting.discussion.rules.amendments import AmendmentState, check_turn, conflicts, furthest_first
from govern.voting.discussion.rules.comments import Disposition, check_disposition, check_ready, is_late, window_of
from govern.voting.votes.rules.lifecycle import VoteState

LISBON = "Europe/Lisbon"
NOW = datetime(2026, 6, 1, 10, tzinfo=UTC)


@dataclass
class Head:
    state: VoteState = VoteState.PREPARED
    opened: bool = False
    announced: bool = True
    body_id: int = 1
    body_kind: BodyKind = BodyKind.ASSEMBLY
    mover: str = "Board"
    recused: int | None = None
    confidential: bool = False

    def is_moved_by(self, body_id):
        return body_id == 2 and self.mover == "Board"

    def hides_from(self, actor):
        return self.recused is not None and actor.member_id == self.recused


@dataclass
class Change:
    id: int
    old_text: str
    new_text: str
    distance: int = 1
    clause_key: str = "/1"
    state: AmendmentState = AmendmentState.PROPOSED
    user_id: int = 1

    @property
    def number(self):
        return self.id


def actor(capacity, *roles, **given):
    return Actor(1, "x", capacity=capacity, roles=frozenset(roles), **given)


DELEGATE = actor(Capacity.MEMBER, Role.DELEGATE, member_id=1)
HOLDER = actor(Capacity.SEAT, Role.SEAT, seat_id=1, body_id=2)
STAFF = actor(Capacity.STAFF, Role.SECRETARIAT)
LIAISON = actor(Capacity.LIAISON, Role.LIAISON, department_id=1)
OBSERVER = actor(Capacity.OFFICE, Role.OBSERVER)
EVERYBODY = (DELEGATE, HOLDER, STAFF, LIAISON, OBSERVER)


def test_who_reads_speaks_and_amends():
    head = Head()
    assert {one for one in EVERYBODY if may_read_discussion(one, head)} == {*EVERYBODY} - {OBSERVER}
    assert {one for one in EVERYBODY if may_comment_on_motion(one, head)} == {*EVERYBODY} - {OBSERVER}
    assert {one for one in EVERYBODY if may_amend_motion(one, head)} == {DELEGATE, HOLDER, STAFF}
    board = Head(body_kind=BodyKind.BOARD, body_id=2)
    assert {one for one in EVERYBODY if may_read_discussion(one, board)} == {HOLDER, STAFF, LIAISON}


def test_nobody_speaks_before_the_notice_and_the_recused_never():
    quiet = Head(announced=False)
    assert {one for one in EVERYBODY if may_read_discussion(one, quiet)} == {STAFF}
    head = Head(state=VoteState.OPEN, opened=True, recused=1)
    assert not may_read_discussion(DELEGATE, head)
    assert not may_comment_on_motion(DELEGATE, head)


def test_day_61_of_60_is_too_late():
    window = window_of(NOW, Terms(consultation_days=60), LISBON)
    assert window.closes_at == datetime(2026, 7, 30, 23, tzinfo=UTC)
    assert not is_late(DELEGATE, VoteState.PREPARED, window, window.closes_at - timedelta(seconds=1))
    assert is_late(DELEGATE, VoteState.PREPARED, window, window.closes_at)
    assert is_late(DELEGATE, VoteState.OPEN, window, NOW)


def test_the_liaisons_grace():
    window = window_of(NOW, Terms(consultation_days=60), LISBON, grace_days=5)
    day_61 = window.closes_at + timedelta(hours=1)
    assert not is_late(LIAISON, VoteState.PREPARED, window, day_61)
    assert is_late(LIAISON, VoteState.PREPARED, window, window.closes_at + timedelta(days=5))
    assert is_late(DELEGATE, VoteState.PREPARED, window, day_61)


def test_an_end_set_by_hand_never_shortens_the_rule():
    short = NOW + timedelta(days=3)
    assert window_of(NOW, Terms(consultation_days=60), LISBON, later=short).closes_at > short
    assert window_of(NOW, Terms(), LISBON, later=short).closes_at == short
    assert window_of(NOW, Terms(), LISBON).closes_at is None


@pytest.mark.parametrize(
    ("given", "said"),
    [
        ({"open_until": NOW}, "Comments are open until"),
        ({"undecided": 1}, "1 amendment has not been decided"),
    ],
)
def test_what_keeps_a_vote_from_opening(given, said):
    ready = {"open_until": None, "unanswered_departments": [], "undecided": 0}
    check_ready(**ready)
    with pytest.raises(RuleBrokenError, match=said):
        check_ready(**ready | given)


def test_a_rejection_says_why():
    check_disposition(Disposition.ACCEPTED, "")
    with pytest.raises(InputError):
        check_disposition(Disposition.REJECTED, " ")


def test_amendments_that_meet_are_flagged_and_the_furthest_is_decided_first():
    base = "The register is checked every year by the board."
    small = Change(1, base, base.replace("year", "month"), distance=2)
    far = Change(2, base, base.replace("every year", "at all times"), distance=5)
    apart = Change(3, base, base.replace("board", "secretariat"), distance=9)
    other = Change(4, base, base.replace("year", "week"), distance=9, clause_key="/2")
    done = Change(5, base, base.replace("year", "week"), distance=9, state=AmendmentState.REJECTED)
    each = [small, far, apart, other, done]
    assert conflicts(each) == {1: [2], 2: [1], 3: [], 4: [], 5: []}
    assert [one.id for one in furthest_first([small, far])] == [2, 1]
    check_turn(far, each)
    check_turn(apart, each)
    with pytest.raises(RuleBrokenError, match="Amendment 2 makes wider changes"):
        check_turn(small, each)


def test_the_mover_accepts():
    assert may_accept_amendment(STAFF, Head())
    assert not may_accept_amendment(DELEGATE, Head())
    own = Actor(1, "x", capacity=Capacity.MEMBER, label="Tarrega", roles=frozenset({Role.DELEGATE}), member_id=4)
    assert may_accept_amendment(own, Head(mover="Tarrega"))
    chairs = [actor(Capacity.SEAT, Role.CHAIR, seat_id=body, body_id=body) for body in (2, 3)]
    assert [may_accept_amendment(chair, Head(mover="Board")) for chair in chairs] == [True, False]
    assert not may_accept_amendment(STAFF, Head(state=VoteState.OPEN))
