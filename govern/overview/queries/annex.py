"""The annex of the annual accounts. It names members, so it is only for those who may read the dues."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from govern.extensions import db
from govern.finance.dues.queries.reductions import list_forgiven_alone
from govern.finance.ledger.queries.balances import Balance
from govern.finance.ledger.queries.reports import Span, list_lines, owed_by_member, select_brought_entries, year_balance
from govern.finance.ledger.rules.chart import AccountKind
from govern.overview.queries.accounts import Heading


@dataclass(frozen=True, slots=True)
class AccountLines:
    """An account with what was booked on it in the year. ``sign`` is -1 where credits make it grow."""

    account: Balance
    sign: int
    lines: Sequence[Any]


@dataclass(frozen=True, slots=True)
class Annex:
    owed: Sequence[Any]
    """Each member with what it owes; below 0 is its credit."""
    billed_ahead: int
    """The bills for later years, which ``owed`` leaves out."""
    forgiven_alone: Sequence[Any]
    """What one person took off members' debts without a second."""
    booked: Sequence[AccountLines]


def read_annex(heading: Heading) -> Annex:
    year = heading.year
    brought_entries = set(db.session.scalars(select_brought_entries(year)))
    lines_by_account: dict[str, list[Any]] = defaultdict(list)
    for line in list_lines(Span(date(year, 1, 1), heading.last)):
        if line.currency == heading.currency and line.entry_id not in brought_entries:
            lines_by_account[line.account_code].append(line)

    booked = []
    for balance in year_balance(heading.last):
        # A row without a code is worked out, such as the result of earlier years. Nothing is booked on it.
        if balance.code and balance.currency == heading.currency:
            grows_by_debits = balance.kind in {AccountKind.ASSET, AccountKind.EXPENSE}
            booked.append(AccountLines(balance, 1 if grows_by_debits else -1, lines_by_account[balance.code]))
    members = owed_by_member(heading.last)
    billed_ahead = sum(int(member.billed_ahead) for member in members)
    return Annex(members, billed_ahead, list_forgiven_alone(year), booked)
