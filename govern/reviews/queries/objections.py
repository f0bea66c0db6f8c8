"""Objections that a new vote takes up again."""

from collections.abc import Sequence
from typing import Any, Protocol

from sqlalchemy import Select, and_, or_

from govern.extensions import db
from govern.reviews.models import Review
from govern.reviews.queries import ReviewLine, lines_statement, read_lines
from govern.reviews.rules import Answer
from govern.votes.models import Decision
from govern.votes.queries import text_of, votes_taken_up
from govern.votes.rules import SubjectDraft

BUDGET_LINE = "budget_line"


class Subject(Protocol):
    """A line, or a standard, whose code may change with its edition."""

    @property
    def kind(self) -> str:
        """Budget line, standard, ..."""

    @property
    def code(self) -> str:
        """Short name within the decision."""


def list_taken_up(motion_id: int, subjects: Sequence[Subject]) -> list[ReviewLine]:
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
    statement: Select[*tuple[Any, ...]], motion_id: int, subjects: Sequence[Subject]
) -> Select[*tuple[Any, ...]]:
    whole = {each.kind for each in subjects if each.kind != BUDGET_LINE}
    codes = {each.code for each in subjects if each.kind == BUDGET_LINE}
    line = and_(Review.subject_kind == BUDGET_LINE, Review.subject_code.in_(codes))
    return statement.where(
        or_(Review.subject_kind.in_(whole), line),
        Review.answer == Answer.OBJECTED,
        Decision.vote_id.in_(votes_taken_up(motion_id)),
    ).order_by(Review.id.desc())
