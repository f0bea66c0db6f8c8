"""Keep what payers have not spent out of a year's result."""

from collections.abc import Sequence

from sqlalchemy import select

from govern.extensions import db
from govern.finance.ledger.actions.posting import post_entry
from govern.finance.ledger.models import Fund
from govern.finance.ledger.rules.booking_texts import compose_text
from govern.finance.ledger.rules.grants import Deferral
from govern.kernel.actor import Actor
from govern.services.cluster.queries import get_cluster


def book_deferrals(actor: Actor, deferrals: Sequence[Deferral]) -> None:
    """Post the entries that bring grants received in advance to what is unspent. Closed funds take them too."""
    if not deferrals:
        return
    # Of two who close at once, the second waits here and then finds the year closed.
    db.session.scalars(select(Fund).where(Fund.department_id.is_not(None)).with_for_update(key_share=True)).all()
    for deferral in deferrals:
        grant = deferral.grant
        post_entry(
            actor,
            booked_on=grant.day,
            text=compose_text("unspent_grant", payer=grant.name, year=grant.day.year),
            source=compose_text("from_closing"),
            currency=get_cluster().currency,
            legs=deferral.legs,
        )
