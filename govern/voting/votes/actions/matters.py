"""Give a decision its effect and take that back, in the same way wherever it was taken."""

from contextlib import suppress
from datetime import date

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.people.bodies.models import Body
from govern.voting.bylaws.queries.profiles import get_profile
from govern.voting.votes import signals
from govern.voting.votes.actions.deleting import delete_draft
from govern.voting.votes.actions.preparing import change_profile, prepare_vote
from govern.voting.votes.models import Decision, Vote
from govern.voting.votes.queries.matters import (
    PREPARED,
    MatterKey,
    Settlement,
    check_recordable,
    get_drafts,
    list_drafts,
    list_kinds,
)
from govern.voting.votes.queries.rule_choice import find_movable_purpose, get_rule_for_matter
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, get_vote, lock_vote
from govern.voting.votes.rules.lifecycle import VoteState, state_of


def give_effect(decision: Decision, vote: Vote, day: date, *, is_earlier: bool) -> None:
    """Do what a new decision that binds does, from ``day`` on.

    ``is_earlier``: it was taken before Govern was set up, and so has had its review and its tasks.
    """
    subjects = subjects_of(vote.motion_id)
    settlement = Settlement(decision, vote, subjects, day)
    for kind in list_kinds(vote, subjects):
        kind.carry_out(settlement)
    if not is_earlier:
        signals.settled.send(decision, vote, get_profile(vote.profile_id), subjects)


def undo_effect(actor: Actor, decision: Decision) -> list[str]:
    """Take back what a decision did to its matter, and return a sentence for each thing that changed."""
    vote = get_vote(decision.vote_id)
    sentences: list[str] = []
    for kind in list_kinds(vote, subjects_of(vote.motion_id)):
        sentences += kind.undo(actor, decision)
    return sentences


def bring_before(actor: Actor, matter: MatterKey, body: Body, day: date) -> Vote:
    """Return the prepared vote on a matter that ``body`` decided on ``day``. A draft gets one now."""
    if matter.kind == PREPARED:
        return _hand_to(actor, lock_vote(matter.id), body)
    drafts = get_drafts(matter.kind)
    title = drafts.describe(matter.id).title
    rule = get_rule_for_matter(drafts.purpose(matter.id), body, title)
    drafts.check(matter.id, body, day)
    # The meeting is over, so nobody is told beforehand of a conflict of interest.
    vote = prepare_vote(actor, drafts.move(actor, matter.id), rule, at_once=True)
    drafts.note_vote(actor, matter.id, vote)
    return vote


def _hand_to(actor: Actor, vote: Vote, body: Body) -> Vote:
    check_recordable(vote)
    if vote.body_id != body.id:
        title = get_motion(vote.motion_id).shown_title
        change_profile(actor, vote, get_rule_for_matter(find_movable_purpose(vote), body, title))
    return vote


def drop_mistaken_vote(actor: Actor, vote: Vote) -> None:
    """Undo ``bring_before`` for a draft that was chosen by mistake. A vote that somebody has used since stays."""
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        return
    for drafts, draft_id in list_drafts(vote, subjects_of(vote.motion_id)):
        if drafts.take_back is None:
            return
        with suppress(RuleBrokenError), db.session.begin_nested():
            drafts.take_back(actor, draft_id)
            delete_draft(actor, vote)
