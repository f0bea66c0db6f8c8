"""Book money that came for a written-off debt against the loss, and undo that. The caller recomputes the account."""

from collections.abc import Mapping, Sequence
from datetime import date

from sqlalchemy import ColumnElement

from govern.extensions import db
from govern.finance.dues.actions.accounts import add_movement
from govern.finance.dues.models import AccountMovement, Payment, Recovery
from govern.finance.dues.queries.recoveries import list_recoveries
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.recoveries import Loss
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.rules.chart import WRITTEN_OFF
from govern.kernel.actor import Actor

Booked = Sequence[tuple[Loss, AccountMovement]]


def book_recoveries(actor: Actor, member_id: int, parts: Mapping[Loss, int], *, on: date) -> Booked:
    """Book the parts of a payment that are for written-off debts, so that they lower the loss and pay no invoice.

    ``parts`` are minor units by loss. The caller ties the result to the payment with ``link_recoveries``.
    """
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
        add_movement(actor, movement, against=WRITTEN_OFF, booked_on=first_bookable_day(movement.on))
        booked.append((loss, movement))
    return booked


def link_recoveries(booked: Booked, payment: Payment) -> None:
    for loss, movement in booked:
        db.session.add(Recovery(movement_id=movement.id, payment_id=payment.id, write_off_id=loss.write_off_id))
    db.session.flush()


def undo_recoveries(actor: Actor, which: ColumnElement[bool], *, on: date) -> set[int]:
    """Undo the recoveries that match ``which``, and return the members on whose accounts they were.

    A recovery is a part of a payment that went to a written-off debt. It falls when either of the two is taken back.
    """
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
        add_movement(actor, counter, against=WRITTEN_OFF, booked_on=first_bookable_day(counter.on))
        db.session.expire(movement, ["counter"])
        members.add(movement.member_id)
    return members
