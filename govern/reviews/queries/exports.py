"""Reviews as an exported decision holds them."""

from collections.abc import Iterable, Sequence
from typing import Any

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import selectinload

from govern.extensions import db
from govern.reviews.models import Letter, Review
from govern.reviews.queries.letters import list_letters
from govern.reviews.queries.reviews import ReviewLine
from govern.reviews.rules.letters import LETTER_PLACE
from govern.services.attachments.queries import list_papers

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
    "told_to",
    "told_by",
    "silence_agrees",
    "extra_days",
    "effective_at",
)
QUESTION_COLUMNS = ("asked_at", "asked_by", "question", "answered_at", "answered_by", "reply")
LETTER_COLUMNS = (
    "id",
    "kind",
    "dated_on",
    "reference",
    "text",
    "ground",
    "at",
    "by",
    "checked_at",
    "checked_by",
    "undo_asked_by",
    "undone_at",
    "undone_by",
)
LATE_COLUMNS = ("at", "by", "answer", "ground", "remark")


def export_reviews(lines: Sequence[ReviewLine]) -> list[dict[str, Any]]:
    """Return these lines as an export has them, with questions and late reactions. A first line has the letters."""
    # This fills ``pauses`` and ``late`` of the reviews that the lines already hold.
    load_with_acts(Review.id.in_([line.id for line in lines]))
    exported = {line.id: _export_review(line) for line in lines}
    letters = [letter for letter in list_letters(*exported) if letter.by_id is not None]
    for letter, values in zip(letters, export_letters(letters), strict=True):
        exported[letter.review_id]["letters"].append(values)
    return list(exported.values())


def export_letters(letters: Sequence[Letter]) -> list[dict[str, Any]]:
    """Return letters as the log and an export have them. A file keeps its fingerprint when it is removed."""
    papers = list_papers(LETTER_PLACE, [letter.id for letter in letters])
    exported = []
    for letter in letters:
        values = _values(letter, LETTER_COLUMNS)
        values["lines"] = [_values(part, ("review_id", "named", "effect")) for part in letter.parts]
        values["files"] = [versions.paper.sha256 for versions in papers.get(letter.id, ())]
        exported.append(values)
    return exported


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
        "letters": [],
        "late": [_values(reaction, LATE_COLUMNS) for reaction in review.late],
    }


def load_with_acts(*which: ColumnElement[bool]) -> Sequence[Review]:
    """Return these reviews by key, with their questions and late reactions as they are now."""
    statement = select(Review).where(*which).options(selectinload(Review.pauses), selectinload(Review.late))
    return db.session.scalars(statement.order_by(Review.id).execution_options(populate_existing=True)).all()


def _values(row: object, names: Iterable[str]) -> dict[str, Any]:
    return {name: getattr(row, name) for name in names}
