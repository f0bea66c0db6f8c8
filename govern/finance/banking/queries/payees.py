"""Propose for open lines the account, fund and budget line that their payee had last time."""

from collections.abc import Container, Mapping, Sequence
from dataclasses import replace

from sqlalchemy import ColumnElement, and_, case, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.finance.banking.models import BankAccount, BankLine, LineBooking
from govern.finance.banking.queries.lines import LineRow
from govern.finance.banking.queries.refunds import propose_refunds
from govern.finance.banking.queries.returns import find_possible_returns
from govern.finance.banking.queries.transfers import propose_transfers
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.confirming import Unconfirmed, is_expected
from govern.finance.banking.rules.matching import LIKELY, ProposedBooking, Received, with_unconfirmed
from govern.finance.banking.rules.parts import AccountPart
from govern.finance.banking.rules.payees import Payees, Precedent, Purpose, Recalled
from govern.finance.ledger.models import Account, Fund, Leg, Settlement
from govern.finance.ledger.queries.chart import account_label
from govern.finance.ledger.queries.costs import repeat_uses
from govern.finance.ledger.rules.chart import (
    DUES_FUND,
    DUES_INCOME,
    KEPT_BY_DUES,
    OF_PAYERS,
    OPENING_BALANCES,
    AccountKind,
)
from govern.finance.ledger.signals import NamedUse
from govern.kernel.messages import gettext as _

NOT_DUES = "aside"
"""Chosen in the place of an account, it sets the line aside."""
REMEMBERED = 3000
"""So many of the newest bookings are looked at."""


def is_plain_account() -> ColumnElement[bool]:
    """Return the condition that a line can be booked on an Account from the list.

    Dues need their members. Both halves of a transfer may be in the list, and only one of them must be posted.
    """
    return and_(
        Account.closed_on.is_(None),
        Account.code.not_in([DUES_INCOME, *KEPT_BY_DUES]),
        ~Account.cash,
        Account.code.not_in(select(BankAccount.ledger_account)),
    )


def list_plain_accounts() -> dict[str, str]:
    """Return the names of the accounts that can be chosen in the list, by code."""
    accounts = db.session.scalars(select(Account).where(is_plain_account()).order_by(Account.code))
    return {account.code: account.name for account in accounts}


def may_choose_account(row: LineRow, proposal: ProposedBooking | None) -> bool:
    """Return whether an account can be chosen for a line without opening it."""
    if row.movement.reversal or row.line.charge:
        return False
    if proposal is None:
        return True
    if proposal.may_be_entered:
        return False
    if part := proposal.account:
        # Another choice would lose the fund unseen. That of a grant comes with its payer.
        return part.fund == DUES_FUND or part.account in OF_PAYERS
    return not (proposal.known or proposal.debits or proposal.settles or _is_for_invoice(proposal))


def _is_for_invoice(proposal: ProposedBooking) -> bool:
    return bool(proposal.named_members and proposal.invoices)


def propose_accounts(
    rows: Sequence[LineRow], others: Mapping[int, ProposedBooking], unconfirmed: Sequence[Unconfirmed]
) -> dict[int, ProposedBooking]:
    """Return a proposal for each line whose payee is known. ``others``: the members that they may be of."""
    if not rows:
        return {}
    returns = find_possible_returns([row.line.id for row in rows if row.line.amount_minor < 0])
    unnamed = [row for row in rows if not returns.get(row.line.id)]
    proposals = _recall_accounts(unnamed, others, unconfirmed, returns) if unnamed else {}
    for line_id, names_payer in returns.items():
        if names_payer:
            # Only the page of the line offers the return.
            reasons = (_("this may be a returned payment or a refund"),)
            proposals[line_id] = ProposedBooking(
                line_id, parts=(), invoices=(), score=0, reasons=reasons, may_be_entered=True
            )
    for line_id, proposal in (propose_refunds(rows, returns) | propose_transfers(rows)).items():
        known = proposals.get(line_id)
        # A mere guess does not go before what the payee had last time.
        if proposal.likely or known is None or known.account is None:
            proposals[line_id] = proposal
    return proposals


def _recall_accounts(
    rows: Sequence[LineRow], maybe_dues: Container[int], unconfirmed: Sequence[Unconfirmed], returns: Container[int]
) -> dict[int, ProposedBooking]:
    payees = Payees(_list_precedents())
    found = []
    costs: dict[int, tuple[int, int | None]] = {}
    for row in rows:
        line = row.line
        received = Received(line.id, line.amount_minor, line.reference, line.counterparty, line.counter_account)
        recalled = payees.recall(received)
        if line.amount_minor > 0 and line.id not in maybe_dues:
            recalled = payees.recall_refund(received, recalled)
        if recalled and recalled.precedent.purpose:
            found.append((row, recalled, recalled.precedent.purpose))
            if recalled.precedent.is_cost:
                year = None if recalled.is_refund else row.movement.booked_on.year
                costs[line.id] = (recalled.precedent.leg_id, year)
    if not found:
        return {}

    uses = repeat_uses(costs)
    booked_on = _list_accounts_of(unconfirmed)
    proposals = {}
    for row, recalled, purpose in found:
        line_id = row.line.id
        reasons_to_doubt = (
            (not recalled.is_steady and not recalled.is_refund, _("but this payment may be for something different")),
            (line_id in maybe_dues, _("but this payment may be a member's dues")),
            (line_id in returns, _("but this may be a returned payment")),
            (
                line_id in uses and not uses[line_id],
                _("but you will need to open the transaction and choose a budget line"),
            ),
        )
        doubts = [doubt for applies, doubt in reasons_to_doubt if applies]
        proposals[line_id] = _propose(row, recalled, purpose, uses.get(line_id), doubts)
        if entry := _find_entry(row, purpose, unconfirmed, booked_on):
            proposals[line_id] = with_unconfirmed(proposals[line_id], line_id, entry)
    return proposals


def _propose(
    row: LineRow, recalled: Recalled, purpose: Purpose, named_use: NamedUse | None, doubts: Sequence[str]
) -> ProposedBooking:
    precedent = recalled.precedent
    part = AccountPart(purpose.account, row.line.amount_minor, purpose.fund)
    names = [account_label(purpose.account, precedent.account_name)]
    if purpose.fund != DUES_FUND:
        names.append(precedent.fund_name)
    if named_use is not None:
        part = replace(part, use=named_use.use)
        names.append(named_use.name)
    return ProposedBooking(
        line_id=row.line.id,
        parts=(),
        invoices=(),
        score=LIKELY if recalled.is_steady and not doubts else LIKELY - 1,
        reasons=(
            _("a refund of the last payment to this supplier") if recalled.is_refund else _("same as last time"),
            *doubts,
        ),
        account=part,
        account_label=", ".join(names),
    )


def _find_entry(
    row: LineRow, purpose: Purpose, unconfirmed: Sequence[Unconfirmed], booked_on: set[tuple[int, str]]
) -> Unconfirmed | None:
    """Return an entry of another amount that the line may confirm: a bill paid in parts, or dues in a payout."""
    minor = row.line.amount_minor
    for entry in unconfirmed:
        if not is_expected(entry, row.ledger_account, row.movement.booked_on) or entry.minor * minor < 0:
            continue
        # A provider's fee takes less than half of a payment.
        may_be_paid_out = entry.member_id is not None and 0 < entry.minor < 2 * minor
        if may_be_paid_out or (entry.entry_id, purpose.account) in booked_on:
            return entry
    return None


def _list_accounts_of(unconfirmed: Sequence[Unconfirmed]) -> set[tuple[int, str]]:
    """Return (entry, account) for the legs of those entries that are no member's money."""
    entry_ids = [entry.entry_id for entry in unconfirmed if entry.member_id is None]
    if not entry_ids:
        return set()
    legs = db.session.execute(select(Leg.entry_id, Leg.account_code).where(Leg.entry_id.in_(entry_ids)))
    return {(leg.entry_id, leg.account_code) for leg in legs}


def _list_precedents() -> list[Precedent]:
    """Return the booked lines as they stand after corrections, the newest booking first."""
    whole = aliased(Leg)
    takes_whole_line = and_(
        whole.entry_id == LineBooking.entry_id, whole.minor == -BankLine.amount_minor, whole.member_id.is_(None)
    )
    # A payment that settled a bill was for whatever that bill was for.
    debt = aliased(Leg)
    cost = aliased(Leg)
    is_its_cost = and_(cost.entry_id == debt.entry_id, cost.minor == -debt.minor, cost.account_code != OPENING_BALANCES)
    # Dues from a known account point to their member anyway, and would crowd out the payees of a large cluster.
    is_telling = (LineBooking.kind != BookingKind.PAYMENT) | (BankLine.counter_account == "")
    statement = (
        select(BankLine.id, BankLine.amount_minor, BankLine.reference, BankLine.counterparty, BankLine.counter_account)
        .add_columns(Leg.id.label("leg_id"), Account, Fund)
        .join_from(BankLine, LineBooking, LineBooking.line_id == BankLine.id)
        .outerjoin(whole, takes_whole_line)
        .outerjoin(Settlement, Settlement.leg_id == whole.id)
        .outerjoin(debt, debt.id == Settlement.debt_id)
        .outerjoin(cost, is_its_cost)
        .outerjoin(Leg, Leg.id == case((debt.id.is_(None), whole.id), else_=cost.id))
        .outerjoin(Account, (Account.code == Leg.account_code) & is_plain_account())
        .outerjoin(Fund, (Fund.code == Leg.fund_code) & Fund.closed_on.is_(None))
        .where(LineBooking.undone_at.is_(None), LineBooking.amount_minor != 0, ~BankLine.charge, is_telling)
        .order_by(LineBooking.id.desc())
        .limit(REMEMBERED)
    )
    precedents: dict[int, Precedent] = {}
    for row in db.session.execute(statement):
        line = Received(row.id, row.amount_minor, row.reference, row.counterparty, row.counter_account)
        is_split = row.id in precedents
        if is_split or row.Account is None or row.Fund is None:
            precedents[row.id] = Precedent(line, None)
            continue
        precedents[row.id] = Precedent(
            line,
            Purpose(row.Account.code, row.Fund.code),
            leg_id=row.leg_id,
            account_name=row.Account.name,
            fund_name=row.Fund.name,
            is_cost=row.Account.kind == AccountKind.EXPENSE,
        )
    return list(precedents.values())
