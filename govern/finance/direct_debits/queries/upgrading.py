"""What the upgrade of the bank has to know of the direct debits that earlier versions stored."""

from sqlalchemy import select

from govern.extensions import db
from govern.finance.direct_debits.models import Debit
from govern.finance.ledger.models import Entry, Leg
from govern.finance.ledger.queries.corrections import is_standing
from govern.finance.ledger.rules.booking_texts import compose_text
from govern.finance.ledger.rules.chart import BANK_CHARGES


def list_returned_debits() -> dict[int, int | None]:
    """Return the payment of each debit that came back, with the entry of its charges if there were any."""
    charges = select(Entry).join(Leg).where(Leg.account_code == BANK_CHARGES, is_standing())
    # The entry names its debit in its source, whose stored words never change.
    by_source = {entry.source: entry.id for entry in db.session.scalars(charges)}
    returned = {}
    for debit in db.session.scalars(select(Debit).where(Debit.ended_on.is_not(None))):
        if debit.payment_id is not None:
            returned[debit.payment_id] = by_source.get(compose_text("from_debit", number=debit.id))
    return returned
