"""What is fixed as a review goes on: when each subject first took effect, and the certificate."""

from datetime import datetime

from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.reviews import signals
from govern.reviews.queries.effects import states_of
from govern.reviews.queries.letters import list_letters
from govern.reviews.queries.reviews import Correspondence, reviews_of
from govern.reviews.rules.clock import ReviewState
from govern.reviews.rules.record import TOOK_EFFECT
from govern.services.audit.actions import record
from govern.services.documents.actions.fixing import fix_documents

CERTIFICATE = "review_letters"
LINE_CERTIFICATE = "review_certificate"
"""The kinds of issued document: that of a whole review, and that which releases before 0.6.0 gave each line."""


def store_first_effects(decision_id: int, *, at: datetime | None = None) -> None:
    """Store when the subjects that are free now took effect. Silence needs no job, so call this before any letter.

    ``at``: the moment at which they were freed, where their rows would give an earlier one.
    """
    effect = states_of([decision_id])[decision_id]
    for row in reviews_of(decision_id):
        since = effect.of(row.subject_code).since
        if row.effective_at is None and since is not None:
            row.effective_at = at or since
            record(SYSTEM, TOOK_EFFECT, "review", row.id, after={"effective_at": row.effective_at})
    db.session.flush()


def conclude(review: Correspondence) -> None:
    """Fix what follows from the present answers, and let other packages know."""
    store_first_effects(review.decision_id)
    _issue_certificate(review)
    signals.changed.send(review)


def _issue_certificate(review: Correspondence) -> None:
    """Issue the one certificate of a review, once no line waits for an answer or for a second person."""
    first = review.first.review
    if first.certified_up_to is not None or all(line.review.has_own_certificate for line in review.lines):
        return
    if review.open_lines or review.lines_in(ReviewState.WITHDRAWN):
        return
    letters = list_letters(review.id)
    if any(letter.waits for letter in letters):
        return
    first.certified_up_to = max((letter.id for letter in letters), default=0)
    db.session.flush()
    fix_documents(CERTIFICATE, [review.id])
