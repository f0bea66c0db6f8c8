"""Which open lines are, or may be, money that the books have already."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import timedelta

from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.queries.lines import LineRow, get_collector, received_of
from govern.finance.banking.queries.ticks import list_ticks
from govern.finance.banking.rules.confirming import Matcher, Unconfirmed, is_expected, is_sure
from govern.finance.banking.rules.matching import (
    Known,
    ProposedBooking,
    as_confirming,
    with_other_period,
    with_question,
    with_unconfirmed,
)
from govern.finance.banking.rules.periods import read_periods
from govern.finance.banking.rules.ticks import Answer, Tick, judge_line
from govern.finance.dues.models import Payment
from govern.finance.dues.rules.naming import OpenPart
from govern.finance.dues.rules.references import keys_in
from govern.finance.invoices.rules.references import key_of_number


def match_unconfirmed(
    rows: Sequence[LineRow],
    proposals: Mapping[int, ProposedBooking],
    unconfirmed: Sequence[Unconfirmed],
    members: Mapping[int, Known],
    debts: Mapping[int, Sequence[OpenPart]],
) -> dict[int, ProposedBooking]:
    """Return new proposals for the lines that an unconfirmed entry bears on."""
    collected = _list_entries_of_debits(proposals.values())
    entries = [entry for entry in unconfirmed if entry.entry_id not in collected]
    pairing = _Pairing(proposals, entries, members, debts)
    matched = {}
    # Of two like lines, the nearer one is the entry's. The other is then new money.
    for row in sorted(rows, key=pairing.measure_distance):
        if entry := pairing.find_same(row):
            matched[row.line.id] = as_confirming(proposals.get(row.line.id), row.line.id, entry)
            pairing.matcher.use_up(entry)
    for row in rows:
        if row.line.id not in matched and (doubted := pairing.doubt(row)):
            matched[row.line.id] = doubted
    return matched


class _Pairing:
    """Sets lines against the entries that they may confirm."""

    def __init__(
        self,
        proposals: Mapping[int, ProposedBooking],
        entries: Sequence[Unconfirmed],
        members: Mapping[int, Known],
        debts: Mapping[int, Sequence[OpenPart]],
    ) -> None:
        self.proposals = proposals
        self.members = members
        self.debts = debts
        self.matcher = Matcher(entries)
        named = {member_id for proposal in proposals.values() for member_id in proposal.named_members}
        self.ticks = list_ticks([entry.entry_id for entry in entries if entry.member_id in named])

    def measure_distance(self, row: LineRow) -> timedelta:
        distances = [abs(entry.on - row.movement.booked_on) for entry in self._list_candidates(row)]
        return min(distances, default=timedelta.max)

    def find_same(self, row: LineRow) -> Unconfirmed | None:
        """Return the entry that a line confirms without a question."""
        proposal = self.proposals.get(row.line.id)
        if proposal and (proposal.debits or len(proposal.parts) > 1):
            return None
        day = row.movement.booked_on
        for entry in self._list_candidates(row):
            if entry.minor != row.line.amount_minor:
                continue
            if not self._list_members(row):
                fits = is_sure(entry, row.ledger_account, day)
            else:
                # Cash is not expected at the bank.
                fits = self._judge(row, entry) is Answer.SAME and is_expected(entry, row.ledger_account, day)
            if fits:
                return entry
        return None

    def doubt(self, row: LineRow) -> ProposedBooking | None:
        """Return what is proposed for a line that confirms nothing for sure; None if no entry speaks against it."""
        proposal = self.proposals.get(row.line.id)
        candidates = self._list_candidates(row)
        possible = [entry for entry in candidates if self._judge(row, entry) is not Answer.NEW]
        if proposal is None or proposal.debits or len(proposal.parts) != 1:
            return with_unconfirmed(proposal, row.line.id, possible[0]) if possible else None
        ticks = [entry for entry in candidates if entry.minor == row.line.amount_minor and self._is_own(row, entry)]
        if possible and possible[0] in ticks:
            return with_question(proposal, replace(possible[0], on=self._get_tick(possible[0]).received_on))
        if possible:
            return with_unconfirmed(proposal, row.line.id, possible[0])
        for tick in map(self._get_tick, ticks):
            if tick.is_near(row.movement.booked_on):
                return with_other_period(proposal, tick.received_on)
        return None

    def _list_members(self, row: LineRow) -> list[int]:
        proposal = self.proposals.get(row.line.id)
        return proposal.named_members if proposal else []

    def _list_candidates(self, row: LineRow) -> list[Unconfirmed]:
        line = row.line
        members = self._list_members(row)
        return self.matcher.find(
            line.amount_minor, row.ledger_account, row.movement.booked_on, members, line.counterparty
        )

    def _is_own(self, row: LineRow, entry: Unconfirmed) -> bool:
        return entry.member_id in self._list_members(row)

    def _get_tick(self, entry: Unconfirmed) -> Tick:
        return self.ticks.get(entry.entry_id) or Tick(entry.on)

    def _judge(self, row: LineRow, entry: Unconfirmed) -> Answer | None:
        if entry.member_id is None or not self._is_own(row, entry):
            return None
        tick = self._get_tick(entry)
        day = row.movement.booked_on
        debts = self.debts.get(entry.member_id, ())
        names = [row.line.counterparty, *tick.numbers, *{debt.number for debt in debts}]
        if member := self.members.get(entry.member_id):
            names += [member.name, member.billing_name, member.code]
        named = read_periods(row.line.reference, day.year, names)
        return judge_line(
            tick, day, named, names_other_invoice=_names_other_invoice(received_of(row).text, tick, debts)
        )


def _names_other_invoice(text: str, tick: Tick, debts: Sequence[OpenPart]) -> bool:
    """Return whether a text quotes an open invoice, and none that the tick has paid."""
    if not tick.numbers:
        return False
    own = set(map(key_of_number, tick.numbers))
    others: set[str] = set()
    for debt in debts:
        # A corrected invoice has a new number.
        if own.isdisjoint(debt.keys):
            others |= debt.keys
        else:
            own |= debt.keys
    quoted = keys_in(text, own | others)
    return bool(quoted) and own.isdisjoint(quoted)


def _list_entries_of_debits(proposals: Iterable[ProposedBooking]) -> set[int]:
    """Return the entries of the proposed debits whose batch is booked already. Their lines will confirm them."""
    debit_ids = [debit_id for proposal in proposals for debit_id in proposal.debits]
    if not debit_ids:
        return set()
    debits = get_collector().payments().subquery()
    entries = select(Payment.entry_id).join(debits, debits.c.payment_id == Payment.id)
    return set(db.session.scalars(entries.where(debits.c.debit_id.in_(debit_ids))))
