"""The lists and documents of the books, year by year."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import extract, func, or_, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.banking.queries.sources import select_transactions
from govern.finance.banking.rules.access import may_read_bank
from govern.finance.dues.rules.access import may_read_ledger
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.numbers import NOT_UNDONE
from govern.finance.invoices.rules.claims import OPENING
from govern.finance.ledger.models import Entry, Leg
from govern.finance.ledger.queries.scans import scan_id_of_entry
from govern.full_export.queries.lists import in_both_formats
from govern.full_export.queries.stored_tables import sheet_of
from govern.full_export.rules.access import Scope
from govern.full_export.rules.contents import Download, Part, Sheet
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here

REPORTS = {
    "journal": _("Journal"),
    "trial": _("Trial balance"),
    "balance": _("Balance sheet"),
    "income": _("Income and expenditure"),
    "cash": _("Cash by fund"),
}


def list_years(scope: Scope) -> list[int]:
    """Return the years of the scope: those with an entry, an invoice or a budget."""
    if scope.year is not None:
        return [scope.year]
    years = _budget_years()
    for column in (extract("year", Entry.booked_on), extract("year", Invoice.issued_on), Invoice.fiscal_year):
        years.update(int(year) for year in db.session.scalars(select(column).distinct()))
    return sorted(years)


def _budget_years() -> set[int]:
    budget = db.metadata.tables.get("budget")
    if budget is None:
        return set()
    return set(db.session.scalars(select(budget.c.year)))


def list_year_tables(actor: Actor, year: int) -> Iterator[Part]:
    folder = f"books/{year}"
    first = date(year, 1, 1)
    last = date(year, 12, 31)
    for report, title in REPORTS.items():
        yield from in_both_formats(folder, title, "ledger.export", report_id=report, first=first, last=last, on=last)
    today = today_here()
    if first <= today:
        # On a day that is still to come, debts would be shown as later than they are.
        yield from in_both_formats(folder, _("Amounts owed by members"), "dues.receivables_file", on=min(last, today))
    for endpoint in ("dues.export", "dues.export_xlsx"):
        yield Download(folder, _("Invoices for the year, with amounts paid"), endpoint, {"year": year}, f"dues-{year}")
    if may_read_ledger(actor):
        yield _issued_in(year)
    if may_read_bank(actor):
        yield sheet_of(select_transactions(year), folder=folder, title=_("Bank transactions"), stem=f"bank-{year}")
    if year in _budget_years():
        yield from in_both_formats(folder, _("Budget"), "budgets.export", year=year)


def _issued_in(year: int) -> Sheet:
    """Return the sheet for a tax return, which goes by the day of issue and counts credit notes."""
    earlier = aliased(Invoice)
    statement = (
        select(
            Invoice.number,
            Invoice.issued_on,
            Invoice.kind,
            Member.code.label("member_code"),
            Member.name,
            Invoice.text,
            (Invoice.amount_minor - Invoice.tax_minor).label("net_minor"),
            Invoice.tax_minor,
            Invoice.tax_rate,
            Invoice.amount_minor,
            Invoice.currency,
            earlier.number.label("corrects"),
        )
        .join(Member, Member.id == Invoice.member_id)
        .outerjoin(earlier, earlier.id == func.coalesce(Invoice.cancels_id, Invoice.corrects_id))
        .where(extract("year", Invoice.issued_on) == year)
        # What was imported was issued, and taxed, in earlier books. The notes that undo an import are outside
        # our series, or have a ``dated_on``.
        .where(Invoice.kind != OPENING, Invoice.sequence > 0, Invoice.dated_on.is_(None))
        .order_by(Invoice.issued_on, Invoice.id)
    )
    title = _("Invoices and credit notes issued during the year")
    return sheet_of(statement, folder=f"books/{year}", title=title, stem=f"invoices-{year}")


def list_invoices(scope: Scope) -> Iterator[Download]:
    statement = select(Invoice.id, Invoice.number, Invoice.issued_on, Member.name, NOT_UNDONE.label("stands"))
    statement = statement.join(Member, Member.id == Invoice.member_id).order_by(Invoice.issued_on, Invoice.id)
    if scope.year is not None:
        # Dues are often billed in the December before. Such an invoice is in the lists of both years.
        is_issued_then = extract("year", Invoice.issued_on) == scope.year
        statement = statement.where(or_(is_issued_then, Invoice.fiscal_year == scope.year))
    for row in db.session.execute(statement):
        title = f"{row.number} {row.name}"
        if not row.stands:
            title = _("Void: %(invoice)s", invoice=title)
        yield Download(f"invoices/{row.issued_on.year}", title, "invoices.pdf", {"invoice_id": row.id})


def list_vouchers(year: int) -> Iterator[Download]:
    statement = (
        select(Entry.id, Entry.text)
        .where(scan_id_of_entry().is_not(None), extract("year", Entry.booked_on) == year)
        .order_by(Entry.id)
    )
    for entry in db.session.execute(statement):
        yield Download(f"attachments/entry/{entry.id}", entry.text, "ledger.document", {"entry_id": entry.id})


def list_use_statements(year: int) -> Iterator[Download]:
    """Yield the statements that told a department what became of its money in a year, even if they end after it."""
    table = db.metadata.tables.get("use_statement")
    if table is None:
        return
    told = db.metadata.tables["use_statement_booking"]
    with_costs = select(told.c.statement_id).join(Leg, Leg.id == told.c.leg_id).join(Entry)
    with_costs = with_costs.where(extract("year", Entry.booked_on) == year)
    statement = select(table.c.id, table.c.department_id, table.c.to_on, table.c.id.in_(with_costs).label("has_costs"))
    reached: dict[int, date] = {}
    for row in db.session.execute(statement.order_by(table.c.id)):
        before = reached.get(row.department_id, date.min)
        reached[row.department_id] = row.to_on
        has_rest_of_year = date(year, 1, 1) <= before < date(year, 12, 31)
        if row.to_on.year == year or row.has_costs or has_rest_of_year:
            title = _("Statement for a government department, up to %(day)s", day=row.to_on)
            yield Download(f"books/{year}", title, "budgets.statement_pdf", {"statement_id": row.id})
