"""Whether the books say of the bank what the bank says."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.banking.models import BankLine, BankMovement
from govern.finance.banking.queries.accounts import AccountRow
from govern.finance.banking.queries.lines import is_open, is_set_aside
from govern.finance.ledger.queries.balances import select_balance


@dataclass(frozen=True, slots=True)
class Agreement:
    """Money at the bank on a day: what the statements say, what the books say, and what explains the difference.

    ``waiting_minor``: of lines that nobody has booked yet; ``aside_minor``: of those set aside as not ours.
    """

    on: date
    currency: str
    bank_minor: int
    books_minor: int
    waiting_minor: int
    aside_minor: int

    @property
    def missing_minor(self) -> int:
        """What the books still lack once every line is booked; 0 when both agree."""
        return self.bank_minor - self.books_minor - self.waiting_minor - self.aside_minor


def find_agreement(rows: Sequence[AccountRow]) -> Agreement | None:
    """Books and bank on the last day of the statements; None while these do not all end with a balance on one day."""
    days = {row.last_day for row in rows}
    currencies = {row.account.currency for row in rows}
    day = next(iter(days), None)
    if day is None or len(days) > 1 or len(currencies) > 1 or any(row.balance_minor is None for row in rows):
        return None
    waiting, aside = (
        select(func.coalesce(func.sum(BankLine.amount_minor), 0))
        .join(BankMovement, BankMovement.id == BankLine.movement_id)
        .where(which, BankMovement.booked_on <= day)
        .scalar_subquery()
        for which in (is_open(), is_set_aside())
    )
    books = select_balance({row.account.ledger_account for row in rows}, day)
    said = db.session.execute(select(books.scalar_subquery(), waiting, aside)).one()
    bank = sum(row.balance_minor or 0 for row in rows)
    return Agreement(day, currencies.pop(), bank, *(int(minor) for minor in said))
