"""Reminding departments of their last day, and the secretariat of open questions."""

from govern.extensions import db
from govern.kernel import clock
from govern.reviews.mails.news import remind_to_reply
from govern.reviews.mails.notices import send_reminder
from govern.reviews.queries.letters import list_unconfirmed_lines
from govern.reviews.queries.reviews import ReviewLine, group_lines, list_open_lines, lock_correspondence, pauses_of
from govern.reviews.rules.reminders import is_reminder_due, is_reply_reminder_due
from govern.services.cluster.queries import get_cluster
from govern.services.jobs.actions.periodic import do_each


def remind_departments() -> int:
    """Send the reminders that are due, to departments and to the secretariat, and return how many went well."""
    due = group_lines(line for line in list_open_lines() if _is_due(line))
    return do_each("review to remind of", [review.id for review in due], _remind)


def _is_due(line: ReviewLine) -> bool:
    zone = get_cluster().zone
    if not line.paused:
        return is_reminder_due(line.review, clock.now(), zone)
    if line.reply_by is None or line.reply_id is not None:
        return False
    told_at = line.review.reminded_at or pauses_of(line.id)[-1].asked_at
    return is_reply_reminder_due(line.reply_by, told_at, clock.now(), zone)


def _remind(review_id: int) -> None:
    # Read it again behind the lock: it may have been answered, or another worker may have sent the reminder.
    review = lock_correspondence(review_id)
    due = [line for line in review.open_lines if _is_due(line)]
    for line in due:
        line.review.reminded_at = clock.now()
    db.session.flush()
    paused = [line for line in due if line.paused]
    if paused:
        remind_to_reply(review, paused[0])
    # A department has done its part on the lines of a letter that waits for a second person.
    written_on = list_unconfirmed_lines(review.id)
    if any(not line.paused and line.id not in written_on for line in due):
        send_reminder(review, besides=written_on)
