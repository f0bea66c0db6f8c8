"""The little that every phone in a hall keeps asking about a meeting, read in one precompiled statement."""

from datetime import datetime
from typing import NamedTuple

from sqlalchemy import bindparam, select, true

from govern.database import at_this_instant
from govern.database.compiled import Compiled
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.votes import OPEN_VOTE
from govern.meetings.rules.lifecycle import MeetingState, MinutesState, state_of
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.models import Vote
from govern.voting.votes.rules.lifecycle import Room, VoteState


class OnPhones(NamedTuple):
    """The facts that decide who may see the vote that is open on phones."""

    body_id: int
    body_kind: BodyKind
    confidential: bool
    state: VoteState = VoteState.OPEN
    opened: bool = True
    announced: bool = True


class Glance(NamedTuple):
    """As much of a meeting as the access rules need, and the vote that is open on phones under item ``position``."""

    id: int
    body_id: int
    called_at: datetime | None
    cancelled_at: datetime | None
    starts_at: datetime
    ends_at: datetime
    ended_at: datetime | None
    minutes_state: MinutesState
    body_kind: BodyKind
    vote_id: int | None
    position: int | None
    confidential: bool | None

    @property
    def state(self) -> MeetingState:
        return state_of(self, clock.now())

    @property
    def called(self) -> bool:
        return self.called_at is not None

    @property
    def vote(self) -> OnPhones | None:
        return OnPhones(self.body_id, self.body_kind, bool(self.confidential)) if self.vote_id else None


_VOTING = OPEN_VOTE.with_only_columns(Vote.id.label("vote_id"), AgendaItem.position, Vote.confidential)
# A secret vote that has closed stays with its item until the ballots are opened, but takes no more of them.
_ON_PHONES = _VOTING.where(Vote.room == Room.PHONES, Vote.closes_at > at_this_instant()).subquery()
_GLANCE = Compiled(
    # The last four fields of Glance come from the body and the vote, the others are columns of the meeting.
    select(*(Meeting.__table__.c[name] for name in Glance._fields[:-4]), Body.kind, *_ON_PHONES.c)
    .select_from(Meeting)
    .join(Body, Body.id == Meeting.body_id)
    .outerjoin(_ON_PHONES, true())
    .where(Meeting.id == bindparam("meeting_id"))
)


def get_glance(meeting_id: int) -> Glance:
    """Return the meeting at this instant, or raise NotFoundError."""
    found = _GLANCE.all_at_once({"meeting_id": meeting_id})
    if not found:
        raise NotFoundError
    return Glance(*found[0])
