"""Find invoices and the notes that answer them. What is paid of them is known in govern.finance.dues."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import ColumnElement, and_, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern.database import fetch
from govern.extensions import db
from govern.finance.invoices.models import EarlyOffer, Instalment, Invoice, InvoiceParty, InvoiceSending, Replacement
from govern.finance.invoices.rules.access import may_read_invoice
from govern.finance.invoices.rules.claims import DUES, NOTES
from govern.kernel.actor import Actor
from govern.people.members.queries.mergers import list_heirs
from govern.services.cluster.queries import today_here
from govern.services.notifications.queries import reached_nobody


def live_on(day: date) -> ColumnElement[bool]:
    """Condition: the invoice is a claim on ``day`` - issued, no credit note, and not answered by one until then."""
    note = aliased(Invoice)
    return and_(
        Invoice.issued_on <= day,
        Invoice.kind.not_in(NOTES),
        ~exists().where(note.cancels_id == Invoice.id, note.issued_on <= day),
    )


def agreed_on(day: date) -> ColumnElement[bool]:
    """Condition: the instalment belongs to the plan that holds on ``day``."""
    return and_(Instalment.agreed_on <= day, or_(Instalment.replaced_on.is_(None), Instalment.replaced_on > day))


def get_invoice(invoice_id: int) -> Invoice:
    return fetch(Invoice, invoice_id)


def list_live(invoice_ids: Collection[int]) -> Sequence[Invoice]:
    """Return those of the invoices that were not cancelled, in the order of their numbers."""
    statement = select(Invoice).where(Invoice.id.in_(invoice_ids), never_cancelled(), Invoice.kind.not_in(NOTES))
    return db.session.scalars(statement.order_by(Invoice.year, Invoice.sequence)).all()


def never_cancelled() -> ColumnElement[bool]:
    note = aliased(Invoice)
    return ~exists().where(note.cancels_id == Invoice.id)


def find_live_invoice(member_id: int, fiscal_year: int) -> Invoice | None:
    """Return the member's invoice of dues for the year that is not cancelled, or None."""
    asked = Invoice.member_id == member_id, Invoice.fiscal_year == fiscal_year, Invoice.kind == DUES
    return db.session.scalar(select(Invoice).where(*asked, never_cancelled()))


def list_billed(fiscal_year: int) -> set[int]:
    """Members that were asked for the dues of the year, also by an invoice that was cancelled since."""
    return set(
        db.session.scalars(select(Invoice.member_id).where(Invoice.fiscal_year == fiscal_year, Invoice.kind == DUES))
    )


def may_open_invoice(actor: Actor, invoice: Invoice) -> bool:
    """Representatives of a member or of its successor, the secretariat, the treasurer and auditors may read its
    invoices."""
    if may_read_invoice(actor, invoice):
        return True
    return actor.pays_for is not None and list_heirs(today_here()).get(invoice.member_id) == actor.pays_for


def list_related(invoice: Invoice) -> Sequence[Invoice]:
    """Return what a note answers, and the notes that answer an invoice or a note, in the order of their issue."""
    answered = Invoice.id == (invoice.cancels_id or invoice.corrects_id or 0)
    statement = select(Invoice).where(
        or_(answered, Invoice.cancels_id == invoice.id, Invoice.corrects_id == invoice.id)
    )
    return db.session.scalars(statement.order_by(Invoice.id)).all()


class Remainder(NamedTuple):
    """What an invoice asks for after the notes that correct it, and the day of the last of them."""

    amount_minor: int
    tax_minor: int
    since: date


def remainder_of(invoice: Invoice) -> Remainder:
    found = [invoice, *db.session.scalars(select(Invoice).where(Invoice.corrects_id == invoice.id))]
    amount = sum(paper.amount_minor for paper in found)  # credit notes are below 0
    tax = sum(paper.tax_minor for paper in found)
    return Remainder(amount, tax, max(one.issued_on for one in found))


def find_order(invoice: Invoice) -> str:
    """Return the payer's purchase order, "" for none."""
    return db.session.scalar(select(InvoiceParty.purchase_order).where(InvoiceParty.invoice_id == invoice.id)) or ""


SENDING_TOPIC = "bill:"
WAS_EMAILED = (InvoiceSending.sent_to != "") & ~reached_nobody(SENDING_TOPIC, InvoiceSending.id)
SENDING_COUNTS = InvoiceSending.by_post | WAS_EMAILED
"""Condition on a sending: it went by post, or to an address, and its emails are not known to have failed."""


def find_sending(invoice: Invoice) -> InvoiceSending | None:
    sendings = select(InvoiceSending).where(InvoiceSending.invoice_id == invoice.id)
    return db.session.scalar(sendings.order_by(InvoiceSending.id.desc()).limit(1))


def is_cancelled(invoice: Invoice) -> bool:
    return db.session.scalar(select(Invoice.id).where(Invoice.cancels_id == invoice.id)) is not None


def list_offers(invoice_ids: Collection[int]) -> Mapping[int, Sequence[tuple[date, int]]]:
    """Return by invoice (last day, minor units less) of each discount for paying early, earliest first."""
    found: dict[int, list[tuple[date, int]]] = defaultdict(list)
    statement = select(EarlyOffer).where(EarlyOffer.invoice_id.in_(invoice_ids)).order_by(EarlyOffer.until_on)
    for one in db.session.scalars(statement):
        found[one.invoice_id].append((one.until_on, one.minor))
    return found


def list_issued(fiscal_year: int, *, after: int = 0, limit: int | None = None) -> Sequence[Invoice]:
    """Invoices and credit notes of a fiscal year in the order of their numbers, without the first ``after``."""
    statement = select(Invoice).where(Invoice.fiscal_year == fiscal_year).order_by(Invoice.year, Invoice.sequence)
    return db.session.scalars(statement.offset(after).limit(limit)).all()


def list_notes(invoice_ids: Sequence[int]) -> dict[int, list[Invoice]]:
    """Return by invoice or note the notes that cancel or correct it, the oldest first."""
    answers = or_(Invoice.cancels_id.in_(invoice_ids), Invoice.corrects_id.in_(invoice_ids))
    notes: dict[int, list[Invoice]] = {invoice_id: [] for invoice_id in invoice_ids}
    for note in db.session.scalars(select(Invoice).where(answers).order_by(Invoice.id)):
        # A note that takes back a credit note for a part answers both that one and its invoice.
        for answered_id in (note.cancels_id, note.corrects_id):
            if answered_id in notes:
                notes[answered_id].append(note)
    return notes


def count_issued(fiscal_year: int) -> int:
    return db.session.scalars(select(func.count()).where(Invoice.fiscal_year == fiscal_year)).one()


def list_current_instalments(invoice: Invoice) -> Sequence[Instalment]:
    statement = select(Instalment).filter_by(invoice_id=invoice.id, replaced_on=None)
    return db.session.scalars(statement.order_by(Instalment.position)).all()


def find_replacement(invoice: Invoice) -> Invoice | None:
    """Return the invoice that has taken the place of this one."""
    statement = select(Invoice).join(Replacement, Replacement.invoice_id == Invoice.id)
    return db.session.scalar(statement.where(Replacement.replaced_id == invoice.id))


class Replaced(NamedTuple):
    """The invoice that another has replaced, and the credit note that cancelled it."""

    invoice: Invoice
    note: Invoice


def list_replaced(invoice_ids: Collection[int]) -> dict[int, Replaced]:
    """Return what each of these invoices has replaced, if anything."""
    note = aliased(Invoice)
    statement = (
        select(Replacement.invoice_id, Invoice, note)
        .join_from(Replacement, Invoice, Invoice.id == Replacement.replaced_id)
        .join(note, note.cancels_id == Invoice.id)
        .where(Replacement.invoice_id.in_(invoice_ids))
    )
    return {key: Replaced(invoice, its_note) for key, invoice, its_note in db.session.execute(statement)}
