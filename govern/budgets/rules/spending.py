"""What is left of a line, whose money a cost is, and which papers prove it. Pure."""

import re
from collections.abc import Sequence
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
        """Return what can still be ordered; below 0 where more was paid than planned."""
        return self.planned - self.used

    @property
    def over(self) -> int:
        return max(0, -self.left)


def add_up_usage(usages: Sequence[Usage]) -> Usage:
    """Return the usage of several lines as if they were one."""
    return Usage(
        planned=sum(usage.planned for usage in usages),
        ordered=sum(usage.ordered for usage in usages),
        spent=sum(usage.spent for usage in usages),
    )


class Bill(NamedTuple):
    """What tells one bill from another."""

    supplier: str
    number: str
    minor: int

    @property
    def digits(self) -> str:
        """Return the number without letters, signs and leading zeros; or its letters where it has no digit."""
        return "".join(part.lstrip("0") or "0" for part in re.findall(r"\d+", self.number)) or self.letters

    @property
    def letters(self) -> str:
        return "".join(filter(str.isalpha, fold(self.number)))

    def is_like(self, other: Bill) -> bool:
        """Return whether two bills are probably one: the same number, and the same amount or supplier."""
        if not self.digits or self.digits != other.digits:
            return False
        # People leave the letters of a number out, but "A-17" and "B-17" are two bills.
        if self.letters and other.letters and self.letters != other.letters:
            return False
        if self.minor == other.minor:
            return True
        # The name of a supplier may be cut short: by whole words, or at its end.
        names = [plain_words(self.supplier), plain_words(other.supplier)]
        short, long = sorted(names, key=lambda words: len("".join(words)))
        return set(short) <= set(long) or "".join(long).startswith("".join(short))


def part_of(total: int, planned: int, share: int) -> int:
    """Return what a department with ``share`` in a line bears of ``total`` spent on it, in whole minor units.

    Never more than its share; what does not divide, and what is spent beyond the plan, is the cluster's own.
    """
    if not planned:
        return 0
    within_plan = max(0, min(total, planned))
    return within_plan * share // planned


def proof_key(leg_id: int, proof: str) -> int:
    """Return the one number under which the papers of this proof of this cost are attached."""
    return leg_id * PLACES + PROOFS.index(proof)
