"""When the bank paid what an entry books. That is proof of payment."""

from collections.abc import Collection
from datetime import date

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.banking.models import BankLine, BankMovement, Clearing, LineBooking
from govern.finance.banking.queries.unconfirmed import select_cleared, select_money
from govern.finance.ledger.models import Account, Leg
from govern.finance.ledger.rules.chart import AccountKind


def find_bank_days(entry_ids: Collection[int]) -> dict[int, date]:
    """Return the day of the last bank transaction for each of these entries that the bank has confirmed in full."""
    # An entry that leaves a part unpaid is not confirmed in full, whatever the bank says of the rest.
    leaves_debt = select(Leg.entry_id).join(Account).where(Account.kind == AccountKind.LIABILITY, Leg.minor < 0)
    money = select_money(Leg.entry_id.in_(entry_ids), Leg.entry_id.not_in(leaves_debt.correlate(None))).subquery()
    cleared = (
        select_cleared()
        .add_columns(func.max(BankMovement.booked_on).label("last_on"))
        .join(BankLine, BankLine.id == LineBooking.line_id)
        .join(BankMovement, BankMovement.id == BankLine.movement_id)
        .where(Clearing.entry_id.in_(entry_ids))
        .subquery()
    )
    is_in_full = (
        (cleared.c.entry_id == money.c.entry_id)
        & (cleared.c.account_code == money.c.account_code)
        & (cleared.c.minor == money.c.minor)
    )
    statement = (
        select(money.c.entry_id, func.max(cleared.c.last_on))
        .outerjoin(cleared, is_in_full)
        .where(money.c.minor != 0)
        .group_by(money.c.entry_id)
        .having(func.count() == func.count(cleared.c.entry_id))
    )
    return dict(db.session.execute(statement).all())
