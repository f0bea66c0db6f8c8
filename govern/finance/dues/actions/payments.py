"""What moves an account: payments, discounts, refunds, tax withheld, write-offs; and taking each back."""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import func, insert, select

from govern.extensions import db
from govern.finance.dues import signals
from govern.finance.dues.actions.accounts import add_movement, book_alone, defer, open_day, settle
from govern.finance.dues.actions.notices import (
    credit_refunded,
    forget_told,
    has_vote,
    movement_taken_back,
    payment_recovered,
    payment_taken_back,
    tell_member,
)
from govern.finance.dues.actions.recoveries import book_recoveries, tie_recoveries, undo_recoveries
from govern.finance.dues.models import AccountMovement, EarlyDiscount, Payment, Recovery, Relief
from govern.finance.dues.queries.accounts import (
    discounts_to_change,
    is_discount,
    list_open_items,
    load_facts,
    standing_of,
)
from govern.finance.dues.queries.invoices import select_payments_near
from govern.finance.dues.queries.recoveries import find_debtor, list_debtors, list_recoverable
from govern.finance.dues.rules.account import MovementKind, history, reckon
from govern.finance.dues.rules.declarations import sum_to_defer
from govern.finance.dues.rules.recoveries import recovered_by, spread
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries import get_invoice, live_on
from govern.finance.invoices.rules import tax_in
from govern.finance.ledger.actions import post_dues, post_entries, post_entry, take_from_year
from govern.finance.ledger.queries.balances import balance_of, balances_by_member, get_entry, legs_of, year_of_income
from govern.finance.ledger.rules import (
    BANK,
    EARLY_DISCOUNTS,
    PREPAYMENTS,
    RECEIVABLES,
    TAX_ON_DUES,
    TAX_WITHHELD,
    WRITTEN_OFF,
    EntryDraft,
    LegDraft,
    opposite,
)
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.actions.status import move_member
from govern.people.members.models import Member
from govern.people.members.queries.membership import list_changes
from govern.people.members.queries.register import get_member, list_names
from govern.people.members.rules import MemberStatus
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.jobs.actions import find_made, note_made


def begin_members(actor: Actor, members: Mapping[int, date]) -> None:
    """Make active which of ``members`` were admitted and have paid what was asked of them.

    Each with the day of its payment or its invoice; it begins on the later of both. Who is to leave already stays as it
    is: its money is taken all the same.
    """
    asked = select(Invoice.member_id, func.max(Invoice.issued_on).label("last_on")).where(live_on(date.max))
    last = asked.group_by(Invoice.member_id).subquery("last")
    waiting = select(Member, last.c.last_on).join(last, last.c.member_id == Member.id)
    chosen = waiting.where(Member.id.in_(list(members)), Member.status == MemberStatus.ADMITTED)
    for member, asked_on in db.session.execute(chosen).all():
        newest = next(iter(list_changes(member.id)), None)
        day = max(members[member.id], asked_on, newest.valid_from if newest else asked_on)
        leaves = newest is not None and newest.status != MemberStatus.ADMITTED
        found = standing_of(member.id, day)
        if not leaves and found.owed_minor == found.deferred_minor:
            move_member(
                actor, member, MemberStatus.ACTIVE, on=day, reason=in_cluster_language(_("The first dues are paid"))
            )


def begin_free(actor: Actor, member: Member, on: date) -> None:
    """Make a member active that was admitted and is asked for no first dues: it has nothing to pay."""
    if member.status == MemberStatus.ADMITTED:
        move_member(actor, member, MemberStatus.ACTIVE, on=on, reason=in_cluster_language(_("No first dues are asked")))


class KnownPaymentError(RuleBrokenError):
    """A payment seems to be recorded already."""


def record_payment(  # noqa: PLR0913 - the fields of a payment
    actor: Actor,
    member: Member,
    *,
    received_on: date,
    amount_minor: int,
    reference: str = "",
    key: str = "",
    into: str = BANK,
    ask_if_known: bool = False,
    named: str = "",
) -> Payment:
    """Money received from or for ``member`` on ``received_on`` (day of the cluster), in the cluster's currency.

    It settles what is due oldest first; what is left over stays as credit for the next invoice, unless it recovers a
    debt that was written off. ``key``: of the form that asks for it; sent again, it returns the payment it made first
    and books nothing. ``into``: the account of the chart that the money came into. ``ask_if_known``: refuse what seems
    to be recorded already. ``named``: what besides the reference may name its invoice.
    """
    _check_payment(amount_minor, received_on)
    book_alone()
    if (made := find_made(key)) is not None:
        return db.session.get_one(Payment, made)
    alike = select_payments_near(received_on, received_on).filter_by(member_id=member.id, amount_minor=amount_minor)
    if ask_if_known and (known := db.session.scalar(alike.limit(1))):
        raise KnownPaymentError(
            _(
                "A payment of this amount is recorded for %(day)s already. If this is another one, tick the box below.",
                day=known.received_on,
            )
        )
    draft = EntryDraft(received_on, f"Payment by {member.name}", reference, (LegDraft(into, amount_minor),))
    debtor = find_debtor(member.id)
    recovered = recovered_by(debtor, amount_minor, f"{reference}; {named}") if debtor else {}
    # Recoveries are booked first, so that the money is never a prepayment in the books.
    recoveries = book_recoveries(actor, member.id, recovered, on=received_on)
    payment = _receive(actor, member, draft, year=received_on.year)
    tie_recoveries(recoveries, payment)
    note_made(key, payment.id)
    review_discounts(actor, member.id, on=received_on)
    begin_members(actor, {member.id: received_on})
    return payment


def count_as_recovery(actor: Actor, payment: Payment, *, amount_minor: int, key: str = "") -> None:
    """Say that so much of a payment was for a written-off debt; what it paid instead is owed again."""
    book_alone()
    if find_made(key) is not None:
        return
    debtor = find_debtor(payment.member_id)
    most = list_recoverable(payment.member_id, debtor)[payment.id]
    if debtor is None or not most:
        raise RuleBrokenError(_("Nothing of this payment can be for a debt that was written off."))
    if not 0 < amount_minor <= most:
        raise RuleBrokenError(_("Up to %(amount)s of this payment can be a recovery.", amount=_money(most)))
    day = open_day(payment.received_on)
    had_vote = has_vote(payment.member_id, day)
    parts = spread(amount_minor, debtor.losses)
    tie_recoveries(book_recoveries(actor, payment.member_id, parts, on=day), payment)
    note_made(key, payment.id)
    settle(actor, [payment.member_id], on=day)
    review_discounts(actor, payment.member_id, on=day)
    tell_member(payment_recovered(payment, amount_minor, day), had_vote=had_vote)


def _check_payment(amount_minor: int, received_on: date) -> None:
    if amount_minor <= 0:
        raise RuleBrokenError(_("A payment is an amount above 0."))
    if received_on > today_here():
        raise RuleBrokenError(_("The payment is dated %(day)s, and that day has not come yet.", day=received_on))


def _receive(actor: Actor, member: Member, debits: EntryDraft, *, year: int) -> Payment:
    """``debits``: the entry without the member's side, its source the reference. ``year``: of the books."""
    currency, on, reference = get_cluster().currency, debits.booked_on, debits.source
    amount_minor = sum(leg.minor for leg in debits.legs)
    owed = max(0, balance_of(RECEIVABLES, member_id=member.id))
    draft = EntryDraft(
        on, debits.text, reference or "payment", (*debits.legs, *_credits(member.id, amount_minor, owed))
    )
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
    settle(actor, [member.id], on=on)
    return payment


def _credits(member_id: int, amount_minor: int, owed: int) -> tuple[LegDraft, ...]:
    """Return the member's side of money in: against what is owed first; the rest waits as a prepayment."""
    against = min(owed, amount_minor)
    legs = (LegDraft(RECEIVABLES, -against, member_id), LegDraft(PREPAYMENTS, against - amount_minor, member_id))
    return tuple(leg for leg in legs if leg.minor)


class Received(NamedTuple):
    """Money of a member that came in on a day."""

    member_id: int
    received_on: date
    amount_minor: int
    reference: str
    named: str = ""


def record_payments(actor: Actor, received: Sequence[Received]) -> list[int]:
    """Import past payments as ``record_payment`` does each, in this order, in a few statements; returns their keys."""
    for one in received:
        _check_payment(one.amount_minor, one.received_on)
    book_alone()
    forget_told({one.member_id for one in received})
    # What a payment recovers depends on those before it, so the few of such members are recorded one by one.
    debtors = list_debtors()
    together = iter(_record_together(actor, [one for one in received if one.member_id not in debtors]))
    keys = []
    for one in received:
        if one.member_id in debtors:
            keys.append(_record_alone(actor, one))
        else:
            keys.append(next(together))
    return keys


def _record_alone(actor: Actor, one: Received) -> int:
    payment = record_payment(
        actor,
        get_member(one.member_id),
        received_on=one.received_on,
        amount_minor=one.amount_minor,
        reference=one.reference,
        named=one.named,
    )
    return payment.id


def _record_together(actor: Actor, received: Sequence[Received]) -> list[int]:
    currency, owed = get_cluster().currency, balances_by_member(RECEIVABLES)
    members = {member.id: member for member in list_names()}
    drafts = []
    for one in received:
        left = max(0, owed.get(one.member_id, 0))
        legs = (LegDraft(BANK, one.amount_minor), *_credits(one.member_id, one.amount_minor, left))
        title = f"Payment by {members[one.member_id].name}"
        drafts.append(EntryDraft(one.received_on, title, one.reference or "payment", legs))
        owed[one.member_id] = max(0, left - one.amount_minor)
    entries = post_entries(actor, drafts, currency=currency)
    rows = [
        {
            "member_id": one.member_id,
            "received_on": one.received_on,
            "amount_minor": one.amount_minor,
            "reference": one.reference,
            "currency": currency,
            "entry_id": entry,
        }
        for one, entry in zip(received, entries, strict=True)
    ]
    if not rows:
        return []
    keys = db.session.scalars(insert(Payment).returning(Payment.id, sort_by_parameter_order=True), rows).all()
    for key, one in zip(keys, received, strict=True):
        after = {"on": one.received_on, "amount_minor": one.amount_minor, "reference": one.reference}
        record(actor, "payment.recorded", "payment", key, after={"member": members[one.member_id].code} | after)
    settle(actor, {one.member_id for one in received}, on=max(one.received_on for one in received))
    review_discounts(actor, None, on=min(one.received_on for one in received))
    begin_members(actor, {one.member_id: one.received_on for one in sorted(received, key=lambda one: one.received_on)})
    return list(keys)


def account_into(payment: Payment) -> str:
    return next(leg.account for leg in legs_of(get_entry(payment.entry_id)) if leg.minor > 0)


def take_back_by_hand(  # noqa: PLR0913 - the fields of the form
    actor: Actor, payment: Payment, *, on: date, reason: str, returned: bool, key: str = ""
) -> None:
    """Take a payment back that the bank ``returned`` or that was recorded wrongly; its debit or bank line follows.

    ``key``: of the form that asks for it; sent again, it does nothing more.
    """
    book_alone()
    if find_made(key) is not None:
        return
    _check_reversal(payment, on, reason)
    had_vote = has_vote(payment.member_id, on)
    (signals.payment_returned if returned else signals.payment_withdrawn).send(actor, payment, on, reason)
    if payment.reversed_on is None:
        reverse_payment(actor, payment, on=on, reason=reason)
    tell_member(payment_taken_back(payment, on, returned=returned), had_vote=had_vote)
    note_made(key, payment.id)


def reverse_payment(actor: Actor, payment: Payment, *, on: date, reason: str) -> None:
    """Take a payment back from ``on``. Another entry answers its entry. The caller tells the member."""
    book_alone()
    _check_reversal(payment, on, reason)
    _take_back(actor, payment, on=on, reason=reason)
    review_discounts(actor, payment.member_id, on=on)


def _check_reversal(payment: Payment, on: date, reason: str) -> None:
    db.session.refresh(payment)
    if payment.reversed_on is not None:
        raise RuleBrokenError(_("This payment was taken back already."))
    if on < payment.received_on:
        raise RuleBrokenError(_("A payment cannot be taken back before it was received."))
    if not reason.strip():
        raise RuleBrokenError(_("Say why the payment is taken back."))
    if is_discount(payment.id):
        raise RuleBrokenError(_("This is a discount for paying early. Take back the payment that earned it."))


def _take_back(actor: Actor, payment: Payment, *, on: date, reason: str, booked_on: date | None = None) -> None:
    title, source, legs = _taken_back(
        payment, reason, [leg for leg in legs_of(get_entry(payment.entry_id)) if leg.minor > 0]
    )
    entry = post_entry(
        actor, booked_on=booked_on or on, text=title, source=source, currency=payment.currency, legs=legs
    )
    payment.reversed_on = on
    payment.reversal_entry_id = entry.id
    db.session.flush()
    undo_recoveries(actor, Recovery.payment_id == payment.id, on=on)
    settle(actor, [payment.member_id], on=on)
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
        member, invoice = get_member(one.member_id), get_invoice(one.offer.invoice_id)
        tax = tax_in(one.offer.minor, invoice.amount_minor, invoice.tax_minor)
        legs = (LegDraft(EARLY_DISCOUNTS, one.offer.minor - tax), LegDraft(TAX_ON_DUES, tax))
        draft = EntryDraft(
            max(on, one.day),
            f"Discount for early payment by {member.name}",
            f"{one.number}, paid by {one.offer.until_on.isoformat()}",
            legs if tax else legs[:1],
        )
        payment = _receive(actor, member, draft, year=year_of_income(invoice.entry_id))
        db.session.add(EarlyDiscount(payment_id=payment.id, offer_id=one.offer.id))
        db.session.flush()


def reverse_payments(actor: Actor, payments: Sequence[Payment], *, reason: str) -> None:
    """Take payments of ``record_payments`` back as ``reverse_payment`` does each, from the day it was received."""
    book_alone()
    if any(payment.reversed_on is not None for payment in payments):
        raise RuleBrokenError(_("This payment was taken back already."))
    drafts = [
        EntryDraft(one.received_on, *_taken_back(one, reason, [LegDraft(BANK, one.amount_minor)])) for one in payments
    ]
    for payment, entry_id in zip(payments, post_entries(actor, drafts, currency=get_cluster().currency), strict=True):
        payment.reversed_on, payment.reversal_entry_id = payment.received_on, entry_id
        record(actor, "payment.reversed", "payment", payment.id, after={"on": payment.received_on, "reason": reason})
    db.session.flush()
    undo_recoveries(actor, Recovery.payment_id.in_([one.id for one in payments]), on=date.min)
    if payments:
        forget_told({one.member_id for one in payments})
        settle(actor, {one.member_id for one in payments}, on=max(one.received_on for one in payments))
        review_discounts(actor, None, on=min(one.received_on for one in payments))


def _taken_back(payment: Payment, reason: str, debits: list[LegDraft]) -> tuple[str, str, tuple[LegDraft, ...]]:
    """Return text, source and legs of the entry that answers a payment's, which had these ``debits``."""
    legs = (*opposite(debits), LegDraft(RECEIVABLES, payment.amount_minor, payment.member_id))
    return f"Payment taken back: {reason}", f"payment {payment.id}", legs


def refund(  # noqa: PLR0913 - the fields of a movement
    actor: Actor, member: Member, *, on: date, amount_minor: int, reason: str, key: str = "", out_of: str = BANK
) -> AccountMovement:
    """Record credit that was paid back on ``on``, out of an account of the chart; RuleBrokenError beyond the credit."""
    book_alone()
    if (made := find_made(key)) is not None:
        return db.session.get_one(AccountMovement, made)
    facts = load_facts([member.id])[member.id]
    since = [reckon(facts, on), *(account for day, account in history(facts) if on < day <= today_here())]
    credit = max(0, min(account.credit_minor for account in since))
    if not 0 < amount_minor <= credit:
        raise RuleBrokenError(
            _("%(name)s has a credit of %(amount)s. No more can be paid back.", name=member.name, amount=_money(credit))
        )
    movement = AccountMovement(
        member_id=member.id, kind=MovementKind.REFUND, on=on, amount_minor=amount_minor, text=reason
    )
    had_vote = has_vote(member.id, on)
    _record(actor, movement, out_of, key)
    tell_member(credit_refunded(movement), had_vote=had_vote)
    return movement


def record_withheld(  # noqa: PLR0913 - the fields of a movement
    actor: Actor, member: Member, *, on: date, amount_minor: int, reason: str, key: str = ""
) -> AccountMovement:
    """Record what the member paid to the tax office instead of the cluster; it settles dues as a payment does."""
    book_alone()
    if (made := find_made(key)) is not None:
        return db.session.get_one(AccountMovement, made)
    _check_open(member, amount_minor, min(standing_of(member.id, day).owed_minor for day in (on, today_here())))
    movement = AccountMovement(
        member_id=member.id, kind=MovementKind.WITHHELD, on=on, amount_minor=-amount_minor, text=reason
    )
    _record(actor, movement, TAX_WITHHELD, key)
    begin_members(actor, {member.id: on})
    return movement


def _record(actor: Actor, movement: AccountMovement, against: str, key: str = "") -> AccountMovement:
    add_movement(actor, movement, against=against)
    note_made(key, movement.id)
    settle(actor, [movement.member_id], on=movement.on)
    review_discounts(actor, movement.member_id, on=movement.on)
    return movement


def _check_open(member: Member, minor: int, owed: int) -> None:
    if not 0 < minor <= owed:
        raise RuleBrokenError(
            _("%(name)s owes %(amount)s. The amount cannot be higher.", name=member.name, amount=_money(owed))
        )


def _money(minor: int) -> Money:
    return Money(minor, get_cluster().currency)


def check_write_off(member: Member, amount_minor: int) -> None:
    """Raise RuleBrokenError for more than the member owes today."""
    _check_open(member, amount_minor, standing_of(member.id, today_here()).owed_minor)


def write_off(actor: Actor, relief: Relief) -> None:
    """Give up the sum of an approved write-off today, the oldest first: one movement for each invoice."""
    check_write_off(relief.member, relief.amount_minor)
    today, left, parts = today_here(), relief.amount_minor, Counter[Invoice]()
    for item in list_open_items(today, relief.member_id):
        minor = min(left, item.open_minor)
        parts[item.invoice] += minor
        left -= minor
    for invoice, minor in (+parts).items():
        movement = AccountMovement(
            member_id=invoice.member_id, kind=MovementKind.WRITE_OFF, on=today, amount_minor=-minor
        )
        movement.invoice_id, movement.relief_id, movement.text = invoice.id, relief.id, invoice.number
        _record(actor, movement, WRITTEN_OFF)
    begin_members(actor, {relief.member_id: today})


def start_deferral(actor: Actor, relief: Relief) -> None:
    """Fix the sum of an approved deferral by what is asked on its first day; RuleBrokenError where that is nothing."""
    first = max(today_here(), relief.valid_from)
    found = standing_of(relief.member_id, first)
    minor = sum_to_defer(found.owed_minor - found.deferred_minor, relief.percent, relief.amount_minor)
    if not minor or relief.valid_to < first:
        raise RuleBrokenError(_("Nothing is left to defer, or the last day has passed. Refuse this relief."))
    defer(actor, relief, first, minor)


def reverse_movement(actor: Actor, movement: AccountMovement, *, on: date, reason: str) -> None:
    """Undo a movement from ``on`` by its opposite."""
    book_alone()
    db.session.refresh(movement)
    if not movement.can_be_reversed:
        raise RuleBrokenError(_("This movement cannot be taken back, or was taken back already."))
    if on < movement.on and movement.kind is not MovementKind.DEFERRAL:
        raise RuleBrokenError(_("Choose the day of the entry or a later one."))
    had_vote = has_vote(movement.member_id, max(on, movement.on))
    counter = AccountMovement(
        member_id=movement.member_id,
        kind=movement.kind,
        on=max(on, movement.on),
        amount_minor=-movement.amount_minor,
        text=reason,
        invoice_id=movement.invoice_id,
        last_on=movement.last_on,
        reverses_id=movement.id,
    )
    legs = legs_of(get_entry(movement.entry_id)) if movement.entry_id else []
    # With its write-off gone, the money that was recovered pays the invoice itself.
    payers = undo_recoveries(actor, Recovery.write_off_id == movement.id, on=counter.on)
    _record(actor, counter, next((leg.account for leg in legs if leg.account != RECEIVABLES), ""))
    for payer_id in sorted(payers - {movement.member_id}):
        settle(actor, [payer_id], on=counter.on)
        review_discounts(actor, payer_id, on=counter.on)
    db.session.expire(movement)
    if movement.entry_id is not None:
        signals.entry_withdrawn.send(actor, movement.entry_id)
    tell_member(movement_taken_back(movement, counter.on, reason), had_vote=had_vote)
