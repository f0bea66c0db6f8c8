"""Standing on a day, derived from invoices, payments and the tariff's terms, in one statement for one member or all."""

from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, and_, case, func, or_, select

from govern.extensions import db
from govern.finance.dues.models import Payment, Relief, Tariff
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dues.rules.standing import MOVED, Due, Leave, Policy, Standing, label_of, standing
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries import agreed_on, live_on
from govern.kernel.errors import NotFoundError
from govern.people.members.queries.membership import absorbed_by, list_heirs
from govern.people.members.queries.register import member_card
from govern.services.cluster.queries import get_cluster


def paid_by(day: date) -> ColumnElement[bool]:
    """Condition: the payment had come in by ``day`` and was not taken back."""
    return and_(Payment.received_on <= day, or_(Payment.reversed_on.is_(None), Payment.reversed_on > day))


def granted_on(day: date) -> Any:
    """Holds and waivers in force on ``day``: member_id, hold (0 or 1), waived_minor, waived_percent."""
    waiver = Relief.kind == ReliefKind.WAIVER
    return (
        select(
            Relief.member_id,
            func.max(case((Relief.kind == ReliefKind.HOLD, 1), else_=0)).label("hold"),
            func.sum(case((waiver, Relief.amount_minor), else_=0)).label("waived_minor"),
            func.max(case((waiver, Relief.percent), else_=0)).label("waived_percent"),
        )
        .where(Relief.approved_at.is_not(None), Relief.valid_from <= day, Relief.valid_to >= day)
        .group_by(Relief.member_id)
        .subquery("granted")
    )


def _facts(on: date, member_id: int | None) -> Any:
    """One row per live instalment (or one with nulls) of each member, with all it paid and the tariff's terms."""
    absorbed = absorbed_by(member_id or 0, on)
    part = (
        select(
            Invoice.member_id,
            Invoice.kind,
            Invoice.fiscal_year,
            Instalment.id,
            Instalment.due_on,
            Instalment.amount_minor,
            func.row_number().over(partition_by=Instalment.invoice_id, order_by=Instalment.position).label("nth"),
            func.count().over(partition_by=Instalment.invoice_id).label("parts"),
        )
        .join(Instalment, Instalment.invoice_id == Invoice.id)
        .where(live_on(on), agreed_on(on))
    )
    paid = select(Payment.member_id, func.sum(Payment.amount_minor).label("total")).where(paid_by(on))
    if member_id is not None:
        own = or_(Invoice.member_id == member_id, Invoice.member_id.in_(absorbed))
        part = part.where(own)
        paid = paid.where(or_(Payment.member_id == member_id, Payment.member_id.in_(absorbed)))
    parts, sums = part.subquery("part"), paid.group_by(Payment.member_id).subquery("paid")
    granted = granted_on(on)
    newest = select(func.max(Tariff.from_year)).where(Tariff.from_year <= on.year).scalar_subquery()
    columns = [getattr(parts.c, name) for name in ("kind", "fiscal_year", "due_on", "amount_minor", "nth", "parts")]
    statement = (
        select(
            member_card.c.id,
            *columns,
            func.coalesce(sums.c.total, 0).label("paid"),
            Tariff.currency,
            Tariff.suspend_after_days,
            Tariff.exclude_after_days,
            func.coalesce(granted.c.hold, 0).label("hold"),
            func.coalesce(granted.c.waived_minor, 0).label("waived_minor"),
            func.coalesce(granted.c.waived_percent, 0).label("waived_percent"),
        )
        .select_from(member_card)
        .outerjoin(parts, parts.c.member_id == member_card.c.id)
        .outerjoin(sums, sums.c.member_id == member_card.c.id)
        .outerjoin(Tariff, Tariff.from_year == newest)
        .outerjoin(granted, granted.c.member_id == member_card.c.id)
        .order_by(member_card.c.id, parts.c.due_on, parts.c.id)
    )
    if member_id is None:
        return statement
    return statement.where(or_(member_card.c.id == member_id, member_card.c.id.in_(absorbed)))


def _standings(on: date) -> dict[int, Standing]:
    heirs = list_heirs(on)
    rows: dict[int, list[Any]] = {}
    for row in db.session.execute(_facts(on, None)):
        rows.setdefault(heirs.get(row.id, row.id), []).append(row)
    found = {key: _one(parts, key, on) for key, parts in rows.items() if key not in heirs}
    return found | dict.fromkeys(heirs, MOVED)


def _one(rows: list[Any], key: int, on: date) -> Standing:
    """Standing from a member's own facts and those of members it took over."""
    own = next((row for row in rows if row.id == key), rows[0])
    dues = [
        Due(label_of(row.kind, row.fiscal_year, row.nth, row.parts), row.due_on, row.amount_minor)
        for row in rows
        if row.due_on is not None
    ]
    paid = {row.id: int(row.paid) for row in rows}
    leave = Leave(bool(own.hold), int(own.waived_minor), int(own.waived_percent))
    return standing(dues, sum(paid.values()), _policy(own), on, leave)


def _policy(row: Any) -> Policy:
    if row.currency is None:
        return Policy(get_cluster().currency)
    return Policy(row.currency, row.suspend_after_days, row.exclude_after_days)


def standing_of(member_id: int, on: date) -> Standing:
    """The member's standing on ``on`` (day of the cluster), in one statement; NotFoundError without such a member.

    What members it took over left open is its own.
    """
    rows = db.session.execute(_facts(on, member_id)).all()
    if not any(row.id == member_id for row in rows):
        raise NotFoundError
    return _one(list(rows), member_id, on)


def list_standing(on: date) -> dict[int, Standing]:
    """Standing of every member on ``on``; good where nothing is owed. Two statements, however many members.

    What an absorbed member left open stands with the member that took it over.
    """
    return _standings(on)
