"""Reports of the books, as pages and as files."""

from collections.abc import Callable, Sequence
from datetime import date
from decimal import Decimal
from typing import TypeVar

from flask import request, url_for
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response

from govern.finance.ledger import rules, signals
from govern.finance.ledger.models import Account, Entry, Leg
from govern.finance.ledger.queries import reports
from govern.finance.ledger.queries.balances import (
    find_moved,
    find_reversal,
    find_voucher,
    get_account,
    get_entry,
    links_of,
    list_funds,
    list_legs,
    run,
    select_legs,
    warnings_of,
)
from govern.finance.ledger.queries.closing import closed_through
from govern.finance.ledger.queries.reports import Span, balance_sheets, year_balance
from govern.finance.ledger.routes import bp
from govern.finance.ledger.routes.words import name_of
from govern.finance.ledger.rules import AccountKind, FundKind, source_of
from govern.kernel.currency import major_text
from govern.kernel.errors import NotFoundError
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_table
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.paging import cut, keyset
from govern.web.sheets import Cell

KINDS = {
    AccountKind.ASSET: _l("Asset"),
    AccountKind.LIABILITY: _l("Liability"),
    AccountKind.INCOME: _l("Income"),
    AccountKind.EXPENSE: _l("Expense"),
    AccountKind.EQUITY: _l("Equity"),
}
SIDES = {
    AccountKind.ASSET: _l("What the cluster owns"),
    AccountKind.LIABILITY: _l("What the cluster owes"),
    AccountKind.EQUITY: _l("Equity"),
}
FUND_KINDS = {
    FundKind.GENERAL: _l("General"),
    FundKind.GRANT: _l("Grant of a department"),
    FundKind.JOINT: _l("Joint campaign"),
}


Day = TypeVar("Day")


def day_of(name: str, otherwise: Day) -> date | Day:
    """The day the address names; ``otherwise`` without one."""
    try:
        return date.fromisoformat(request.args.get(name, ""))
    except ValueError:
        return otherwise


def span_of() -> Span:
    """The time and fund the address asks for; without them until today, from the 1 January before, and all funds."""
    last = day_of("last", today_here())
    first = day_of("first", date(last.year, 1, 1))
    return Span(min(first, last), max(first, last), request.args.get("fund", ""))


@bp.get("/")
@allow(rules.may_read_books)
def index() -> Response:
    on, fund = day_of("on", today_here()), request.args.get("fund", "")
    balances = year_balance(on, fund)
    ended = on == today_here() and any(row.brought for row in balances)  # most wanted is the last year that is over
    return page(
        "ledger/index.html",
        balances=balances,
        currency=get_cluster().currency,
        year=on.year - 1 if ended else on.year,
        kinds=KINDS,
        on=on,
        fund=fund,
        funds=list_funds(),
        closed=closed_through(),
        keeps=rules.may_manage_books(actor()),
    )


@bp.get("/balance-sheet")
@allow(rules.may_read_books)
def balance_sheet() -> Response:
    """What the cluster owns and owes on a day, beside 1 January; of all funds or one."""
    on, fund = day_of("on", today_here()), request.args.get("fund", "")
    return page(
        "ledger/balance_sheet.html",
        sheets=balance_sheets(year_balance(on, fund), str(_("Result of %(year)s", year=on.year))),
        kinds=SIDES,
        on=on,
        fund=fund,
        funds=list_funds(),
    )


@bp.get("/journal")
@allow(rules.may_read_books)
def journal() -> Response:
    """Every entry of a time with its legs, newest first."""
    span = span_of()
    statement, backwards = keyset(reports.select_journal(span), Entry.id)
    found = cut(run(statement), backwards=backwards)
    return page(
        "ledger/journal.html",
        fragment="list",
        found=found,
        legs=reports.legs_of_entries([row.id for row in found.rows]),
        span=span,
        time=name_of(span.first, span.last),
        funds=list_funds(),
    )


@bp.get("/accounts/<string:account_id>")
@allow(rules.may_read_books, account=get_account)
def account(account: Account) -> Response:
    """What was booked on an account in a time, with the balance before and after it."""
    span = span_of()
    chosen = select_legs(account).where(Entry.booked_on >= span.first, Entry.booked_on <= span.last)
    if span.fund:
        chosen = chosen.where(Leg.fund_code == span.fund)
    statement, backwards = keyset(chosen, Leg.id)
    found = cut(run(statement), backwards=backwards)
    return page(
        "ledger/account.html",
        fragment="list",
        account=account,
        found=found,
        span=span,
        time=name_of(span.first, span.last),
        sums=reports.sums_of_account(account, span),
        funds=list_funds(),
        kinds=KINDS,
        currency=get_cluster().currency,
        keeps=rules.may_manage_books(actor()),
    )


@bp.get("/income")
@allow(rules.may_read_books)
def income() -> Response:
    span = span_of()
    return page(
        "ledger/income.html",
        rows=reports.income_by_fund(span),
        elsewhere=reports.income_elsewhere(span),
        span=span,
        time=name_of(span.first, span.last),
        funds=list_funds(),
    )


@bp.get("/cash")
@allow(rules.may_read_books)
def cash() -> Response:
    on = day_of("on", today_here())
    return page("ledger/cash.html", rows=reports.cash_by_fund(on), on=on)


def _behind(entry: Entry) -> str | None:
    number = entry.source.removeprefix(source_of(""))
    return url_for("ledger.show", entry_id=int(number)) if number.isdecimal() and entry.source != number else None


@bp.get("/entries/<int:entry_id>")
@allow(rules.may_read_books, entry=get_entry)
def show(entry: Entry) -> Response:
    """Both sides of an entry, its document, and what reverses it."""
    legs = list_legs(entry)
    is_cost = any(leg.account_kind == AccountKind.EXPENSE for leg in legs)  # dues, whose income can move, have none
    return page(
        "ledger/show.html",
        entry=entry,
        legs=legs,
        moved=None if is_cost else find_moved(entry),
        reversed_by=find_reversal(entry),
        voucher=find_voucher(entry),
        proof=signals.entry_proof.get()(entry.id) or _behind(entry),
        keeps=rules.may_manage_books(actor()),
        uses=links_of(entry) if is_cost else [],
        warnings=warnings_of(entry) if is_cost else [],
    )


Table = tuple[str, Sequence[str], list[list[Cell]]]


def _amount(minor: int, currency: str) -> Decimal:
    return Decimal(major_text(minor, currency))


def _trial() -> Table:
    on = day_of("on", today_here())
    rows: list[list[Cell]] = [
        [
            row.code,
            row.name,
            row.kind.value,
            *(_amount(n, row.currency) for n in (row.debit, row.credit, row.balance)),
            row.currency,
            _amount(row.brought, row.currency),
        ]
        for row in year_balance(on, request.args.get("fund", ""))
    ]
    head = ("account", "name", "kind", "debits", "credits", "balance", "currency", "on 1 January")
    return f"trial-balance-{on}", head, rows


def _balance() -> Table:
    on = day_of("on", today_here())
    sheets = balance_sheets(year_balance(on, request.args.get("fund", "")), f"Result of {on.year}")
    rows: list[list[Cell]] = [
        [kind.value, row.code, row.name, _amount(row.before, currency), _amount(row.now, currency), currency]
        for currency, sheet in sheets.items()
        for kind, positions in sheet.items()
        for row in positions
    ]
    return f"balance-sheet-{on}", ("kind", "account", "name", "on 1 January", str(on), "currency"), rows


def _lines(name: str, account: str = "") -> Table:
    span = span_of()
    head = ("entry", "booked on", "text", "source", "account", "name", "fund", "member", "debit", "credit", "currency")
    rows: list[list[Cell]] = [
        [
            row.entry_id,
            row.booked_on,
            row.text,
            row.source,
            row.account_code,
            row.account_name,
            row.fund_name,
            row.member_name or "",
            _amount(max(row.minor, 0), row.currency),
            _amount(max(-row.minor, 0), row.currency),
            row.currency,
        ]
        for row in reports.list_lines(span, account)
    ]
    return f"{name}-{span.first}-{span.last}", head, rows


def _journal() -> Table:
    return _lines("journal")


def _account() -> Table:
    found = get_account(request.args.get("account", ""))
    return _lines(f"account-{found.code}", found.code)


def _income() -> Table:
    span = span_of()
    rows: list[list[Cell]] = [
        [row.fund_name, row.code, row.name, row.kind, _amount(int(row.result), row.currency), row.currency]
        for row in reports.income_by_fund(span)
    ]
    return f"income-{span.first}-{span.last}", ("fund", "account", "name", "kind", "result", "currency"), rows


def _cash() -> Table:
    on = day_of("on", today_here())
    rows: list[list[Cell]] = [
        [row.fund_name, row.code, row.name, _amount(int(row.minor), row.currency), row.currency]
        for row in reports.cash_by_fund(on)
    ]
    return f"money-by-fund-{on}", ("fund", "account", "name", "amount", "currency"), rows


REPORTS: dict[str, Callable[[], Table]] = {
    "trial": _trial,
    "balance": _balance,
    "journal": _journal,
    "account": _account,
    "income": _income,
    "cash": _cash,
}


def _report(name: str) -> Callable[[], Table]:
    if name not in REPORTS:
        raise NotFoundError
    return REPORTS[name]


@bp.get("/exports/<string:report_id>")
@allow(rules.may_read_books, report=_report)
def export(report: Callable[[], Table]) -> Response:
    """A report as CSV, or as a workbook (``?file=xlsx``); the address names time, day and fund as on its page."""
    return send_table(*report())
