"""Start, answer, remind of and withdraw reviews."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import timedelta
from typing import Any

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import NotAllowedError
from govern.kernel.messages import gettext as _
from govern.people.interests.queries import check_confirmed
from govern.reviews import mails, queries, rules, signals
from govern.reviews.models import LateReaction, Review, ReviewPause
from govern.reviews.queries import list_liaisons
from govern.reviews.rules import (
    ANSWERED,
    PAUSED,
    REACTED_LATE,
    RESUMED,
    STARTED,
    WITHDRAWN,
    Answer,
    Ground,
    is_due,
    is_reply_due,
)
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, get_cluster, list_departments, today_here
from govern.services.documents.actions import fix_documents
from govern.services.jobs.actions import do_each, enqueue
from govern.voting.bylaws.models import RuleProfile
from govern.voting.votes.models import Decision
from govern.voting.votes.rules.lifecycle import SubjectDraft

# --- What the clock brings: reviews start with a declared decision and end by themselves.

ADOPTED = "adopted"

CERTIFICATE_JOB = "reviews.fix_certificate"


def start_reviews(
    decision: Decision, _vote: object, profile: RuleProfile, subjects: Sequence[SubjectDraft]
) -> list[Review]:
    """Start one clock per department share of an adopted decision, at this instant; the liaisons are told by mail.

    Runs in the declaring transaction. A standard counts with a share of 0; no share, or a rule without review days, no
    clock: such a subject is executable at once.
    """
    if decision.outcome != ADOPTED or profile.review_days <= 0:
        return []
    now = clock.now()
    ends_at = rules.end_of(now, profile.review_days, 0, get_cluster().zone)
    reviewing = {each.id for each in list_departments(ended=True)}
    reviews = [
        Review(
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
        for subject in subjects
        for department_id, minor in sorted(subject.shares.items())
        if department_id in reviewing
    ]
    db.session.add_all(reviews)
    db.session.flush()
    for review in reviews:
        record(SYSTEM, STARTED, "review", review.id, after=_begun(decision, review))
    lines = queries.lines_of(decision.id)
    for department_id in sorted({review.department_id for review in reviews}):
        mails.call_to_answer([line for line in lines if line.review.department_id == department_id])
    return reviews


def _begun(decision: Decision, review: Review) -> dict[str, object]:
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
    """Write down, and tell, which clocks ran out since the last time; returns how many.

    The state does not depend on it: a clock that has run out is deemed whatever any job does. For the worker: each in
    a transaction of its own, so that one that fails does not stop the others.
    """
    deemed: list[int] = []
    do_each("review to deem", queries.list_unrecorded_deemings(), lambda key: _deem(key, deemed))
    return len(deemed)


def _deem(review_id: int, deemed: list[int]) -> None:
    # Read again behind the lock: a question asked in time changes the state and not the review's own row.
    review = queries.lock_review(review_id)
    now = clock.now()
    if review.deeming_recorded_at is not None:
        return
    if rules.state_of(review, queries.pauses_of(review.id), now) is not rules.ReviewState.DEEMED:
        return
    review.deeming_recorded_at = now
    db.session.flush()
    record(SYSTEM, "review.deemed", "review", review.id, after={"ended_at": review.ends_at})
    fix_documents(rules.CERTIFICATE_DOCUMENT, [review.id])
    mails.deemed(queries.get_line(review.id))
    signals.ended.send(review)
    deemed.append(review.id)


# --- What departments and the secretariat say.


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
    if not objected:
        final_at = clock.now() + rules.CORRECTING
        key = f"review-certificate:{review.id}:{final_at.isoformat()}"
        enqueue(key, CERTIFICATE_JOB, {"review": review.id}, run_at=final_at)
    signals.ended.send(review)
    return None


def fix_certificate(arguments: Mapping[str, Any]) -> None:
    """Job: issue the certificate of an answer that can no longer be corrected, unless it was corrected in time."""
    review = queries.lock_review(arguments["review"])
    if _standing(review) in rules.CERTIFIED:
        fix_documents(rules.CERTIFICATE_DOCUMENT, [review.id])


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


# --- Remind departments before their silence counts as consent, and the secretariat of questions that hold a clock.


def remind_departments() -> int:
    """Remind of the clocks whose time for it has come; returns how many mails were written for. For the worker.

    What a department has to answer about one decision until one day stands in one mail.
    """
    cluster, now = find_cluster(), clock.now()
    if cluster is None:
        return 0
    together: defaultdict[object, list[int]] = defaultdict(list)
    for review in queries.list_running():
        if is_due(review, now, cluster.zone):
            together[review.decision_id, review.department_id, review.ends_at].append(review.id)
    due = {keys[0]: keys for keys in together.values()}
    asked = [pause.review_id for pause in queries.list_asked()]
    return do_each("review to remind of", due, lambda key: _remind(due[key], cluster.zone)) + do_each(
        "question to remind of", asked, lambda key: _remind_to_reply(key, cluster.zone)
    )


def _remind(keys: Sequence[int], zone: str) -> None:
    # Read again behind the lock: it may have been answered, or reminded of by another worker.
    now = clock.now()
    for key in keys:
        review = queries.lock_review(key)
        if rules.state_of(review, queries.pauses_of(key), now) is rules.ReviewState.RUNNING and is_due(
            review, now, zone
        ):
            review.reminded_at = now
    db.session.flush()
    lines = [line for line in map(queries.get_line, keys) if line.review.reminded_at == now]
    if lines:
        mails.call_to_answer(lines, again=True)


def _remind_to_reply(key: int, zone: str) -> None:
    review, now = queries.lock_review(key), clock.now()
    pause = queries.pauses_of(key)[-1]
    waits = pause.answered_at is None and review.answer is None and review.withdrawn_at is None
    if waits and pause.due_on and is_reply_due(pause.due_on, review.reminded_at or pause.asked_at, now, zone):
        review.reminded_at = now
        db.session.flush()
        mails.asked(queries.get_line(key), pause, again=True)


# --- What an annulled decision leaves of its clocks: nothing to answer any more.


def withdraw_reviews(actor: Actor, decision: Decision, reason: str) -> list[str]:
    """End every clock of the decision that still runs or stands still; the liaisons are told. Answers given stay."""
    said: list[str] = []
    for key in queries.list_open(decision.id):
        review = queries.lock_review(key)
        state = rules.state_of(review, queries.pauses_of(key), clock.now())
        if state not in rules.OPEN:
            continue
        review.withdrawn_at, review.withdrawn_why = clock.now(), reason
        db.session.flush()
        after = {"reason": reason, "withdrawn_at": review.withdrawn_at}
        record(actor, WITHDRAWN, "review", key, before={"state": state}, after=after)
        line = queries.get_line(key)
        mails.withdrawn(line)
        said.append(
            _(
                "%(department)s: the review of %(code)s ended without an answer.",
                department=line.department,
                code=review.subject_code,
            )
        )
    _tell_those_who_answered(decision, reason)
    return said


def _tell_those_who_answered(decision: Decision, reason: str) -> None:
    """A department whose reviews have all ended may be about to pay, so it hears of the annulment too."""
    lines = queries.lines_of(decision.id)
    told = {line.review.department_id for line in lines if line.review.withdrawn_at is not None}
    for line in lines:
        if line.review.department_id not in told:
            told.add(line.review.department_id)
            mails.annulled(line, reason)
