"""The lines of reviews, alone and as the correspondence of one decision and department."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import Select, and_, exists, func, or_, select
from sqlalchemy.orm import aliased

from govern.database import at_this_instant, fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.reviews.models import LetterPart, Review, ReviewPause
from govern.reviews.rules.clock import OPEN, TICK, ReviewState, state_when
from govern.reviews.rules.letters import LetterEffect
from govern.services.cluster.models import Department
from govern.services.cluster.queries import day_here
from govern.voting.votes.models import Decision

MOST_PRESSING_FIRST = (
    ReviewState.OBJECTED,
    ReviewState.PAUSED,
    ReviewState.RUNNING,
    ReviewState.UNTOLD,
    ReviewState.WITHDRAWN,
    ReviewState.DEEMED,
    ReviewState.NO_OBJECTION,
)


@dataclass(frozen=True, slots=True)
class ReviewLine:
    """A line with the names of its decision and department.

    ``paused`` says that a question holds its clock. The reply is due on ``reply_by``, and is the letter ``reply_id``
    once it is written.
    """

    review: Review
    number: str
    decision_title: str
    vote_id: int
    department: str
    paused: bool
    reply_by: date | None
    reply_id: int | None
    shown_title: str
    has_waiting_letter: bool

    @property
    def id(self) -> int:
        return self.review.id

    @property
    def name(self) -> str:
        return f"{self.review.subject_code} {self.review.subject_title}"

    @property
    def state(self) -> ReviewState:
        return state_when(self.review, paused=self.paused, now=clock.now())

    @property
    def only_seems_silent(self) -> bool:
        """Whether its days have run out while the department's letter waits for a second person."""
        return self.state is ReviewState.DEEMED and self.has_waiting_letter

    @property
    def last_day(self) -> date | None:
        """The last day to answer, or None while the days do not run."""
        if self.review.ends_at is None or self.paused:
            return None
        return day_here(self.review.ends_at - TICK)

    @property
    def is_untold(self) -> bool:
        """Whether its days wait for the department to be told, of the decision or of a reply."""
        if self.state is ReviewState.PAUSED:
            return self.reply_id is not None
        return self.state is ReviewState.UNTOLD


@dataclass(frozen=True, slots=True)
class Correspondence:
    """The lines of one decision and department, which people see as one review."""

    lines: Sequence[ReviewLine]

    @property
    def first(self) -> ReviewLine:
        return self.lines[0]

    @property
    def id(self) -> int:
        return self.first.id

    @property
    def decision_id(self) -> int:
        return self.first.review.decision_id

    @property
    def department_id(self) -> int:
        return self.first.review.department_id

    @property
    def lead(self) -> ReviewLine:
        """The line whose state stands for the whole."""
        return min(self.lines, key=lambda line: (MOST_PRESSING_FIRST.index(line.state), line.last_day or date.max))

    @property
    def open_lines(self) -> list[ReviewLine]:
        return [line for line in self.lines if line.state in OPEN]

    @property
    def minor(self) -> int:
        return sum(line.review.minor for line in self.lines)

    def lines_in(self, state: ReviewState) -> list[ReviewLine]:
        return [line for line in self.lines if line.state is state]


IS_OPEN = and_(Review.answer.is_(None), Review.withdrawn_at.is_(None))
_QUESTION_WAITS = (ReviewPause.review_id == Review.id, ReviewPause.answered_at.is_(None))
IS_PAUSED = exists().where(*_QUESTION_WAITS)
IS_WAITING = and_(
    IS_OPEN, or_(IS_PAUSED, Review.ends_at.is_(None), ~Review.silence_agrees, Review.ends_at > at_this_instant())
)
"""Conditions on lines: there is no answer; a question holds the clock; the state is one of ``OPEN``."""
HAS_WAITING_LETTER = (
    exists().where(LetterPart.review_id == Review.id, LetterPart.effect == LetterEffect.WAITS).correlate(Review)
)
_REPLY_BY = select(func.max(ReviewPause.due_on)).where(*_QUESTION_WAITS).correlate(Review).scalar_subquery()
REPLY_ID = select(func.max(ReviewPause.reply_id)).where(*_QUESTION_WAITS).correlate(Review).scalar_subquery()
_SIBLING = aliased(Review)
_IS_SIBLING = and_(_SIBLING.decision_id == Review.decision_id, _SIBLING.department_id == Review.department_id)
FIRST_ID = select(func.min(_SIBLING.id)).where(_IS_SIBLING).correlate(Review).scalar_subquery()
"""Beside a line, the id of its correspondence."""


def get_review(review_id: int) -> Review:
    """Return the row of a line, or raise NotFoundError."""
    return fetch(Review, review_id)


def get_line(review_id: int) -> ReviewLine:
    """Return a line with its names, or raise NotFoundError."""
    lines = read_lines(lines_statement().where(Review.id == review_id))
    if not lines:
        raise NotFoundError
    return lines[0]


def get_correspondence(review_id: int) -> Correspondence:
    """Return the correspondence to which a line belongs, or raise NotFoundError."""
    found = list_correspondences([review_id])
    if not found:
        raise NotFoundError
    return found[0]


def list_correspondences(review_ids: Sequence[int]) -> list[Correspondence]:
    """Return the correspondences of these lines, oldest first. Name one line of each."""
    statement = lines_statement().join(_SIBLING, _IS_SIBLING).where(_SIBLING.id.in_(review_ids))
    return group_lines(read_lines(statement.order_by(Review.id)))


def group_lines(lines: Iterable[ReviewLine]) -> list[Correspondence]:
    groups: dict[tuple[int, int], list[ReviewLine]] = {}
    for line in lines:
        groups.setdefault((line.review.decision_id, line.review.department_id), []).append(line)
    return [Correspondence(group) for group in groups.values()]


def lock_reviews(decision_id: int) -> None:
    """Lock and refresh the lines of all departments, because a subject takes effect by their answers together."""
    statement = select(Review).where(Review.decision_id == decision_id).order_by(Review.id).with_for_update()
    db.session.scalars(statement.execution_options(populate_existing=True)).all()


def lock_correspondence(review_id: int) -> Correspondence:
    """Return a correspondence as it is now, locked against other letters until this transaction ends."""
    lock_reviews(get_review(review_id).decision_id)
    return get_correspondence(review_id)


def pauses_of(review_id: int) -> Sequence[ReviewPause]:
    """Return the questions of a review with their replies, oldest first."""
    statement = select(ReviewPause).where(ReviewPause.review_id == review_id).order_by(ReviewPause.id)
    # What was read before the review was locked may have been answered since.
    return db.session.scalars(statement.execution_options(populate_existing=True)).all()


def reviews_of(decision_id: int) -> Sequence[Review]:
    return db.session.scalars(select(Review).where(Review.decision_id == decision_id).order_by(Review.id)).all()


def lines_of(decision_id: int) -> list[ReviewLine]:
    """Return the reviews of a decision in the order of its subjects."""
    return read_lines(lines_statement().where(Review.decision_id == decision_id).order_by(Review.id))


def read_lines(statement: Select[*tuple[Any, ...]]) -> list[ReviewLine]:
    """Run a statement made from ``reviews_statement`` or ``lines_statement``."""
    return [ReviewLine(*row) for row in db.session.execute(statement)]


def list_open_lines() -> list[ReviewLine]:
    return read_lines(lines_statement().where(IS_WAITING).order_by(Review.id))


def list_unrecorded_deemings() -> Sequence[int]:
    """Return the ids of the correspondences with lines that have run out, unless the worker has recorded that.

    Look at each again behind the lock: an answer given in time may still be on its way into the database.
    """
    deemed = select(FIRST_ID).where(IS_OPEN, ~IS_WAITING, Review.deeming_recorded_at.is_(None))
    return sorted(set(db.session.scalars(deemed)))


def lines_statement() -> Select[*tuple[Any, ...]]:
    """Select the columns of ReviewLine, for ``read_lines``."""
    return (
        select(Review, Decision.number, Decision.title, Decision.vote_id, Department.name)
        .add_columns(IS_PAUSED, _REPLY_BY, REPLY_ID, Decision.shown_title, HAS_WAITING_LETTER)
        .join(Decision, Decision.id == Review.decision_id)
        .join(Department, Department.id == Review.department_id)
    )
