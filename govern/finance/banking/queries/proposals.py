"""Whose money the open lines are: loads what the matching rules need, and refines their proposals."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date, timedelta

from sqlalchemy import case, func, select

from govern.extensions import db
from govern.finance.banking.models import AccountMemory
from govern.finance.banking.queries.entries import list_entries_by_line
from govern.finance.banking.queries.lines import LineRow, get_collector, list_open_alike, list_recorded, received_of
from govern.finance.banking.rules.matching import (
    CERTAIN,
    Debt,
    Known,
    OpenInvoice,
    ProposedBooking,
    Received,
    Recorded,
    Sender,
    propose,
    recognise,
    with_entries,
    with_nearer_line,
    with_older_debts,
    with_opening_days,
    with_purpose_in_doubt,
)
from govern.finance.dues.models import OpenItem, Payment
from govern.finance.dues.queries.accounts import open_on
from govern.finance.dues.queries.invoices import has_open
from govern.finance.dues.queries.opening import list_opening_days
from govern.finance.dues.queries.recoveries import list_debtors
from govern.finance.dues.rules.recoveries import Debtor, recovered_by
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.numbers import NOT_UNDONE, list_old_numbers
from govern.finance.ledger.queries.same_money import SAME_MONEY_DAYS
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.people.members.queries.register import list_names
from govern.services.cluster.queries import today_here


def propose_bookings(rows: Sequence[LineRow]) -> dict[int, ProposedBooking]:
    """Return whose money these lines are, by line."""
    if not any(row.line.amount_minor > 0 for row in rows):
        return {}
    days = [row.movement.booked_on for row in rows]
    recorded = list_recorded(min(days), max(days))
    invoices = _list_invoices({payment.member_id for payment in recorded})
    debtors = list_debtors()
    still_open = {invoice.number for invoice in invoices if invoice.open_minor}
    invoices += _list_written_off(debtors, still_open)
    old_numbers = list_old_numbers()
    invoices = [replace(invoice, old_number=old_numbers.get(invoice.number, "")) for invoice in invoices]
    members = [Known(*member) for member in list_names()]
    accounts = select(AccountMemory.account, AccountMemory.member_id).union(get_collector().accounts())
    senders = [Sender(account, member_id) for account, member_id in db.session.execute(accounts)]
    lines = [(received_of(row), row.movement.booked_on) for row in rows]
    proposals = propose([line for line, _day in lines], invoices, members, senders)
    # Each later step overrules the earlier ones: money that is recorded or collected already is no new payment.
    proposals |= _recognise(lines, proposals, recorded)
    proposals |= _doubt_recognised(rows, proposals)
    proposals |= get_collector().propose(lines, proposals)
    debts = _list_debts() if proposals else {}
    opening_days = list_opening_days()
    owed = _sum_owed(debts, debtors)
    entries = list_entries_by_line(rows) if proposals else {}
    for row in rows:
        if row.line.id in proposals:
            proposal = with_older_debts(proposals[row.line.id], debts)
            proposal = with_opening_days(proposal, row.movement.booked_on, opening_days)
            proposal = with_purpose_in_doubt(proposal, owed[proposal.first_member_id])
            proposal = with_entries(proposal, [entry.id for entry in entries[row.line.id]])
            proposals[row.line.id] = _with_recoveries(proposal, row, debtors)
    return proposals


def _list_debts() -> dict[int, list[Debt]]:
    """Return by member its open instalments, in the order in which money pays them."""
    statement = (
        select(OpenItem.member_id, Invoice.number, OpenItem.open_minor)
        .join(OpenItem.invoice)
        .where(open_on(today_here()))
        .order_by(OpenItem.due_on, OpenItem.instalment_id)
    )
    debts = defaultdict(list)
    for member_id, number, open_minor in db.session.execute(statement):
        debts[member_id].append(Debt(number, open_minor))
    return debts


def _sum_owed(debts: Mapping[int, Sequence[Debt]], debtors: Mapping[int, Debtor]) -> Counter[int]:
    """Return by member all that a payment could settle, including what was written off."""
    owed: Counter[int] = Counter()
    for member_id, open_debts in debts.items():
        owed[member_id] += sum(debt.open_minor for debt in open_debts)
    for member_id, debtor in debtors.items():
        owed[member_id] += sum(loss.minor for loss in debtor.losses)
    return owed


def _list_written_off(debtors: Mapping[int, Debtor], still_open: Collection[str]) -> list[OpenInvoice]:
    """Return the invoices of which nothing is asked any more, but which a line may pay after all."""
    found = {}
    for debtor in debtors.values():
        for loss in debtor.losses:
            if loss.number not in still_open:
                found[loss.number] = OpenInvoice(loss.number, debtor.member_id, 0, loss.on)
    return list(found.values())


def _with_recoveries(proposal: ProposedBooking, row: LineRow, debtors: Mapping[int, Debtor]) -> ProposedBooking:
    """Add to the reasons of a proposal what booking it does to a debt that was written off."""
    if proposal.known or proposal.debits:
        return proposal
    text = received_of(row).text
    for member_id, minor in proposal.parts:
        debtor = debtors.get(member_id)
        if debtor is None:
            continue
        if recovered := sum(recovered_by(debtor, minor, text).values()):
            reason = _(
                "%(amount)s goes towards a debt that was written off", amount=Money(recovered, row.movement.currency)
            )
            proposal = replace(proposal, reasons=(*proposal.reasons, reason))
        elif not debtor.named_in(text):
            # Only a person can tell whether it is for the open invoices or for the old debt.
            reason = _("it goes towards unpaid invoices, although the member has a debt that was written off")
            proposal = replace(proposal, reasons=(*proposal.reasons, reason), score=min(proposal.score, CERTAIN - 1))
    return proposal


def _list_invoices(paid_by_hand: Collection[int]) -> list[OpenInvoice]:
    """Return the open invoices with the amount to expect for each, and the paid ones of these members."""
    today = today_here()
    asked = func.sum(OpenItem.asked_minor)
    expected = case((asked > 0, asked), else_=func.sum(OpenItem.open_minor))
    unpaid = (
        select(Invoice.number, OpenItem.member_id, expected, func.min(OpenItem.due_on))
        .join(OpenItem.invoice)
        .where(open_on(today))
        .group_by(Invoice.number, OpenItem.member_id)
    )
    invoices = []
    for number, member_id, minor, due_on in db.session.execute(unpaid):
        invoices.append(OpenInvoice(number=number, member_id=member_id, open_minor=int(minor), due_on=due_on))
    # A payment that was recorded by hand has settled its invoice, but the bank's line for it still names that.
    paid = select(Invoice.number, Invoice.member_id).where(Invoice.member_id.in_(paid_by_hand), ~has_open(today))
    for number, member_id in db.session.execute(paid.where(NOT_UNDONE)):
        invoices.append(OpenInvoice(number=number, member_id=member_id, open_minor=0, due_on=today))
    return invoices


def _doubt_recognised(rows: Sequence[LineRow], proposals: Mapping[int, ProposedBooking]) -> dict[int, ProposedBooking]:
    """Return the proposals of recognised payments, doubted where an open line outside ``rows`` fits better."""
    recognised = [row for row in rows if row.line.id in proposals and proposals[row.line.id].known]
    if not recognised:
        return {}
    compared = {row.line.id for row in rows}
    other_days = defaultdict(list)
    for other in list_open_alike(recognised):
        if other.line.id not in compared:
            other_days[other.line.amount_minor, other.line.counterparty].append(other.movement.booked_on)
    checked = {}
    for row in recognised:
        days = other_days[row.line.amount_minor, row.line.counterparty]
        checked[row.line.id] = with_nearer_line(proposals[row.line.id], row.movement.booked_on, days)
    return checked


def _recognise(
    lines: Sequence[tuple[Received, date]], proposals: dict[int, ProposedBooking], recorded: Sequence[Payment]
) -> dict[int, ProposedBooking]:
    """Return new proposals for the lines that seem to be payments which were recorded by hand."""
    by_amount: dict[int, list[Recorded]] = defaultdict(list)
    for payment in recorded:
        by_amount[payment.amount_minor].append(Recorded(payment.member_id, payment.received_on))

    def distance(dated_line: tuple[Received, date]) -> timedelta:
        line, day = dated_line
        proposal = proposals.get(line.line_id)
        own = [one for one in by_amount[line.amount_minor] if proposal and one.member_id == proposal.first_member_id]
        return min((abs(one.received_on - day) for one in own), default=timedelta.max)

    recognised = {}
    # Of two like lines, the one nearest to a payment's day is that payment.
    for line, day in sorted(lines, key=distance):
        waiting = by_amount[line.amount_minor]
        near = [candidate for candidate in waiting if abs(candidate.received_on - day) <= SAME_MONEY_DAYS]
        near.sort(key=lambda candidate: abs(candidate.received_on - day))
        proposal = recognise(proposals.get(line.line_id), line, near)
        if proposal is None:
            continue
        recognised[line.line_id] = proposal
        if proposal.likely:
            # The payment is used up. A second line of this member and amount is a second payment.
            waiting.remove(next(candidate for candidate in near if candidate.member_id == proposal.first_member_id))
    return recognised
