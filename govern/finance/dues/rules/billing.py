"""What a new invoice asks for and when, and what a correction keeps of the old one. Pure; minor units."""

from collections import Counter
from dataclasses import dataclass, replace
from datetime import date, timedelta
from fractions import Fraction

from govern import tariffs as engine
from govern.finance.dues.rules.assessment import Computation
from govern.finance.dues.rules.standing import DAYS_TO_PAY
from govern.finance.invoices.rules.claims import DUES, InvoiceDraft, Parts, parts_left
from govern.finance.invoices.rules.tax import MemberTax, tax_on
from govern.finance.ledger.rules.booking_texts import compose_text
from govern.kernel.canonical import digest
from govern.kernel.messages import gettext as _
from govern.tariffs.rounding import apportion

AMOUNTS_CHANGED = _("The amounts or dates have changed since you saw them. Check them, then try again.")


@dataclass(frozen=True, slots=True)
class Bill:
    """An invoice before it is issued. A preview shows this, and exactly this is then issued."""

    draft: InvoiceDraft
    parts: Parts
    discount_change_minor: int = 0
    """Of a replacement: by how much it changes the discount that has been credited."""

    def left_after(self, paid_minor: int) -> Parts:
        return [(day, minor) for day, minor in parts_left(self.parts, paid_minor) if minor]

    @property
    def fingerprint(self) -> str:
        """What a form sends back, to prove that these amounts and days were seen."""
        return digest([self.draft.kind, self.draft.amount_minor, self.draft.tax_minor, list(self.parts)])


def draft_invoice(kind: str, member_id: int, year: int, computation: Computation, currency: str) -> InvoiceDraft:
    """Return the draft, without tax, of an invoice for dues or for a joining fee."""
    return InvoiceDraft(
        member_id=member_id,
        kind=kind,
        fiscal_year=year,
        text=compose_text("dues" if kind == DUES else "joining_fee", year=year),
        currency=currency,
        amount_minor=computation.amount_minor,
        lines=computation.lines,
    )


def with_tax(draft: InvoiceDraft, tax: MemberTax) -> InvoiceDraft:
    tax_minor = tax_on(draft.amount_minor, tax.rate)
    gross_minor = draft.amount_minor + tax_minor
    return replace(draft, amount_minor=gross_minor, tax_minor=tax_minor, tax_rate=tax.rate, tax_exemption=tax.exemption)


def bill_in_one_part(draft: InvoiceDraft, issued_on: date) -> Bill:
    return Bill(draft, [(time_to_pay(issued_on), draft.amount_minor)])


def bill_by_tariff(draft: InvoiceDraft, document: engine.Tariff, due_on: date, issued_on: date) -> Bill:
    """Give dues the tariff's instalments and its discounts for paying early. ``due_on``: if it has no instalments."""
    if draft.kind != DUES:
        return bill_in_one_part(draft, issued_on)
    year = draft.fiscal_year
    parts = engine.instalments_of(document, draft.amount_minor, year) or [(due_on, draft.amount_minor)]
    offers = engine.offers_of(document, draft.amount_minor, year, issued_on)
    return Bill(replace(draft, offers=offers), not_before(parts, time_to_pay(issued_on)))


def time_to_pay(issued_on: date) -> date:
    """Return the first day on which something that is asked for on ``issued_on`` may fall due."""
    return issued_on + timedelta(days=DAYS_TO_PAY)


def not_before(parts: Parts, first_day: date) -> Parts:
    """Let all that would be due sooner fall due together on ``first_day``, and leave out empty parts."""
    by_day = Counter[date]()
    for day, minor in parts:
        by_day[max(day, first_day)] += minor
    return sorted((day, minor) for day, minor in by_day.items() if minor)


def corrected_parts(parts: Parts, amount_minor: int, today: date, *, earned_minor: int = 0) -> Parts:
    """Return the instalments of an invoice whose amount changes. Nothing becomes overdue that was not.

    A decrease lowers each in proportion. An increase is spread in the same way, but gets time to pay. ``earned_minor``:
    a discount for paying early, which is credited again only with the increase, and so has to wait with it.
    """
    old_minor = sum(minor for _day, minor in parts)
    if amount_minor <= old_minor:
        return _in_proportion(parts, amount_minor)
    kept_minor = old_minor - earned_minor
    increase = not_before(_in_proportion(parts, amount_minor - kept_minor), time_to_pay(today))
    return not_before([*_in_proportion(parts, kept_minor), *increase], date.min)


def _in_proportion(parts: Parts, amount_minor: int) -> Parts:
    shares = apportion(amount_minor, [Fraction(minor) for _day, minor in parts])
    return [(day, share) for (day, _minor), share in zip(parts, shares, strict=True) if share]


def corrected_offers(offers: Parts, by_tariff: Parts, growth: Fraction) -> Parts:
    """Keep the days of an invoice's discounts. Each is what the tariff now gives, or else grows as the invoice does."""
    amounts = dict(by_tariff)
    corrected = [(day, amounts.get(day, int(minor * growth))) for day, minor in offers]
    return [(day, minor) for day, minor in corrected if minor]
