"""What the books show that payers have paid and were repaid, and what a closing must do about it."""

from collections.abc import Container, Sequence
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Select, case, func, select

from govern.database.statements import build_once
from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.models import Account, Entry, Fund, Leg
from govern.finance.ledger.queries.balances import posted, select_balance
from govern.finance.ledger.queries.corrections import select_cancellations, select_origins
from govern.finance.ledger.rules.chart import GRANTS, GRANTS_IN_ADVANCE, OTHER_RECEIVABLES, WRITTEN_OFF, AccountKind
from govern.finance.ledger.rules.grants import (
    Deferral,
    GrantEntry,
    Payment,
    SharedGrant,
    propose_deferrals,
    read_payments,
)
from govern.finance.ledger.rules.periods import ClosingPoint
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import get_cluster


def list_payments() -> list[Payment]:
    """Return by day what each entry in a payer's fund adds to what that payer has paid and was repaid."""
    entries = []
    for entry_id, payer, fund, on, first, cancels, *sums in db.session.execute(_select_grant_entries()):
        entries.append(GrantEntry(entry_id, payer, fund, on, first, cancels, *map(int, sums)))
    return list(read_payments(entries))


@build_once
def _select_grant_entries() -> Select[*tuple[Any, ...]]:
    is_income = Account.kind == AccountKind.INCOME
    is_in_advance = Account.code == GRANTS_IN_ADVANCE
    # To write off what a payer owes is no payment.
    is_receivable = Account.code.in_([OTHER_RECEIVABLES, WRITTEN_OFF])
    of_payers = select(Leg.entry_id).join(Fund).where(Fund.department_id.is_not(None)).correlate(None)
    cancelled = select_cancellations().subquery()
    origins = select_origins().subquery()
    first_on = func.coalesce(origins.c.first_on, Entry.booked_on)
    keys = Entry.id, Fund.department_id, Fund.code, Entry.booked_on, first_on, cancelled.c.entry_id
    return (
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


def _sum(condition: ColumnElement[bool]) -> ColumnElement[int]:
    return func.sum(case((condition, Leg.minor), else_=0))


def has_grants_without_payer(since: date = date.min, until: date | None = None) -> bool:
    """Return whether grants stand in a fund that belongs to no payer, where they count as nobody's payment."""
    without_payer = select(Fund.code).where(Fund.department_id.is_(None))
    balance = select_balance([GRANTS, GRANTS_IN_ADVANCE], until).where(Leg.fund_code.in_(without_payer))
    is_counted = (Entry.booked_on >= since) | (Leg.account_code == GRANTS_IN_ADVANCE)
    return db.session.scalars(balance.where(is_counted)).one() < 0


def list_shared_grants(days: Sequence[date]) -> Sequence[SharedGrant]:
    """Return for each of these days the payers that have shares; nothing where the cluster keeps no budgets."""
    list_grants = signals.shared_grants.find()
    return list_grants(days) if list_grants and days else []


def check_grants(
    year_ends: Sequence[date], accepted: Container[str] | None
) -> tuple[list[Deferral], list[ClosingPoint]]:
    """Return the entries that closing these years offers, and a failed point for what would stay in their results.

    ``accepted``: the keys of the entries that will be booked; None for all.
    """
    grants = list_shared_grants(year_ends)
    deferrals = propose_deferrals(grants, accepted)
    points = []
    for deferral in deferrals:
        if accepted is not None and deferral.key not in accepted:
            grant = deferral.grant
            text = _(
                "%(name)s: %(amount)s is unspent at the end of %(year)s, but the accounts show %(books)s.",
                name=grant.name,
                amount=Money(grant.unspent, get_cluster().currency),
                year=str(grant.day.year),
                books=Money(grant.unspent - deferral.minor, get_cluster().currency),
            )
            points.append(ClosingPoint(text, holds=False))
    if grants and has_grants_without_payer(date(year_ends[0].year, 1, 1), year_ends[-1]):
        text = _(
            "Some grants are recorded in a fund that has no funder, so Govern cannot tell how much of this money is "
            "unspent."
        )
        points.append(ClosingPoint(text, holds=False))
    return deferrals, points
