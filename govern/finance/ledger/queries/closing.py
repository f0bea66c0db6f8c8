"""Closed periods, and what their books held when they were closed."""

from collections.abc import Sequence
from datetime import date, timedelta

from sqlalchemy import case, func, select

from govern.database import fetch
from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Closing, Entry, Leg
from govern.finance.ledger.rules import OPENING_BALANCES, ClosingPoint
from govern.kernel.canonical import digest
from govern.kernel.messages import gettext as _


def closed_through() -> date | None:
    """The last closed day; None while no period is closed."""
    return db.session.scalar(select(func.max(Closing.last_on)).where(Closing.reopened_at.is_(None)))


def first_booked_on() -> date | None:
    """The day of the first entry; None without entries."""
    return db.session.scalar(select(func.min(Entry.booked_on)))


def begin_of_open() -> date | None:
    """The first day that is not closed: after the last closed one, or that of the first entry; None without entries."""
    through, first = db.session.execute(
        select(
            select(func.max(Closing.last_on)).where(Closing.reopened_at.is_(None)).scalar_subquery(),
            func.min(Entry.booked_on),
        )
    ).one()
    return through + timedelta(days=1) if through else first


def newest_closing() -> Closing | None:
    """The closing that reaches furthest and was not reopened."""
    statement = select(Closing).where(Closing.reopened_at.is_(None)).order_by(Closing.last_on.desc())
    return db.session.scalars(statement.limit(1)).first()


def get_closing(closing_id: int) -> Closing:
    """The closing, or NotFoundError."""
    return fetch(Closing, closing_id)


def list_closings() -> Sequence[Closing]:
    """Every closing, newest first, reopened ones too."""
    return db.session.scalars(select(Closing).order_by(Closing.id.desc())).all()


def digest_of(last_on: date) -> tuple[int, str]:
    """Entries up to ``last_on`` and the hash of every balance they make, by account, fund, member and currency."""
    keys = (Leg.account_code, Leg.fund_code, Leg.member_id, Leg.currency)
    rows = db.session.execute(
        select(*keys, func.sum(Leg.minor))
        .join(Entry, Entry.id == Leg.entry_id)
        .where(Entry.posted.is_(True), Entry.booked_on <= last_on)
        .group_by(*keys)
    )
    lines = sorted([code, fund, member or 0, currency, int(total)] for code, fund, member, currency, total in rows)
    count = db.session.scalars(select(func.count(Entry.id)).where(Entry.booked_on <= last_on)).one()
    return count, digest(lines)


def own_points(last_on: date) -> list[ClosingPoint]:
    """What the books themselves say before a period is closed."""
    begins = (Leg.account_code == OPENING_BALANCES) & Leg.member_id.is_(None)
    unposted, closed, total, openings = db.session.execute(
        select(
            select(func.count()).where(Entry.posted.is_(False), Entry.booked_on <= last_on).scalar_subquery(),
            select(func.count()).where(Closing.reopened_at.is_(None)).scalar_subquery(),
            func.coalesce(func.sum(Leg.minor), 0),
            func.count(case((begins, Leg.id))),
        )
        .join(Entry, Entry.id == Leg.entry_id)
        .where(Entry.posted.is_(True), Entry.booked_on <= last_on)
    ).one()
    opening = _("Opening balances are booked.")
    if not openings:
        opening = _("No opening balances are booked. That is right only if every account was empty at the start.")
    return [
        ClosingPoint(_("Every entry is posted."), unposted == 0, blocking=True),
        ClosingPoint(_("The trial balance is 0."), total == 0, blocking=True),
        *([] if closed else [ClosingPoint(opening, openings > 0)]),  # once something is closed they cannot be booked
    ]


def closing_points(last_on: date) -> list[ClosingPoint]:
    """The whole checklist for closing everything up to ``last_on``."""
    return [*own_points(last_on), *(point for points in signals.before_closing.send(last_on) for point in points)]
