"""Keeping comments and amendments with their clause when the text of a motion changes."""

from govern import texts
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.texts import Clause
from govern.voting.discussion.actions.settling import settle
from govern.voting.discussion.models import Amendment
from govern.voting.discussion.queries.amendments import list_amendments
from govern.voting.discussion.queries.comments import list_comments
from govern.voting.discussion.rules.amendments import UNDECIDED, AmendmentState, carry_over, is_to_document, still_fits
from govern.voting.votes.actions.motions import Rewording
from govern.voting.votes.models import Motion


def follow_text(actor: Actor, motion: Motion, rewording: Rewording) -> None:
    """Move comments and undecided amendments to their clause in the new version of the text."""
    old_clauses = rewording.clauses
    # This has the new clause under the key of each old one that is still there.
    new_clauses = rewording.now
    for comment in list_comments(motion.id, limit=None):
        if not comment.clause_key:
            continue
        old = texts.find_clause(old_clauses, comment.clause_key, comment.clause_hash)
        if old is not None and old.key in new_clauses:
            comment.version = rewording.number
            comment.clause_key = new_clauses[old.key].key
            comment.clause_hash = new_clauses[old.key].hash
    for amendment in list_amendments(motion.id, limit=None):
        if amendment.state in UNDECIDED and is_to_document(amendment):
            amendment.version = rewording.number
        elif amendment.state in UNDECIDED:
            old = texts.find_clause(old_clauses, amendment.clause_key, amendment.old_hash)
            new = new_clauses.get(old.key) if old else None
            _follow_clause(actor, amendment, new, rewording.number, rewording.reason)


def _follow_clause(actor: Actor, amendment: Amendment, clause: Clause | None, number: int, reason: str) -> None:
    """Apply an amendment to its clause as it reads in version ``number``, or let it lapse if that cannot be done."""
    words = carry_over(amendment, clause.text) if clause else None
    if clause is not None and words is not None and still_fits(amendment, clause):
        amendment.version = number
        amendment.clause_key = clause.key
        amendment.old_text = clause.text
        amendment.old_hash = clause.hash
        amendment.new_text = texts.tidy(words)
        return
    # One that is being voted on is settled when that vote ends.
    if amendment.state is not AmendmentState.PROPOSED:
        return
    if words is None:
        why = _(
            "The wording that this amendment refers to was changed in version %(number)s: %(reason)s.",
            number=number,
            reason=reason,
        )
    else:
        why = _("Version %(number)s already contains this wording.", number=number)
    settle(actor, amendment, AmendmentState.FALLEN, why)
