"""Reviews are created when a decision is declared, can be extended, and may end by the department's silence."""

from collections.abc import Sequence
from datetime import date, timedelta

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import User
from govern.reviews.actions.outcomes import conclude
from govern.reviews.actions.telling import give_notice, lock_up_to_date
from govern.reviews.mails.news import mail_deemed
from govern.reviews.mails.notices import send_extension
from govern.reviews.models import Review
from govern.reviews.queries.letters import list_unconfirmed_lines
from govern.reviews.queries.reviews import (
    ReviewLine,
    group_lines,
    lines_of,
    list_open_lines,
    list_unrecorded_deemings,
    lock_correspondence,
    pauses_of,
)
from govern.reviews.rules.clock import ReviewState, end_of
from govern.reviews.rules.record import EXTENDED, STARTED
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.jobs.actions.periodic import do_each
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.subjects import list_reviewing_departments
from govern.voting.votes.rules.subjects import SubjectDraft

ADOPTED = "adopted"
LONGEST_EXTENSION = timedelta(days=366)


def start_reviews(
    decision: Decision, _vote: object, profile: RuleProfile, subjects: Sequence[SubjectDraft]
) -> list[Review]:
    """Create a line for each department's share in each subject of an adopted decision, and email the liaisons.

    A standard is reviewed too, with a share of 0. A subject without shares, and any decision whose rule has no review
    days, is effective at once.
    """
    if decision.outcome != ADOPTED or profile.review_days <= 0:
        return []
    reviewing = {department.id: department for department in list_reviewing_departments(subjects)}
    reviews = []
    for subject in subjects:
        for department_id, minor in sorted(subject.shares.items()):
            # Some departments only fund, and do not review.
            if department_id not in reviewing:
                continue
            review = Review(
                decision_id=decision.id,
                department_id=department_id,
                subject_kind=subject.kind,
                subject_code=subject.code,
                subject_title=subject.title,
                minor=minor,
                days=profile.review_days,
                silence_agrees=reviewing[department_id].silence_agrees,
            )
            reviews.append(review)
    db.session.add_all(reviews)
    db.session.flush()
    for review in reviews:
        record(SYSTEM, STARTED, "review", review.id, after=_audit_values(decision, review))
    for correspondence in group_lines(lines_of(decision.id)):
        give_notice(correspondence)
    return reviews


def _audit_values(decision: Decision, review: Review) -> dict[str, object]:
    return {
        "decision": decision.number,
        "department": review.department_id,
        "kind": review.subject_kind,
        "subject": review.subject_code,
        "title": review.subject_title,
        "minor": review.minor,
        "days": review.days,
        "silence_agrees": review.silence_agrees,
        "notified_at": review.notified_at,
        "ends_at": review.ends_at,
    }


def extend_review(actor: Actor, review_id: int, last_day: date) -> None:
    """Give the department until ``last_day`` for the lines whose days are running."""
    review = lock_up_to_date(review_id)
    running = review.lines_in(ReviewState.RUNNING)
    if not running:
        raise RuleBrokenError(_("You can only extend a review that is in progress."))
    present = min(line.last_day for line in running if line.last_day)
    earliest = max(present + timedelta(days=1), today_here())
    latest = earliest + LONGEST_EXTENSION
    if not earliest <= last_day <= latest:
        raise InputError(_("Choose a date between %(first)s and %(last)s.", first=earliest, last=latest))
    for line in running:
        move_last_day(actor, line, last_day)
    send_extension(review, last_day)


def restore_days(actor: Actor, user: User, _wrong_address: str) -> None:
    """Give a department its full days again if its notice went to an address that has now been corrected."""
    for unlocked in group_lines(list_open_lines()):
        for line in lock_up_to_date(unlocked.id).lines_in(ReviewState.RUNNING):
            if line.review.told_to == user.name and not line.review.told_by:
                move_last_day(actor, line, today_here() + timedelta(days=line.review.days))


def move_last_day(actor: Actor, line: ReviewLine, last_day: date) -> None:
    if line.last_day is None or last_day <= line.last_day:
        return
    row = line.review
    before = {"ends_at": row.ends_at}
    row.extra_days += (last_day - line.last_day).days
    row.ends_at = end_of(row, pauses_of(row.id), get_cluster().zone)
    # An email names the new day, and counts as a reminder.
    row.reminded_at = clock.now()
    db.session.flush()
    after = {"ends_at": row.ends_at, "extra_days": row.extra_days}
    record(actor, EXTENDED, "review", row.id, before=before, after=after)


def record_deemings() -> int:
    """Record and announce the lines that have run out since the worker last looked, and return their number.

    The state does not depend on this: silence is deemed consent whatever any job does. Each review has a transaction of
    its own, so that one failure does not stop the others.
    """
    deemed: list[int] = []
    do_each("review to deem", list_unrecorded_deemings(), lambda key: _deem(key, deemed))
    return len(deemed)


def _deem(review_id: int, deemed: list[int]) -> None:
    """Record the lines of a review that ran out and add their ids to ``deemed``, if that is still so."""
    # Read again behind the lock: a question asked in time changes the state and not the review's own row.
    review = lock_correspondence(review_id)
    unrecorded = [line for line in review.lines_in(ReviewState.DEEMED) if line.review.deeming_recorded_at is None]
    # While its letter on a line waits for a second person, nobody is told that the department was silent on it.
    written_on = list_unconfirmed_lines(review.id)
    lines = [line for line in unrecorded if line.id not in written_on]
    if not lines:
        return
    for line in lines:
        line.review.deeming_recorded_at = clock.now()
        record(SYSTEM, "review.deemed", "review", line.id, after={"ended_at": line.review.ends_at})
    conclude(review)
    mail_deemed(review, lines)
    deemed.extend(line.id for line in lines)
