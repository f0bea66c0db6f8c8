"""Whether the membership is made up as the by-laws ask, on any day. Pure.

Such as: at least two recovery places with a nursing licence, and one tourism operator. A minimum counts
members of a category; with a scope only those that hold, on the day, a licence of that scope.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from govern.kernel.messages import gettext as _

FOREVER = date.max
ONE_DAY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class Span:
    """Days from ``first`` to ``last``, both included; ``who`` counts on them."""

    who: int
    first: date
    last: date = FOREVER


@dataclass(frozen=True, slots=True)
class Shortfall:
    """``found`` members instead of at least ``least``, on every day from ``since`` to the day that was asked."""

    since: date
    found: int
    least: int


def scope_fits(scope: str, *, number: str, licence_scope: str) -> bool:
    """Whether a licence counts for a minimum: its scope or its number names what is asked ("nursing", "RC-")."""
    wanted = scope.casefold().strip()
    return wanted in licence_scope.casefold() or wanted in number.casefold()


def both(left: Iterable[Span], right: Sequence[Span]) -> list[Span]:
    """The days on which somebody has both a span of ``left`` and one of ``right``."""
    found = []
    for one in left:
        for other in right:
            first, last = max(one.first, other.first), min(one.last, other.last)
            if one.who == other.who and first <= last:
                found.append(Span(one.who, first, last))
    return found


def count_on(spans: Iterable[Span], day: date) -> int:
    """How many different members count on ``day``."""
    return len({span.who for span in spans if span.first <= day <= span.last})


def shortfall_on(spans: Sequence[Span], least: int, day: date, *, begin: date) -> Shortfall | None:
    """Since when fewer than ``least`` members count, seen from ``day``; None when enough do.

    ``begin``: the first day the records can speak of, the answer never lies before it.
    """
    found = count_on(spans, day)
    if found >= least:
        return None
    # The count only changes where a span begins or the day after it ends.
    edges = {span.first for span in spans} | {span.last + ONE_DAY for span in spans if span.last != FOREVER} | {begin}
    since = day
    for edge in sorted((edge for edge in edges if begin <= edge <= day), reverse=True):
        if count_on(spans, edge) >= least:
            break
        since = edge
    return Shortfall(since, found, least)


def told(label: str, shortfall: Shortfall) -> str:
    """The sentence everybody sees: "Composition below minimum since ...: ..."."""
    return _(
        "Composition below minimum since %(day)s: %(label)s, %(found)s of %(least)s.",
        day=shortfall.since,
        label=label,
        found=shortfall.found,
        least=shortfall.least,
    )
