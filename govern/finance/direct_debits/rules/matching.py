"""Which line of a statement is the money of our own direct debits.

Banks credit what they collect in one sum, with nothing but the name of our file, or not even that. Some split it by
the sequence of the mandates, as the file is, and some list every debit with its own reference.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from govern.finance.banking.rules.matching import CERTAIN, ProposedBooking, Received
from govern.finance.dues.rules.references import BATCH
from govern.kernel.messages import gettext as _

CREDIT_DAYS = 5
"""A credit that names nothing is that of a batch when it comes so soon after its day, in exactly its sum."""


@dataclass(frozen=True, slots=True)
class Collected:
    """A debit at the bank whose money no line was booked as yet."""

    id: int
    message: str
    position: int
    sequence: str
    collect_on: date
    member_id: int
    number: str
    amount_minor: int


@dataclass(slots=True)
class _Waiting:
    """The debits at the bank, and which of them are proposed for a line already."""

    debits: Sequence[Collected]
    taken: set[int] = field(default_factory=set)

    def sets(self) -> dict[tuple[str, str], list[Collected]]:
        """Return what a credit can be the sum of: each batch under (name, ""), and its debits of one sequence."""
        found: dict[tuple[str, str], list[Collected]] = {}
        for debit in self.debits:
            if debit.id not in self.taken:
                found.setdefault((debit.message, ""), []).append(debit)
                found.setdefault((debit.message, debit.sequence), []).append(debit)
        return found


class _Match(NamedTuple):
    """Debits that add up to a line, with the reason and the score for proposing them."""

    debits: list[Collected]
    reason: str
    score: int


def propose_collections(
    lines: Iterable[tuple[Received, date]], debits: Sequence[Collected], others: Mapping[int, ProposedBooking]
) -> dict[int, ProposedBooking]:
    """Return proposals for the lines, each given with its booking day, that are the money of our debits.

    Each debit is proposed once. ``others`` says what the lines would be otherwise.
    """
    waiting = _Waiting(debits)
    proposals = {}
    for line, day in lines:
        if line.amount_minor <= 0:
            continue
        match = _match_by_reference(waiting, line)
        other = others.get(line.line_id)
        # An equal sum may be chance, so it does not overrule a line that is certainly a member's own transfer.
        is_surely_other = other is not None and other.certain
        if match is None and not is_surely_other:
            match = _match_by_sum(waiting, line, day)
        if match is not None:
            waiting.taken |= {debit.id for debit in match.debits}
            proposals[line.line_id] = _build_proposal(line, match)
    return proposals


def debit_named(text: str) -> tuple[str, int] | None:
    """Return the batch and the position of the debit that a text names, as in "DD2026-0003-12", or None."""
    reference = BATCH.search(text.upper())
    if reference is None:
        return None
    year, number, position = reference.group(1, 2, 3)
    if not position:
        return None
    return f"DD{year}-{number}", int(position)


def _match_by_reference(waiting: _Waiting, line: Received) -> _Match | None:
    """Return the debits that the line's text names, if they add up to its amount."""
    reference = BATCH.search(line.text.upper())
    if reference is None:
        return None
    year, number, position = reference.group(1, 2, 3)
    message = f"DD{year}-{number}"
    for (name, _sequence), debits in waiting.sets().items():
        chosen = debits
        if position:
            # The text names one debit. If that no longer waits, another of the same amount is not meant.
            chosen = [debit for debit in debits if debit.position == int(position)]
        if name == message and sum(debit.amount_minor for debit in chosen) == line.amount_minor:
            reason = _(
                "the amount exactly matches our direct debit %(batch)s, which is mentioned in the description",
                batch=message,
            )
            return _Match(chosen, reason, 100)
    return None


def _match_by_sum(waiting: _Waiting, line: Received, day: date) -> _Match | None:
    """Return the first set of debits that adds up to the line, and was to be collected shortly before ``day``."""
    fitting: list[list[Collected]] = []
    for debits in waiting.sets().values():
        days_since = (day - debits[0].collect_on).days
        total = sum(debit.amount_minor for debit in debits)
        # A batch with a single sequence is among the sets twice, and is no rival of itself.
        if 0 <= days_since <= CREDIT_DAYS and total == line.amount_minor and debits not in fitting:
            fitting.append(debits)
    if not fitting:
        return None
    chosen = fitting[0]
    # One debit is the amount of one invoice, which its member may have paid by hand.
    sure = len(fitting) == 1 and len(chosen) > 1
    named = debit_named(line.text)
    if named is not None and named not in {(debit.message, debit.position) for debit in chosen}:
        # The text names a debit that is not among these, so the equal sum may be chance.
        sure = False
    reason = _(
        "the amount exactly matches the total of our direct debit batch %(batch)s, dated %(day)s",
        batch=chosen[0].message,
        day=chosen[0].collect_on,
    )
    score = CERTAIN + 5 if sure else CERTAIN - 20
    return _Match(chosen, reason, score)


def _build_proposal(line: Received, match: _Match) -> ProposedBooking:
    by_member: dict[int, int] = {}
    for debit in match.debits:
        by_member[debit.member_id] = by_member.get(debit.member_id, 0) + debit.amount_minor
    return ProposedBooking(
        line_id=line.line_id,
        parts=tuple(by_member.items()),
        invoices=tuple(debit.number for debit in match.debits),
        score=match.score,
        reasons=(match.reason,),
        debits=tuple(debit.id for debit in match.debits),
    )
