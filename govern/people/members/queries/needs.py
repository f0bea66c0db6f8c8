"""What the register asks of people: licences that end, applications, minima not met, guests whose time is over."""

from datetime import date, timedelta
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Date,
    Select,
    and_,
    case,
    cast,
    exists,
    literal,
    null,
    or_,
    select,
    tuple_,
    union_all,
)
from sqlalchemy.orm import aliased
from sqlalchemy.types import String

from govern.database import Instant
from govern.kernel.actor import Actor, Capacity
from govern.people.members.models import (
    Application,
    ClassAssignment,
    CompositionAlert,
    CompositionMinimum,
    Licence,
    Member,
)
from govern.people.members.queries.composition import ends_by
from govern.people.members.rules import ON_THE_ROLL
from govern.people.members.rules.rights import WARN_DAYS
from govern.services.cluster.queries import today_here

LOOKS_AHEAD, STAFF_LOOKS_AHEAD = timedelta(days=WARN_DAYS[0]), timedelta(days=WARN_DAYS[1])
"""A member is told of its licence earlier than the secretariat, which sees all of them on a page of their own."""


def pending_items(actor: Actor) -> Select[Any] | None:
    """Kinds "composition", "application", "guest" and "licence"; None when nothing can concern this capacity."""
    today = today_here()
    parts: list[Select[Any]] = []
    if actor.is_staff or actor.capacity in {Capacity.SEAT, Capacity.LIAISON}:
        parts.append(_composition())
    if actor.is_staff:
        parts += [_applications(), _guests(today), _licences(today + STAFF_LOOKS_AHEAD)]
    elif actor.member_id is not None:
        parts.append(_licences(today + LOOKS_AHEAD).where(Member.id == actor.member_id))
    if len(parts) < 2:  # noqa: PLR2004 - a union has two parts
        return parts[0] if parts else None
    together = union_all(*parts).subquery("register_needs")
    return select(together)


def _need(kind: str, key: Any, title: Any, detail: Any, due_on: Any = None) -> Select[Any]:
    return select(
        cast(literal(kind), String).label("kind"),
        key.label("object_id"),
        title.label("title"),
        cast(detail, String).label("detail"),
        cast(null(), Instant).label("due_at"),
        (cast(null(), Date) if due_on is None else due_on).label("due_on"),
    )


def _composition() -> Select[Any]:
    words = cast(CompositionAlert.since, String) + ": " + CompositionMinimum.label
    return (
        _need("composition", CompositionMinimum.id, words, CompositionAlert.cause)
        .join_from(CompositionAlert, CompositionMinimum, CompositionMinimum.id == CompositionAlert.minimum_id)
        .where(CompositionAlert.ended_on.is_(None))
    )


def _applications() -> Select[Any]:
    to_tell = and_(Application.outcome != "", Application.told_on.is_(None))
    to_prepare = and_(Application.outcome == "", Application.vote_id.is_(None))
    to_pass_on = and_(
        Application.appealed_on.is_not(None), Application.appeal_vote_id.is_(None), Application.appeal_outcome == ""
    )
    waiting: ColumnElement[bool] = or_(to_tell, to_prepare, to_pass_on)
    answer_on = case((Application.appealed_on.is_(None), Application.answer_on))  # the assembly has no such day
    return _need("application", Application.id, Application.name, Application.number, answer_on).where(
        waiting, Application.withdrawn_on.is_(None)
    )


def _guests(today: date) -> Select[Any]:
    later = aliased(ClassAssignment)
    follows = tuple_(later.valid_from, later.id) > tuple_(ClassAssignment.valid_from, ClassAssignment.id)
    newer = exists().where(later.member_id == ClassAssignment.member_id, follows)
    return (
        _need("guest", Member.id, Member.name, Member.code, ClassAssignment.until)
        .join_from(ClassAssignment, Member, Member.id == ClassAssignment.member_id)
        .where(ClassAssignment.until <= today + STAFF_LOOKS_AHEAD, Member.status.in_(ON_THE_ROLL), ~newer)
    )


def _licences(until: date) -> Select[Any]:
    return (
        _need("licence", Member.id, Licence.number, Member.name, Licence.valid_to)
        .join_from(Licence, Member, Member.id == Licence.member_id)
        .where(ends_by(until))
    )
