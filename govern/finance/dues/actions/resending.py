"""Send unpaid invoices again when the address that they went to turns out to be wrong."""

from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.sending import send_invoices
from govern.finance.dues.models import OpenItem
from govern.finance.invoices.models import InvoiceSending
from govern.finance.invoices.queries.invoices import list_live
from govern.finance.invoices.queries.payers import addresses_in, contacts_of
from govern.kernel.actor import Actor
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_held
from govern.services.cluster.queries import today_here


def resend_invoices(actor: Actor, user: User, old_email: str) -> None:
    """Send those that last went to ``old_email``, of the members whose invoices now go to this person."""
    today = today_here()
    own_ids = {post.member_id for post, _label in list_held(user.id, today) if post.member_id}
    member_ids = []
    for member_id, contacts in contacts_of(own_ids, today).items():
        if any(contact.email.lower() == user.email for contact in contacts):
            member_ids.append(member_id)
    unpaid = select(OpenItem.invoice_id).where(
        OpenItem.member_id.in_(member_ids),
        OpenItem.first_on <= today,
        OpenItem.until_on > today,
        OpenItem.open_minor > 0,
    )
    sendings = select(InvoiceSending).where(InvoiceSending.invoice_id.in_(unpaid)).order_by(InvoiceSending.id)
    last_sent_to = {sending.invoice_id: sending.sent_to.lower() for sending in db.session.scalars(sendings)}
    missed_ids = [key for key, sent_to in last_sent_to.items() if old_email in addresses_in(sent_to)]
    if missed_ids:
        send_invoices(actor, list_live(missed_ids), on=today)
