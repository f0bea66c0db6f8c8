"""The first invoices of a new member, before they are issued."""

from dataclasses import dataclass, replace
from datetime import date

from govern.finance.dues.models import Tariff
from govern.finance.dues.queries.calculating import calculate, due_day_of
from govern.finance.dues.queries.tariffs import engine_of, find_payer, reliefs_of_year, tariff_of_year
from govern.finance.dues.queries.unbilled import list_billed_earlier
from govern.finance.dues.queries.years import Missing, list_missing
from govern.finance.dues.rules.assessment import Assessed
from govern.finance.dues.rules.billing import Bill, bill_by_tariff, draft_invoice, with_tax
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.finance.invoices.queries.taxes import tax_of
from govern.finance.invoices.rules.claims import DUES, JOINING


@dataclass(frozen=True, slots=True)
class FirstBills:
    """``bills``: what is still to be issued. ``earlier``: the invoices that the member has for the year already."""

    tariff: Tariff
    dues: Assessed
    bills: list[Bill]
    earlier: list[Invoice]

    @property
    def fingerprint(self) -> str:
        return "-".join(str(bill.draft.amount_minor) for bill in self.bills) or "0"


def plan_first_bills(member_id: int, issued_on: date) -> FirstBills:
    """Return a new member's dues and joining fee; InputError when its data do not allow calculating them."""
    year = issued_on.year
    tariff = tariff_of_year(year)
    payer = find_payer(member_id, year)
    if not payer.joined_on:
        # The tariff needs a day of joining to know which part of the year is charged.
        payer = replace(payer, joined_on=issued_on)
    calculation = calculate(engine_of(tariff), [payer], year)
    tax = tax_of(member_id, issued_on)
    bills = []
    earlier = []
    for kind in (DUES, JOINING):
        computation = calculation.of(member_id, kind)
        # Its dues may have gone out with those of all members for the year, here or before Govern.
        was_billed_before = kind == DUES and member_id in list_billed_earlier(year)
        if invoice := find_live_invoice(member_id, year, kind):
            earlier.append(invoice)
        elif computation.amount_minor and not was_billed_before:
            draft = with_tax(draft_invoice(kind, member_id, year, computation, tariff.currency), tax)
            bills.append(
                bill_by_tariff(draft, calculation.document, due_day_of(tariff, calculation.document, year), issued_on)
            )
    return FirstBills(tariff, calculation.dues[member_id], bills, earlier)


def list_missing_of(member_id: int, year: int) -> list[Missing]:
    """Return the figures that one member's dues still need."""
    document = engine_of(tariff_of_year(year))
    return list_missing(document, [find_payer(member_id, year)], year, reliefs_of_year(year))
