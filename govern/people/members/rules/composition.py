"""Whether the membership is made up as the by-laws require, on any day.

A minimum such as "at least two recovery places with a nursing licence" counts the members of one category. If it has a
scope, it counts only those that hold a licence of that scope on the day.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from fractions import Fraction

from govern.kernel.messages import gettext as _
from govern.kernel.texts import caseless


@dataclass(frozen=True, slots=True)
class Share:
    """How many of all ``members`` have a site ``inside`` the cluster's territory."""

    inside: int
    members: int

    @property
    def fraction(self) -> Fraction:
        if not self.members:
            return Fraction(0)
        return Fraction(self.inside, self.members)

    def with_applicant(self, *, inside: bool) -> Share:
        """Return the share as it would be once the applicant is a member."""
        if inside:
            return Share(self.inside + 1, self.members + 1)
        return Share(self.inside, self.members + 1)

    def reaches(self, percent: int) -> bool:
        """Tell whether the share is at least ``percent``, without rounding."""
        return self.fraction >= Fraction(percent, 100)


FOREVER = date.max
ONE_DAY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class Span:
    """The days from ``first`` to ``last``, both included, on which a member counts towards a minimum."""

    member_id: int
    first: date
    last: date = FOREVER


@dataclass(frozen=True, slots=True)
class Shortfall:
    """Fewer than ``least`` members have counted on every day from ``since`` on; on the day asked, ``found`` did."""

    since: date
    found: int
    least: int


def scope_fits(scope: str, *, number: str, licence_scope: str) -> bool:
    """Tell whether a licence counts for a minimum: its scope or number contains the word ("nursing", "RC-")."""
    wanted = caseless(scope).strip()
    return wanted in caseless(licence_scope) or wanted in caseless(number)


def intersect_spans(memberships: Iterable[Span], licences: Sequence[Span]) -> list[Span]:
    """Return the spans in which a member both belongs to the cluster and holds one of the licences."""
    overlaps = []
    for membership in memberships:
        for licence in licences:
            first = max(membership.first, licence.first)
            last = min(membership.last, licence.last)
            if membership.member_id == licence.member_id and first <= last:
                overlaps.append(Span(membership.member_id, first, last))
    return overlaps


def members_on(spans: Iterable[Span], day: date) -> set[int]:
    """Return the ids of the members that count on ``day``."""
    return {span.member_id for span in spans if span.first <= day <= span.last}


def count_on(spans: Iterable[Span], day: date) -> int:
    """Count the different members that count on ``day``; one with two licences counts once."""
    return len(members_on(spans, day))


def shortfall_on(spans: Sequence[Span], least: int, day: date, *, begin: date) -> Shortfall | None:
    """Return since when fewer than ``least`` members count, looking back from ``day``; None when enough do.

    ``begin``: the first day that the records cover. The shortfall is never dated before it.
    """
    found = count_on(spans, day)
    if found >= least:
        return None
    # The count only changes where a span begins or the day after it ends.
    edges = {begin}
    for span in spans:
        edges.add(span.first)
        if span.last != FOREVER:
            edges.add(span.last + ONE_DAY)
    past_edges = [edge for edge in edges if begin <= edge <= day]
    since = day
    for edge in sorted(past_edges, reverse=True):
        if count_on(spans, edge) >= least:
            break
        since = edge
    return Shortfall(since, found, least)


def describe_shortfall(label: str, shortfall: Shortfall) -> str:
    """Say in one sentence which minimum is not met, since when, and by how much."""
    return _(
        "Minimum membership requirement not met since %(day)s: %(label)s (%(found)s of the %(least)s required).",
        day=shortfall.since,
        label=label,
        found=shortfall.found,
        least=shortfall.least,
    )


@dataclass(frozen=True, slots=True)
class ShortfallAlert:
    """What higher packages are told when a minimum is no longer met. ``cause``: the event that led to it."""

    id: int
    label: str
    shortfall: Shortfall
    cause: str
