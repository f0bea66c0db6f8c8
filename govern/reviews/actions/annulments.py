"""Ending the reviews of a decision that was annulled."""

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.reviews.actions.letters import drop_waiting_parts
from govern.reviews.actions.telling import lock_up_to_date
from govern.reviews.actions.undoing import drop_undo_request
from govern.reviews.mails.news import mail_annulment
from govern.reviews.queries.letters import list_letters
from govern.reviews.queries.reviews import ReviewLine, group_lines, lines_of
from govern.reviews.rules.record import WITHDRAWN
from govern.services.audit.actions import record
from govern.voting.votes.models import Decision


def withdraw_reviews(actor: Actor, decision: Decision, reason: str) -> list[str]:
    """End the waiting lines of an annulled decision, and return a sentence for each department. Answers stay."""
    sentences: list[str] = []
    for unlocked in group_lines(lines_of(decision.id)):
        review = lock_up_to_date(unlocked.id)
        waiting = review.open_lines
        for line in waiting:
            _withdraw(actor, line, reason)
        for letter in list_letters(review.id):
            drop_waiting_parts(actor, letter)
            if letter.undo_asked_by_id is not None:
                drop_undo_request(actor, letter)
        mail_annulment(review, reason)
        if waiting:
            sentences.append(
                _(
                    "%(department)s: the review of %(code)s ended without an answer.",
                    department=review.first.department,
                    code=", ".join(line.review.subject_code for line in waiting),
                )
            )
    return sentences


def _withdraw(actor: Actor, line: ReviewLine, reason: str) -> None:
    before = {"state": line.state}
    line.review.withdrawn_at = clock.now()
    line.review.withdrawn_why = reason
    db.session.flush()
    after = {"reason": reason, "withdrawn_at": line.review.withdrawn_at}
    record(actor, WITHDRAWN, "review", line.id, before=before, after=after)
