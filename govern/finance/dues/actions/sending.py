"""Send invoices and credit notes to those who pay."""

from collections.abc import Sequence
from datetime import date

from govern.extensions import db
from govern.finance.dues.actions.notices import Change, has_vote, tell_member
from govern.finance.dues.mails import (
    cancelled_invoice_words,
    correct_paper,
    invoice_words,
    moved_invoice_words,
    note_subject,
)
from govern.finance.dues.queries.asking import ask_invoice, ask_invoices
from govern.finance.invoices.actions.sending import ENCLOSURE, note_sendings
from govern.finance.invoices.models import Invoice, InvoiceSending
from govern.finance.invoices.queries.invoices import (
    SENDING_TOPIC,
    find_replacement,
    get_invoice,
    is_cancelled,
    list_replaced,
)
from govern.finance.invoices.queries.papers import parties_of
from govern.finance.invoices.queries.payers import contacts_of
from govern.finance.invoices.rules.claims import DEBIT_NOTE, NOTES
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.notices import note_told_by
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.notices import party_of
from govern.services.notifications.rules.shape import Words

SENDING = "invoice-sending"
"""With what the key of an invoice's email begins."""


def send_invoice(actor: Actor, invoice: Invoice, *, on: date) -> InvoiceSending:
    """Mail one invoice, credit note or debit note to those who get its payer's bills, also for a second time.

    Raise RuleBrokenError if nobody has an address, and for a cancelled invoice: it would ask for money nobody owes.
    """
    if is_cancelled(invoice):
        raise RuleBrokenError(
            _("Invoice %(number)s has been cancelled. Send the credit note instead.", number=invoice.number)
        )
    if invoice.kind in NOTES:
        sending = send_note(actor, invoice, had_vote=has_vote(invoice.member_id, invoice.issued_on))
    else:
        (sending,) = send_invoices(actor, [invoice], on=on)
    if not sending.sent_to:
        raise RuleBrokenError(
            _("This member has no dues contact, no voting representative and no email address. Print the invoice.")
        )
    return sending


def send_invoices(actor: Actor, invoices: Sequence[Invoice], *, on: date) -> list[InvoiceSending]:
    """Mail each invoice to the member that owes it, which after a merger is the successor.

    Members without any address are noted as such, so that their invoices can be printed. The email is in the language
    of each person, the PDF in that of its issue.
    """
    requests = ask_invoices(invoices, on)
    contacts = contacts_of({asked.member_id for asked in requests.values()}, on)
    readers = {invoice: contacts.get(requests[invoice.id].member_id, []) for invoice in invoices}
    parties = parties_of(invoices)
    sendings = note_sendings(actor, readers)
    replaced = list_replaced([invoice.id for invoice in invoices])
    for invoice, sending in zip(readers, sendings, strict=True):
        asked = requests[invoice.id]
        papers = [invoice]
        if old := replaced.get(invoice.id):
            papers.append(old.note)
            note_sendings(actor, {old.note: readers[invoice]})
        keys = []
        for person in readers[invoice]:
            key = f"invoice-sending:{sending.id}:{person.id or person.email}:{asked.member_id}"
            keys.append(key)
            with translated_for(person):
                words = invoice_words(invoice, parties[invoice.id].name, asked, replaced=old)
                if person.id is None:  # nobody at that address can sign in
                    words["button"] = None
                queue_mail(
                    key=key,
                    to=person.email,
                    user_id=person.id,
                    enclosure=" ".join(f"{ENCLOSURE}:{paper.id}" for paper in papers),
                    **words,
                )
        note_told_by(f"{SENDING_TOPIC}{sending.id}", party_of(asked.member_id, None), parties[invoice.id].name, keys)
    return sendings


def rewrite_invoice_mail(key: Sequence[str]) -> Words:
    """Word the mail of an invoice anew as it leaves, because it may have been paid, cancelled or moved meanwhile.

    ``key`` are the parts of the mail's key: the sending, the reader, and the member written to.
    """
    sending_id, _reader, *written_to = key
    invoice = get_invoice(db.session.get_one(InvoiceSending, int(sending_id)).invoice_id)
    if invoice.kind in NOTES:  # queued by an earlier version
        return {"subject": note_subject(invoice), "text": invoice.text}
    if is_cancelled(invoice):
        return cancelled_invoice_words(invoice, find_replacement(invoice))
    asked = ask_invoice(invoice, today_here())
    # An earlier version named no member in the key, and always wrote to the one that was billed.
    member_id = int(written_to[-1]) if written_to else invoice.member_id
    # Since the mail was queued, a merger has given the debt to another member.
    if member_id != asked.member_id:
        return moved_invoice_words(invoice)
    billed = parties_of([invoice])[invoice.id].name
    replaced = list_replaced([invoice.id]).get(invoice.id)
    return invoice_words(invoice, billed, asked, replaced=replaced, correction=correct_paper(invoice, asked.payment))


def send_note(actor: Actor, note: Invoice, *, had_vote: bool) -> InvoiceSending:
    """Mail a credit note or a debit note. That email is also the notice of what it changes.

    ``had_vote`` says whether dues let the member vote before the note, so that the mail can tell of a change.
    """
    # A note always cancels or corrects something, so the 0 only satisfies the type checker.
    answered = get_invoice(note.cancels_id or note.corrects_id or 0)
    amount = Money(abs(note.amount_minor), note.currency)
    values = {"note": note.number, "number": answered.number, "amount": amount, "reason": note.text}
    if note.kind == DEBIT_NOTE:
        text = _("Correction %(note)s for %(amount)s reverses correction %(number)s: %(reason)s", **values)
    elif note.corrects_id is not None:
        text = _("Correction %(note)s takes %(amount)s off bill %(number)s: %(reason)s", **values)
    else:
        text = _("Correction %(note)s for %(amount)s cancels bill %(number)s: %(reason)s", **values)
    change = Change(
        cause="",
        member_id=note.member_id,
        on=note.issued_on,
        subject=note_subject(note),
        text=text,
        enclosure=f"{ENCLOSURE}:{note.id}",
    )
    people = tell_member(change, had_vote=had_vote)
    (sending,) = note_sendings(actor, {note: people})
    return sending
