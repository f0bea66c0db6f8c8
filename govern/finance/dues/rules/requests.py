"""What a member in arrears may ask for, and what a plan makes of its open amounts. Pure; minor units.

A relief for hardship ends on a day and stands in the ledger. It takes two persons: one proposes it, another grants it.
"""

from collections.abc import Sequence
from datetime import date, timedelta
from enum import StrEnum
from fractions import Fraction

from govern.finance.dues.rules.declarations import ReliefKind, may_declare_units
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.tariffs.rounding import split
from govern.tariffs.years import add_months

MOST_PARTS = 12
LATEST_START = timedelta(days=60)
"""A plan begins within so many days: until then nothing is late any more."""
ASKED_FOR = (ReliefKind.PLAN, ReliefKind.WAIVER)
may_ask_relief = may_declare_units


class RequestState(StrEnum):
    """asked -> proposed by one person -> granted by another; or declined, or withdrawn by the member."""

    ASKED = "asked"
    PROPOSED = "proposed"
    GRANTED = "granted"
    DECLINED = "declined"
    WITHDRAWN = "withdrawn"


WAITING = (RequestState.ASKED, RequestState.PROPOSED)


def months_from(first: date, parts: int) -> list[date]:
    """``parts`` days, a month apart."""
    return [add_months(first, number) for number in range(parts)]


def check_plan(parts: int, first: date, today: date) -> None:
    """A plan has 2 to 12 parts and begins soon."""
    if not 2 <= parts <= MOST_PARTS:  # noqa: PLR2004 - one part is no plan
        raise RuleBrokenError(_("A plan has 2 to %(most_parts)s monthly parts.", most_parts=MOST_PARTS))
    if not today <= first <= today + LATEST_START:
        raise RuleBrokenError(_("The first part is due within %(days)s days from today.", days=LATEST_START.days))


def spread(parts: Sequence[tuple[date, int, int]], days: Sequence[date], on: date) -> list[tuple[date, int]]:
    """An invoice's new instalments: what is settled first, what is late in equal parts on ``days``, the rest as it was.

    ``parts``: (due day, settled, open) of each instalment as it is on the day ``on``.
    """
    late = sum(open_minor for day, _settled, open_minor in parts if day < on)
    kept = [(day, settled + (0 if day < on else open_minor)) for day, settled, open_minor in parts]
    monthly = zip(days, split(late, [Fraction(1, len(days))] * len(days)), strict=True)
    return sorted((day, minor) for day, minor in (*kept, *monthly) if minor)
