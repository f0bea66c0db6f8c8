"""Taking bookings off a line: because they were wrong, or because their entries were reversed."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.booking import add_parts, forget_payers
from govern.finance.banking.actions.posting import unpost
from govern.finance.banking.models import BankLine, Clearing, LineBooking
from govern.finance.banking.queries.bookings import (
    BookedPart,
    entry_of,
    list_booked_parts,
    only_confirms,
    select_bookings_of,
)
from govern.finance.banking.queries.limits import check_not_own
from govern.finance.banking.queries.lines import load_row
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.banking.rules.confirming import fit_replacements
from govern.finance.banking.rules.parts import AccountPart, EntryPart, SettlingPart
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.corrections import select_cancellations
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language


def remove_parts(actor: Actor, line: BankLine, parts: Sequence[BookedPart]) -> list[int]:
    """Undo parts of a line, and return the entries that are reversed. What the line only confirmed stays."""
    bookings = [booking for booked in parts for booking in booked.bookings]
    made = []
    for booking in bookings:
        booking.undone_at = clock.now()
        entry_id = entry_of(booking)
        if entry_id is not None and not only_confirms(booking):
            unpost(actor, entry_id, in_cluster_language(_("The bank transaction was matched incorrectly")))
            made.append(entry_id)
    db.session.flush()
    forget_payers(line.counter_account)
    record(actor, "bank_line.reopened", "bank_line", line.id, after={"bookings": [one.id for one in bookings]})
    return made


def follow_reversals(actor: Actor, after_id: int) -> None:
    """Keep lines in step with the entries after ``after_id``, so that none confirms a reversed entry.

    The line then confirms the replacement, if that fits. Otherwise it is open again.
    """
    lock_accounts()
    pairs = select_cancellations().subquery()
    mistakes = select(pairs.c.entry_id).where(pairs.c.reversal_id > after_id)
    # Reopening one line can reverse a transfer that a line of the other account confirms.
    while booking := db.session.scalar(select_bookings_of(mistakes).limit(1)):
        _follow_reversal(actor, booking, after_id)


def _follow_reversal(actor: Actor, booking: LineBooking, after_id: int) -> None:
    row = load_row(booking.line_id)
    check_not_own(actor, row.line)
    others = list_booked_parts(row.line)
    stale = next(booked for booked in others if booking in booked.bookings)
    others.remove(stale)
    remove_parts(actor, row.line, [stale])
    if not booking.amount_minor:
        # Tax that was withheld is no part of the line's sum.
        return

    typed_on = db.session.scalars(select(Clearing.account_code).filter_by(booking_id=booking.id)).all()
    new_entries = list_unconfirmed(Entry.id > after_id, others_from=date.min)
    replacements = [entry for entry in new_entries if entry.account in {row.ledger_account, *typed_on}]
    if parts := fit_replacements(booking.amount_minor, replacements):
        add_parts(actor, row, parts)
        return
    if not all(isinstance(booked.part, AccountPart | EntryPart | SettlingPart) for booked in others):
        # Reopening the line would also take back money of members, which nobody has asked for.
        raise RuleBrokenError(
            _(
                "This entry is part of the bank transaction of %(amount)s on %(day)s. Correct that transaction first.",
                amount=Money(abs(row.line.amount_minor), row.movement.currency),
                day=row.movement.booked_on,
            )
        )
    if others:
        remove_parts(actor, row.line, others)
