"""Propose transfers between the cluster's own accounts. One half is posted, and the other then confirms that entry."""

from collections.abc import Sequence
from datetime import date, timedelta
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankLine, BankMovement
from govern.finance.banking.queries.accounts import list_accounts
from govern.finance.banking.queries.lines import LineRow, is_open
from govern.finance.banking.rules.account_numbers import is_same_account
from govern.finance.banking.rules.matching import LIKELY, ProposedBooking
from govern.finance.banking.rules.parts import AccountPart
from govern.finance.ledger.queries.chart import account_label
from govern.kernel.messages import gettext as _
from govern.services.cluster.queries import uses
from govern.services.cluster.rules.settings import Extra

UNDER_WAY = timedelta(days=5)
"""So far apart the two banks may book one transfer."""


class Half(NamedTuple):
    """A line that may be the other half of a transfer."""

    account_id: int
    day: date
    minor: int
    is_open: bool


def propose_transfers(rows: Sequence[LineRow]) -> dict[int, ProposedBooking]:
    """Return a proposal for each line that names another account of ours, or whose money seems to arrive in one."""
    # Posting a transfer would switch the books on.
    accounts = list_accounts() if rows and uses(Extra.BOOKS) else ()
    if len(accounts) <= 1:
        return {}
    opposites = (
        select(BankMovement.account_id, BankMovement.booked_on, BankLine.amount_minor, is_open())
        .join_from(BankLine, BankMovement)
        .where(BankLine.amount_minor.in_({-row.line.amount_minor for row in rows}))
    )
    halves = [Half(*half) for half in db.session.execute(opposites)]
    proposals = {}
    for row in rows:
        for account in accounts:
            if proposal := _propose(row, account, halves):
                proposals[row.line.id] = proposal
    return proposals


def _propose(row: LineRow, other: BankAccount, halves: Sequence[Half]) -> ProposedBooking | None:
    line = row.line
    day = row.movement.booked_on
    code = other.ledger_account_on(day)
    if code == row.ledger_account or other.currency != row.account.currency:
        return None
    opposite = [half for half in halves if half.account_id == other.id and half.minor == -line.amount_minor]
    near = [half for half in opposite if abs(half.day - day) <= UNDER_WAY]
    is_named = is_same_account(other.number, line.counter_account)
    seems_to_arrive = line.amount_minor < 0 and not line.counter_account and any(half.is_open for half in near)
    if not is_named and not seems_to_arrive:
        return None
    # Both halves may be ticked at once, so the money going out is the one that is posted.
    has_to_wait = line.amount_minor > 0 and any(half.is_open for half in opposite)
    if has_to_wait:
        reason = _("a transfer between your accounts: match the money going out of %(name)s first", name=other.name)
        return ProposedBooking(line.id, parts=(), invoices=(), score=0, reasons=(reason,), may_be_entered=True)
    is_likely = is_named and all(half.is_open for half in near)
    reason = _("a transfer between your accounts") if is_likely else _("this may be a transfer between your accounts")
    return ProposedBooking(
        line.id,
        parts=(),
        invoices=(),
        score=LIKELY if is_likely else LIKELY - 1,
        reasons=(reason,),
        account=AccountPart(code, line.amount_minor),
        account_label=account_label(code, other.name),
    )
