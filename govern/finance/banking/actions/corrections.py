"""Correcting a booking in one step: what changed is reversed and posted anew, and members hear only of the result."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import date

from govern.finance.banking import signals
from govern.finance.banking.actions.booking import add_parts
from govern.finance.banking.actions.kept_fees import note_kept_fee
from govern.finance.banking.actions.posting import Origin, Posted, post_parts, return_payment, unpost
from govern.finance.banking.actions.reopening import follow_reversals, remove_parts
from govern.finance.banking.models import BankLine
from govern.finance.banking.queries.bookings import find_payment_of, find_typed, list_booked_parts
from govern.finance.banking.queries.lines import list_bookings, load_row
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.parts import MemberPart, Part, check_parts, sum_parts
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.corrections import as_one_change
from govern.finance.dues.actions.deductions import drop_deductions, hand_over_deduction
from govern.finance.dues.actions.invoicing import cancel_invoice
from govern.finance.dues.actions.naming import change_named_invoice, set_named_invoice
from govern.finance.dues.actions.notices import explain_fee
from govern.finance.dues.actions.payments import deactivate_unpaid_members
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.queries.naming import list_nameable, list_named
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.actions.corrections import hand_over_papers, note_replacement
from govern.finance.ledger.queries.corrections import last_entry_id
from govern.finance.ledger.queries.periods import closed_through
from govern.finance.ledger.rules.periods import check_open
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import QuestionError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.jobs.actions.submissions import find_made, note_made


class NeedlessFeesError(QuestionError):
    """The slip has caused fees, and nobody has said yet whether to cancel them. ``fees``: a name by invoice."""

    def __init__(self, fees: Mapping[int, str]) -> None:
        super().__init__(
            _(
                "Nothing has been saved yet. Choose whether to cancel the fees that were charged because of this "
                "mistake."
            )
        )
        self.fees = fees


def correct_line(
    actor: Actor, line: BankLine, parts: Sequence[Part], *, cancel_fees: Collection[int] | None = ()
) -> list[Posted]:
    """Book a line as ``parts`` instead, and leave alone those that it has already. With none it is open again.

    ``cancel_fees``: the invoices to cancel if the slip caused them. With None, NeedlessFeesError names them.
    """
    with _correcting(actor, cancel_fees):
        row = load_row(line.id)
        booked_parts = list_booked_parts(line)
        if not booked_parts:
            raise RuleBrokenError(_("This transaction has not been matched."))
        if parts:
            check_parts(parts, line.amount_minor, row.movement.currency)
        new = list(parts)
        wrong = []
        for booked in booked_parts:
            if booked.part in new:
                new.remove(booked.part)
            else:
                wrong.append(booked)
        mistakes = remove_parts(actor, line, wrong) if wrong else []
        posted = add_parts(actor, row, new)
        _note_replacements(actor, mistakes, posted)
        _follow_payments(actor, mistakes, posted)
        _name_typed_invoices(actor, parts, [booking.payment_id for booking in list_bookings(line)])
    note_kept_fee(actor, line, parts)
    return posted


def correct_typed(
    actor: Actor,
    entry_id: int,
    parts: Sequence[Part],
    origin: Origin | None = None,
    *,
    cancel_fees: Collection[int] | None = (),
) -> list[Posted]:
    """Replace a typed payment, return or refund by ``parts``. With none it is only reversed.

    ``origin`` has the right account, day and reference, if those were wrong. For ``cancel_fees`` see ``correct_line``.
    """
    with _correcting(actor, cancel_fees):
        typed = find_typed(entry_id)
        if typed is None:
            raise RuleBrokenError(_("This entry cannot be reversed, or has already been reversed."))
        as_typed = Origin(typed.account, typed.day, typed.reference)
        origin = origin or as_typed
        if parts:
            check_parts(parts, sum_parts(parts), get_cluster().currency)
        new = list(parts)
        if origin == as_typed and typed.part in new:
            new.remove(typed.part)
            if kept := find_payment_of(entry_id):
                _name_typed_invoices(actor, parts, [kept.id])
            return post_parts(actor, origin, new)
        unpost(actor, entry_id, in_cluster_language(_("Correction")))
        posted = post_parts(actor, origin, new)
        _note_replacements(actor, [entry_id], posted)
        _follow_payments(actor, [entry_id], posted)
        _name_typed_invoices(actor, parts, [one.payment_id for one in posted])
    return posted


def record_return(actor: Actor, payment: Payment, *, on: date, reason: str, key: str = "") -> None:
    """Record by hand that the bank has taken a payment back.

    ``key`` identifies the form: if that is sent again, nothing more happens.
    """
    lock_accounts()
    if find_made(key) is not None:
        return
    check_open(on, closed_through())
    return_payment(actor, payment, on=on, reason=reason)
    note_made(key, payment.id)


@contextmanager
def _correcting(actor: Actor, cancel_fees: Collection[int] | None) -> Iterator[None]:
    """Make the steps inside one correction, and then do what follows from their result."""
    lock_accounts()
    after_id = last_entry_id()
    with as_one_change(actor) as members:
        yield
        follow_reversals(actor, after_id)
        drop_deductions(actor)
        deactivate_unpaid_members(actor, after_id)
        _cancel_fees(actor, list(members), cancel_fees)


def _note_replacements(actor: Actor, mistakes: Sequence[int], posted: Sequence[Posted]) -> None:
    """Pair reversed entries with new ones in order. The last new one replaces any that are left."""
    if not posted:
        return
    for position, entry_id in enumerate(mistakes):
        replacement = posted[min(position, len(posted) - 1)]
        note_replacement(actor, entry_id, replacement.entry_id)
    # A cost that is split keeps its papers in every part.
    for further in posted[len(mistakes) :]:
        if mistakes and further.kind is BookingKind.OTHER:
            hand_over_papers(actor, mistakes[-1], further.entry_id)


def _follow_payments(actor: Actor, mistakes: Sequence[int], posted: Sequence[Posted]) -> None:
    """Let a corrected payment that stays with its member keep its invoice and, at the same amount, its fee or tax."""
    replaced = {old.member_id: old for old in map(find_payment_of, mistakes) if old}
    charges_minor = -sum(one.minor for one in posted if one.kind is BookingKind.CHARGE)
    for one in posted:
        if one.kind is not BookingKind.PAYMENT or one.payment_id is None:
            continue
        new = get_payment(one.payment_id)
        old = replaced.get(new.member_id)
        if old is None:
            continue
        if new.amount_minor == old.amount_minor:
            hand_over_deduction(old, new)
        elif 0 < new.amount_minor - old.amount_minor == charges_minor:
            explain_fee(old, new)
        named = list_named([old.entry_id, new.entry_id])
        invoice = named.get(old.entry_id)
        if new.reference != old.reference:
            invoice = named.get(new.entry_id, invoice)
        set_named_invoice(actor, new, invoice)


def _name_typed_invoices(actor: Actor, parts: Sequence[Part], payment_ids: Sequence[int | None]) -> None:
    """Where the number of an invoice was typed in place of the member, let the member's payment pay that."""
    typed = {part.member_id: part.named for part in parts if isinstance(part, MemberPart) and part.minor > 0}
    for payment in map(get_payment, filter(None, payment_ids)):
        if payment.member_id not in typed:
            continue
        for invoice in list_nameable(payment.member_id):
            if invoice.number == typed[payment.member_id]:
                change_named_invoice(actor, payment, invoice)


def _cancel_fees(actor: Actor, members: Collection[int], chosen: Collection[int] | None) -> None:
    fees = [fee for found in signals.needless_fees.send(members) for fee in found]
    if fees and chosen is None:
        raise NeedlessFeesError({fee.id: _name_fee(fee) for fee in fees})
    for fee in fees:
        if fee.id in (chosen or ()):
            reason = in_cluster_language(_("We charged this fee by mistake."))
            cancel_invoice(actor, fee, reason=reason, on=today_here())


def _name_fee(fee: Invoice) -> str:
    amount = Money(fee.amount_minor, fee.currency)
    return _("%(member)s: %(text)s, %(amount)s", member=get_member(fee.member_id).name, text=fee.title, amount=amount)
