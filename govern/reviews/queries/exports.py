"""Reviews as an exported decision holds them."""

from collections.abc import Iterable, Sequence
from typing import Any

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import selectinload

from govern.extensions import db
from govern.reviews.models import Review
from govern.reviews.queries.reviews import ReviewLine

EXPORTED_COLUMNS = (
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
QUESTION_COLUMNS = ("asked_at", "asked_by", "question", "answered_at", "answered_by", "reply")
LATE_COLUMNS = ("at", "by", "answer", "ground", "remark")


def export_reviews(lines: Sequence[ReviewLine]) -> list[dict[str, Any]]:
    """Return these reviews as an export has them, each with its questions and late reactions."""
    # This fills ``pauses`` and ``late`` of the reviews that the lines already hold.
    load_with_acts(Review.id.in_([line.id for line in lines]))
    return [_export_review(line) for line in lines]


def _export_review(line: ReviewLine) -> dict[str, Any]:
    review = line.review
    return {
        **_values(review, EXPORTED_COLUMNS),
        "decision": line.number,
        "department": line.department,
        "kind": review.subject_kind,
        "subject": review.subject_code,
        "title": review.subject_title,
        "state": line.state,
        "questions": [_values(pause, QUESTION_COLUMNS) for pause in review.pauses],
        "late": [_values(reaction, LATE_COLUMNS) for reaction in review.late],
    }


def load_with_acts(*which: ColumnElement[bool]) -> Sequence[Review]:
    """Return these reviews by key, with their questions and late reactions as they are now."""
    statement = select(Review).where(*which).options(selectinload(Review.pauses), selectinload(Review.late))
    return db.session.scalars(statement.order_by(Review.id).execution_options(populate_existing=True)).all()


def _values(row: object, names: Iterable[str]) -> dict[str, Any]:
    return {name: getattr(row, name) for name in names}
