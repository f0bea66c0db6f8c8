"""What if members leave, cannot pay in full, or the tariff changes: what is missing then. Pure; minor units.

The budget's side of a shock (a grant that is cut) belongs to budgets.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from fractions import Fraction

from govern.finance.dues.rules.assessment import Assessed
from govern.kernel.currency import round_half_up


@dataclass(frozen=True, slots=True)
class Shock:
    """``gone``, ``hard``: names or codes of members or categories, in small letters.

    ``percent``: what the latter cannot pay.
    """

    gone: Collection[str] = ()
    hard: Collection[str] = ()
    percent: int = 50


@dataclass(frozen=True, slots=True)
class Hit:
    """A member whose dues change: what it pays now and then."""

    code: str
    name: str
    category: str
    before_minor: int
    after_minor: int


@dataclass(frozen=True, slots=True)
class Aftermath:
    """Sums before and after, and every member that pays something else."""

    members: int
    before_minor: int
    after_minor: int
    hits: Sequence[Hit]
    votes: Sequence[tuple[str, int]]

    @property
    def missing_minor(self) -> int:
        """What no longer comes in; negative when more does."""
        return self.before_minor - self.after_minor

    @property
    def rise(self) -> Fraction | None:
        """By which share what is left would have to rise to make up for it; None when nothing is left or missing."""
        return Fraction(self.missing_minor, self.after_minor) if self.missing_minor > 0 < self.after_minor else None


def words_of(one: Assessed) -> set[str]:
    """What names a member or its category, in small letters."""
    return {word.casefold() for word in (one.payer.code, one.payer.name, *one.payer.category)}


def named_in(text: str, now: Iterable[Assessed]) -> set[str]:
    """What a text names: whole names between commas, or else codes with blanks between them."""
    known = set[str]().union(*(words_of(one) for one in now))
    parts = [" ".join(part.split()).casefold() for part in text.split(",")]
    return {word for part in parts if part for word in (part.split() if known & {*part.split()} else [part])}


def unknown_in(wanted: Iterable[str], now: Iterable[Assessed]) -> list[str]:
    """Words that name no member and no category."""
    known = set[str]().union(*(words_of(one) for one in now))
    return sorted(set(wanted) - known)


def strike(now: Sequence[Assessed], then: Sequence[Assessed], shock: Shock) -> Aftermath:
    """``now``: everybody's dues as they are; ``then``: the same members under the tariff that would hold."""
    after = {one.payer.code: one for one in then}
    hits, votes, total = [], [], 0
    for one in now:
        named, new = words_of(one), after.get(one.payer.code)
        left = 0 if new is None or named & set(shock.gone) else new.computation.amount_minor
        if named & set(shock.hard):
            left -= round_half_up(Fraction(left * shock.percent, 100))
        if new is not None and not named & set(shock.gone):
            votes.append((one.payer.category[-1] if one.payer.category else "", new.votes))
        total += left
        if left != (before := one.computation.amount_minor):
            hits.append(Hit(one.payer.code, one.payer.name, one.payer.category[-1], before, left))
    return Aftermath(len(votes), sum(one.computation.amount_minor for one in now), total, hits, votes)
