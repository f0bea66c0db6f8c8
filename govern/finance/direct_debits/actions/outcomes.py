"""What the bank did with debits that were sent: credited, returned or refused them."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.direct_debits.mails import debit_not_paid, refusal_taken_back
from govern.finance.direct_debits.models import Debit, DebitBatch
from govern.finance.direct_debits.queries.batches import list_debits
from govern.finance.direct_debits.queries.credits import find_debit_of, select_charge_entries
from govern.finance.direct_debits.rules.batches import BatchState, check_state
from govern.finance.dues.actions.accounts import lock_accounts, store_open_items
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.actions.notices import has_vote, tell_member
from govern.finance.dues.actions.payments import account_into, record_payment, reverse_payment
from govern.finance.dues.actions.sending import send_invoices
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.invoices.actions.sending import note_sendings
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.actions.posting import post_entry, reverse_entry
from govern.finance.ledger.queries.chart import usual_money_account
from govern.finance.ledger.queries.entries import get_entry
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.rules.booking_texts import compose_text
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import day_here, today_here


def book_batch(actor: Actor, batch: DebitBatch, *, on: date) -> None:
    """Book a batch that the bank has credited: every debit that has not failed becomes a payment of ``on``."""
    lock_accounts()
    db.session.refresh(batch)
    check_state(batch.state, BatchState.SENT)
    if min(on, today_here()) < batch.collect_on:
        raise RuleBrokenError(
            _(
                "The bank will collect the money on %(collect_on)s. Record it on or after that date.",
                collect_on=batch.collect_on,
            )
        )
    debits = db.session.scalars(select(Debit.id).where(Debit.batch_id == batch.id, Debit.ended_on.is_(None))).all()
    if not debits:
        raise RuleBrokenError(_("The bank has refused every debit in this batch. Withdraw the batch."))
    # The file for the bank names the account that invoices named when it was made.
    credit_debits(actor, debits, on=on, into=usual_money_account(day_here(batch.prepared_at)))


def credit_debits(actor: Actor, debit_ids: Sequence[int], *, on: date, into: str = BANK) -> list[Payment]:
    """Record a payment for each debit that the bank has credited, unless it has one, and return them in order.

    ``into`` is the account of the chart that the money came into. A batch is booked once none of its debits waits.
    """
    lock_accounts()
    debits = db.session.scalars(
        select(Debit)
        .where(Debit.id.in_(debit_ids))
        .order_by(Debit.batch_id, Debit.position)
        .execution_options(populate_existing=True)
    ).all()
    # A debit that came back was credited first, and the statement with that credit may be imported only now.
    if any(debit.ended_on is not None and debit.payment_id is None for debit in debits):
        raise RuleBrokenError(_("One of these debits has already been withdrawn, refused or returned."))
    for debit in debits:
        if debit.payment_id is None:
            payment = record_payment(
                actor,
                debit.mandate.member,
                received_on=on,
                amount_minor=debit.amount_minor,
                reference=reference_of(debit.invoice.number),
                into=into,
                from_bank=True,
            )
            debit.payment_id = payment.id
    db.session.flush()
    store_open_items({debit.mandate.member_id for debit in debits})
    for batch in dict.fromkeys(debit.batch for debit in debits):
        _note_booked(actor, batch, on)
    return [get_payment(debit.payment_id) for debit in debits if debit.payment_id is not None]


def _note_booked(actor: Actor, batch: DebitBatch, on: date) -> None:
    """Mark a batch as booked once none of its debits waits for the bank."""
    waiting = select(Debit.id).where(Debit.batch_id == batch.id, Debit.payment_id.is_(None), Debit.ended_on.is_(None))
    if batch.booked_on is None and db.session.scalar(waiting.limit(1)) is None:
        batch.booked_on = on
        db.session.flush()
        record(actor, "debits.booked", "debit_batch", batch.id, after={"on": on})


def uncredit_debit(actor: Actor, debit: Debit, *, on: date, reason: str) -> None:
    """Let a debit whose credit was something else wait for the bank again. The caller reverses its payment."""
    if debit.payment_id is None:
        raise RuleBrokenError(_("This debit has not been recorded as paid."))
    debit.payment_id = None
    debit.batch.booked_on = None
    db.session.flush()
    store_open_items([debit.mandate.member_id])
    record(actor, "debit.waiting", "debit", debit.id, after={"on": on, "reason": reason})


def return_debit(  # noqa: PLR0913 - what came back, why, and at what cost
    actor: Actor,
    debit: Debit,
    *,
    on: date,
    reason: str,
    charges_minor: int = 0,
    pass_on: bool = False,
) -> None:
    """Book a debit that the bank took back: what it settled is owed again, and the bank's charges are booked.

    ``pass_on``: the member is invoiced for the charges.
    """
    lock_accounts()
    db.session.refresh(debit)
    if debit.payment_id is None or debit.ended_on is not None:
        raise RuleBrokenError(
            _("Only a debit recorded as paid can be returned. If no money arrived, mark it as refused.")
        )
    if charges_minor < 0:
        raise RuleBrokenError(_("Charges cannot be negative."))
    invoice = debit.invoice
    text = compose_text("debit_charges", number=invoice.number)
    payment = get_payment(debit.payment_id)
    had_vote = has_vote(payment.member_id, on)
    # First of all, so that no invoice that follows from this promises another debit.
    debit.ended_on = on
    debit.end_reason = reason
    debit.charges_minor = charges_minor
    db.session.flush()
    if payment.reversed_on is None:  # earlier versions could reverse it without its debit
        reverse_payment(actor, payment, on=on, reason=reason, returned=True)
    if charges_minor:
        post_entry(
            actor,
            booked_on=first_bookable_day(on),
            text=text,
            source=compose_text("from_debit", number=debit.id),
            currency=invoice.currency,
            legs=[LegDraft(BANK_CHARGES, charges_minor), LegDraft(account_into(payment), -charges_minor)],
        )
    charges = None
    if charges_minor and pass_on:
        charges = charge_costs(actor, debit.mandate.member, amount_minor=charges_minor, text=text, issued_on=on)
    after = {"on": on, "reason": reason, "charges_minor": charges_minor, "invoice": invoice.number}
    record(actor, "debit.returned", "debit", debit.id, after=after)
    people = tell_member(debit_not_paid(debit, on, charges=charges), had_vote=had_vote)
    if charges is None:
        return
    if people:
        note_sendings(actor, {charges: people})
    else:  # no notice carries it, such as when the member has been told before
        send_invoices(actor, [charges], on=today_here())


def refuse_debit(actor: Actor, debit: Debit, *, on: date, reason: str) -> None:
    """Mark a debit of a sent batch that the bank does not collect. Nothing is booked; its member has to pay."""
    lock_accounts()
    batch = debit.batch
    db.session.refresh(debit)
    db.session.refresh(batch)
    if batch.sent_on is None or debit.ended_on is not None or debit.payment_id is not None:
        raise RuleBrokenError(
            _("You can only mark a debit as refused if it has been sent to the bank and is not yet recorded as paid.")
        )
    if not batch.sent_on <= on <= today_here():
        raise RuleBrokenError(
            _("Choose a date between %(day)s, when the batch was sent, and today.", day=batch.sent_on)
        )
    had_vote = has_vote(debit.mandate.member_id, on)
    debit.ended_on = on
    debit.end_reason = reason
    db.session.flush()
    store_open_items([debit.mandate.member_id])
    record(
        actor, "debit.refused", "debit", debit.id, after={"on": on, "reason": reason, "invoice": debit.invoice.number}
    )
    if any(other.payment_id for other in list_debits(batch)):
        # It may have been the last one that the batch waited for.
        _note_booked(actor, batch, on)
    tell_member(debit_not_paid(debit, on), had_vote=had_vote)


def undo_refusal(actor: Actor, debit: Debit) -> None:
    """Let a debit that was marked as refused by mistake wait for the bank again."""
    lock_accounts()
    db.session.refresh(debit)
    db.session.refresh(debit.batch)
    if not debit.is_refused:
        raise RuleBrokenError(_("This debit is not marked as refused."))
    _check_not_collected_again(debit)
    today = today_here()
    had_vote = has_vote(debit.mandate.member_id, today)
    debit.ended_on = None
    debit.end_reason = ""
    debit.batch.booked_on = None
    db.session.flush()
    store_open_items([debit.mandate.member_id])
    record(actor, "debit.waiting", "debit", debit.id, after={"on": today, "invoice": debit.invoice.number})
    tell_member(refusal_taken_back(debit, today), had_vote=had_vote)


def undo_return(actor: Actor, payment: Payment, *, reason: str) -> None:
    """Mark the payment's debit as collected again and reverse its charges. The caller restores the payment."""
    debit = find_debit_of(payment.id)
    if debit is None:
        return
    _check_not_collected_again(debit)
    for _payment_id, entry_id in db.session.execute(select_charge_entries().where(Debit.id == debit.id)).all():
        entry = get_entry(entry_id)
        reverse_entry(
            actor, entry, booked_on=first_bookable_day(entry.booked_on), text=reason, currency=payment.currency
        )
    debit.ended_on = None
    debit.end_reason = ""
    debit.charges_minor = 0
    db.session.flush()


def _check_not_collected_again(debit: Debit) -> None:
    # Only one debit of an instalment may run at a time, and its failure has freed it for the next batch.
    running = select(Debit).where(Debit.instalment_id == debit.instalment_id, Debit.ended_on.is_(None))
    other = db.session.scalar(running)
    if other and other.payment_id:
        raise RuleBrokenError(
            _(
                "You cannot reverse this, because the amount has been collected again in batch %(message)s. "
                "If the member has paid twice, record the first payment manually.",
                message=other.batch.message,
            )
        )
    if other:
        raise RuleBrokenError(
            _(
                "Batch %(message)s is collecting this amount again. Withdraw that batch first.",
                message=other.batch.message,
            )
        )
