"""What reliefs take off: dues lowered at the assessment, claims not pursued for now, sums in agreed monthly parts."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import groupby
from operator import attrgetter
from typing import Any

from sqlalchemy import or_, select

from govern.extensions import db
from govern.finance.dues.models import Assessment
from govern.finance.dues.queries.invoices import open_on
from govern.finance.dues.queries.standing import granted_on
from govern.finance.dues.rules.standing import allocate
from govern.finance.invoices.models import Invoice

FIRST_PLAN = 1
"""The instalments an invoice was issued with; those agreed later have higher numbers."""


@dataclass(frozen=True, slots=True)
class Waived:
    """An open instalment of a member with a waiver: what of it is not asked for, what still is (minor units)."""

    member_id: int
    fiscal_year: int
    due_on: date
    waived_minor: int
    asked_minor: int
    hold: bool


def list_waived(on: date) -> list[Waived]:
    """Open instalments of members with a waiver on ``on``; a waiver covers the oldest first."""
    part, granted = open_on(on), granted_on(on)
    statement = (
        select(part.c.member_id, Invoice.fiscal_year, part.c.due_on, part.c.open_minor, granted)
        .join(Invoice, Invoice.id == part.c.invoice_id)
        .join(granted, granted.c.member_id == part.c.member_id)
        .where(or_(granted.c.waived_minor > 0, granted.c.waived_percent > 0))
        .order_by(part.c.member_id, part.c.due_on, part.c.id)
    )
    rows = db.session.execute(statement)
    return [one for _key, own in groupby(rows, attrgetter("member_id")) for one in _cover(list(own))]


def _cover(rows: Sequence[Any]) -> Iterator[Waived]:
    """As ``standing`` reckons: a sum, and a share of what is open, at most all of it."""
    open_ones = [int(row.open_minor) for row in rows]
    owed = sum(open_ones)
    waived = min(owed, int(rows[0].waived_minor) + owed * int(rows[0].waived_percent) // 100)
    for row, minor, off in zip(rows, open_ones, allocate(open_ones, waived), strict=True):
        yield Waived(row.member_id, row.fiscal_year, row.due_on, off, minor - off, bool(row.hold))


@dataclass(frozen=True, slots=True)
class LateOnes:
    """Members with a waiver that are late all the same, and those whose vote that suspends."""

    late: int
    suspended: int


def count_late(waived: Sequence[Waived], on: date, limit: int) -> LateOnes:
    """``limit``: after more days late than this the vote is suspended, unless a hold keeps it."""
    late = {one.member_id for one in waived if one.asked_minor and one.due_on < on}
    gone = on - timedelta(days=limit)
    suspended = {one.member_id for one in waived if one.asked_minor and one.due_on < gone and not one.hold}
    return LateOnes(len(late), len(suspended))


def relieved_by_year(on: date) -> dict[int, dict[int, int]]:
    """Year -> member -> what reliefs took off its dues, and what is not asked for on ``on``."""
    found: dict[int, dict[int, int]] = defaultdict(lambda: defaultdict(int))
    lowered = select(Assessment.year, Assessment.member_id, Assessment.relieved_minor)
    for year, member_id, minor in db.session.execute(lowered.where(Assessment.relieved_minor > 0)):
        found[year][member_id] += minor
    for one in list_waived(on):
        found[one.fiscal_year][one.member_id] += one.waived_minor
    return found
