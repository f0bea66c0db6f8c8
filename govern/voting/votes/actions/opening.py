"""Preparing and opening votes."""

from collections import Counter
from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import insert

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, digest, sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.attachments.queries import tell_papers
from govern.services.audit.actions import record
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import get_profile
from govern.voting.bylaws.rules.roll import FROZEN, Block, RollLine, block_of
from govern.voting.votes import signals
from govern.voting.votes.actions.calls import seal_roll
from govern.voting.votes.actions.recusals import tell_proposed, tell_recused
from govern.voting.votes.models import Conflict, Elector, Motion, RollBlock, Vote
from govern.voting.votes.queries.figures import judge
from govern.voting.votes.queries.records import get_vote, lock_motion, lock_vote, subjects_of, votes_of
from govern.voting.votes.queries.recusals import list_conflicts
from govern.voting.votes.queries.roll import Opening, plan_opening
from govern.voting.votes.rules.course import Room, VoteState, check_confidential, state_of


def prepare_vote(
    actor: Actor, motion: Motion, profile: RuleProfile, *, at_once: bool = False, follows: Vote | None = None
) -> Vote:
    """Put ``motion`` to the body of ``profile``; RuleBrokenError while another vote on it is prepared or open.

    ``at_once``: it opens in the same moment, so nobody is told beforehand that it will be recused.
    ``follows``: a vote on the same matter. The new one keeps its conflicts of interest, and is confidential if it is.
    """
    pending = {VoteState.PREPARED, VoteState.OPEN}
    lock_motion(motion.id)
    now = clock.now()
    if any(state_of(vote, now) in pending for vote in votes_of(motion.id)):
        raise RuleBrokenError(_("There is already a vote on this motion."))
    judge(motion, subjects_of(motion.id))
    vote = Vote(
        motion_id=motion.id, profile_id=profile.id, body_id=profile.body_id, counting=profile.counting, created_at=now
    )
    db.session.add(vote)
    db.session.flush()
    after = {"motion": motion.id, "rule": profile.code, "version": profile.version}
    record(actor, "vote.prepared", "vote", vote.id, after=after)
    if follows is not None:
        vote.follows_id = follows.id
        set_confidential(actor, vote, confidential=follows.confidential)
    if not at_once:
        tell_proposed(vote)
    return vote


def set_confidential(actor: Actor, vote: Vote, *, confidential: bool) -> None:
    """Keep the words and the result of a vote with its body, or no longer; RuleBrokenError where others must read."""
    if confidential:
        check_confidential(subjects_of(vote.motion_id))
    if vote.confidential != confidential:
        vote.confidential = confidential
        record(actor, "vote.readers_changed", "vote", vote.id, after={"closed": confidential})
    db.session.flush()


def follow(vote: Vote, earlier_id: int) -> None:
    """Have an unopened vote keep the conflicts of interest of an earlier one on the same matter."""
    earlier: Vote | None = get_vote(earlier_id)
    while earlier is not None and earlier is not vote:  # never in a circle
        earlier = get_vote(earlier.follows_id) if earlier.follows_id else None
    if earlier is None and vote.opens_at is None and vote.follows_id is None:
        vote.follows_id = earlier_id
        db.session.flush()
        tell_proposed(vote)


def change_profile(actor: Actor, vote: Vote, profile: RuleProfile) -> None:
    """Put a prepared vote under another rule, and so perhaps to another body, which had no notice of it."""
    vote = lock_vote(vote.id)
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has opened. Its rule can no longer change."))
    if vote.profile_id == profile.id:
        return
    if get_profile(vote.profile_id).code != profile.code:
        vote.announced_at = None
    before = {"rule": vote.profile_id}
    vote.profile_id, vote.body_id, vote.counting = profile.id, profile.body_id, profile.counting
    db.session.flush()
    record(actor, "vote.rule_changed", "vote", vote.id, before=before, after={"rule": profile.id})
    tell_proposed(vote)


def open_vote(
    actor: Actor,
    vote: Vote,
    *,
    closes_at: datetime,
    recusals: Mapping[str, str] | None = None,
    room: Room | None = None,
) -> Opening:
    """Freeze rule, text, roll, standing and weights now (the record date is today in the cluster's zone), and open.

    ``closes_at``: the first instant that is too late; ``recusals``: elector code to ground; ``room``: how it is held
    where people meet (`room_votes`). RuleBrokenError or InputError when the by-laws or the input do not allow it;
    nothing is written then.
    """
    vote = lock_vote(vote.id)
    lock_motion(vote.motion_id)
    planned = plan_opening(vote, closes_at=closes_at, recusals=recusals or {})
    if vote.confidential:
        check_confidential(subjects_of(vote.motion_id))
    conflicts = list_conflicts(vote, planned.roll, planned.day)
    db.session.add_all(Conflict(vote_id=vote.id, member_id=key, ground=ground) for key, ground in conflicts.items())
    vote.room = room
    _freeze(vote, planned)
    db.session.flush()
    electors = [_elector(vote.id, line) for line in planned.roll]
    roll_hash = digest(electors)
    record(actor, "vote.opened", "vote", vote.id, after=_opened(vote, planned, roll_hash))
    _store(vote.id, planned.roll, electors)
    seal_roll(vote, planned)
    tell_recused(vote, planned.roll)
    signals.opened.send(actor, vote, planned, roll_hash)
    return planned


def _freeze(vote: Vote, planned: Opening) -> None:
    profile, text = planned.profile, planned.motion.text
    vote.profile_id, vote.body_id, vote.counting = profile.id, profile.body_id, profile.counting
    vote.rule = canonical_text(planned.rule.to_dict()) if planned.call > 1 else profile.rule
    vote.rule_hash = sha256_hex(vote.rule.encode())
    vote.terms, vote.may_change = profile.terms, planned.terms.may_change
    vote.secret = planned.terms.secrecy == "secret"
    vote.text, vote.text_hash = text, sha256_hex(text.encode())
    vote.record_date, vote.opens_at, vote.closes_at = planned.day, clock.now(), planned.closes_at


def _store(vote_id: int, roll: list[RollLine], electors: list[dict[str, object]]) -> None:
    """The roll line by line, and added up into blocks of like electors."""
    numbers: dict[Block | None, int | None] = {None: None}
    counts = Counter(filter(None, map(block_of, roll)))
    for number, (block, count) in enumerate(counts.items(), 1):
        numbers[block] = number
        db.session.add(RollBlock(vote_id=vote_id, number=number, electors=count, **block._asdict()))
    db.session.flush()
    rows = [elector | {"block": numbers[block_of(line)]} for line, elector in zip(roll, electors, strict=True)]
    db.session.execute(insert(Elector), rows)


def _elector(vote_id: int, line: RollLine) -> dict[str, object]:
    return {name: getattr(line, name) for name in FROZEN} | {"vote_id": vote_id}


def _opened(vote: Vote, planned: Opening, roll_hash: str) -> dict[str, object]:
    return {
        "rule": planned.profile.code,
        "version": planned.profile.version,
        "rule_hash": vote.rule_hash,
        "terms_hash": sha256_hex(vote.terms.encode()),
        "call": planned.call,
        "text_hash": vote.text_hash,
        "roll_hash": roll_hash,
        "record_date": vote.record_date,
        "closes_at": vote.closes_at,
        "entitled": sum(line.entitled and not line.recused for line in planned.roll),
        "recused": {line.code: line.recusal_ground for line in planned.roll if line.recused},
        "papers": tell_papers("motion", vote.motion_id),
    }
