"""The days a clock has used are the days it ran, summed one by one, over random questions."""

from hypothesis import given, settings
from hypothesis import strategies as st

from govern.kernel.clock import local_day
from govern.reviews.rules.clock import TICK, end_of
from tests.support.review_rules import DAY_0, ZONE, Asked, Stored, on_day
from tests.support.selection import examples

DAYS = 15


@settings(max_examples=examples(200))
@given(st.sets(st.integers(-5, 15), max_size=6))
def test_a_department_gets_all_its_days_whenever_it_asks(marks):
    marks = sorted(marks)
    questions = list(zip(marks[::2], marks[1::2], strict=False))
    stood = {day for asked, replied in questions for day in range(asked, replied)}
    end = end_of(Stored(), [Asked(on_day(asked), on_day(replied)) for asked, replied in questions], ZONE)
    last_day = (local_day(end - TICK, ZONE) - DAY_0).days
    assert len([day for day in range(last_day) if day not in stood]) == DAYS
