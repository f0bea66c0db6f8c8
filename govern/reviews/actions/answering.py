"""What departments and the secretariat say."""

from datetime import timedelta

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import NotAllowedError
from govern.kernel.messages import gettext as _
from govern.people.interests.queries import check_confirmed
from govern.reviews import queries, rules, signals
from govern.reviews.actions import mails
from govern.reviews.models import LateReaction, Review, ReviewPause
from govern.reviews.queries import list_liaisons
from govern.reviews.rules import ANSWERED, PAUSED, REACTED_LATE, RESUMED, Answer, Ground
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here


def answer(  # noqa: PLR0913 - the parts of an answer
    actor: Actor,
    review: Review,
    *,
    answer: Answer,
    ground: Ground | None = None,
    remark: str = "",
    remedy: str = "",
) -> LateReaction | None:
    """Record the department's answer, or its correction within a quarter of an hour.

    After the end it is only kept and returned as late, without effect.

    NotAllowedError for another department; RuleBrokenError for an objection without ground or remedy, or a second one.
    """
    _check_speaker(actor, review)
    check_confirmed(actor)
    review = queries.lock_review(review.id)
    state = _standing(review)
    rules.check_answer(state, answer, ground, remedy)
    objected, had_objected = answer is Answer.OBJECTED, review.answer is Answer.OBJECTED
    if state in rules.CERTIFIED:
        said = "\n\n".join(filter(None, (remedy.strip(), remark.strip())))
        return _keep_late(actor, review, answer, ground if objected else None, said)
    review.answer, review.answered_at, review.answered_by = answer, clock.now(), actor.signature
    review.ground, review.remedy = (ground, remedy.strip()) if objected else (None, "")
    review.remark = remark.strip()
    db.session.flush()
    after = {name: getattr(review, name) for name in ("answer", "ground", "remark", "remedy", "answered_at")}
    record(actor, ANSWERED, "review", review.id, before={"state": state}, after=after)
    if objected or had_objected:
        _tell_objection(actor, review)
    return None


def ask(actor: Actor, review: Review, question: str) -> ReviewPause:
    """Ask the cluster for information: the clock stands still until the reply. An answer just given by mistake goes."""
    _check_speaker(actor, review)
    review = queries.lock_review(review.id)
    now, had_objected = clock.now(), review.answer is Answer.OBJECTED
    rules.check_question(_standing(review), question)
    review.answer, review.answered_at, review.answered_by = None, None, ""
    review.ground, review.remark, review.remedy = None, "", ""
    pause = ReviewPause(
        review_id=review.id,
        asked_at=now,
        asked_by=actor.signature,
        question=question.strip(),
        due_on=today_here() + timedelta(days=rules.REPLY_DAYS),
    )
    review.reminded_at = now
    db.session.add(pause)
    db.session.flush()
    record(actor, PAUSED, "review", review.id, after={"question": pause.question, "asked_at": now})
    mails.asked(queries.get_line(review.id), pause)
    if had_objected:
        _tell_objection(actor, review)
    return pause


def reply(actor: Actor, pause: ReviewPause, reply: str) -> None:
    """Answer a department's question: the clock goes on, its end moves by the days it stood still."""
    if not rules.may_reply(actor):
        raise NotAllowedError(_("Only the secretariat can answer the questions of departments."))
    review = queries.lock_review(pause.review_id)
    pauses = queries.pauses_of(review.id)
    waiting = pause.answered_at is None and review.answer is None and review.withdrawn_at is None
    rules.check_reply(waiting=waiting, reply=reply)
    before = review.ends_at
    pause.answered_at, pause.answered_by, pause.reply = clock.now(), actor.signature, reply.strip()
    zone = get_cluster().zone
    moved = rules.paused_days(pauses, pause.answered_at, zone)
    review.ends_at = rules.end_of(review.notified_at, review.days, moved, zone)
    review.reminded_at = pause.answered_at  # the mail with the reply names the new end
    db.session.flush()
    after = {"reply": pause.reply, "answered_at": pause.answered_at, "ends_at": review.ends_at}
    record(actor, RESUMED, "review", review.id, before={"ends_at": before}, after=after)
    mails.replied(queries.get_line(review.id), pause)


def _standing(review: Review) -> rules.ReviewState:
    paused = any(pause.answered_at is None for pause in queries.pauses_of(review.id))
    return rules.standing(review, paused=paused, now=clock.now())


def _check_speaker(actor: Actor, review: Review) -> None:
    """The department's own liaison, without an interest of its own."""
    if not rules.may_answer(actor, review):
        raise NotAllowedError(_("This review belongs to another department. You can read it, but not answer it."))
    liaisons = list_liaisons(review)
    rules.check_interest(
        review.subject_code,
        tied=any(each.tied and each.user.id == actor.user_id for each in liaisons),
        others=[each.user.name for each in liaisons if not each.tied],
    )


def _keep_late(actor: Actor, review: Review, answer: Answer, ground: Ground | None, remark: str) -> LateReaction:
    late = LateReaction(
        review_id=review.id, at=clock.now(), by=actor.signature, answer=answer, ground=ground, remark=remark
    )
    db.session.add(late)
    db.session.flush()
    after = {"answer": answer, "ground": ground, "remark": remark, "at": late.at}
    record(actor, REACTED_LATE, "review", review.id, after=after)
    return late


def _tell_objection(actor: Actor, review: Review) -> None:
    """Of a new objection, of other words for it, or that it was a mistake."""
    line = queries.get_line(review.id)
    if review.answer is Answer.OBJECTED:
        mails.objected(line)
    else:
        mails.taken_back(line)
    signals.objected.send(actor, line)
