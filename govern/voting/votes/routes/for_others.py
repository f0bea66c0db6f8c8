"""Ballots that a person casts for others, side by side with their own.

All of them are sent together, and each is cast by its own button; what was marked on the others is shown again. Who
may cast for whom is for a higher package to say, through ``signals.voting_for_others``.
"""

from collections.abc import Callable, Sequence
from typing import Any, NamedTuple, Protocol

from flask import request

from govern.kernel.actor import Role
from govern.kernel.errors import NotAllowedError
from govern.voting.votes import signals
from govern.voting.votes.models import BallotMandate, Elector
from govern.voting.votes.queries.ballots import OwnElector, find_own_elector
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.rules.ballots import Content
from govern.web.access import actor
from govern.web.base_form import FlaskForm

OWN_BALLOT = "ballot"
"""Where the own ballot stands on the page."""


class SentBallots(NamedTuple):
    """What became of ballots that were sent together.

    ``cast``: the place of the one just cast; ``refused``: of the one that was not, as ``form`` with ``fault``.
    """

    cast: str = ""
    refused: str = ""
    form: FlaskForm | None = None
    fault: str = ""


NOTHING_SENT = SentBallots()


class BallotForOther(Protocol):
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


class VotingForOthers(NamedTuple):
    """What an area adds that lets people vote for others.

    ``ballots`` and ``links``: templates on the page of an open vote, which show what ``shown`` gives them; ``listed``:
    the ballots; ``find``: the one with this key, or NotAllowedError; ``mark``: cast that one in a vote between options.
    """

    ballots: str
    links: str
    shown: Callable[[VoteDetail, OwnElector, SentBallots], dict[str, Any]]
    listed: Callable[[VoteDetail], Sequence[BallotForOther]]
    find: Callable[[VoteDetail, str], BallotForOther]
    mark: Callable[[int, str, Content, str], object]


def values_beside_ballot(vote: VoteDetail, own: OwnElector, sent: SentBallots = NOTHING_SENT) -> dict[str, Any]:
    """What the page of an open vote shows beside the own ballot."""
    others = signals.voting_for_others.find()
    page: dict[str, Any] = {"beside": others, "carried": [], "uncast": [], "deputy_of": _deputy_of(own)}
    return page | (others.shown(vote, own, sent) if others else {})


def _deputy_of(own: OwnElector) -> int | None:
    """The member whose delegate reads this and may let a deputy vote."""
    if own.elector and own.has_vote and actor().has(Role.DELEGATE):
        return own.elector.member_id
    return None


def list_others(vote: VoteDetail) -> list[BallotForOther]:
    """The ballots that the reader casts for others in an open vote."""
    others = signals.voting_for_others.find()
    return list(others.listed(vote)) if others else []


def find_other(vote: VoteDetail, key: str) -> BallotForOther:
    """The one with this key; NotAllowedError where there is none."""
    others = signals.voting_for_others.find()
    if others is None:
        raise NotAllowedError
    return others.find(vote, key)


def mark_other(vote_id: int, other: BallotForOther, content: Content, mandate: str) -> None:
    signals.voting_for_others.get().mark(vote_id, other.key, content, mandate)


def stored_answer(vote: VoteDetail, ballot: Any) -> str | None:
    """The answer a ballot holds; None where there is none, or nobody can read it."""
    if ballot is None or vote.vote.secret:
        return None
    return str(ballot.choice.value)


def find_marked(vote_id: int, cast: str) -> VoteDetail | None:
    """Return the vote if a ballot sent beside the one just ``cast`` has a mark that is not stored yet, else None.

    A redirect would lose that mark, so the caller shows the page again instead.

    Somebody who also votes for others has several ballots on one page, and sends them together (the field "all"). Each
    has a prefix for its fields, and ``cast`` is that of the one whose button was pressed.
    """
    marks = {name.removesuffix("-choice"): value for name, value in request.form.items() if name.endswith("-choice")}
    marks[OWN_BALLOT] = request.form.get("choice", "")
    marks.pop(cast, None)
    if "all" not in request.form or not any(marks.values()):
        return None
    vote = get_vote_detail(vote_id)
    stored = {OWN_BALLOT: stored_answer(vote, find_own_elector(actor(), vote.vote).ballot)}
    for other in list_others(vote):
        stored[other.place] = stored_answer(vote, other.ballot)
    for prefix, mark in marks.items():
        if mark and mark != stored.get(prefix):
            return vote
    return None
