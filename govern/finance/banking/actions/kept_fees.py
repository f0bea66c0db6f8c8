"""A fee that a bank kept of one member's payment, entered on the line's own page. It is forgiven like any other."""

from collections.abc import Sequence

from govern.extensions import db
from govern.finance.banking.models import BankLine
from govern.finance.banking.queries.lines import list_bookings
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.parts import Part, find_kept_fee
from govern.finance.dues.actions.accounts import lock_accounts
from govern.finance.dues.actions.forgiving import judge_reduction, note_forgiven
from govern.finance.dues.models import ForgivenAlone
from govern.finance.dues.queries.forecast import Forecast
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.queries.reductions import Reduction
from govern.finance.dues.rules.reductions import Cause, Verdict, explain_own_member
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here


def check_kept_fee(actor: Actor, parts: Sequence[Part], booked: Sequence[Part] = ()) -> None:
    """Refuse a fee that this person cannot forgive alone, unless the line is ``booked`` with it already."""
    fee = find_kept_fee(parts)
    if fee is None or fee == find_kept_fee(booked):
        return
    lock_accounts()
    verdict = judge_reduction(actor, fee.member_id, fee.minor)
    if verdict is Verdict.REFUSED:
        raise RuleBrokenError(explain_own_member(get_member(fee.member_id).name))
    if verdict is Verdict.WAITS:
        raise RuleBrokenError(
            _(
                "This bank fee needs a second person's approval. Record the payment without the fee, then select "
                "“Reduce” on the invoice."
            )
        )


def note_kept_fee(actor: Actor, line: BankLine, parts: Sequence[Part]) -> None:
    """Keep for the annual accounts the fee among the parts that a line has just been booked as, if there is one."""
    fee = find_kept_fee(parts)
    if fee is None:
        return
    bookings = list_bookings(line)
    payment_id = next(booking.payment_id for booking in bookings if booking.payment_id)
    charges = [booking for booking in bookings if booking.kind == BookingKind.CHARGE and booking.amount_minor < 0]
    entries = {charge.entry_id: -charge.amount_minor for charge in charges if charge.entry_id}
    noted = [db.session.get(ForgivenAlone, entry_id) for entry_id in entries]
    if all(earlier is not None and earlier.member_id == fee.member_id for earlier in noted):
        return
    payment = get_payment(payment_id)
    # The fee is a part of the payment here, so ask how the member would stand without it.
    without = Forecast([fee.member_id], today_here()).of_return(payment, fee.minor)
    reduction = Reduction(Cause.BANK_FEE, payment.member, fee.minor, reason="", payment=payment)
    note_forgiven(actor, reduction, entries, restored_vote=without.changes_vote)
