"""What areas above add to the pages of votes."""

from collections.abc import Callable, Mapping, Sequence
from typing import Any, NamedTuple

from flask import Response
from flask_babel import LazyString

from govern.voting.votes import signals
from govern.voting.votes.queries.records import SubjectLine, VoteDetail
from govern.voting.votes.routes.beside import Sent


class Part(NamedTuple):
    """A template, and what it shows of a vote."""

    template: str
    shown: Callable[[VoteDetail], dict[str, Any]] = lambda _vote: {}


class Pages(NamedTuple):
    """How a vote is shown that asks something else than a motion.

    ``new``: the page that prepares one, offered as ``offer``; ``show``: its page; ``written``: what a ballot says that
    came too late, by name. Templates: ``check`` on the last look before opening (with ``planned``), ``certificate``
    with what ``certified`` reads out of the certified document.
    """

    new: str
    offer: LazyString
    show: Callable[[VoteDetail], Response]
    written: Callable[[VoteDetail], list[tuple[str, str]]]
    check: str
    certificate: str
    certified: Callable[[dict[str, Any]], dict[str, Any]]


class Secret(NamedTuple):
    """How secret votes are shown: ``show``, their page; ``opened``, what stands beside their result.

    ``key``: the template that tells who holds the key, on the page of a prepared one.
    """

    show: Callable[[VoteDetail, Sent], Response]
    opened: Part
    key: str


def tell_subjects(vote: VoteDetail, subjects: Sequence[SubjectLine]) -> list[str]:
    """The sentences on these subjects."""
    return [said for said in signals.subject_notes.send(vote, subjects) if said]


def shown_by(parts: Mapping[str, Part], vote: VoteDetail) -> dict[str, Any]:
    """What these templates need, and their names as ``parts``."""
    shown: dict[str, Any] = {"parts": [part.template for part in parts.values()]}
    for part in parts.values():
        shown |= part.shown(vote)
    return shown
