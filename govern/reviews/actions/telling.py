"""A department's days run only once it has been told: by an email that the mail server took, or by a letter."""

from collections.abc import Collection
from datetime import datetime

from sqlalchemy import or_, select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import get_user
from govern.reviews.mails import notices
from govern.reviews.models import Letter, Review
from govern.reviews.queries.reviews import (
    FIRST_ID,
    IS_OPEN,
    REPLY_ID,
    Correspondence,
    ReviewLine,
    get_correspondence,
    lock_correspondence,
    pauses_of,
)
from govern.reviews.rules.clock import end_of
from govern.reviews.rules.record import RESUMED, TOLD
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, get_cluster
from govern.services.jobs.actions.periodic import do_each
from govern.services.notifications.queries import find_deliveries
from govern.services.notifications.rules.letters import check_how


def follow_notices() -> None:
    """Start the days of departments whose email has left, and write to liaisons who are new. This is periodic."""
    if find_cluster() is None:
        return
    untold = select(FIRST_ID).where(IS_OPEN, or_(Review.notified_at.is_(None), REPLY_ID.is_not(None)))
    do_each("review to start", sorted(set(db.session.scalars(untold))), lock_up_to_date)
    owed = notices.list_owed_notices()
    do_each("review to give notice of", owed, lambda key: give_notice(lock_correspondence(key), only=owed[key]))


def give_notice(review: Correspondence, *, only: Collection[int] | None = None) -> None:
    """Ask the liaisons, or ``only`` those with these ids, about the lines that each may answer."""
    for reader, lines in notices.list_asked(review).items():
        if lines and (only is None or reader.user.id in only):
            notices.send_notice(review, reader, lines)


def lock_up_to_date(review_id: int) -> Correspondence:
    """Lock a review, and return it with its days running from the moment at which an email about them left."""
    review = lock_correspondence(review_id)
    deliveries = find_deliveries(notices.topic_of_notice(review.id))
    for line in review.open_lines:
        notice = deliveries.get(str(line.id))
        if notice and line.review.notified_at is None:
            _start_days(SYSTEM, line.review, notice.at, told_to=get_user(notice.user_id).name)
        if line.reply_id is not None:
            reply = find_deliveries(notices.topic_of_reply(line.reply_id)).get(str(line.id))
            if reply:
                resume_days(SYSTEM, line, reply.at, told_to=get_user(reply.user_id).name)
    return get_correspondence(review_id)


def note_letter_sent(actor: Actor, review_id: int, how: str) -> None:
    """Take the secretariat's word that it has written to the department. The days run from now, never from earlier."""
    review = lock_up_to_date(review_id)
    untold = [line for line in review.lines if line.is_untold]
    how = how.strip()
    if not untold:
        raise RuleBrokenError(_("The department has already been notified, or the review has ended."))
    check_how(how)
    now = clock.now()
    for line in untold:
        if line.review.notified_at is None:
            _start_days(actor, line.review, now, told_to=how, told_by=actor.signature)
        if line.reply_id is not None:
            resume_days(actor, line, now, told_to=how)


def _start_days(actor: Actor, row: Review, at: datetime, *, told_to: str, told_by: str = "") -> None:
    row.notified_at = at
    row.told_to = told_to
    row.told_by = told_by
    row.ends_at = end_of(row, pauses_of(row.id), get_cluster().zone)
    db.session.flush()
    after = {"notified_at": at, "ends_at": row.ends_at, "told_to": told_to, "told_by": told_by}
    record(actor, TOLD, "review", row.id, after=after)


def resume_days(actor: Actor, line: ReviewLine, at: datetime, *, told_to: str) -> None:
    """End a pause whose reply has reached the department."""
    reply = db.session.get_one(Letter, line.reply_id)
    end_pause(actor, line.review, at, reply=reply, told_to=told_to)


def end_pause(actor: Actor, row: Review, at: datetime, *, reply: Letter | None = None, told_to: str = "") -> None:
    """Let the days run again. The last day moves by those on which the clock stood still."""
    pauses = pauses_of(row.id)
    pause = pauses[-1]
    before = {"ends_at": row.ends_at}
    pause.answered_at = at
    pause.answered_by = reply.by if reply else actor.signature
    pause.reply = reply.text if reply else ""
    row.ends_at = end_of(row, pauses, get_cluster().zone)
    # The email with the reply names the new end, so it counts as a reminder.
    row.reminded_at = at
    db.session.flush()
    after = {
        "reply": pause.reply,
        "answered_at": at,
        "answered_by": pause.answered_by,
        "ends_at": row.ends_at,
        "told_to": told_to,
    }
    record(actor, RESUMED, "review", row.id, before=before, after=after)
