"""When a period of the books can be closed or reopened, and what closing forbids. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _


@dataclass(frozen=True, slots=True)
class Workings:
    """The figures behind a point of the checklist, and the template that shows them."""

    template: str
    figures: object


@dataclass(frozen=True, slots=True)
class ClosingPoint:
    """A line of the checklist before a period is closed; a ``blocking`` one that does not hold stops it.

    ``compared_account``: the account whose balance on the last day it compares with the real one.
    ``real_minor``: that real balance, where a person has typed it.
    ``lacking_account``: the account whose real balance is all that it lacks.
    ``is_about_opening``: it says whether opening balances were booked.
    """

    text: str
    holds: bool
    blocking: bool = False
    compared_account: str = ""
    real_minor: int | None = None
    lacking_account: str = ""
    workings: Workings | None = None
    is_about_opening: bool = False


def list_doubts(points: Sequence[ClosingPoint]) -> list[ClosingPoint]:
    """Return the points to ask about. Books that agree with the real balances lack no opening balance of money."""
    failed = [point for point in points if not point.holds]
    is_compared = any(point.compared_account for point in points)
    if is_compared and all(point.is_about_opening for point in failed):
        return []
    return failed


def check_open(booked_on: date, closed_through: date | None) -> None:
    """Refuse to book on a day of a closed period."""
    if closed_through is not None and booked_on <= closed_through:
        raise RuleBrokenError(
            _(
                "The accounts are closed up to %(closed)s, so you cannot post an entry on %(day)s. Choose a "
                "later date, or ask to reopen the period.",
                closed=closed_through,
                day=booked_on,
            )
        )


def last_end(today: date, begin: date) -> date | None:
    """Return the day up to which closing is suggested: the end of last year, else of last quarter, else of last month.

    ``begin`` is the first day that is still open. Return None if all three lie before it.
    """
    months_into_quarter = (today.month - 1) % 3
    year_start = date(today.year, 1, 1)
    quarter_start = date(today.year, today.month - months_into_quarter, 1)
    month_start = today.replace(day=1)
    for start in (year_start, quarter_start, month_start):
        end_of_previous = start - timedelta(days=1)
        if end_of_previous >= begin:
            return end_of_previous
    return None


def list_year_ends(begin: date, last_on: date) -> list[date]:
    """Return the last days of the years that end from ``begin`` to ``last_on``."""
    ends = (date(year, 12, 31) for year in range(begin.year, last_on.year + 1))
    return [end for end in ends if end <= last_on]


def check_closing(points: Sequence[ClosingPoint], last_on: date, today: date, closed_through: date | None) -> None:
    """Refuse to close a period that is not over, is closed already, or fails a blocking point of the checklist."""
    if last_on >= today:
        raise RuleBrokenError(_("You can only close a period after its last day."))
    if closed_through is not None and last_on <= closed_through:
        raise RuleBrokenError(
            _("The accounts are already closed up to %(closed_through)s.", closed_through=closed_through)
        )
    failed = [str(point.text) for point in points if point.blocking and not point.holds]
    if failed:
        raise RuleBrokenError(_("The period cannot be closed: %(blocked)s", blocked=" ".join(failed)))
