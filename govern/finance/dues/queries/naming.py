"""The names by which payers call their open invoices, and which invoice recorded money names."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import date

from sqlalchemy import exists, select

from govern.extensions import db
from govern.finance.dues.models import NamedInvoice, OpenItem, Payment
from govern.finance.dues.queries.accounts import open_on
from govern.finance.dues.rules.naming import OpenPart, find_named
from govern.finance.invoices.models import EarlyOffer, Invoice, InvoiceParty, Replacement
from govern.finance.invoices.queries.invoices import never_cancelled
from govern.finance.invoices.queries.numbers import list_other_numbers
from govern.finance.invoices.rules.claims import NOTES
from govern.finance.invoices.rules.references import key_of_number
from govern.people.members.queries.mergers import list_heirs
from govern.services.cluster.queries import today_here


def list_open_parts(
    members: Collection[int] | None = None, old_numbers: Mapping[str, str] | None = None
) -> dict[int, list[OpenPart]]:
    """Return by member what it owes today, the oldest first. One that has merged gets its successor's.

    Pass ``old_numbers`` if they are at hand.
    """
    today = today_here()
    # An invoice that was taken over in a merger earns no discount.
    has_offers = exists().where(EarlyOffer.invoice_id == Invoice.id) & (Invoice.member_id == OpenItem.member_id)
    statement = (
        select(OpenItem.__table__, Invoice.number, InvoiceParty.purchase_order, Replacement.replaced_id)
        .add_columns(Invoice.issued_on, has_offers.label("has_offers"))
        .join_from(OpenItem, Invoice, Invoice.id == OpenItem.invoice_id)
        .outerjoin(InvoiceParty, InvoiceParty.invoice_id == Invoice.id)
        .outerjoin(Replacement, Replacement.invoice_id == Invoice.id)
        .where(open_on(today))
        .order_by(OpenItem.due_on, OpenItem.instalment_id)
    )
    heirs = {}
    if members is not None:
        heirs = list_heirs(today)
        statement = statement.where(OpenItem.member_id.in_({heirs.get(key, key) for key in members}))
    rows = db.session.execute(statement).all()
    replaced = _list_replaced() if any(row.replaced_id for row in rows) else {}
    if old_numbers is None:
        old_numbers = list_other_numbers()
    offers = _list_offers({row.invoice_id for row in rows if row.has_offers})
    parts: dict[int, list[OpenPart]] = defaultdict(list)
    for row in rows:
        earlier = replaced.get(row.invoice_id, [])
        numbers = [row.number, *(old.number for old in earlier)]
        numbers += [old_numbers[number] for number in numbers if number in old_numbers]
        part = OpenPart(
            invoice_id=row.invoice_id,
            number=row.number,
            due_on=row.due_on,
            open_minor=row.open_minor,
            to_pay_minor=row.to_pay_minor,
            keys=frozenset(map(key_of_number, numbers)),
            order=key_of_number(row.purchase_order or ""),
            age=min([(row.issued_on, row.invoice_id), *((old.issued_on, old.id) for old in earlier)]),
            offers=offers.get(row.invoice_id, ()),
        )
        parts[row.member_id].append(part)
    for member_id, heir_id in heirs.items():
        parts[member_id] = parts[heir_id]
    return parts


def _list_offers(invoice_ids: Collection[int]) -> dict[int, list[tuple[date, int]]]:
    offers = defaultdict(list)
    if invoice_ids:
        statement = select(EarlyOffer).where(EarlyOffer.invoice_id.in_(invoice_ids)).order_by(EarlyOffer.until_on)
        for offer in db.session.scalars(statement):
            offers[offer.invoice_id].append((offer.until_on, offer.minor))
    return offers


def _list_replaced() -> dict[int, list[Invoice]]:
    """Return by replacement all the invoices whose place it has taken, the first one first."""
    statement = select(Replacement.invoice_id, Invoice).join(Invoice, Invoice.id == Replacement.replaced_id)
    replaced: dict[int, list[Invoice]] = {}
    for invoice_id, old in db.session.execute(statement.order_by(Replacement.invoice_id)):
        replaced[invoice_id] = [*replaced.pop(old.id, ()), old]
    return replaced


def list_named(entry_ids: Collection[int] | None) -> dict[int, Invoice]:
    """Return by entry the invoice that its money names, or the one that has replaced that. None means all."""
    statement = select(NamedInvoice.entry_id, Invoice).join(Invoice, Invoice.id == NamedInvoice.invoice_id)
    if entry_ids is not None:
        statement = statement.where(NamedInvoice.entry_id.in_(entry_ids))
    named = dict(db.session.execute(statement).all())
    if not named:
        return {}
    replacements = (
        select(Replacement.replaced_id, Invoice)
        .join(Invoice, Invoice.id == Replacement.invoice_id)
        .where(Invoice.member_id.in_({invoice.member_id for invoice in named.values()}))
    )
    successors = dict(db.session.execute(replacements).all())
    current = {}
    for entry_id, invoice in named.items():
        current[entry_id] = invoice
        while successor := successors.get(current[entry_id].id):
            current[entry_id] = successor
    return current


def find_paid_short(member_id: int, minor: int, text: str) -> int | None:
    """Return the open invoice that withheld tax is for.

    That is the one that ``text`` names, or that a payment by name has left so short, or that the last payment named.
    """
    parts = list_open_parts([member_id])[member_id]
    if invoice_id := find_named(parts, text, minor, today_here()):
        return invoice_id
    payments = select(Payment.entry_id).where(Payment.member_id == member_id, Payment.reversed_on.is_(None))
    entry_ids = db.session.scalars(payments).all()
    named = list_named(entry_ids)
    paid_by_name = {invoice.id for invoice in named.values()}
    for part in parts:
        if part.invoice_id in paid_by_name and part.open_minor == minor:
            return part.invoice_id
    last = named.get(max(entry_ids, default=0))
    if last and any(part.invoice_id == last.id for part in parts):
        return last.id
    return None


def list_nameable(member_id: int) -> Sequence[Invoice]:
    """Return the invoices that this member's money can pay, the newest first. Mergers join accounts."""
    heirs = list_heirs(today_here())
    payer_id = heirs.get(member_id, member_id)
    family = [payer_id, *(absorbed for absorbed, heir in heirs.items() if heir == payer_id)]
    statement = select(Invoice).where(Invoice.member_id.in_(family), Invoice.kind.not_in(NOTES), never_cancelled())
    return db.session.scalars(statement.order_by(Invoice.id.desc())).all()
