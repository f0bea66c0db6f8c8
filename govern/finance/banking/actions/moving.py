"""Move an imported table to the bank account that it is really of.

What its lines were booked as stays, so members notice nothing. The money follows by a transfer for each booking, as
that of a payment does which was typed on another account.
"""

import json
from collections import Counter
from collections.abc import Sequence
from typing import cast

from sqlalchemy import select

from govern.bankfiles.model import Detail, Entry
from govern.extensions import db
from govern.finance.banking.actions.booking import link_entry
from govern.finance.banking.actions.corrections import correct_line
from govern.finance.banking.actions.posting import Posted, unpost
from govern.finance.banking.models import (
    BankAccount,
    BankImport,
    BankLine,
    BankMovement,
    BankStatement,
    Clearing,
    LineBooking,
)
from govern.finance.banking.queries.bookings import entry_of, list_booked_parts, only_confirms
from govern.finance.banking.queries.imports import list_move_targets
from govern.finance.banking.queries.lines import load_row
from govern.finance.banking.queries.previews import load_known
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.identity import Found, Keys, fingerprint_of, sort_out
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.ledger.queries.entries import get_entry, legs_of
from govern.finance.ledger.queries.periods import closed_through
from govern.finance.ledger.rules.periods import check_open
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language


def move_import(actor: Actor, run: BankImport, target: BankAccount) -> None:
    """Move all that a table added to ``target``. Refuse closed periods, and movements that the account has already."""
    lock_accounts()
    db.session.refresh(run)
    if target not in list_move_targets(run):
        raise RuleBrokenError(_("This import cannot be moved to that account."))
    movements = db.session.scalars(select(BankMovement).filter_by(import_id=run.id).order_by(BankMovement.id)).all()
    if movements:
        check_open(min(movement.booked_on for movement in movements), closed_through())
    occurrences: Counter[Keys] = Counter()
    for movement, keys in zip(movements, _make_keys(movements, target), strict=True):
        _move(actor, movement, target, keys, occurrences[keys])
        occurrences[keys] += 1
    for statement in db.session.scalars(select(BankStatement).filter_by(import_id=run.id)):
        statement.account_id = target.id
    run.mapping = canonical_text(json.loads(run.mapping) | {"account_id": target.id})
    db.session.flush()
    record(actor, "bank_file.moved", "bank_import", run.id, after={"file": run.file_name, "account": target.name})


def _make_keys(movements: Sequence[BankMovement], target: BankAccount) -> list[Keys]:
    """Return the keys by which the next file of ``target`` will know the movements. Refuse any that it has."""
    entries = [_as_read(movement) for movement in movements]
    prints = [fingerprint_of(target.number, entry, "csv") for entry in entries]
    if any(state is not Found.NEW for state in sort_out(prints, load_known(entries)[target.id])):
        raise RuleBrokenError(
            _(
                "Some of these transactions have already been imported into %(name)s. Undo that import first.",
                name=target.name,
            )
        )
    return [fingerprint.keys for fingerprint in prints]


def _as_read(movement: BankMovement) -> Entry:
    details = [
        Detail(
            line.amount_minor,
            reference=line.reference,
            counterparty=line.counterparty,
            account=line.counter_account,
            end_to_end_id=line.end_to_end_id,
        )
        for line in _list_lines(movement)
    ]
    return Entry(movement.booked_on, movement.amount_minor, tuple(details), bank_reference=movement.bank_reference)


def _list_lines(movement: BankMovement) -> Sequence[BankLine]:
    return db.session.scalars(select(BankLine).filter_by(movement_id=movement.id).order_by(BankLine.id)).all()


def _move(actor: Actor, movement: BankMovement, target: BankAccount, keys: Keys, occurrence: int) -> None:
    code = target.ledger_account_on(movement.booked_on)
    links = {line.id: _unlink(actor, line, code) for line in _list_lines(movement)}
    movement.account_id = target.id
    movement.bank_key = keys.bank
    movement.sender_key = keys.sender
    movement.content_key = keys.content
    movement.occurrence = occurrence
    db.session.flush()
    for line_id, of_line in links.items():
        for posted in of_line:
            link_entry(actor, load_row(line_id), posted, reason=posted.text)


def _unlink(actor: Actor, line: BankLine, code: str) -> list[Posted]:
    """Take a line off its entries, and return those that it is to confirm again on the ledger account ``code``."""
    bookings = [booking for booked in list_booked_parts(line) if booked.part for booking in booked.bookings]
    # These only brought typed money to the wrong account.
    detours = [booking for booking in bookings if booking.kind == BookingKind.OTHER and not booking.amount_minor]
    links = [_as_posted(booking, code) for booking in bookings if booking not in detours]
    if any(_is_transfer_with(posted, code) for posted in links):
        # It would become a transfer from the account to itself, so a person has to book it anew.
        correct_line(actor, line, [])
        return []
    for booking in bookings:
        booking.undone_at = clock.now()
    for booking in detours:
        unpost(actor, cast("int", booking.entry_id), in_cluster_language(_("Correction")))
    return links


def _as_posted(booking: LineBooking, code: str) -> Posted:
    account = code
    # Tax that was withheld is on no bank account.
    if booking.amount_minor:
        cleared_on = db.session.scalar(select(Clearing.account_code).filter_by(booking_id=booking.id))
        account = cleared_on or load_row(booking.line_id).ledger_account
    kind = BookingKind.KNOWN if only_confirms(booking) else BookingKind(booking.kind)
    entry_id = cast("int", entry_of(booking))
    return Posted(kind, entry_id, account, booking.amount_minor, booking.payment_id, booking.reason)


def _is_transfer_with(posted: Posted, code: str) -> bool:
    return posted.account != code and any(leg.account == code for leg in legs_of(get_entry(posted.entry_id)))
