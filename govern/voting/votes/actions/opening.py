"""Open a vote, which freezes its rule, its text and its roll."""

from collections import Counter
from collections.abc import Mapping
from datetime import datetime

from sqlalchemy import insert

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import canonical_text, digest, sha256_hex
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.attachments.queries import describe_papers
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.voting.bylaws.queries.profiles import read_rule, terms_of
from govern.voting.bylaws.rules.roll import FROZEN, Block, RollLine, block_of
from govern.voting.votes import signals
from govern.voting.votes.actions.recusals import tell_recused
from govern.voting.votes.models import BallotMandate, Conflict, Elector, RollBlock, Vote, VoteCall
from govern.voting.votes.queries.calls import find_call, find_call_after, find_earlier_call, known_mandates
from govern.voting.votes.queries.recusals import list_conflicts
from govern.voting.votes.queries.roll import Opening, plan_opening
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import lock_motion, lock_vote
from govern.voting.votes.rules.lifecycle import VoteState, state_of
from govern.voting.votes.rules.room import InMeeting
from govern.voting.votes.rules.subjects import check_confidential


def seal_roll(vote: Vote, planned: Opening) -> None:
    """Finish the roll of a vote that is opening, and mark it as frozen, after which the database refuses changes.

    Before that, note which members must name a resolution of their own organ, and whether this is a first call or a
    further one after a vote without quorum.
    """
    if planned.terms.mandate_number:
        _ask_for_mandates(vote, planned)
    stored_call = find_call(vote.id)
    if stored_call is not None and planned.call == 1:
        # It was planned as a further call, but its words or its footing have changed, so it is a first call again.
        db.session.delete(stored_call)
    elif stored_call is None and planned.call > 1:
        # Somebody has put the same words to the vote by hand, and that vote becomes the further call.
        earlier = find_earlier_call(planned.motion, planned.profile.code, planned.footing, before=vote.id)
        if earlier is not None:
            _withdraw_planned_call(vote, earlier.vote_id)
            add_call(vote, earlier.vote_id, planned.call, vote.text_hash)
    elif stored_call is None and vote.room and vote.follows_id and planned.terms.outside_meeting != "same":
        # A meeting takes the matter up as its first call, so the online vote must not be repeated beside it.
        waiting = find_call_after(vote.follows_id)
        if waiting is not None and state_of(lock_vote(waiting.vote_id), clock.now()) is VoteState.PREPARED:
            _withdraw_planned_call(vote, vote.follows_id)
    vote.roll_frozen = True
    db.session.flush()


def _withdraw_planned_call(opened: Vote, earlier_id: int) -> None:
    """Withdraw the further call that was planned after ``earlier_id``, because one was opened by hand instead."""
    planned = find_call_after(earlier_id)
    if planned is None:
        return
    vote = lock_vote(planned.vote_id)
    if vote.opens_at is not None:
        raise RuleBrokenError(_("The second vote (vote %(id)s) has already opened.", id=str(vote.id)))
    vote.withdrawn_at = clock.now()
    db.session.delete(planned)
    db.session.flush()
    reason = in_cluster_language(_("It was opened manually as vote %(id)s.", id=str(opened.id)))
    record(SYSTEM, "vote.withdrawn", "vote", vote.id, after={"reason": reason})


def _ask_for_mandates(vote: Vote, planned: Opening) -> None:
    """Add a row for each elector that must name a resolution; one named for the same words before stays valid."""
    bound = {line.code for line in planned.roll if line.needs_mandate and line.entitled and not line.recused}
    known = known_mandates(planned.motion) if bound else {}
    statement = db.select(Elector.id, Elector.code).where(Elector.vote_id == vote.id, Elector.code.in_(bound))
    for elector_id, code in db.session.execute(statement):
        db.session.add(BallotMandate(elector_id=elector_id, vote_id=vote.id, number=known.get(code, "")))


def add_call(vote: Vote, earlier_id: int, call: int, text_hash: str) -> VoteCall:
    """Record that ``vote`` is call number ``call`` of a question that lacked its quorum in the vote ``earlier_id``.

    ``text_hash`` lets it be noticed if the words change before it opens, which makes it a first call again.
    """
    row = VoteCall(
        vote_id=vote.id, earlier_id=earlier_id, call=call, text_hash=text_hash, opens_at=vote.opens_at or clock.now()
    )
    db.session.add(row)
    return row


def open_vote(  # noqa: PLR0913 - what is said when a vote opens
    actor: Actor,
    vote: Vote,
    *,
    closes_at: datetime,
    recusals: Mapping[str, str] | None = None,
    held: InMeeting | None = None,
    competition_confirmed_by: str | None = None,
) -> Opening:
    """Open a prepared vote: freeze its rule, its text, and its roll of electors with their weights as of today.

    ``closes_at`` is the first instant that is too late. ``recusals`` gives the ground by elector's code for those
    recused by hand. ``held`` says how people vote, if it is in a meeting. Raise RuleBrokenError or InputError, and
    write nothing, when the by-laws or the input do not allow it.
    """
    vote = lock_vote(vote.id)
    lock_motion(vote.motion_id)
    planned = plan_opening(vote, closes_at=closes_at, recusals=recusals or {}, held=held)
    if vote.confidential:
        # A motion that binds members, or that a department reviews, cannot be kept from them.
        check_confidential(subjects_of(vote.motion_id))
    # Members with a conflict of interest but no vote cannot be recused. They are stored to keep the papers from them.
    conflicts = list_conflicts(vote, planned.roll, planned.day)
    db.session.add_all(Conflict(vote_id=vote.id, member_id=key, ground=ground) for key, ground in conflicts.items())
    vote.room = held.room if held else None
    vote.competition_confirmed_by = competition_confirmed_by
    _freeze(vote, planned)
    db.session.flush()
    # The log holds the hash of the roll, by which ``govern check`` later notices any change to it.
    electors = [_frozen_line(vote.id, line) for line in planned.roll]
    roll_hash = digest(electors)
    record(actor, "vote.opened", "vote", vote.id, after=_describe_opening_for_log(vote, planned, roll_hash))
    _store_roll(vote.id, planned.roll, electors)
    seal_roll(vote, planned)
    tell_recused(vote, planned.roll)
    signals.opened.send(actor, vote, planned, roll_hash)
    return planned


def _freeze(vote: Vote, planned: Opening) -> None:
    """Copy rule, terms and text onto the vote, so that no later change of a by-law or the motion can reach it."""
    profile = planned.profile
    vote.profile_id = profile.id
    vote.body_id = profile.body_id
    vote.counting = profile.counting
    # What is not derived is copied as it is stored, and so keeps its hash.
    if planned.rule != read_rule(profile.rule):
        vote.rule = canonical_text(planned.rule.to_dict())
    else:
        vote.rule = profile.rule
    vote.rule_hash = sha256_hex(vote.rule.encode())
    if planned.terms != terms_of(profile):
        vote.terms = canonical_text(planned.terms.to_dict())
    else:
        vote.terms = profile.terms
    vote.may_change = planned.terms.may_change
    vote.notice_waived = planned.notice_waived
    vote.secret = planned.sealed
    vote.text = planned.motion.text
    vote.text_hash = sha256_hex(vote.text.encode())
    vote.record_date = planned.day
    vote.opens_at = clock.now()
    vote.closes_at = planned.closes_at


def _store_roll(vote_id: int, roll: list[RollLine], electors: list[dict[str, object]]) -> None:
    """Store the roll line by line, and added up into blocks of like electors, from which the vote is counted.

    ``electors`` are the rows to store, one for each line of ``roll``.
    """
    # An elector without a vote is in no block.
    numbers: dict[Block | None, int | None] = {None: None}
    counts = Counter(filter(None, map(block_of, roll)))
    for number, (block, count) in enumerate(counts.items(), 1):
        numbers[block] = number
        db.session.add(RollBlock(vote_id=vote_id, number=number, electors=count, **block._asdict()))
    db.session.flush()
    rows = [elector | {"block": numbers[block_of(line)]} for line, elector in zip(roll, electors, strict=True)]
    db.session.execute(insert(Elector), rows)


def _frozen_line(vote_id: int, line: RollLine) -> dict[str, object]:
    return {name: getattr(line, name) for name in FROZEN} | {"vote_id": vote_id}


def _describe_opening_for_log(vote: Vote, planned: Opening, roll_hash: str) -> dict[str, object]:
    """Return what the audit log records when a vote opens: the hashes of all that was frozen, and who may vote."""
    return {
        "rule": planned.profile.code,
        "version": planned.profile.version,
        "rule_hash": vote.rule_hash,
        "terms_hash": sha256_hex(vote.terms.encode()),
        "call": planned.counted_as,
        "text_hash": vote.text_hash,
        "roll_hash": roll_hash,
        "record_date": vote.record_date,
        "closes_at": vote.closes_at,
        "entitled": sum(line.entitled and not line.recused for line in planned.roll),
        "recused": {line.code: line.recusal_ground for line in planned.roll if line.recused},
        "papers": describe_papers("motion", vote.motion_id),
        "competition_confirmed_by": vote.competition_confirmed_by,
    }
