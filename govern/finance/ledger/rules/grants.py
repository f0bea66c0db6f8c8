"""What payers have paid and were repaid, and where their unspent money belongs. Pure; amounts in minor units."""

from collections import Counter
from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import NamedTuple

from govern.finance.ledger.rules.chart import GRANTS, GRANTS_IN_ADVANCE
from govern.finance.ledger.rules.entries import LegDraft


@dataclass(frozen=True, slots=True)
class GrantEntry:
    """What an entry books in one fund: credits to ``income`` and to grants ``in_advance``, debits to ``receivable``.

    ``cancels``: the mistake that it reverses. ``first_on``: the day of the entry that it replaces, or else its own.
    """

    entry_id: int
    department_id: int | None
    fund: str
    on: date
    first_on: date
    cancels: int | None
    income: int
    in_advance: int
    receivable: int


@dataclass(frozen=True, slots=True)
class Payment:
    """What an entry in a payer's fund adds to what was paid and repaid. A reversal takes that back."""

    entry: GrantEntry
    paid: int
    repaid: int


def read_payments(entries: Sequence[GrantEntry]) -> Iterator[Payment]:
    """Yield what each entry in a payer's fund means for the payer. The entries come in the order of their days."""
    in_all_funds = Counter[int]()
    for entry in entries:
        in_all_funds[entry.entry_id] += entry.income + entry.in_advance
    # What others owe a fund, such as a deposit with a supplier. When that comes back, the payer has paid nothing.
    lent = Counter[str]()
    earlier: dict[tuple[int | None, str], tuple[int, int, int]] = {}
    for entry in entries:
        if entry.department_id is None:
            continue
        if entry.cancels is None:
            newly_lent = _find_lent(entry, lent[entry.fund])
            received = entry.income + entry.in_advance - entry.receivable + newly_lent
            # What is only moved to another fund was never paid into this one.
            is_repayment = received < 0 and in_all_funds[entry.entry_id] < 0
            paid, repaid = (0, -received) if is_repayment else (received, 0)
        else:
            paid, repaid, newly_lent = (-minor for minor in earlier.get((entry.cancels, entry.fund), (0, 0, 0)))
        earlier[entry.entry_id, entry.fund] = paid, repaid, newly_lent
        lent[entry.fund] += newly_lent
        yield Payment(entry, paid, repaid)


def _find_lent(entry: GrantEntry, lent_before: int) -> int:
    """Return the part of an entry's receivable that is not the grant's; below 0 where that comes back."""
    granted = entry.income + entry.in_advance
    if entry.receivable > 0:
        return max(0, entry.receivable - max(0, granted))
    collected = max(0, min(0, granted) - entry.receivable)
    return -min(collected, max(0, lent_before))


def list_instalments_paid(payments: Sequence[Payment], fund: str) -> list[tuple[date, int]]:
    """Return by day what was paid into a fund, without mistakes. A repayment takes nothing from that."""
    mistakes = {payment.entry.cancels for payment in payments}
    by_day = Counter[date]()
    for payment in payments:
        entry = payment.entry
        if entry.fund == fund and entry.cancels is None and entry.entry_id not in mistakes:
            by_day[entry.first_on] += payment.paid
    return sorted(by_day.items())


class FundPart(NamedTuple):
    """What became of the money that a payer has left in one fund, and what that fund holds ``in_advance``."""

    used: int
    unspent: int
    in_advance: int


@dataclass(frozen=True, slots=True)
class SharedGrant:
    """A payer that has shares in budget lines, with its payments up to a day and what is unspent of them."""

    department_id: int
    name: str
    day: date
    unspent: int
    payments: Sequence[Payment]

    def by_fund(self) -> dict[str, FundPart]:
        """Divide the grant among its funds. The money of the fund that was paid into first is used first."""
        kept = Counter[str]()
        in_advance = Counter[str]()
        for payment in self.payments:
            kept[payment.entry.fund] += payment.paid - payment.repaid
            in_advance[payment.entry.fund] += payment.entry.in_advance
        parts = {}
        rest = self.unspent
        for fund, minor in reversed(kept.items()):
            unspent = toward(rest, max(0, minor))
            rest -= unspent
            parts[fund] = FundPart(minor - unspent, unspent, in_advance[fund])
        return parts


def toward(minor: int, limit: int) -> int:
    """Return as much of an amount as lies between 0 and ``limit``, which may be negative."""
    low, high = sorted((0, limit))
    return max(low, min(minor, high))


@dataclass(frozen=True, slots=True)
class Deferral:
    """The entry that brings a payer's grants in advance to what is unspent. ``changes``: by fund, what it adds."""

    grant: SharedGrant
    changes: Mapping[str, int]

    @property
    def minor(self) -> int:
        return sum(self.changes.values())

    @property
    def key(self) -> str:
        """Return what a form sends to accept it. That holds the amount, so nothing is booked unseen."""
        return f"{self.grant.department_id}_{self.grant.day.year}_{self.minor}"

    @property
    def legs(self) -> list[LegDraft]:
        legs = []
        for fund, minor in sorted(self.changes.items()):
            legs += [LegDraft(GRANTS, minor, fund=fund), LegDraft(GRANTS_IN_ADVANCE, -minor, fund=fund)]
        return legs


def propose_deferrals(grants: Sequence[SharedGrant], accepted: Container[str] | None) -> list[Deferral]:
    """Return the entries that these grants need, which come in the order of their days.

    Each counts on the earlier ones whose keys are ``accepted``; with None, on all of them.
    """
    proposed = Counter[str]()
    deferrals = []
    for grant in grants:
        changes = {}
        for fund, part in grant.by_fund().items():
            if change := part.unspent - part.in_advance - proposed[fund]:
                changes[fund] = change
        deferral = Deferral(grant, changes)
        if deferral.minor:
            deferrals.append(deferral)
            if accepted is None or deferral.key in accepted:
                proposed.update(changes)
    return deferrals
