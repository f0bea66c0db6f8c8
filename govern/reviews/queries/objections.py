"""Objections that a new vote takes up again."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Select, and_, or_

from govern.extensions import db
from govern.reviews.models import Review
from govern.reviews.queries.reviews import ReviewLine, lines_statement, read_lines
from govern.reviews.rules.clock import Answer
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.motions import text_of, votes_taken_up
from govern.voting.votes.rules.subjects import SubjectDraft

BUDGET_LINE = "budget_line"


def list_taken_up(motion_id: int, subjects: Sequence[SubjectDraft]) -> list[ReviewLine]:
    """Return the objections to these subjects in the decisions that the motion takes up again, newest first."""
    if not subjects:
        return []
    return read_lines(_only_taken_up(lines_statement(), motion_id, subjects))


def find_earlier(motion_id: int, line: ReviewLine) -> tuple[ReviewLine, str] | None:
    """Return the same department's last objection to this subject that the motion takes up, with the text of then."""
    subject = SubjectDraft(line.review.subject_kind, line.review.subject_code, "")
    with_text = lines_statement().add_columns(text_of(Decision.vote_id))
    statement = _only_taken_up(with_text, motion_id, [subject]).where(Review.department_id == line.review.department_id)
    row = db.session.execute(statement.limit(1)).one_or_none()
    if row is None:
        return None
    *columns, text = row
    return ReviewLine(*columns), text


def _only_taken_up(
    statement: Select[*tuple[Any, ...]], motion_id: int, subjects: Sequence[SubjectDraft]
) -> Select[*tuple[Any, ...]]:
    """Narrow a statement to the objections to these subjects that the motion takes up again, newest first."""
    # A budget has many lines, so a line is matched by its code. Any other subject is matched by its kind alone.
    kinds = {subject.kind for subject in subjects if subject.kind != BUDGET_LINE}
    line_codes = {subject.code for subject in subjects if subject.kind == BUDGET_LINE}
    is_same_line = and_(Review.subject_kind == BUDGET_LINE, Review.subject_code.in_(line_codes))
    return statement.where(
        or_(Review.subject_kind.in_(kinds), is_same_line),
        Review.answer == Answer.OBJECTED,
        Decision.vote_id.in_(votes_taken_up(motion_id)),
    ).order_by(Review.id.desc())
