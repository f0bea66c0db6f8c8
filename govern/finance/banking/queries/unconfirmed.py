"""Money in the books that no line of a statement has confirmed, whatever made it and however old it is."""

from collections.abc import Collection
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, ScalarSelect, Select, Subquery, exists, func, select
from sqlalchemy.orm import aliased

from govern.database.statements import build_once
from govern.extensions import db
from govern.finance.banking.models import BankAccount, Clearing, EarlierBooks, LineBooking
from govern.finance.banking.queries.accounts import select_known_days
from govern.finance.banking.rules.confirming import Unconfirmed
from govern.finance.ledger.models import Account, Entry, Leg, Voucher
from govern.finance.ledger.queries.corrections import is_standing, select_origins
from govern.finance.ledger.queries.reports import select_opening_entries
from govern.finance.ledger.rules.booking_texts import compose_text, read_text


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


def is_opening() -> ColumnElement[bool]:
    """Return the condition that an Entry sets opening balances, or moves them between accounts. No money moved."""
    # The source of a payment is whatever its payer wrote, but only an entry by hand has a voucher.
    by_hand = Entry.id.in_(select(Voucher.entry_id).correlate(None))
    return Entry.id.in_(select_opening_entries()) | ((Entry.source == str(compose_text("from_opening"))) & by_hand)


def select_moved(*where: ColumnElement[bool]) -> Select[*tuple[Any, ...]]:
    """Select (entry_id, account_code, minor): what each entry that stands has moved on each such account."""
    # One payment can be spread over several funds, so the legs of an account count together.
    return (
        select(Leg.entry_id, Leg.account_code, func.sum(Leg.minor).label("minor"))
        .join(Entry, Entry.id == Leg.entry_id)
        .where(is_money_leg(), is_standing(), *where)
        .group_by(Leg.entry_id, Leg.account_code)
    )


def select_money(*where: ColumnElement[bool]) -> Select[*tuple[Any, ...]]:
    """Select as ``select_moved`` does, without opening balances."""
    return select_moved(~is_opening(), *where)


def select_member_of(entry_id: Any) -> ScalarSelect[Any]:
    """Select the member whose money an entry is, or NULL."""
    leg = aliased(Leg)
    return select(func.max(leg.member_id)).where(leg.entry_id == entry_id).scalar_subquery()


@build_once
def _select_first_days() -> Select[*tuple[Any, ...]]:
    """Select (account_code, first_on): from which day the entries on a ledger account need confirming."""
    days = select_known_days().subquery()
    was_shared = (Account.code == BankAccount.shared_account) & (days.c.on <= BankAccount.shared_until)
    return (
        select(Account.code.label("account_code"), func.min(days.c.on).label("first_on"))
        .join_from(days, BankAccount, BankAccount.id == days.c.account_id)
        .join(Account, (Account.code == BankAccount.ledger_account) | was_shared)
        .group_by(Account.code)
    )


def select_remainders(*where: ColumnElement[bool]) -> Select[*tuple[Any, ...]]:
    """Select what no line has confirmed of each entry on each account, as ``open_minor``.

    On an account with statements, each such remainder is one of three: ``is_early``, from before the first statement;
    ``is_brought``, left in a closed period by an earlier version; or else ``is_awaited``.
    """
    clearings = select_cleared().where(Clearing.entry_id == Leg.entry_id, Clearing.account_code == Leg.account_code)
    cleared = clearings.with_only_columns(func.sum(Clearing.amount_minor)).scalar_subquery()
    money = select_money(*where).add_columns(cleared.label("cleared_minor")).subquery()
    first_days = _select_first_days().subquery()
    origins = select_origins().subquery()
    open_minor = money.c.minor - func.coalesce(money.c.cleared_minor, 0)
    # A correction does not turn old money into new.
    moved_on = func.coalesce(origins.c.first_on, Entry.booked_on)
    is_covered = first_days.c.first_on.is_not(None) & (
        (moved_on >= first_days.c.first_on) | money.c.cleared_minor.is_not(None)
    )
    first_id = func.coalesce(origins.c.first_id, Entry.id)
    was_closed = exists().where(moved_on <= EarlierBooks.closed_through, first_id <= EarlierBooks.last_entry_id)
    ever_cleared = exists().where(Clearing.entry_id == first_id, Clearing.account_code == money.c.account_code)
    was_left = was_closed & ~ever_cleared
    return (
        select(
            Entry.id,
            Entry.booked_on,
            Entry.text,
            Entry.text_wording,
            money.c.account_code,
            open_minor.label("open_minor"),
            (~is_covered).label("is_early"),
            (is_covered & was_left).label("is_brought"),
            (is_covered & ~was_left).label("is_awaited"),
        )
        .join(money, money.c.entry_id == Entry.id)
        .outerjoin(first_days, first_days.c.account_code == money.c.account_code)
        .outerjoin(origins, origins.c.entry_id == Entry.id)
        .where(open_minor != 0)
    )


def list_unconfirmed(*where: ColumnElement[bool], others_from: date = date.max) -> list[Unconfirmed]:
    """Return the unconfirmed money that a statement should bring, oldest first. ``where``: conditions on Entry.

    From the day ``others_from`` on, also return what none has to bring: cash, or money from before the first one.
    """
    left = select_remainders(*where).subquery()
    statement = _select_described(left).where(left.c.is_awaited | (left.c.booked_on >= others_from))
    return _read(statement.order_by(left.c.booked_on, left.c.id))


def list_before_statements(codes: Collection[str], limit: int) -> list[Unconfirmed]:
    """Return the last unconfirmed entries from before the first statement of each ledger account, newest first."""
    left = select_remainders(Leg.account_code.in_(codes)).subquery()
    newest_first = (left.c.booked_on.desc(), left.c.id.desc())
    position = func.row_number().over(partition_by=left.c.account_code, order_by=newest_first)
    early = select(left, position.label("position")).where(left.c.is_early).subquery()
    return _read(_select_described(early).where(early.c.position <= limit).order_by(early.c.position))


def _select_described(left: Subquery) -> Select[*tuple[Any, ...]]:
    other_leg = aliased(Leg)
    on_other_money_account = exists().where(
        other_leg.entry_id == left.c.id,
        other_leg.account_code != left.c.account_code,
        other_leg.account_code.in_(select(Account.code).where(Account.cash)),
    )
    return select(
        left,
        select_member_of(left.c.id).label("member_id"),
        on_other_money_account.label("is_transfer"),
        exists().where(Voucher.entry_id == left.c.id).label("is_by_hand"),
    )


def _read(statement: Select[*tuple[Any, ...]]) -> list[Unconfirmed]:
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
            is_by_hand=bool(row.is_by_hand),
        )
        for row in db.session.execute(statement)
    ]
