"""Whom a secret election leaves out where some meet in a room and others online: it is all on paper, or on phones."""

from collections.abc import Iterable
from typing import NamedTuple

from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.item_lines import ItemLine
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.rules.lifecycle import Answer, Mode
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import list_seats_on
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_roll
from govern.people.members.rules.voting_rights import why_no_vote
from govern.voting.votes.queries.votes import terms_of_vote
from govern.voting.votes.rules.lifecycle import VoteKind, VoteState


class UnableToVote(NamedTuple):
    """The secret elections of a meeting, and by name who could not vote in them on paper, and who not on a phone."""

    vote_ids: list[int]
    online: list[str]
    without_account: list[str]


def list_secret_elections(meeting: Meeting, lines: Iterable[ItemLine]) -> list[int]:
    """Return the keys of the secret elections that a hybrid meeting has still to hold; none for another meeting."""
    if meeting.mode is not Mode.HYBRID or meeting.is_over or meeting.cancelled_at is not None:
        return []
    vote_ids = []
    for line in lines:
        for held in line.held:
            is_waiting_election = held.vote.kind is VoteKind.OPTIONS and held.detail.state is VoteState.PREPARED
            if is_waiting_election and terms_of_vote(held.detail).secrecy == "secret":
                vote_ids.append(held.vote.id)
    return vote_ids


def find_unable_to_vote(
    meeting: Meeting, lines: Iterable[ItemLine], attendance: Iterable[Attendance]
) -> UnableToVote | None:
    vote_ids = list_secret_elections(meeting, lines)
    if not vote_ids:
        return None
    online = [line.name for line in attendance if line.answer is Answer.ONLINE and (line.member_id or line.seat_id)]
    return UnableToVote(vote_ids, online, _list_without_account(meeting))


def _list_without_account(meeting: Meeting) -> list[str]:
    """Name the members for which nobody can sign in and vote, or the holders of voting seats who have not accepted."""
    day = day_of_meeting(meeting)
    if meeting.body_kind is not BodyKind.ASSEMBLY:
        seats = list_seats_on(Seat.body_id == meeting.body_id, day)
        holders = list_seat_holders([seat.id for seat, facts in seats.items() if facts.votes], day)
        return [user.name for appointment, user in holders if appointment.awaits]
    members = {member.id: member.name for member in list_roll(day) if not why_no_vote(member)}
    can_sign_in = {appointment.member_id for appointment, _user in list_voting_appointments(list(members), (), day)}
    return [name for member_id, name in members.items() if member_id not in can_sign_in]
