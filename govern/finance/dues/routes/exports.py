"""Lists for spreadsheets: invoices as the ledger shows them, and every open instalment."""

from collections.abc import Sequence
from decimal import Decimal

from werkzeug.wrappers import Response

from govern.finance.dues import rules
from govern.finance.dues.queries.accounts import list_open_items
from govern.finance.dues.queries.invoices import InvoiceFilter, InvoiceRow, list_invoices
from govern.finance.dues.routes import bp
from govern.finance.dues.routes.ledger import chosen_filter
from govern.kernel.currency import major_text
from govern.services.cluster.queries import today_here
from govern.services.files.routes import send
from govern.services.files.rules import CSV
from govern.web.access import actor, allow
from govern.web.sheets import XLSX, Cell, csv_file, xlsx_file

INVOICE_HEAD = (
    "invoice",
    "member",
    "name",
    "category",
    "text",
    "issued",
    "due",
    "amount",
    "paid",
    "open",
    "currency",
    "state",
)
ITEM_HEAD = ("member", "name", "invoice", "text", "part", "due", "amount", "open", "days late", "currency")


def _amount(minor: int, currency: str) -> Decimal:
    return Decimal(major_text(minor, currency))


def _invoice(row: InvoiceRow) -> list[Cell]:
    amounts = (_amount(minor, row.currency) for minor in (row.amount_minor, row.paid_minor, row.open_minor))
    texts = (row.number, row.member_code, row.member_name, row.category_name, row.text)
    return [*texts, row.issued_on, row.due_on, *amounts, row.currency, row.state.value]


def _invoices() -> tuple[str, Sequence[str], list[list[Cell]]]:
    today = today_here()
    found = list_invoices(actor(), chosen_filter(InvoiceFilter(year=today.year)), on=today)
    return f"dues-{today}", INVOICE_HEAD, [_invoice(row) for row in found]


def _items() -> tuple[str, Sequence[str], list[list[Cell]]]:
    today = today_here()
    rows: list[list[Cell]] = [
        [
            row.member.code,
            row.member.name,
            row.invoice.number,
            row.invoice.text,
            row.instalment.position,
            row.due_on,
            _amount(row.instalment.amount_minor, row.invoice.currency),
            _amount(row.open_minor, row.invoice.currency),
            max(0, (today - row.due_on).days),
            row.invoice.currency,
        ]
        for row in list_open_items(today)
    ]
    return f"open-items-{today}", ITEM_HEAD, rows


def _csv(name: str, head: Sequence[str], rows: list[list[Cell]]) -> Response:
    return send(f"{name}.csv", CSV, csv_file(head, rows))


def _xlsx(name: str, head: Sequence[str], rows: list[list[Cell]]) -> Response:
    return send(f"{name}.xlsx", XLSX, xlsx_file(name, head, rows))


@bp.get("/export.csv")
@allow(rules.may_read_ledger)
def export() -> Response:
    """The ledger's list as CSV."""
    return _csv(*_invoices())


@bp.get("/export.xlsx")
@allow(rules.may_read_ledger)
def export_xlsx() -> Response:
    """The same as a workbook."""
    return _xlsx(*_invoices())


@bp.get("/open-items.csv")
@allow(rules.may_read_ledger)
def open_items() -> Response:
    """What is open today, an instalment a line, as CSV."""
    return _csv(*_items())


@bp.get("/open-items.xlsx")
@allow(rules.may_read_ledger)
def open_items_xlsx() -> Response:
    """The same as a workbook."""
    return _xlsx(*_items())
