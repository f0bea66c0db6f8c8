"""Reviews start when a decision is declared, and end by themselves if the department stays silent."""

from collections.abc import Sequence

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.reviews import mails, signals
from govern.reviews.models import Review
from govern.reviews.queries.reviews import get_line, lines_of, list_unrecorded_deemings, lock_review, pauses_of
from govern.reviews.rules.clock import CERTIFICATE_DOCUMENT, ReviewState, end_of, state_of
from govern.reviews.rules.record import STARTED
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, list_departments
from govern.services.documents.actions.fixing import fix_documents
from govern.services.jobs.actions.periodic import do_each
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision
from govern.voting.votes.rules.subjects import SubjectDraft

ADOPTED = "adopted"


def start_reviews(
    decision: Decision, _vote: object, profile: RuleProfile, subjects: Sequence[SubjectDraft]
) -> list[Review]:
    """Start a clock for each department's share in each subject of an adopted decision, and email the liaisons.

    A standard is reviewed too, with a share of 0. A subject without shares, and any decision whose rule has no review
    days, is effective at once.
    """
    if decision.outcome != ADOPTED or profile.review_days <= 0:
        return []
    now = clock.now()
    ends_at = end_of(now, profile.review_days, 0, get_cluster().zone)
    reviewing = {department.id for department in list_departments(ended=True)}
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
                notified_at=now,
                ends_at=ends_at,
            )
            reviews.append(review)
    db.session.add_all(reviews)
    db.session.flush()
    for review in reviews:
        record(SYSTEM, STARTED, "review", review.id, after=_audit_values(decision, review))
    lines = lines_of(decision.id)
    for department_id in sorted({review.department_id for review in reviews}):
        mails.call_to_answer([line for line in lines if line.review.department_id == department_id])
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
        "notified_at": review.notified_at,
        "ends_at": review.ends_at,
    }


def record_deemings() -> int:
    """Record and announce the clocks that have run out since the worker last looked, and return their number.

    The state does not depend on this: silence is deemed consent whatever any job does. Each review has a transaction of
    its own, so that one failure does not stop the others.
    """
    deemed: list[int] = []
    do_each("review to deem", list_unrecorded_deemings(), lambda key: _deem(key, deemed))
    return len(deemed)


def _deem(review_id: int, deemed: list[int]) -> None:
    """Record that a review ran out, issue its certificate and add its id to ``deemed``, if that is still so."""
    # Read again behind the lock: a question asked in time changes the state and not the review's own row.
    review = lock_review(review_id)
    now = clock.now()
    if review.deeming_recorded_at is not None:
        return
    if state_of(review, pauses_of(review.id), now) is not ReviewState.DEEMED:
        return
    review.deeming_recorded_at = now
    db.session.flush()
    record(SYSTEM, "review.deemed", "review", review.id, after={"ended_at": review.ends_at})
    fix_documents(CERTIFICATE_DOCUMENT, [review.id])
    mails.mail_deemed(get_line(review.id))
    signals.ended.send(review)
    deemed.append(review.id)
