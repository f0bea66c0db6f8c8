"""Ballots that one person casts: its own, and those it casts for others, side by side on one page.

All of them are sent together, each is cast by its own button. What was marked on the others is shown again. Who casts
for others is for an area above to say: it puts its ``Others`` into ``OTHERS``.
"""

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple, Protocol

from flask import request
from flask_wtf import FlaskForm

from govern.kernel.actor import Role
from govern.kernel.errors import NotAllowedError
from govern.voting.votes import signals
from govern.voting.votes.models import BallotMandate, Elector
from govern.voting.votes.queries.ballots import OwnLine, find_own_line
from govern.voting.votes.queries.records import VoteDetail, get_sheet
from govern.voting.votes.rules.contents import Content
from govern.web.access import actor

OWN = "ballot"
"""Where the own ballot stands on the page."""


class Sent(NamedTuple):
    """What became of ballots that were sent together.

    ``cast``: the place of the one just cast; ``refused``: of the one that was not, as ``form`` with ``fault``.
    """

    cast: str = ""
    refused: str = ""
    form: FlaskForm | None = None
    fault: str = ""


NOTHING = Sent()


class Other(Protocol):
    """A ballot that the reader casts for somebody else."""

    @property
    def key(self) -> str:
        """What addresses name it by."""

    @property
    def place(self) -> str:
        """Its anchor on the page, and the beginning of the names of its fields."""

    @property
    def elector(self) -> Elector:
        """Whose it is."""

    @property
    def ballot(self) -> Any:
        """The one that stands, or None."""

    @property
    def mandate(self) -> BallotMandate | None:
        """The resolution it names, where the rule asks for one."""


class Others(NamedTuple):
    """What an area adds that lets people vote for others.

    ``ballots`` and ``links``: templates on the page of an open vote, which show what ``shown`` gives them; ``listed``:
    the ballots; ``find``: the one with this key, or NotAllowedError; ``mark``: cast that one in a vote between options.
    """

    ballots: str
    links: str
    shown: Callable[[VoteDetail, OwnLine, Sent], dict[str, Any]]
    listed: Callable[[VoteDetail], Sequence[Other]]
    find: Callable[[VoteDetail, str], Other]
    mark: Callable[[int, str, Content, str], object]


def shown_beside(vote: VoteDetail, own: OwnLine, sent: Sent = NOTHING) -> dict[str, Any]:
    """What the page of an open vote shows beside the own ballot."""
    others = signals.voting_for_others.find()
    page: dict[str, Any] = {"beside": others, "carried": [], "uncast": [], "deputy_of": _deputy_of(own)}
    return page | (others.shown(vote, own, sent) if others else {})


def _deputy_of(own: OwnLine) -> int | None:
    """The member whose delegate reads this and may let a deputy vote."""
    has_vote = own.elector is not None and own.elector.entitled and not own.recused
    return own.elector.member_id if own.elector and has_vote and actor().has(Role.DELEGATE) else None


def list_others(vote: VoteDetail) -> list[Other]:
    """The ballots that the reader casts for others in an open vote."""
    others = signals.voting_for_others.find()
    return list(others.listed(vote)) if others else []


def find_other(vote: VoteDetail, key: str) -> Other:
    """The one with this key; NotAllowedError where there is none."""
    others = signals.voting_for_others.find()
    if others is None:
        raise NotAllowedError
    return others.find(vote, key)


def mark_other(vote_id: int, other: Other, content: Content, mandate: str) -> None:
    """Cast it in a vote between options."""
    signals.voting_for_others.get().mark(vote_id, other.key, content, mandate)


def stored_answer(vote: VoteDetail, ballot: Any) -> str | None:
    """The answer a ballot holds; None where there is none, or nobody can read it."""
    return None if ballot is None or vote.vote.secret else str(ballot.choice.value)


def find_marked(vote_id: int, cast: str) -> VoteDetail | None:
    """The vote, when another ballot sent beside the one just cast is marked and not cast; None when none is."""
    marks = {name.removesuffix("-choice"): value for name, value in request.form.items() if name.endswith("-choice")}
    marks[OWN] = request.form.get("choice", "")
    marks.pop(cast, None)
    if "all" not in request.form or not any(marks.values()):
        return None
    vote = get_sheet(vote_id)
    stored = {OWN: stored_answer(vote, find_own_line(actor(), vote.vote).ballot)}
    stored |= {other.place: stored_answer(vote, other.ballot) for other in list_others(vote)}
    return vote if any(value and value != stored.get(place) for place, value in marks.items()) else None
