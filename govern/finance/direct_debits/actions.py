"""SEPA direct debit: mandates, batches, and what comes back."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import func, select, update

from govern.extensions import db
from govern.finance.direct_debits.mails import announce_debits, debit_not_paid, refusal_taken_back, tell_withdrawn
from govern.finance.direct_debits.models import Debit, DebitBatch, Mandate
from govern.finance.direct_debits.queries import (
    Collectable,
    find_mandate,
    for_one_file,
    free_reference,
    is_possible,
    list_changed,
    list_collectable,
    list_debits,
)
from govern.finance.direct_debits.rules import (
    EURO,
    MANDATE,
    VERSIONS,
    WITHDRAWN,
    BatchState,
    Collection,
    Scheme,
    check_collection_day,
    check_mandate,
    check_state,
    hand_in_days,
    postal_address,
    write_pain,
)
from govern.finance.dues.actions.accounts import book_alone, reckon_anew
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.actions.notices import has_vote, tell_member
from govern.finance.dues.actions.payments import account_into, record_payment, reverse_payment
from govern.finance.dues.actions.sending import send_invoices
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.invoices.actions import note_sendings
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules import Sender, checked_bic, checked_iban, reference_of
from govern.finance.ledger.actions import post_entry, seed_chart
from govern.finance.ledger.rules import BANK, BANK_CHARGES, LegDraft
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.audit.actions import record
from govern.services.cluster.actions import draw_number
from govern.services.cluster.queries import today_here
from govern.services.files.actions import keep_made
from govern.services.files.rules import XML


def add_mandate(  # noqa: PLR0913 - the fields of a mandate
    actor: Actor,
    member: Member,
    *,
    scheme: Scheme,
    iban: str,
    holder: str,
    signed_on: date,
    reference: str = "",
    bic: str = "",
    one_off: bool = False,
) -> Mandate:
    """Record a signed mandate; without ``reference`` it gets the member's code and a number.

    InputError for a wrong account number; RuleBrokenError while another mandate of the member stands.
    """
    today = today_here()
    if find_mandate(member.id, today) is not None:
        raise RuleBrokenError(
            _("%(name)s already has a mandate. End it before you record another one.", name=member.name)
        )
    chosen = reference.strip() or free_reference(member)
    check_mandate(chosen, signed_on, today)
    if db.session.scalar(select(Mandate.id).where(func.lower(Mandate.reference) == chosen.lower())) is not None:
        raise InputError(_("Mandate %(chosen)s exists already.", chosen=chosen))
    mandate = Mandate(
        member_id=member.id,
        reference=chosen,
        scheme=scheme,
        one_off=one_off,
        holder=holder.strip() or member.name,
        iban=checked_iban(iban),
        bic=checked_bic(bic),
        signed_on=signed_on,
        recorded_at=clock.now(),
    )
    db.session.add(mandate)
    db.session.flush()
    after = {"member": member.code, "reference": chosen, "scheme": scheme.value, "signed_on": signed_on}
    record(actor, "mandate.recorded", "mandate", mandate.id, after=after | {"account": mandate.iban[-4:]})
    return mandate


def renew_reference(actor: Actor, mandate: Mandate) -> None:
    """Give a mandate a reference that banks take; no bank knows the old one, and the notice before a debit names it."""
    if mandate.ended_on is not None or MANDATE.fullmatch(mandate.reference):
        raise RuleBrokenError(_("Banks accept this mandate reference. It does not need to change."))
    before, mandate.reference = mandate.reference, free_reference(mandate.member)
    db.session.flush()
    after = {"reference": mandate.reference}
    record(actor, "mandate.renamed", "mandate", mandate.id, before={"reference": before}, after=after)


def end_mandate(actor: Actor, mandate: Mandate, *, on: date, reason: str) -> None:
    """From ``on`` nothing is collected with it any more."""
    if mandate.ended_on is not None:
        raise RuleBrokenError(_("This mandate was already ended."))
    if on < mandate.signed_on:
        raise RuleBrokenError(_("A mandate cannot end before it was signed."))
    mandate.ended_on, mandate.end_reason = on, reason
    db.session.flush()
    record(actor, "mandate.ended", "mandate", mandate.id, after={"on": on, "reason": reason})


def prepare_batch(actor: Actor, *, scheme: Scheme, collect_on: date, version: str = VERSIONS[0]) -> DebitBatch:
    """A file for the bank over what ``list_collectable`` finds and one file takes, and a notice to each member.

    RuleBrokenError when nothing is to be collected, the day is too near, or Billing lacks account or identifier.
    """
    book_alone()
    today = today_here()
    check_collection_day(collect_on, today)
    _check_sender(sender_on(today), version)
    due = list_collectable(scheme, collect_on, today)
    found = for_one_file(due)
    if not found:
        reasons = dict.fromkeys(f"{one.member.name}: {one.refused}" for one in due)
        raise RuleBrokenError(*(reasons or [_("Nothing is to be collected by that day.")]))
    return _make_batch(actor, found, scheme, collect_on, version)


def remake_batch(actor: Actor, batch: DebitBatch) -> DebitBatch | None:
    """Withdraw a batch that is out of date, and return one for the same day over what is still asked, if anything is.

    Nobody pays more than it was told, so no new days of notice run.
    """
    book_alone()
    db.session.refresh(batch)
    today, told = today_here(), Counter[int]()
    check_state(batch.state, BatchState.PREPARED)
    if today > hand_in_days(batch.collect_on)[1]:
        raise RuleBrokenError(
            _("The bank no longer takes a file for this day. Withdraw the batch, and prepare a new one.")
        )
    for debit in list_debits(batch):
        told[debit.mandate.member_id] += debit.amount_minor
    _withdraw(actor, batch, today)
    found = []
    for one in list_collectable(batch.scheme, batch.collect_on, today):
        if not one.refused and (minor := min(one.amount_minor, told[one.member.id])):
            found.append(replace(one, amount_minor=minor))
            told[one.member.id] -= minor
    tell_withdrawn(batch, told.keys() - {one.member.id for one in found})
    return _make_batch(actor, found, batch.scheme, batch.collect_on, batch.version) if found else None


def _make_batch(actor: Actor, found: list[Collectable], scheme: Scheme, collect_on: date, version: str) -> DebitBatch:
    today = today_here()
    sender = sender_on(today)
    message = f"DD{today.year}-{draw_number('debit', today.year):04}"
    content = write_pain(
        sender,
        [_collection(one, message, nth) for nth, one in enumerate(found, 1)],
        scheme=scheme,
        collect_on=collect_on,
        message=message,
        version=version,
    )
    batch = DebitBatch(
        message=message,
        scheme=scheme,
        collect_on=collect_on,
        currency=EURO,
        version=version,
        file_id=keep_made(f"{message}.xml", XML, content).id,
        prepared_at=clock.now(),
    )
    db.session.add(batch)
    db.session.flush()
    total = sum(one.amount_minor for one in found)
    record(
        actor,
        "debits.prepared",
        "debit_batch",
        batch.id,
        after={"message": message, "count": len(found), "minor": total},
    )
    db.session.add_all(_debit(batch, nth, one) for nth, one in enumerate(found, 1))
    db.session.flush()
    reckon_anew({one.member.id for one in found})
    announce_debits(batch, sender)
    return batch


def _check_sender(sender: Sender, version: str) -> None:
    if not is_possible():
        raise RuleBrokenError(_("SEPA direct debit collects euros only."))
    if not (sender.iban and sender.creditor_id):
        raise RuleBrokenError(_("Fill in IBAN and creditor identifier under Billing first."))
    if version not in VERSIONS:
        raise InputError(_("There is no version %(version)s.", version=version))
    if version == VERSIONS[1] and not sender.bic:
        raise RuleBrokenError(
            _("%(version)s needs the BIC of the cluster's bank: fill it in under Billing.", version=version)
        )


def _collection(one: Collectable, message: str, nth: int) -> Collection:
    mandate = one.mandate
    return Collection(
        name=mandate.holder,
        iban=mandate.iban,
        bic=mandate.bic,
        amount_minor=one.amount_minor,
        sequence=one.sequence,
        mandate=mandate.reference,
        signed_on=mandate.signed_on,
        end_to_end=f"{message}-{nth}",
        text=f"{reference_of(one.number)} {one.number}",
        address=postal_address(mandate.iban, one.member.address, one.member.country) or {},
    )


def _debit(batch: DebitBatch, nth: int, one: Collectable) -> Debit:
    return Debit(
        batch_id=batch.id,
        position=nth,
        instalment_id=one.instalment_id,
        invoice_id=one.invoice_id,
        mandate_id=one.mandate.id,
        sequence=one.sequence,
        amount_minor=one.amount_minor,
    )


def check_current(batch: DebitBatch) -> None:
    """Raise RuleBrokenError for a batch that is out of date."""
    if names := list_changed(batch, today_here()):
        raise RuleBrokenError(_("This batch is out of date: %(names)s. Make it anew.", names=names))


def send_batch(actor: Actor, batch: DebitBatch, *, on: date) -> None:
    book_alone()
    check_state(batch.state, BatchState.PREPARED)
    check_current(batch)
    batch.sent_on = on
    db.session.flush()
    record(actor, "debits.sent", "debit_batch", batch.id, after={"on": on})


def withdraw_batch(actor: Actor, batch: DebitBatch, *, on: date) -> None:
    """The file does not go to the bank, or the bank refused it; its instalments may be collected another time."""
    book_alone()
    db.session.refresh(batch)
    booked = select(Debit.id).where(Debit.batch_id == batch.id, Debit.payment_id.is_not(None)).limit(1)
    is_over = batch.state not in {BatchState.PREPARED, BatchState.SENT}
    if is_over or db.session.scalar(booked) is not None:
        raise RuleBrokenError(_("This batch was already booked or withdrawn."))
    tell_withdrawn(batch, _withdraw(actor, batch, min(on, today_here())))


def _withdraw(actor: Actor, batch: DebitBatch, on: date) -> set[int]:
    """End every debit of the batch that still runs; return their members."""
    members = {debit.mandate.member_id for debit in list_debits(batch) if debit.ended_on is None}
    batch.withdrawn_on = on
    ended = {"ended_on": on, "end_reason": WITHDRAWN}
    db.session.execute(update(Debit).where(Debit.batch_id == batch.id, Debit.ended_on.is_(None)).values(**ended))
    db.session.flush()
    record(actor, "debits.withdrawn", "debit_batch", batch.id, after={"on": on})
    reckon_anew(members)
    return members


def book_batch(actor: Actor, batch: DebitBatch, *, on: date) -> None:
    """The bank has credited it: every debit becomes a payment of ``on``."""
    book_alone()
    db.session.refresh(batch)
    check_state(batch.state, BatchState.SENT)
    if min(on, today_here()) < batch.collect_on:
        raise RuleBrokenError(
            _("The bank collects the money on %(collect_on)s. Book it from that day.", collect_on=batch.collect_on)
        )
    debits = db.session.scalars(select(Debit.id).where(Debit.batch_id == batch.id, Debit.ended_on.is_(None))).all()
    if not debits:
        raise RuleBrokenError(_("The bank refused every debit of this batch. Withdraw it."))
    credit_debits(actor, debits, on=on)


def credit_debits(actor: Actor, debit_ids: Sequence[int], *, on: date, into: str = BANK) -> list[Payment]:
    """The bank has credited these debits on ``on``: each becomes a payment, unless it is one already; in their order.

    A batch whose every debit is credited is booked. ``into``: the account of the chart that the money came into.
    """
    book_alone()
    debits = db.session.scalars(
        select(Debit)
        .where(Debit.id.in_(debit_ids))
        .order_by(Debit.batch_id, Debit.position)
        .execution_options(populate_existing=True)
    ).all()
    if any(debit.ended_on is not None and debit.payment_id is None for debit in debits):
        raise RuleBrokenError(_("One of these debits was already withdrawn, refused or returned."))
    for debit in debits:
        if debit.payment_id is None:
            debit.payment_id = record_payment(
                actor,
                debit.mandate.member,
                received_on=on,
                amount_minor=debit.amount_minor,
                reference=reference_of(debit.invoice.number),
                into=into,
            ).id
    db.session.flush()
    reckon_anew({debit.mandate.member_id for debit in debits})
    for batch in dict.fromkeys(debit.batch for debit in debits):
        _note_booked(actor, batch, on)
    return [get_payment(debit.payment_id) for debit in debits if debit.payment_id is not None]


def _note_booked(actor: Actor, batch: DebitBatch, on: date) -> None:
    waiting = select(Debit.id).where(Debit.batch_id == batch.id, Debit.payment_id.is_(None), Debit.ended_on.is_(None))
    if batch.booked_on is None and db.session.scalar(waiting.limit(1)) is None:
        batch.booked_on = on
        db.session.flush()
        record(actor, "debits.booked", "debit_batch", batch.id, after={"on": on})


def uncredit_debit(actor: Actor, debit: Debit, *, on: date, reason: str) -> None:
    """The money was something else: the payment is taken back, and the debit waits for the bank again."""
    if debit.payment_id is None:
        raise RuleBrokenError(_("This debit was not booked."))
    _take_back(actor, get_payment(debit.payment_id), on, reason)
    debit.payment_id = None
    debit.batch.booked_on = None
    db.session.flush()
    reckon_anew([debit.mandate.member_id])
    record(actor, "debit.waiting", "debit", debit.id, after={"on": on, "reason": reason})


def _take_back(actor: Actor, payment: Payment, on: date, reason: str) -> None:
    if payment.reversed_on is None:  # somebody may have done it in the ledger of dues
        reverse_payment(actor, payment, on=on, reason=reason)


def return_debit(  # noqa: PLR0913 - what came back, why, and at what cost
    actor: Actor, debit: Debit, *, on: date, reason: str, charges_minor: int = 0, pass_on: bool = False
) -> None:
    """The bank took it back: so is the payment, what it settled is owed again, the bank's charges are booked.

    ``pass_on``: the member is invoiced for the charges.
    """
    book_alone()
    db.session.refresh(debit)
    if debit.payment_id is None or debit.ended_on is not None:
        raise RuleBrokenError(_("Only a booked debit can be returned. If no money came, mark it as refused."))
    if charges_minor < 0:
        raise RuleBrokenError(_("Charges cannot be below 0."))
    invoice = debit.invoice
    text = f"Charges for the returned debit of invoice {invoice.number}"
    payment = get_payment(debit.payment_id)
    had_vote = has_vote(payment.member_id, on)
    # First of all, so that no invoice that follows from this promises another debit.
    debit.ended_on, debit.end_reason, debit.charges_minor = on, reason, charges_minor
    db.session.flush()
    _take_back(actor, payment, on, reason)
    if charges_minor:
        seed_chart(actor)
        post_entry(
            actor,
            booked_on=on,
            text=text,
            source=f"debit {debit.id}",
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
    """The bank does not collect this one debit of a sent batch: its member has to pay, and nothing is booked."""
    book_alone()
    batch = debit.batch
    db.session.refresh(debit)
    db.session.refresh(batch)
    if batch.sent_on is None or debit.ended_on is not None or debit.payment_id is not None:
        raise RuleBrokenError(_("Only a debit that was sent to the bank and is not booked yet can be refused."))
    if not batch.sent_on <= on <= today_here():
        raise RuleBrokenError(_("Choose a day from %(day)s, when the batch was sent, until today.", day=batch.sent_on))
    had_vote = has_vote(debit.mandate.member_id, on)
    debit.ended_on = on
    debit.end_reason = reason
    db.session.flush()
    reckon_anew([debit.mandate.member_id])
    record(
        actor, "debit.refused", "debit", debit.id, after={"on": on, "reason": reason, "invoice": debit.invoice.number}
    )
    if any(other.payment_id for other in list_debits(batch)):
        # It may have been the last one that the batch waited for.
        _note_booked(actor, batch, on)
    tell_member(debit_not_paid(debit, on), had_vote=had_vote)


def undo_refusal(actor: Actor, debit: Debit) -> None:
    """The debit was marked as refused by mistake: it waits for the bank again."""
    book_alone()
    db.session.refresh(debit)
    db.session.refresh(debit.batch)
    if not debit.is_refused:
        raise RuleBrokenError(_("This debit is not marked as refused."))
    running = select(Debit).where(Debit.instalment_id == debit.instalment_id, Debit.ended_on.is_(None))
    if other := db.session.scalar(running):
        raise RuleBrokenError(
            _(
                "Batch %(message)s collects this amount again. Withdraw that batch first.",
                message=other.batch.message,
            )
        )
    today = today_here()
    had_vote = has_vote(debit.mandate.member_id, today)
    debit.ended_on = None
    debit.end_reason = ""
    debit.batch.booked_on = None
    db.session.flush()
    reckon_anew([debit.mandate.member_id])
    record(actor, "debit.waiting", "debit", debit.id, after={"on": today, "invoice": debit.invoice.number})
    tell_member(refusal_taken_back(debit, today), had_vote=had_vote)
