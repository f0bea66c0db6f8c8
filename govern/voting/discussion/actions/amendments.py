"""Propose and settle amendments, and keep them and the comments with the words they were written on."""

from collections.abc import Sequence

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.texts import Clause
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_profile_for, terms_of
from govern.voting.discussion import rules
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries import Forum, find_amendment_of, is_undecided, list_amendments, list_comments
from govern.voting.discussion.rules import UNDECIDED, AmendmentState, carried
from govern.voting.votes.actions.lifecycle import prepare_vote
from govern.voting.votes.actions.motions import Rewording, adopt_text, draft_motion
from govern.voting.votes.actions.recusals import tell_proposed
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.motions import (
    check_amended,
    check_free_words,
    count_versions,
    judge,
    read_text,
    tidy_amounts,
)
from govern.voting.votes.queries.votes import get_motion, lock_motion, lock_vote, subjects_of, votes_of
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.lifecycle import SubjectDraft, VoteState, state_of

# --- Comments and amendments follow the words they were written on, and a vote on an amendment that is withdrawn.


def follow_text(actor: Actor, motion: Motion, rewording: Rewording) -> None:
    """Comments and amendments go along with their clause; an amendment falls where its words were changed."""
    now, clauses = rewording.now, rewording.clauses
    for comment in list_comments(motion.id, limit=None):
        was = texts.find_clause(clauses, comment.clause_key, comment.clause_hash) if comment.clause_key else None
        if was is not None and was.key in now:
            comment.version, comment.clause_key = rewording.number, now[was.key].key
            comment.clause_hash = now[was.key].hash
    for amendment in list_amendments(motion.id, limit=None):
        if amendment.state in UNDECIDED:
            was = texts.find_clause(clauses, amendment.clause_key, amendment.old_hash)
            _carry(actor, amendment, now.get(was.key) if was else None, rewording.number, rewording.reason)


def reopen_amendment(vote: Vote) -> None:
    """Its vote was withdrawn: it is undecided again, or the motion it changes could never open."""
    amendment = find_amendment_of(vote.id)
    if amendment is not None and amendment.state is AmendmentState.VOTING:
        amendment.state, amendment.vote_id = AmendmentState.PROPOSED, None


def _carry(actor: Actor, amendment: Amendment, clause: Clause | None, number: int, reason: str) -> None:
    """One that is being voted on is left to its vote where it cannot go along."""
    words = carried(amendment, clause.text) if clause else None
    if clause is not None and words is not None and texts.tidy(words) != clause.text:
        amendment.version, amendment.clause_key = number, clause.key
        amendment.old_text, amendment.old_hash, amendment.new_text = clause.text, clause.hash, texts.tidy(words)
    elif amendment.state is AmendmentState.PROPOSED:
        why = (
            _("Its words were changed in version %(number)s: %(reason)s.", number=number, reason=reason)
            if words is None
            else _("Version %(number)s already says this.", number=number)
        )
        settle(actor, amendment, AmendmentState.FALLEN, why)


def settle(actor: Actor, amendment: Amendment, state: AmendmentState, outcome: str) -> None:
    """Write down what became of an amendment, and why."""
    before = {"state": amendment.state.value}
    amendment.state, amendment.outcome = state, in_cluster_language(outcome)
    amendment.settled_at, amendment.settled_by = clock.now(), actor.signature
    db.session.flush()
    after = {"state": state.value, "outcome": amendment.outcome}
    record(actor, f"amendment.{state.value}", "amendment", amendment.id, before=before, after=after)


# --- Amendments: proposed against a clause, accepted by the mover or voted first, and what they do to the text.


def propose_amendment(  # noqa: PLR0913 - the fields of an amendment
    actor: Actor, forum: Forum, *, clause_key: str, new_text: str, reason: str, seen: str = "", mover: str = ""
) -> Amendment:
    """Other words for a clause of the text as it stands; without words the clause is struck.

    ``seen``: the hash of the clause the author read, which is then found by its words alone. InputError when nothing
    changes, the reason is missing or the clause is not there any more; RuleBrokenError once the vote has opened.
    ``mover``: for whom the secretariat enters it.
    """
    lock_vote(forum.vote.id)
    motion = lock_motion(forum.motion.id)
    rules.check_comment(forum.state, reason, announced=forum.announced)
    if forum.state is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has opened. Its text can no longer change."))
    check_free_words(motion)
    clause = texts.find_clause(texts.split(motion.text), clause_key, seen)
    if clause is None:
        raise InputError(rules.GONE)
    figures.check_line(clause.text, new_text)
    new_text = tidy_amounts(new_text)
    rules.check_change(clause.text, new_text)
    text, subjects = read_text(motion, texts.put(motion.text, clause, new_text))
    judge(motion, subjects, subjects_of(motion.id))
    check_amended(motion, text)
    amendment = Amendment(
        motion_id=motion.id,
        version=count_versions(motion),
        clause_key=clause.key,
        old_hash=clause.hash,
        old_text=clause.text,
        new_text=texts.tidy(new_text),
        reason=texts.tidy(reason),
        distance=texts.size_of(clause.text, new_text),
        user_id=actor.user_id,
        author=actor.name,
        organisation=(mover.strip() if actor.is_staff else "") or actor.label,
        proposed_at=clock.now(),
        state=AmendmentState.PROPOSED,
    )
    db.session.add(amendment)
    db.session.flush()
    after = {"vote": forum.vote.id, "clause": clause.key, "old_hash": clause.hash, "new": amendment.new_text}
    record(actor, "amendment.proposed", "amendment", amendment.id, after=after)
    return amendment


def order_amendment(actor: Actor, forum: Forum, amendment: Amendment, *, distance: int) -> None:
    """Say how far an amendment goes from the text: what goes furthest is decided first."""
    _lock(forum, amendment)
    rules.check_undecided(amendment)
    before, amendment.distance = amendment.distance, distance
    db.session.flush()
    told = {"distance": before}, {"distance": distance}
    record(actor, "amendment.ordered", "amendment", amendment.id, before=told[0], after=told[1])


def accept_amendment(actor: Actor, forum: Forum, amendment: Amendment) -> None:
    """The mover takes it over: the text changes now, and other amendments to the same words fall."""
    motion = _lock(forum, amendment)
    rules.check_undecided(amendment)
    others = [each for each in list_amendments(motion.id) if each.state is AmendmentState.VOTING]
    if any(rules.collides(each, amendment) for each in others):
        raise RuleBrokenError(_("There is an open vote on another amendment to the same words. Wait for its result."))
    if not rules.may_accept(actor, forum):
        raise NotAllowedError(_("Only the proposer can accept an amendment."))
    _adopt(actor, motion, amendment, _("Accepted by the proposer."))


def withdraw_amendment(actor: Actor, forum: Forum, amendment: Amendment) -> None:
    """Its author, or the secretariat for it, takes it back."""
    _lock(forum, amendment)
    rules.check_undecided(amendment)
    if not rules.may_withdraw_amendment(actor, amendment):
        raise RuleBrokenError(_("Only its author can withdraw an amendment."))
    settle(actor, amendment, AmendmentState.WITHDRAWN, "")


def put_amendment_to_vote(actor: Actor, forum: Forum, amendment: Amendment) -> Vote:
    """Prepare the vote on an amendment the mover did not accept, in the body that decides the motion.

    It runs under that body's rule for procedure, or else its ordinary one: that of the motion where it is ordinary.
    RuleBrokenError while one that goes further is undecided.
    """
    motion = _lock(forum, amendment)
    rules.check_undecided(amendment)
    rules.check_turn(amendment, list_amendments(motion.id))
    day = today_here()
    own = forum.profile
    profile = find_profile_for("procedure", day, body_id=own.body_id)
    if profile is None and terms_of(own).purpose != "ordinary":
        profile = find_profile_for("ordinary", day, body_id=own.body_id)
    title = in_cluster_language(_("Amendment %(number)s to %(title)s", number=str(amendment.id), title=motion.title))
    drafted = draft_motion(
        actor,
        title=title[:200],
        text=in_cluster_language(_question(amendment)),
        mover=amendment.organisation,
        subjects=[],
    )
    vote = prepare_vote(actor, drafted, profile or own, follows=forum.vote)
    amendment.state, amendment.vote_id = AmendmentState.VOTING, vote.id
    db.session.flush()
    record(actor, "amendment.put_to_vote", "amendment", amendment.id, after={"vote": vote.id})
    return vote


def settle_by_vote(decision: Decision, vote: Vote, _profile: RuleProfile, _subjects: Sequence[SubjectDraft]) -> None:
    """After a vote on an amendment: take over its words, or note that it was not adopted."""
    amendment = find_amendment_of(vote.id)
    if amendment is None or amendment.state is not AmendmentState.VOTING:
        return
    if decision.outcome != "adopted":
        settle(SYSTEM, amendment, AmendmentState.REJECTED, _("Decision %(number)s", number=decision.number))
        return
    motion = lock_motion(amendment.motion_id)
    if any(each.opens_at is not None for each in votes_of(motion.id)):
        raise AssertionError("a motion opens only behind its amendments")
    _adopt(SYSTEM, motion, amendment, _("Adopted by decision %(number)s.", number=decision.number))


def left_in_text(_actor: Actor, decision: Decision, _reason: str) -> list[str]:
    """What an annulment says of an amendment that was adopted: no program takes its words back."""
    amendment = find_amendment_of(decision.vote_id)
    if amendment is None or decision.outcome != "adopted":
        return []
    title = get_motion(amendment.motion_id).title
    return [_("Its words stand in the text of: %(title)s. The mover revises it, or moves it anew.", title=title)]


def _lock(forum: Forum, amendment: Amendment) -> Motion:
    """The motion as it is now; an amendment whose vote was withdrawn is open again."""
    vote = lock_vote(forum.vote.id)
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has opened. Its text can no longer change."))
    motion = lock_motion(forum.motion.id)
    db.session.refresh(amendment)
    if amendment.state is AmendmentState.VOTING and is_undecided(amendment):
        amendment.state, amendment.vote_id = AmendmentState.PROPOSED, None
    return motion


def _adopt(actor: Actor, motion: Motion, amendment: Amendment, how: str) -> None:
    clause = texts.find_clause(texts.split(motion.text), amendment.clause_key, amendment.old_hash)
    words = rules.carried(amendment, clause.text) if clause else None
    if clause is None or words is None:
        settle(actor, amendment, AmendmentState.FALLEN, _("%(how)s But its words had been changed.", how=how))
        return
    try:
        text, subjects = read_text(motion, texts.put(motion.text, clause, words))
    except InputError as refused:
        why = _("%(how)s But the figures do not fit any more: %(why)s", how=how, why=refused)
        settle(actor, amendment, AmendmentState.FALLEN, why)
        return
    settle(actor, amendment, AmendmentState.ADOPTED, how)
    reason = in_cluster_language(_("Amendment %(number)s", number=str(amendment.id)))
    adopt_text(actor, motion, text, subjects, rewritten=clause, reason=reason)
    for vote in votes_of(motion.id):
        tell_proposed(vote)


def _question(amendment: Amendment) -> str:
    """The text the vote on an amendment is about."""
    if not amendment.new_text:
        return _("These words are deleted from the text:\n\n%(old)s\n\nNothing else changes.", old=amendment.old_text)
    return _(
        "These words:\n\n%(old)s\n\nare replaced by:\n\n%(new)s\n\nNothing else changes.",
        old=amendment.old_text,
        new=amendment.new_text,
    )
