"""When late dues suspend the vote, what a member is told, and which reliefs can be granted."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from govern.finance.dues.rules import declarations as reliefs
from govern.finance.dues.rules.account import Item
from govern.finance.dues.rules.declarations import GrantedRelief, ReliefKind
from govern.finance.dues.rules.standing import (
    Due,
    Policy,
    Standing,
    after_deferral,
    age_of,
    days_late,
    label_of,
    standing,
    state_of,
    sum_up,
)
from govern.kernel.currency import Money
from govern.kernel.messages import shown
from govern.voting.bylaws.rules.roll import explain_no_vote
from tests.rules.finance.refusals import refusal, says

TODAY = date(2026, 6, 1)


def day(offset):
    return TODAY + timedelta(days=offset)


def eur(minor):
    return shown(Money(minor, "EUR"))


def due(offset, minor=100, **changes):
    """It was reminded of on the first day that it was late."""
    item = Item(1, 7, day(offset), minor, minor, minor, None, None, held=False)
    return Due("fee", 100, item._replace(**changes), reminded_on=day(offset + 1))


DEFERRED = {"asked_minor": 0, "to_pay_minor": 0, "deferred_until": day(9)}
COLLECTED = {"to_pay_minor": 0, "collect_on": day(3)}
FEE = f"The fee of {eur(100)}"


@pytest.mark.parametrize(
    ("dues", "figures", "reason", "way_out"),
    [
        ([], (True, 0, 0), "Nothing is owed.", ""),
        ([due(1)], (True, 0, 0), f"{FEE} is due on {shown(day(1))}.", ""),
        ([due(0)], (True, 0, 0), f"{FEE} is due today.", ""),
        ([due(1, 40)], (True, 0, 0), f"{eur(40)} is due on {shown(day(1))}.", ""),
        ([due(-1)], (True, 1, 0), f"{FEE} is 1 day late.", f"{eur(100)} or ask for instalments or relief by "),
        ([due(-90)], (True, 90, 0), f"{FEE} is 90 days late.", f"by {shown(TODAY)}; after that date"),
        ([due(-1, 40)], (True, 1, 0), f"{FEE}, with {eur(40)} still outstanding, is 1 day late.", eur(40)),
        ([due(-2, 40)], (True, 2, 0), f"{FEE}, with {eur(40)} still outstanding, is 2 days late.", eur(40)),
        (
            [due(-91), due(-90, 5)],
            (False, 91, 100),
            "91 days late, and the vote is suspended after more than 90 days.",
            f"{eur(105)} is overdue in total. To have the vote restored today, pay at least {eur(100)}.",
        ),
        ([due(-92), due(-91, 5)], (False, 92, 105), "92 days late", f"{eur(105)} or ask for instalments or relief;"),
        ([due(-91, held=True)], (True, 91, 0), "continue for as long as the approved relief lasts", ""),
        ([due(-90, held=True)], (True, 90, 0), "90 days late.", "after that date"),
        ([due(-99, **DEFERRED)], (True, 0, 0), f"{eur(100)} has been deferred until {shown(day(9))}", ""),
        ([due(-99, **COLLECTED)], (True, 0, 0), f"{eur(100)} will be collected on {shown(day(3))}", ""),
    ],
)
def test_standing(dues, figures, reason, way_out):
    found = standing(dues, 0, Policy("EUR"), TODAY)
    assert (found.good, found.days_overdue, found.suspending_minor) == figures
    assert says(found.reason, reason)
    assert says(found.way_out, way_out)


@pytest.mark.parametrize(
    ("reminded", "good", "way_out"),
    [
        (None, True, f"can be suspended after {shown(day(13))}, but only"),
        (1, True, f"can be suspended after {shown(day(13))}, but only"),
        (0, True, f"by {shown(day(13))}; after that date the vote will be suspended"),
        (-13, True, f"by {shown(TODAY)}; after that date the vote will be suspended"),
        (-14, False, "will be restored"),
    ],
)
def test_a_debt_costs_the_vote_only_14_days_after_its_reminder(reminded, good, way_out):
    debt = replace(due(-200), reminded_on=None if reminded is None else day(reminded))
    found = standing([debt], 0, Policy("EUR"), TODAY)
    assert (found.good, found.is_untold) == (good, reminded in {None, 1})
    assert says(found.way_out, way_out)
    assert not standing([debt], 0, Policy("EUR", needs_reminder=False), TODAY).good


def test_only_what_was_reminded_counts_towards_the_small_amount():
    dues = [due(-300, 15), replace(due(-200), reminded_on=None)]
    assert standing(dues, 0, Policy("EUR", small_minor=20), TODAY).good


def test_credit_is_named():
    found = standing([], 30, Policy("EUR"), TODAY)
    assert found.balance_minor == -30
    assert says(found.reason, f"{eur(30)} was paid in advance")


def test_sums_and_what_to_pay_next():
    dues = [due(-9, 1, **DEFERRED), due(-8, 2, **COLLECTED), due(0, 4), due(0, 8), due(1, 16)]
    assert sum_up([each.item for each in dues], TODAY) == Standing(
        owed_minor=31,
        deferred_minor=1,
        deferred_until=day(9),
        deferred_due_on=day(-9),
        under_way_minor=2,
        collect_on=day(3),
        next_minor=12,
        next_on=TODAY,
    )
    assert sum_up([due(-2, 1).item, due(-1, 2).item, due(0, 4).item], TODAY).next_minor == 3


@pytest.mark.parametrize(("due_offset", "last_offset"), [(-99, 9), (-10, 80)])
def test_a_deferral_does_not_move_the_due_day(due_offset, last_offset):
    warning = standing([due(due_offset, **DEFERRED)], 0, Policy("EUR"), TODAY).after_deferral
    assert says(warning, f"by {shown(day(9))}, it will count as overdue from its due date, {shown(day(due_offset))}.")
    assert warning.endswith(f"after {shown(day(last_offset))}, but only 14 days or more after a reminder.")
    assert after_deferral(Standing(deferred_until=TODAY), 90) == ""


@pytest.mark.parametrize(
    ("rule", "arguments", "expected"),
    [
        (label_of, ("charge", 2026, 1, 1), "charge"),
        (label_of, ("opening", 2026, 1, 1), "opening balance"),
        (label_of, ("joining", 2026, 1, 1), "joining fee"),
        (label_of, ("dues", 2026, 1, 1), "2026 dues bill"),
        (label_of, ("joining", 2026, 1, 2), "first instalment of the joining fee"),
        (label_of, ("dues", 2026, 10, 12), "tenth 2026 instalment"),
        (label_of, ("dues", 2026, 11, 12), "11th 2026 instalment"),
        (days_late, (day(-1), 5, TODAY), 1),
        (days_late, (day(1), 5, TODAY), 0),
        (days_late, (day(-1), 0, TODAY), 0),
        *[(age_of, (day(-late), TODAY), band) for late, band in [(0, 0), (1, 1), (30, 1), (31, 2), (90, 3), (91, 4)]],
        (state_of, (100, 100, 1), "paid"),
        (state_of, (100, 99, 1), "overdue"),
        (state_of, (100, 99, 0), "part_paid"),
        (state_of, (100, 0, 0), "open"),
        (reliefs.sum_to_defer, (999, 50, 0), 499),
        (reliefs.sum_to_defer, (999, 0, 5), 5),
        (reliefs.sum_to_defer, (999, 0, 1000), 999),
        (reliefs.months_from, (date(2026, 1, 31), 2), [date(2026, 1, 31), date(2026, 2, 28)]),
        (
            reliefs.spread,
            ([(day(-9), 0, 40), (day(-1), 30, 60), (TODAY, 5, 20)], [day(5), day(35)], TODAY),
            [(day(-1), 30), (TODAY, 25), (day(5), 50), (day(35), 50)],
        ),
    ],
)
def test_small_rules(rule, arguments, expected):
    assert rule(*arguments) == expected


@pytest.mark.parametrize(
    ("kind", "percent", "minor", "days", "words"),
    [
        ("reduction", 1, 0, 0, ""),
        ("waiver", 0, 1, 1098, ""),
        ("waiver", 100, 0, 1099, "three years"),
        ("waiver", 101, 0, 1, "between 1 and 100"),
        ("waiver", 0, 0, 1, "either a percentage or an amount"),
        ("reduction", 1, 1, 1, "either a percentage or an amount"),
        ("zero", 1, 0, 1, "cannot have a percentage"),
        ("hold", 0, 1, 1, "cannot have a percentage"),
        ("hold", 0, 0, -1, "end date must be after"),
        ("write_off", 0, 1, 0, ""),
    ],
)
def test_what_a_relief_may_be(kind, percent, minor, days, words):
    assert says(refusal(reliefs.check_relief, ReliefKind(kind), percent, minor, TODAY, day(days)), words)


@pytest.mark.parametrize(
    ("parts", "start", "words"),
    [
        (1, 0, "between 2 and 12"),
        (2, 0, ""),
        (12, 60, ""),
        (13, 0, "between 2 and 12"),
        (2, -1, "60 days"),
        (2, 61, "60 days"),
    ],
)
def test_what_a_plan_may_be(parts, start, words):
    assert says(refusal(reliefs.check_plan, parts, day(start), TODAY), words)


@pytest.mark.parametrize(
    ("kind", "percent", "minor", "taken_off", "words"),
    [
        ("zero", 0, 0, 1001, "Nothing to pay"),
        ("in_kind", 0, 0, 1001, "instead of dues"),
        ("reduction", 50, 0, 501, "Relief of 50 %"),
        ("reduction", 0, 30, 30, f"Relief of {eur(30)}"),
        ("reduction", 0, 2000, 1001, eur(2000)),
    ],
)
def test_what_a_relief_takes_off(kind, percent, minor, taken_off, words):
    left, (line,) = reliefs.apply_reliefs(1001, [GrantedRelief(ReliefKind(kind), percent, minor, "Flood", "Bo")], "EUR")
    assert (left, line.minor) == (1001 - taken_off, -taken_off)
    assert says(line.text, f"{words}: Flood, approved by Bo")


def test_a_frozen_roll_asks_for_neither_of_two_sums():
    found = standing([due(-91), due(-5)], 0, Policy("EUR"), TODAY)
    told = explain_no_vote(found.reason + " " + found.way_out, TODAY)  # the wording that a roll stores
    assert told.endswith("dues were 91 days overdue, so it cannot take part.")
