"""Check and book a reduction that is decided. ``forgiving`` says who may decide it."""

from sqlalchemy import delete

from govern.extensions import db
from govern.finance.dues.actions.invoicing import cancel_invoice, check_credit_note
from govern.finance.dues.actions.movements import book_deduction, check_within_debt, write_off_items
from govern.finance.dues.models import Deduction, ReductionRequest, Relief
from govern.finance.dues.queries.reductions import Reduction, is_due, list_reducible, reduction_of
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.reductions import Cause
from govern.finance.invoices.queries.invoices import is_cancelled, remainder_of
from govern.kernel.actor import Actor
from govern.kernel.currency import Money
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import today_here


def check_reduction(reduction: Reduction) -> None:
    """Refuse a reduction that cannot be booked as the account stands today."""
    invoice = reduction.invoice
    if reduction.minor <= 0:
        raise RuleBrokenError(_("The amount must be more than 0."))
    if invoice is not None and is_cancelled(invoice):
        raise RuleBrokenError(_("Invoice %(number)s has already been cancelled.", number=invoice.number))
    if reduction.cause is Cause.CREDIT:
        _check_credit(reduction)
        return
    if reduction.cause is Cause.BANK_FEE and reduction.payment is None:
        raise RuleBrokenError(_("First record the payment from which the bank deducted its fee."))
    open_minor = sum(item.open_minor for item in list_reducible(reduction))
    if invoice is not None and reduction.minor > open_minor:
        unpaid = Money(open_minor, invoice.currency)
        raise RuleBrokenError(
            _(
                "The amount outstanding on invoice %(number)s is %(amount)s. You cannot enter more than that.",
                amount=unpaid,
                number=invoice.number,
            )
        )
    if reduction.payment is not None and reduction.minor > open_minor:
        raise RuleBrokenError(_("This difference is no longer owed."))
    check_within_debt(reduction.member, reduction.minor, open_minor)
    if reduction.payment is not None and reduction.minor >= reduction.payment.amount_minor:
        raise RuleBrokenError(_("Bank charges must be less than the payment."))


def _check_credit(reduction: Reduction) -> None:
    invoice = reduction.invoice
    if invoice is None:
        raise RuleBrokenError(_("Choose the invoice."))
    check_credit_note(invoice, reduction.minor)
    most_minor = remainder_of(invoice).amount_minor
    if reduction.minor > most_minor:
        most = Money(most_minor, invoice.currency)
        raise RuleBrokenError(_("The credit note amount must be above 0 and cannot exceed %(amount)s.", amount=most))


def check_still_wanted(relief: Relief) -> Reduction:
    """Return what a waiting relief asks for, unless payments or corrections have overtaken it."""
    reduction = reduction_of(relief)
    check_reduction(reduction)
    request = db.session.get(ReductionRequest, relief.id)
    # An agreed lower price holds whatever was paid. A fee or a loss must not come off a month that is yet to come.
    if request is not None and request.was_due and reduction.cause is not Cause.CREDIT and not is_due(reduction):
        raise RuleBrokenError(_("The member has paid since this was requested. Refuse or withdraw the request."))
    return reduction


def book_reduction(actor: Actor, reduction: Reduction, *, relief_id: int | None = None) -> dict[int, int]:
    """Book a checked reduction, and return by entry of the books how much it forgave.

    A credit note is mailed. Of anything else the caller tells the member.
    """
    if reduction.cause is Cause.CREDIT and reduction.invoice is not None:
        today = today_here()
        note = cancel_invoice(actor, reduction.invoice, reason=reduction.reason, on=today, amount_minor=reduction.minor)
        return {note.entry_id: reduction.minor}
    if reduction.payment is not None:
        deduction = start_deduction(reduction.payment.id, relief_id)
        movements = [book_deduction(actor, deduction, MovementKind.BANK_FEE, reduction.minor, reduction.invoice)]
    else:
        movements = write_off_items(actor, list_reducible(reduction), reduction.minor, relief_id)
    return {movement.entry_id: -movement.amount_minor for movement in movements if movement.entry_id}


def start_deduction(payment_id: int, relief_id: int | None) -> Deduction:
    """Tie a fee to its payment, in the place of one that waited, was refused or was reversed."""
    db.session.execute(delete(Deduction).filter_by(payment_id=payment_id))
    deduction = Deduction(payment_id=payment_id, relief_id=relief_id)
    db.session.add(deduction)
    db.session.flush()
    return deduction
