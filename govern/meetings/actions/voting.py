"""Deciding an agenda item in the room: put it to the vote, close when the chair says so."""

from collections.abc import Mapping
from typing import NamedTuple

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.agenda import join_vote, note_outcome, set_vote
from govern.meetings.actions.attendance import changed
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.attendance import people_here, who_came
from govern.meetings.rules.lifecycle import check_voting
from govern.services.audit.actions import record
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.actions.lifecycle import prepare_vote
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.room import close_in_room, open_in_room
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.room import list_voices, list_voters
from govern.voting.votes.queries.votes import find_call_after, get_vote
from govern.voting.votes.rules.lifecycle import Choice, Room, VoteState, state_of
from govern.voting.votes.rules.room import Numbers


class Proposal(NamedTuple):
    """What is put to the vote, and by which rule; ``confidential``: the item is closed with it."""

    title: str
    text: str
    profile: RuleProfile
    confidential: bool = False


def put_to_vote(
    actor: Actor,
    item: AgendaItem,
    room: Room,
    proposal: Proposal | None = None,
    recusals: Mapping[str, str] | None = None,
) -> Vote:
    """Open the vote on an item for those who meet: the one that was prepared for it, or a new one on ``proposal``.

    ``recusals``: name or code of an elector to the ground.
    """
    meeting = item.meeting
    db.session.refresh(meeting, with_for_update=True)
    db.session.refresh(item)
    check_voting(meeting, item, clock.now())
    note_outcome(actor, item, None)  # it is reached now, whatever was noted before
    vote = _prepared(item)
    if vote is None:
        if proposal is None or proposal.profile.body_id != meeting.body_id:
            raise RuleBrokenError(_("Choose a rule of the body that is meeting."))
        motion = draft_motion(actor, title=proposal.title, text=proposal.text, mover="", subjects=())
        earlier = item.vote_id or item.earlier_vote_id
        vote = prepare_vote(
            actor, motion, proposal.profile, at_once=True, follows=get_vote(earlier) if earlier else None
        )
        item.confidential |= proposal.confidential
        record(actor, "agenda_item.vote_attached", "agenda_item", item.id, after={"vote": vote.id})
    set_vote(item, vote.id)
    join_vote(actor, item)
    called_at = None if item.agreed_by else meeting.called_at
    open_in_room(actor, vote, room, called_at=called_at, recusals=recusals)
    changed(meeting)
    return vote


def _prepared(item: AgendaItem) -> Vote | None:
    """The vote that waits on the item, or follows one without quorum; RuleBrokenError where it has opened."""
    vote = get_vote(item.vote_id) if item.vote_id is not None else None
    further = find_call_after(vote.id) if vote else None
    if further is not None:
        vote = get_vote(further.vote_id)
    state = state_of(vote, clock.now()) if vote else VoteState.WITHDRAWN
    if state is VoteState.WITHDRAWN:
        return None
    if state is not VoteState.PREPARED:
        raise RuleBrokenError(_("There is already a vote on this item. Reload the page to see it."))
    return vote


def close_vote(
    actor: Actor, item: AgendaItem, *, hands: Mapping[int, Choice | None] | None = None, numbers: Numbers | None = None
) -> Decision:
    """Close the vote on an item as the chair says, count who is in the room, and declare the result.

    ``hands``: by key of the elector, None for no hand; or ``numbers`` alone.
    """
    meeting = item.meeting
    if item.vote_id is None:
        raise RuleBrokenError(_("There is no vote on this item yet."))
    vote = get_vote(item.vote_id)
    _check_ballots(meeting, vote)
    changed(meeting)
    return close_in_room(actor, vote, people_here(meeting), hands=hands, numbers=numbers)


def _check_ballots(meeting: Meeting, vote: Vote) -> None:
    """InputError where somebody has voted on the phone of whom the register says that it never came."""
    known = {voice.key for voice in list_voices(vote, who_came(meeting))}
    away = [voter.label for voter in list_voters([vote.id]) if voter.took_part and voter.key not in known]
    if away:
        raise InputError(
            _(
                "These voted on the phone but are not recorded as present: %(names)s. Record who takes part "
                "online, then count again. If somebody was not in the meeting, withdraw the vote and start it "
                "again.",
                names=away,
            )
        )
