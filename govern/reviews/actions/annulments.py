"""Ending the reviews of a decision that was annulled."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.reviews import mails
from govern.reviews.queries.reviews import get_line, lines_of, list_open, lock_review, pauses_of
from govern.reviews.rules.clock import OPEN, state_of
from govern.reviews.rules.record import WITHDRAWN
from govern.services.audit.actions import record
from govern.voting.votes.models import Decision


def withdraw_reviews(actor: Actor, decision: Decision, reason: str) -> list[str]:
    """End the running and paused reviews of an annulled decision, and return a sentence for each. Answers stay."""
    sentences: list[str] = []
    for review_id in list_open(decision.id):
        review = lock_review(review_id)
        state = state_of(review, pauses_of(review_id), clock.now())
        if state not in OPEN:
            continue
        review.withdrawn_at = clock.now()
        review.withdrawn_why = reason
        db.session.flush()
        after = {"reason": reason, "withdrawn_at": review.withdrawn_at}
        record(actor, WITHDRAWN, "review", review_id, before={"state": state}, after=after)
        line = get_line(review_id)
        mails.mail_review_withdrawn(line)
        sentences.append(
            _(
                "%(department)s: the review of %(code)s ended without an answer.",
                department=line.department,
                code=review.subject_code,
            )
        )
    _tell_those_who_answered(decision, reason)
    return sentences


def _tell_those_who_answered(decision: Decision, reason: str) -> None:
    """Email the annulment to departments whose reviews had all ended, because they may be about to pay."""
    lines = lines_of(decision.id)
    informed = {line.review.department_id for line in lines if line.review.withdrawn_at is not None}
    for line in lines:
        if line.review.department_id not in informed:
            informed.add(line.review.department_id)
            mails.mail_annulment(line, reason)
