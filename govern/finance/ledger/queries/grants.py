"""What the books show that payers have paid and were repaid."""

from sqlalchemy import ColumnElement, case, func, select

from govern.extensions import db
from govern.finance.ledger.models import Account, Entry, Fund, Leg
from govern.finance.ledger.queries.balances import posted
from govern.finance.ledger.queries.corrections import select_cancellations, select_origins
from govern.finance.ledger.rules.chart import GRANTS_IN_ADVANCE, OTHER_RECEIVABLES, WRITTEN_OFF, AccountKind
from govern.finance.ledger.rules.grants import GrantEntry, Payment, read_payments


def list_payments() -> list[Payment]:
    """Return by day what each entry in a payer's fund adds to what that payer has paid and was repaid."""
    is_income = Account.kind == AccountKind.INCOME
    is_in_advance = Account.code == GRANTS_IN_ADVANCE
    # To write off what a payer owes is no payment.
    is_receivable = Account.code.in_([OTHER_RECEIVABLES, WRITTEN_OFF])
    of_payers = select(Leg.entry_id).join(Fund).where(Fund.department_id.is_not(None)).correlate(None)
    cancelled = select_cancellations().subquery()
    origins = select_origins().subquery()
    first_on = func.coalesce(origins.c.first_on, Entry.booked_on)
    keys = Entry.id, Fund.department_id, Fund.code, Entry.booked_on, first_on, cancelled.c.entry_id
    statement = (
        select(*keys, -_sum(is_income), -_sum(is_in_advance), _sum(is_receivable))
        .select_from(Leg)
        .join(Entry, posted())
        .join(Account, Account.code == Leg.account_code)
        .join(Fund, Fund.code == Leg.fund_code)
        .outerjoin(cancelled, cancelled.c.reversal_id == Entry.id)
        .outerjoin(origins, origins.c.entry_id == Entry.id)
        .where(Entry.id.in_(of_payers), is_income | is_in_advance | is_receivable)
        .group_by(*keys)
        .order_by(Entry.booked_on, Entry.id, Fund.code)
    )
    entries = []
    for entry_id, payer, fund, on, first, cancels, *sums in db.session.execute(statement):
        entries.append(GrantEntry(entry_id, payer, fund, on, first, cancels, *map(int, sums)))
    return list(read_payments(entries))


def _sum(condition: ColumnElement[bool]) -> ColumnElement[int]:
    return func.sum(case((condition, Leg.minor), else_=0))
