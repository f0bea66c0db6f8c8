"""Reads of reviews."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from enum import StrEnum
from json import loads
from typing import Any, NamedTuple

from sqlalchemy import (
    ColumnElement,
    Select,
    SQLColumnExpression,
    and_,
    exists,
    false,
    func,
    literal,
    or_,
    select,
    union_all,
)
from sqlalchemy.orm import selectinload

from govern.database import at_this_instant, fetch, holds_text
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.canonical import canonical_text, digest
from govern.kernel.errors import NotFoundError
from govern.kernel.findings import Finding
from govern.pending import select_item
from govern.people.accounts.models import User
from govern.people.accounts.queries.terms import liaisons
from govern.people.interests.queries import tied_to
from govern.reviews import rules
from govern.reviews.models import LateReaction, Review, ReviewPause
from govern.reviews.rules import ACTIONS, Answer, Clock, Effect, EffectState, Entry, ReviewState, differences
from govern.services.attachments.queries import count_on
from govern.services.audit.queries import read_payloads
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.access import Barred, barred_for
from govern.voting.votes.queries.motions import text_of, votes_taken_up
from govern.voting.votes.queries.votes import count_subjects
from govern.voting.votes.rules.lifecycle import SubjectDraft

# --- Who answers for a department, and who has an interest of its own in what is reviewed.


class Liaison(NamedTuple):
    """Somebody who answers for the department; not where ``tied``: to the subject, or to whoever supplies it."""

    user: User
    tied: bool


def list_liaisons(review: Review) -> Sequence[Liaison]:
    """Everybody who holds the post today, the first one first."""
    day = today_here()
    posts = liaisons(day).subquery()
    statement = (
        select(User, tied_to(User.id, review.subject_code, day))
        .where(User.id.in_(select(posts.c.user_id).where(posts.c.department_id == review.department_id)))
        .order_by(User.id)
    )
    return [Liaison(user, bool(tied)) for user, tied in db.session.execute(statement)]


def is_kept_out(actor: Actor) -> ColumnElement[bool]:
    """Condition on reviews: the person has an interest of its own."""
    return tied_to(actor.user_id, Review.subject_code, today_here())


def nobody_answers() -> ColumnElement[bool]:
    """Condition on reviews: the post is vacant, or everybody who holds it has an interest of its own."""
    day = today_here()
    posts = liaisons(day).subquery()
    free = select(posts.c.user_id).where(
        posts.c.department_id == Review.department_id, ~tied_to(posts.c.user_id, Review.subject_code, day)
    )
    return ~free.correlate(Review).exists()


MOST_WAITING = 50


class Show(StrEnum):
    RUNNING = "running"
    OBJECTED = "objected"
    ENDED = "ended"
    ALL = "all"


@dataclass(frozen=True, slots=True)
class ReviewFilter:
    """What the register is cut down to; empty values do not filter."""

    show: Show = Show.ALL
    department_id: int | None = None
    q: str = ""
    year: int | None = None


EVERY_REVIEW = ReviewFilter()


@dataclass(frozen=True, slots=True)
class ReviewLine:
    """A review with the names around it; ``paused``: a question waits for its reply, due by the end of ``reply_by``.

    ``papers``: how many hang on it, and ``pauses``: questions and replies, where one review was asked for.
    """

    review: Review
    number: str
    decision_title: str
    vote_id: int
    department: str
    paused: bool
    reply_by: date | None
    papers: int = 0
    pauses: Sequence[ReviewPause] = ()

    @property
    def id(self) -> int:
        return self.review.id

    @property
    def state(self) -> ReviewState:
        return rules.state_when(self.review, paused=self.paused, now=clock.now())

    @property
    def standing(self) -> ReviewState:
        """The same for whoever answers: what can still be corrected is not final."""
        return rules.standing(self.review, paused=self.paused, now=clock.now())

    @property
    def correctable_until(self) -> datetime | None:
        """Until when the answer given can be corrected; None where there is nothing to correct any more."""
        until = rules.correctable_until(self.review, paused=self.paused)
        return until if until is not None and clock.now() < until else None

    @property
    def last_moment(self) -> datetime:
        """The last instant that counts (as far as the end was moved by now); its local day is the clock's last day."""
        return self.review.ends_at - rules.TICK


@dataclass(frozen=True, slots=True)
class Certificate:
    """That a department did not object, with the computation; ``fingerprint`` is the hash of its content."""

    line: ReviewLine
    reading: Clock
    fingerprint: str


IS_OPEN = and_(Review.answer.is_(None), Review.withdrawn_at.is_(None))
_asked = (ReviewPause.review_id == Review.id, ReviewPause.answered_at.is_(None))
IS_PAUSED = exists().where(*_asked)
"""Conditions on reviews: no department has answered; a question waits for its reply."""
_reply_by = select(func.max(ReviewPause.due_on)).where(*_asked).correlate(Review).scalar_subquery()


def get_review(review_id: int) -> Review:
    """The review, or NotFoundError."""
    return fetch(Review, review_id)


def lock_review(review_id: int) -> Review:
    """The review as it is now, kept from everybody else's answers until this transaction ends."""
    statement = select(Review).where(Review.id == review_id).with_for_update().execution_options(populate_existing=True)
    return db.session.scalars(statement).one()


def get_line(review_id: int) -> ReviewLine:
    """The review with the names around it and its questions, or NotFoundError."""
    row = db.session.execute(
        lines_statement().add_columns(count_on("review", Review.id)).where(Review.id == review_id)
    ).first()
    if row is None:
        raise NotFoundError
    return replace(ReviewLine(*row), pauses=pauses_of(review_id))


def get_certificate(line: ReviewLine, zone: str) -> Certificate:
    """The certificate of a review that ended for good without objection; NotFoundError for any other."""
    if line.standing not in rules.CERTIFIED:
        raise NotFoundError
    reading = rules.clock_of(line.review, line.pauses, clock.now(), zone)
    content = {
        "decision": line.number,
        "department": line.department,
        "subject": [line.review.subject_code, line.review.subject_title],
        "state": line.state,
        "days": line.review.days,
        "notified_at": line.review.notified_at,
        "pauses": [[pause.asked_at, pause.answered_at] for pause in line.pauses],
        "ended_at": line.review.answered_at or line.review.ends_at,
        "answered_by": line.review.answered_by,
    }
    return Certificate(line, reading, digest(content))


def pauses_of(review_id: int) -> Sequence[ReviewPause]:
    """Questions and replies, oldest first."""
    statement = select(ReviewPause).where(ReviewPause.review_id == review_id).order_by(ReviewPause.id)
    # What was read before the review was locked may have been answered since.
    return db.session.scalars(statement.execution_options(populate_existing=True)).all()


def late_of(review_id: int) -> Sequence[LateReaction]:
    """Reactions after the end, oldest first."""
    statement = select(LateReaction).where(LateReaction.review_id == review_id).order_by(LateReaction.id)
    return db.session.scalars(statement).all()


def reviews_of(decision_id: int) -> Sequence[Review]:
    return db.session.scalars(select(Review).where(Review.decision_id == decision_id).order_by(Review.id)).all()


def lines_of(decision_id: int) -> list[ReviewLine]:
    """The reviews of a decision with the names around them, in the order of its subjects."""
    return read_lines(lines_statement().where(Review.decision_id == decision_id).order_by(Review.id))


def states_of(decision_ids: Collection[int]) -> Mapping[int, Effect]:
    """What each of these decisions may be used for now; one without reviews is effective."""
    now = clock.now()
    found: dict[int, dict[str, list[rules.SubjectEffect]]] = {decision_id: {} for decision_id in decision_ids}
    totals: dict[int, int] = {}
    statement = select(Review, IS_PAUSED, count_subjects(Review.decision_id))
    for review, paused, total in db.session.execute(statement.where(Review.decision_id.in_(found)).order_by(Review.id)):
        totals[review.decision_id] = total
        state = rules.state_when(review, paused=paused, now=now)
        parts = found[review.decision_id].setdefault(review.subject_code, [])
        parts.append(rules.effect_of(review, state))
    return {
        decision_id: Effect({code: rules.worst(parts) for code, parts in subjects.items()}, totals.get(decision_id, 0))
        for decision_id, subjects in found.items()
    }


def effect_is(state: EffectState, decision_id: SQLColumnExpression[int]) -> ColumnElement[bool]:
    """Condition: what reviews say of the decision as a whole (rules.worst) is ``state``."""
    objected = exists().where(Review.decision_id == decision_id, _shown(Show.OBJECTED))
    running = exists().where(Review.decision_id == decision_id, _shown(Show.RUNNING))
    if state is EffectState.OBJECTED:
        return objected
    return and_(~objected, running if state is EffectState.UNDER_REVIEW else ~running)


def list_waiting(actor: Actor) -> list[ReviewLine]:
    """Clocks that wait, the next end first: a liaison's own open ones, for staff those with a question."""
    if rules.acts_as_liaison(actor):
        wanted = and_(Review.department_id == actor.department_id, _shown(Show.RUNNING), ~is_kept_out(actor))
    elif actor.is_staff:
        wanted = and_(IS_OPEN, IS_PAUSED)
    else:
        return []
    return read_lines(lines_statement().where(wanted).order_by(Review.ends_at, Review.id).limit(MOST_WAITING))


def reviews_statement(
    actor: Actor, chosen: ReviewFilter = EVERY_REVIEW, barred: Barred | None = None
) -> Select[*tuple[Any, ...]]:
    """The register, newest first; the columns of ReviewLine. Without reviews of what the actor was recused from."""
    statement = lines_statement().where(_shown(chosen.show)).order_by(Review.id.desc())
    statement = statement.where(Decision.vote_id.not_in((barred or barred_for(actor)).votes))
    if chosen.department_id is not None:
        statement = statement.where(Review.department_id == chosen.department_id)
    if chosen.year is not None:
        statement = statement.where(Decision.year == chosen.year)
    if chosen.q:
        told = (Review.subject_title, Review.subject_code, Decision.title, Decision.number)
        statement = statement.where(holds_text(chosen.q, *told))
    return statement


def readable_reviews(actor: Actor, barred: Barred) -> Select[int]:
    statement = reviews_statement(actor, barred=barred).with_only_columns(Review.id).order_by(None)
    return statement if rules.may_read(actor) else statement.where(false())


def read_lines(statement: Select[*tuple[Any, ...]]) -> list[ReviewLine]:
    """Run a statement made from ``reviews_statement`` or ``lines_statement``."""
    return [ReviewLine(*row) for row in db.session.execute(statement)]


def list_open(decision_id: int) -> Sequence[int]:
    """Keys of the decision's reviews that no department has answered and that were not withdrawn."""
    return db.session.scalars(
        select(Review.id).where(Review.decision_id == decision_id, IS_OPEN).order_by(Review.id)
    ).all()


def list_asked() -> Sequence[ReviewPause]:
    """Questions that hold a clock until they are answered, oldest first."""
    waiting = select(ReviewPause).join(Review, Review.id == ReviewPause.review_id).where(IS_OPEN, *_asked)
    return db.session.scalars(waiting.order_by(ReviewPause.id)).all()


def list_running() -> Sequence[Review]:
    running = (IS_OPEN, ~IS_PAUSED, Review.ends_at > clock.now())
    return db.session.scalars(select(Review).where(*running).order_by(Review.id)).all()


def list_unrecorded_deemings() -> Sequence[int]:
    """Keys of the reviews that ran out without the worker having written it down yet, in the order of their ends.

    To be looked at again behind ``lock_review``: an answer given in time may still be on its way into the database.
    """
    deemed = (IS_OPEN, Review.ends_at <= clock.now(), ~IS_PAUSED, Review.deeming_recorded_at.is_(None))
    return db.session.scalars(select(Review.id).where(*deemed).order_by(Review.ends_at, Review.id)).all()


def check_ends() -> Finding:
    """Every clock ends where its days and its answered questions put it."""
    zone, reviews = get_cluster().zone, _read_with_acts()
    faults = [
        f"Review {review.id} ends at {review.ends_at.isoformat()}, which is not what its days and questions give."
        for review in reviews
        if review.ends_at
        != rules.end_of(
            review.notified_at,
            review.days,
            rules.paused_days([pause for pause in review.pauses if pause.answered_at], clock.now(), zone),
            zone,
        )
    ]
    return Finding("review clocks", len(reviews), faults)


def lines_statement() -> Select[*tuple[Any, ...]]:
    """Selects the columns of ReviewLine, for ``read_lines``."""
    return (
        select(Review, Decision.number, Decision.title, Decision.vote_id, Department.name, IS_PAUSED, _reply_by)
        .join(Decision, Decision.id == Review.decision_id)
        .join(Department, Department.id == Review.department_id)
    )


def _shown(show: Show) -> ColumnElement[bool]:
    """The same reading of the stored acts as rules.state_when, for the database."""
    running = and_(IS_OPEN, or_(IS_PAUSED, Review.ends_at > clock.now()))
    if show is Show.RUNNING:
        return running
    if show is Show.OBJECTED:
        return Review.answer == Answer.OBJECTED
    if show is Show.ENDED:
        without = func.coalesce(Review.answer, "") != Answer.OBJECTED.value
        return and_(~running, without, Review.withdrawn_at.is_(None))
    return literal(value=True)


# --- What waits on home: clocks for liaisons; for the secretariat questions, and clocks that nobody can answer.


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """A liaison's running clocks ("review"); the secretariat's open questions ("question"), and "deputy".

    "deputy": silence would count although nobody can speak for the department.
    """
    running = (IS_OPEN, ~IS_PAUSED, Review.ends_at > at_this_instant())
    if rules.acts_as_liaison(actor):
        own = (Review.department_id == actor.department_id, ~is_kept_out(actor))
        return _need("review", due_at=Review.ends_at).where(*running, *own)
    if not actor.is_staff:
        return None
    asked = _need("question", due_on=ReviewPause.due_on).join(ReviewPause, ReviewPause.review_id == Review.id)
    parts = (
        asked.where(IS_OPEN, ReviewPause.answered_at.is_(None)),
        _need("deputy", due_at=Review.ends_at).where(*running, nobody_answers()),
    )
    return select(union_all(*parts).subquery())


def _need(kind: str, due_at: Any = None, due_on: Any = None) -> Select[*tuple[Any, ...]]:
    return (
        select_item(
            kind,
            Review.id,
            Review.subject_title,
            Decision.number + " · " + Department.name,
            due_at=due_at,
            due_on=due_on,
        )
        .select_from(Review)
        .join(Decision, Decision.id == Review.decision_id)
        .join(Department, Department.id == Review.department_id)
    )


# --- Objections that a new vote takes up again.

BUDGET_LINE = "budget_line"


def list_taken_up(motion_id: int, subjects: Sequence[SubjectDraft]) -> list[ReviewLine]:
    """Objections to these subjects in decisions that the motion takes up again, the newest first."""
    return read_lines(_taken_up(lines_statement(), motion_id, subjects)) if subjects else []


def find_earlier(motion_id: int, line: ReviewLine) -> tuple[ReviewLine, str] | None:
    """What the same department objected to before in what the motion takes up again, and the text of that time."""
    subject = SubjectDraft(line.review.subject_kind, line.review.subject_code, "")
    text = text_of(Decision.vote_id)
    statement = _taken_up(lines_statement().add_columns(text), motion_id, [subject])
    row = db.session.execute(statement.where(Review.department_id == line.review.department_id).limit(1)).one_or_none()
    return (ReviewLine(*row[:-1]), row[-1]) if row else None


def _taken_up(
    statement: Select[*tuple[Any, ...]], motion_id: int, subjects: Sequence[SubjectDraft]
) -> Select[*tuple[Any, ...]]:
    whole = {each.kind for each in subjects if each.kind != BUDGET_LINE}
    codes = {each.code for each in subjects if each.kind == BUDGET_LINE}
    line = and_(Review.subject_kind == BUDGET_LINE, Review.subject_code.in_(codes))
    return statement.where(
        or_(Review.subject_kind.in_(whole), line),
        Review.answer == Answer.OBJECTED,
        Decision.vote_id.in_(votes_taken_up(motion_id)),
    ).order_by(Review.id.desc())


# --- Reviews as an export holds them, and as the audit log does.

KEPT = (
    "id",
    "department_id",
    "minor",
    "days",
    "notified_at",
    "ends_at",
    "answered_at",
    "answered_by",
    "ground",
    "remark",
    "remedy",
    "withdrawn_at",
    "withdrawn_why",
)
ASKED = ("asked_at", "asked_by", "question", "answered_at", "answered_by", "reply")
LATE = ("at", "by", "answer", "ground", "remark")


def tell(lines: Sequence[ReviewLine]) -> list[dict[str, Any]]:
    """All that was said and done in these reviews, in their order."""
    _read_with_acts(Review.id.in_([line.id for line in lines]))
    return [
        _values(line.review, KEPT)
        | {
            "decision": line.number,
            "department": line.department,
            "kind": line.review.subject_kind,
            "subject": line.review.subject_code,
            "title": line.review.subject_title,
            "state": line.state,
            "questions": [_values(pause, ASKED) for pause in line.review.pauses],
            "late": [_values(reaction, LATE) for reaction in line.review.late],
        }
        for line in lines
    ]


def _read_with_acts(*which: ColumnElement[bool]) -> Sequence[Review]:
    """Return these reviews by key, with their questions and late reactions as they are now."""
    statement = select(Review).where(*which).options(selectinload(Review.pauses), selectinload(Review.late))
    return db.session.scalars(statement.order_by(Review.id).execution_options(populate_existing=True)).all()


def _values(row: object, names: Iterable[str]) -> dict[str, Any]:
    return {name: getattr(row, name) for name in names}


def check_record() -> Finding:
    """Reviews, their answers, questions and late reactions say what the audit log says."""
    logged: defaultdict[int, list[Entry]] = defaultdict(list)
    for entry in read_payloads(ACTIONS):
        logged[int(entry["object"][1])].append(entry)
    faults = []
    stored = loads(canonical_text(tell(read_lines(lines_statement().order_by(Review.id)))))
    for review in stored:
        name = f"Review {review['id']} ({review['subject']}, {review['decision']})"
        entries = logged.pop(review["id"], [])
        if not entries:
            faults.append(f"{name} is not in the audit log.")
        elif wrong := differences(review, entries):
            faults.append(f"{name} is not as the audit log recorded it: {', '.join(wrong)}.")
    faults += [f"Review {key} is in the audit log and not among the reviews." for key in sorted(logged)]
    return Finding("reviews: answers and questions as in the audit log", len(stored), faults)
