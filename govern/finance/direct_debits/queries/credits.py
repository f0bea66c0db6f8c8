"""The debits that the lines of a bank statement can be about."""

from collections.abc import Collection
from typing import Any

from sqlalchemy import ColumnElement, Select, String, and_, cast, or_, select

from govern.extensions import db
from govern.finance.banking.queries.lines import is_booked_from_line
from govern.finance.direct_debits.models import Debit, DebitBatch, Mandate
from govern.finance.direct_debits.rules.batches import BatchState
from govern.finance.direct_debits.rules.matching import Collected, debit_named
from govern.finance.dues.rules.references import BATCH, numbers_in
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import never_cancelled
from govern.finance.invoices.rules.claims import CHARGE
from govern.finance.ledger.models import Entry
from govern.finance.ledger.rules.booking_texts import compose_text


def find_waiting_batch(text: str) -> tuple[int, str] | None:
    """Return the id and the name of the batch that a text of the bank names, while it waits for its money."""
    reference = BATCH.search(text.upper())
    if reference is None:
        return None
    year, number = reference.group(1, 2)
    batch = db.session.scalar(select(DebitBatch).filter_by(message=f"DD{year}-{number}"))
    if batch is None or batch.state is not BatchState.SENT:
        return None
    return batch.id, batch.message


def find_debit_of(payment_id: int) -> Debit | None:
    return db.session.scalar(select(Debit).where(Debit.payment_id == payment_id))


def select_payments() -> Select[*tuple[Any, ...]]:
    """Select the payment of each debit that was credited, with the charges and the reason if it came back."""
    columns = (Debit.payment_id, Debit.id.label("debit_id"), Debit.charges_minor, Debit.end_reason)
    return select(*columns).where(Debit.payment_id.is_not(None))


def list_needless_charges(members: Collection[int]) -> list[Invoice]:
    """Return the invoices to these members for the charges of a return that no longer stands, or had none."""
    debits = db.session.scalars(select(Debit).join(Mandate).where(Mandate.member_id.in_(members))).all()
    numbers = {debit.invoice.number for debit in debits}
    numbers -= {debit.invoice.number for debit in debits if debit.charges_minor}
    # Such an invoice names the collected one in its text, whose stored words never change.
    texts = [str(compose_text("debit_charges", number=number)) for number in numbers]
    statement = select(Invoice).where(Invoice.kind == CHARGE, Invoice.text.in_(texts), never_cancelled())
    return list(db.session.scalars(statement.order_by(Invoice.id)))


def select_charge_entries() -> Select[int | None, int]:
    """Select the payment of each debit that came back with charges, and the entry of those charges."""
    # The entry names its debit in its source, whose stored words never change.
    source = str(compose_text("from_debit", number="")) + cast(Debit.id, String)
    is_its_entry = and_(Entry.booked_on >= Debit.ended_on, Entry.source == source)
    reversed_entries = select(Entry.reverses_id).where(Entry.reverses_id.is_not(None)).correlate(None)
    entries = select(Debit.payment_id, Entry.id).join_from(Debit, Entry, is_its_entry)
    return entries.where(Entry.id.not_in(reversed_entries))


def _is_at_bank() -> ColumnElement[bool]:
    """Return the condition that the bank has collected a debit or still may. It may have come back since."""
    return and_(DebitBatch.sent_on.is_not(None), or_(Debit.ended_on.is_(None), Debit.payment_id.is_not(None)))


def list_collected() -> list[Collected]:
    """Return the debits at the bank whose money no line of a statement is booked as."""
    statement = (
        select(
            Debit.id,
            DebitBatch.message,
            Debit.position,
            Debit.sequence,
            DebitBatch.collect_on,
            Mandate.member_id,
            Invoice.number,
            Debit.amount_minor,
        )
        .join_from(Debit, Mandate)
        .join(DebitBatch, DebitBatch.id == Debit.batch_id)
        .join(Invoice, Invoice.id == Debit.invoice_id)
        .where(_is_at_bank(), ~is_booked_from_line(Debit.payment_id))
    )
    return [Collected(*row) for row in db.session.execute(statement.order_by(Debit.id))]


def payment_named(text: str, account: str) -> Select[int | None]:
    """Select the payments of the debits that a line of the bank names by its text, or by the other side's account."""
    statement = select(Debit.payment_id).join(DebitBatch, DebitBatch.id == Debit.batch_id)
    if (named := debit_named(text)) is None:
        # A bank's table often drops our reference, and keeps only the account or the invoice.
        of_account = Debit.mandate_id.in_(select(Mandate.id).where(Mandate.iban == account))
        of_invoice = Debit.invoice_id.in_(select(Invoice.id).where(Invoice.number.in_(list(numbers_in(text)))))
        return statement.where(_is_at_bank(), or_(of_account, of_invoice))
    message, position = named
    return statement.where(_is_at_bank(), DebitBatch.message == message, Debit.position == position)
