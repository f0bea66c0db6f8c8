"""What members owed when the books began here. Pure."""

from collections import Counter
from collections.abc import Container, Sequence
from dataclasses import dataclass, replace
from datetime import date

from govern.finance.invoices.rules.references import is_a_number, key_of_number

LONGEST = 120


@dataclass(frozen=True, slots=True)
class OpenItem:
    """Something a member still owes: minor units of the cluster's currency; ``reference`` of the old books.

    An amount below 0 is a credit. ``later_parts``: further instalments of the same invoice, beyond ``amount_minor``.
    """

    row: int
    member_id: int
    due_on: date
    amount_minor: int
    reference: str
    keeps_number: bool = False
    dated_on: date | None = None
    later_parts: tuple[tuple[date, int], ...] = ()

    @property
    def parts(self) -> list[tuple[date, int]]:
        return sorted([(self.due_on, self.amount_minor), *self.later_parts])

    @property
    def total_minor(self) -> int:
        return sum(minor for _due_on, minor in self.parts)


def with_kept_numbers(debts: Sequence[OpenItem], taken: Container[str]) -> list[OpenItem]:
    """Return the debts, each marked if it keeps its reference as its number.

    A number belongs to one invoice, so it must be in the file once and not among the keys ``taken`` here.
    """
    counts = Counter(key_of_number(item.reference) for item in debts)
    items = []
    for item in debts:
        key = key_of_number(item.reference)
        keeps_number = is_a_number(item.reference) and counts[key] == 1 and key not in taken
        items.append(replace(item, keeps_number=keeps_number))
    return items
