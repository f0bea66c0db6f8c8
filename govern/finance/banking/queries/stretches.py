"""Between which days and balances each bank file takes an account."""

from collections.abc import Collection, Sequence
from datetime import date
from itertools import pairwise

from sqlalchemy import func, select

from govern.bankfiles.model import Statement
from govern.extensions import db
from govern.finance.banking.models import BankMovement, BankStatement
from govern.finance.banking.rules.identity import Stretch


def stretch_of(statements: Sequence[Statement]) -> Stretch | None:
    """Return the stretch of one account's statements in a file, or None unless their balances add up."""
    days = [entry.date for statement in statements for entry in statement.entries]
    if not days or not all(statement.chain_ok for statement in statements):
        return None
    ordered = sorted(statements, key=lambda statement: statement.last_day or date.min)
    if any(before.closing_minor != after.opening_minor for before, after in pairwise(ordered)):
        return None
    return Stretch(min(days), ordered[0].opening_minor or 0, max(days), ordered[-1].closing_minor or 0)


def load_stretches(import_ids: Collection[int]) -> dict[tuple[int, int], Stretch]:
    """Return the stretches of earlier imports whose balances add up, by (import, account)."""
    if not import_ids:
        return {}
    days = (
        select(
            BankMovement.import_id,
            BankMovement.account_id,
            func.min(BankMovement.booked_on).label("first_day"),
            func.max(BankMovement.booked_on).label("last_day"),
        )
        .where(BankMovement.import_id.in_(import_ids))
        .group_by(BankMovement.import_id, BankMovement.account_id)
        .subquery()
    )
    rows = db.session.execute(
        select(BankStatement, days.c.first_day, days.c.last_day)
        .join(days, (days.c.import_id == BankStatement.import_id) & (days.c.account_id == BankStatement.account_id))
        .order_by(BankStatement.last_day, BankStatement.id)
    )
    stretches: dict[tuple[int, int], Stretch] = {}
    unproved = set()
    for statement, first_day, last_day in rows:
        key = (statement.import_id, statement.account_id)
        before = stretches.get(key)
        follows = before is None or before.closing_minor == statement.opening_minor
        if not statement.chain_ok or not follows:
            unproved.add(key)
        opening_minor = before.opening_minor if before else statement.opening_minor
        stretches[key] = Stretch(first_day, opening_minor or 0, last_day, statement.closing_minor or 0)
    return {key: stretch for key, stretch in stretches.items() if key not in unproved}
