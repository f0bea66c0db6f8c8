"""Let a payment count again that was booked as returned by mistake."""

from sqlalchemy import update

from govern.extensions import db
from govern.finance.dues.actions.accounts import lock_accounts, recompute_accounts
from govern.finance.dues.actions.notices import causes_of, has_vote, return_taken_back, tell_member
from govern.finance.dues.actions.payments import activate_paid_members, review_discounts
from govern.finance.dues.models import AccountNotice, Payment
from govern.finance.dues.queries.recoveries import find_debtor
from govern.finance.ledger.actions.posting import reverse_entry
from govern.finance.ledger.queries.entries import get_entry
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record


def restore_payment(actor: Actor, payment: Payment, *, reason: str) -> None:
    """Undo a return, so that the payment has counted all along, and tell the member. Closed books do not change."""
    lock_accounts()
    if payment.reversal_entry_id is None:
        return
    if find_debtor(payment.member_id):
        # The payment would change how much of that debt was lost.
        raise RuleBrokenError(_("This member has a debt that was written off. Reverse the write-off first."))
    entry = get_entry(payment.reversal_entry_id)
    day = payment.reversed_on or entry.booked_on
    had_vote = has_vote(payment.member_id, day)
    reverse_entry(actor, entry, booked_on=first_bookable_day(entry.booked_on), text=reason, currency=payment.currency)
    payment.reversed_on = None
    payment.reversal_entry_id = None
    db.session.flush()
    recompute_accounts(actor, [payment.member_id], on=day)
    record(actor, "payment.restored", "payment", payment.id, after={"on": day, "reason": reason})
    review_discounts(actor, payment.member_id, on=day)
    activate_paid_members(actor, {payment.member_id: day})
    # A cause is told only once, and the member must hear of it if the payment really does come back.
    db.session.execute(update(AccountNotice).where(AccountNotice.cause.in_(causes_of(payment.id))).values(cause=None))
    tell_member(return_taken_back(payment, day), had_vote=had_vote)
