"""The life of meetings and minutes, without a database."""

from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta
from types import SimpleNamespace

import pytest

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.meetings.rules.access import (
    check_may_ask_correction,
    may_ask_correction,
    may_oversee_meeting,
    may_read_meeting,
    may_read_minutes,
)
from govern.meetings.rules.approval import check_approving
from govern.meetings.rules.corrections import check_answering, last_day_for_corrections
from govern.meetings.rules.lifecycle import MeetingState, MinutesState, state_of
from govern.meetings.rules.minutes import check_circulating, check_minutable, check_tasks, join_texts
from govern.meetings.rules.planning import check_call, check_period, days_for_vote
from govern.meetings.rules.register import check_attendance
from govern.meetings.rules.seal import hash_of_first
from govern.people.bodies.rules import BodyKind
from govern.voting.bylaws.rules.terms import Terms

NOW = datetime(2026, 11, 20, 9, tzinfo=UTC)
TODAY = date(2026, 11, 20)
GA, BOARD = 1, 2


@dataclass
class Stored:
    called_at: datetime | None = None
    cancelled_at: datetime | None = None
    starts_at: datetime = NOW


@dataclass
class Head:
    body_id: int = BOARD
    body_kind: BodyKind = BodyKind.BOARD
    called: bool = True
    state: MeetingState = MeetingState.HELD
    minutes_state: MinutesState = MinutesState.DRAFT


ASSEMBLY = {"body_id": GA, "body_kind": BodyKind.ASSEMBLY}


def actor(capacity, *roles, **given):
    return Actor(user_id=1, name="A", capacity=capacity, roles=frozenset(roles), **given)


DELEGATE = actor(Capacity.MEMBER, Role.DELEGATE, member_id=1)
DUES_CONTACT = actor(Capacity.MEMBER, Role.DUES_CONTACT, member_id=1)
SEAT = actor(Capacity.SEAT, Role.SEAT, seat_id=1, body_id=BOARD)
OTHER_SEAT = actor(Capacity.SEAT, Role.SEAT, seat_id=9, body_id=3)
CHAIR = actor(Capacity.SEAT, Role.SEAT, Role.CHAIR, seat_id=2, body_id=BOARD)
STAFF = actor(Capacity.STAFF, Role.SECRETARIAT)
AUDITOR = actor(Capacity.OFFICE, Role.AUDITOR)
OBSERVER = actor(Capacity.OFFICE, Role.OBSERVER)
LIAISON = actor(Capacity.LIAISON, Role.LIAISON, department_id=1)
NOBODY = actor(Capacity.NONE)
EVERYBODY = (DELEGATE, DUES_CONTACT, SEAT, OTHER_SEAT, CHAIR, STAFF, AUDITOR, OBSERVER, LIAISON, NOBODY)


@pytest.mark.parametrize(
    ("stored", "state"),
    [
        (Stored(), MeetingState.PREPARED),
        (Stored(called_at=NOW, starts_at=NOW + timedelta(seconds=1)), MeetingState.CALLED),
        (Stored(called_at=NOW, starts_at=NOW), MeetingState.HELD),
        (Stored(called_at=NOW, cancelled_at=NOW), MeetingState.CANCELLED),
        (Stored(starts_at=NOW - timedelta(days=1)), MeetingState.PREPARED),
    ],
)
def test_the_state_follows_from_acts_and_clock(stored, state):
    assert state_of(stored, NOW) is state


def call(days=7, reason="", items=1, participants=3, state=MeetingState.PREPARED):
    check_call(state, given=days, asked=7, items=items, participants=participants, short_notice=reason)


def test_notice_is_counted_in_full_days():
    call(days=7)
    with pytest.raises(RuleBrokenError, match=r"The statutes require 7 days' notice, but this date allows only 6"):
        call(days=6)
    call(days=0, reason="All holders agreed by telephone.")
    with pytest.raises(RuleBrokenError, match="has passed"):
        call(days=-1, reason="never mind")


def test_a_vote_waits_for_the_notice_or_the_comments_of_its_rule():
    friday = date(2026, 11, 20)
    assert days_for_vote(Terms(notice_days=10, consultation_days=30), None, friday, ()) == 30
    assert days_for_vote(Terms(notice_days=30), friday - timedelta(days=12), friday, ()) == 18
    assert days_for_vote(Terms(notice_days=5, day_kind="working"), None, friday, {date(2026, 11, 24)}) == 10


def test_a_call_needs_an_agenda_and_somebody_to_invite():
    with pytest.raises(RuleBrokenError, match="agenda is empty"):
        call(items=0)
    with pytest.raises(RuleBrokenError, match="Nobody can be invited"):
        call(participants=0)
    with pytest.raises(RuleBrokenError, match="once the meeting has been called"):
        call(state=MeetingState.CALLED)


def test_a_meeting_ends_after_it_starts():
    check_period(NOW, NOW + timedelta(hours=24))
    with pytest.raises(InputError):
        check_period(NOW, NOW)
    with pytest.raises(InputError):
        check_period(NOW, NOW + timedelta(hours=24, seconds=1))


def test_silence_approves_after_ten_days():
    assert last_day_for_corrections(TODAY) == date(2026, 11, 30)


def test_a_correction_is_answered_once_with_a_text_or_a_reason():
    def answer(minutes=MinutesState.CIRCULATED, *, answered=False, accepted=True, text="", lacks=False):
        check_answering(minutes, answered=answered, accepted=accepted, answer=text, lacks_text=lacks)

    answer()
    answer(accepted=False, text="The recording says 14.")
    for given in (
        {"answered": True},
        {"lacks": True},
        {"accepted": False},
        {"minutes": MinutesState.APPROVED},
    ):
        with pytest.raises(RuleBrokenError):
            answer(**given)


def test_minutes_are_approved_when_nothing_is_open():
    def approve(minutes=MinutesState.CIRCULATED, today=date(2026, 12, 1), unanswered=0, undeclared=()):
        until = date(2026, 11, 30)
        check_approving(minutes, until=until, today=today, unanswered=unanswered, undeclared=undeclared)

    approve()
    with pytest.raises(RuleBrokenError, match="only after Mon 30 Nov 2026"):
        approve(today=date(2026, 11, 30))
    with pytest.raises(RuleBrokenError, match="2 still unanswered"):
        approve(unanswered=2)
    with pytest.raises(RuleBrokenError, match="open vote: 1 and 3"):
        approve(undeclared=(1, 3))
    for minutes in (MinutesState.DRAFT, MinutesState.APPROVED):
        with pytest.raises(RuleBrokenError):
            approve(minutes)


def test_after_approval_nothing_changes():
    held, approved, now = MeetingState.HELD, MinutesState.APPROVED, datetime(2026, 11, 30, 15, tzinfo=UTC)
    met = SimpleNamespace(called_at=now, cancelled_at=None, starts_at=now, minutes_state=approved)
    for refused in (
        lambda: check_minutable(held, approved),
        lambda: check_tasks(held, approved),
        lambda: check_attendance(met, now, approved, corrected=True),
        lambda: check_circulating(met, now, []),
    ):
        with pytest.raises(RuleBrokenError):
            refused()
    check_tasks(held, MinutesState.CIRCULATED)
    check_attendance(met, now, MinutesState.CIRCULATED, corrected=True)
    with pytest.raises(RuleBrokenError):
        check_attendance(met, now, MinutesState.CIRCULATED, corrected=False)


def test_the_hash_tells_any_change():
    content = {"items": [{"minute": "Agreed."}]}
    assert hash_of_first(content) == hash_of_first({"items": [{"minute": "Agreed."}]})
    assert hash_of_first(content) != hash_of_first({"items": [{"minute": "Agreed"}]})


def who(rule, **head):
    return {each for each in EVERYBODY if rule(each, Head(**head))}


def test_who_reads_meetings():
    assert who(may_read_meeting) == {SEAT, CHAIR, STAFF, AUDITOR}
    assert who(may_read_meeting, called=False) == {CHAIR, STAFF}
    assert who(may_read_meeting, **ASSEMBLY) == set(EVERYBODY) - {NOBODY}
    assert who(may_read_meeting, called=False, **ASSEMBLY) == {CHAIR, STAFF}


def test_who_reads_minutes():
    circulated, approved = MinutesState.CIRCULATED, MinutesState.APPROVED
    assert who(may_read_minutes) == {CHAIR, STAFF}
    assert who(may_read_minutes, minutes_state=circulated) == {SEAT, CHAIR, STAFF, AUDITOR}
    assert who(may_read_minutes, minutes_state=approved) == {SEAT, CHAIR, STAFF, AUDITOR}
    inside = {DELEGATE, DUES_CONTACT, SEAT, OTHER_SEAT, CHAIR, STAFF, AUDITOR}
    assert who(may_read_minutes, minutes_state=circulated, **ASSEMBLY) == inside | {OBSERVER, LIAISON}
    assert who(may_read_minutes, minutes_state=approved, **ASSEMBLY) == inside | {OBSERVER, LIAISON}


def test_who_asks_for_corrections_and_who_approves():
    circulated = {"minutes_state": MinutesState.CIRCULATED}
    assert who(may_ask_correction, **circulated) == {SEAT, CHAIR}
    assert who(may_ask_correction, **circulated, **ASSEMBLY) == {DELEGATE, SEAT, OTHER_SEAT, CHAIR}
    assert who(may_ask_correction) == {CHAIR}
    with pytest.raises(NotAllowedError):
        check_may_ask_correction(DELEGATE, Head(**circulated))
    assert who(may_oversee_meeting) == {CHAIR, STAFF}
    assert who(may_oversee_meeting, **ASSEMBLY) == {CHAIR, STAFF}
    assert who(may_oversee_meeting, body_id=3) == {STAFF}


@pytest.mark.parametrize(
    ("theirs", "own", "joined"),
    [
        ("One. Two.", "One. Three.", "One. Two.\n\nThree."),
        ("We agree to buy.", "We agree to rent.", "We agree to buy.\n\nWe agree to rent."),
        ("It costs 4.50.", "It costs 4.70.", "It costs 4.50.\n\nIt costs 4.70."),
        ("One.\n\nTwo", "One.\n\nThree", "One.\n\nTwo\n\nThree"),
    ],
)
def test_two_texts_are_joined_without_saying_the_same_twice(theirs, own, joined):
    assert join_texts(theirs, own) == joined
