"""Reviews as an export holds them, and as the audit log does."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from json import loads
from typing import Any

from sqlalchemy import select

from govern.audit.queries.payloads import read_payloads
from govern.extensions import db
from govern.kernel.canonical import canonical_text
from govern.kernel.findings import Finding
from govern.reviews.models import LateReaction, Review, ReviewPause
from govern.reviews.queries import ReviewLine, lines_statement, read_lines
from govern.reviews.rules.record import ACTIONS, Entry, differences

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
    keys = [line.id for line in lines]
    pauses, late = _by_review(ReviewPause, keys), _by_review(LateReaction, keys)
    return [
        _values(line.review, KEPT)
        | {
            "decision": line.number,
            "department": line.department,
            "kind": line.review.subject_kind,
            "subject": line.review.subject_code,
            "title": line.review.subject_title,
            "state": line.state,
            "questions": [_values(pause, ASKED) for pause in pauses[line.id]],
            "late": [_values(reaction, LATE) for reaction in late[line.id]],
        }
        for line in lines
    ]


def _by_review(
    model: type[ReviewPause] | type[LateReaction], keys: Collection[int]
) -> Mapping[int, list[ReviewPause | LateReaction]]:
    found: defaultdict[int, list[ReviewPause | LateReaction]] = defaultdict(list)
    rows: Iterable[ReviewPause | LateReaction] = db.session.scalars(
        select(model).where(model.review_id.in_(keys)).order_by(model.id)
    )
    for row in rows:
        found[row.review_id].append(row)
    return found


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
