"""Plan the further call after a vote without quorum, and open it when its time has come."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.canonical import sha256_hex
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.actions.admitting import hand_on_application
from govern.services.attachments.actions import carry_papers
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, in_cluster_language
from govern.services.jobs.actions.periodic import do_each
from govern.voting.bylaws.actions.versions import hand_on_draft
from govern.voting.bylaws.queries.profiles import get_profile, terms_of
from govern.voting.bylaws.rules.calls import next_call_at, title_of_call
from govern.voting.bylaws.rules.days import days_later
from govern.voting.votes import signals
from govern.voting.votes.actions.motions import store_subjects
from govern.voting.votes.actions.opening import add_call, open_vote
from govern.voting.votes.actions.recusals import mail_proposed_recusals
from govern.voting.votes.models import Motion, Vote, VoteCall
from govern.voting.votes.queries.calls import find_call, list_waiting_calls
from govern.voting.votes.queries.documents import has_other_documents
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, get_vote
from govern.voting.votes.rules.figures import describe_subjects_for_log
from govern.voting.votes.rules.room import minutes_to_second_call


def plan_next_call(vote: Vote) -> Vote | None:
    """Prepare the next call of a vote that had no quorum; None where its frozen rule provides for none.

    The new vote has a motion of its own with the same words. The worker opens it in time, with the roll of that day.
    """
    terms = terms_of(vote)
    this_call = find_call(vote.id)
    # A vote without a stored call was the first, so the next is the second. ``times`` is how many further calls the
    # rule allows.
    number = this_call.call + 1 if this_call else 2
    if terms.second_call is None or number > terms.second_call.times + 1:
        return None
    # ``room`` is set for a vote that was held in a meeting.
    if vote.room and minutes_to_second_call(terms):
        # The second call is then the same meeting some minutes later, and no new vote.
        return None
    if vote.room and terms.outside_meeting != "same":
        # The worker could only open it online, where it would be no second call. It waits for the next meeting.
        return None
    if vote.closes_at is None:
        raise AssertionError("a declared vote has a closing time")
    motion = get_motion(vote.motion_id)
    repeated_motion = Motion(
        title=title_of_call(motion.title, number, in_cluster_language),
        text=vote.text,
        mover=motion.mover,
        follows_id=motion.id,
        concerned_member_id=motion.concerned_member_id,
        created_at=clock.now(),
    )
    if motion.corrected_title:
        repeated_motion.corrected_title = title_of_call(motion.corrected_title, number, in_cluster_language)
        repeated_motion.title_corrected_on = motion.title_corrected_on
    db.session.add(repeated_motion)
    db.session.flush()
    subjects = subjects_of(motion.id)
    store_subjects(repeated_motion, subjects)
    further = _add_further_vote(vote, repeated_motion)
    carry_papers(SYSTEM, "motion", motion.id, repeated_motion.id)
    call = add_call(further, vote.id, number, vote.text_hash)
    call.opens_at = next_call_at(terms.second_call, vote.closes_at, get_cluster().zone)
    db.session.flush()
    after = {
        "call": number,
        "earlier": vote.id,
        "motion": repeated_motion.id,
        "title": repeated_motion.title,
        "opens_at": call.opens_at,
        "text_hash": vote.text_hash,
        "subjects": describe_subjects_for_log(subjects),
    }
    record(SYSTEM, "vote.call_planned", "vote", further.id, after=after)
    # A drafted by-law or an application that waited for the first call now waits for this one.
    hand_on_draft(vote.motion_id, further.motion_id)
    hand_on_application(vote.id, further.id)
    # Those with a conflict of interest in the new vote are told now, so that they can object before it opens.
    mail_proposed_recusals(further)
    return further


def _add_further_vote(earlier: Vote, motion: Motion) -> Vote:
    """Add a vote on ``motion`` with the rule, the electorate and the options of ``earlier``."""
    further = Vote(
        motion_id=motion.id,
        profile_id=earlier.profile_id,
        body_id=earlier.body_id,
        counting=earlier.counting,
        kind=earlier.kind,
        electorate=earlier.electorate,
        confidential=earlier.confidential,
        made_secret=earlier.made_secret,
        follows_id=earlier.id,
        created_at=clock.now(),
    )
    db.session.add(further)
    db.session.flush()
    # An election also needs its options copied; a motion has no such kind.
    if kind := signals.vote_kinds.find(earlier.kind):
        kind.copy(earlier.id, further.id)
    return further


def open_due_calls() -> int:
    """Open the further calls that are due, for the worker: each in a transaction of its own; returns how many."""
    now = clock.now()
    due = [each.vote_id for each in list_waiting_calls() if each.opens_at <= now and not each.trouble]
    return do_each("vote to open", due, open_call)


def open_call(vote_id: int) -> None:
    """Open a further call on behalf of the system, for the days that its rule sets.

    A refusal is stored as the call's ``trouble``: the page then shows it, and the worker does not try again.
    """
    call = find_call(vote_id)
    vote = get_vote(vote_id)
    if call is None:
        raise AssertionError("only further calls are opened by the clock")
    if trouble := _why_no_further_call(call, vote):
        call.trouble = in_cluster_language(trouble)
        db.session.flush()
        return
    earlier = get_vote(call.earlier_id)
    terms = terms_of(earlier)
    if terms.second_call:
        days = terms.second_call.opening_days
    else:
        days = get_profile(vote.profile_id).opening_days
    try:
        closes_at = days_later(clock.now(), days, get_cluster().zone)
        # The question is the same, so what was confirmed of the earlier call holds for this one.
        open_vote(SYSTEM, vote, closes_at=closes_at, competition_confirmed_by=earlier.competition_confirmed_by)
    except (RuleBrokenError, InputError) as refused:
        call.trouble = in_cluster_language(refused)
        db.session.flush()


def _why_no_further_call(call: VoteCall, vote: Vote) -> str:
    """Say how the question has changed since the earlier call; return "" if it is the same."""
    if sha256_hex(get_motion(vote.motion_id).text.encode()) != call.text_hash:
        return _("The text has changed, so this counts as a new vote, not a repeat. Open it manually when it is ready.")
    if has_other_documents(vote.motion_id, get_vote(call.earlier_id).motion_id):
        return _(
            "The documents have changed, so this counts as a new vote, not a repeat. Open it manually when it is ready."
        )
    kind = signals.vote_kinds.find(vote.kind)
    if kind and not kind.repeats(kind.get(vote), call.earlier_id):
        return _(
            "The options have changed, so this counts as a new vote, not a repeat. Open it manually when it is ready."
        )
    return ""
