"""Payments, and the standing order of the books: what is paid too much waits as a prepayment."""

from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import insert, select, text

from govern.extensions import db
from govern.finance.dues.actions.beginning import begin_members
from govern.finance.dues.models import EarlyDiscount, Payment
from govern.finance.dues.queries.early import discounts_to_change, is_discount
from govern.finance.invoices.queries import get_invoice
from govern.finance.ledger.actions import post_dues, post_entries, post_entry, take_from_year
from govern.finance.ledger.queries.balances import balance_of, balances_by_member, get_entry, legs_of, year_of_income
from govern.finance.ledger.rules import BANK, EARLY_DISCOUNTS, PREPAYMENTS, RECEIVABLES, EntryDraft, LegDraft
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member, member_card
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster
from govern.services.jobs.actions import find_made, note_made

# Any number will do; it only has to be the same in every worker.
_BOOKS_LOCK = 622_006_963


def book_alone() -> None:
    """From here to the end of the transaction nobody else books dues.

    On PostgreSQL two requests would otherwise read the same balance or the same unbilled year, and both book it; on
    SQLite the write lock is enough.
    """
    if db.engine.dialect.name != "sqlite":
        db.session.execute(text("SELECT pg_advisory_xact_lock(:key)"), {"key": _BOOKS_LOCK})


def record_payment(  # noqa: PLR0913 - the fields of a payment
    actor: Actor,
    member: Member,
    *,
    received_on: date,
    amount_minor: int,
    reference: str = "",
    key: str = "",
    into: str = BANK,
) -> Payment:
    """Money received from or for ``member`` on ``received_on`` (day of the cluster), in the cluster's currency.

    It settles what is due oldest first; what is left over stays as credit for the next invoice. ``key``: of the form
    that asks for it; sent again, it returns the payment it made first and books nothing. ``into``: the account of the
    chart that the money came into.
    """
    if amount_minor <= 0:
        raise RuleBrokenError(_("A payment is an amount above 0."))
    book_alone()
    if (made := find_made(key)) is not None:
        return db.session.get_one(Payment, made)
    title, year = f"Payment by {member.name}", received_on.year
    payment = _receive(
        actor, member, on=received_on, amount_minor=amount_minor, into=into, title=title, reference=reference, year=year
    )
    note_made(key, payment.id)
    review_discounts(actor, member.id, on=received_on)
    begin_members(actor, {member.id: received_on})
    return payment


def _receive(  # noqa: PLR0913 - the fields of a payment
    actor: Actor, member: Member, *, on: date, amount_minor: int, into: str, title: str, reference: str, year: int
) -> Payment:
    """``year``: of the books that it belongs to."""
    currency = get_cluster().currency
    owed = max(0, balance_of(RECEIVABLES, member_id=member.id))
    draft = EntryDraft(on, title, reference or "payment", _legs(member.id, amount_minor, owed, into))
    entry = post_dues(actor, draft, year=year, currency=currency)
    payment = Payment(
        member_id=member.id,
        received_on=on,
        amount_minor=amount_minor,
        currency=currency,
        reference=reference,
        entry_id=entry.id,
    )
    db.session.add(payment)
    db.session.flush()
    after = {"member": member.code, "on": on, "amount_minor": amount_minor, "reference": reference}
    record(actor, "payment.recorded", "payment", payment.id, after=after)
    return payment


def _legs(member_id: int, amount_minor: int, owed: int, into: str) -> tuple[LegDraft, ...]:
    """Money in, against what is owed first; the rest waits as a prepayment."""
    against = min(owed, amount_minor)
    legs = (
        LegDraft(into, amount_minor),
        LegDraft(RECEIVABLES, -against, member_id),
        LegDraft(PREPAYMENTS, against - amount_minor, member_id),
    )
    return tuple(leg for leg in legs if leg.minor)


class Received(NamedTuple):
    """Money of a member that came in on a day."""

    member_id: int
    received_on: date
    amount_minor: int
    reference: str


def record_payments(actor: Actor, received: Sequence[Received]) -> list[int]:
    """Record many payments as ``record_payment`` does each, in this order, in a few statements; returns their keys."""
    if any(one.amount_minor <= 0 for one in received):
        raise RuleBrokenError(_("A payment is an amount above 0."))
    book_alone()
    currency, owed = get_cluster().currency, balances_by_member(RECEIVABLES)
    columns = select(member_card.c.id, member_card.c.code, member_card.c.name)
    cards = {key: (code, name) for key, code, name in db.session.execute(columns)}
    drafts = []
    for one in received:
        left = max(0, owed.get(one.member_id, 0))
        legs = _legs(one.member_id, one.amount_minor, left, BANK)
        title = f"Payment by {cards[one.member_id][1]}"
        drafts.append(EntryDraft(one.received_on, title, one.reference or "payment", legs))
        owed[one.member_id] = max(0, left - one.amount_minor)
    entries = post_entries(actor, drafts, currency=currency)
    rows = [
        one._asdict() | {"currency": currency, "entry_id": entry} for one, entry in zip(received, entries, strict=True)
    ]
    if not rows:
        return []
    keys = db.session.scalars(insert(Payment).returning(Payment.id, sort_by_parameter_order=True), rows).all()
    for key, one in zip(keys, received, strict=True):
        after = one._asdict() | {"member": cards[one.member_id][0], "on": one.received_on}
        told = {name: after[name] for name in ("member", "on", "amount_minor", "reference")}
        record(actor, "payment.recorded", "payment", key, after=told)
    review_discounts(actor, None, on=min(one.received_on for one in received))
    begin_members(actor, {one.member_id: one.received_on for one in sorted(received, key=lambda one: one.received_on)})
    return list(keys)


def account_into(payment: Payment) -> str:
    """The account of the chart that the money came into."""
    return next(leg.account for leg in legs_of(get_entry(payment.entry_id)) if leg.minor > 0)


def reverse_payment(actor: Actor, payment: Payment, *, on: date, reason: str, key: str = "") -> None:
    """Take a payment back from ``on``: returned by the bank, or recorded wrongly. Another entry answers its entry.

    ``key``: of the form that asks for it; sent again, it does nothing more.
    """
    book_alone()
    if find_made(key) is not None:
        return
    db.session.refresh(payment)
    if payment.reversed_on is not None:
        raise RuleBrokenError(_("This payment was taken back already."))
    if on < payment.received_on:
        raise RuleBrokenError(_("A payment cannot be taken back before it was received."))
    if not reason.strip():
        raise RuleBrokenError(_("Say why the payment is taken back."))
    if is_discount(payment.id):
        raise RuleBrokenError(_("This is a discount for paying early. Take back the payment that earned it."))
    _take_back(actor, payment, on=on, reason=reason)
    note_made(key, payment.id)
    review_discounts(actor, payment.member_id, on=on)


def _take_back(actor: Actor, payment: Payment, *, on: date, reason: str, booked_on: date | None = None) -> None:
    title, source, legs = _taken_back(payment, reason, account_into(payment))
    entry = post_entry(
        actor, booked_on=booked_on or on, text=title, source=source, currency=payment.currency, legs=legs
    )
    payment.reversed_on = on
    payment.reversal_entry_id = entry.id
    db.session.flush()
    settle(actor, payment.member_id, on=on, currency=payment.currency)
    record(actor, "payment.reversed", "payment", payment.id, after={"on": on, "reason": reason})


def review_discounts(actor: Actor, member_id: int | None, *, on: date) -> None:
    """Credit what paying early has earned, and take back what it earns no more; of one member, or of all.

    ``on``: the day of what has changed; nothing is booked before it.
    """
    gone, new = discounts_to_change(member_id)
    for payment in gone:
        day, reason = max(on, payment.received_on), "The discount is not earned any more"
        booked_on = take_from_year(actor, get_entry(payment.entry_id), on=day, currency=payment.currency)
        _take_back(actor, payment, on=day, reason=reason, booked_on=booked_on)
    for one in new:
        member = get_member(one.member_id)
        payment = _receive(
            actor,
            member,
            on=max(on, one.day),
            amount_minor=one.offer.minor,
            into=EARLY_DISCOUNTS,
            title=f"Discount for early payment by {member.name}",
            reference=f"{one.number}, paid by {one.offer.until_on.isoformat()}",
            year=year_of_income(get_invoice(one.offer.invoice_id).entry_id),
        )
        db.session.add(EarlyDiscount(payment_id=payment.id, offer_id=one.offer.id))
        db.session.flush()


def reverse_payments(actor: Actor, payments: Sequence[Payment], *, reason: str) -> None:
    """Take payments of ``record_payments`` back as ``reverse_payment`` does each, from the day it was received."""
    book_alone()
    currency = get_cluster().currency
    owed, held = balances_by_member(RECEIVABLES), balances_by_member(PREPAYMENTS)
    drafts: list[EntryDraft] = []
    places: list[int] = []
    for payment in payments:
        if payment.reversed_on is not None:
            raise RuleBrokenError(_("This payment was taken back already."))
        member_id, on = payment.member_id, payment.received_on
        places.append(len(drafts))
        drafts.append(EntryDraft(on, *_taken_back(payment, reason, BANK)))
        owed[member_id] = owed.get(member_id, 0) + payment.amount_minor
        if move := _credit_to_move(owed[member_id], -held.get(member_id, 0)):
            drafts.append(EntryDraft(on, *_moved(member_id, move)))
            owed[member_id] -= move
            held[member_id] = held.get(member_id, 0) + move
    entries = post_entries(actor, drafts, currency=currency)
    for payment, place in zip(payments, places, strict=True):
        payment.reversed_on, payment.reversal_entry_id = payment.received_on, entries[place]
        after = {"on": payment.received_on, "reason": reason}
        record(actor, "payment.reversed", "payment", payment.id, after=after)
    db.session.flush()
    if payments:
        review_discounts(actor, None, on=min(one.received_on for one in payments))


def _taken_back(payment: Payment, reason: str, into: str) -> tuple[str, str, tuple[LegDraft, ...]]:
    """Text, source and legs of the entry that answers a payment's."""
    minor = payment.amount_minor
    legs = (LegDraft(into, -minor), LegDraft(RECEIVABLES, minor, payment.member_id))
    return f"Payment taken back: {reason}", f"payment {payment.id}", legs


def settle(actor: Actor, member_id: int, *, on: date, currency: str) -> None:
    """Move a member's credit where it belongs: to what it owes, or, after a credit note, from there to prepayments."""
    owed = balance_of(RECEIVABLES, member_id=member_id)
    if move := _credit_to_move(owed, -balance_of(PREPAYMENTS, member_id=member_id)):
        title, source, legs = _moved(member_id, move)
        post_entry(actor, booked_on=on, text=title, source=source, currency=currency, legs=legs)


def _credit_to_move(owed: int, credit: int) -> int:
    """How much credit goes against what is owed; below 0, what was paid too much goes to prepayments."""
    return owed if owed < 0 else min(owed, credit)


def _moved(member_id: int, move: int) -> tuple[str, str, tuple[LegDraft, ...]]:
    """Text, source and legs of the entry that moves credit."""
    title = "Credit set against what is owed" if move > 0 else "Credit kept for the next invoice"
    return title, "settlement", (LegDraft(PREPAYMENTS, move, member_id), LegDraft(RECEIVABLES, -move, member_id))
