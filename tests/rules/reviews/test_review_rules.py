"""The clock of a department: pure computation from stored acts and an instant."""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.reviews.rules.access import may_answer_review, may_read_reviews, may_reply_to_question
from govern.reviews.rules.answers import check_answer, check_question, check_reply
from govern.reviews.rules.clock import Answer, Ground, ReviewState, clock_of, end_of, paused_days, state_of
from govern.reviews.rules.effects import Effect, EffectState, effect_of, worst
from tests.support.review_rules import DAY_0, END, NOTIFIED, ZONE, Asked, Stored, on_day


def read(stored, now, *pauses):
    clock = clock_of(stored, pauses, now, ZONE)
    return clock.used, clock.left, clock.last_day


def test_the_end_is_24_00_local_of_the_last_calendar_day():
    assert end_of(NOTIFIED, 15, 0, ZONE) == END
    assert end_of(on_day(0, 0), 15, 0, ZONE) == end_of(on_day(0, 23), 15, 0, ZONE) == END
    assert end_of(NOTIFIED, 15, 0, "Asia/Tokyo") == datetime(2026, 11, 5, 15, 0, tzinfo=UTC)


def test_the_last_second_counts_and_the_next_does_not():
    stored = Stored()
    assert state_of(stored, (), END - timedelta(microseconds=1)) is ReviewState.RUNNING
    assert state_of(stored, (), END) is ReviewState.DEEMED


def test_asked_on_day_6_answered_on_day_13():
    asked, answered = on_day(6), on_day(13)
    waiting, done = Asked(asked), Asked(asked, answered)
    assert read(Stored(), on_day(9), waiting)[:2] == (6, 9)
    assert state_of(Stored(), (waiting,), on_day(40)) is ReviewState.PAUSED
    moved = end_of(NOTIFIED, 15, paused_days((done,), answered, ZONE), ZONE)
    assert moved - END == timedelta(days=7)
    assert read(Stored(ends_at=moved), answered, done) == (6, 9, DAY_0 + timedelta(days=22))
    assert clock_of(Stored(ends_at=moved), (done,), answered, ZONE).moved == 7


def test_the_running_intervals_add_up():
    pauses = (Asked(on_day(2), on_day(5)), Asked(on_day(5), on_day(5, 18)), Asked(on_day(9), on_day(11)))
    moved = paused_days(pauses, on_day(20), ZONE)
    assert moved == 5
    stored = Stored(ends_at=end_of(NOTIFIED, 15, moved, ZONE))
    for day in range(12, 21):
        used, left, last = read(stored, on_day(day), *pauses)
        assert (used, left, last) == (day - 5, 15 - (day - 5), DAY_0 + timedelta(days=20))


def test_silence_is_deemed_and_shows_every_day_used():
    assert read(Stored(), on_day(300)) == (15, 0, DAY_0 + timedelta(days=15))
    assert state_of(Stored(), (), on_day(300)) is ReviewState.DEEMED


def test_an_answer_stops_the_clock_where_it_stood():
    stored = Stored(answer=Answer.NO_OBJECTION, answered_at=on_day(4))
    assert read(stored, on_day(200))[:2] == (4, 11)
    paused = Stored(answer=Answer.OBJECTED, answered_at=on_day(9))
    assert read(paused, on_day(200), Asked(on_day(6)))[:2] == (6, 9)


def test_an_objection_needs_a_ground_of_the_list_and_a_remedy():
    with pytest.raises(RuleBrokenError, match="ground"):
        check_answer(ReviewState.RUNNING, Answer.OBJECTED, None, "open call")
    with pytest.raises(RuleBrokenError, match="resolve"):
        check_answer(ReviewState.PAUSED, Answer.OBJECTED, Ground.EQUAL_ACCESS, "  ")
    check_answer(ReviewState.RUNNING, Answer.OBJECTED, Ground.EQUAL_ACCESS, "open call")
    check_answer(ReviewState.DEEMED, Answer.NO_OBJECTION, None, "")
    with pytest.raises(RuleBrokenError, match="already"):
        check_answer(ReviewState.OBJECTED, Answer.NO_OBJECTION, None, "")


def test_a_question_needs_a_running_clock():
    for state in set(ReviewState) - {ReviewState.RUNNING}:
        with pytest.raises(RuleBrokenError):
            check_question(state, "Who pays?")
    with pytest.raises(RuleBrokenError, match="Write your question"):
        check_question(ReviewState.RUNNING, " ")
    with pytest.raises(RuleBrokenError, match="No question"):
        check_reply(waiting=False, reply="yes")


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
    assert may_reply_to_question(staff)
    assert not may_reply_to_question(tourism)
