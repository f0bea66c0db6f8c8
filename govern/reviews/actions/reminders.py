"""Reminding departments before their silence counts as consent, and the secretariat of open questions."""

from collections import defaultdict
from collections.abc import Sequence

from govern.extensions import db
from govern.kernel import clock
from govern.reviews import mails
from govern.reviews.queries.reviews import get_line, list_open_questions, list_running, lock_review, pauses_of
from govern.reviews.rules.clock import ReviewState, state_of
from govern.reviews.rules.reminders import is_reminder_due, is_reply_reminder_due
from govern.services.cluster.queries import find_cluster
from govern.services.jobs.actions.periodic import do_each


def remind_departments() -> int:
    """Send the reminders that are due, to departments and to the secretariat, and return how many went well."""
    cluster = find_cluster()
    if cluster is None:
        return 0
    now = clock.now()
    # All that a department has to answer about one decision by the same day goes into one email.
    batches: defaultdict[object, list[int]] = defaultdict(list)
    for review in list_running():
        if is_reminder_due(review, now, cluster.zone):
            batches[review.decision_id, review.department_id, review.ends_at].append(review.id)
    by_first_id = {review_ids[0]: review_ids for review_ids in batches.values()}
    with_question = [pause.review_id for pause in list_open_questions()]
    answers = do_each("review to remind of", by_first_id, lambda key: _remind_to_answer(by_first_id[key], cluster.zone))
    replies = do_each("question to remind of", with_question, lambda key: _remind_to_reply(key, cluster.zone))
    return answers + replies


def _remind_to_answer(review_ids: Sequence[int], zone: str) -> None:
    """Remind a department, in one email, of those of these reviews that still await its answer."""
    now = clock.now()
    for review_id in review_ids:
        # Read it again behind the lock: it may have been answered, or another worker may have sent the reminder.
        review = lock_review(review_id)
        is_running = state_of(review, pauses_of(review_id), now) is ReviewState.RUNNING
        if is_running and is_reminder_due(review, now, zone):
            review.reminded_at = now
    db.session.flush()
    lines = [get_line(review_id) for review_id in review_ids]
    reminded = [line for line in lines if line.review.reminded_at == now]
    if reminded:
        mails.call_to_answer(reminded, again=True)


def _remind_to_reply(review_id: int, zone: str) -> None:
    """Remind the secretariat of the question that holds up this review, if it is still open and the time has come."""
    review = lock_review(review_id)
    now = clock.now()
    pause = pauses_of(review_id)[-1]
    is_open = pause.answered_at is None and review.answer is None and review.withdrawn_at is None
    if not is_open or not pause.due_on:
        return
    if is_reply_reminder_due(pause.due_on, review.reminded_at or pause.asked_at, now, zone):
        review.reminded_at = now
        db.session.flush()
        mails.mail_question(get_line(review_id), pause, again=True)
