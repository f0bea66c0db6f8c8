"""What minutes, certificates and emails say of the candidates of an election."""

from dataclasses import dataclass
from datetime import date

from govern.kernel.messages import gettext as _


@dataclass(frozen=True, slots=True)
class Candidate:
    """A person on the ballot, who has therefore accepted the nomination.

    Minutes seal this as JSON, so days are ISO text, and "" where there is none. ``first_day`` and ``last_day`` are
    those of the term in the seat. ``successor`` moved up when this person declined it. ``stays``: the person
    held the seat already, and that term goes on.
    """

    name: str
    organisation: str
    from_floor: bool
    elected: bool
    first_day: str = ""
    last_day: str = ""
    declined_on: str = ""
    successor: str = ""
    stays: bool = False


@dataclass(frozen=True, slots=True)
class Election:
    """``body`` is "" where no seat is filled, and ``office`` is "" for ordinary seats."""

    body: str
    office: str
    candidates: list[Candidate]


def term_words(candidate: Candidate) -> str:
    """Say when the term of somebody who has been given a seat runs; "" for anybody else."""
    if not candidate.first_day:
        return ""
    first = date.fromisoformat(candidate.first_day)
    if candidate.stays:
        return _("%(name)s has held the seat since %(first)s and stays in office.", name=candidate.name, first=first)
    if not candidate.last_day:
        return _("%(name)s's term begins on %(first)s.", name=candidate.name, first=first)
    last = date.fromisoformat(candidate.last_day)
    return _("%(name)s's term runs from %(first)s to %(last)s.", name=candidate.name, first=first, last=last)


def decline_words(candidate: Candidate) -> str:
    """Say that somebody declined the seat, and who moved up; "" for anybody else."""
    if not candidate.declined_on:
        return ""
    if candidate.successor:
        return _(
            "%(name)s declined the seat, so it has passed to %(next)s.", name=candidate.name, next=candidate.successor
        )
    return _("%(name)s declined the seat.", name=candidate.name)


def seat_words(candidates: list[Candidate]) -> list[str]:
    """Say what has become of the seats: who declined, and when each term runs."""
    sentences = [*map(decline_words, candidates), *map(term_words, candidates)]
    return [sentence for sentence in sentences if sentence]
