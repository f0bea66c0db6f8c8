"""How votes were held, from what was fixed when they opened and closed."""

from collections.abc import Collection
from typing import Any, NamedTuple

from sqlalchemy import ColumnElement, and_, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.votes.models import Annulment, Ballot, Decision, Elector, InRoom, OptionBallot, RollBlock, Vote
from govern.voting.votes.rules.lifecycle import Room


class Manner(NamedTuple):
    """``way`` is "online", "paper", "phones", "hands", or "mixed" for hands beside phones.

    Of the ``voters``, ``present`` were in the room or represented when a vote in a meeting closed.
    ``restarted``: it repeats one that was stopped uncounted. ``annulled_for``: why it was annulled, or "".
    """

    way: str
    secret: bool
    present: int
    voters: int
    restarted: bool
    annulled_for: str


def list_manners(vote_ids: Collection[int]) -> dict[int, Manner]:
    """Return, by key, how each of these votes was held. They must have opened."""
    if not vote_ids:
        return {}
    present = select(func.count()).where(InRoom.vote_id == Vote.id).scalar_subquery()
    voters = select(func.sum(RollBlock.electors)).where(RollBlock.vote_id == Vote.id, ~RollBlock.recused)
    # A raised hand is stored without an account.
    has_hands = exists().where(Ballot.vote_id == Vote.id, Ballot.user_id.is_(None), Ballot.proxy_id.is_(None))
    has_phones = or_(_has_own_ballots(Ballot), _has_own_ballots(OptionBallot))
    earlier = aliased(Vote)
    was_stopped = and_(earlier.opens_at.is_not(None), earlier.withdrawn_at.is_not(None), earlier.tallied_at.is_(None))
    restarted = exists().where(earlier.id == Vote.follows_id, was_stopped)
    statement = (
        select(Vote, present, voters.scalar_subquery(), has_hands, has_phones, restarted, Annulment.reason)
        .outerjoin(Decision, Decision.vote_id == Vote.id)
        .outerjoin(Annulment, Annulment.decision_id == Decision.id)
        .where(Vote.id.in_(vote_ids))
    )
    manners = {}
    for vote, in_room, on_roll, by_hands, on_phones, is_restart, reason in db.session.execute(statement):
        manners[vote.id] = Manner(
            way=_name_way(vote.room, by_hands=by_hands, on_phones=on_phones),
            # ``Vote.secret`` says that the ballots are sealed, which paper ballots need not be.
            secret=terms_of(vote).secrecy == "secret",
            present=in_room,
            voters=int(on_roll or 0),
            restarted=bool(is_restart),
            annulled_for=reason or "",
        )
    return manners


def list_without_paper(vote_ids: Collection[int]) -> dict[int, list[str]]:
    """Name, by vote, the electors that attended a paper ballot online."""
    if not vote_ids:
        return {}
    statement = select(Elector).join(InRoom).where(InRoom.vote_id.in_(vote_ids), InRoom.without_paper)
    names: dict[int, list[str]] = {}
    for elector in db.session.scalars(statement.order_by(Elector.code)):
        names.setdefault(elector.vote_id, []).append(elector.label)
    return names


def _has_own_ballots(table: Any) -> ColumnElement[bool]:
    return exists().where(table.vote_id == Vote.id, table.user_id.is_not(None))


def _name_way(room: Room | None, *, by_hands: bool, on_phones: bool) -> str:
    """Name the way in which people really voted, which need not be the one that the vote opened with."""
    if room is None:
        return "online"
    if room is Room.PAPER:
        return "paper"
    if room is Room.PHONES and not by_hands:
        return "phones"
    return "mixed" if on_phones else "hands"
