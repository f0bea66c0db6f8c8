"""Casting a ballot between options, and entering hands or papers that were counted in the room."""

from dataclasses import asdict
from secrets import token_hex

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.rules.ballots import commitment_of
from govern.voting.elections.rules.contests import plain_label
from govern.voting.elections.rules.room_counts import RoomCount, check_room_count, is_added_up
from govern.voting.votes.actions.casting import BallotSlot, check_paper, replace_ballot, until_stored
from govern.voting.votes.models import OptionBallot, Vote
from govern.voting.votes.queries.ballots import find_voter
from govern.voting.votes.queries.room import list_voices
from govern.voting.votes.queries.votes import lock_vote
from govern.voting.votes.rules import ballots, receipts
from govern.voting.votes.rules.ballots import Content
from govern.voting.votes.rules.casting import ON_PAPER
from govern.voting.votes.rules.lifecycle import Room, VoteKind, check_open, state_of


def cast_content(actor: Actor, vote_id: int, content: Content, *, mandate: str = "") -> str:
    """Cast or replace the ballot of the member or seat that ``actor`` acts for, and return the receipt code.

    ``content`` must have been read by ``votes.rules.ballots`` for this vote. ``mandate`` is the number of the member's
    own resolution, where it needs one. Refuse if the vote is not open or the roll gives the actor no vote.
    """
    return until_stored(lambda: put_content(actor, vote_id, content, _check_voter(actor, vote_id, mandate)))


def _check_voter(actor: Actor, vote_id: int, mandate: str) -> BallotSlot:
    """Check that the actor may cast an unsealed ballot in this vote now, and return the slot for it."""
    paper = find_voter(actor, vote_id, cast=OptionBallot)
    if paper is None or paper.kind is not VoteKind.OPTIONS:
        raise NotFoundError
    # The clock is read behind the lock: a ballot that waited for it beyond the closing time is too late.
    now = clock.now()
    check_open(state_of(paper, now))
    if paper.room is Room.PAPER:
        raise RuleBrokenError(ON_PAPER)
    if paper.secret:
        raise RuleBrokenError(_("This vote is secret. Cast your ballot on the vote's page."))
    return check_paper(actor, paper, now, mandate)


def put_content(actor: Actor, vote_id: int, content: Content, slot: BallotSlot) -> str | None:
    """Store a ballot whose caster has been checked, log its commitment, and return the receipt code.

    If another ballot of the elector has come in between, store nothing and return None, so that ``until_stored`` tries
    again.
    """
    # Without the salt, trying every possible ballot would reveal this one from its commitment in the log.
    salt = token_hex(16)
    written = ballots.to_bytes(content)
    committed = commitment_of(vote_id, slot.code, written, salt)
    receipt = receipts.receipt(committed)
    values = {"vote_id": vote_id, "content": written.decode(), "salt": salt, "receipt": receipt}
    if not replace_ballot(actor, OptionBallot, slot, values):
        return None
    action = "marks.replaced" if slot.replaces else "marks.cast"
    record(actor, action, "vote", vote_id, after=slot.audit_values(committed))
    return receipt


def enter_count(actor: Actor, vote: Vote, count: RoomCount) -> None:
    """Store the hands or papers of those in the room who did not vote on a phone. The caller then closes the vote."""
    vote = lock_vote(vote.id)
    detail = get_contest(vote.id)
    if vote.room is None or vote.secret or vote.tallied_at or not is_added_up(detail.frozen):
        raise RuleBrokenError(_("The result of this vote cannot be entered as totals."))
    voters = sum(voice.can_raise for voice in list_voices(vote))
    check_room_count(detail.frozen, count, voters, on_paper=vote.room is Room.PAPER)
    counted = asdict(count) | {"tellers": [plain_label(name) for name in count.tellers]}
    detail.contest.counted = canonical_text(counted)
    if vote.room is not Room.PAPER:
        vote.room = Room.NUMBERS
    db.session.flush()
    record(actor, "contest.counted", "vote", vote.id, after=counted)
