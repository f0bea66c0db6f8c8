"""Decide in the room: take up an item, open a vote under it, close when the chair says so; the second call."""

from collections.abc import Mapping
from typing import NamedTuple

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.agenda import note_outcome
from govern.meetings.actions.attendance import changed
from govern.meetings.actions.competition import release_item
from govern.meetings.actions.item_votes import link_vote, share_readers
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.votes import (
    find_open_vote,
    find_undecided,
    is_repeatable,
    list_held,
    list_votes,
    second_call_after,
)
from govern.meetings.rules.lifecycle import check_voting, may_count_again
from govern.meetings.rules.presence import check_second_call
from govern.people.members.rules.admission import SUBJECT
from govern.services.audit.actions import record
from govern.voting.bylaws.models import RuleProfile
from govern.voting.elections.actions import answer_nomination, enter_count, withdraw_candidate
from govern.voting.elections.models import ContestOption
from govern.voting.elections.rules import RoomCount, Standing
from govern.voting.secret_ballots.queries import get_key_ring
from govern.voting.votes import signals
from govern.voting.votes.actions.lifecycle import prepare_vote, repeat_vote, withdraw_vote
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.register import annul
from govern.voting.votes.actions.room import close_in_room, open_in_room
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.votes import get_vote_detail, lock_vote, subjects_of
from govern.voting.votes.rules.lifecycle import Choice, Room, VoteState, state_of
from govern.voting.votes.rules.room import InMeeting, Numbers

CHANGED = _("The votes of this item have changed. Reload the page to see them.")


class FloorMotion(NamedTuple):
    """Words that are first put in the meeting, and by which rule; ``confidential``: the item is closed with them."""

    title: str
    text: str
    profile: RuleProfile
    confidential: bool = False


def take_up(item: AgendaItem) -> None:
    """The meeting is at this item now, as the projector and the secretary's page show."""
    item.meeting.current_item_id = item.id
    changed(item.meeting)


def open_second_call(actor: Actor, meeting: Meeting) -> None:
    """From now on each vote whose rule has a second call on the same day needs that quorum; the others keep theirs."""
    db.session.refresh(meeting, with_for_update=True)
    minutes, opened = second_call_after(meeting), meeting.second_call_at is not None
    check_second_call(meeting, clock.now(), after_minutes=minutes, opened=opened)
    _check_none_open(meeting)
    meeting.second_call_at = clock.now()
    changed(meeting)
    record(actor, "meeting.second_call", "meeting", meeting.id, after={"at": meeting.second_call_at})


def put_to_vote(  # noqa: PLR0913 - what is said when a vote opens
    actor: Actor,
    item: AgendaItem,
    room: Room,
    question: FloorMotion | Vote,
    recusals: Mapping[str, str] | None = None,
    *,
    release: str = "",
    miscount: str = "",
) -> Vote:
    """Open a vote for those who meet: on new words, one prepared under the item, or again one that has ended.

    ``recusals``: name or code of an elector to the ground. ``release``: why competitors may vote on these words.
    ``miscount``: why a result that was just declared is annulled and its vote repeated.
    The repeat of a secret vote stays prepared where its key holders must set their passphrases again.
    """
    meeting = _lock(item)
    note_outcome(actor, item, None)  # it is reached now, whatever was noted before
    vote = (
        _draft(actor, item, question) if isinstance(question, FloorMotion) else _ready(actor, item, question, miscount)
    )
    if release.strip():
        release_item(actor, item, reason=release)
    if vote is not question and room is Room.PHONES and get_key_ring(vote.id).unready:
        return vote
    held = InMeeting(room, clock.now() - meeting.starts_at if meeting.second_call_at else None)
    open_in_room(actor, vote, held, called_at=None if item.agreed_by else meeting.called_at, recusals=recusals)
    take_up(item)
    return vote


def prepare_amendment(actor: Actor, item: AgendaItem, vote: Vote, number: int) -> Vote:
    """Prepare the vote on an amendment to one of the item's motions; it stands before that one."""
    _lock(item)
    amendments = signals.amendments.find()
    if amendments is None or vote not in list_votes(item):
        raise RuleBrokenError(CHANGED)
    return amendments.prepare(actor, vote.id, number)


def close_vote(  # noqa: PLR0913 - the ways to count
    actor: Actor,
    item: AgendaItem,
    vote: Vote,
    *,
    hands: Mapping[int, Choice | None] | None = None,
    numbers: Numbers | None = None,
    counted: RoomCount | None = None,
) -> Decision | None:
    """Close the vote as the chair says, count who is in the room, and declare the result; None without quorum.

    ``hands``: by key of the elector, None for no hand; or ``numbers`` alone; of an election what was ``counted``.
    """
    db.session.refresh(item.meeting, with_for_update=True)  # nobody comes or goes while we count
    if vote not in list_votes(item):
        raise RuleBrokenError(CHANGED)
    changed(item.meeting)
    if counted is not None:
        enter_count(actor, vote, counted)
    return close_in_room(actor, vote, hands=hands, numbers=numbers)


def stop_vote(actor: Actor, item: AgendaItem, vote: Vote) -> None:
    """Withdraw a vote that is open in the room."""
    db.session.refresh(item.meeting, with_for_update=True)
    if vote not in list_votes(item) or vote.room is None:
        raise RuleBrokenError(CHANGED)
    withdraw_vote(actor, vote)


def stand_down(actor: Actor, option: ContestOption) -> None:
    """A candidate leaves an election: off the ballot before it opens, afterwards its marks elect nobody."""
    if lock_vote(option.vote_id).opens_at is None:
        answer_nomination(actor, option, Standing.DECLINED)
    else:
        withdraw_candidate(actor, option)


def _lock(item: AgendaItem) -> Meeting:
    meeting = item.meeting
    db.session.refresh(meeting, with_for_update=True)
    db.session.refresh(item)
    check_voting(meeting, item, clock.now())
    _check_none_open(meeting)
    return meeting


def _check_none_open(meeting: Meeting) -> None:
    if (running := find_open_vote(meeting.id)) is not None:
        raise RuleBrokenError(
            _("The vote on item %(item)s is open. Close it or withdraw it first.", item=running.AgendaItem.position)
        )


def _draft(actor: Actor, item: AgendaItem, proposal: FloorMotion) -> Vote:
    if proposal.profile.body_id != item.body_id:
        raise RuleBrokenError(_("Choose a rule of the body that is meeting."))
    motion = draft_motion(actor, title=proposal.title, text=proposal.text, mover="", subjects=())
    vote = prepare_vote(actor, motion, proposal.profile, at_once=True, follows=find_undecided(item))
    link_vote(actor, item, vote)
    item.confidential |= proposal.confidential
    share_readers(actor, item)
    return vote


def _ready(actor: Actor, item: AgendaItem, vote: Vote, miscount: str) -> Vote:
    """The vote itself while it is prepared, else its repeat."""
    if vote not in list_votes(item):
        raise RuleBrokenError(CHANGED)
    state = state_of(lock_vote(vote.id), clock.now())
    if state is VoteState.PREPARED:
        return vote
    sheet = get_vote_detail(vote.id)
    if state is not VoteState.WITHDRAWN:
        admits = any(subject.kind == SUBJECT for subject in subjects_of(vote.motion_id))
        if (
            sheet.decision is None
            or admits
            or not may_count_again(vote, [row.Vote for row in list_held(item.meeting_id)])
        ):
            raise RuleBrokenError(
                _("This vote cannot be repeated here. Its result can be annulled only as its rule says.")
            )
        annul(actor, sheet.decision, reason=miscount)
    elif not is_repeatable(vote):
        raise RuleBrokenError(CHANGED)
    return repeat_vote(actor, sheet)
