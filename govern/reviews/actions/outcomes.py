"""What is fixed as a review goes on: when each subject took effect or was suspended, and the certificate."""

from datetime import datetime

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.reviews import signals
from govern.reviews.models import Review, Suspension
from govern.reviews.queries.effects import states_of
from govern.reviews.queries.letters import list_letters
from govern.reviews.queries.reviews import Correspondence, lines_of, reviews_of
from govern.reviews.rules.clock import FREE, ReviewState
from govern.reviews.rules.record import TOOK_EFFECT
from govern.services.audit.actions import record
from govern.services.documents.actions.fixing import fix_documents

CERTIFICATE = "review_letters"
LINE_CERTIFICATE = "review_certificate"
"""The kinds of issued document: that of a whole review, and that which releases before 0.6.0 gave each line."""


def store_effects(decision_id: int, *, at: datetime | None = None) -> None:
    """Store when subjects took effect or were suspended. Silence needs no job, so call this before any letter.

    ``at``: the moment at which they were freed, where their rows would give an earlier one.
    """
    effect = states_of([decision_id])[decision_id]
    for row in reviews_of(decision_id):
        since = effect.of(row.subject_code).since
        if row.effective_at is None and since is not None:
            row.effective_at = at or since
            record(SYSTEM, TOOK_EFFECT, "review", row.id, after={"effective_at": row.effective_at})
    _follow_suspensions(decision_id, at)
    db.session.flush()


def _follow_suspensions(decision_id: int, at: datetime | None) -> None:
    """Keep a suspension open for exactly those lines that have taken effect and are not free."""
    statement = select(Suspension).join(Review).where(Review.decision_id == decision_id, Suspension.lifted_at.is_(None))
    running = {suspension.review_id: suspension for suspension in db.session.scalars(statement)}
    for line in lines_of(decision_id):
        row = line.review
        is_held = row.effective_at is not None and line.state not in FREE
        if is_held and line.id not in running:
            db.session.add(Suspension(review_id=line.id, from_at=clock.now()))
        elif not is_held and line.id in running:
            running[line.id].lifted_at = at or row.answered_at or row.ends_at


def conclude(review: Correspondence) -> None:
    """Fix what follows from the present answers, and let other packages know."""
    store_effects(review.decision_id)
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
