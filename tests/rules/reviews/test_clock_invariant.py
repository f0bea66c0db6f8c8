"""The days a clock has used are the days it ran, summed one by one, over random questions."""

from datetime import timedelta

from hypothesis import given, settings
from hypothesis import strategies as st

from govern.reviews.rules.clock import clock_of, end_of
from tests.support.review_rules import DAY_0, ZONE, Asked, Stored, on_day
from tests.support.selection import examples

DAYS = 15


@settings(max_examples=examples(200))
@given(st.sets(st.integers(1, 30), max_size=6), st.integers(0, 40))
def test_days_used_are_the_days_it_ran(marks, day):
    marks, now = sorted(marks), on_day(day, 13)
    known = [mark for mark in marks if mark <= day]
    pauses = [
        Asked(on_day(asked), on_day(replied) if replied is not None else None)
        for asked, replied in zip(known[::2], [*known[1::2], None], strict=False)
    ]
    stood = {
        at for asked, replied in zip(known[::2], [*known[1::2], day], strict=False) for at in range(asked, replied)
    }
    ran = [at for at in range(day) if at not in stood]
    moved = sum((pause.answered_at.date() - pause.asked_at.date()).days for pause in pauses if pause.answered_at)
    review = Stored(ends_at=end_of(on_day(0, 17), DAYS, moved, ZONE))
    clock = clock_of(review, pauses, now, ZONE)
    assert clock.used == min(len(ran), DAYS)
    assert clock.used + clock.left == DAYS
    assert clock.last_day == DAY_0 + timedelta(days=DAYS + clock.moved)
