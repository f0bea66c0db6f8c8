"""When members were first reminded of their debts."""

from collections.abc import Collection
from datetime import date, datetime

from sqlalchemy import ColumnElement, Subquery, exists, func, null, select, union_all

from govern.extensions import db
from govern.finance.dues import signals
from govern.finance.dues.models import ReminderRuleStart, ToldSuspension
from govern.finance.invoices.models import Instalment
from govern.services.cluster.queries import day_here

DEBT_ID = func.coalesce(Instalment.original_id, Instalment.id)
"""The key by which a debt stays the same, and keeps its reminders, when its invoice is replaced."""


def needs_reminder_on(day: date) -> ColumnElement[bool]:
    return ~exists().where(ReminderRuleStart.first_on > day)


def select_reminded(members: Collection[int] | None) -> Subquery:
    """Select member_id, debt_id, and the first mailed_at and posted_on; for these members, or for all.

    A reminder counts for the member that got it, and so not for its successor.
    """
    told = select(
        ToldSuspension.member_id,
        ToldSuspension.instalment_id,
        null(),
        ToldSuspension.reminded_on,
    )
    sent = union_all(signals.reminders_sent.get()(), told).subquery()
    statement = (
        select(
            sent.c.member_id,
            DEBT_ID.label("debt_id"),
            func.min(sent.c.mailed_at).label("mailed_at"),
            func.min(sent.c.posted_on).label("posted_on"),
        )
        .join_from(sent, Instalment, Instalment.id == sent.c.instalment_id)
        .group_by(sent.c.member_id, DEBT_ID)
    )
    if members is not None:
        statement = statement.where(sent.c.member_id.in_(members))
    return statement.subquery()


def first_reminded_on(mailed_at: datetime | None, posted_on: date | None) -> date | None:
    if mailed_at is None:
        return posted_on
    return min(day_here(mailed_at), posted_on or date.max)


def list_reminded(members: Collection[int]) -> dict[tuple[int, int], date | None]:
    """Return by member and ``DEBT_ID`` the day of the first reminder that got out."""
    rows = db.session.execute(select(select_reminded(members)))
    return {(row.member_id, row.debt_id): first_reminded_on(row.mailed_at, row.posted_on) for row in rows}
