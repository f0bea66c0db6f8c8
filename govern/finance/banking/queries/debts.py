"""Lines that pay a cost which the books have as unpaid."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.models import BankLine, Clearing, LineBooking
from govern.finance.banking.queries.lines import LineRow, received_of
from govern.finance.banking.rules.matching import LIKELY, ProposedBooking
from govern.finance.banking.rules.parts import SettlingPart
from govern.finance.ledger.rules.bills import Words
from govern.finance.ledger.rules.debts import Debt, Fit, Share, fit_payment
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _


def _words_of(row: LineRow) -> Words:
    return Words(row.line.counterparty, received_of(row).text)


def fit_line(row: LineRow, debts: Sequence[Debt]) -> Fit:
    return fit_payment(debts, -row.line.amount_minor, row.movement.booked_on, _words_of(row))


def propose_settlements(
    rows: Sequence[LineRow], debts: Sequence[Debt], others: Mapping[int, ProposedBooking]
) -> dict[int, ProposedBooking]:
    """Return a proposal for each line that fits an unpaid cost. ``others``: what else they may be."""
    if not debts:
        return {}

    def turn(row: LineRow) -> tuple[bool, object]:
        # Of two like lines, the one with the bill's number pays it, or else the earlier one.
        words = _words_of(row)
        return not any(words.names_number(debt.invoice) for debt in debts), row.movement.booked_on

    proposals = {}
    left = list(debts)
    for row in sorted(rows, key=turn):
        if shares := fit_line(row, left).shares:
            proposals[row.line.id] = _propose_shares(row, shares)
            left = _after_payment(left, shares)
    for row in rows:
        other = others.get(row.line.id)
        if row.line.id in proposals or (other is not None and (other.likely or other.may_be_entered)):
            continue
        if fitting := fit_line(row, left).debts:
            reason = _(
                "this payment may settle an unpaid expense: %(text)s, %(day)s", text=fitting[0].name, day=fitting[0].on
            )
            proposals[row.line.id] = ProposedBooking(
                row.line.id, parts=(), invoices=(), score=0, reasons=(reason,), may_be_entered=True
            )
    return proposals


def _propose_shares(row: LineRow, shares: Sequence[Share]) -> ProposedBooking:
    reasons = [_("settles %(text)s, %(day)s", text=debt.name, day=debt.on) for debt, _minor in shares]
    if open_minor := sum(debt.minor - minor for debt, minor in shares):
        reasons.append(_("%(amount)s remains outstanding", amount=Money(abs(open_minor), row.movement.currency)))
    has_rest = sum(share.minor for share in shares) != -row.line.amount_minor
    if has_rest:
        reasons.append(_("but you will need to open the transaction and choose what the remaining amount is for"))
    return ProposedBooking(
        line_id=row.line.id,
        parts=(),
        invoices=(),
        score=LIKELY - 1 if has_rest else LIKELY,
        reasons=tuple(reasons),
        may_be_entered=has_rest,
        settles=tuple(SettlingPart(debt.leg_id, debt.entry_id, -minor) for debt, minor in shares),
    )


def _after_payment(debts: Sequence[Debt], shares: Sequence[Share]) -> list[Debt]:
    paid = {debt.leg_id: minor for debt, minor in shares}
    left = []
    for debt in debts:
        if debt.leg_id not in paid:
            left.append(debt)
        elif rest_minor := debt.minor - paid[debt.leg_id]:
            left.append(replace(debt, minor=rest_minor, is_partly_paid=True))
    return left


def find_bank_words(entry_ids: Collection[int]) -> dict[int, Words]:
    """Return what the bank wrote about each of these entries that a line has made or confirmed."""
    if not entry_ids:
        return {}
    statement = (
        select(Clearing.entry_id, BankLine.counterparty, BankLine.reference)
        .join_from(Clearing, LineBooking, LineBooking.id == Clearing.booking_id)
        .join(BankLine, BankLine.id == LineBooking.line_id)
        .where(Clearing.entry_id.in_(entry_ids), LineBooking.undone_at.is_(None))
    )
    return {entry_id: Words(payee, text) for entry_id, payee, text in db.session.execute(statement)}
