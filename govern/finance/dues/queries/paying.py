"""The payments that went to an invoice, and the periods that a payment went to."""

from collections import Counter
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.finance.dues.models import NamedInvoice, OpenItem, Payment
from govern.finance.dues.queries.accounts import load_facts
from govern.finance.dues.rules.account import reckon
from govern.finance.dues.rules.paying import Paid, find_paying
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries.invoices import Replaced
from govern.finance.invoices.rules.access import may_read_invoice
from govern.kernel.actor import Actor
from govern.kernel.periods import Period, join_periods


def list_payments_for(actor: Actor, invoice: Invoice, replaced: Replaced | None) -> list[Payment]:
    """Return the money that went to an invoice, the oldest first, as far as ``actor`` may read its receipts.

    ``replaced``: the invoice whose place it has taken, and whose payments count for it.
    """
    payer_ids = {invoice.member_id}
    settled = Counter[date]({invoice.issued_on: invoice.amount_minor})
    for item in db.session.execute(select(OpenItem.__table__).where(OpenItem.invoice_id == invoice.id)):
        payer_ids.add(item.member_id)  # after a merger it is the successor's
        settled[item.first_on] -= item.open_minor
        settled[item.until_on] += item.open_minor

    statement = (
        select(Payment, NamedInvoice.invoice_id)
        .outerjoin(NamedInvoice, NamedInvoice.entry_id == Payment.entry_id)
        .where(Payment.member_id.in_(payer_ids), Payment.reversed_on.is_(None))
        .options(joinedload(Payment.discount))
        .order_by(Payment.received_on, Payment.id)
    )
    rows = db.session.execute(statement).all()
    own_ids = {invoice.id, replaced.invoice.id} if replaced else {invoice.id}
    paid = []
    for payment, named_id in rows:
        names_it = named_id in own_ids
        names_another = named_id is not None and not names_it
        paid.append(Paid(payment.id, payment.received_on, payment.amount_minor, names_it, names_another))
    # The unary plus keeps the days on which the invoice fell.
    found = find_paying(paid, +settled, invoice.issued_on)
    money = [payment for payment, _named_id in rows if payment.id in found and not payment.discount]
    return [payment for payment in money if may_read_invoice(actor, payment)]


def list_periods_paid(payment: Payment) -> list[Period]:
    """Return the months that a payment has paid for, wholly or in part, on the day it was received."""
    facts = load_facts([payment.member_id])[payment.member_id]
    day = payment.received_on
    facts.money = [span for span in facts.money if (span.first, span.entry) <= (day, payment.entry_id)]
    after = {item.instalment_id: item.open_minor for item in reckon(facts, day).items}
    facts.money = [span for span in facts.money if span.entry != payment.entry_id]
    before = reckon(facts, day).items
    paid_ids = [item.instalment_id for item in before if after.get(item.instalment_id, 0) < item.open_minor]
    paid = db.session.scalars(select(Instalment).where(Instalment.id.in_(paid_ids)))
    return join_periods(instalment.period for instalment in paid)
