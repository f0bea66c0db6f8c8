"""Money that is already in the books as an entry by hand, and that must not be entered a second time."""

from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Select, func, or_, select

from govern.extensions import db
from govern.finance.ledger.models import Account, Entry, Leg, Voucher
from govern.finance.ledger.queries.reports import select_opening_entries
from govern.finance.ledger.rules.chart import BANK_CHARGES, AccountKind
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _

SAME_MONEY_DAYS = timedelta(days=7)
"""Two records of the same amount, so near to each other, may be the same money."""


class KnownPaymentError(RuleBrokenError):
    """A payment seems to be recorded already. Only a person can say that it is a different one."""


def is_by_hand() -> ColumnElement[bool]:
    """Return the condition on Entry that somebody wrote it by hand."""
    return Entry.id.in_(select(Voucher.entry_id))


def select_money(first: date, last: date) -> Select[*tuple[Any, ...]]:
    """Select what the entries around these days move on each asset account."""
    reversed_entries = select(Entry.reverses_id).where(Entry.reverses_id.is_not(None)).correlate(None)
    keys = (Leg.entry_id, Entry.booked_on, Leg.account_code, Leg.currency)
    return (
        select(*keys, func.sum(Leg.minor).label("minor"))
        .join(Entry, Entry.id == Leg.entry_id)
        .join(Account, Account.code == Leg.account_code)
        .where(
            Account.kind == AccountKind.ASSET,
            Entry.booked_on.between(first - SAME_MONEY_DAYS, last + SAME_MONEY_DAYS),
            Entry.reverses_id.is_(None),
            Entry.id.not_in(reversed_entries),
            Entry.id.not_in(select_opening_entries()),
        )
        .group_by(*keys)
    )


def check_not_entered(minor: int, day: date, *, account: str | None = None) -> None:
    """Refuse money in (above 0) or out that an entry by hand or a bank charge has, on this asset account or on any."""
    charges = select(Leg.entry_id).where(Leg.account_code == BANK_CHARGES).correlate(None)
    by_hand_or_charge = or_(is_by_hand(), Entry.id.in_(charges))
    statement = select_money(day, day).where(by_hand_or_charge).having(func.sum(Leg.minor) == minor)
    if account is not None:
        statement = statement.where(Leg.account_code == account)
    found = db.session.execute(statement.order_by(Leg.entry_id)).first()
    if found is None:
        return
    entry = db.session.get_one(Entry, found.entry_id)
    raise KnownPaymentError(
        _(
            "Entry %(number)s on %(day)s already has this amount (%(text)s). If this is a different payment, "
            "tick the box below.",
            number=str(entry.id),
            day=entry.booked_on,
            text=entry.text,
        )
    )


def known_payment_error(day: date) -> KnownPaymentError:
    return KnownPaymentError(
        _(
            "A payment of this amount has already been recorded for %(day)s. If this is a different "
            "one, tick the box below.",
            day=day,
        )
    )
