"""What a new invoice asks for and when, and what a correction keeps of the old one. Pure; minor units."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date, timedelta
from fractions import Fraction

from govern import tariffs as engine
from govern.finance.dues.rules.assessment import Computation
from govern.finance.dues.rules.periods import PeriodPart, correct_period_parts, earliest_due_day, merge_parts
from govern.finance.dues.rules.standing import DAYS_TO_PAY
from govern.finance.invoices.rules.claims import DUES, InvoiceDraft, Line, Parts, parts_left, sum_by_day
from govern.finance.invoices.rules.tax import MemberTax, tax_in, tax_on
from govern.finance.ledger.rules.booking_texts import compose_text
from govern.kernel.canonical import digest
from govern.kernel.messages import gettext as _
from govern.kernel.periods import Period
from govern.tariffs.rounding import apportion

AMOUNTS_CHANGED = _("The amounts or dates have changed since you last viewed them. Check them, then try again.")


@dataclass(frozen=True, slots=True)
class Bill:
    """An invoice before it is issued. A preview shows this, and exactly this is then issued."""

    draft: InvoiceDraft
    parts: Parts
    discount_change_minor: int = 0
    """Of a replacement: by how much it changes the discount that has been credited."""

    def left_after(self, paid_minor: int) -> Parts:
        return sum_by_day(parts_left(self.parts, paid_minor))

    @property
    def period_parts(self) -> list[PeriodPart]:
        """Its instalments with their periods; none unless it is for months, quarters or half-years."""
        if not self.draft.periods:
            return []
        pairs = zip(self.parts, self.draft.periods, strict=True)
        return [PeriodPart(due_on, period, minor) for (due_on, minor), period in pairs]

    def with_parts(self, parts: Parts) -> Bill:
        """Return the same bill in instalments that are not for periods."""
        return replace(self, draft=replace(self.draft, periods=()), parts=parts)

    def with_period_parts(self, parts: Iterable[PeriodPart]) -> Bill:
        merged = merge_parts(parts)
        draft = replace(self.draft, periods=[part.period for part in merged])
        return replace(self, draft=draft, parts=[(part.due_on, part.minor) for part in merged])

    def less_first(self, minor: int) -> Bill:
        """Take so much off its first instalments."""
        if not self.draft.periods:
            return self.with_parts(self.left_after(minor))
        pairs = zip(self.period_parts, parts_left(self.parts, minor), strict=True)
        return self.with_period_parts(part._replace(minor=left) for part, (_day, left) in pairs)

    def due_from(self, first_day: date) -> Bill:
        """Let all that would be due sooner fall due on ``first_day``."""
        if not self.draft.periods:
            return self.with_parts(not_before(self.parts, first_day))
        return self.with_period_parts(part._replace(due_on=max(part.due_on, first_day)) for part in self.period_parts)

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
    return _with_tax_of(draft, tax, tax_on(draft.amount_minor, tax.rate))


def _with_tax_of(draft: InvoiceDraft, tax: MemberTax, tax_minor: int) -> InvoiceDraft:
    gross_minor = draft.amount_minor + tax_minor
    return replace(draft, amount_minor=gross_minor, tax_minor=tax_minor, tax_rate=tax.rate, tax_exemption=tax.exemption)


def bill_in_one_part(draft: InvoiceDraft, issued_on: date) -> Bill:
    return Bill(draft, [(time_to_pay(issued_on), draft.amount_minor)])


@dataclass(frozen=True, slots=True)
class YearTerms:
    """What the bills of a year go by. ``due_on``: when dues are due if the tariff's ``document`` names no day."""

    document: engine.Tariff
    year: int
    due_on: date


def plan_bill(  # noqa: PLR0913 - all that a bill depends on
    terms: YearTerms, member_id: int, kind: str, computation: Computation, *, tax: MemberTax, issued_on: date
) -> Bill:
    """Return the bill for a member's dues or its joining fee, with its tax, instalments and discounts."""
    document = terms.document
    year = terms.year
    draft = draft_invoice(kind, member_id, year, computation, document.currency)
    if kind != DUES:
        return bill_in_one_part(with_tax(draft, tax), issued_on)
    if not document.is_yearly:
        return _bill_for_periods(terms, draft, computation.prices, tax).due_from(earliest_due_day(issued_on))
    draft = with_tax(draft, tax)
    parts = engine.instalments_of(document, draft.amount_minor, year) or [(terms.due_on, draft.amount_minor)]
    draft = replace(draft, offers=engine.offers_of(document, draft.amount_minor, year, issued_on))
    return Bill(draft, not_before(parts, time_to_pay(issued_on)))


def _bill_for_periods(terms: YearTerms, draft: InvoiceDraft, prices: Mapping[int, int], tax: MemberTax) -> Bill:
    """Return a bill with one instalment for each period, due on the tariff's day in that period."""
    parts = []
    for number, net_minor in prices.items():
        due_on = engine.due_day_in(terms.document, terms.year, number)
        period = Period(*engine.days_of(terms.document, terms.year, [number]))
        # The tax is rounded for each period, so that a standing order for the same amount pays every one.
        parts.append(PeriodPart(due_on, period, net_minor + tax_on(net_minor, tax.rate)))
    tax_minor = sum(part.minor for part in parts) - draft.amount_minor
    if tax_minor != tax_on(draft.amount_minor, tax.rate):
        why = Line(_("Tax is rounded separately for each period."), None)
        draft = replace(draft, lines=[*draft.lines, why])
    return Bill(_with_tax_of(draft, tax, tax_minor), []).with_period_parts(parts)


def time_to_pay(issued_on: date) -> date:
    """Return the first day on which something that is asked for on ``issued_on`` may fall due."""
    return issued_on + timedelta(days=DAYS_TO_PAY)


def not_before(parts: Parts, first_day: date) -> Parts:
    """Let all that would be due sooner fall due together on ``first_day``, and leave out empty parts."""
    return sum_by_day([(max(day, first_day), minor) for day, minor in parts])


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
    return sum_by_day([*_in_proportion(parts, kept_minor), *increase])


def less_credited(bill: Bill, credited_minor: int) -> Bill:
    """Take earlier credit notes over so much, without tax, off a bill. As before, they settle its first instalments."""
    if not credited_minor:
        return bill
    draft = bill.draft
    net_minor = draft.amount_minor - draft.tax_minor
    credited_minor = min(credited_minor, net_minor)
    # In proportion, so that a credit of one whole period takes off exactly that period's tax.
    tax_minor = tax_in(credited_minor, net_minor, draft.tax_minor) if net_minor else 0
    gross_minor = credited_minor + tax_minor
    lowered = replace(
        draft,
        amount_minor=draft.amount_minor - gross_minor,
        tax_minor=draft.tax_minor - tax_minor,
        lines=[*draft.lines, Line(_("Already credited"), -credited_minor)],
        credited_minor=credited_minor,
    )
    return Bill(lowered, bill.parts).less_first(gross_minor)


def corrected_periods(old: Bill, by_tariff: Bill, today: date) -> Bill:
    """Return the replacement of an invoice for periods whose amount changes. Nothing becomes overdue that was not."""
    if not old.draft.periods:
        # A payment plan, or an invoice that was issued before instalments had periods.
        return by_tariff.with_parts(_corrected_by_day(old.parts, by_tariff.parts, today))
    return by_tariff.with_period_parts(correct_period_parts(old.period_parts, by_tariff.period_parts, today))


def _corrected_by_day(parts: Parts, by_tariff: Parts, today: date) -> Parts:
    """Return the new instalments where the old ones do not say what they are for.

    They become those ``by_tariff``, so that a leaver loses the last ones. But by no day is more asked than the old
    ``parts`` asked by then, except for an increase, which gets time to pay.
    """
    wanted = not_before(by_tariff, min(day for day, _minor in parts))
    days = sorted({day for day, _minor in [*parts, *wanted]})
    kept: list[tuple[date, int]] = []
    kept_minor = 0
    for day in days:
        due_by_then = min(_sum_due_by(parts, day), _sum_due_by(wanted, day))
        kept.append((day, due_by_then - kept_minor))
        kept_minor = due_by_then
    increase_minor = _sum_due_by(wanted, date.max) - kept_minor
    if not increase_minor:
        return sum_by_day(kept)
    asked_before = dict(parts)
    dearer = [(day, max(0, minor - asked_before.get(day, 0))) for day, minor in wanted]
    increase = not_before(_in_proportion(dearer, increase_minor), time_to_pay(today))
    return sum_by_day([*kept, *increase])


def _sum_due_by(parts: Parts, last_day: date) -> int:
    return sum(minor for day, minor in parts if day <= last_day)


def _in_proportion(parts: Parts, amount_minor: int) -> Parts:
    shares = apportion(amount_minor, [Fraction(minor) for _day, minor in parts])
    return [(day, share) for (day, _minor), share in zip(parts, shares, strict=True) if share]


def corrected_offers(offers: Parts, by_tariff: Parts, growth: Fraction) -> Parts:
    """Keep the days of an invoice's discounts. Each is what the tariff now gives, or else grows as the invoice does."""
    amounts = dict(by_tariff)
    corrected = [(day, amounts.get(day, int(minor * growth))) for day, minor in offers]
    return [(day, minor) for day, minor in corrected if minor]
