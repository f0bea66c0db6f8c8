"""Single reviews with their questions, and those of one decision."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from typing import Any

from sqlalchemy import Select, and_, exists, func, select

from govern.database import fetch
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.reviews.models import LateReaction, Review, ReviewPause
from govern.reviews.rules.clock import TICK, ReviewState, correctable_until, state_for_answering, state_when
from govern.services.attachments.queries import count_on
from govern.services.cluster.models import Department
from govern.voting.votes.models import Decision


@dataclass(frozen=True, slots=True)
class ReviewLine:
    """A review with the names of its decision and department.

    ``paused`` says that a question awaits its reply, which is due on ``reply_by``. Only ``get_line`` fills ``papers``
    (their number) and ``pauses``.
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
        return state_when(self.review, paused=self.paused, now=clock.now())

    @property
    def standing(self) -> ReviewState:
        """The state as it is for the department, to which a review is open while its answer can be corrected."""
        return state_for_answering(self.review, paused=self.paused, now=clock.now())

    @property
    def correctable_until(self) -> datetime | None:
        """Until when the answer given can be corrected; None where there is nothing to correct any more."""
        until = correctable_until(self.review, paused=self.paused)
        return until if until is not None and clock.now() < until else None

    @property
    def last_moment(self) -> datetime:
        """The last instant that counts (as far as the end was moved by now); its local day is the clock's last day."""
        return self.review.ends_at - TICK


IS_OPEN = and_(Review.answer.is_(None), Review.withdrawn_at.is_(None))
_QUESTION_WAITS = (ReviewPause.review_id == Review.id, ReviewPause.answered_at.is_(None))
IS_PAUSED = exists().where(*_QUESTION_WAITS)
"""Conditions on reviews: no department has answered; a question waits for its reply."""
_REPLY_BY = select(func.max(ReviewPause.due_on)).where(*_QUESTION_WAITS).correlate(Review).scalar_subquery()


def get_review(review_id: int) -> Review:
    """Return the review, or raise NotFoundError."""
    return fetch(Review, review_id)


def lock_review(review_id: int) -> Review:
    """Return the review as it is now, locked against other answers until this transaction ends."""
    statement = select(Review).where(Review.id == review_id).with_for_update().execution_options(populate_existing=True)
    return db.session.scalars(statement).one()


def get_line(review_id: int) -> ReviewLine:
    """Return the review with its names, questions and number of papers, or raise NotFoundError."""
    row = db.session.execute(
        lines_statement().add_columns(count_on("review", Review.id)).where(Review.id == review_id)
    ).first()
    if row is None:
        raise NotFoundError
    return replace(ReviewLine(*row), pauses=pauses_of(review_id))


def pauses_of(review_id: int) -> Sequence[ReviewPause]:
    """Return the questions of a review with their replies, oldest first."""
    statement = select(ReviewPause).where(ReviewPause.review_id == review_id).order_by(ReviewPause.id)
    # What was read before the review was locked may have been answered since.
    return db.session.scalars(statement.execution_options(populate_existing=True)).all()


def late_of(review_id: int) -> Sequence[LateReaction]:
    """Return the reactions that came after the end of a review, oldest first."""
    statement = select(LateReaction).where(LateReaction.review_id == review_id).order_by(LateReaction.id)
    return db.session.scalars(statement).all()


def reviews_of(decision_id: int) -> Sequence[Review]:
    return db.session.scalars(select(Review).where(Review.decision_id == decision_id).order_by(Review.id)).all()


def lines_of(decision_id: int) -> list[ReviewLine]:
    """Return the reviews of a decision in the order of its subjects."""
    return read_lines(lines_statement().where(Review.decision_id == decision_id).order_by(Review.id))


def read_lines(statement: Select[*tuple[Any, ...]]) -> list[ReviewLine]:
    """Run a statement made from ``reviews_statement`` or ``lines_statement``."""
    return [ReviewLine(*row) for row in db.session.execute(statement)]


def list_open(decision_id: int) -> Sequence[int]:
    """Return the ids of the decision's reviews that are neither answered nor withdrawn. They may have run out."""
    return db.session.scalars(
        select(Review.id).where(Review.decision_id == decision_id, IS_OPEN).order_by(Review.id)
    ).all()


def list_open_questions() -> Sequence[ReviewPause]:
    """Return the questions that hold up a clock, oldest first."""
    waiting = select(ReviewPause).join(Review, Review.id == ReviewPause.review_id).where(IS_OPEN, *_QUESTION_WAITS)
    return db.session.scalars(waiting.order_by(ReviewPause.id)).all()


def list_running() -> Sequence[Review]:
    running = (IS_OPEN, ~IS_PAUSED, Review.ends_at > clock.now())
    return db.session.scalars(select(Review).where(*running).order_by(Review.id)).all()


def list_unrecorded_deemings() -> Sequence[int]:
    """Return the ids of the reviews that have run out without the worker having recorded it, by their end.

    Look at each again behind ``lock_review``: an answer given in time may still be on its way into the database.
    """
    deemed = (IS_OPEN, Review.ends_at <= clock.now(), ~IS_PAUSED, Review.deeming_recorded_at.is_(None))
    return db.session.scalars(select(Review.id).where(*deemed).order_by(Review.ends_at, Review.id)).all()


def lines_statement() -> Select[*tuple[Any, ...]]:
    """Select the columns of ReviewLine, for ``read_lines``."""
    return (
        select(Review, Decision.number, Decision.title, Decision.vote_id, Department.name, IS_PAUSED, _REPLY_BY)
        .join(Decision, Decision.id == Review.decision_id)
        .join(Department, Department.id == Review.department_id)
    )
