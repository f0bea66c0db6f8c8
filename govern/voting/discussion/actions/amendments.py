"""Proposing amendments, and deciding them: the mover accepts one, or it is put to a vote of its own."""

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, NotAllowedError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here, translated_for
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import find_profile_for, find_profile_in_force, terms_of
from govern.voting.bylaws.rules.calls import NO_QUORUM
from govern.voting.discussion.actions.amendment_mails import tell_secretariat
from govern.voting.discussion.actions.settling import settle
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries.amendments import find_amendment_of, find_last_try, is_undecided, list_amendments
from govern.voting.discussion.queries.forum import Forum
from govern.voting.discussion.rules.access import may_accept_amendment
from govern.voting.discussion.rules.amendments import (
    AmendmentState,
    carry_over,
    check_change,
    check_turn,
    check_undecided,
    collides,
    may_withdraw_amendment,
)
from govern.voting.discussion.rules.comments import CLAUSE_GONE, check_comment
from govern.voting.votes import signals
from govern.voting.votes.actions.motions import adopt_text, draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.actions.recusals import mail_proposed_recusals
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.motions import count_versions
from govern.voting.votes.queries.proposals import check_free_words, is_reworded
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion, lock_motion, lock_vote, votes_of
from govern.voting.votes.queries.wording import check_amended, check_subjects_allowed, read_text, readable, tidy_amounts
from govern.voting.votes.rules import figures
from govern.voting.votes.rules.lifecycle import VoteState, state_of
from govern.voting.votes.rules.main_document import (
    check_typed,
    document_of,
    is_of_document,
    read_amendment,
    with_document,
)

DOCUMENT_KEY = "document"
"""Stands for the clause of an amendment to the document."""


def reopen_amendment(vote: Vote) -> None:
    """Make an amendment undecided again when its vote is withdrawn, or the motion could never open."""
    amendment = find_amendment_of(vote.id)
    if amendment is not None and amendment.state is AmendmentState.VOTING:
        amendment.state = AmendmentState.PROPOSED
        amendment.vote_id = None


def propose_amendment(  # noqa: PLR0913 - the fields of an amendment
    actor: Actor, forum: Forum, *, clause_key: str, new_text: str, reason: str, seen: str = "", mover: str = ""
) -> Amendment:
    """Propose other words for a clause of a motion that has not opened. An empty ``new_text`` strikes the clause.

    ``seen`` is the hash of the clause as the author read it, by which it is found even if it has moved. ``mover`` names
    for whom the secretariat enters the amendment.
    """
    lock_vote(forum.vote.id)
    motion = lock_motion(forum.motion.id)
    check_comment(forum.state, reason, announced=forum.announced)
    if forum.state is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has opened. Its text can no longer be changed."))
    check_free_words(motion)
    clause = texts.find_clause(texts.split(motion.text), clause_key, seen)
    if clause is None or not readable(clause.text):
        raise InputError(CLAUSE_GONE)
    document = document_of(motion.text)
    if document and is_of_document(clause.text):
        change = read_amendment(new_text)
        if change is None:
            raise InputError(_("Say which part of the document should be changed, and how."))
        new_text = change._replace(sha256=document.sha256).stored
        clause = clause._replace(key=DOCUMENT_KEY, text="")
    else:
        new_text = _check_words(motion, clause, new_text)
    # The secretariat only types what others move. If it names nobody, the minutes must name nobody either.
    organisation = mover.strip() if actor.is_staff else actor.label
    last = max((other.number for other in list_amendments(motion.id, limit=None)), default=0)
    amendment = Amendment(
        motion_id=motion.id,
        number=last + 1,
        version=count_versions(motion),
        clause_key=clause.key,
        old_hash=clause.hash,
        old_text=clause.text,
        new_text=texts.tidy(new_text),
        reason=texts.tidy(reason),
        distance=texts.size_of(clause.text, new_text),
        user_id=actor.user_id,
        author=actor.name,
        organisation=organisation,
        proposed_at=clock.now(),
        state=AmendmentState.PROPOSED,
    )
    db.session.add(amendment)
    db.session.flush()
    after = {"vote": forum.vote.id, "clause": clause.key, "old_hash": clause.hash, "new": amendment.new_text}
    record(actor, "amendment.proposed", "amendment", amendment.id, after=after)
    tell_secretariat(actor, forum.vote, amendment)
    return amendment


def _check_words(motion: Motion, clause: texts.Clause, new_text: str) -> str:
    """Return the words as they are stored in the place of a clause, or refuse them."""
    # What a feature stores in the text is not shown, so nobody could see what such an amendment does.
    if not all(readable(passage.text) for passage in texts.split(texts.tidy(new_text))):
        raise InputError(_("Part of this wording would not be visible to voters. Rewrite it."))
    check_typed(new_text)
    figures.check_line(clause.text, new_text)
    new_text = tidy_amounts(new_text)
    check_change(clause.text, new_text)
    # An amendment is refused now if the motion could not stand with it.
    text, subjects = read_text(motion, texts.put(motion.text, clause, new_text))
    check_subjects_allowed(motion, subjects, subjects_of(motion.id))
    check_amended(motion, text)
    return new_text


def order_amendment(actor: Actor, forum: Forum, amendment: Amendment, *, distance: int) -> None:
    """Set how far an amendment goes from the text, in place of the count of changed words. The furthest comes first."""
    _lock_motion(forum, amendment)
    check_undecided(amendment)
    before = {"distance": amendment.distance}
    amendment.distance = distance
    db.session.flush()
    record(actor, "amendment.ordered", "amendment", amendment.id, before=before, after={"distance": distance})


def accept_amendment(actor: Actor, forum: Forum, amendment: Amendment) -> None:
    """Accept an amendment as the mover. The text changes at once, and other amendments to the same words lapse."""
    motion = _lock_motion(forum, amendment)
    check_undecided(amendment)
    being_voted_on = [other for other in list_amendments(motion.id) if other.state is AmendmentState.VOTING]
    if any(collides(other, amendment) for other in being_voted_on):
        raise RuleBrokenError(_("There is an open vote on another amendment to the same wording. Wait for its result."))
    if not may_accept_amendment(actor, forum):
        raise NotAllowedError(_("Only the proposer can accept an amendment."))
    signals.before_accepting_amendment.send(forum.vote)
    _adopt(actor, motion, amendment, _("Accepted by the proposer."))


def withdraw_amendment(actor: Actor, forum: Forum, amendment: Amendment, *, reason: str = "") -> None:
    """Withdraw an undecided amendment, as its author or as the secretariat. ``reason`` goes on record."""
    _lock_motion(forum, amendment)
    check_undecided(amendment)
    if not may_withdraw_amendment(actor, amendment):
        raise RuleBrokenError(_("An amendment can only be withdrawn by its author."))
    settle(actor, amendment, AmendmentState.WITHDRAWN, texts.tidy(reason))


def put_amendment_to_vote(actor: Actor, forum: Forum, amendment: Amendment) -> Vote:
    """Prepare the vote on an amendment that the mover did not accept, in the body that decides the motion.

    Refuse while an amendment that goes further on the same words is undecided.
    """
    motion = _lock_motion(forum, amendment)
    check_undecided(amendment)
    check_turn(amendment, list_amendments(motion.id))
    profile = _choose_profile(forum.profile)
    title = in_cluster_language(
        _("Amendment %(number)s to %(title)s", number=str(amendment.number), title=motion.title)
    )
    question = in_cluster_language(_write_question(amendment, motion))
    drafted = draft_motion(actor, title=title[:200], text=question, mover=amendment.organisation, subjects=[])
    # A second try keeps the conflicts of interest and the secrecy of the first.
    earlier = find_last_try(amendment)
    vote = prepare_vote(actor, drafted, profile, follows=earlier or forum.vote)
    vote.made_secret = earlier is not None and earlier.made_secret
    vote.amendment_id = amendment.id
    vote.amends_id = forum.vote.id
    amendment.state = AmendmentState.VOTING
    amendment.vote_id = vote.id
    db.session.flush()
    record(actor, "amendment.put_to_vote", "amendment", amendment.id, after={"vote": vote.id})
    return vote


def _choose_profile(of_motion: RuleProfile) -> RuleProfile:
    """Return the rule for the vote on an amendment: the body's rule for procedure, or else an ordinary one.

    The rule of the motion itself is used only if it is ordinary, or if the body has neither of the two.
    """
    today = today_here()
    profile = find_profile_for("procedure", today, body_id=of_motion.body_id)
    has_ended = find_profile_in_force(of_motion.code, today) is None
    if profile is None and (has_ended or terms_of(of_motion).purpose != "ordinary"):
        profile = find_profile_for("ordinary", today, body_id=of_motion.body_id)
    return profile or of_motion


def settle_by_vote(decision: Decision, vote: Vote) -> None:
    """When the vote on an amendment is declared, put its words into the motion or record that it was rejected."""
    amendment = find_amendment_of(vote.id)
    if amendment is None or amendment.state is not AmendmentState.VOTING:
        return
    # A vote on other words than the amendment's has not decided it.
    if decision.outcome == NO_QUORUM or is_reworded(get_motion(vote.motion_id)):
        reopen_amendment(vote)
        return
    if decision.outcome != "adopted":
        settle(SYSTEM, amendment, AmendmentState.REJECTED, _("Decided by a vote."))
        return
    motion = lock_motion(amendment.motion_id)
    if any(on_motion.opens_at is not None for on_motion in votes_of(motion.id)):
        raise AssertionError("a motion opens only behind its amendments")
    _adopt(SYSTEM, motion, amendment, _("Adopted by a vote."))


def _lock_motion(forum: Forum, amendment: Amendment) -> Motion:
    """Lock and return the motion, unless its vote has opened. Reopen the amendment if the vote on that has fallen."""
    vote = lock_vote(forum.vote.id)
    if state_of(vote, clock.now()) is not VoteState.PREPARED:
        raise RuleBrokenError(_("This vote has opened. Its text can no longer be changed."))
    motion = lock_motion(forum.motion.id)
    db.session.refresh(amendment)
    if amendment.state is AmendmentState.VOTING and is_undecided(amendment):
        amendment.state = AmendmentState.PROPOSED
        amendment.vote_id = None
    return motion


def _adopt(actor: Actor, motion: Motion, amendment: Amendment, how: str) -> None:
    """Put the words of an amendment into the motion, or let it lapse if they no longer fit. ``how`` is who decided."""
    clause, amended = _apply(motion, amendment)
    if amended is None:
        settle(
            actor,
            amendment,
            AmendmentState.FALLEN,
            _("%(how)s However, the wording that the amendment refers to had already been changed.", how=how),
        )
        return
    try:
        text, subjects = read_text(motion, amended)
    except InputError as refused:
        why = _("%(how)s However, the figures no longer match: %(why)s", how=how, why=refused)
        settle(actor, amendment, AmendmentState.FALLEN, why)
        return
    settle(actor, amendment, AmendmentState.ADOPTED, how)
    reason = in_cluster_language(_("Amendment %(number)s", number=str(amendment.number)))
    adopt_text(actor, motion, text, subjects, rewritten=clause, reason=reason)
    for vote in votes_of(motion.id):
        mail_proposed_recusals(vote)


def _apply(motion: Motion, amendment: Amendment) -> tuple[texts.Clause | None, str | None]:
    """Return the clause that an amendment rewrites, if any, and the text with it; None if it no longer fits."""
    document = document_of(motion.text)
    change = read_amendment(amendment.new_text)
    if document and change:
        return None, with_document(motion.text, document.amended(change))
    clause = texts.find_clause(texts.split(motion.text), amendment.clause_key, amendment.old_hash)
    words = carry_over(amendment, clause.text) if clause else None
    if clause is None or words is None:
        return None, None
    return clause, texts.put(motion.text, clause, words)


def _write_question(amendment: Amendment, motion: Motion) -> str:
    """Return the text of the motion by which an amendment is put to the vote."""
    document = document_of(motion.text)
    change = read_amendment(amendment.new_text)
    if document and change:
        with translated_for():
            return f"{readable(amendment.new_text)}\n\n{document.caution_for(change)}"
    if not amendment.new_text:
        return _(
            "The following wording is deleted:\n\n%(old)s\n\nThe rest of the text is unchanged.", old=amendment.old_text
        )
    # The new words come first, because a phone and the projector may show only the beginning.
    return _(
        "The new wording is:\n\n%(new)s\n\nIt replaces:\n\n%(old)s\n\nThe rest of the text is unchanged.",
        old=amendment.old_text,
        new=amendment.new_text,
    )
