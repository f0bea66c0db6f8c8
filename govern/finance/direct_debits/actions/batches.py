"""Preparing a batch for the bank, sending it, and withdrawing it."""

from collections import Counter
from dataclasses import replace
from datetime import date

from sqlalchemy import select, update

from govern.extensions import db
from govern.finance.direct_debits.mails import announce_debits, tell_withdrawn
from govern.finance.direct_debits.models import Debit, DebitBatch
from govern.finance.direct_debits.queries.batches import (
    Collectable,
    for_one_file,
    list_changed,
    list_collectable,
    list_debits,
)
from govern.finance.direct_debits.queries.mandates import is_possible
from govern.finance.direct_debits.rules.bank_file import EURO, VERSIONS, Collection, postal_address, write_pain
from govern.finance.direct_debits.rules.batches import (
    WITHDRAWN,
    BatchState,
    check_collection_day,
    check_state,
    hand_in_days,
)
from govern.finance.direct_debits.rules.countries import is_in_sepa, lacks_bic
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.accounts import lock_accounts, store_open_items
from govern.finance.invoices.queries.papers import sender_on
from govern.finance.invoices.rules.references import reference_of
from govern.finance.invoices.rules.sender import Sender
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.actions import draw_number
from govern.services.cluster.queries import today_here
from govern.services.files.actions.storage import store_generated_file
from govern.services.files.rules.uploads import XML


def prepare_batch(actor: Actor, *, scheme: Scheme, collect_on: date, version: str = VERSIONS[0]) -> DebitBatch:
    """Make a file for the bank over what is due by ``collect_on``, and give each member notice.

    Refuse when nothing is to be collected, the day is too near, or Billing lacks the account or the identifier.
    """
    lock_accounts()
    today = today_here()
    check_collection_day(collect_on, today)
    _check_sender(sender_on(today), version)
    due = list_collectable(scheme, collect_on, today)
    if not due:
        raise RuleBrokenError(_("Nothing is due for collection by that date."))
    items = for_one_file(due)
    if not items:
        # Banks would refuse all of it. Each member is named once, however many of its instalments are due.
        reasons = dict.fromkeys(f"{item.member.name}: {item.refused}" for item in due)
        raise RuleBrokenError(*reasons)
    return _make_batch(actor, items, scheme, collect_on, version)


def remake_batch(actor: Actor, batch: DebitBatch) -> DebitBatch | None:
    """Withdraw a batch that is out of date, and return one for the same day over what is still asked, if any is."""
    lock_accounts()
    db.session.refresh(batch)
    today = today_here()
    check_state(batch.state, BatchState.PREPARED)
    if today > hand_in_days(batch.collect_on).last:
        raise RuleBrokenError(
            _("The bank will no longer accept a file for this date. Withdraw the batch and prepare a new one.")
        )
    _check_sender(sender_on(today), batch.version)
    announced = Counter[int]()
    for debit in list_debits(batch):
        announced[debit.mandate.member_id] += debit.amount_minor
    _withdraw(actor, batch, today)
    items = []
    for item in list_collectable(batch.scheme, batch.collect_on, today):
        # No member pays more than was announced to it. That is why no new 14 days of notice have to run.
        minor = min(item.amount_minor, announced[item.member.id])
        if minor and not item.refused:
            items.append(replace(item, amount_minor=minor))
            announced[item.member.id] -= minor
    # The members of the new batch get its notice instead.
    dropped_members = announced.keys() - {item.member.id for item in items}
    tell_withdrawn(batch, dropped_members)
    if not items:
        return None
    return _make_batch(actor, items, batch.scheme, batch.collect_on, batch.version)


def _make_batch(actor: Actor, items: list[Collectable], scheme: Scheme, collect_on: date, version: str) -> DebitBatch:
    """Store a batch with its file and its debits, and announce them to the members."""
    today = today_here()
    sender = sender_on(today)
    message = f"DD{today.year}-{draw_number('debit', today.year):04}"
    collections = [_build_collection(item, sender, message, position) for position, item in enumerate(items, 1)]
    content = write_pain(sender, collections, scheme=scheme, collect_on=collect_on, message=message, version=version)
    batch = DebitBatch(
        message=message,
        scheme=scheme,
        collect_on=collect_on,
        currency=EURO,
        version=version,
        file_id=store_generated_file(f"{message}.xml", XML, content).id,
        prepared_at=clock.now(),
    )
    db.session.add(batch)
    db.session.flush()
    after = {"message": message, "count": len(items), "minor": sum(item.amount_minor for item in items)}
    record(actor, "debits.prepared", "debit_batch", batch.id, after=after)
    db.session.add_all(_build_debit(batch, position, item) for position, item in enumerate(items, 1))
    db.session.flush()
    # What is being collected is under way, so the members are no longer asked to transfer it.
    store_open_items({item.member.id for item in items})
    announce_debits(batch, sender)
    return batch


def _check_sender(sender: Sender, version: str) -> None:
    """Refuse while the cluster's billing details lack what this version of the file needs."""
    if not is_possible():
        raise RuleBrokenError(_("SEPA direct debits can only be collected in euros."))
    if not (sender.iban and sender.creditor_id):
        raise RuleBrokenError(_("Fill in the IBAN and creditor identifier under Billing first."))
    if not is_in_sepa(sender.iban):
        raise RuleBrokenError(_("The cluster's account is outside the SEPA area, so it cannot receive direct debits."))
    if lacks_bic(sender.iban, sender.bic):
        raise RuleBrokenError(
            _(
                "The cluster's account is outside the European Economic Area, so banks require its BIC. "
                "Enter it under Billing."
            )
        )
    if version not in VERSIONS:
        raise InputError(_("There is no version %(version)s.", version=version))
    if version == VERSIONS[1] and not sender.bic:
        raise RuleBrokenError(
            _("File format %(version)s needs the BIC of the cluster's bank. Enter it under Billing.", version=version)
        )


def _build_collection(item: Collectable, sender: Sender, message: str, position: int) -> Collection:
    mandate = item.mandate
    return Collection(
        name=mandate.holder,
        iban=mandate.iban,
        bic=mandate.bic,
        amount_minor=item.amount_minor,
        sequence=item.sequence,
        mandate=mandate.reference,
        signed_on=mandate.signed_on,
        end_to_end=f"{message}-{position}",
        text=f"{reference_of(item.number)} {item.number}",
        address=postal_address(mandate.iban, item.member.postal, creditor_iban=sender.iban) or {},
    )


def _build_debit(batch: DebitBatch, position: int, item: Collectable) -> Debit:
    return Debit(
        batch_id=batch.id,
        position=position,
        instalment_id=item.instalment_id,
        invoice_id=item.invoice_id,
        mandate_id=item.mandate.id,
        sequence=item.sequence,
        amount_minor=item.amount_minor,
    )


def check_current(batch: DebitBatch) -> None:
    """Raise RuleBrokenError for a batch that is out of date."""
    if names := list_changed(batch, today_here()):
        raise RuleBrokenError(
            _(
                "This batch is out of date, because the amount owed or the mandate has changed for these members: "
                "%(names)s. Prepare the batch again.",
                names=names,
            )
        )


def send_batch(actor: Actor, batch: DebitBatch, *, on: date) -> None:
    lock_accounts()
    check_state(batch.state, BatchState.PREPARED)
    check_current(batch)
    batch.sent_on = on
    db.session.flush()
    record(actor, "debits.sent", "debit_batch", batch.id, after={"on": on})


def withdraw_batch(actor: Actor, batch: DebitBatch, *, on: date) -> None:
    """Withdraw a batch that is not sent, or that the bank refused. Another may collect its instalments."""
    lock_accounts()
    db.session.refresh(batch)
    # A bank may credit a batch debit by debit, so one that is still "sent" can have payments already.
    booked = select(Debit.id).where(Debit.batch_id == batch.id, Debit.payment_id.is_not(None)).limit(1)
    is_over = batch.state not in {BatchState.PREPARED, BatchState.SENT}
    if is_over or db.session.scalar(booked) is not None:
        raise RuleBrokenError(_("This batch has already been withdrawn or recorded as paid."))
    members = _withdraw(actor, batch, min(on, today_here()))
    tell_withdrawn(batch, members)


def _withdraw(actor: Actor, batch: DebitBatch, on: date) -> set[int]:
    """End every debit of the batch that still runs; return their members."""
    members = {debit.mandate.member_id for debit in list_debits(batch) if debit.ended_on is None}
    batch.withdrawn_on = on
    ended = {"ended_on": on, "end_reason": WITHDRAWN}
    db.session.execute(update(Debit).where(Debit.batch_id == batch.id, Debit.ended_on.is_(None)).values(**ended))
    db.session.flush()
    record(actor, "debits.withdrawn", "debit_batch", batch.id, after={"on": on})
    store_open_items(members)
    return members
