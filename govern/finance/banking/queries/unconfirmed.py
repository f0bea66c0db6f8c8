"""Money in the books that no line of a statement has confirmed, whatever made it and however old it is."""

from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, ScalarSelect, Select, exists, func, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankMovement, Clearing, LineBooking
from govern.finance.banking.rules.confirming import Unconfirmed
from govern.finance.ledger.models import Account, Entry, Leg
from govern.finance.ledger.queries.corrections import is_standing
from govern.finance.ledger.queries.reports import select_opening_entries
from govern.finance.ledger.rules.booking_texts import read_text


def select_cleared() -> Select[*tuple[Any, ...]]:
    """Select (entry_id, account_code, minor): how much lines have confirmed of each entry on each account."""
    return (
        select(Clearing.entry_id, Clearing.account_code, func.sum(Clearing.amount_minor).label("minor"))
        .join(LineBooking, LineBooking.id == Clearing.booking_id)
        .where(LineBooking.undone_at.is_(None))
        .group_by(Clearing.entry_id, Clearing.account_code)
    )


def is_money_leg() -> ColumnElement[bool]:
    """Return the condition that a Leg is on the account of a bank, a cash box or a payment provider."""
    of_banks = select(BankAccount.ledger_account).correlate(None)
    accounts = select(Account.code).where(Account.cash | Account.code.in_(of_banks)).correlate(None)
    return Leg.account_code.in_(accounts)


def select_money(*where: ColumnElement[bool]) -> Select[*tuple[Any, ...]]:
    """Select (entry_id, account_code, minor): what each entry that stands has moved on each such account."""
    # One payment can be spread over several funds, so the legs of an account count together.
    return (
        select(Leg.entry_id, Leg.account_code, func.sum(Leg.minor).label("minor"))
        .join(Entry, Entry.id == Leg.entry_id)
        .where(is_money_leg(), is_standing(), Entry.id.not_in(select_opening_entries()), *where)
        .group_by(Leg.entry_id, Leg.account_code)
    )


def select_member_of(entry_id: Any) -> ScalarSelect[Any]:
    """Select the member whose money an entry is, or NULL."""
    leg = aliased(Leg)
    return select(func.max(leg.member_id)).where(leg.entry_id == entry_id).scalar_subquery()


def _select_first_days() -> Select[*tuple[Any, ...]]:
    """Select (account_code, first_on): from which day the entries on a ledger account need confirming."""
    return (
        select(BankAccount.ledger_account.label("account_code"), func.min(BankMovement.booked_on).label("first_on"))
        .join(BankMovement, BankMovement.account_id == BankAccount.id)
        .group_by(BankAccount.ledger_account)
    )


def list_unconfirmed(*where: ColumnElement[bool], others_from: date = date.max) -> list[Unconfirmed]:
    """Return the unconfirmed money that a statement should bring, oldest first. ``where``: conditions on Entry.

    From the day ``others_from`` on, also return what none has to bring: cash, or money from before the first one.
    """
    money = select_money(*where).subquery()
    cleared = select_cleared().subquery()
    first_days = _select_first_days().subquery()
    open_minor = money.c.minor - func.coalesce(cleared.c.minor, 0)
    is_awaited = Entry.booked_on >= first_days.c.first_on
    other_leg = aliased(Leg)
    on_other_money_account = exists().where(
        other_leg.entry_id == Entry.id,
        other_leg.account_code != money.c.account_code,
        other_leg.account_code.in_(select(Account.code).where(Account.cash)),
    )
    statement = (
        select(
            Entry.id,
            Entry.booked_on,
            Entry.text,
            Entry.text_wording,
            money.c.account_code,
            open_minor.label("open_minor"),
            select_member_of(Entry.id).label("member_id"),
            is_awaited.label("is_awaited"),
            on_other_money_account.label("is_transfer"),
        )
        .join(money, money.c.entry_id == Entry.id)
        .outerjoin(cleared, (cleared.c.entry_id == Entry.id) & (cleared.c.account_code == money.c.account_code))
        .outerjoin(first_days, first_days.c.account_code == money.c.account_code)
        .where(open_minor != 0, is_awaited | (Entry.booked_on >= others_from))
        .order_by(Entry.booked_on, Entry.id)
    )
    return [
        Unconfirmed(
            entry_id=row.id,
            on=row.booked_on,
            text=read_text(row.text, row.text_wording),
            account=row.account_code,
            minor=int(row.open_minor),
            member_id=row.member_id,
            is_awaited=bool(row.is_awaited),
            is_transfer=bool(row.is_transfer),
        )
        for row in db.session.execute(statement)
    ]
