"""Which invoices ask for something else than the tariff and today's figures give."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import ColumnElement, func, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.dues.models import AccountMovement, Assessment, KeptInvoice
from govern.finance.dues.queries.calculating import (
    NO_MEMBER,
    Calculation,
    due_day_of,
    is_closed_year,
    list_assessed,
    recalculate,
)
from govern.finance.dues.queries.grid import Cell, list_missing
from govern.finance.dues.queries.tariffs import (
    engine_of,
    find_running,
    is_by_periods,
    list_assessments,
    reliefs_of_year,
    tariff_of_year,
)
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.assessment import Computation
from govern.finance.invoices.models import Instalment, Invoice, Replacement
from govern.finance.invoices.queries.invoices import list_billed, never_cancelled
from govern.finance.invoices.rules.claims import DUES, JOINING
from govern.kernel.errors import InputError
from govern.people.members.models import Member


@dataclass(frozen=True, slots=True)
class Difference:
    """An invoice beside what it would be now. All amounts are without tax.

    ``billed_minor`` is after ``credited_minor``, the credit notes for a part of it or of the invoice that it replaced.
    ``due_on``: the tariff's first due day. ``is_due_too_early``: the invoice fell due before that.
    """

    invoice: Invoice
    name: str
    billed_minor: int
    credited_minor: int
    computation: Computation
    due_on: date
    is_due_too_early: bool
    is_cancelled: bool
    is_kept: bool
    has_write_off: bool
    is_by_periods: bool

    @property
    def kept_credit_minor(self) -> int:
        """How much of the credit notes a correction carries over: a month that was forgiven stays forgiven.

        A yearly bill loses them, and so does one that they have brought to the right amount already.
        """
        if not self.is_by_periods or self.is_cancelled or self.computation.amount_minor == self.billed_minor:
            return 0
        return min(self.credited_minor, self.computation.amount_minor)

    @property
    def corrected_minor(self) -> int:
        return self.computation.amount_minor - self.kept_credit_minor

    @property
    def has_other_amount(self) -> bool:
        # A credit note either put the amount right already, or was granted on top of the right amount.
        return self.computation.amount_minor not in (self.billed_minor, self.billed_minor + self.credited_minor)

    def is_open(self, *, is_tariff_corrected: bool) -> bool:
        """Whether the secretariat has yet to correct the invoice, or to say that it stays."""
        if self.is_kept:
            return False
        if self.is_cancelled:
            # It may have been cancelled only because the tariff was wrong, even if its own amount was right.
            return (self.has_other_amount or is_tariff_corrected) and self.computation.amount_minor > 0
        return self.has_other_amount or self.is_due_too_early

    @property
    def has_left(self) -> bool:
        return self.computation is NO_MEMBER

    @property
    def is_plain(self) -> bool:
        """Whether to propose correcting it. A credit note may have been a favour, and a leaver may still be liable."""
        return not (self.is_cancelled or self.credited_minor or self.has_left or self.has_write_off)

    @property
    def fingerprint(self) -> str:
        return (
            f"{self.invoice.id}:{self.billed_minor}:{self.computation.amount_minor}:{self.due_on}:{self.is_cancelled:d}"
        )


def list_differences(year: int, assessments: Sequence[Assessment] | None = None) -> list[Difference]:
    """Return the open differences of a year whose books are not closed, by member code."""
    if assessments is None:
        assessments = list_assessments(year)
    if not assessments or is_closed_year(year):
        return []
    tariff, text = find_running(year)
    if tariff is None:
        return []
    calculation = recalculate(engine_of(tariff, text), assessments, year)
    compared = compare_invoices(calculation, due_day_of(tariff, calculation.document, year), _is_newest())
    return [difference for difference in compared if difference.is_open(is_tariff_corrected=tariff.version > 1)]


def list_lacking(year: int) -> list[Cell]:
    """Return the figures that invoiced members lack for their periods, as after a change of category."""
    if not is_by_periods(year) or is_closed_year(year):
        return []
    billed = list_billed(year)
    payers = list_assessed([stored for stored in list_assessments(year) if stored.member_id in billed], year)
    return list_missing(engine_of(tariff_of_year(year)), payers, year, reliefs_of_year(year))


def _is_newest() -> ColumnElement[bool]:
    later = aliased(Invoice)
    newest = select(func.max(later.id)).group_by(later.member_id, later.fiscal_year, later.kind)
    return Invoice.id.in_(newest)


def compare_invoices(calculation: Calculation, due_on: date, which: ColumnElement[bool]) -> list[Difference]:
    """Put these invoices for dues and joining fees beside the calculation, leaving out those that it does not cover."""
    note = aliased(Invoice)
    credited = select(func.sum(note.tax_minor - note.amount_minor)).where(note.corrects_id == Invoice.id)
    # A payment plan has days of its own, which two people agreed.
    first_due = select(func.min(Instalment.due_on)).where(
        Instalment.invoice_id == Invoice.id, Instalment.plan == 1, Instalment.replaced_on.is_(None)
    )
    written_off = select(func.sum(AccountMovement.amount_minor)).where(
        AccountMovement.invoice_id == Invoice.id, AccountMovement.kind == MovementKind.WRITE_OFF
    )
    statement = (
        select(
            Invoice,
            KeptInvoice,
            Member.name,
            func.coalesce(credited.scalar_subquery(), 0).label("credited"),
            func.coalesce(Replacement.credited_minor, 0).label("credited_earlier"),
            first_due.scalar_subquery().label("first_due"),
            written_off.scalar_subquery().label("written_off"),
            never_cancelled().label("is_live"),
        )
        .join_from(Invoice, Member, Member.id == Invoice.member_id)
        .outerjoin(KeptInvoice, KeptInvoice.invoice_id == Invoice.id)
        .outerjoin(Replacement, Replacement.invoice_id == Invoice.id)
        .where(Invoice.fiscal_year == calculation.year, Invoice.kind.in_((DUES, JOINING)), which)
        .order_by(Member.code, Invoice.id)
    )
    compared = []
    for row in db.session.execute(statement):
        invoice = row.Invoice
        try:
            computation = calculation.of(invoice.member_id, invoice.kind)
        except InputError:
            continue
        kept = row.KeptInvoice
        difference = Difference(
            invoice=invoice,
            name=row.name,
            billed_minor=invoice.amount_minor - invoice.tax_minor - int(row.credited),
            credited_minor=int(row.credited) + row.credited_earlier,
            computation=computation,
            due_on=due_on,
            is_due_too_early=invoice.kind == DUES and row.first_due is not None and row.first_due < due_on,
            has_write_off=bool(row.written_off),
            is_by_periods=invoice.kind == DUES and not calculation.document.is_yearly,
            is_cancelled=not row.is_live,
            is_kept=kept is not None and (kept.calculated_minor, kept.due_on) == (computation.amount_minor, due_on),
        )
        compared.append(difference)
    return compared
