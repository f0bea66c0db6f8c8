"""The invoices that could replace a wrong one. The preview and the correction both ask here."""

from dataclasses import dataclass, field, replace
from datetime import date
from enum import StrEnum
from fractions import Fraction
from functools import partial

from sqlalchemy import select

from govern import tariffs as engine
from govern.extensions import db
from govern.finance.dues.models import OpenItem
from govern.finance.dues.queries.accounts import has_waiting_plan, open_on
from govern.finance.dues.queries.calculating import due_day_of, recalculate
from govern.finance.dues.queries.differences import Difference, compare_invoices
from govern.finance.dues.queries.discounts import find_earned_offer
from govern.finance.dues.queries.invoices import asks_refund_back, sum_movements
from govern.finance.dues.queries.tariffs import engine_of, find_assessment, find_running
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.assessment import Assessed
from govern.finance.dues.rules.billing import (
    Bill,
    YearTerms,
    corrected_offers,
    corrected_parts,
    corrected_periods,
    less_credited,
    plan_bill,
)
from govern.finance.invoices.models import Invoice, Replacement
from govern.finance.invoices.queries.invoices import is_cancelled, list_current_instalments, list_offers, remainder_of
from govern.finance.invoices.queries.papers import parties_of
from govern.finance.invoices.queries.taxes import tax_of
from govern.finance.invoices.rules.claims import CHARGE, DUES, JOINING, InvoiceDraft, Line, lines_of
from govern.finance.invoices.rules.tax import MemberTax
from govern.finance.ledger.rules.booking_texts import restore_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _


class Basis(StrEnum):
    """Where a replacement's amount comes from: the old invoice, or the tariff with the old tax or with today's."""

    SAME = "same"
    TARIFF = "tariff"
    NEW_TAX = "new_tax"


@dataclass(slots=True)
class Replacements:
    """The ``bills`` to choose from. ``faults`` say why the amount cannot be calculated again."""

    bills: dict[Basis, Bill] = field(default_factory=dict)
    difference: Difference | None = None
    dues: Assessed | None = None
    faults: list[str] = field(default_factory=list)


def check_correctable(invoice: Invoice) -> None:
    """Refuse an invoice that cannot be replaced, and say what to do instead."""
    number = invoice.number
    if invoice.kind not in (DUES, JOINING, CHARGE) or (invoice.kind == CHARGE and asks_refund_back(invoice)):
        raise RuleBrokenError(_("Only an invoice for dues, a joining fee or a charge can be corrected."))
    if is_cancelled(invoice):
        later = select(Invoice.number).filter_by(
            member_id=invoice.member_id, fiscal_year=invoice.fiscal_year, kind=invoice.kind
        )
        newest = db.session.scalar(later.order_by(Invoice.id.desc()).limit(1))
        if invoice.kind == CHARGE:
            raise RuleBrokenError(_("Invoice %(number)s has already been cancelled.", number=number))
        if newest != number:
            raise RuleBrokenError(_("Invoice %(number)s has been replaced by %(other)s.", number=number, other=newest))
    elif sum_movements(invoice, MovementKind.WRITE_OFF):
        raise RuleBrokenError(
            _(
                "An amount has been written off on invoice %(number)s. "
                "Reverse the write-off on the member's statement first.",
                number=number,
            )
        )
    elif has_waiting_plan(invoice):
        raise RuleBrokenError(
            _(
                "A payment plan for invoice %(number)s is waiting for approval. Approve or refuse it first.",
                number=number,
            )
        )


def plan_replacements(invoice: Invoice, on: date) -> Replacements:
    """Return the different invoices that could replace this one on a day."""
    found = Replacements()
    unchanged = None
    if not is_cancelled(invoice):
        unchanged = _same_again(invoice)
        found.bills[Basis.SAME] = unchanged
    year = invoice.fiscal_year
    assessment = find_assessment(invoice.member_id, year)
    tariff, text = find_running(year)
    if invoice.kind == CHARGE or assessment is None or tariff is None:
        return found

    document = engine_of(tariff, text)
    calculation = recalculate(document, [assessment], year)
    try:
        computation = calculation.of(invoice.member_id, invoice.kind)
    except InputError as error:
        found.faults = error.faults
        return found
    due_on = due_day_of(tariff, document, year)
    (found.difference,) = compare_invoices(calculation, due_on, Invoice.id == invoice.id)
    found.dues = calculation.dues[invoice.member_id]
    terms = YearTerms(document, year, due_on)
    plan = partial(plan_bill, terms, invoice.member_id, invoice.kind, computation)
    tax_today = tax_of(invoice.member_id, on)
    if unchanged is None:
        # The member was told that it owes nothing, so it gets the time to pay of a new invoice.
        found.bills[Basis.TARIFF] = plan(tax=tax_today, issued_on=on)
        return found

    if found.difference.is_due_too_early:
        unchanged = unchanged.due_from(due_on)
    tax_then = MemberTax(rate=invoice.tax_rate, exemption=unchanged.draft.tax_exemption)
    taxes = {Basis.TARIFF: tax_then}
    if tax_today != tax_then:
        taxes[Basis.NEW_TAX] = tax_today
    for basis, tax in taxes.items():
        # The old bill has given the time to pay, so this one is planned with the tariff's own due days.
        by_tariff = plan(tax=tax, issued_on=date.min)
        if document.is_yearly or invoice.kind != DUES:
            bill = _with_amount(invoice, unchanged, by_tariff.draft, document, on)
        else:
            by_tariff = less_credited(by_tariff, found.difference.kept_credit_minor)
            bill = corrected_periods(unchanged, by_tariff, on)
        if not any(_say_the_same(bill, other) for other in found.bills.values()):
            found.bills[basis] = bill
    return found


def _say_the_same(bill: Bill, other: Bill) -> bool:
    charged = [line for line in bill.draft.lines if line.minor]
    return bill.fingerprint == other.fingerprint and charged == [line for line in other.draft.lines if line.minor]


def _same_again(invoice: Invoice) -> Bill:
    """Return an invoice for what this one asks after its credit notes, on the same days."""
    remainder = remainder_of(invoice)
    credited_minor = invoice.amount_minor - remainder.amount_minor
    lines = lines_of(invoice.computation)
    credited_net_minor = credited_minor - (invoice.tax_minor - remainder.tax_minor)
    if credited_minor:
        lines.append(Line(_("Already credited"), -credited_net_minor))
    if earlier := db.session.get(Replacement, invoice.id):
        credited_net_minor += earlier.credited_minor
    instalments = list_current_instalments(invoice)
    draft = InvoiceDraft(
        member_id=invoice.member_id,
        kind=invoice.kind,
        fiscal_year=invoice.fiscal_year,
        text=restore_text(invoice.text, invoice.text_wording),
        currency=invoice.currency,
        amount_minor=remainder.amount_minor,
        lines=lines,
        offers=list_offers([invoice.id])[invoice.id],
        tax_minor=remainder.tax_minor,
        tax_rate=invoice.tax_rate,
        tax_exemption=parties_of([invoice])[invoice.id].tax_exemption,
        credited_minor=credited_net_minor,
        periods=[part.period for part in instalments if part.period],
    )
    parts = [(part.due_on, part.amount_minor) for part in instalments]
    return Bill(draft, parts).less_first(credited_minor)


def _with_amount(invoice: Invoice, old: Bill, draft: InvoiceDraft, document: engine.Tariff, on: date) -> Bill:
    """Give a new amount the due days and the discounts of the old invoice."""
    by_tariff = engine.offers_of(document, draft.amount_minor, draft.fiscal_year, invoice.issued_on)
    growth = Fraction(draft.amount_minor, old.draft.amount_minor)
    offers = corrected_offers(old.draft.offers, by_tariff, growth)
    earned = find_earned_offer(invoice) if old.draft.offers else None
    if earned is None:
        return Bill(replace(draft, offers=offers), corrected_parts(old.parts, draft.amount_minor, on))
    discount_minor = dict(offers).get(earned.until_on, 0)
    parts = corrected_parts(old.parts, draft.amount_minor, on, earned_minor=earned.minor)
    if growth <= 1:
        return Bill(replace(draft, offers=offers), parts, discount_minor - earned.minor)
    # The member paid in time all that it was asked for. It keeps the discount if it pays the increase when that is due.
    last_due_on, _minor = parts[-1]
    return Bill(replace(draft, offers=[(last_due_on, discount_minor)]), parts, -earned.minor)


def sum_open(invoice: Invoice, on: date) -> int:
    statement = select(OpenItem.open_minor).where(OpenItem.invoice_id == invoice.id, open_on(on))
    return sum(db.session.scalars(statement))
