"""Booking lines: as payments of members, as returns of payments, as charges, as not ours - and taking that back."""

from collections.abc import Callable, Mapping, Sequence
from contextlib import nullcontext, suppress
from datetime import date
from typing import Any

from sqlalchemy import delete, func, select

from govern.extensions import db
from govern.finance.banking.models import AccountMemory, BankLine, LineBooking
from govern.finance.banking.queries.lines import (
    LineRow,
    collector,
    find_recorded,
    is_open,
    is_tied,
    list_bookings,
    list_open,
    list_refunds,
    load_row,
    open_among,
    proposals,
    received_of,
    returnable,
)
from govern.finance.banking.rules import BookingKind, check_parts
from govern.finance.banking.rules.matching import ProposedBooking
from govern.finance.dues.actions.accounts import book_alone
from govern.finance.dues.actions.notices import has_vote, payment_taken_back, tell_member
from govern.finance.dues.actions.payments import (
    account_into,
    record_payment,
    record_withheld,
    refund,
    reverse_movement,
    reverse_payment,
)
from govern.finance.dues.models import AccountMovement, Payment
from govern.finance.ledger.actions import book_by_hand, post_entry, reverse_entry, seed_chart
from govern.finance.ledger.queries.balances import find_reversal, get_entry
from govern.finance.ledger.rules import BANK, BANK_CHARGES, LegDraft, Use
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.people.members.queries.register import get_member
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language, today_here
from govern.services.jobs.actions import enqueue

LONGEST = 300
JOB = "bank.book_certain"
STEP = 100
"""Lines looked at in one transaction of the worker."""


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
) -> list[Payment]:
    """Book money received as payments of members: ``parts`` are (member id, minor units), together what was sent.

    That is the line and what banks kept of it on the way (``kept_minor``), which is the cluster's cost.
    ``withheld_minor``: tax that the one payer kept back besides. A part that was recorded by hand is only tied to the
    line, unless it is ``another`` payment. The account it came from is remembered for these members.
    ``named``: what a person typed for the payer, which may be the number of an invoice.
    """
    row = _open_row(line)
    check_parts(line.amount_minor, list(parts), kept_minor)
    _check_currency(row)
    if withheld_minor and len(parts) > 1:
        raise RuleBrokenError(_("Record tax that several members withheld on the statement of each."))
    payments = []
    for member_id, minor in parts:
        if payment := None if another else find_recorded(row, member_id, minor):
            _note(actor, line, BookingKind.KNOWN, minor, payment_id=payment.id, reason=reason)
            _transfer(actor, row, account_into(payment), minor)
        else:
            payment = record_payment(
                actor,
                get_member(member_id),
                received_on=row.movement.booked_on,
                amount_minor=minor,
                reference=(line.reference or line.end_to_end_id)[:LONGEST],
                into=row.account.ledger_account,
                named=f"{received_of(row).text}; {named}",
            )
            _note(actor, line, BookingKind.PAYMENT, minor, payment_id=payment.id, reason=reason)
        payments.append(payment)
    if withheld_minor:
        member, day = get_member(parts[0][0]), row.movement.booked_on
        tax = record_withheld(actor, member, on=day, amount_minor=withheld_minor, reason=line.reference[:LONGEST])
        _note(actor, line, BookingKind.WITHHELD, 0, entry_id=tax.entry_id)
    if kept_minor:
        _book_cost(actor, row, -kept_minor)
    _remember(line.counter_account, [member_id for member_id, _minor in parts])
    _book_charges_beside(actor, line)
    return payments


def _check_currency(row: LineRow) -> None:
    if row.movement.currency != get_cluster().currency:
        raise RuleBrokenError(
            _(
                "The account is in %(currency)s, but the books are in %(currency2)s.",
                currency=row.movement.currency,
                currency2=get_cluster().currency,
            )
        )


def _transfer(actor: Actor, row: LineRow, booked_on_account: str, minor: int) -> None:
    """Move money that was recorded by hand to the account of the chart on which the bank has it."""
    if booked_on_account != row.account.ledger_account:
        entry = post_entry(
            actor,
            booked_on=row.movement.booked_on,
            text=row.line.reference[:LONGEST] or row.account.name,
            source=f"bank line {row.line.id}",
            currency=row.movement.currency,
            legs=[LegDraft(row.account.ledger_account, minor), LegDraft(booked_on_account, -minor)],
        )
        _note(actor, row.line, BookingKind.OTHER, 0, entry_id=entry.id)


def book_refund(actor: Actor, line: BankLine, member: Member) -> None:
    """Book money out as credit that is paid back; a refund that was recorded by hand is only tied to the line."""
    row, minor = _open_row(line), -line.amount_minor
    _check_currency(row)
    if known := next((one for one in list_refunds(row) if one.member_id == member.id), None):
        _note(actor, line, BookingKind.KNOWN, line.amount_minor, entry_id=known.entry_id, reason=member.name)
        _transfer(actor, row, BANK, line.amount_minor)
    else:
        day, text, out_of = row.movement.booked_on, line.reference[:LONGEST] or member.name, row.account.ledger_account
        made = refund(actor, member, on=day, amount_minor=minor, reason=text, out_of=out_of)
        _note(actor, line, BookingKind.REFUND, line.amount_minor, entry_id=made.entry_id, reason=member.name)
    _book_charges_beside(actor, line)


def book_collection(actor: Actor, line: BankLine, debit_ids: Sequence[int], *, reason: str = "") -> list[Payment]:
    """Book money received as that of our direct debits: each settles its invoice's member, together they are the line.

    Those that were booked by hand before are only tied to the line.
    """
    row = _open_row(line)
    payments = collector().credit(actor, debit_ids, on=row.movement.booked_on, into=row.account.ledger_account)
    if sum(payment.amount_minor for payment in payments) != line.amount_minor:
        raise RuleBrokenError(_("The sum of these direct debits is not the amount of the transaction."))
    if db.session.scalar(select(Payment.id).where(Payment.id.in_([one.id for one in payments]), is_tied(Payment.id))):
        raise RuleBrokenError(_("One of these direct debits was already booked with another transaction."))
    for payment in payments:
        _note(actor, line, BookingKind.PAYMENT, payment.amount_minor, payment_id=payment.id, reason=reason)
    _book_charges_beside(actor, line)
    return payments


def _open_row(line: BankLine) -> LineRow:
    """The line under the lock of the books; RuleBrokenError when somebody has booked it."""
    book_alone()
    if not (rows := open_among([line.id])):
        raise RuleBrokenError(_("This transaction was already booked."))
    return rows[0]


def _note(  # noqa: PLR0913 - the fields of a booking
    actor: Actor,
    line: BankLine,
    kind: BookingKind,
    minor: int,
    *,
    payment_id: int | None = None,
    entry_id: int | None = None,
    reason: str = "",
) -> None:
    booking = LineBooking(
        line_id=line.id,
        kind=kind.value,
        amount_minor=minor,
        payment_id=payment_id,
        entry_id=entry_id,
        reason=reason[:LONGEST],
        at=clock.now(),
        user_id=actor.user_id,
    )
    db.session.add(booking)
    db.session.flush()
    after = {"line": line.id, "as": kind.value, "amount_minor": minor, "payment": payment_id, "reason": reason}
    record(actor, "bank_line.booked", "bank_line", line.id, after=after)


def _remember(account: str, members: Sequence[int]) -> None:
    if not account:
        return
    known = set(db.session.scalars(select(AccountMemory.member_id).where(AccountMemory.account == account)))
    for member_id in members:
        if member_id not in known:
            db.session.add(AccountMemory(account=account, member_id=member_id, learned_at=clock.now()))
    db.session.flush()


def book_certain(actor: Actor, line_ids: Sequence[int], *, skip_refused: bool = False) -> int:
    """Book those of these open lines whose proposal is certain; returns how many. Each is proposed anew first.

    ``skip_refused``: a line the books refuse, such as one of a closed period, stays open and does not stop the others.
    """
    return _book_found(actor, line_ids, lambda proposal: proposal.certain, skip_refused=skip_refused)


def book_chosen(actor: Actor, shown: Mapping[int, str]) -> int:
    """Book lines as a person has seen them proposed (line -> ``Proposal.key``); returns how many.

    What is proposed otherwise by now, because somebody booked meanwhile, stays open, and so does what the books refuse.
    """
    return _book_found(actor, list(shown), lambda proposal: shown[proposal.line_id] == proposal.key, skip_refused=True)


def _book_found(
    actor: Actor, line_ids: Sequence[int], fits: Callable[[ProposedBooking], bool], *, skip_refused: bool = False
) -> int:
    book_alone()
    rows = open_among(line_ids)
    found = proposals(rows)
    done = 0
    for row in rows:
        proposal = found.get(row.line.id)
        if proposal is None or not fits(proposal):
            continue
        with suppress(RuleBrokenError) if skip_refused else nullcontext(), db.session.begin_nested():
            book_proposal(actor, row.line, proposal)
            done += 1
    return done


def start_booking(actor: Actor) -> None:
    """Have the worker book every certain line there is now, some at a time."""
    last = db.session.scalar(select(func.max(BankLine.id)).where(is_open())) or 0
    who = {"user": actor.user_id, "name": actor.name, "label": actor.label}
    _go_on({"run": clock.now().isoformat(), "after": 0, "upto": last} | who)


def _go_on(arguments: dict[str, Any]) -> None:
    enqueue(f"{JOB}:{arguments['run']}:{arguments['after']}", JOB, arguments)


def book_in_worker(arguments: dict[str, Any]) -> None:
    """Job: book the certain ones of the next open lines, as the person who asked for it, then queue the rest."""
    actor = Actor(user_id=arguments["user"], name=arguments["name"], label=arguments["label"])
    rows = [row.line.id for row in list_open(after=arguments["after"], limit=STEP) if row.line.id <= arguments["upto"]]
    if rows:
        book_certain(actor, rows, skip_refused=True)
        _go_on(arguments | {"after": rows[-1]})


def book_proposal(actor: Actor, line: BankLine, proposal: ProposedBooking) -> None:
    reason = "; ".join(map(in_cluster_language, proposal.reasons))
    if proposal.debits:
        book_collection(actor, line, proposal.debits, reason=reason)
    else:
        book_payment(
            actor, line, proposal.parts, reason=reason, another=len(proposal.parts) == 1 and not proposal.known
        )


def book_return(actor: Actor, line: BankLine, payment: Payment, *, reason: str) -> None:
    """Money the bank took back: ``payment`` is taken back from that day, and what it settled is owed again.

    What the bank took beyond a direct debit of ours is its charges. A return recorded by hand is only tied to the line.
    """
    row = _open_row(line)
    day, why = row.movement.booked_on, reason or in_cluster_language(_("Returned by the bank"))
    charges = -line.amount_minor - payment.amount_minor
    if payment.reversed_on is not None:
        _tie_return(actor, row, payment, reason)
        return
    if charges < 0 or not collector().give_back(actor, payment, on=day, reason=why, charges_minor=charges):
        if charges:
            raise RuleBrokenError(_("The returned amount is not the amount of this payment."))
        had_vote = has_vote(payment.member_id, day)
        reverse_payment(actor, payment, on=day, reason=why)
        tell_member(payment_taken_back(payment, day, returned=True), had_vote=had_vote)
    _note(actor, line, BookingKind.RETURN, line.amount_minor, payment_id=payment.id, reason=reason)
    _book_charges_beside(actor, line)


def _tie_return(actor: Actor, row: LineRow, payment: Payment, reason: str) -> None:
    if payment not in (found.Payment for found in returnable(row)):
        raise RuleBrokenError(_("This payment was taken back already."))
    charges = sum(minor for key, minor in db.session.execute(collector().returned()) if key == payment.id)
    more = max(0, -row.line.amount_minor - payment.amount_minor - charges)
    _note(actor, row.line, BookingKind.RETURN, row.line.amount_minor + more, payment_id=payment.id, reason=reason)
    if more:
        _book_cost(actor, row, -more)
    if not charges:
        _book_charges_beside(actor, row.line)


def _book_charges_beside(actor: Actor, line: BankLine) -> None:
    """What the bank took for the movement is the cluster's cost, not the member's."""
    charges = select(BankLine).where(BankLine.movement_id == line.movement_id, BankLine.charge.is_(True), is_open())
    for charge in db.session.scalars(charges.order_by(BankLine.id)).all():
        book_charge(actor, charge)


def book_charge(actor: Actor, line: BankLine) -> None:
    row = _open_row(line)
    if line.amount_minor >= 0 and not line.charge:
        raise RuleBrokenError(_("Only money out can be a bank charge."))
    _book_cost(actor, row, line.amount_minor)


def _book_cost(actor: Actor, row: LineRow, minor: int) -> None:
    """Charges of the bank for this line; ``minor`` is below 0, above it where the bank gives some back."""
    line = row.line
    seed_chart(actor)
    entry = post_entry(
        actor,
        booked_on=row.movement.booked_on,
        text=f"Bank charges: {line.reference[:80]}" if line.reference else "Bank charges",
        source=f"bank line {line.id}",
        currency=row.movement.currency,
        legs=[
            LegDraft(BANK_CHARGES, -minor),
            LegDraft(row.account.ledger_account, minor),
        ],
    )
    _note(actor, line, BookingKind.CHARGE, minor, entry_id=entry.id)


def book_other(  # noqa: PLR0913 - the fields of a booking
    actor: Actor, line: BankLine, *, account: str, fund: str, text: str = "", use: Use | None = None
) -> None:
    """Money that is no member's: a grant, a sale, a bill paid; on ``account`` in ``fund``, from the day of the line.

    InputError for an account or a fund that is not there; RuleBrokenError for one that invoices and payments keep.
    """
    row = _open_row(line)
    _check_currency(row)
    if account == row.account.ledger_account:
        raise RuleBrokenError(_("This is the account of the bank itself. Choose what the money was for."))
    legs = [
        LegDraft(account, -line.amount_minor, fund=fund, use=use),
        LegDraft(row.account.ledger_account, line.amount_minor, fund=fund),
    ]
    document = in_cluster_language(
        _("Bank transaction %(number)s of %(name)s", number=str(line.id), name=row.account.name)
    )
    entry = book_by_hand(
        actor,
        booked_on=row.movement.booked_on,
        text=text or line.reference[:LONGEST] or line.counterparty or document,
        document=document,
        legs=legs,
    )
    _note(actor, line, BookingKind.OTHER, line.amount_minor, entry_id=entry.id, reason=text)


def set_aside(actor: Actor, line: BankLine, *, reason: str = "") -> None:
    """The line is no member's money and nothing dues have to book."""
    _open_row(line)
    _note(actor, line, BookingKind.NOT_OURS, line.amount_minor, reason=reason)


def take_back(actor: Actor, line: BankLine, *, on: date, reason: str = "") -> None:
    """Take the bookings of a line back, so that it is open again: payments and charges are reversed on ``on``.

    RuleBrokenError for a return: the payment it took back is recorded again by booking the money when it comes.
    """
    book_alone()
    bookings = list_bookings(line)
    if not bookings:
        raise RuleBrokenError(_("This transaction is not booked."))
    if any(booking.kind == BookingKind.RETURN for booking in bookings):
        raise RuleBrokenError(_("You cannot undo a return. Record the payment again when the money arrives."))
    payments = [one.payment_id for one in bookings if one.kind == BookingKind.PAYMENT]
    returns = (LineBooking.kind == BookingKind.RETURN, LineBooking.payment_id.in_(payments))
    if db.session.scalar(select(LineBooking.id).where(*returns).limit(1)):
        raise RuleBrokenError(_("The bank has returned a payment of this transaction, so its booking stays."))
    for booking in bookings:
        booking.undone_at = clock.now()
    db.session.flush()
    for booking in bookings:
        _reverse(actor, booking, on, reason or in_cluster_language(_("The bank transaction was booked wrongly")))
    db.session.flush()
    _forget(line.counter_account)
    record(actor, "bank_line.reopened", "bank_line", line.id, after={"bookings": [b.id for b in bookings]})


def _forget(account: str) -> None:
    """The members whose money from this account was a wrong booking: the next payment is not theirs either."""
    paid = (
        select(Payment.member_id)
        .join(LineBooking, LineBooking.payment_id == Payment.id)
        .join(BankLine, BankLine.id == LineBooking.line_id)
        .where(BankLine.counter_account == account, LineBooking.undone_at.is_(None))
    )
    db.session.execute(
        delete(AccountMemory).where(AccountMemory.account == account, AccountMemory.member_id.not_in(paid))
    )


def follow_withdrawn(actor: Actor, payment: Payment, on: date, reason: str) -> None:
    """Open the line of a payment again that was recorded wrongly; a debit waits for the bank again."""
    live = (LineBooking.payment_id == payment.id, LineBooking.undone_at.is_(None))
    line = db.session.scalar(select(BankLine).join(LineBooking).where(*live))
    if line is None:
        collector().uncredit(actor, payment, on=on, reason=reason)
    elif sum(1 for booking in list_bookings(line) if booking.payment) > 1:
        raise RuleBrokenError(_("This payment is one of several in a bank transaction. Undo its booking under Bank."))
    else:
        take_back(actor, line, on=on, reason=reason)


def follow_returned(actor: Actor, payment: Payment, on: date, reason: str) -> None:
    collector().give_back(actor, payment, on=on, reason=reason, charges_minor=0)


def follow_movement(actor: Actor, entry_id: int) -> None:
    live = (LineBooking.entry_id == entry_id, LineBooking.undone_at.is_(None), LineBooking.amount_minor < 0)
    if line := db.session.scalar(select(BankLine).join(LineBooking).where(*live)):
        take_back(actor, line, on=today_here())


def _reverse(actor: Actor, booking: LineBooking, on: date, reason: str) -> None:
    if booking.kind == BookingKind.KNOWN:  # it was there before the line, and stays
        return
    if booking.kind in (BookingKind.REFUND, BookingKind.WITHHELD):
        made = db.session.scalars(select(AccountMovement).where(AccountMovement.entry_id == booking.entry_id)).one()
        if made.can_be_reversed:
            reverse_movement(actor, made, on=max(on, made.on), reason=reason)
    elif payment := booking.payment:
        day = max(on, payment.received_on)
        if not collector().uncredit(actor, payment, on=day, reason=reason) and payment.reversed_on is None:
            had_vote = has_vote(payment.member_id, day)
            reverse_payment(actor, payment, on=day, reason=reason)
            tell_member(payment_taken_back(payment, day, returned=False), had_vote=had_vote)
    elif booking.entry_id is not None:
        entry, movement = get_entry(booking.entry_id), load_row(booking.line_id).movement
        if find_reversal(entry) is None:  # somebody may have reversed it in the books
            reverse_entry(actor, entry, booked_on=max(on, entry.booked_on), text=reason, currency=movement.currency)
