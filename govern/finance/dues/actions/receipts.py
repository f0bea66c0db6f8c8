"""Send the receipts for payments to those who pay."""

from collections.abc import Sequence

from govern.finance.dues.mails import receipt_words
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.invoices.queries.payers import contacts_of
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.rules.shape import Words

RECEIPT_MAIL = "payment-receipt"
"""With what the key of a receipt's email begins, and the kind of its enclosure."""


def send_receipts(actor: Actor, payments: Sequence[Payment]) -> list[Payment]:
    """Mail each payment's receipt to those who get its member's bills; return the payments that reach nobody."""
    if any(payment.reversed_on for payment in payments):
        raise RuleBrokenError(_("This payment has already been reversed."))
    contacts = contacts_of({payment.member_id for payment in payments}, today_here())
    # The minute is part of the key: a receipt can be sent again, but a double press sends it once.
    minute = clock.now().strftime("%Y%m%d%H%M")
    unreached = []
    for payment in payments:
        people = contacts.get(payment.member_id, [])
        if not people:
            unreached.append(payment)
            continue
        for person in people:
            with translated_for(person):
                words = receipt_words(payment)
                if person.id is None:  # nobody at that address can sign in
                    words["button"] = None
                queue_mail(
                    key=f"payment-receipt:{payment.id}:{minute}:{person.id or person.email}",
                    to=person.email,
                    user_id=person.id,
                    enclosure=f"{RECEIPT_MAIL}:{payment.id}",
                    **words,
                )
        keys = [person.id for person in people if person.id is not None]
        record(actor, "payment.receipt_sent", "payment", payment.id, after={"people": keys})
    return unreached


def rewrite_receipt_mail(key: Sequence[str]) -> Words | None:
    """Word the email of a receipt as it leaves; None if the payment has been reversed meanwhile."""
    payment = get_payment(int(key[0]))
    if payment.reversed_on is not None:
        return None
    return receipt_words(payment)
