"""What a member is asked to pay today. Every page, email, payment code and link that asks for money reads it."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from typing import Protocol

from sqlalchemy import ColumnElement, exists, func, select, tuple_
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.dues import signals
from govern.finance.dues.models import EarlyDiscount, OpenItem, Payment
from govern.finance.dues.queries.accounts import open_on
from govern.finance.dues.rules.standing import Standing, sum_up
from govern.finance.invoices.models import EarlyOffer, Invoice
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules.claims import Parts
from govern.finance.invoices.rules.einvoice import DirectDebit
from govern.finance.invoices.rules.payment_codes import payment_address
from govern.finance.invoices.rules.references import reference_of
from govern.finance.invoices.rules.sender import Sender
from govern.kernel.periods import Period, join_periods
from govern.people.members.queries.mergers import list_heirs


@dataclass(frozen=True, slots=True)
class NextPayment:
    """The one transfer to make next. It names ``invoice``, the oldest that it pays.

    ``offer``: the discount that is taken off ``minor``, which holds until the offer's last day.
    ``debit``: the mandate with which the cluster will collect it, so that the member need not pay.
    """

    invoice: Invoice
    minor: int
    due_on: date
    is_late: bool
    covers_several: bool
    has_later_parts: bool
    """Whether some of what is late fell due after ``due_on``."""
    periods: Sequence[Period]
    sender: Sender
    offer: EarlyOffer | None = None
    debit: DirectDebit | None = None

    @property
    def reference(self) -> str:
        return reference_of(self.invoice.number)

    @property
    def link(self) -> str:
        """The payment link for this amount; "" where the cluster has none, or collects."""
        if self.debit is not None:
            return ""
        return payment_address(self.sender, self.reference, self.minor, self.invoice.currency)


@dataclass(frozen=True, slots=True)
class Expected:
    """The money that is expected next for an invoice: lists show it, and a tick or a new payment records it.

    ``periods``: what it is for, where its instalments say so.
    ``is_due``: it falls due by the end of this month, or is for a period that is over by then.
    ``is_paid_ahead``: an earlier instalment is settled, and the next falls due only after this month.
    ``is_collected``: a direct debit for some of the invoice is under way.
    """

    minor: int
    due_on: date
    periods: Sequence[Period]
    is_due: bool
    is_paid_ahead: bool
    is_collected: bool

    @property
    def fingerprint(self) -> str:
        """What a form sends back to prove what it showed. Each month has the same amount, so the day is part of it."""
        return f"{self.minor}:{self.due_on}"


class Billed(Protocol):
    """What is read of an invoice, or of its row in a list."""

    @property
    def id(self) -> int: ...
    @property
    def member_id(self) -> int: ...
    @property
    def issued_on(self) -> date: ...


@dataclass(frozen=True, slots=True)
class PaymentRequest:
    """What ``member_id`` is asked for, of its whole account or of one invoice.

    ``figures``: what is open, deferred and under way. ``parts``: what is to pay, by due day. ``payment``: None when
    nothing is to pay. ``others_minor``: what its other invoices ask for besides.
    ``expected``: None when nothing is open.
    """

    member_id: int
    figures: Standing
    parts: Parts
    payment: NextPayment | None
    expected: Expected | None
    others_minor: int = 0

    @property
    def to_pay_minor(self) -> int:
        return sum(minor for _day, minor in self.parts)

    @property
    def next_part_minor(self) -> int:
        """What the next payment asks for if further instalments follow it; otherwise 0."""
        if self.payment is None or self.payment.offer is not None or self.payment.minor == self.to_pay_minor:
            return 0
        return self.payment.minor


def payer_of(member_id: int, on: date) -> int:
    """Return the member that owes what this one was billed: itself, or its successor after a merger."""
    return list_heirs(on).get(member_id, member_id)


def ask_account(member_id: int, on: date) -> PaymentRequest:
    """Return what a member is asked for on a day, over all its invoices."""
    accounts = _Accounts(OpenItem.member_id == member_id, on)
    return accounts.ask(member_id, accounts.items[member_id])


def ask_invoice(invoice: Invoice, today: date) -> PaymentRequest:
    return ask_invoices([invoice], today)[invoice.id]


def ask_invoices(invoices: Sequence[Billed], today: date, received_on: date | None = None) -> dict[int, PaymentRequest]:
    """Return what each invoice asks for today, and of whom. One that is dated ahead is read on its day of issue.

    With ``received_on``, return what it asked for on that earlier day, of what is still open today.
    """
    by_day: dict[date, list[Billed]] = defaultdict(list)
    for invoice in invoices:
        by_day[max(today, invoice.issued_on)].append(invoice)
    found = {}
    for day, of_day in by_day.items():
        heirs = list_heirs(day)
        payers = {invoice.id: heirs.get(invoice.member_id, invoice.member_id) for invoice in of_day}
        # Only these invoices' items are loaded, so a page of a list costs the same however much else its members owe.
        accounts = _Accounts(OpenItem.invoice_id.in_(payers), day, received_on)
        in_all = _sum_to_pay(set(payers.values()), day)
        for invoice_id, payer_id in payers.items():
            own = [item for item in accounts.items[payer_id] if item.invoice_id == invoice_id]
            asked = accounts.ask(payer_id, own)
            found[invoice_id] = replace(asked, others_minor=in_all.get(payer_id, 0) - asked.to_pay_minor)
    return found


def _sum_to_pay(members: Collection[int], on: date) -> dict[int, int]:
    """Return by member what all its invoices ask for."""
    statement = (
        select(OpenItem.member_id, func.sum(OpenItem.to_pay_minor))
        .where(open_on(on), OpenItem.member_id.in_(members))
        .group_by(OpenItem.member_id)
    )
    # PostgreSQL returns sums as decimals.
    return {member_id: int(minor) for member_id, minor in db.session.execute(statement)}


class _Accounts:
    """Some open items on a day, by member, and all else that a request needs; in a fixed number of statements."""

    def __init__(self, wanted: ColumnElement[bool], on: date, received_on: date | None = None) -> None:
        """Load the wanted items that are open on a day, with the discounts and direct debits that bear on paying.

        ``received_on`` decides instead what is late and which discount runs. The items stay those of ``on``, so that
        nothing is asked for that has been paid since.
        """
        self.on = received_on or on
        self.items: dict[int, list[OpenItem]] = defaultdict(list)
        statement = select(OpenItem).where(open_on(on), wanted)
        everything = db.session.scalars(statement.order_by(OpenItem.due_on, OpenItem.instalment_id)).all()
        for item in everything:
            self.items[item.member_id].append(item)
        self.offers: Mapping[int, EarlyOffer] = {}
        self.mandates: Mapping[int, DirectDebit] = {}
        # With nothing to pay, no request needs the rest.
        if not any(item.to_pay_minor for item in everything):
            return
        self.sender = sender_on(on)
        self.offers = _running_offers({item.invoice_id for item in everything}, self.on, items_on=on)
        # Direct debits are optional, and need the cluster's creditor identifier.
        find_mandates = signals.collecting_mandates.find()
        if find_mandates is not None and self.sender.creditor_id:
            self.mandates = find_mandates(list(self.items), on)

    def ask(self, member_id: int, items: Sequence[OpenItem]) -> PaymentRequest:
        """Return what the member is asked to pay for these of its open items: all of them, or those of one invoice."""
        figures = sum_up(items, self.on)
        by_day = Counter[date]()
        for item in items:
            if item.to_pay_minor:
                by_day[item.due_on] += item.to_pay_minor
        payment = self._next_payment(member_id, items, figures)
        return PaymentRequest(
            member_id=member_id,
            figures=figures,
            parts=sorted(by_day.items()),
            payment=payment,
            expected=self._expected(items, payment),
        )

    def _expected(self, items: Sequence[OpenItem], payment: NextPayment | None) -> Expected | None:
        if not items:
            return None
        first = items[0]
        if payment is not None:
            minor = payment.minor
            due_on = payment.due_on
            if payment.is_late:
                # Money that comes on a due day is for that day's instalment too, although it is not late yet.
                minor += sum(item.to_pay_minor for item in items if item.due_on == self.on)
        else:
            # All is deferred or being collected, so nothing is asked for. Money that comes anyway is for what is due.
            due_on = first.due_on
            minor = sum(item.open_minor for item in items if item.due_on <= self.on or item.due_on == due_on)
        is_due_after_this_month = due_on.replace(day=1) > self.on
        covered = [item for item in items if item.due_on <= self.on or item.due_on == due_on]
        periods = [item.instalment.period for item in covered if item.instalment.period]
        # A period that was billed late falls due after its end, but its money is expected in it.
        has_ended = any(period.end.replace(day=1) <= self.on for period in periods)
        return Expected(
            minor=minor,
            due_on=due_on,
            periods=join_periods(periods),
            is_due=has_ended or not is_due_after_this_month,
            is_paid_ahead=is_due_after_this_month and first.instalment.position > 1,
            is_collected=any(item.collect_on for item in items),
        )

    def _next_payment(self, member_id: int, items: Sequence[OpenItem], figures: Standing) -> NextPayment | None:
        """Return the one transfer that the member should make next for these open items, or None if nothing is to pay.

        ``figures`` are their sums. Unless something is late, a direct debit collects it instead, or a running discount
        for paying early is taken off.
        """
        first = next((item for item in items if item.to_pay_minor), None)
        if first is None:
            return None
        own = [item for item in items if item.invoice_id == first.invoice_id]
        # What the oldest invoice asks for now. If the transfer is more, it also pays others.
        own_minor = sum(item.to_pay_minor for item in own if item.due_on < self.on or item.due_on == first.due_on)
        covered = [
            item for item in items if item.to_pay_minor and (item.due_on < self.on or item.due_on == first.due_on)
        ]
        payment = NextPayment(
            invoice=first.invoice,
            minor=figures.next_minor,
            due_on=first.due_on,
            is_late=bool(figures.overdue_minor),
            covers_several=figures.next_minor > own_minor,
            has_later_parts=any(item.to_pay_minor and first.due_on < item.due_on < self.on for item in items),
            periods=join_periods(item.instalment.period for item in covered),
            sender=self.sender,
        )
        if payment.is_late:
            # What no debit has collected by its day is reminded of, so it is asked for whatever the mandate.
            return payment
        if first.invoice_id in self.mandates:
            return replace(payment, debit=self.mandates[first.invoice_id])
        offer = self.offers.get(first.invoice_id)
        open_minor = sum(item.open_minor for item in own)
        # The discount is earned only by paying the whole invoice, so all of it is asked for at once.
        if offer is not None and offer.minor < open_minor and _earns_discount(member_id, first.invoice, own):
            return replace(payment, minor=open_minor - offer.minor, offer=offer, covers_several=False)
        return payment


def _earns_discount(member_id: int, invoice: Invoice, items: Sequence[OpenItem]) -> bool:
    """Return whether one transfer by this member can earn the discount of an invoice with these open items."""
    # The invoice was taken over in a merger.
    if invoice.member_id != member_id:
        return False
    # If a part of it is deferred or being collected, the transfer would not pay all of it.
    return all(item.to_pay_minor == item.open_minor for item in items)


def _running_offers(invoice_ids: Collection[int], on: date, *, items_on: date) -> dict[int, EarlyOffer]:
    """Return by invoice the first offer that has not lapsed on ``on``.

    There is none where a discount is credited already, or where the member has an older invoice open on ``items_on``:
    that must be paid first.
    """
    older = aliased(Invoice)
    has_older = exists().where(
        OpenItem.member_id == Invoice.member_id,
        open_on(items_on),
        older.id == OpenItem.invoice_id,
        tuple_(older.issued_on, older.id) < tuple_(Invoice.issued_on, Invoice.id),
    )
    credited = (
        select(EarlyOffer.invoice_id)
        .join(EarlyDiscount, EarlyDiscount.offer_id == EarlyOffer.id)
        .join(Payment, Payment.id == EarlyDiscount.payment_id)
        .where(EarlyOffer.invoice_id.in_(invoice_ids), Payment.reversed_on.is_(None))
        .correlate(None)
    )
    statement = (
        select(EarlyOffer)
        .join(Invoice, Invoice.id == EarlyOffer.invoice_id)
        .where(EarlyOffer.invoice_id.in_(invoice_ids), EarlyOffer.until_on >= on)
        .where(EarlyOffer.invoice_id.not_in(credited), ~has_older)
    )
    found: dict[int, EarlyOffer] = {}
    for offer in db.session.scalars(statement.order_by(EarlyOffer.until_on)):
        found.setdefault(offer.invoice_id, offer)
    return found
