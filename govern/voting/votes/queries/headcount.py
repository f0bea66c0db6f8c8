"""How many are in the room for a vote, and how many have voted. Pages ask every few seconds, so the database counts."""

from typing import NamedTuple

from sqlalchemy import ColumnElement, and_, exists, func, or_, select

from govern.counting.electors import Group
from govern.database import at_this_instant
from govern.extensions import db
from govern.people.interests.models import InterestConfirmation, InterestDuty
from govern.voting.votes import signals
from govern.voting.votes.models import BallotMandate, Elector, Vote
from govern.voting.votes.queries.counting import group_of
from govern.voting.votes.queries.electors import TOOK_PART, has_frozen_conflicts, is_bound
from govern.voting.votes.queries.exports import list_blocks
from govern.voting.votes.queries.room import Voice, counts_in_room, find_carriers, has_attendee, list_voices
from govern.voting.votes.rules.lifecycle import Room


class RoomCount(NamedTuple):
    """``groups``: the frozen roll as present and absent, for a quorum. Nothing here says how anybody voted."""

    present: int
    voted: int
    groups: list[Group]


def count_room(vote: Vote) -> RoomCount:
    """Count the electors that ``list_voices`` names. The roll is stored in blocks of like electors."""
    statement = (
        select(Elector.block, func.count().label("present"), func.count().filter(TOOK_PART).label("voted"))
        .where(counts_in_room(vote, find_carriers(vote)))
        .group_by(Elector.block)
    )
    rows = db.session.execute(statement).all()
    present_by_block = {row.block: row.present for row in rows}
    groups = []
    for block in list_blocks(vote.id):
        present = present_by_block.get(block.number, 0)
        absent = block.electors - present
        if present:
            groups.append(group_of(block, vote=None, number=present)._replace(present=True))
        if absent:
            groups.append(group_of(block, vote=None, number=absent)._replace(present=False))
    return RoomCount(sum(present_by_block.values()), sum(row.voted for row in rows), groups)


def list_troubled(vote: Vote) -> list[Voice]:
    """Return those in the room who have not voted, and for whom no hand can be recorded."""
    # On paper anybody may be online, or have a proxy who is. No phone waits for the server then.
    among = None if vote.room is Room.PAPER else _may_have_trouble(vote)
    voices = list_voices(vote, among=among)
    return [voice for voice in voices if voice.trouble and not voice.voted]


def _may_have_trouble(vote: Vote) -> ColumnElement[bool]:
    """Return a condition on Elector that covers every trouble that ``list_voices`` knows. Few of a hall meet it."""
    here = signals.people_here.get().c
    confirmed = select(InterestConfirmation.user_id).where(InterestConfirmation.valid_until > at_this_instant())
    must_confirm = and_(exists().where(InterestDuty.asked_at <= at_this_instant()), here.user_id.not_in(confirmed))

    listed_twice = select(here.user_id).where(here.vote_id == vote.id).group_by(here.user_id).having(func.count() > 1)

    bound = and_(has_frozen_conflicts(vote.id), is_bound(here.user_id, vote.id))

    has_doubtful_person = has_attendee(vote, or_(must_confirm, here.user_id.in_(listed_twice.correlate(None)), bound))
    needs_resolution = exists().where(BallotMandate.elector_id == Elector.id).correlate(Elector)
    return or_(needs_resolution, has_doubtful_person)
