"""How the membership is made up, and what the register has pending."""

from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    and_,
    case,
    cast,
    exists,
    func,
    or_,
    select,
    tuple_,
    union_all,
)
from sqlalchemy.orm import aliased
from sqlalchemy.types import String

from govern.database import Folded, fetch
from govern.extensions import db
from govern.kernel.actor import Actor, Capacity
from govern.pending import select_item
from govern.people.members.models import (
    Application,
    Category,
    ClassAssignment,
    CompositionAlert,
    CompositionMinimum,
    Licence,
    LicenceRenewal,
    Member,
    Site,
    StatusChange,
)
from govern.people.members.queries.register import on_the_roll
from govern.people.members.rules import GONE, ON_THE_ROLL, SOON, WARN_DAYS, MemberStatus
from govern.people.members.rules.admission import (
    FOREVER,
    ONE_DAY,
    Share,
    Shortfall,
    Span,
    both,
    count_on,
    scope_fits,
    shortfall_on,
)
from govern.services.cluster.queries import today_here

# --- How the membership is made up: minima and the days they are met, sites inside the territory, expiring licences.

BEGINNING = date(1900, 1, 1)


def get_minimum(minimum_id: int) -> CompositionMinimum:
    """The minimum, or NotFoundError."""
    return fetch(CompositionMinimum, minimum_id)


def list_minima(day: date) -> list[tuple[CompositionMinimum, str, int, Shortfall | None]]:
    """Each minimum with the name of its category, how many count on ``day``, and the shortfall."""
    minima = db.session.execute(
        select(CompositionMinimum, Category.name)
        .join(Category, Category.id == CompositionMinimum.category_id)
        .order_by(CompositionMinimum.id)
    ).all()
    if not minima:
        return []
    members, licences = _membership(), _licences()
    begin = min((span.first for spans in members.values() for span in spans), default=day)
    lines = []
    for minimum, category in minima:
        spans = _counting(minimum, members.get(minimum.category_id, []), licences)
        short = shortfall_on(spans, minimum.least, day, begin=max(begin, BEGINNING))
        lines.append((minimum, str(category), count_on(spans, day), short))
    return lines


def list_asked() -> Sequence[CompositionMinimum]:
    """The minima alone, in the order in which they were added."""
    return db.session.scalars(select(CompositionMinimum).order_by(CompositionMinimum.id)).all()


def list_shortfalls(day: date) -> list[tuple[CompositionMinimum, Shortfall]]:
    """The minima that are not met on ``day``, and since when."""
    return [(minimum, short) for minimum, _category, _count, short in list_minima(day) if short is not None]


def _counting(minimum: CompositionMinimum, spans: list[Span], licences: Sequence[Licence]) -> list[Span]:
    if not minimum.scope:
        return spans
    fitting = [
        Span(licence.member_id, licence.valid_from or BEGINNING, licence.valid_to or FOREVER)
        for licence in licences
        if scope_fits(minimum.scope, number=licence.number, licence_scope=licence.scope)
    ]
    return both(spans, fitting)


def _licences() -> Sequence[Licence]:
    return db.session.scalars(select(Licence).order_by(Licence.id)).all()


def _membership() -> dict[int, list[Span]]:
    """Category -> the days on which each of its members belonged to the cluster, out of days and recorded changes."""
    changes: dict[int, list[StatusChange]] = {}
    for change in db.session.scalars(select(StatusChange).order_by(StatusChange.valid_from, StatusChange.id)):
        changes.setdefault(change.member_id, []).append(change)
    found: dict[int, list[Span]] = {}
    rows = db.session.execute(select(Member.id, Member.category_id, Member.status, Member.joined_on, Member.left_on))
    for key, category, status, joined, left in rows:
        spans = _spans(key, status, joined or BEGINNING, left, changes.get(key, []))
        found.setdefault(category, []).extend(spans)
    return found


def _spans(
    key: int, status: MemberStatus, joined: date, left: date | None, changes: Sequence[StatusChange]
) -> list[Span]:
    if not changes:
        here = status in ON_THE_ROLL or (status in GONE and left is not None)
        last = left - ONE_DAY if left else FOREVER
        return [Span(key, joined, last)] if here and joined <= last else []
    spans, since = [], joined if changes[0].before in ON_THE_ROLL else None
    for change in changes:
        if change.status in ON_THE_ROLL:
            since = since or change.valid_from
        elif since is not None:
            last = change.valid_from - ONE_DAY
            spans += [Span(key, since, last)] if since <= last else []
            since = None
    return spans + ([Span(key, since)] if since is not None else [])


def list_counting(minimum: CompositionMinimum, day: date) -> Sequence[Row[int, str]]:
    """(key, name) of the members that count for a minimum on ``day``, by name."""
    spans = _counting(minimum, _membership().get(minimum.category_id, []), _licences())
    found = {span.who for span in spans if span.first <= day <= span.last}
    return db.session.execute(
        select(Member.id, Member.name).where(Member.id.in_(found)).order_by(Folded(Member.name))
    ).all()


def is_inside(day: date) -> ColumnElement[bool]:
    """Condition: the member has at least one site inside the territory on ``day``."""
    return exists().where(
        Site.member_id == Member.id,
        Site.inside_territory.is_(True),
        or_(Site.valid_from.is_(None), Site.valid_from <= day),
        or_(Site.valid_to.is_(None), Site.valid_to >= day),
    )


def share_inside(day: date) -> Share:
    """Members of ``day`` with at least one site inside the territory, of all members."""
    row = db.session.execute(
        select(func.count(), func.count().filter(is_inside(day))).select_from(Member).where(on_the_roll(day))
    ).one()
    return Share(int(row[1]), int(row[0]))


def ends_by(day: date) -> ColumnElement[bool]:
    """Condition: the licence of a member ends by ``day``, and another one is awaited."""
    renewed = exists().where(LicenceRenewal.renews_id == Licence.id)
    return and_(Licence.valid_to <= day, ~renewed, Licence.not_renewed == "", Member.status.in_(ON_THE_ROLL))


def list_expiring(day: date) -> Sequence[Row[Licence, Member]]:
    """Licences that end within the time of warning, or have ended without renewal, the earliest end first."""
    ending = select(Licence, Member).join(Member, Member.id == Licence.member_id)
    ending = ending.where(ends_by(day + timedelta(days=SOON)))
    return db.session.execute(ending.order_by(Licence.valid_to, Licence.id)).all()


# --- What the register asks of people: licences that end, applications, minima not met, guests whose time is over.

LOOKS_AHEAD, STAFF_LOOKS_AHEAD = timedelta(days=WARN_DAYS[0]), timedelta(days=WARN_DAYS[1])
"""A member is told of its licence earlier than the secretariat, which sees all of them on a page of their own."""


def pending_items(actor: Actor) -> Select[Any] | None:
    """Kinds "composition", "application", "guest" and "licence"; None when nothing can concern this capacity."""
    today = today_here()
    parts: list[Select[Any]] = []
    if actor.is_staff or actor.capacity in {Capacity.SEAT, Capacity.LIAISON}:
        parts.append(_composition())
    if actor.is_staff:
        parts += [_applications(), _guests(today), _ending_licences(today + STAFF_LOOKS_AHEAD)]
    elif actor.member_id is not None:
        parts.append(_ending_licences(today + LOOKS_AHEAD).where(Member.id == actor.member_id))
    if len(parts) < 2:  # noqa: PLR2004 - a union has two parts
        return parts[0] if parts else None
    together = union_all(*parts).subquery("register_needs")
    return select(together)


def _composition() -> Select[Any]:
    words = cast(CompositionAlert.since, String) + ": " + CompositionMinimum.label
    return (
        select_item("composition", CompositionMinimum.id, words, CompositionAlert.cause)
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
    return select_item("application", Application.id, Application.name, Application.number, due_on=answer_on).where(
        waiting, Application.withdrawn_on.is_(None)
    )


def _guests(today: date) -> Select[Any]:
    later = aliased(ClassAssignment)
    follows = tuple_(later.valid_from, later.id) > tuple_(ClassAssignment.valid_from, ClassAssignment.id)
    newer = exists().where(later.member_id == ClassAssignment.member_id, follows)
    return (
        select_item("guest", Member.id, Member.name, Member.code, due_on=ClassAssignment.until)
        .join_from(ClassAssignment, Member, Member.id == ClassAssignment.member_id)
        .where(ClassAssignment.until <= today + STAFF_LOOKS_AHEAD, Member.status.in_(ON_THE_ROLL), ~newer)
    )


def _ending_licences(until: date) -> Select[Any]:
    return (
        select_item("licence", Member.id, Licence.number, Member.name, due_on=Licence.valid_to)
        .join_from(Licence, Member, Member.id == Licence.member_id)
        .where(ends_by(until))
    )
