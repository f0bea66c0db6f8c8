"""Accounts, funds and their balances, derived from posted legs; what costs were for, and what payers promised."""

from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, FromClause, Row, Select, and_, case, func, literal, select, union_all

from govern.database import Folded, fetch
from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Account, Entry, Fund, Leg, Promise, Voucher
from govern.finance.ledger.rules import (
    DUES_FUND,
    KEPT_BY_DUES,
    LATER_DUES,
    AccountKind,
    LegDraft,
    days_covered,
    days_uncovered,
    source_of,
)
from govern.kernel.actor import Actor, Role
from govern.services.cluster.models import Department


@dataclass(frozen=True, slots=True)
class Balance:
    """Sums of an account in one currency, minor units.

    ``brought``: what it held before the time of ``debit`` and ``credit``. ``before``: the balance of income and expense
    at the end of the year before. ``cash``: it holds money.
    """

    code: str
    name: str
    kind: AccountKind
    currency: str
    debit: int
    credit: int
    brought: int = 0
    before: int = 0
    cash: bool = False

    @property
    def balance(self) -> int:
        """Positive when debits prevail."""
        return self.brought + self.debit - self.credit


def get_entry(entry_id: int) -> Entry:
    """The entry, or NotFoundError."""
    return fetch(Entry, entry_id)


def get_account(code: str) -> Account:
    """The account, or NotFoundError."""
    return fetch(Account, code)


def posted(until: date | None = None) -> ColumnElement[bool]:
    """Condition to join a leg to its entry: that is posted, on ``until`` at the latest."""
    joined = and_(Entry.id == Leg.entry_id, Entry.posted.is_(True))
    return joined if until is None else and_(joined, Entry.booked_on <= until)


def balance_of(account: str, *, member_id: int | None = None, until: date | None = None) -> int:
    """Debits minus credits of an account in minor units, of one member if given, up to and including ``until``."""
    statement = select_balance([account], until)
    if member_id is not None:
        statement = statement.where(Leg.member_id == member_id)
    return int(db.session.scalars(statement).one())


def select_balance(accounts: Iterable[str], until: date | None) -> Select[int]:
    """What ``balance_of`` says of several accounts together, to be part of another statement."""
    statement = select(func.coalesce(func.sum(Leg.minor), 0)).join(Entry, posted(until))
    return statement.where(Leg.account_code.in_(list(accounts)))


def balances_by_member(account: str, members: Collection[int] | None = None) -> dict[int, int]:
    """Debits minus credits of an account for each member that has legs there, or for these."""
    statement = (
        select(Leg.member_id, func.sum(Leg.minor))
        .join(Entry, posted())
        .where(
            Leg.account_code == account, Leg.member_id.is_not(None) if members is None else Leg.member_id.in_(members)
        )
        .group_by(Leg.member_id)
    )
    return {member_id: int(total) for member_id, total in db.session.execute(statement) if member_id is not None}


def trial_balance(until: date | None = None, fund: str = "") -> Sequence[Balance]:
    """Every account that was booked on, by code; the balances of a currency sum to 0, also those of one ``fund``."""
    statement = (
        select(
            Account.code,
            Account.name,
            Account.kind,
            Leg.currency,
            func.sum(case((Leg.minor > 0, Leg.minor), else_=0)),
            func.sum(case((Leg.minor < 0, -Leg.minor), else_=0)),
        )
        .join(Leg, Leg.account_code == Account.code)
        .join(Entry, posted(until))
        .group_by(Account.code, Account.name, Account.kind, Leg.currency)
        .order_by(Account.code, Leg.currency)
    )
    if fund:
        statement = statement.where(Leg.fund_code == fund)
    return [
        Balance(code, name, AccountKind(kind), currency, int(debit), int(credit))
        for code, name, kind, currency, debit, credit in db.session.execute(statement)
    ]


def legs_of(entry: Entry) -> list[LegDraft]:
    """The sides of an entry, debits first as they were written."""
    rows = db.session.scalars(select(Leg).where(Leg.entry_id == entry.id).order_by(Leg.id))
    return [LegDraft(leg.account_code, leg.minor, leg.member_id, leg.fund_code) for leg in rows]


def run(statement: Select[Any]) -> Sequence[Row[Any]]:
    """Rows of a statement made here and cut to a page by the caller."""
    return db.session.execute(statement).all()


def find_moved(entry: Entry) -> Entry | None:
    """The entry that moved the income of dues billed by ``entry`` into their year, or None where none had to."""
    whose = select(Leg.member_id).where(Leg.entry_id == entry.id)
    waited = select(Leg.entry_id).where(Leg.account_code == LATER_DUES, Leg.member_id.in_(whose))
    follows = (Entry.source == source_of(entry.id), Entry.reverses_id.is_(None))
    return db.session.scalar(select(Entry).where(Entry.id.in_(waited), *follows))


def year_of_income(entry_id: int) -> int:
    """The year in which what was billed by the entry counts as income."""
    entry = get_entry(entry_id)
    return (find_moved(entry) or entry).booked_on.year


def find_reversal(entry: Entry) -> int | None:
    """The number of the entry that reverses this one, or None."""
    return db.session.scalar(select(Entry.id).where(Entry.reverses_id == entry.id))


def find_voucher(entry: Entry) -> Voucher | None:
    """The document behind an entry written by hand; None for what another part of Govern booked."""
    return db.session.get(Voucher, entry.id)


def list_accounts(*, usable: bool = False) -> Sequence[Account]:
    """The whole chart by code, or only what still takes entries."""
    statement = select(Account).order_by(Account.code)
    return db.session.scalars(statement.where(Account.closed_on.is_(None)) if usable else statement).all()


def list_funds(*, usable: bool = False) -> Sequence[Fund]:
    """All funds, dues first and the others by name, or only those that still take entries."""
    statement = select(Fund).order_by(Fund.code != DUES_FUND, Folded(Fund.name))
    return db.session.scalars(statement.where(Fund.closed_on.is_(None)) if usable else statement).all()


def list_choices() -> tuple[Sequence[Row[Any]], Sequence[Row[Any]]]:
    """(code, name) of the accounts and of the funds that take entries by hand."""
    accounts = select(Account.code, Account.name, literal(0).label("place")).where(
        Account.closed_on.is_(None), Account.code.not_in(KEPT_BY_DUES)
    )
    funds = select(Fund.code, Fund.name, case((Fund.code == DUES_FUND, 1), else_=2)).where(Fund.closed_on.is_(None))
    both = union_all(accounts, funds).subquery("both")
    rows = db.session.execute(select(both).order_by(both.c.place, both.c.code)).all()
    return [row for row in rows if not row.place], [row for row in rows if row.place]


def get_fund(code: str) -> Fund:
    """The fund, or NotFoundError."""
    return fetch(Fund, code)


def used_accounts() -> set[str]:
    return set(db.session.scalars(select(Leg.account_code).distinct()))


COSTS: FromClause = (
    select(
        Leg.id,
        Leg.entry_id,
        Leg.minor,
        Leg.currency,
        Leg.account_code,
        Leg.fund_code,
        Account.name.label("account"),
        Entry.booked_on,
        Entry.text,
        Entry.reverses_id,
        Voucher.document,
        Voucher.file_id,
    )
    .join(Entry, posted())
    .join(Account, (Account.code == Leg.account_code) & (Account.kind == AccountKind.EXPENSE))
    .outerjoin(Voucher, Voucher.entry_id == Entry.id)
    .subquery("cost")
)
"""For joins of other areas: posted legs on accounts of expenses, with what their entry says."""


@dataclass(frozen=True, slots=True)
class Uses:
    """``offer``: what a cost can be for, as (key, name); ``follow``: told of an entry with its legs as they were given.

    It is asked about entries that name a use and about reversals. ``links``: (name, path) for the page of an entry;
    ``warnings``: (sentence, path) of what is amiss with its costs.
    """

    offer: Callable[[], Sequence[tuple[str, str]]]
    follow: Callable[[Actor, Entry, Sequence[LegDraft]], None]
    links: Callable[[int], Sequence[tuple[str, str]]]
    warnings: Callable[[int], Sequence[tuple[str, str]]]


def offer_uses() -> list[tuple[str, str]]:
    """What a cost can be for, as (key, name); nothing where nobody knows."""
    uses = signals.cost_uses.find()
    return list(uses.offer()) if uses else []


def select_legs_of(entry_id: Any) -> Any:
    """Keys of an entry's legs, in the order in which they were given."""
    return select(Leg.id).where(Leg.entry_id == entry_id).order_by(Leg.id)


@dataclass(frozen=True, slots=True)
class Promised:
    """An instalment with the names of its payer and fund, the day it came, and for how many days nothing covered it.

    ``by_hand``: the books cannot tell of it, so somebody marks it. ``paid``: all that its payer has paid.
    """

    promise: Promise
    department: str
    fund: str
    came_on: date | None
    uncovered: int
    by_hand: bool
    paid: int


@dataclass(frozen=True, slots=True)
class Payment:
    """What came into a payer's fund on a day, in minor units; below 0 where it was paid back."""

    department_id: int
    fund: str
    on: date
    minor: int


def list_payments() -> list[Payment]:
    """Return the income of all funds that belong to a payer, by day."""
    keys = Fund.department_id, Fund.code, Entry.booked_on
    statement = (
        select(*keys, func.sum(Leg.minor))
        .select_from(Leg)
        .join(Entry, posted())
        .join(Account, (Account.code == Leg.account_code) & (Account.kind == AccountKind.INCOME))
        .join(Fund, (Fund.code == Leg.fund_code) & Fund.department_id.is_not(None))
    )
    found = db.session.execute(statement.group_by(*keys).order_by(Entry.booked_on))
    return [Payment(payer or 0, fund, on, -int(minor)) for payer, fund, on, minor in found]


def paid_by(department_id: int, payments: Sequence[Payment]) -> int:
    return sum(each.minor for each in payments if each.department_id == department_id)


def get_promise(promise_id: int) -> Promise:
    """The instalment, or NotFoundError."""
    return fetch(Promise, promise_id)


def is_by_hand(promise: Promise, fund: Fund) -> bool:
    """Return whether it is help in kind, or money that an earlier version let go into a fund of others."""
    return not promise.amount_minor or fund.department_id != promise.department_id


def list_promises(actor: Actor, on: date) -> Sequence[Promised]:
    """Instalments by payer and day; a liaison sees those of its own department."""
    statement = (
        select(Promise, Department.name, Fund)
        .join(Department, Department.id == Promise.department_id)
        .join(Fund, Fund.code == Promise.fund_code)
        .order_by(Folded(Department.name), Promise.promised_on, Promise.id)
    )
    if actor.has(Role.LIAISON):
        statement = statement.where(Promise.department_id == actor.department_id)
    rows, payments = db.session.execute(statement).all(), list_payments()
    booked: dict[int, date | None] = {}
    for code in {fund.code for _promise, _name, fund in rows}:
        parts = [promise for promise, _name, fund in rows if fund.code == code and not is_by_hand(promise, fund)]
        came = [(each.on, each.minor) for each in payments if each.fund == code]
        days = days_covered([(each.promised_on, each.amount_minor) for each in parts], came)
        booked |= {promise.id: day for promise, day in zip(parts, days, strict=True)}
    found = []
    for promise, name, fund in rows:
        came_on = booked.get(promise.id, promise.delivered_on)
        uncovered, paid = days_uncovered(promise.promised_on, came_on, on), paid_by(promise.department_id, payments)
        found.append(Promised(promise, name, fund.name, came_on, uncovered, promise.id not in booked, paid))
    return found
