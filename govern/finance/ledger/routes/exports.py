"""The reports as files for spreadsheets."""

from collections.abc import Callable, Sequence
from decimal import Decimal

from flask import request
from werkzeug.wrappers import Response

from govern.finance.ledger import rules
from govern.finance.ledger.queries import reports
from govern.finance.ledger.queries.balances import get_account
from govern.finance.ledger.queries.years import balance_sheets, year_balance
from govern.finance.ledger.routes import bp
from govern.finance.ledger.routes.reports import day_of, span_of
from govern.kernel.currency import major_text
from govern.kernel.errors import NotFoundError
from govern.services.cluster.queries import today_here
from govern.services.files.routes import send_table
from govern.web.access import allow
from govern.web.sheets import Cell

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
