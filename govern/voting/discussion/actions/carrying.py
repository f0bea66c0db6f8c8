"""Comments and amendments follow the words they were written on, and a vote on an amendment that is withdrawn."""

from govern import texts
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.texts import Clause
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries import find_amendment_of, list_amendments, list_comments
from govern.voting.discussion.rules import UNDECIDED, AmendmentState, carried
from govern.voting.votes.actions.versions import Rewording
from govern.voting.votes.models import Motion, Vote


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
