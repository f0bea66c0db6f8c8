"""Refunds, tax withheld by the payer, write-offs and deferrals, and the counter-movement that undoes each."""

from collections import Counter
from datetime import date

from govern.extensions import db
from govern.finance.dues import signals
from govern.finance.dues.actions.accounts import add_movement, book_alone, defer, settle
from govern.finance.dues.actions.payments import begin_members, review_discounts
from govern.finance.dues.models import AccountMovement, Relief
from govern.finance.dues.queries.accounts import list_open_items, load_facts, standing_of
from govern.finance.dues.rules.account import MovementKind, history, reckon
from govern.finance.dues.rules.declarations import sum_to_defer
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.queries.balances import get_entry, legs_of
from govern.finance.ledger.rules import BANK, RECEIVABLES, TAX_WITHHELD, WRITTEN_OFF
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.jobs.actions import find_made, note_made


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
    return _record(actor, movement, out_of, key)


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
    _record(actor, counter, next((leg.account for leg in legs if leg.account != RECEIVABLES), ""))
    db.session.expire(movement)
    if movement.entry_id is not None:
        signals.entry_withdrawn.send(actor, movement.entry_id)
