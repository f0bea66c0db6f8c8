"""What waits on home: clocks for liaisons; for the secretariat questions, and clocks that nobody can answer."""

from typing import Any

from sqlalchemy import Date, Select, String, cast, literal, null, select, union_all

from govern.cluster.models import Department
from govern.database import Instant, at_this_instant
from govern.kernel.actor import Actor
from govern.reviews import rules
from govern.reviews.models import Review, ReviewPause
from govern.reviews.queries import IS_OPEN, IS_PAUSED
from govern.reviews.queries.deputies import is_kept_out, nobody_answers
from govern.votes.models import Decision


def needs_you(actor: Actor) -> Select[*tuple[Any, ...]] | None:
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
    columns: list[Any] = [
        cast(literal(kind), String).label("kind"),
        Review.id.label("object_id"),
        Review.subject_title.label("title"),
        (Decision.number + " · " + Department.name).label("detail"),
        (cast(null(), Instant) if due_at is None else due_at).label("due_at"),
        (cast(null(), Date) if due_on is None else due_on).label("due_on"),
    ]
    return (
        select(*columns)
        .select_from(Review)
        .join(Decision, Decision.id == Review.decision_id)
        .join(Department, Department.id == Review.department_id)
    )
