"""What stands on the paper of an invoice or a credit note."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, fields, replace
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.invoices import signals
from govern.finance.invoices.models import AppliedCredit, Billing, Instalment, Invoice, InvoiceParty
from govern.finance.invoices.queries import list_offers
from govern.finance.invoices.queries.orders import list_named_orders
from govern.finance.invoices.rules import (
    EXEMPT,
    NOTES,
    TAXED,
    DirectDebit,
    EInvoice,
    Item,
    Line,
    Parts,
    Party,
    Sender,
    lines_of,
    name_of,
    parts_left,
    reference_of,
    title_of,
)
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import get_cluster


def list_billings() -> Sequence[Billing]:
    return db.session.scalars(select(Billing).order_by(Billing.valid_from.desc())).all()


def sender_on(on: date) -> Sender:
    """The sender of a document of ``on``; only the cluster's name while nobody has filled in the rest."""
    return sender_of(list_billings(), on)


def letterhead_on(on: date) -> Sender:
    """The same for a document that asks for no money, and so names no account."""
    return replace(sender_on(on), iban="", account="")


def sender_of(rows: Sequence[Billing], on: date) -> Sender:
    """The same from ``list_billings``: the newest row from before, else the first one that was written."""
    row = next((row for row in rows if row.valid_from <= on), rows[-1] if rows else None)
    if row is None:
        return Sender(get_cluster().name, "", "", "")
    return Sender(**{field.name: getattr(row, field.name) for field in fields(Sender)})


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

    @property
    def subject(self) -> Invoice:
        """The invoice itself, or the one that a note is about."""
        return self.invoice.corrects or self.original or self.invoice

    @property
    def early(self) -> list[tuple[date, int]]:
        """(last day, minor units that settle the whole invoice until then). None where a debit collects the whole."""
        if self.debit is not None:
            return []
        return [(day, self.payable_minor - minor) for day, minor in self.offers if minor < self.payable_minor]

    @property
    def payable_minor(self) -> int:
        """What was left to pay on the day of issue, after the member's credit."""
        return self.invoice.amount_minor - self.prepaid_minor

    @property
    def parts_to_pay(self) -> list[tuple[date, int]]:
        """The instalments that the credit did not pay in full, each with what is left of it."""
        return [(day, minor) for day, minor in self.parts if minor]

    @property
    def title(self) -> str:
        return name_of(self.invoice.kind, self.invoice.number)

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
        return [Item(title_of(self.subject.text), total)]

    @property
    def e_invoice(self) -> EInvoice:
        """The same as other programs read it."""
        invoice, original = self.invoice, self.original
        return EInvoice(
            number=invoice.number,
            issued_on=invoice.issued_on,
            currency=invoice.currency,
            sender=self.sender,
            party=self.party,
            items=self.items,
            notes=[title_of(invoice.text), *(line.text for line in self.lines if not line.minor)],
            reference=self.reference,
            parts=[] if original else self.parts_to_pay,
            period=(date(invoice.fiscal_year, 1, 1), date(invoice.fiscal_year, 12, 31)),
            answers=(original.number, original.issued_on) if original else None,
            debit=self.debit,
            early=self.early,
            kind=invoice.kind,
            tax_minor=abs(invoice.tax_minor),
            prepaid_minor=self.prepaid_minor,
        )


def get_paper(invoice: Invoice) -> InvoiceDocument:
    return papers_of([invoice])[0]


def papers_of(invoices: Sequence[Invoice]) -> list[InvoiceDocument]:
    """Invoices as documents, in the same order. A fixed number of statements."""
    ids = [invoice.id for invoice in invoices]
    cancelled = [one.cancels_id or one.corrects_id for one in invoices if one.kind in NOTES]
    found = db.session.scalars(select(Invoice).where(Invoice.id.in_(cancelled))) if cancelled else ()
    originals = {one.id: one for one in found}
    parts: dict[int, list[tuple[date, int]]] = defaultdict(list)
    first_plan = select(Instalment.invoice_id, Instalment.due_on, Instalment.amount_minor).where(
        Instalment.invoice_id.in_(ids), Instalment.plan == 1
    )
    for invoice_id, due_on, minor in db.session.execute(first_plan.order_by(Instalment.position)):
        parts[invoice_id].append((due_on, minor))
    senders, parties, offers = list_billings(), parties_of(invoices), list_offers(ids)
    find_orders = signals.debit_orders.find()
    orders = find_orders(invoices) if find_orders else {}
    named = list_named_orders(ids)
    applied = db.session.scalars(select(AppliedCredit).where(AppliedCredit.invoice_id.in_(ids)))
    prepaid = {one.invoice_id: one.minor for one in applied}
    papers = []
    for invoice in invoices:
        original = originals.get(invoice.cancels_id or invoice.corrects_id or 0)
        sender = _as_taxed(
            invoice, sender_of(senders, invoice.issued_on), sender_of(senders, (original or invoice).issued_on)
        )
        prepaid_minor = prepaid.get(invoice.id, 0)
        debit = None
        own_parts = parts[invoice.id]
        if original is None:
            own_parts = parts_left(own_parts, prepaid_minor)
            if sender.creditor_id and prepaid_minor < invoice.amount_minor:
                debit = orders.get(invoice.id)
        party = parties[invoice.id]
        if invoice.id in named:
            party = replace(party, order=named[invoice.id][0].before)
        papers.append(
            InvoiceDocument(
                invoice=invoice,
                sender=sender,
                party=party,
                lines=lines_of(
                    (original if original and original.amount_minor == -invoice.amount_minor else invoice).computation
                ),
                parts=own_parts,
                original=original,
                debit=debit,
                offers=offers.get(invoice.id, ()),
                prepaid_minor=prepaid_minor,
            )
        )
    return papers


def tax_name_of(invoice: Invoice) -> str:
    """What its paper calls the tax, such as GST; "" without tax."""
    if not invoice.tax_rate:
        return ""
    senders, answered = list_billings(), invoice.cancels_id or invoice.corrects_id
    original = db.session.get_one(Invoice, answered) if answered else invoice
    return _as_taxed(invoice, sender_of(senders, invoice.issued_on), sender_of(senders, original.issued_on)).tax_name


def _as_taxed(invoice: Invoice, sender: Sender, then: Sender) -> Sender:
    """Return the sender with the tax that is frozen on the invoice. ``then``: as it was for what a note answers."""
    if invoice.tax_rate:
        name, number = then.tax_name or sender.tax_name or _("Tax"), sender.vat_id or then.vat_id
        return replace(sender, tax_category=TAXED, tax_rate=invoice.tax_rate, tax_name=name, vat_id=number)
    if sender.tax_category == TAXED:  # a charge, or an invoice from before the tax
        return replace(sender, tax_category=EXEMPT, tax_rate=0, exemption=_("No tax is charged."))
    return sender


def parties_of(invoices: Sequence[Invoice]) -> dict[int, Party]:
    """To whom each went; what was not kept at its issue is read from the member."""
    statement = (
        select(Invoice.id, Member, InvoiceParty)
        .join(Member, Member.id == Invoice.member_id)
        .outerjoin(InvoiceParty, InvoiceParty.invoice_id == Invoice.id)
        .where(Invoice.id.in_([invoice.id for invoice in invoices]))
    )
    return {key: _party(member, kept) for key, member, kept in db.session.execute(statement)}


def _party(member: Member, kept: InvoiceParty | None) -> Party:
    if kept is None:
        return Party(member.code, member.name, member.address, member.country, reference=member.buyer_reference)
    return Party(
        member.code, kept.name, kept.address, kept.country, member.country, kept.buyer_reference, kept.purchase_order
    )


def party_of(member_id: int) -> Party:
    member = get_member(member_id)
    return Party(member.code, member.name, member.address, member.country)
