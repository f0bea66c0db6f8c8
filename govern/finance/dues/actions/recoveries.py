"""Book money that came for a written-off debt against the loss, and undo that. The caller settles."""

from collections.abc import Mapping, Sequence
from datetime import date

from sqlalchemy import ColumnElement

from govern.extensions import db
from govern.finance.dues.actions.accounts import add_movement
from govern.finance.dues.models import AccountMovement, Payment, Recovery
from govern.finance.dues.queries.recoveries import list_recoveries
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.recoveries import Loss
from govern.finance.ledger.rules import WRITTEN_OFF
from govern.kernel.actor import Actor

Booked = Sequence[tuple[Loss, AccountMovement]]


def book_recoveries(actor: Actor, member_id: int, parts: Mapping[Loss, int], *, on: date) -> Booked:
    """Book these parts of a payment on the account of who paid. ``tie_recoveries`` says which payment it is."""
    booked = []
    for loss, minor in parts.items():
        movement = AccountMovement(
            member_id=member_id,
            kind=MovementKind.RECOVERY,
            # A payment that is recorded late may be older than the write-off. Until then it paid an open invoice.
            on=max(on, loss.on),
            amount_minor=minor,
            invoice_id=loss.invoice_id,
            text=loss.number,
        )
        add_movement(actor, movement, against=WRITTEN_OFF)
        booked.append((loss, movement))
    return booked


def tie_recoveries(booked: Booked, payment: Payment) -> None:
    for loss, movement in booked:
        db.session.add(Recovery(movement_id=movement.id, payment_id=payment.id, write_off_id=loss.write_off_id))
    db.session.flush()


def undo_recoveries(actor: Actor, which: ColumnElement[bool], *, on: date) -> set[int]:
    """Take back the recoveries whose payment or write-off is taken back; return on whose accounts they were."""
    members = set()
    for movement in list_recoveries(which):
        counter = AccountMovement(
            member_id=movement.member_id,
            kind=movement.kind,
            on=max(on, movement.on),
            amount_minor=-movement.amount_minor,
            invoice_id=movement.invoice_id,
            text=movement.text,
            reverses_id=movement.id,
        )
        add_movement(actor, counter, against=WRITTEN_OFF)
        db.session.expire(movement, ["counter"])
        members.add(movement.member_id)
    return members
