"""To whom or what lines are booked, and the search among them."""

from collections.abc import Collection
from typing import Any

from sqlalchemy import ColumnElement, Select, and_, func, select

from govern.database import holds_text
from govern.extensions import db
from govern.finance.banking.models import BankLine, LineBooking
from govern.finance.dues.models import Payment
from govern.finance.ledger.models import Account, Leg
from govern.people.members.queries.register import member_card

_NAME = func.coalesce(member_card.c.name, Account.code + " " + Account.name)


def _select_bookings(*columns: Any) -> Select[*tuple[Any, ...]]:
    """Select from the bookings in force, each with its member, or else with the accounts opposite the money."""
    is_opposite = (Leg.minor > 0) != (LineBooking.amount_minor > 0)
    return (
        select(*columns)
        .select_from(LineBooking)
        .outerjoin(Payment, Payment.id == LineBooking.payment_id)
        .outerjoin(Leg, and_(Leg.entry_id == LineBooking.entry_id, is_opposite))
        .outerjoin(member_card, member_card.c.id == func.coalesce(Payment.member_id, Leg.member_id))
        .outerjoin(Account, Account.code == Leg.account_code)
        .where(LineBooking.undone_at.is_(None), LineBooking.amount_minor != 0)
    )


def name_bookings(line_ids: Collection[int]) -> dict[int, list[str]]:
    """Return the members and accounts of each booked line. One that is not ours has none."""
    statement = _select_bookings(LineBooking.line_id, _NAME).where(LineBooking.line_id.in_(line_ids))
    by_line: dict[int, list[str]] = {}
    for line_id, name in db.session.execute(statement.order_by(LineBooking.id, Leg.id)):
        names = by_line.setdefault(line_id, [])
        if name and name not in names:
            names.append(name)
    return by_line


def matches_search(text: str, minor: int | None) -> ColumnElement[bool]:
    """Return the condition that a BankLine has the amount, in or out, or that it or its booking has the text."""
    booked_so = _select_bookings(LineBooking.line_id).where(
        holds_text(text, func.coalesce(_NAME, ""), func.coalesce(member_card.c.code, ""), LineBooking.reason)
    )
    found = holds_text(text, BankLine.counterparty, BankLine.reference, BankLine.counter_account)
    found |= BankLine.id.in_(booked_so)
    if minor is not None:
        found |= BankLine.amount_minor.in_([minor, -minor])
    return found
