"""A department's answers and questions, and the secretariat's replies."""

from collections.abc import Mapping
from datetime import timedelta
from typing import Any

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError
from govern.kernel.messages import gettext as _
from govern.people.interests.queries import check_confirmed
from govern.reviews import mails, signals
from govern.reviews.models import LateReaction, Review, ReviewPause
from govern.reviews.queries.liaisons import list_liaisons
from govern.reviews.queries.reviews import get_line, lock_review, pauses_of
from govern.reviews.rules.access import may_answer_review, may_reply_to_question
from govern.reviews.rules.answers import REPLY_DAYS, check_answer, check_interest, check_question, check_reply
from govern.reviews.rules.clock import (
    CERTIFICATE_DOCUMENT,
    CERTIFIED,
    CORRECTION_PERIOD,
    Answer,
    Ground,
    ReviewState,
    end_of,
    paused_days,
    state_for_answering,
)
from govern.reviews.rules.record import ANSWERED, PAUSED, REACTED_LATE, RESUMED
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.documents.actions.fixing import fix_documents
from govern.services.jobs.actions.queue import enqueue

CERTIFICATE_JOB = "reviews.fix_certificate"


def answer_review(  # noqa: PLR0913 - the parts of an answer
    actor: Actor,
    review: Review,
    *,
    answer: Answer,
    ground: Ground | None = None,
    remark: str = "",
    remedy: str = "",
) -> LateReaction | None:
    """Record a department's answer, or its correction within a quarter of an hour.

    Once the review has ended without an objection, the answer has no effect: it is stored and returned as a late
    reaction. Otherwise None is returned.
    """
    _check_may_answer(actor, review)
    check_confirmed(actor)
    review = lock_review(review.id)
    state = _state_for_answering(review)
    check_answer(state, answer, ground, remedy)
    objects = answer is Answer.OBJECTED
    had_objected = review.answer is Answer.OBJECTED
    remark = remark.strip()
    remedy = remedy.strip()
    if not objects:
        ground = None
    if state in CERTIFIED:
        text = "\n\n".join(part for part in (remedy, remark) if part)
        return _store_late_reaction(actor, review, answer, ground, text)
    review.answer = answer
    review.answered_at = clock.now()
    review.answered_by = actor.signature
    review.ground = ground
    review.remedy = remedy if objects else ""
    review.remark = remark
    db.session.flush()
    after = {
        "answer": review.answer,
        "ground": review.ground,
        "remark": review.remark,
        "remedy": review.remedy,
        "answered_at": review.answered_at,
    }
    record(actor, ANSWERED, "review", review.id, before={"state": state}, after=after)
    if objects or had_objected:
        _announce_objection(actor, review)
    if not objects:
        # The certificate is issued only once the answer can no longer be corrected.
        final_at = clock.now() + CORRECTION_PERIOD
        key = f"review-certificate:{review.id}:{final_at.isoformat()}"
        enqueue(key, CERTIFICATE_JOB, {"review": review.id}, run_at=final_at)
    signals.ended.send(review)
    return None


def fix_certificate(arguments: Mapping[str, Any]) -> None:
    """Issue the certificate of an answer that can no longer be corrected, unless it was. This is a job."""
    review = lock_review(arguments["review"])
    if _state_for_answering(review) in CERTIFIED:
        fix_documents(CERTIFICATE_DOCUMENT, [review.id])


def ask_question(actor: Actor, review: Review, question: str) -> ReviewPause:
    """Ask the cluster for information, which pauses the clock until the reply."""
    _check_may_answer(actor, review)
    review = lock_review(review.id)
    now = clock.now()
    had_objected = review.answer is Answer.OBJECTED
    check_question(_state_for_answering(review), question)
    # If there is an answer, it can still be corrected, and the question takes its place.
    review.answer = None
    review.answered_at = None
    review.answered_by = ""
    review.ground = None
    review.remark = ""
    review.remedy = ""
    pause = ReviewPause(
        review_id=review.id,
        asked_at=now,
        asked_by=actor.signature,
        question=question.strip(),
        due_on=today_here() + timedelta(days=REPLY_DAYS),
    )
    review.reminded_at = now
    db.session.add(pause)
    db.session.flush()
    record(actor, PAUSED, "review", review.id, after={"question": pause.question, "asked_at": now})
    mails.mail_question(get_line(review.id), pause)
    if had_objected:
        _announce_objection(actor, review)
    return pause


def reply_to_question(actor: Actor, pause: ReviewPause, reply: str) -> None:
    """Reply to a department's question. The clock goes on, and its end moves by the days it stood still."""
    if not may_reply_to_question(actor):
        raise NotAllowedError(_("Only the secretariat can answer questions from departments."))
    review = lock_review(pause.review_id)
    pauses = pauses_of(review.id)
    waiting = pause.answered_at is None and review.answer is None and review.withdrawn_at is None
    check_reply(waiting=waiting, reply=reply)
    before = review.ends_at
    pause.answered_at = clock.now()
    pause.answered_by = actor.signature
    pause.reply = reply.strip()
    zone = get_cluster().zone
    moved = paused_days(pauses, pause.answered_at, zone)
    review.ends_at = end_of(review.notified_at, review.days, moved, zone)
    # The email with the reply names the new end, so it counts as a reminder.
    review.reminded_at = pause.answered_at
    db.session.flush()
    after = {"reply": pause.reply, "answered_at": pause.answered_at, "ends_at": review.ends_at}
    record(actor, RESUMED, "review", review.id, before={"ends_at": before}, after=after)
    mails.mail_reply(get_line(review.id), pause)


def _state_for_answering(review: Review) -> ReviewState:
    paused = any(pause.answered_at is None for pause in pauses_of(review.id))
    return state_for_answering(review, paused=paused, now=clock.now())


def _check_may_answer(actor: Actor, review: Review) -> None:
    """Refuse anybody but a liaison of the review's department who has no conflict of interest in its subject."""
    if not may_answer_review(actor, review):
        raise NotAllowedError(_("This review belongs to another department. You can read it, but not respond to it."))
    liaisons = list_liaisons(review)
    has_conflict = any(liaison.has_conflict for liaison in liaisons if liaison.user.id == actor.user_id)
    others = [liaison.user.name for liaison in liaisons if not liaison.has_conflict]
    check_interest(review.subject_code, has_conflict=has_conflict, others=others)


def _store_late_reaction(
    actor: Actor, review: Review, answer: Answer, ground: Ground | None, remark: str
) -> LateReaction:
    late = LateReaction(
        review_id=review.id, at=clock.now(), by=actor.signature, answer=answer, ground=ground, remark=remark
    )
    db.session.add(late)
    db.session.flush()
    after = {"answer": answer, "ground": ground, "remark": remark, "at": late.at}
    record(actor, REACTED_LATE, "review", review.id, after=after)
    return late


def _announce_objection(actor: Actor, review: Review) -> None:
    """Tell the secretariat and other packages that a department has objected, reworded that, or taken it back."""
    line = get_line(review.id)
    if review.answer is Answer.OBJECTED:
        mails.mail_objection(line)
    else:
        mails.mail_objection_withdrawn(line)
    signals.objected.send(actor, line)
