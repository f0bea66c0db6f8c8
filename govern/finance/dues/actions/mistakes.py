"""Take back all that was asked of a member that was entered by mistake."""

from collections.abc import Sequence

from sqlalchemy import delete, select

from govern.extensions import db
from govern.finance.dues.actions.invoicing import cancel_invoice
from govern.finance.dues.models import Assessment, AssessmentVotes
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import never_cancelled
from govern.finance.invoices.rules.claims import NOTES
from govern.finance.ledger.queries.balances import balances_by_member
from govern.finance.ledger.rules.chart import PREPAYMENTS, RECEIVABLES
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import today_here


def list_to_cancel(member_id: int) -> Sequence[Invoice]:
    statement = select(Invoice).where(Invoice.member_id == member_id, Invoice.kind.not_in(NOTES), never_cancelled())
    return db.session.scalars(statement.order_by(Invoice.id)).all()


def cancel_dues(actor: Actor, member_id: int, *, reason: str) -> None:
    """Cancel the member's invoices by credit notes; RuleBrokenError if that does not empty its account."""
    for invoice in list_to_cancel(member_id):
        cancel_invoice(actor, invoice, reason=reason, on=today_here())
    if any(balances_by_member(account).get(member_id) for account in (RECEIVABLES, PREPAYMENTS)):
        raise RuleBrokenError(
            _("This would not bring the member's balance to zero. Reverse the other entries on its statement first.")
        )
    # Dues that stayed calculated would be invoiced again, and count as income in a budget.
    assessed = select(Assessment.id).where(Assessment.member_id == member_id)
    db.session.execute(delete(AssessmentVotes).where(AssessmentVotes.assessment_id.in_(assessed)))
    db.session.execute(delete(Assessment).where(Assessment.member_id == member_id))
