"""Whether a line of a statement is the money of a tick: a member's payment that somebody recorded by hand. Pure."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import date
from enum import StrEnum

from govern.finance.banking.rules.periods import Named, months_between
from govern.finance.ledger.rules.bills import A_FEW_DAYS


class Answer(StrEnum):
    SAME = "same"
    NEW = "new"


@dataclass(frozen=True, slots=True)
class Tick:
    """What a payment that no line has confirmed was for.

    ``months``: 1 to 12, none for yearly dues. ``next_due_on``: of the first instalment after those that it paid.
    ``numbers`` and ``years`` are those of its invoices; none unless whoever recorded it chose an invoice.
    ``next_begins_on``: the first day after the periods that it paid, where its instalments have any.
    """

    received_on: date
    months: frozenset[int] = frozenset()
    next_due_on: date | None = None
    numbers: frozenset[str] = frozenset()
    years: frozenset[int] = frozenset()
    next_begins_on: date | None = None

    def is_near(self, day: date) -> bool:
        return abs(day - self.received_on) <= A_FEW_DAYS


def judge_line(tick: Tick, day: date, named: Named, *, names_other_invoice: bool = False) -> Answer | None:
    """Return whether a line of the tick's member is its money or a new payment; None if only a person can tell."""
    if names_other_invoice or _names_other_period(tick, named):
        return Answer.NEW
    if tick.is_near(day):
        # A tick at the end of April and a transfer on 3 May look alike, and May's money must not be lost.
        may_be_next = tick.next_begins_on is not None and tick.received_on < tick.next_begins_on <= day
        return None if may_be_next and not named.months else Answer.SAME
    if tick.next_due_on is not None and day >= tick.next_due_on:
        return Answer.NEW
    return None


def _names_other_period(tick: Tick, named: Named) -> bool:
    if tick.months and named.months:
        # A payer may name the quarter of a month, or one month of a quarter.
        return not (named.months <= tick.months or tick.months <= named.months)
    # The year beside a month may be that of the transfer.
    return bool(tick.years and named.years) and not named.months and named.years.isdisjoint(tick.years)


def guess_months(due_on: date, due_days: Collection[date], year: int, *, is_agreed: bool) -> set[int]:
    """Return the months that an instalment without a stored period may be for. ``due_days``: all of its invoice.

    Dues can be due at the start or at the end of their period, so these are all months between its neighbours.
    ``is_agreed``: it is part of a payment plan, which can be for any earlier month too.
    """
    earlier = [_count_months(day) for day in due_days if day < due_on]
    later = [_count_months(day) for day in due_days if day > due_on]
    own = _count_months(due_on)
    first = year * 12
    if earlier and not is_agreed:
        first = max(earlier) + 1
    first = min(first, own)
    # January's dues were often put off into February, beside February's own.
    last = max(first, min(later) - 1) if later else max(own, year * 12 + 11)
    return months_between(first % 12 + 1, min(last, first + 11) % 12 + 1)


def _count_months(day: date) -> int:
    return day.year * 12 + day.month - 1
