"""Reports of the books: journal, accounts, income, cash, trial balance and balance sheet."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, Row, Select, case, extract, func, select

from govern.database import Folded
from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Account, Entry, Fund, Leg
from govern.finance.ledger.queries.balances import Balance, posted
from govern.finance.ledger.rules.chart import OPENING_BALANCES, PREPAYMENTS, RECEIVABLES, RESULT, AccountKind
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.people.members.queries.mergers import select_heirs


@dataclass(frozen=True, slots=True)
class Span:
    """A time of the books, both days included, and one fund or "" for all."""

    first: date
    last: date
    fund: str = ""


def _booked_in(span: Span) -> tuple[ColumnElement[bool], ...]:
    return Entry.posted.is_(True), Entry.booked_on.between(span.first, span.last)


def _of_fund[*Columns](statement: Select[*Columns], fund: str) -> Select[*Columns]:
    return statement.where(Leg.fund_code == fund) if fund else statement


def select_journal(span: Span) -> Select[*tuple[Any, ...]]:
    """Entries of the time, to be ordered and cut by the caller."""
    statement: Select[*tuple[Any, ...]] = select(Entry.id, Entry.booked_on, Entry.text, Entry.text_wording)
    statement = statement.where(*_booked_in(span))
    if span.fund:
        statement = statement.where(Entry.id.in_(select(Leg.entry_id).where(Leg.fund_code == span.fund)))
    return statement


_LEGS: Select[Any] = (
    select(
        *Leg.__table__.columns,
        Entry.booked_on,
        Entry.text,
        Entry.text_wording,
        Entry.source,
        Account.name.label("account_name"),
        Account.kind.label("account_kind"),
        Fund.name.label("fund_name"),
        Member.name.label("member_name"),
        Member.code.label("member_code"),
    )
    .join(Entry, Entry.id == Leg.entry_id)
    .join(Account, Account.code == Leg.account_code)
    .join(Fund, Fund.code == Leg.fund_code)
    .outerjoin(Member, Member.id == Leg.member_id)
)


def legs_of_entries(ids: Sequence[int]) -> dict[int, list[Any]]:
    """Return by entry its legs as they were written, with the names of account, fund and member."""
    found: dict[int, list[Any]] = {key: [] for key in ids}
    for row in db.session.execute(_LEGS.where(Leg.entry_id.in_(ids)).order_by(Leg.id)):
        found[row.entry_id].append(row)
    return found


def select_legs(span: Span, account: str = "") -> Select[Any]:
    """Posted legs of the time, of one account if given, to be ordered and cut by the caller."""
    statement = _of_fund(_LEGS, span.fund).where(*_booked_in(span))
    return statement.where(Leg.account_code == account) if account else statement


def list_lines(span: Span, account: str = "") -> Sequence[Any]:
    """Return all posted legs of a span, in the order of days and entries, for an export."""
    return db.session.execute(select_legs(span, account).order_by(Entry.booked_on, Entry.id, Leg.id)).all()


class AccountSums(NamedTuple):
    """An account in a span of time, in minor units: its balance before, and the debits and credits within."""

    opening: int
    debits: int
    credits: int

    @property
    def closing(self) -> int:
        return self.opening + self.debits - self.credits


def sums_of_account(account: Account, span: Span) -> AccountSums:
    """Return an account's balance before the span, and its debits and credits within it, in minor units.

    Income and expense begin every year with 0.
    """
    before = case((Entry.booked_on < span.first, Leg.minor), else_=0)
    inside = Entry.booked_on >= span.first
    statement: Any = (
        select(
            func.coalesce(func.sum(before), 0),
            func.coalesce(func.sum(case((inside & (Leg.minor > 0), Leg.minor), else_=0)), 0),
            func.coalesce(func.sum(case((inside & (Leg.minor < 0), -Leg.minor), else_=0)), 0),
        )
        .join(Entry, posted(span.last))
        .where(Leg.account_code == account.code)
    )
    if account.kind in RESULT:
        statement = statement.where(Entry.booked_on >= date(span.first.year, 1, 1))
    opening, debits, credits_ = db.session.execute(_of_fund(statement, span.fund)).one()
    return AccountSums(int(opening), int(debits), int(credits_))


def _by_fund(total: ColumnElement[int]) -> Select[*tuple[Any, ...]]:
    """Select ``total``, a sum over posted legs, for each fund, account and currency; the caller adds the conditions."""
    return (
        select(
            Fund.code.label("fund_code"),
            Fund.name.label("fund_name"),
            Account.code,
            Account.name,
            Account.kind,
            Leg.currency,
            total,
        )
        .join(Leg, Leg.account_code == Account.code)
        .join(Entry, posted())
        .join(Fund, Fund.code == Leg.fund_code)
        .group_by(Fund.code, Fund.name, Account.code, Account.name, Account.kind, Leg.currency)
        .order_by(Folded(Fund.name), Account.code, Leg.currency)
    )


def income_by_fund(span: Span) -> Sequence[Any]:
    """Income and expense of the time, by fund and account; ``result``: income positive, expense negative."""
    statement = _by_fund((-func.sum(Leg.minor)).label("result")).where(Account.kind.in_(RESULT), *_booked_in(span))
    return db.session.execute(_of_fund(statement, span.fund)).all()


def income_of_other_years(span: Span) -> Sequence[Any]:
    """Income booked in the time that belongs to another year, and income of these years booked in another one.

    Such are dues billed before they counted in their own year, or after its books were closed.
    Rows: booked (year), year (it belongs to), currency, result (income positive).
    """
    select_income_years = signals.income_years.get()
    belongs = select_income_years().subquery()
    booked = extract("year", Entry.booked_on)
    inside = Entry.booked_on.between(span.first, span.last) | belongs.c.year.between(span.first.year, span.last.year)
    statement: Any = (
        select(booked.label("booked"), belongs.c.year, Leg.currency, (-func.sum(Leg.minor)).label("result"))
        .join(Entry, Entry.id == belongs.c.entry_id)
        .join(Leg, Leg.entry_id == Entry.id)
        .join(Account, Account.code == Leg.account_code)
        .where(Account.kind == AccountKind.INCOME, Entry.posted.is_(True), booked != belongs.c.year, inside)
        .group_by(booked, belongs.c.year, Leg.currency)
        .having(func.sum(Leg.minor) != 0)
        .order_by(booked, belongs.c.year, Leg.currency)
    )
    return db.session.execute(_of_fund(statement, span.fund)).all()


def list_booked_cash(on: date) -> Sequence[Any]:
    """Return what is booked on bank and cash up to a day (``minor``), by fund and account."""
    statement = _by_fund(func.sum(Leg.minor).label("minor"))
    return db.session.execute(statement.where(Account.cash.is_(True), Entry.booked_on <= on)).all()


EARLIER_RESULTS = _("Results from previous years")
SIDES = {AccountKind.ASSET: 1, AccountKind.LIABILITY: -1, AccountKind.EQUITY: -1}
"""What a balance sheet holds, and the sign that makes its amounts positive."""


def select_opening_entries() -> Select[int]:
    """Select the ids of the entries that book or undo opening balances."""
    return select(Leg.entry_id).where(Leg.account_code == OPENING_BALANCES).correlate(None)


def select_brought_entries(year: int) -> Select[int]:
    """Select the ids of the opening balances dated 1 January. The year began with them, so they are no movement."""
    # Income and expense belong to the year, and only a whole entry keeps the two sides equal.
    with_result = select(Leg.id).join(Account, Account.code == Leg.account_code)
    with_result = with_result.where(Leg.entry_id == Entry.id, Account.kind.in_(RESULT)).correlate(Entry)
    statement = select(Entry.id).where(
        Entry.booked_on == date(year, 1, 1), Entry.id.in_(select_opening_entries()), ~with_result.exists()
    )
    return statement.correlate(None)


def year_balance(on: date, fund: str = "") -> list[Balance]:
    """Return the trial balance on ``on``: what each account held on 1 January, and what was booked on it since.

    No closing entries are booked at the end of a year. So what income and expense came to in earlier years is summed
    up as equity here, in a row without a code.
    """
    this_year = (Entry.booked_on >= date(on.year, 1, 1)) & Entry.id.not_in(select_brought_entries(on.year))
    last_year = ~this_year & (Entry.booked_on >= date(on.year - 1, 1, 1))
    account_columns = [Account.code, Account.name, Account.kind, Account.cash, Leg.currency]
    statement: Any = (
        select(
            *account_columns,
            func.sum(case((this_year & (Leg.minor > 0), Leg.minor), else_=0)).label("debit"),
            func.sum(case((this_year & (Leg.minor < 0), -Leg.minor), else_=0)).label("credit"),
            func.sum(case((this_year, 0), else_=Leg.minor)).label("brought"),
            func.sum(case((last_year, Leg.minor), else_=0)).label("last_year"),
        )
        .join(Leg, Leg.account_code == Account.code)
        .join(Entry, posted(on))
        .group_by(*account_columns)
    )
    balances = []
    earlier_results = Counter[str]()
    for row in db.session.execute(_of_fund(statement, fund)):
        balance = Balance(
            code=row.code,
            name=row.name,
            kind=AccountKind(row.kind),
            currency=row.currency,
            debit=int(row.debit),
            credit=int(row.credit),
            brought=int(row.brought),
            cash=row.cash,
        )
        if balance.kind in RESULT:
            # Income and expense begin every year with 0.
            earlier_results[row.currency] += balance.brought
            balance = replace(balance, brought=0, before=int(row.last_year))
        balances.append(balance)
    for currency, minor in earlier_results.items():
        balances.append(
            Balance("", EARLIER_RESULTS, AccountKind.EQUITY, currency=currency, debit=0, credit=0, brought=minor)
        )
    used = [row for row in balances if row.debit or row.credit or row.brought or row.before]
    # "~" sorts after every digit and letter, so the row without a code follows the opening balances.
    return sorted(used, key=lambda row: (row.code or f"{OPENING_BALANCES}~", row.currency))


def count_lines(year: int) -> int:
    """Return how many legs were booked in a year."""
    inside = Entry.booked_on.between(date(year, 1, 1), date(year, 12, 31))
    return db.session.scalars(select(func.count(Leg.id)).join(Entry, Entry.id == Leg.entry_id).where(inside)).one()


def owed_by_member(on: date) -> Sequence[Row[str, int, int]]:
    """Return (name, minor, billed_ahead) of every member that has a debt, a credit or a later year's bill, by name.

    ``minor`` is what it owes on that day. It leaves out ``billed_ahead``, the bills for later years, so what was paid
    towards those is credit (below 0). A merged member's bills count as its heir's, because its balance went there.
    """
    select_income_years = signals.income_years.get()
    belongs = select_income_years().subquery()
    is_for_later = Entry.id.in_(select(belongs.c.entry_id).where(belongs.c.year > on.year))
    owed = func.sum(case((is_for_later, 0), else_=Leg.minor))
    billed_ahead = func.sum(case((is_for_later, Leg.minor), else_=0))
    heirs = select_heirs(on).subquery()
    statement = (
        select(Member.name, owed.label("minor"), billed_ahead.label("billed_ahead"))
        .select_from(Leg)
        .join(Entry, posted(on))
        .outerjoin(heirs, heirs.c.member_id == Leg.member_id)
        .join(Member, Member.id == func.coalesce(heirs.c.heir_id, Leg.member_id))
        .where(Leg.account_code.in_([RECEIVABLES, PREPAYMENTS]))
        .group_by(Member.id, Member.name)
        .having((owed != 0) | (billed_ahead != 0))
        .order_by(Folded(Member.name))
    )
    return db.session.execute(statement).all()


@dataclass(frozen=True, slots=True)
class Position:
    """A line of the balance sheet: minor units on 1 January and on the day, what is owned or owed positive."""

    code: str
    name: str
    before: int
    now: int


def balance_sheets(balances: Sequence[Balance], result: str) -> dict[str, dict[AccountKind, list[Position]]]:
    """Arrange the rows of ``year_balance`` as a balance sheet for each currency. ``result`` names the year's result."""
    sheets = {}
    for currency in sorted({row.currency for row in balances}):
        sheet: dict[AccountKind, list[Position]] = {kind: [] for kind in SIDES}
        surplus = 0
        for row in balances:
            if row.currency != currency:
                continue
            if row.kind in RESULT:
                surplus -= row.balance  # income is a credit, and so below 0
            elif row.brought or row.balance:
                sign = SIDES[row.kind]
                sheet[row.kind].append(Position(row.code, row.name, before=sign * row.brought, now=sign * row.balance))
        # Only with the result of the running year do the two sides agree.
        sheet[AccountKind.EQUITY].append(Position("", result, before=0, now=surplus))
        sheets[currency] = sheet
    return sheets
