"""Keep a record of who was sent which invoice."""

from collections.abc import Mapping, Sequence

from govern.extensions import db
from govern.finance.invoices.models import Invoice, InvoiceSending
from govern.finance.invoices.queries.payers import Contact
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.services.audit.actions import record

ENCLOSURE = "invoice"


def note_sendings(actor: Actor, readers: Mapping[Invoice, Sequence[Contact]]) -> list[InvoiceSending]:
    """Note to whom each invoice is mailed, also where that is nobody."""
    sendings = []
    for invoice, people in readers.items():
        to = ", ".join(person.email for person in people)
        sendings.append(InvoiceSending(invoice_id=invoice.id, sent_to=to, sent_at=clock.now(), sent_by=actor.name))
    db.session.add_all(sendings)
    db.session.flush()
    for sending, people in zip(sendings, readers.values(), strict=True):
        # Keys, not addresses: nothing is ever taken out of the log, and a person's address must be (docs: privacy).
        keys = [person.id for person in people if person.id is not None]
        record(actor, "invoice.sent", "invoice", sending.invoice_id, after={"sending": sending.id, "people": keys})
    return sendings


def note_posted(actor: Actor, invoices: Sequence[Invoice]) -> None:
    for invoice in invoices:
        db.session.add(
            InvoiceSending(invoice_id=invoice.id, sent_to="", by_post=True, sent_at=clock.now(), sent_by=actor.name)
        )
        record(actor, "invoice.posted", "invoice", invoice.id)
