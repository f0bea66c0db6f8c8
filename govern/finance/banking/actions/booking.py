"""Booking one line: as payments of members, a refund, a return, charges, other money, or as not ours."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.models import AccountMemory, BankLine, LineBooking
from govern.finance.banking.queries.entries import list_entries_by_hand
from govern.finance.banking.queries.lines import (
    LineRow,
    find_recorded,
    get_collector,
    is_booked_from_line,
    is_open,
    list_refunds,
    load_row,
    open_among,
    received_of,
)
from govern.finance.banking.queries.recorded_returns import find_line_of_charges
from govern.finance.banking.queries.returns import list_returnable
from govern.finance.banking.rules.bookings import BookingKind, check_parts
from govern.finance.dues.actions.accounts import first_bookable_day, lock_accounts
from govern.finance.dues.actions.movements import record_withheld, refund
from govern.finance.dues.actions.notices import has_vote, payment_taken_back, tell_member
from govern.finance.dues.actions.payments import account_into, record_payment, reverse_payment
from govern.finance.dues.models import Payment
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.actions.posting import post_entry
from govern.finance.ledger.rules.booking_texts import compose_text
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language

LONGEST_TEXT = 300


def book_payment(  # noqa: PLR0913 - the fields of a booking
    actor: Actor,
    line: BankLine,
    parts: Sequence[tuple[int, int]],
    *,
    reason: str = "",
    kept_minor: int = 0,
    withheld_minor: int = 0,
    another: bool = False,
    named: str = "",
    recorded_on: date | None = None,
) -> list[Payment]:
    """Book money received as payments of members, and return them.

    ``parts`` are (member id, minor units). They add up to what was sent: the line, and what banks deducted on the way
    (``kept_minor``), which is the cluster's cost. ``withheld_minor`` is tax that the payer kept back besides.
    ``another`` says that a like payment that was recorded by hand is not this one. ``named`` is what a person typed
    for the payer, which may be the number of an invoice. ``recorded_on`` picks one of several like payments.
    """
    row = _lock_open_line(line)
    check_parts(line.amount_minor, list(parts), kept_minor)
    _check_currency(row)
    if withheld_minor and len(parts) > 1:
        raise RuleBrokenError(_("If several members withheld tax, record it on each member's statement."))
    day = row.movement.booked_on
    payments = []
    for member_id, minor in parts:
        payment = None if another else find_recorded(row, member_id, minor, recorded_on)
        if payment is not None:
            # Somebody recorded this money before the statement came. A second payment would credit it twice.
            _add_booking(actor, line, BookingKind.KNOWN, minor, payment_id=payment.id, reason=reason)
            _move_to_bank_account(actor, row, account_into(payment), minor)
        else:
            payment = record_payment(
                actor,
                get_member(member_id),
                received_on=day,
                amount_minor=minor,
                reference=(line.reference or line.end_to_end_id)[:LONGEST_TEXT],
                into=row.account.ledger_account,
                named=f"{received_of(row).text}; {named}",
                from_bank=True,
            )
            _add_booking(actor, line, BookingKind.PAYMENT, minor, payment_id=payment.id, reason=reason)
        payments.append(payment)
    member_ids = [member_id for member_id, _minor in parts]
    if withheld_minor:
        payer = get_member(member_ids[0])
        tax = record_withheld(
            actor, payer, on=_booking_day(row), amount_minor=withheld_minor, reason=line.reference[:LONGEST_TEXT]
        )
        # The tax never reached the bank, and the bookings of a line must add up to the line.
        _add_booking(actor, line, BookingKind.WITHHELD, 0, entry_id=tax.entry_id)
    if kept_minor:
        _book_cost(actor, row, -kept_minor)
    _remember_account(line.counter_account, member_ids)
    _book_charges_beside(actor, line)
    return payments


def _booking_day(row: LineRow) -> date:
    """Return the day on which a line goes into the books: the bank's, or the first open one if that is closed."""
    return first_bookable_day(row.movement.booked_on)


def _check_currency(row: LineRow) -> None:
    if row.movement.currency != get_cluster().currency:
        raise RuleBrokenError(
            _(
                "The account is in %(currency)s, but the books are in %(currency2)s.",
                currency=row.movement.currency,
                currency2=get_cluster().currency,
            )
        )


def _move_to_bank_account(actor: Actor, row: LineRow, booked_on_account: str, minor: int) -> None:
    """Move money that was recorded by hand to the account of the chart on which the bank has it."""
    if booked_on_account != row.account.ledger_account:
        entry = post_entry(
            actor,
            booked_on=_booking_day(row),
            text=row.line.reference[:LONGEST_TEXT] or row.account.name,
            source=compose_text("from_bank_line", number=row.line.id),
            currency=row.movement.currency,
            legs=[LegDraft(row.account.ledger_account, minor), LegDraft(booked_on_account, -minor)],
        )
        _add_booking(actor, row.line, BookingKind.OTHER, 0, entry_id=entry.id)


def book_refund(actor: Actor, line: BankLine, member: Member) -> None:
    """Book money out as credit that is paid back; a refund that was recorded by hand is only linked to the line."""
    row = _lock_open_line(line)
    _check_currency(row)
    recorded = next((candidate for candidate in list_refunds(row) if candidate.member_id == member.id), None)
    if recorded is not None:
        _add_booking(actor, line, BookingKind.KNOWN, line.amount_minor, entry_id=recorded.entry_id, reason=member.name)
        _move_to_bank_account(actor, row, BANK, line.amount_minor)
    else:
        made = refund(
            actor,
            member,
            on=_booking_day(row),
            amount_minor=-line.amount_minor,
            reason=line.reference[:LONGEST_TEXT] or member.name,
            out_of=row.account.ledger_account,
            bank_day=row.movement.booked_on,
        )
        _add_booking(actor, line, BookingKind.REFUND, line.amount_minor, entry_id=made.entry_id, reason=member.name)
    _book_charges_beside(actor, line)


def book_collection(actor: Actor, line: BankLine, debit_ids: Sequence[int], *, reason: str = "") -> list[Payment]:
    """Book money received as the credit for these direct debits, which must add up to the line.

    Debits that were booked by hand before are only linked to the line.
    """
    row = _lock_open_line(line)
    payments = get_collector().credit(actor, debit_ids, on=row.movement.booked_on, into=row.account.ledger_account)
    if sum(payment.amount_minor for payment in payments) != line.amount_minor:
        raise RuleBrokenError(_("These direct debits do not add up to the transaction amount."))
    payment_ids = [payment.id for payment in payments]
    booked_elsewhere = select(Payment.id).where(Payment.id.in_(payment_ids), is_booked_from_line(Payment.id))
    if db.session.scalar(booked_elsewhere):
        raise RuleBrokenError(_("One of these direct debits has already been booked with another transaction."))
    for payment in payments:
        _add_booking(actor, line, BookingKind.PAYMENT, payment.amount_minor, payment_id=payment.id, reason=reason)
    _book_charges_beside(actor, line)
    return payments


def _lock_open_line(line: BankLine) -> LineRow:
    """Take the lock of the books and read the line again. Refuse one that somebody has booked meanwhile."""
    lock_accounts()
    rows = open_among([line.id])
    if not rows:
        raise RuleBrokenError(_("This transaction has already been booked."))
    return rows[0]


def _add_booking(  # noqa: PLR0913 - the fields of a booking
    actor: Actor,
    line: BankLine,
    kind: BookingKind,
    minor: int,
    *,
    payment_id: int | None = None,
    entry_id: int | None = None,
    reason: str = "",
) -> None:
    """Store what a line, or a part of it, was booked as, and log it."""
    booking = LineBooking(
        line_id=line.id,
        kind=kind.value,
        amount_minor=minor,
        payment_id=payment_id,
        entry_id=entry_id,
        reason=reason[:LONGEST_TEXT],
        at=clock.now(),
        user_id=actor.user_id,
    )
    db.session.add(booking)
    db.session.flush()
    after = {"line": line.id, "as": kind.value, "amount_minor": minor, "payment": payment_id, "reason": reason}
    record(actor, "bank_line.booked", "bank_line", line.id, after=after)


def _remember_account(account: str, members: Sequence[int]) -> None:
    """Remember that these members paid from an account, so that its next payment is proposed for them."""
    if not account:
        return
    known = set(db.session.scalars(select(AccountMemory.member_id).where(AccountMemory.account == account)))
    for member_id in members:
        if member_id not in known:
            db.session.add(AccountMemory(account=account, member_id=member_id, learned_at=clock.now()))
    db.session.flush()


def book_return(actor: Actor, line: BankLine, payment: Payment, *, reason: str) -> None:
    """Book money out as the return of ``payment``: what it settled is owed again from the day of the line.

    If the line is more than the payment, the rest is the bank's charges.
    """
    row = _lock_open_line(line)
    day = _booking_day(row)
    why = reason or in_cluster_language(_("Returned by the bank"))
    if payment.reversed_on is not None:
        _link_recorded_return(actor, row, payment, reason)
        return
    charges = -line.amount_minor - payment.amount_minor
    was_our_debit = False
    if charges >= 0:
        # For a debit of ours, the collector reverses the payment, books the charges and tells the member.
        was_our_debit = get_collector().give_back(actor, payment, on=day, reason=why, charges_minor=charges)
    returned_minor = line.amount_minor
    if not was_our_debit:
        if charges and not _is_returnable(row, payment):
            raise RuleBrokenError(_("The amount returned does not match this payment."))
        had_vote = has_vote(payment.member_id, day)
        reverse_payment(actor, payment, on=day, reason=why)
        tell_member(payment_taken_back(payment, day, returned=True), had_vote=had_vote)
        returned_minor = -payment.amount_minor
    # The entry tells a return that this line made from one that it was only tied to.
    _add_booking(
        actor,
        line,
        BookingKind.RETURN,
        returned_minor,
        payment_id=payment.id,
        entry_id=payment.reversal_entry_id,
        reason=reason,
    )
    if charges and not was_our_debit:
        _book_cost(actor, row, -charges)
    _book_charges_beside(actor, line)


def _is_returnable(row: LineRow, payment: Payment) -> bool:
    return payment in [candidate.Payment for candidate in list_returnable(row)]


def _link_recorded_return(actor: Actor, row: LineRow, payment: Payment, reason: str) -> None:
    """Link a line to a return that was recorded by hand, and book only the charges that were not recorded then."""
    if not _is_returnable(row, payment):
        raise RuleBrokenError(_("This payment has already been reversed."))
    returned = db.session.execute(get_collector().returned())
    recorded_charges = sum(minor for payment_id, minor in returned if payment_id == payment.id)
    line_charges = -row.line.amount_minor - payment.amount_minor
    if line_charges and (other_line_id := find_line_of_charges(payment)):
        raise RuleBrokenError(
            _(
                "This amount includes charges, but the charges for this return are matched to a separate "
                "transaction on %(day)s. Reverse that first, in Bank > Booked transactions.",
                day=load_row(other_line_id).movement.booked_on,
            )
        )
    # The bank's figure corrects the recorded one, up or down. A line without charges leaves them to another line.
    further_charges = line_charges - recorded_charges if line_charges else 0
    returned_minor = row.line.amount_minor + further_charges
    _add_booking(actor, row.line, BookingKind.RETURN, returned_minor, payment_id=payment.id, reason=reason)
    if further_charges:
        _book_cost(actor, row, -further_charges)
    # Charges that were recorded with the return may be the very ones that the bank lists beside it.
    if not recorded_charges:
        _book_charges_beside(actor, row.line)


def _book_charges_beside(actor: Actor, line: BankLine) -> None:
    """Book the charges that the bank lists in the same movement. They are the cluster's cost, not the member's."""
    charges = select(BankLine).where(BankLine.movement_id == line.movement_id, BankLine.charge.is_(True), is_open())
    for charge in db.session.scalars(charges.order_by(BankLine.id)).all():
        # One that may have been entered by hand stays open, so that a person can match it.
        if not list_entries_by_hand(load_row(charge.id)):
            book_charge(actor, charge)


def book_charge(actor: Actor, line: BankLine) -> None:
    row = _lock_open_line(line)
    if line.amount_minor >= 0 and not line.charge:
        raise RuleBrokenError(_("Only an outgoing payment can be a bank charge."))
    _book_cost(actor, row, line.amount_minor)


def _book_cost(actor: Actor, row: LineRow, minor: int) -> None:
    """Book the bank's charges for a line. ``minor`` is below 0, or above it where the bank gives some back."""
    line = row.line
    if line.reference:
        text = compose_text("bank_charges_for", text=line.reference[:80])
    else:
        text = compose_text("bank_charges")
    entry = post_entry(
        actor,
        booked_on=_booking_day(row),
        text=text,
        source=compose_text("from_bank_line", number=line.id),
        currency=row.movement.currency,
        legs=[
            LegDraft(BANK_CHARGES, -minor),
            LegDraft(row.account.ledger_account, minor),
        ],
    )
    _add_booking(actor, line, BookingKind.CHARGE, minor, entry_id=entry.id)


def book_other(  # noqa: PLR0913 - the fields of a booking
    actor: Actor, line: BankLine, *, account: str, fund: str, text: str = "", use: Use | None = None
) -> None:
    """Book money that is no member's, such as a grant, a sale or a bill, on ``account`` in ``fund``.

    Refuse an account or a fund that does not exist, and an account on which only invoices and payments may book.
    """
    row = _lock_open_line(line)
    _check_currency(row)
    if account == row.account.ledger_account:
        raise RuleBrokenError(_("This is the bank account itself. Choose what the money was for."))
    legs = [
        LegDraft(account, -line.amount_minor, fund=fund, use=use),
        LegDraft(row.account.ledger_account, line.amount_minor, fund=fund),
    ]
    document = in_cluster_language(
        _("Bank transaction %(number)s on %(name)s", number=str(line.id), name=row.account.name)
    )
    entry = book_by_hand(
        actor,
        booked_on=_booking_day(row),
        text=text or line.reference[:LONGEST_TEXT] or line.counterparty or document,
        document=document,
        legs=legs,
    )
    _add_booking(actor, line, BookingKind.OTHER, line.amount_minor, entry_id=entry.id, reason=text)


def match_entry(actor: Actor, line: BankLine, entry_id: int) -> None:
    """Tie a line to the entry that was written by hand for it. Nothing more is entered in the books."""
    row = _lock_open_line(line)
    entries = {entry.id: entry for entry in list_entries_by_hand(row)}
    if entry_id not in entries:
        raise RuleBrokenError(_("That entry does not match this transaction. Choose again."))
    # If the entry is a member's payment, that payment must stop waiting for a line.
    payment_id = db.session.scalar(select(Payment.id).filter_by(entry_id=entry_id))
    _add_booking(
        actor,
        line,
        BookingKind.KNOWN,
        line.amount_minor,
        payment_id=payment_id,
        entry_id=entry_id,
        reason=entries[entry_id].text,
    )


def set_aside(actor: Actor, line: BankLine, *, reason: str = "") -> None:
    """Mark a line as not ours. Nothing is entered in the books."""
    _lock_open_line(line)
    _add_booking(actor, line, BookingKind.NOT_OURS, line.amount_minor, reason=reason)
