"""Votes held in a meeting: opened on the spot, closed when the chair says so, counted with who is in the room."""

from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlalchemy import insert

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.voting.bylaws.queries import get_profile, terms_of
from govern.voting.bylaws.rules.roll import NO_QUORUM
from govern.voting.votes.actions.casting import BallotSlot, put_ballot
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.lifecycle import end_undecided, open_vote, plan_next_call
from govern.voting.votes.models import Decision, HandCount, InRoom, Vote
from govern.voting.votes.queries.counting import turnout_of, verdict_of
from govern.voting.votes.queries.lists import is_sealed
from govern.voting.votes.queries.room import Voice, list_voices, waits_for_key
from govern.voting.votes.queries.votes import get_vote, get_vote_detail, lock_vote
from govern.voting.votes.rules.ballots import FIRST, PROXY
from govern.voting.votes.rules.lifecycle import TICK, Choice, Room, VoteKind, VoteState, state_of
from govern.voting.votes.rules.room import (
    LATEST,
    ON_PHONES,
    InMeeting,
    Numbers,
    check_list,
    check_numbers,
    check_room,
    counts_heads,
)


def open_in_room(
    actor: Actor, vote: Vote, held: InMeeting, *, called_at: datetime | None, recusals: Mapping[str, str] | None = None
) -> None:
    """Open a prepared vote for those who meet now; RuleBrokenError, saying how to proceed, where its rule forbids it.

    ``called_at``: when the meeting was called with this item, which gives notice where only notice is asked for.
    ``recusals``: who leaves the room for it, by code or name, with the ground; beside those that follow from interests.
    """
    vote = lock_vote(vote.id)
    terms = terms_of(get_profile(vote.profile_id))
    check_room(terms, held.room, motion=vote.kind is VoteKind.MOTION)
    if called_at is not None and not terms.consultation_days:
        vote.announced_at = min(called_at, vote.announced_at or called_at)
    db.session.flush()
    open_vote(actor, vote, closes_at=clock.now() + LATEST, recusals=recusals, held=held)


def close_in_room(
    actor: Actor,
    vote: Vote,
    *,
    hands: Mapping[int, Choice | None] | None = None,
    numbers: Numbers | None = None,
) -> Decision | None:
    """Close the vote now, keep who is in the room, and declare the result; without quorum there is none, nor a number.

    ``hands``: on a motion an answer (None: no hand) for each elector by key, or ``numbers``.
    A secret one is declared once its ballots are opened: None until then.
    Ballots that were cast stand. InputError where the list or the numbers do not fit those who are in the room.
    """
    vote = lock_vote(vote.id)
    if vote.room is None or vote.closes_at is None or vote.opens_at is None:
        raise RuleBrokenError(_("This vote is not held in a meeting. It closes by itself."))
    if state_of(vote, clock.now()) not in {VoteState.OPEN, VoteState.CLOSED} or waits_for_key(vote):
        raise RuleBrokenError(_("This vote is already closed. Reload the page to see its result."))
    if vote.secret and (hands or numbers):
        raise RuleBrokenError(ON_PHONES)
    voices = list_voices(vote)
    closed = min(clock.now(), vote.closes_at)
    if numbers is not None:
        _keep_numbers(vote, voices, numbers)
    else:
        _raise_hands(actor, vote, voices, hands or {}, max(closed - TICK, vote.opens_at))
    present = [{"elector_id": v.elector.id, "vote_id": vote.id, "block": v.elector.block} for v in voices]
    if present:
        db.session.execute(insert(InRoom), present)
    vote.closes_at = closed
    db.session.flush()
    told = {"held": vote.room, "closes_at": closed, "present": sorted(voice.elector.code for voice in voices)}
    if numbers is not None:
        told |= {"yes": numbers.yes, "no": numbers.no, "abstain": numbers.abstain}
    record(actor, "vote.closed", "vote", vote.id, after=told)
    if voices and is_sealed(vote) and all(quorum.holds for quorum in turnout_of(vote, InRoom).quorums):
        return None
    return _conclude(actor, vote)


def _conclude(actor: Actor, vote: Vote) -> Decision | None:
    """Ballots that are still sealed here had no quorum, and are never opened."""
    vote.tallied_at = clock.now()
    db.session.flush()
    if not is_sealed(vote) and verdict_of(vote).outcome != NO_QUORUM:
        return declare(actor, vote)
    if vote.follows_id is None or get_vote(vote.follows_id).opens_at is not None:  # an amendment waits with its motion
        plan_next_call(vote)
    end_undecided(actor, vote, in_cluster_language(_("There was no quorum.")))
    return None


def declare_unsealed(vote: Vote) -> None:
    """Declare a secret vote that the chair has closed, now that its ballots are open: the room waits for it."""
    if waits_for_key(vote):
        vote.tallied_at = clock.now()
        db.session.flush()
        if terms_of(vote).declaring != "officer":
            declare(SYSTEM, vote)


def _raise_hands(
    actor: Actor, vote: Vote, voices: Sequence[Voice], hands: Mapping[int, Choice | None], at: datetime
) -> None:
    """A ballot for each hand; whoever has voted on its phone keeps that ballot."""
    open_to = {voice.elector.id: voice for voice in voices if voice.can_raise}
    known = {voice.elector.id for voice in voices}
    gone = sum(key not in known for key, choice in hands.items() if choice is not None)
    if hands:
        check_list(hands, {key: voice.elector.label for key, voice in open_to.items()}, gone)
    for key, voice in open_to.items():
        if (choice := hands.get(key)) is not None:
            put_ballot(actor, vote.id, choice, _slot(voice, at))


def _slot(voice: Voice, at: datetime) -> BallotSlot:
    elector, proxy_id = voice.elector, voice.carrier.proxy_id if voice.carrier else None
    return BallotSlot(elector.id, elector.code, elector.block or 0, PROXY if proxy_id else FIRST, at, proxy_id=proxy_id)


def _keep_numbers(vote: Vote, voices: Sequence[Voice], numbers: Numbers) -> None:
    if not counts_heads(get_vote_detail(vote.id).rule, vote.counting):
        raise RuleBrokenError(_("By this rule hands are counted by name."))
    check_numbers(numbers, sum(voice.can_raise for voice in voices))
    vote.room = Room.NUMBERS
    db.session.add(HandCount(vote_id=vote.id, yes=numbers.yes, no=numbers.no, abstain=numbers.abstain))
