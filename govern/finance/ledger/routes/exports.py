"""The reports of the books as files for a spreadsheet."""

from collections.abc import Callable, Sequence
from decimal import Decimal

from flask import request
from werkzeug.wrappers import Response

from govern.finance.ledger.queries import reports
from govern.finance.ledger.queries.cash import cash_by_fund
from govern.finance.ledger.queries.chart import get_account
from govern.finance.ledger.queries.reports import balance_sheets, year_balance
from govern.finance.ledger.routes.blueprint import bp
from govern.finance.ledger.routes.spans import day_of, span_of
from govern.finance.ledger.rules.access import may_read_books
from govern.kernel.currency import major_text
from govern.kernel.errors import NotFoundError
from govern.services.cluster.queries import today_here
from govern.services.files.routes import send_table
from govern.web.access import allow
from govern.web.sheets import Cell

Table = tuple[str, Sequence[str], list[list[Cell]]]
JOURNAL_HEAD = (
    "entry",
    "booked on",
    "text",
    "source",
    "account",
    "name",
    "fund",
    "member",
    "debit",
    "credit",
    "currency",
    "member code",
)


def amount_cell(minor: int, currency: str) -> Decimal:
    return Decimal(major_text(minor, currency))


def _trial() -> Table:
    """Return file name, headings and rows for the export of the trial balance, of the day and fund in the address."""
    on = day_of("on", today_here())
    rows: list[list[Cell]] = [
        [
            row.code,
            row.name,
            row.kind.value,
            *(amount_cell(n, row.currency) for n in (row.debit, row.credit, row.balance)),
            row.currency,
            amount_cell(row.brought, row.currency),
        ]
        for row in year_balance(on, request.args.get("fund", ""))
    ]
    head = ("account", "name", "kind", "debits", "credits", "balance", "currency", "on 1 January")
    return f"trial-balance-{on}", head, rows


def _balance() -> Table:
    """Return file name, headings and rows for the export of the balance sheet, of the day and fund in the address."""
    on = day_of("on", today_here())
    sheets = balance_sheets(year_balance(on, request.args.get("fund", "")), f"Result of {on.year}")
    rows: list[list[Cell]] = [
        [kind.value, row.code, row.name, amount_cell(row.before, currency), amount_cell(row.now, currency), currency]
        for currency, sheet in sheets.items()
        for kind, positions in sheet.items()
        for row in positions
    ]
    return f"balance-sheet-{on}", ("kind", "account", "name", "on 1 January", str(on), "currency"), rows


def _lines(name: str = "journal", account: str = "") -> Table:
    """Return file name, headings and rows for the export of the journal, or of one ``account``: a row for each leg.

    The address gives the period and the fund. A leg above 0 is a debit, one below 0 a credit.
    """
    span = span_of()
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
            amount_cell(max(row.minor, 0), row.currency),
            amount_cell(max(-row.minor, 0), row.currency),
            row.currency,
            row.member_code or "",
        ]
        for row in reports.list_lines(span, account)
    ]
    return f"{name}-{span.first}-{span.last}", JOURNAL_HEAD, rows


def _account() -> Table:
    found = get_account(request.args.get("account", ""))
    return _lines(f"account-{found.code}", found.code)


def _income() -> Table:
    """Return file name, headings and rows for the export of income and expense by fund, in the address's period."""
    span = span_of()
    rows: list[list[Cell]] = [
        [row.fund_name, row.code, row.name, row.kind, amount_cell(int(row.result), row.currency), row.currency]
        for row in reports.income_by_fund(span)
    ]
    return f"income-{span.first}-{span.last}", ("fund", "account", "name", "kind", "result", "currency"), rows


def _cash() -> Table:
    """Return file name, headings and rows for the export of the money in each fund, on the day in the address."""
    on = day_of("on", today_here())
    rows: list[list[Cell]] = [
        [row.fund_name, row.code, row.name, amount_cell(row.minor, row.currency), row.currency]
        for row in cash_by_fund(on)
    ]
    return f"money-by-fund-{on}", ("fund", "account", "name", "amount", "currency"), rows


REPORTS: dict[str, Callable[[], Table]] = {
    "trial": _trial,
    "balance": _balance,
    "journal": _lines,
    "account": _account,
    "income": _income,
    "cash": _cash,
}


def _report(name: str) -> Callable[[], Table]:
    if name not in REPORTS:
        raise NotFoundError
    return REPORTS[name]


@bp.get("/exports/<string:report_id>")
@allow(may_read_books, report=_report)
def export(report: Callable[[], Table]) -> Response:
    """A report as CSV, or as a workbook (``?file=xlsx``); the address names time, day and fund as on its page."""
    return send_table(*report())
