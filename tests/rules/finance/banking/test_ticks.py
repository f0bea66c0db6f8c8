"""A tick and a line of the bank are the same money, or they are not."""

from datetime import date

import pytest

from govern.finance.banking.rules.periods import read_periods
from govern.finance.banking.rules.ticks import Answer, Tick, guess_months, judge_line

MARCH = Tick(date(2027, 3, 10), frozenset({3}), next_due_on=date(2027, 4, 15), years=frozenset({2027}))
APRIL = Tick(date(2027, 4, 28), frozenset({4}), next_due_on=date(2027, 5, 15), next_begins_on=date(2027, 5, 1))
YEARLY = Tick(date(2027, 1, 10), years=frozenset({2026}))


@pytest.mark.parametrize(
    ("tick", "day", "text", "answer"),
    [
        (MARCH, "03-02", "", None),
        (MARCH, "03-03", "", Answer.SAME),
        (MARCH, "03-17", "March", Answer.SAME),
        (MARCH, "03-17", "March 2026", Answer.SAME),
        (MARCH, "03-17", "Q1", Answer.SAME),
        (MARCH, "03-10", "April", Answer.NEW),
        (MARCH, "02-09", "February", Answer.NEW),
        (MARCH, "03-18", "March", None),
        (MARCH, "04-14", "", None),
        (MARCH, "04-15", "", Answer.NEW),
        (APRIL, "04-30", "", Answer.SAME),
        (APRIL, "05-01", "", None),
        (APRIL, "05-03", "April", Answer.SAME),
        (APRIL, "05-03", "Dues May", Answer.NEW),
        (YEARLY, "01-12", "Dues 2026", Answer.SAME),
        (YEARLY, "01-12", "January 2027", Answer.SAME),
        (YEARLY, "01-12", "Dues 2027", Answer.NEW),
        (YEARLY, "12-31", "", None),
    ],
)
def test_what_a_line_is(tick, day, text, answer):
    assert judge_line(tick, date.fromisoformat(f"2027-{day}"), read_periods(text, 2027)) is answer


@pytest.mark.parametrize(
    ("days", "is_agreed", "months"),
    [
        (["02-09", "02-15", "03-15", "04-15"], False, [(1, 1), (2, 2), (3, 3), (4, 12)]),
        (["01-15", "04-15", "07-15", "10-15"], False, [(1, 3), (2, 6), (5, 9), (8, 12)]),
        (["03-31", "06-30", "09-30", "12-31"], False, [(1, 5), (4, 8), (7, 11), (10, 12)]),
        (["06-01", "07-01", "08-01"], True, [(1, 6), (1, 7), (1, 12)]),
    ],
)
def test_an_instalment_without_a_period_is_for_the_months_between_its_neighbours(days, is_agreed, months):
    due_days = [date.fromisoformat(f"2027-{day}") for day in days]
    guessed = [guess_months(day, due_days, 2027, is_agreed=is_agreed) for day in due_days]
    assert guessed == [set(range(first, last + 1)) for first, last in months]
