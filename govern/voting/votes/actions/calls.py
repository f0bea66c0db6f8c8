"""Further calls of a vote without quorum, and what opening keeps beside the roll."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language
from govern.voting.bylaws.queries import terms_of
from govern.voting.bylaws.rules.schedule import NO_QUORUM, next_call_at, title_of_call
from govern.voting.votes import signals
from govern.voting.votes.actions.recusals import tell_proposed
from govern.voting.votes.actions.versions import store_subjects
from govern.voting.votes.models import BallotMandate, Decision, Elector, Motion, Vote, VoteCall
from govern.voting.votes.queries.life import find_call, find_call_after, find_earlier_call, known_mandates
from govern.voting.votes.queries.records import get_motion, lock_vote, subjects_of
from govern.voting.votes.queries.roll import Opening
from govern.voting.votes.rules.course import Room
from govern.voting.votes.rules.figures import told_subjects


def seal_roll(vote: Vote, planned: Opening) -> None:
    """Close the roll for good, after noting who names a resolution and which call this is.

    A planned further call whose words were changed since is a first call again.
    """
    if planned.terms.mandate_number:
        _ask_for_mandates(vote, planned)
    made = find_call(vote.id)
    if made is not None and planned.call == 1:
        db.session.delete(made)
    elif made is None and planned.call > 1:
        earlier = find_earlier_call(planned.motion, planned.profile.code, before=vote.id)
        if earlier is not None:
            _take_the_place(vote, earlier.vote_id)
            _add_call(vote, earlier.vote_id, planned.call, vote.text_hash)
    vote.roll_frozen = True
    db.session.flush()


def _take_the_place(opened: Vote, earlier_id: int) -> None:
    """The call that was planned on the same words gives way to one opened by hand, unless it has opened itself."""
    planned = find_call_after(earlier_id)
    if planned is None:
        return
    vote = lock_vote(planned.vote_id)
    if vote.opens_at is not None:
        raise RuleBrokenError(_("The second vote has already opened: vote %(id)s.", id=str(vote.id)))
    vote.withdrawn_at = clock.now()
    db.session.delete(planned)
    db.session.flush()
    reason = in_cluster_language(_("It was opened by hand as vote %(id)s.", id=str(opened.id)))
    record(SYSTEM, "vote.withdrawn", "vote", vote.id, after={"reason": reason})


def _ask_for_mandates(vote: Vote, planned: Opening) -> None:
    """One row for each elector that names a resolution; the one given for the same words before stays valid."""
    bound = {line.code for line in planned.roll if line.needs_mandate and line.entitled and not line.recused}
    known = known_mandates(planned.motion) if bound else {}
    statement = db.select(Elector.id, Elector.code).where(Elector.vote_id == vote.id, Elector.code.in_(bound))
    for elector_id, code in db.session.execute(statement):
        db.session.add(BallotMandate(elector_id=elector_id, vote_id=vote.id, number=known.get(code, "")))


def _add_call(vote: Vote, earlier_id: int, call: int, text_hash: str) -> VoteCall:
    row = VoteCall(
        vote_id=vote.id, earlier_id=earlier_id, call=call, text_hash=text_hash, opens_at=vote.opens_at or clock.now()
    )
    db.session.add(row)
    return row


def plan_next_call(decision: Decision, vote: Vote) -> Vote | None:
    """After a call without quorum, prepare the next one where the frozen rule has one.

    The new vote stands on a motion of its own with the same words; the worker opens it when its time has come, with
    the roll of that day, or the secretariat where people still meet. None where there is no further call.
    """
    terms = terms_of(vote)
    made = find_call(vote.id)
    call = (made.call if made else 1) + 1
    if decision.outcome != NO_QUORUM or terms.second_call is None or call > terms.second_call.times + 1:
        return None
    if vote.closes_at is None:
        raise AssertionError("a declared vote has a closing time")
    motion = get_motion(vote.motion_id)
    again = Motion(
        title=title_of_call(motion.title, call, in_cluster_language),
        text=vote.text,
        mover=motion.mover,
        follows_id=motion.id,
        created_at=clock.now(),
    )
    db.session.add(again)
    db.session.flush()
    subjects = subjects_of(motion.id)
    store_subjects(again, subjects)
    further = Vote(
        motion_id=again.id,
        profile_id=vote.profile_id,
        body_id=vote.body_id,
        counting=vote.counting,
        kind=vote.kind,
        electorate=vote.electorate,
        confidential=vote.confidential,
        follows_id=vote.id,
        room=Room.HANDS if vote.room and terms.second_call.after_minutes else None,
        created_at=clock.now(),
    )
    db.session.add(further)
    db.session.flush()
    if kind := signals.vote_kinds.find(vote.kind):
        kind.copy(vote.id, further.id)
    row = _add_call(further, vote.id, call, vote.text_hash)
    row.opens_at = next_call_at(terms.second_call, vote.closes_at, get_cluster().zone)
    db.session.flush()
    after = {
        "call": call,
        "earlier": vote.id,
        "motion": again.id,
        "title": again.title,
        "opens_at": row.opens_at,
        "text_hash": vote.text_hash,
        "subjects": told_subjects(subjects),
    }
    record(SYSTEM, "vote.call_planned", "vote", further.id, after=after)
    tell_proposed(further)
    return further
