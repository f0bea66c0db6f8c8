"""What the paper of an invoice or a credit note says."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, fields, replace
from datetime import date
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.finance.invoices import signals
from govern.finance.invoices.models import AppliedCredit, Billing, Instalment, Invoice, InvoiceParty
from govern.finance.invoices.queries.invoices import Replaced, list_offers, list_replaced
from govern.finance.invoices.queries.orders import list_named_orders
from govern.finance.invoices.rules.claims import NOTES, OPENING, Line, Parts, lines_of, parts_left, sum_by_day
from govern.finance.invoices.rules.einvoice import DirectDebit, EInvoice, Item, Party
from govern.finance.invoices.rules.references import reference_of
from govern.finance.invoices.rules.sender import NOTICES, Sender
from govern.finance.invoices.rules.tax import EXEMPT, TAXED
from govern.kernel import clock
from govern.kernel.errors import RuleBrokenError
from govern.kernel.local_time import time_here
from govern.kernel.messages import gettext as _
from govern.kernel.periods import Period
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.addresses import PostalAddress
from govern.services.cluster.queries import get_cluster


def list_billings() -> Sequence[Billing]:
    return db.session.scalars(select(Billing).order_by(Billing.valid_from.desc())).all()


def sender_on(on: date) -> Sender:
    """Return the sender of a document of that day; only the cluster's name while nobody has filled in the rest."""
    return sender_of(list_billings(), on)


def issues_notices() -> bool:
    """Return whether a bill issued now is a payment notice, even if it is dated back to before that was chosen."""
    return are_notices_chosen(list_billings())


def are_notices_chosen(rows: Sequence[Any]) -> bool:
    """Return whether today's row of ``Billing`` says payment notices. The rows come newest first."""
    today = time_here(clock.now()).date()
    return bool(rows) and billing_on(rows, today).issues == NOTICES


def is_billed_by_notice(member_id: int, on: date) -> bool:
    """Return whether money of that day answers a notice: the cluster issued notices, or the last bill was one."""
    if sender_on(on).issues_notices:
        return True
    bills = select(Invoice.is_notice).where(Invoice.member_id == member_id, Invoice.kind.not_in(NOTES))
    return bool(db.session.scalar(bills.where(Invoice.issued_on <= on).order_by(Invoice.id.desc()).limit(1)))


def letterhead_on(on: date) -> Sender:
    """Return the sender of a document that asks for no money, and so names no account."""
    return replace(sender_on(on), iban="", account="")


def billing_on(rows: Sequence[Any], on: date) -> Any:
    """Return the row of a day from rows of ``Billing``, which come newest first."""
    # A document from before anybody filled in who bills takes the first that was filled in.
    oldest = rows[-1]
    return next((row for row in rows if row.valid_from <= on), oldest)


def sender_of(rows: Sequence[Billing], on: date) -> Sender:
    """Return the sender on a day from the rows of ``list_billings``, which come newest first."""
    if not rows:
        return Sender(seller=get_cluster().name, address="", country="", exemption="")
    billing = billing_on(rows, on)
    return Sender(**{field.name: getattr(billing, field.name) for field in fields(Sender)})


@dataclass(frozen=True, slots=True)
class InvoiceDocument:
    """An invoice or a credit note as the record has it for the day of issue; its wording is drafted from this.

    ``parts``: what each instalment asks for after the member's credit.
    """

    invoice: Invoice
    sender: Sender
    party: Party
    lines: Sequence[Line]
    parts: Parts
    original: Invoice | None
    debit: DirectDebit | None
    offers: Sequence[tuple[date, int]] = ()
    prepaid_minor: int = 0
    replaced: Replaced | None = None
    periods: Sequence[Period] = ()
    """What each instalment is for, where the invoice is for months, quarters or half-years."""

    @property
    def subject(self) -> Invoice:
        """The invoice itself, or the one that a note is about."""
        return self.invoice.corrects or self.original or self.invoice

    @property
    def early(self) -> list[tuple[date, int]]:
        """(last day, minor units that settle the whole invoice until then). None where a debit collects the whole."""
        if self.debit is not None:
            return []
        # A replacement also keeps offers that have ended, since a payment may have earned them.
        running = [(day, minor) for day, minor in self.offers if day >= self.invoice.issued_on]
        return [(day, self.payable_minor - minor) for day, minor in running if minor < self.payable_minor]

    @property
    def payable_minor(self) -> int:
        """What was left to pay on the day of issue, after the member's credit."""
        return self.invoice.amount_minor - self.prepaid_minor

    @property
    def parts_to_pay(self) -> list[tuple[date, int]]:
        """What the credit leaves to pay on each due day."""
        return sum_by_day(self.parts)

    @property
    def period(self) -> Period:
        """What the whole invoice is for."""
        if self.periods:
            return Period(min(self.periods).start, max(self.periods).end)
        return Period(date(self.invoice.fiscal_year, 1, 1), date(self.invoice.fiscal_year, 12, 31))

    @property
    def title(self) -> str:
        return self.invoice.document_name

    @property
    def reference(self) -> str:
        """The payment reference; a credit note names that of the invoice it answers."""
        return reference_of(self.subject.number)

    @property
    def items(self) -> list[Item]:
        """The lines that contribute something; one line with the whole where there are none."""
        total = abs(self.invoice.amount_minor - self.invoice.tax_minor)
        items = [Item(line.text, line.minor) for line in self.lines if line.minor]
        if sum(item.minor for item in items) == total:
            return items
        return [Item(self.subject.title, total)]

    @property
    def e_invoice(self) -> EInvoice:
        """The same as other programs read it; RuleBrokenError for a notice, and for an imported invoice."""
        invoice = self.invoice
        if invoice.is_notice:
            raise RuleBrokenError(_("This is not a tax document, so it has no Factur-X file."))
        if invoice.kind == OPENING or invoice.known_date is None:
            raise RuleBrokenError(_("Only the unpaid amount of this invoice was imported, so it has no Factur-X file."))
        original = self.original
        return EInvoice(
            number=invoice.number,
            issued_on=invoice.known_date,
            currency=invoice.currency,
            sender=self.sender,
            party=self.party,
            items=self.items,
            notes=[invoice.title, *(line.text for line in self.lines if not line.minor)],
            reference=self.reference,
            parts=[] if original else self.parts_to_pay,
            period=(self.period.start, self.period.end),
            answers=(original.number, original.known_date) if original else None,
            debit=self.debit,
            early=self.early,
            kind=invoice.kind,
            tax_minor=abs(invoice.tax_minor),
            prepaid_minor=self.prepaid_minor,
        )


def get_paper(invoice: Invoice) -> InvoiceDocument:
    return papers_of([invoice])[0]


def papers_of(invoices: Sequence[Invoice]) -> list[InvoiceDocument]:
    """Return invoices and notes as documents, each as it was on its day of issue, in a fixed number of statements."""
    ids = [invoice.id for invoice in invoices]
    originals = _answered_invoices(invoices)
    first_parts = _first_instalments(ids)
    billings = list_billings()
    parties = parties_of(invoices)
    offers = list_offers(ids)
    replaced = list_replaced(ids)
    find_debits = signals.debit_orders.find()
    debits = find_debits(invoices) if find_debits else {}
    named_orders = list_named_orders(ids)
    applied = db.session.scalars(select(AppliedCredit).where(AppliedCredit.invoice_id.in_(ids)))
    prepaid = {credit.invoice_id: credit.minor for credit in applied}

    papers = []
    for invoice in invoices:
        original = originals.get(invoice.cancels_id or invoice.corrects_id or 0)
        sender_at_issue = sender_of(billings, invoice.issued_on)
        sender_of_original = sender_of(billings, (original or invoice).issued_on)
        party = parties[invoice.id]
        sender = _as_taxed(invoice, sender_at_issue, sender_of_original, party.tax_exemption)
        prepaid_minor = prepaid.get(invoice.id, 0)
        parts = [(part.due_on, part.amount_minor) for part in first_parts[invoice.id]]
        computation = invoice.computation
        debit = None
        if original is None:
            parts = parts_left(parts, prepaid_minor)
            if sender.creditor_id and prepaid_minor < invoice.amount_minor:
                debit = debits.get(invoice.id)
        elif original.amount_minor == -invoice.amount_minor:
            # A note for the whole amount repeats the lines of what it cancels.
            computation = original.computation
        if invoice.id in named_orders:
            # A purchase order that was named later is an addition. The paper keeps the one it was issued with.
            first_change = named_orders[invoice.id][0]
            party = replace(party, order=first_change.before)
        paper = InvoiceDocument(
            invoice=invoice,
            sender=sender,
            party=party,
            lines=lines_of(computation),
            parts=parts,
            original=original,
            debit=debit,
            offers=offers.get(invoice.id, ()),
            prepaid_minor=prepaid_minor,
            replaced=replaced.get(invoice.id),
            periods=[part.period for part in first_parts[invoice.id] if part.period],
        )
        papers.append(paper)
    return papers


def _answered_invoices(invoices: Sequence[Invoice]) -> dict[int, Invoice]:
    """Return by key what the notes among ``invoices`` cancel or correct."""
    answered_ids = [note.cancels_id or note.corrects_id for note in invoices if note.kind in NOTES]
    if not answered_ids:
        return {}
    return {invoice.id: invoice for invoice in db.session.scalars(select(Invoice).where(Invoice.id.in_(answered_ids)))}


def _first_instalments(invoice_ids: Sequence[int]) -> dict[int, list[Instalment]]:
    """Return by invoice the instalments it was issued with. A plan agreed later does not change the paper."""
    statement = (
        select(Instalment)
        .where(Instalment.invoice_id.in_(invoice_ids), Instalment.plan == 1)
        .order_by(Instalment.position)
    )
    parts: dict[int, list[Instalment]] = defaultdict(list)
    for part in db.session.scalars(statement):
        parts[part.invoice_id].append(part)
    return parts


def tax_name_of(invoice: Invoice) -> str:
    """Return what the paper of an invoice calls the tax, such as GST; "" without tax."""
    if not invoice.tax_rate:
        return ""
    senders = list_billings()
    answered = invoice.cancels_id or invoice.corrects_id
    original = db.session.get_one(Invoice, answered) if answered else invoice
    return _as_taxed(invoice, sender_of(senders, invoice.issued_on), sender_of(senders, original.issued_on)).tax_name


def _as_taxed(invoice: Invoice, sender: Sender, then: Sender, exemption: str = "") -> Sender:
    """Return the sender with the tax that is frozen on the invoice. ``then``: as it was for what a note answers.

    ``exemption``: why the member paid no tax on it.
    """
    number = sender.vat_id or then.vat_id
    if exemption:
        return replace(sender, tax_category=EXEMPT, tax_rate=0, exemption=exemption, vat_id=number)
    if invoice.tax_rate:
        name = then.tax_name or sender.tax_name or _("Tax")
        return replace(sender, tax_category=TAXED, tax_rate=invoice.tax_rate, tax_name=name, vat_id=number)
    if sender.tax_category == TAXED:  # a charge, or an invoice from before the tax
        return replace(sender, tax_category=EXEMPT, tax_rate=0, exemption=_("No tax is charged."))
    return sender


def parties_of(invoices: Sequence[Invoice]) -> dict[int, Party]:
    """Return by invoice to whom it went: as stored at its issue, or else as the register has the member now."""
    statement = (
        select(Invoice.id, Member, InvoiceParty)
        .join(Member, Member.id == Invoice.member_id)
        .outerjoin(InvoiceParty, InvoiceParty.invoice_id == Invoice.id)
        .where(Invoice.id.in_([invoice.id for invoice in invoices]))
    )
    return {key: _party(member, kept) for key, member, kept in db.session.execute(statement)}


def _party(member: Member, kept: InvoiceParty | None) -> Party:
    if kept is None:
        party = _addressed(member.code, member.name, member.postal)
        return replace(party, reference=member.buyer_reference)
    return replace(
        _addressed(member.code, kept.name, kept.postal),
        country_now=member.country,
        member_name=member.name if kept.name == member.billing_name else "",
        reference=kept.buyer_reference,
        order=kept.purchase_order,
        tax_number=kept.tax_number,
        tax_exemption=kept.tax_exemption,
    )


def _addressed(code: str, name: str, postal: PostalAddress) -> Party:
    """Return a party with its address: in fields only where these are what is printed."""
    party = Party(code, name, postal.text, postal.country)
    if postal.is_unsplit:
        return party
    return replace(party, street=postal.street, postcode=postal.postcode, town=postal.town)


def party_of(member_id: int) -> Party:
    member = get_member(member_id)
    return _addressed(member.code, member.billed_name, member.billed_postal)
