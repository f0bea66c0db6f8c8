"""Record what moves an account besides payments: refunds, tax withheld, write-offs and deferrals."""

from collections import Counter
from collections.abc import Sequence
from datetime import date, timedelta

from govern.extensions import db
from govern.finance.dues.actions.accounts import add_movement, defer, lock_accounts, name_invoice, recompute_accounts
from govern.finance.dues.actions.notices import (
    Change,
    credit_refunded,
    explain_correction,
    has_vote,
    movement_taken_back,
    tell_member,
    withheld_words,
)
from govern.finance.dues.actions.payments import activate_paid_members, review_discounts
from govern.finance.dues.actions.recoveries import undo_recoveries
from govern.finance.dues.models import AccountMovement, Deduction, OpenItem, Payment, Recovery, Relief
from govern.finance.dues.queries.accounts import load_facts, standing_of
from govern.finance.dues.queries.naming import find_paid_short, list_named, list_open_parts
from govern.finance.dues.rules.account import MovementKind, history, reckon, unrefunded_credit
from govern.finance.dues.rules.declarations import sum_to_defer
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.actions.corrections import note_mistake
from govern.finance.ledger.queries.corrections import last_entry_id
from govern.finance.ledger.queries.entries import get_entry, legs_of
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES, RECEIVABLES, TAX_WITHHELD, WRITTEN_OFF
from govern.finance.ledger.signals import entries_reversed
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.jobs.actions.submissions import find_made, note_made

REFUND_WITHIN = timedelta(days=365)
"""How long after an invoice has used a credit the bank can still show that it was paid back."""


def refund(  # noqa: PLR0913 - the fields of a movement
    actor: Actor,
    member: Member,
    *,
    on: date,
    amount_minor: int,
    reason: str,
    key: str = "",
    out_of: str = BANK,
    bank_day: date | None = None,
) -> AccountMovement:
    """Record that credit was paid back to a member on ``on``; RuleBrokenError for more than its credit.

    ``out_of`` is the chart's account that the money left. ``key`` identifies the form: if that is sent again, the first
    refund is returned. ``bank_day`` is when the money left, if a statement of the bank proves that.
    """
    lock_accounts()
    earlier_id = find_made(key)
    if earlier_id is not None:
        return db.session.get_one(AccountMovement, earlier_id)
    credit_minor = max(0, _refundable(member.id, on, bank_day))
    if not 0 < amount_minor <= credit_minor:
        credit = _money(credit_minor)
        refusal = _(
            "%(name)s has a credit of %(amount)s. You cannot refund more than that.", name=member.name, amount=credit
        )
        if 0 < amount_minor <= _refundable(member.id, on, bank_day or on):
            refusal = _(
                "%(refusal)s A bill has used the rest. If you have already paid it back, import the bank "
                "statement and book the refund there.",
                refusal=refusal,
            )
        raise RuleBrokenError(refusal)
    movement = AccountMovement(
        member_id=member.id, kind=MovementKind.REFUND, on=on, amount_minor=amount_minor, text=reason
    )
    had_vote = has_vote(member.id, on)
    _record_movement(actor, movement, out_of, key)
    tell_member(credit_refunded(movement), had_vote=had_vote)
    return movement


def _refundable(member_id: int, on: date, bank_day: date | None) -> int:
    """Return the most that can be recorded as paid back on ``on``, which may lie in the past."""
    facts = load_facts([member_id])[member_id]
    today = today_here()
    # Credit that an invoice has used since then is not there to be paid back.
    credits_since = [account.credit_minor for day, account in history(facts) if on < day <= today]
    unused_minor = min([reckon(facts, on).credit_minor, *credits_since])

    paid_back = [span for span in facts.money if span.minor < 0]
    is_correction = any(span.first == span.until == on for span in paid_back)
    if bank_day is None and not is_correction:
        return unused_minor
    # This money did leave, so a later invoice is open again. A later refund may be the same money, though.
    left_on = bank_day or on
    refunded_since = -sum(span.minor for span in paid_back if left_on < span.first and today < span.until)
    credit_then = reckon(facts, left_on).credit_minor
    # In a closed period, a refund that was taken back still counts on its day.
    credit_then -= sum(span.minor for span in paid_back if span.first <= left_on < span.until <= on)
    # The invoice may also be dated before the refund.
    earlier_credit = unrefunded_credit(facts, left_on - REFUND_WITHIN, left_on, today)
    return max(unused_minor, credit_then - refunded_since, earlier_credit)


def record_withheld(  # noqa: PLR0913 - the fields of a movement
    actor: Actor, member: Member, *, on: date, amount_minor: int, reason: str, key: str = ""
) -> AccountMovement:
    """Record what the member paid to the tax office instead of the cluster; it settles dues as a payment does.

    ``key`` identifies the form: if that is sent again, the first movement is returned.
    """
    lock_accounts()
    earlier_id = find_made(key)
    if earlier_id is not None:
        return db.session.get_one(AccountMovement, earlier_id)
    # The cluster never had this money, so it must not become credit: neither on its own day nor today.
    owed_then = standing_of(member.id, on).owed_minor
    owed_today = standing_of(member.id, today_here()).owed_minor
    check_within_debt(member, amount_minor, min(owed_then, owed_today))
    movement = AccountMovement(
        member_id=member.id, kind=MovementKind.WITHHELD, on=on, amount_minor=-amount_minor, text=reason
    )
    _record_movement(actor, movement, TAX_WITHHELD, key, named_id=find_paid_short(member.id, amount_minor, reason))
    # A new member that has thereby paid its first dues becomes active.
    activate_paid_members(actor, {member.id: on})
    explain_correction(Change("", member.id, on, *withheld_words(amount_minor)))
    return movement


def _record_movement(
    actor: Actor, movement: AccountMovement, against: str, key: str = "", *, named_id: int | None = None
) -> None:
    """Book a movement against an account of the chart, and bring the member's account and discounts up to date."""
    add_movement(actor, movement, against=against)
    name_invoice(movement.entry_id, named_id)
    note_made(key, movement.id)
    recompute_accounts(actor, [movement.member_id], on=movement.on)
    review_discounts(actor, movement.member_id, on=movement.on)


def check_within_debt(member: Member, minor: int, owed_minor: int) -> None:
    if not 0 < minor <= owed_minor:
        raise RuleBrokenError(
            _("%(name)s owes %(amount)s. You cannot enter more than that.", name=member.name, amount=_money(owed_minor))
        )


def _money(minor: int) -> Money:
    return Money(minor, get_cluster().currency)


def book_deduction(
    actor: Actor, deduction: Deduction, kind: MovementKind, minor: int, invoice: Invoice | None = None
) -> AccountMovement:
    """Count a bank's fee or withheld tax as paid on the day of its payment, for ``invoice`` or else the payment's."""
    payment = db.session.get_one(Payment, deduction.payment_id)
    invoice = invoice or list_named([payment.entry_id]).get(payment.entry_id)
    if minor > sum(part.open_minor for part in list_open_parts([payment.member_id])[payment.member_id]):
        raise RuleBrokenError(_("This difference is no longer owed."))
    day = first_bookable_day(payment.received_on)
    movement = AccountMovement(
        member_id=payment.member_id,
        kind=kind,
        on=day,
        amount_minor=-minor,
        relief_id=deduction.relief_id,
        text=invoice.number if invoice else payment.member.name,
    )
    against = BANK_CHARGES if kind is MovementKind.BANK_FEE else TAX_WITHHELD
    _record_movement(actor, movement, against, named_id=invoice.id if invoice else None)
    deduction.movement_id = movement.id
    db.session.add(deduction)
    db.session.flush()
    activate_paid_members(actor, {payment.member_id: day})
    return movement


def write_off_items(
    actor: Actor, items: Sequence[OpenItem], amount_minor: int, relief_id: int | None
) -> list[AccountMovement]:
    """Give up so much of one member's open instalments today, in their order, with one movement for each invoice."""
    today = today_here()
    payer_id = items[0].member_id
    left_minor = amount_minor
    by_invoice = Counter[Invoice]()
    for item in items:
        minor = min(left_minor, item.open_minor)
        if minor > 0:
            by_invoice[item.invoice] += minor
            left_minor -= minor
    movements = []
    for invoice, minor in by_invoice.items():
        movement = AccountMovement(
            member_id=invoice.member_id,  # after a merger this is not the member that owes it
            kind=MovementKind.WRITE_OFF,
            on=today,
            amount_minor=-minor,
            invoice_id=invoice.id,
            relief_id=relief_id,
            text=invoice.number,
        )
        _record_movement(actor, movement, WRITTEN_OFF)
        movements.append(movement)
    # A new member that owes nothing more now becomes active.
    activate_paid_members(actor, {payer_id: today})
    return movements


def start_deferral(actor: Actor, relief: Relief) -> None:
    """Fix the sum of an approved deferral by what is asked on its first day; RuleBrokenError where that is nothing."""
    first_day = max(today_here(), relief.valid_from)
    standing = standing_of(relief.member_id, first_day)
    asked_minor = standing.owed_minor - standing.deferred_minor
    minor = sum_to_defer(asked_minor, relief.percent, relief.amount_minor)
    if not minor or relief.valid_to < first_day:
        raise RuleBrokenError(
            _("There is nothing left to defer, or the end date has passed, so you need to refuse this concession.")
        )
    defer(actor, relief, first_day, minor)


def reverse_movement(actor: Actor, movement: AccountMovement, *, on: date, reason: str) -> None:
    """Cancel a movement, and have the line of the bank follow, if it has one."""
    lock_accounts()
    after_id = last_entry_id()
    cancel_movement(actor, movement, on=on, reason=reason)
    entries_reversed.send(actor, after_id)


def cancel_movement(actor: Actor, movement: AccountMovement, *, on: date, reason: str) -> None:
    """Undo a movement from ``on``, and tell the member."""
    lock_accounts()
    day = max(on, movement.on)
    had_vote = has_vote(movement.member_id, day)
    undo_movement(actor, movement, on=on, reason=reason)
    tell_member(movement_taken_back(movement, day, reason), had_vote=had_vote)


def undo_movement(actor: Actor, movement: AccountMovement, *, on: date, reason: str) -> None:
    """Undo a movement from ``on`` by recording its opposite. The caller tells the member."""
    lock_accounts()
    db.session.refresh(movement)  # somebody may have taken it back before the lock was ours
    if not movement.can_be_reversed:
        raise RuleBrokenError(_("This entry cannot be reversed, or has already been reversed."))
    # A deferral can be approved for the future, and taken back before it begins.
    if on < movement.on and movement.kind is not MovementKind.DEFERRAL:
        raise RuleBrokenError(_("Choose a date on or after the date of the entry."))
    day = max(on, movement.on)
    counter = AccountMovement(
        member_id=movement.member_id,
        kind=movement.kind,
        on=day,
        amount_minor=-movement.amount_minor,
        text=reason,
        invoice_id=movement.invoice_id,
        last_on=movement.last_on,
        reverses_id=movement.id,
    )
    against = _account_booked_against(movement)
    # With its write-off gone, the money that was recovered pays the invoice itself.
    payers = undo_recoveries(actor, Recovery.write_off_id == movement.id, on=day)
    _record_movement(actor, counter, against)
    for payer_id in sorted(payers - {movement.member_id}):
        recompute_accounts(actor, [payer_id], on=day)
        review_discounts(actor, payer_id, on=day)
    # So that it is read again with its counter-movement.
    db.session.expire(movement)
    if movement.entry_id and counter.entry_id:
        note_mistake(movement.entry_id, counter.entry_id)


def _account_booked_against(movement: AccountMovement) -> str:
    """Return the account on the other side of the member's in a movement's entry; "" where there is none."""
    if not movement.entry_id:
        return ""
    for leg in legs_of(get_entry(movement.entry_id)):
        if leg.account != RECEIVABLES:
            return leg.account
    return ""
