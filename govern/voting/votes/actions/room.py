"""Votes held in a meeting: opened on the spot, closed when the chair says so, counted with who is in the room."""

from collections.abc import Mapping, Sequence
from datetime import datetime

from sqlalchemy import insert, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.votes.actions.calls import plan_next_call
from govern.voting.votes.actions.casting import BallotSlot, put_ballot
from govern.voting.votes.actions.closing import end_undecided
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.actions.opening import open_vote
from govern.voting.votes.models import Decision, Elector, HandCount, InRoom, Vote
from govern.voting.votes.queries.counting import turnout_of, verdict_of
from govern.voting.votes.queries.lists import is_sealed
from govern.voting.votes.queries.roll import profile_for_opening
from govern.voting.votes.queries.room import ONLINE, Voice, list_voices, waits_for_key
from govern.voting.votes.queries.votes import get_vote_detail, lock_vote, terms_for_opening
from govern.voting.votes.rules.casting import FIRST, PROXY
from govern.voting.votes.rules.lifecycle import BY_NUMBERS, TICK, Choice, Room, VoteKind, VoteState, state_of
from govern.voting.votes.rules.room import (
    LATEST,
    ON_PHONES,
    WAY_OUT,
    InMeeting,
    Numbers,
    check_list,
    check_numbers,
    check_room,
    counts_heads,
)


def open_in_room(
    actor: Actor,
    vote: Vote,
    held: InMeeting,
    *,
    called_at: datetime | None,
    recusals: Mapping[str, str] | None = None,
) -> None:
    """Open a prepared vote for those who meet now; RuleBrokenError, saying how to proceed, where its rule forbids it.

    ``called_at``: when the meeting was called with these words, which gives notice where only notice is asked for.
    ``recusals``: who leaves the room for it, by code or name, with the ground; beside those that follow from interests.
    By opening it, the actor confirms that it concerns nothing that competitors must decide alone.
    """
    vote = lock_vote(vote.id)
    terms = terms_for_opening(vote, profile_for_opening(vote, today_here()))
    check_room(terms, held.room, motion=vote.kind is VoteKind.MOTION)
    # The notice of the meeting counts as notice of the vote, unless the rule also asks for days of consultation.
    if called_at is not None and not terms.consultation_days:
        vote.announced_at = min(called_at, vote.announced_at or called_at)
    db.session.flush()
    open_vote(
        actor,
        vote,
        # The chair closes the vote. This time only ends one that was forgotten.
        closes_at=clock.now() + LATEST,
        recusals=recusals,
        held=held,
        competition_confirmed_by=actor.signature,
    )
    if vote.notice_waived:
        _check_all_present(vote)


def _check_all_present(vote: Vote) -> None:
    """Refuse unless every voter on the roll that was just frozen is in the room. The caller then rolls back."""
    # A proxy was given for the agenda that went out, so it is no consent to other words.
    present = {voice.elector.id for voice in list_voices(vote) if voice.carrier is None}
    voters = select(Elector).where(Elector.vote_id == vote.id, Elector.entitled, ~Elector.recused)
    absent = [voter.label for voter in db.session.scalars(voters.order_by(Elector.code)) if voter.id not in present]
    if absent:
        raise RuleBrokenError(_("These voters are not present in person: %(names)s.", names=absent), WAY_OUT)


def close_in_room(
    actor: Actor,
    vote: Vote,
    *,
    hands: Mapping[int, Choice | None] | None = None,
    numbers: Numbers | None = None,
) -> Decision | None:
    """Close a vote in a meeting, store who is in the room, and declare the result.

    A motion takes ``hands``, an answer (None for no hand) by elector id, or ``numbers``; InputError where they do not
    fit those in the room. Ballots cast on phones stay. Returns None without quorum, and while ballots are sealed.
    """
    vote = lock_vote(vote.id)
    if vote.room is None or vote.closes_at is None or vote.opens_at is None:
        raise RuleBrokenError(_("This vote is not being held in a meeting. It will close automatically."))
    if state_of(vote, clock.now()) not in {VoteState.OPEN, VoteState.CLOSED} or waits_for_key(vote):
        raise RuleBrokenError(_("This vote is already closed. Reload the page to see its result."))
    # Everybody votes on a phone in a secret vote, so no hands can be added.
    if vote.secret and (hands or numbers):
        raise RuleBrokenError(ON_PHONES)
    # The electors who count now: present, represented by proxy, or having voted before they left.
    voices = list_voices(vote)
    # Where the chair forgot to close it, the vote has ended by itself and keeps that time.
    closed_at = min(clock.now(), vote.closes_at)
    if numbers is not None:
        _store_numbers(vote, voices, numbers)
    else:
        # The closing is the first instant that is too late, so hands are dated just before it.
        raised_at = max(closed_at - TICK, vote.opens_at)
        _raise_hands(actor, vote, voices, hands or {}, raised_at)
    present = [voice.elector for voice in voices]
    _store_present(vote, voices)
    vote.closes_at = closed_at
    db.session.flush()
    after = {"held": vote.room, "closes_at": closed_at, "present": sorted(elector.code for elector in present)}
    if numbers is not None:
        after |= {"yes": numbers.yes, "no": numbers.no, "abstain": numbers.abstain}
    record(actor, "vote.closed", "vote", vote.id, after=after)
    if voices and is_sealed(vote) and all(quorum.holds for quorum in turnout_of(vote, InRoom).quorums):
        # The key holders must open the ballots first; ``declare_unsealed`` then goes on.
        return None
    return _conclude(actor, vote)


def _store_present(vote: Vote, voices: Sequence[Voice]) -> None:
    rows = []
    for voice in voices:
        proxy_id = None
        if voice.carrier and voice.can_raise and vote.room in BY_NUMBERS:
            proxy_id = voice.carrier.proxy_id
        elector = voice.elector
        rows.append(
            {
                "elector_id": elector.id,
                "vote_id": vote.id,
                "block": elector.block,
                "proxy_id": proxy_id,
                "without_paper": voice.trouble == ONLINE,
                "user_id": voice.user_id if elector.seat_id else None,
            }
        )
    if rows:
        db.session.execute(insert(InRoom), rows)


def _conclude(actor: Actor, vote: Vote) -> Decision | None:
    """Declare a vote closed in a meeting or, without quorum, end it without a decision and without a number."""
    vote.tallied_at = clock.now()
    db.session.flush()
    # Ballots that are still sealed here had no quorum, and are never opened.
    if not is_sealed(vote) and verdict_of(vote).outcome != NO_QUORUM:
        return declare(actor, vote)
    # An amendment gets no call of its own, but waits with its motion.
    if vote.amends_id is None:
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
    """Store a ballot for each raised hand. Whoever has voted on a phone keeps that ballot.

    ``voices`` are the electors in the room, and ``hands`` their answers by elector's key. The ballots are dated ``at``.
    """
    can_raise = {voice.elector.id: voice for voice in voices if voice.can_raise}
    if hands:
        # People may have come or gone since the list of hands was shown.
        raised = {elector_id for elector_id, choice in hands.items() if choice is not None}
        gone = raised - {voice.elector.id for voice in voices}
        names = {elector_id: voice.elector.label for elector_id, voice in can_raise.items()}
        check_list(hands, names, len(gone))
    for elector_id, voice in can_raise.items():
        choice = hands.get(elector_id)
        if choice is not None:
            put_ballot(actor, vote.id, choice, _slot_for_hand(voice, at))


def _slot_for_hand(voice: Voice, at: datetime) -> BallotSlot:
    """Return where a raised hand's ballot is stored: it has no account, and a proxy's ranks behind the member's."""
    proxy_id = voice.carrier.proxy_id if voice.carrier else None
    return BallotSlot(
        elector_id=voice.elector.id,
        code=voice.elector.code,
        # An elector with a vote always has a block, so the 0 only satisfies the type checker.
        block=voice.elector.block or 0,
        rank=PROXY if proxy_id else FIRST,
        cast_at=at,
        proxy_id=proxy_id,
    )


def _store_numbers(vote: Vote, voices: Sequence[Voice], numbers: Numbers) -> None:
    """Store a show of hands as bare totals, which must add up to those in the room who have not voted on a phone.

    That is possible only under a rule for which it does not matter whose hand was which.
    """
    if not counts_heads(get_vote_detail(vote.id).rule, vote.counting):
        raise RuleBrokenError(_("Under this rule, you must record how each voter voted in a show of hands."))
    check_numbers(numbers, sum(voice.can_raise for voice in voices))
    vote.room = Room.NUMBERS
    db.session.add(HandCount(vote_id=vote.id, yes=numbers.yes, no=numbers.no, abstain=numbers.abstain))
