"""What members are told of their direct debits: that one is coming, that it is withdrawn, that it was not paid."""

from collections.abc import Collection, Sequence
from datetime import date

from govern.finance.direct_debits.models import Debit, DebitBatch
from govern.finance.direct_debits.queries.batches import (
    batch_topic,
    get_batch,
    get_debit,
    list_announced_before,
    list_debits,
)
from govern.finance.direct_debits.rules.bank_file import EURO
from govern.finance.dues.actions.notices import Change
from govern.finance.dues.mails import account_parts
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.invoices.actions.sending import ENCLOSURE
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.queries.payers import contacts_of
from govern.finance.invoices.rules.references import reference_of
from govern.finance.invoices.rules.sender import Sender
from govern.kernel import clock
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.notifications.actions.notices import note_told_by
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.notices import party_of
from govern.services.notifications.rules.shape import Fact, Facts, Words


def announce_debits(batch: DebitBatch, sender: Sender) -> None:
    """Give each member the notice that SEPA demands before a debit."""
    debits = list_debits(batch)
    told_before = list_announced_before(batch)
    contacts = contacts_of({debit.mandate.member_id for debit in debits}, today_here())
    for debit in debits:
        member = debit.mandate.member
        keys = []
        for contact in contacts.get(member.id, ()):
            key = f"debit:{debit.id}:{contact.id or contact.email}"
            keys.append(key)
            with translated_for(contact):
                queue_mail(
                    key=key,
                    to=contact.email,
                    user_id=contact.id,
                    **_announcement(debit, sender, told_before),
                )
        note_told_by(batch_topic(batch.id), party_of(member.id, None), member.name, keys)


def rewrite_announcement(key: Sequence[str]) -> Words | None:
    """Return None for a debit that has ended while its notice waited: "You need not do anything" is no longer true."""
    debit_id, *_recipient = key
    debit = get_debit(int(debit_id))
    if debit.ended_on is not None:
        return None
    prepared_on = clock.local_day(debit.batch.prepared_at, get_cluster().zone)
    return _announcement(debit, sender_on(prepared_on), list_announced_before(debit.batch))


def _announcement(debit: Debit, sender: Sender, told_before: Collection[int]) -> Words:
    amount = Money(debit.amount_minor, EURO)
    day = debit.batch.collect_on
    sentence = _(
        "On %(day)s we will collect %(amount)s for bill %(number)s from the account ending in "
        "%(ending)s. You do not need to do anything.",
        day=day,
        amount=amount,
        number=debit.invoice.number,
        ending=debit.mandate.iban[-4:],
    )
    facts = [
        Fact(_("Amount"), amount),
        Fact(_("Collection date"), day),
        Fact(_("Mandate"), debit.mandate.reference),
        Fact(_("Creditor identifier"), sender.creditor_id),
        Fact(_("Reference"), reference_of(debit.invoice.number)),
    ]
    subject = _("%(amount)s will be collected on %(day)s", amount=amount, day=day)
    if debit.mandate.member_id in told_before:
        instead = _("This replaces our earlier notice for %(day)s. It is not a second collection.", day=day)
        subject = _("New notice: %(subject)s", subject=subject)
        return {"subject": subject, "text": [instead, sentence, Facts(facts)]}
    return {"subject": subject, "text": [sentence, Facts(facts)]}


def tell_withdrawn(batch: DebitBatch, members: Collection[int]) -> None:
    """Tell the dues contacts of these members that the debit announced to them is withdrawn."""
    for member_id, people in contacts_of(members, today_here()).items():
        for contact in people:
            with translated_for(contact):
                queue_mail(
                    key=f"debit-withdrawn:{batch.id}:{member_id}:{contact.id or contact.email}",
                    to=contact.email,
                    user_id=contact.id,
                    **_withdrawal(batch, member_id),
                )


def rewrite_withdrawal(key: Sequence[str]) -> Words:
    """Write the mail anew as it leaves, because it says what the member owes."""
    batch_id, member_id, *_recipient = key
    return _withdrawal(get_batch(int(batch_id)), int(member_id))


def _withdrawal(batch: DebitBatch, member_id: int) -> Words:
    today = today_here()
    sentence = _("The direct debit that we announced for %(day)s has been withdrawn.", day=batch.collect_on)
    return {
        "subject": _("The direct debit for %(day)s has been withdrawn", day=batch.collect_on),
        "text": [sentence, *account_parts(member_id, standing_of(member_id, today), today)],
    }


def debit_not_paid(debit: Debit, on: date, *, charges: Invoice | None = None) -> Change:
    """Say that the bank returned or refused a debit. ``charges``: the invoice for that, which is enclosed."""
    amount = Money(debit.amount_minor, EURO)
    text = _(
        "The bank either reversed or did not pay our direct debit of %(amount)s for bill "
        "%(number)s. The reason given: %(reason)s",
        amount=amount,
        number=debit.invoice.number,
        reason=debit.end_reason,
    )
    enclosure = ""
    if charges is not None:
        enclosure = f"{ENCLOSURE}:{charges.id}"
        text = _(
            "%(text)s\n\nWe are billing you %(amount)s for the bank's charges. This is bill %(number)s.",
            text=text,
            amount=Money(charges.amount_minor, EURO),
            number=charges.number,
        )
    # The payment of a returned debit can be taken back in the ledger too, which is the same event.
    # A refusal can be undone and marked again, so it is told each time.
    cause = f"payment:{debit.payment_id}" if debit.payment_id else ""
    subject = _("The direct debit of %(amount)s has failed", amount=amount)
    return Change(cause, debit.mandate.member_id, on, subject, text, enclosure=enclosure)


def refusal_taken_back(debit: Debit, on: date) -> Change:
    """Say that a debit goes ahead although the member was told that it had failed."""
    amount = Money(debit.amount_minor, EURO)
    subject = _("The direct debit of %(amount)s has not failed after all", amount=amount)
    text = _(
        "We told you by mistake that our direct debit of %(amount)s for bill %(number)s had "
        "failed. Our notice of collection for %(day)s still applies.",
        amount=amount,
        number=debit.invoice.number,
        day=debit.batch.collect_on,
    )
    return Change("", debit.mandate.member_id, on, subject, text)
