"""Reports of the books: by time, by year, and as they were when a period was closed."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, case, extract, func, select

from govern.database import Folded, fetch
from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Account, Closing, Entry, Fund, Leg
from govern.finance.ledger.queries.balances import Balance, posted
from govern.finance.ledger.rules import OPENING_BALANCES, PREPAYMENTS, RECEIVABLES, RESULT, AccountKind, ClosingPoint
from govern.kernel.canonical import digest
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member


@dataclass(frozen=True, slots=True)
class Span:
    """A time of the books, both days included, and one fund or "" for all."""

    first: date
    last: date
    fund: str = ""


def _booked_in(span: Span) -> tuple[ColumnElement[bool], ...]:
    return Entry.posted.is_(True), Entry.booked_on.between(span.first, span.last)


def _of_fund(statement: Select[Any], fund: str) -> Select[Any]:
    return statement.where(Leg.fund_code == fund) if fund else statement


def select_journal(span: Span) -> Select[*tuple[Any, ...]]:
    """Entries of the time, to be ordered and cut by the caller."""
    statement: Select[*tuple[Any, ...]] = select(Entry.id, Entry.booked_on, Entry.text).where(*_booked_in(span))
    if span.fund:
        statement = statement.where(Entry.id.in_(select(Leg.entry_id).where(Leg.fund_code == span.fund)))
    return statement


_LEGS: Select[Any] = (
    select(
        *Leg.__table__.columns,
        Entry.booked_on,
        Entry.text,
        Entry.source,
        Account.name.label("account_name"),
        Account.kind.label("account_kind"),
        Fund.name.label("fund_name"),
        Member.name.label("member_name"),
    )
    .join(Entry, Entry.id == Leg.entry_id)
    .join(Account, Account.code == Leg.account_code)
    .join(Fund, Fund.code == Leg.fund_code)
    .outerjoin(Member, Member.id == Leg.member_id)
)


def legs_of_entries(ids: Sequence[int]) -> dict[int, list[Any]]:
    """The sides of each entry, as they were written."""
    found: dict[int, list[Any]] = {key: [] for key in ids}
    for row in db.session.execute(_LEGS.where(Leg.entry_id.in_(ids)).order_by(Leg.id)):
        found[row.entry_id].append(row)
    return found


def select_legs(span: Span, account: str = "") -> Select[Any]:
    """Posted legs of the time, of one account if given, to be ordered and cut by the caller."""
    statement = _of_fund(_LEGS, span.fund).where(*_booked_in(span))
    return statement.where(Leg.account_code == account) if account else statement


def list_lines(span: Span, account: str = "") -> Sequence[Any]:
    """All of them in the order of days and entries; for files."""
    return db.session.execute(select_legs(span, account).order_by(Entry.booked_on, Entry.id, Leg.id)).all()


def sums_of_account(account: Account, span: Span) -> tuple[int, int, int]:
    """(balance before the time, debits in it, credits in it) of an account, minor units.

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
    return int(opening), int(debits), int(credits_)


def _by_fund(total: ColumnElement[int]) -> Select[*tuple[Any, ...]]:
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


def income_elsewhere(span: Span) -> Sequence[Any]:
    """Income booked in the time that belongs to another year, and income of these years booked in another one.

    Such are dues billed before they counted in their own year, or after its books were closed.
    Rows: booked (year), year (it belongs to), currency, result (income positive).
    """
    belongs, booked = signals.income_years.get()().subquery(), extract("year", Entry.booked_on)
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


def cash_by_fund(on: date) -> Sequence[Any]:
    """Money in bank and cash on a day (``minor``), by fund and account."""
    statement = _by_fund(func.sum(Leg.minor).label("minor"))
    return db.session.execute(statement.where(Account.cash.is_(True), Entry.booked_on <= on)).all()


EARLIER_RESULTS = _("Results of earlier years")
SIDES = {AccountKind.ASSET: 1, AccountKind.LIABILITY: -1, AccountKind.EQUITY: -1}
"""What a balance sheet holds, and the sign that makes its amounts positive."""


def year_balance(on: date, fund: str = "") -> list[Balance]:
    """The trial balance on ``on``: what each account held on 1 January, and what was booked on it since.

    Nothing is booked at the end of a year: what income and expense came to before is summed up as equity here, in a row
    without a code. The balances of a currency sum to 0, and so does what they brought along.
    """
    begin, year_before = date(on.year, 1, 1), date(on.year - 1, 1, 1)
    since, now = Entry.booked_on >= begin, [Account.code, Account.name, Account.kind, Account.cash, Leg.currency]
    statement: Any = (
        select(
            *now,
            func.sum(case((since & (Leg.minor > 0), Leg.minor), else_=0)),
            func.sum(case((since & (Leg.minor < 0), -Leg.minor), else_=0)),
            func.sum(case((since, 0), else_=Leg.minor)),
            func.sum(case((~since & (Entry.booked_on >= year_before), Leg.minor), else_=0)),
        )
        .join(Leg, Leg.account_code == Account.code)
        .join(Entry, posted(on))
        .group_by(*now)
    )
    found, earlier = [], Counter[str]()
    rows = db.session.execute(_of_fund(statement, fund))
    for code, name, kind, cash, currency, debit, credit, brought, before in rows:
        row = Balance(code, name, AccountKind(kind), currency, int(debit), int(credit), int(brought), cash=cash)
        if row.kind in RESULT:
            earlier[currency] += row.brought
            row = replace(row, brought=0, before=int(before))
        found.append(row)
    found += [
        Balance("", EARLIER_RESULTS, AccountKind.EQUITY, currency, 0, 0, brought)
        for currency, brought in earlier.items()
        if brought
    ]
    shown = [row for row in found if row.debit or row.credit or row.brought or row.before]
    return sorted(shown, key=lambda row: (row.code or f"{OPENING_BALANCES}~", row.currency))


def count_lines(year: int) -> int:
    """How many lines a list of the year's entries by account has."""
    inside = Entry.booked_on.between(date(year, 1, 1), date(year, 12, 31))
    return db.session.scalars(select(func.count(Leg.id)).join(Entry, Entry.id == Leg.entry_id).where(inside)).one()


def owed_by_member(on: date) -> Sequence[Row[str, int]]:
    """(name, minor) of every member that owes something on ``on``, or has credit (below 0), by name."""
    owed = func.sum(Leg.minor).label("minor")
    statement = (
        select(Member.name, owed)
        .join(Leg, Leg.member_id == Member.id)
        .join(Entry, posted(on))
        .where(Leg.account_code.in_([RECEIVABLES, PREPAYMENTS]))
        .group_by(Member.id, Member.name)
        .having(owed != 0)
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
    """Assets, liabilities and equity by currency, out of ``year_balance``; ``result``: what to call the year's."""
    found: dict[str, dict[AccountKind, list[Position]]] = {}
    for currency in sorted({row.currency for row in balances}):
        rows = [row for row in balances if row.currency == currency]
        sheet = found[currency] = {
            kind: [
                Position(row.code, row.name, sign * row.brought, sign * row.balance)
                for row in rows
                if row.kind is kind and (row.brought or row.balance)
            ]
            for kind, sign in SIDES.items()
        }
        gained = -sum(row.balance for row in rows if row.kind in RESULT)
        sheet[AccountKind.EQUITY].append(Position("", result, 0, gained))
    return found


def closed_through() -> date | None:
    """The last closed day; None while no period is closed."""
    return db.session.scalar(select(func.max(Closing.last_on)).where(Closing.reopened_at.is_(None)))


def first_booked_on() -> date | None:
    return db.session.scalar(select(func.min(Entry.booked_on)))


def begin_of_open() -> date | None:
    """The first day that is not closed: after the last closed one, or that of the first entry; None without entries."""
    through = closed_through()
    return through + timedelta(days=1) if through else first_booked_on()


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
    rows = db.session.execute(select(*keys, func.sum(Leg.minor)).join(Entry, posted(last_on)).group_by(*keys))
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
        ).join(Entry, posted(last_on))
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
