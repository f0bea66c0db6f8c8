"""The clock of a department: pure computation from stored acts and an instant."""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError
from govern.reviews.rules.access import may_answer_review, may_manage_reviews, may_read_reviews
from govern.reviews.rules.clock import Answer, ReviewState, end_of, is_in_time, state_when
from govern.reviews.rules.effects import Effect, EffectState, effect_of, worst
from govern.services.notifications.rules.letters import check_date
from tests.support.review_rules import DAY_0, END, ZONE, Stored, on_day


def test_the_end_is_24_00_local_of_the_last_calendar_day():
    for hour in (0, 23):
        assert end_of(Stored(notified_at=on_day(0, hour)), (), ZONE) == END
    assert end_of(Stored(), (), "Asia/Tokyo") == datetime(2026, 11, 5, 15, 0, tzinfo=UTC)
    assert end_of(Stored(extra_days=3), (), ZONE) == END + timedelta(days=3)


def test_the_last_second_counts_and_the_next_does_not():
    stored = Stored()
    assert state_when(stored, paused=False, now=END - timedelta(microseconds=1)) is ReviewState.RUNNING
    assert state_when(stored, paused=False, now=END) is ReviewState.DEEMED


def test_silence_means_nothing_while_untold_or_paused_or_where_an_answer_is_awaited():
    assert state_when(Stored(notified_at=None, ends_at=None), paused=False, now=on_day(300)) is ReviewState.UNTOLD
    assert state_when(Stored(), paused=True, now=on_day(300)) is ReviewState.PAUSED
    assert state_when(Stored(silence_agrees=False), paused=False, now=on_day(300)) is ReviewState.RUNNING


@pytest.mark.parametrize(
    ("stored", "last_day"),
    [
        (Stored(), 15),
        (Stored(answer=Answer.NO_OBJECTION, answered_at=on_day(4)), 15),
        (Stored(answer=Answer.NO_OBJECTION, answered_at=on_day(40)), 40),
        (Stored(answer=Answer.NO_OBJECTION, answered_at=on_day(4), notified_at=None, ends_at=None), 19),
    ],
)
def test_until_when_a_letter_can_change_a_free_line(stored, last_day):
    state = state_when(stored, paused=False, now=on_day(300))
    agreed_on = stored.answered_at and stored.answered_at.date()
    assert is_in_time(stored, state, DAY_0 + timedelta(days=last_day), agreed_on, ZONE)
    assert not is_in_time(stored, state, DAY_0 + timedelta(days=last_day + 1), agreed_on, ZONE)


def test_an_entered_letter_is_dated_between_the_decision_and_today():
    today = DAY_0 + timedelta(days=5)
    for day in (DAY_0, today):
        check_date(day, earliest=DAY_0, today=today)
    for day in (None, DAY_0 - timedelta(days=1), today + timedelta(days=1)):
        with pytest.raises(InputError, match="date"):
            check_date(day, earliest=DAY_0, today=today)


def test_effect_is_the_worst_of_its_parts():
    good = effect_of(Stored(), ReviewState.DEEMED)
    open_ = effect_of(Stored(), ReviewState.RUNNING)
    held = effect_of(Stored(answered_at=on_day(9)), ReviewState.OBJECTED)
    assert (good.state, good.at) == (EffectState.EFFECTIVE, END)
    assert (open_.state, open_.at) == (EffectState.UNDER_REVIEW, END)
    assert worst([good, held, open_]) == held
    waiting = effect_of(Stored(), ReviewState.PAUSED)
    assert worst([open_, waiting, good]).at is None
    effect = Effect({"L2": open_, "L3": held})
    assert effect.of("L1").state is EffectState.EFFECTIVE
    assert effect.overall is held or effect.overall == held
    assert Effect().overall.state is EffectState.EFFECTIVE


def test_a_liaison_acts_in_its_own_scope_only():
    tourism = Actor(1, "Helena", Capacity.LIAISON, "liaison:1", "T", frozenset({Role.LIAISON}), department_id=1)
    staff = Actor(2, "Petra", Capacity.STAFF, "staff", "S", frozenset({Role.SECRETARIAT}))
    observer = Actor(3, "Ines", Capacity.OFFICE, "office", "O", frozenset({Role.OBSERVER}))
    own, other = SimpleNamespace(department_id=1), SimpleNamespace(department_id=2)
    assert may_answer_review(tourism, own)
    assert not may_answer_review(tourism, other)
    assert not may_answer_review(staff, own)
    assert may_read_reviews(tourism, other)
    assert not may_read_reviews(observer)
    assert may_manage_reviews(staff)
    assert not may_manage_reviews(tourism)
