"""Settle what a payment came short of, and keep that in step with the payment."""

from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.declarations import refuse_relief
from govern.finance.dues.actions.forgiving import reduce_debt
from govern.finance.dues.actions.movements import book_deduction, undo_movement
from govern.finance.dues.models import Deduction, Payment, Relief
from govern.finance.dues.queries.accounts import get_movement
from govern.finance.dues.queries.reductions import Reduction
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.differences import Difference
from govern.finance.dues.rules.reductions import Cause
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import in_cluster_language


def settle_difference(actor: Actor, payment: Payment, minor: int, difference: Difference) -> None:
    """Count the missing sum as withheld tax, or forgive it as a bank's fee."""
    if difference is Difference.TAX:
        book_deduction(actor, Deduction(payment_id=payment.id), MovementKind.WITHHELD, minor)
    elif difference is Difference.FEE:
        paid = Money(payment.amount_minor, payment.currency)
        reason = _("Bank fee on the payment of %(amount)s dated %(day)s", amount=paid, day=payment.received_on)
        fee = Reduction(Cause.BANK_FEE, payment.member, minor, in_cluster_language(reason), payment=payment)
        # A payment that settles a bill sends no email.
        reduce_debt(actor, fee, is_told=False)


def hand_over_deduction(old: Payment, new: Payment) -> None:
    """Keep the fee or tax of a payment whose day, account or reference was corrected."""
    deduction = db.session.scalar(select(Deduction).filter_by(payment_id=old.id))
    if deduction is not None:
        deduction.payment_id = new.id
        db.session.flush()


def drop_deductions(actor: Actor) -> None:
    """Undo the fee or tax of each payment that was taken back. The caller tells the member."""
    statement = select(Deduction, Payment.reversed_on).join(Payment).where(Payment.reversed_on.is_not(None))
    for deduction, reversed_on in db.session.execute(statement).all():
        if deduction.movement_id is not None:
            movement = get_movement(deduction.movement_id)
            if movement.can_be_reversed:
                day = first_bookable_day(max(movement.on, reversed_on or movement.on))
                undo_movement(actor, movement, on=day, reason=movement.text)
        else:
            relief = db.session.get_one(Relief, deduction.relief_id)
            if relief.refused_at is None:
                refuse_relief(actor, relief)
        db.session.delete(deduction)
    db.session.flush()
