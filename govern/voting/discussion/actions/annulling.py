"""Undoing an amendment whose result is annulled, as it is after a miscount."""

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries.amendments import find_amendment_of, list_amendments
from govern.voting.discussion.rules.amendments import AmendmentState, is_to_document
from govern.voting.votes.actions.motions import adopt_text
from govern.voting.votes.models import Decision, Motion
from govern.voting.votes.queries.motions import count_versions, list_versions_of
from govern.voting.votes.queries.votes import get_vote, lock_motion, lock_vote
from govern.voting.votes.queries.wording import read_text
from govern.voting.votes.rules.lifecycle import VoteState, state_of
from govern.voting.votes.rules.main_document import without_amendment

BUILT_ON = _("The clause has been changed again since this amendment. Propose a new amendment to correct it.")


def undo_amendment(actor: Actor, decision: Decision, _reason: str) -> list[str]:
    """Make the amendment undecided again while its motion has not opened. Refuse if its words have been built on."""
    amendment = find_amendment_of(decision.vote_id)
    amends_id = get_vote(decision.vote_id).amends_id
    if amendment is None or amends_id is None:
        return []
    is_prepared = state_of(lock_vote(amends_id), clock.now()) is VoteState.PREPARED
    motion = lock_motion(amendment.motion_id)
    was_adopted = amendment.state is AmendmentState.ADOPTED
    if not is_prepared:
        stays = _(
            "The amendment's wording is already part of “%(title)s”. "
            "The proposer must revise that motion or propose it again.",
            title=motion.title,
        )
        return [stays] if was_adopted else []

    rivals = []
    if was_adopted:
        # An undecided amendment follows each version of the text, so these lapsed when this one was adopted.
        fallen = [other for other in list_amendments(motion.id, limit=None) if other.state is AmendmentState.FALLEN]
        rivals = [other for other in fallen if other.version == amendment.version and other.vote_id is None]
        _take_words_out(actor, motion, amendment)
    for undecided in (amendment, *rivals):
        _reopen(actor, motion, undecided)
    return [_("The amendment is awaiting a decision again.")]


def _take_words_out(actor: Actor, motion: Motion, amendment: Amendment) -> None:
    """Undo the change that an amendment made to the motion, and keep the changes to other words since."""
    versions = {version.number: version.text for version in list_versions_of(motion)}
    before = versions[amendment.version]
    after = versions[amendment.version + 1]
    if motion.text == after:
        restored: str | None = before
    elif is_to_document(amendment):
        restored = without_amendment(motion.text, amendment.new_text)
    else:
        restored = texts.carry(after, motion.text, before)
    if restored is None:
        raise RuleBrokenError(BUILT_ON)
    text, subjects = read_text(motion, restored)
    amended = texts.find_clause(texts.split(motion.text), amendment.clause_key, texts.hash_of(amendment.new_text))
    reason = in_cluster_language(
        _("The result of the vote on amendment %(number)s was annulled", number=str(amendment.number))
    )
    adopt_text(actor, motion, text, subjects, rewritten=amended, reason=reason)


def _reopen(actor: Actor, motion: Motion, amendment: Amendment) -> None:
    if not is_to_document(amendment):
        clause = texts.find_clause(texts.split(motion.text), amendment.clause_key, amendment.old_hash)
        if clause is None:
            raise RuleBrokenError(BUILT_ON)
        amendment.clause_key = clause.key
    before = {"state": amendment.state.value}
    amendment.version = count_versions(motion)
    amendment.state = AmendmentState.PROPOSED
    amendment.vote_id = None
    amendment.outcome = ""
    amendment.settled_at = None
    amendment.settled_by = ""
    db.session.flush()
    record(
        actor, "amendment.reopened", "amendment", amendment.id, before=before, after={"state": amendment.state.value}
    )
