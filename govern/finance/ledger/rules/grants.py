"""Which entries in a payer's funds are payments, and which are repayments. Pure; amounts in minor units."""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date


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
