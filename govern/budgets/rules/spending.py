"""What is left of a line, whose money a cost is, and which papers prove it. Pure."""

import re
from dataclasses import dataclass
from typing import NamedTuple

from govern.kernel.texts import fold, plain_words

PROOFS = ("invoice", "payment", "advert")
"""What an agreement can ask for beside a cost: the bill, what shows that it was paid, the advert itself."""
USUAL = frozenset({"invoice", "payment"})
"""What is asked for where the agreement says nothing."""
PLACES = 10
"""Keys of papers: so many kinds of proof a cost has room for."""


@dataclass(frozen=True, slots=True)
class Usage:
    """A line in minor units. ``ordered``: promised to suppliers and not billed yet; ``spent``: booked."""

    planned: int
    ordered: int = 0
    spent: int = 0

    @property
    def used(self) -> int:
        return self.ordered + self.spent

    @property
    def left(self) -> int:
        """What can still be ordered; below 0 where more was paid than planned."""
        return self.planned - self.used

    @property
    def over(self) -> int:
        return max(0, -self.left)


class Bill(NamedTuple):
    """What tells one bill from another."""

    supplier: str
    number: str
    minor: int

    @property
    def digits(self) -> str:
        """Its number without letters, signs and leading zeros; the whole number where it has no digit."""
        return "".join(part.lstrip("0") or "0" for part in re.findall(r"\d+", self.number)) or self.letters

    @property
    def letters(self) -> str:
        return "".join(filter(str.isalpha, fold(self.number)))

    def is_like(self, other: "Bill") -> bool:
        """Whether both have one number, and the same amount or a supplier whose name one of them only cuts short."""
        if not self.digits or self.digits != other.digits or len({self.letters, other.letters} - {""}) > 1:
            return False
        short, long = sorted(
            (plain_words(bill.supplier) for bill in (self, other)), key=lambda name: len("".join(name))
        )
        return self.minor == other.minor or set(short) <= set(long) or "".join(long).startswith("".join(short))


def part_of(total: int, planned: int, share: int) -> int:
    """What a department with ``share`` in a line bears of ``total`` spent on it, in whole minor units.

    Never more than its share; what does not divide, and what is spent beyond the plan, is the cluster's own.
    """
    return max(0, min(total, planned)) * share // planned if planned else 0


def proof_key(leg_id: int, proof: str) -> int:
    """Where the papers of a proof hang."""
    return leg_id * PLACES + PROOFS.index(proof)
