"""Whose money the open lines are: loads what the matching rules need, and refines their proposals."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from sqlalchemy import case, func, select

from govern.extensions import db
from govern.finance.banking.models import AccountMemory
from govern.finance.banking.queries.candidates import list_unconfirmed_for
from govern.finance.banking.queries.debts import propose_settlements
from govern.finance.banking.queries.lines import LineRow, get_collector, received_of
from govern.finance.banking.queries.payees import may_choose_account, propose_accounts
from govern.finance.banking.queries.same_money import match_unconfirmed
from govern.finance.banking.rules.confirming import Unconfirmed
from govern.finance.banking.rules.matching import (
    CERTAIN,
    Known,
    OpenInvoice,
    ProposedBooking,
    Sender,
    propose,
    with_older_debts,
    with_opening_days,
    with_paid_invoices,
    with_purpose_in_doubt,
    with_shortfall,
)
from govern.finance.banking.rules.parts import DebitPart, EntryPart, MemberPart, Part
from govern.finance.dues.models import OpenItem
from govern.finance.dues.queries.accounts import open_on
from govern.finance.dues.queries.invoices import has_open
from govern.finance.dues.queries.naming import list_open_parts
from govern.finance.dues.queries.opening import list_opening_days
from govern.finance.dues.queries.recoveries import list_debtors
from govern.finance.dues.rules.differences import find_shortfall
from govern.finance.dues.rules.naming import OpenPart
from govern.finance.dues.rules.recoveries import Debtor, recovered_by
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.numbers import NOT_UNDONE, list_other_numbers
from govern.finance.ledger.queries.debts import list_debts
from govern.finance.ledger.rules.debts import Debt
from govern.kernel.currency import Money
from govern.kernel.messages import gettext as _
from govern.people.members.models import Member
from govern.people.members.queries.membership import is_real
from govern.services.cluster.queries import today_here


def propose_bookings(
    rows: Sequence[LineRow], unconfirmed: Sequence[Unconfirmed] | None = None, debts: Sequence[Debt] | None = None
) -> dict[int, ProposedBooking]:
    """Return whose money these lines are, or what they were for, by line. Pass what is at hand already."""
    if not rows:
        return {}
    if unconfirmed is None:
        unconfirmed = list_unconfirmed_for(rows)
    proposals = _propose_members(rows, unconfirmed)
    unexplained = [row for row in rows if may_choose_account(row, proposals.get(row.line.id))]
    # An unpaid cost that fits goes before typed money of the same payee, unless that has the line's amount.
    typed = {entry.minor for entry in unconfirmed}
    doubted = [row for row in rows if _may_be_entered(proposals, row) and row.line.amount_minor not in typed]
    if not unexplained and not doubted:
        return proposals
    settling = propose_settlements([*unexplained, *doubted], list_debts() if debts is None else debts, proposals)
    # No new cost is proposed while an unpaid one fits.
    new = [row for row in unexplained if row.line.id not in settling]
    return proposals | settling | propose_accounts(new, proposals, unconfirmed)


def _may_be_entered(proposals: Mapping[int, ProposedBooking], row: LineRow) -> bool:
    proposal = proposals.get(row.line.id)
    return proposal is not None and proposal.may_be_entered and not proposal.tick and not row.movement.reversal


def _propose_members(rows: Sequence[LineRow], unconfirmed: Sequence[Unconfirmed]) -> dict[int, ProposedBooking]:
    """Return proposals for the lines that are the money of members, or that the books have already."""
    if not any(row.line.amount_minor > 0 for row in rows):
        return match_unconfirmed(rows, {}, unconfirmed, {}, {})
    invoices = _list_invoices({entry.member_id for entry in unconfirmed if entry.member_id})
    debtors = list_debtors()
    still_open = {invoice.number for invoice in invoices if invoice.open_minor}
    written_off = _list_written_off(debtors, still_open)
    invoices += written_off
    payable = still_open | {invoice.number for invoice in written_off}
    old_numbers = list_other_numbers()
    debts = list_open_parts(old_numbers=old_numbers)
    invoices = [_complete(invoice, old_numbers, debts) for invoice in invoices]
    names = select(Member.id, Member.code, Member.name, Member.billing_name).where(is_real)
    members = [Known(*member) for member in db.session.execute(names)]
    accounts = select(AccountMemory.account, AccountMemory.member_id).union(get_collector().accounts())
    senders = [Sender(account, member_id) for account, member_id in db.session.execute(accounts)]
    lines = [(received_of(row), row.movement.booked_on) for row in rows]
    proposals = propose([line for line, _day in lines], invoices, members, senders)
    # Each later step overrules the earlier ones: money that is recorded or collected already is no new payment.
    proposals |= get_collector().propose(lines, proposals)
    opening_days = list_opening_days()
    owed = _sum_owed(debts, debtors)
    proposals |= match_unconfirmed(
        rows, proposals, unconfirmed, {member.member_id: member for member in members}, debts
    )
    received = Counter[int]()
    for row in rows:
        if row.line.id in proposals and proposals[row.line.id].parts:
            text = received_of(row).text
            day = row.movement.booked_on
            proposal = with_older_debts(proposals[row.line.id], debts, text, day)
            proposal = with_opening_days(proposal, day, opening_days)
            proposal = with_purpose_in_doubt(proposal, sum(owed[member_id] for member_id, _minor in proposal.parts))
            proposal = with_paid_invoices(proposal, payable, debts[proposal.first_member_id])
            own_debts = debts[proposal.first_member_id]
            short_minor = find_shortfall(own_debts, text, row.line.amount_minor, day)
            if not proposal.known:
                received[proposal.first_member_id] += row.line.amount_minor
                # In a file of several months, the member's earlier lines pay the earlier instalments.
                if short_minor and not find_shortfall(own_debts, text, received[proposal.first_member_id], day):
                    short_minor = 0
            debtor = debtors.get(proposal.first_member_id)
            if not (debtor and recovered_by(debtor, row.line.amount_minor, text)):
                proposal = with_shortfall(proposal, short_minor, row.movement.currency)
            proposals[row.line.id] = _with_recoveries(proposal, row, debtors)
    return proposals


def _complete(
    invoice: OpenInvoice, old_numbers: Mapping[str, str], debts: Mapping[int, Sequence[OpenPart]]
) -> OpenInvoice:
    invoice = replace(invoice, old_number=old_numbers.get(invoice.number, ""))
    parts = [part for part in debts.get(invoice.member_id, ()) if part.number == invoice.number]
    if not parts:
        return invoice
    instalments = tuple(part.open_minor for part in parts)
    return replace(invoice, instalments=instalments, keys=parts[0].keys, order=parts[0].order)


def _sum_owed(debts: Mapping[int, Sequence[OpenPart]], debtors: Mapping[int, Debtor]) -> Counter[int]:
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
                "%(amount)s will go towards a debt that was written off", amount=Money(recovered, row.movement.currency)
            )
            proposal = replace(proposal, reasons=(*proposal.reasons, reason))
        elif not debtor.named_in(text):
            # Only a person can tell whether it is for the open invoices or for the old debt.
            reason = _(
                "the payment will go towards unpaid invoices, although the member also has a debt that was written off"
            )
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


def parts_of(proposal: ProposedBooking) -> list[Part]:
    """Return the parts that book a line as it is proposed."""
    if proposal.account:
        return [proposal.account]
    if proposal.settles:
        return list(proposal.settles)
    if proposal.known:
        return [EntryPart(proposal.known.entry_id, proposal.known.minor)]
    if proposal.debits:
        return [DebitPart(proposal.debits, sum(minor for _member_id, minor in proposal.parts))]
    return [MemberPart(member_id, minor) for member_id, minor in proposal.parts]
