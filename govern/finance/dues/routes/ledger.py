"""The dues ledger with its exports, receivables and totals; a member's own dues."""

from collections.abc import Sequence
from datetime import date
from decimal import Decimal

from flask import request
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.finance.dues import signals
from govern.finance.dues.forms.payments import MarkForm
from govern.finance.dues.queries.accounts import list_open_items, standing_of
from govern.finance.dues.queries.asking import ask_account
from govern.finance.dues.queries.invoices import (
    InvoiceFilter,
    InvoiceRow,
    list_invoices,
    list_invoices_of,
    list_payments,
    with_expected,
)
from govern.finance.dues.queries.month_paid import is_left_out, list_month_paid
from govern.finance.dues.queries.receipts import list_receipts
from govern.finance.dues.queries.receivables import by_band, list_receivables
from govern.finance.dues.queries.reductions import list_forgiven_alone
from govern.finance.dues.queries.tariffs import find_share
from govern.finance.dues.queries.totals import as_read_by, list_year_totals, open_figures, year_figures
from govern.finance.dues.queries.years import list_fiscal_years
from govern.finance.dues.routes.blueprint import bp
from govern.finance.dues.routes.marking import day_received, list_arguments
from govern.finance.dues.rules.access import may_manage_dues, may_read_ledger, may_read_own_dues, may_read_totals
from govern.finance.dues.rules.declarations import may_approve_relief, may_declare_units
from govern.finance.dues.rules.reductions import CAUSE_NAMES
from govern.finance.dues.rules.standing import MOVED, days_late
from govern.finance.invoices.queries.accountant import ACCOUNTANT_HEAD, list_accountant_cells
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.finance.invoices.queries.papers import tax_name_of
from govern.finance.invoices.rules.claims import lines_of
from govern.finance.invoices.rules.tax import rate_text
from govern.finance.ledger.routes.exports import Table, amount_cell
from govern.finance.ledger.routes.spans import day_of
from govern.finance.ledger.rules.access import may_read_books
from govern.people.members.queries.categories import list_categories
from govern.people.members.queries.register import get_card
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send, send_table
from govern.services.files.rules.uploads import CSV
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.paging import PAGE_SIZE, cut, read_cursor
from govern.web.sheets import XLSX, Cell, csv_file, xlsx_file


def chosen_filter(usual: InvoiceFilter) -> InvoiceFilter:
    """What the address asks for; ``usual``: what a bare one asks for."""
    if not request.args:
        return usual
    wanted = request.args.get("year", "")
    return InvoiceFilter(
        view=request.args.get("show", ""),
        year=int(wanted) if wanted.isascii() and wanted.isdigit() else None,
        text=request.args.get("q", "").strip(),
        category=request.args.get("category", ""),
    )


@bp.get("/")
@allow(may_read_ledger)
def index() -> Response:
    """What is open, the oldest due day first, or the invoices of a year, with the figures."""
    today = today_here()
    chosen = chosen_filter(InvoiceFilter("open"))
    # The address names the row after or before which this page of the list begins.
    side = "after" if "after" in request.args else "before"
    cursor = read_cursor(side, int, date.fromisoformat, between="_")
    backwards = side == "after" and cursor is not None
    rows = list_invoices(actor(), chosen, on=today, cursor=cursor, backwards=backwards, limit=PAGE_SIZE + 1)
    received_on = day_received()
    rows = with_expected(rows, received_on)
    month_paid = list_month_paid([row.id for row in rows if row.expected], received_on)
    return page(
        "dues/index.html",
        fragment="list",
        found=cut(rows, backwards=backwards, key="cursor"),
        month_paid=month_paid,
        apart_ids={row.id for row in rows if is_left_out(row.expected, month_paid.get(row.id))},
        chosen=chosen,
        marking=_mark_form(received_on) if rows and may_manage_dues(actor()) else None,
        kept=list_arguments(),
        selects_all=request.args.get("select") == "all",
        ticked=request.args.getlist("invoice", type=int),
        received_on=received_on,
        approves=may_approve_relief(actor()),
        today=today,
        figures=open_figures(today),
        of_year=year_figures(chosen.year, today) if chosen.year else None,
        years=list_fiscal_years(),
        categories=list_categories(),
        more=[link for link in signals.dues_links.send() if link],
        currency=get_cluster().currency,
        manages=may_manage_dues(actor()),
    )


def _mark_form(received_on: date) -> MarkForm:
    """Return the form above the list, with what the address has kept of an earlier press."""
    form = MarkForm(received_on=received_on, receipt="receipt" in request.args)
    form.account.data = request.args.get("account", form.account.data)
    return form


@bp.get("/mine")
@allow(may_read_own_dues)
def mine() -> Response:
    """What our organisation owes and why, its invoices, its payments, its standing and the way out."""
    today = today_here()
    # This is also set for a member that has left. The access rule makes sure of it, so it is never 0.
    member_id = actor().pays_for or 0
    share = find_share(member_id, today.year)
    standing = standing_of(member_id, today)
    invoices = list_invoices_of(actor(), member_id)
    invoice = find_live_invoice(member_id, today.year)
    lines = []
    if invoice:
        # A corrected tariff changes the assessment at once, but the member owes what its invoice says.
        lines = lines_of(invoice.computation)
    elif share:
        lines = lines_of(share.assessment.computation)
    return page(
        "dues/mine.html",
        card=get_card(member_id),
        today=today,
        standing=standing,
        invoices=invoices,
        payment=ask_account(member_id, today).payment,
        payments=list_payments(actor(), member_id),
        share=share,
        invoice=invoice,
        tax_name=tax_name_of(invoice) if invoice else "",
        merged=standing is MOVED,
        lines=lines,
        currency=get_cluster().currency,
        declares=may_declare_units(actor()),
        left=actor().left_id is not None,
    )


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
    "credited",
    "written off",
    "net",
    "tax",
    "tax rate",
)
ITEM_HEAD = ("member", "name", "invoice", "text", "part", "due", "amount", "open", "days late", "currency")


def _invoice(row: InvoiceRow) -> list[Cell]:
    """Return an invoice as a row of the exported list, in the order of ``INVOICE_HEAD``."""
    amounts = (amount_cell(minor, row.currency) for minor in (row.amount_minor, row.paid_minor, row.open_minor))
    texts = (row.number, row.member_code, row.member_name, row.category_name, row.text)
    # A cancelled invoice asks for nothing, so nothing of it counts as credited or written off.
    lowered = (
        amount_cell(minor if row.live else 0, row.currency) for minor in (row.credited_minor, row.written_off_minor)
    )
    net = amount_cell(row.amount_minor - row.tax_minor, row.currency)
    tax = amount_cell(row.tax_minor, row.currency)
    rate = Decimal(rate_text(row.tax_rate))
    return [*texts, row.known_date or "", row.due_on, *amounts, row.currency, row.state.value, *lowered, net, tax, rate]


def _invoices() -> Table:
    today = today_here()
    found = list_invoices(actor(), chosen_filter(InvoiceFilter(year=today.year)), on=today)
    for_accountant = list_accountant_cells([row.id for row in found])
    rows = [[*_invoice(row), *for_accountant[row.id]] for row in found]
    return f"dues-{today}", (*INVOICE_HEAD, *ACCOUNTANT_HEAD), rows


def _items() -> Table:
    """Return file name, headings and rows for the export of all instalments that are open today."""
    today = today_here()
    rows: list[list[Cell]] = [
        [
            row.member.code,
            row.member.name,
            row.invoice.number,
            row.invoice.text,
            row.instalment.position,
            row.due_on,
            amount_cell(row.instalment.amount_minor, row.invoice.currency),
            amount_cell(row.open_minor, row.invoice.currency),
            days_late(row.due_on, row.to_pay_minor, today),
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
@allow(may_read_ledger)
def export() -> Response:
    return _csv(*_invoices())


@bp.get("/export.xlsx")
@allow(may_read_ledger)
def export_xlsx() -> Response:
    return _xlsx(*_invoices())


@bp.get("/open-items.csv")
@allow(may_read_ledger)
def open_items() -> Response:
    return _csv(*_items())


@bp.get("/open-items.xlsx")
@allow(may_read_ledger)
def open_items_xlsx() -> Response:
    return _xlsx(*_items())


@bp.get("/payments/file")
@allow(may_read_ledger)
def payments_file() -> Response:
    """Export all payments and what was deducted from them, as CSV or as a workbook (``?file=xlsx``)."""
    currency = get_cluster().currency
    head = ("date", "member", "name", "kind", "amount", "currency", "bill", "reference", "billed to", "tax number")
    rows: list[list[Cell]] = []
    for row in list_receipts():
        amount = amount_cell(row.minor, currency)
        member = row.member
        payer = [row.billed_to, row.tax_number]
        rows.append([row.on, member.code, member.name, row.kind, amount, currency, row.number, row.reference, *payer])
    return send_table(f"payments-{today_here()}", head, rows)


HEAD = ("member", "name", "not due", "1-30 days", "31-60 days", "61-90 days", "over 90 days", "total", "currency")


@bp.get("/receivables")
@allow(may_read_ledger)
def receivables() -> Response:
    """Show what each member owed on the day in the address, by how late it was."""
    on = day_of("on", today_here())
    rows = list_receivables(on)
    return page("dues/receivables.html", rows=rows, bands=by_band(rows), on=on, currency=get_cluster().currency)


@bp.get("/receivables/file")
@allow(may_read_ledger)
def receivables_file() -> Response:
    """The same as CSV, or as a workbook (``?file=xlsx``)."""
    on = day_of("on", today_here())
    rows: list[list[Cell]] = [
        [row.code, row.name, *(amount_cell(minor, row.currency) for minor in (*row.bands, row.total)), row.currency]
        for row in list_receivables(on)
    ]
    return send_table(f"receivables-{on}", HEAD, rows)


def _list_accounts_years() -> list[int]:
    """Return the years whose accounts the summary offers, since the menu may hide the books: this one and the last."""
    if not may_read_books(actor()):
        return []
    this_year = today_here().year
    if any(year < this_year for year in list_fiscal_years()):
        return [this_year, this_year - 1]
    return [this_year]


@bp.get("/totals")
@allow(may_read_totals)
def totals() -> Response:
    """Show the dues of each year as sums over all members.

    Whoever may not read the ledger gets last month's figures, and no sum over fewer than ``fewest`` members.
    """
    on, fewest = as_read_by(actor(), today_here())
    accounts_years = _list_accounts_years()
    return page(
        "dues/totals.html",
        accounts_years=accounts_years,
        forgiven_alone={year: list_forgiven_alone(year) for year in accounts_years},
        causes=CAUSE_NAMES,
        years=list_year_totals(on, fewest),
        on=on,
        fewest=fewest,
        currency=current_user.cluster.currency,
    )
