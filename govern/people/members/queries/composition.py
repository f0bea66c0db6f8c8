"""How the membership is made up: its minima and the days on which they are met, and the sites inside the territory."""

from collections.abc import Sequence
from datetime import date
from itertools import chain

from sqlalchemy import ColumnElement, Row, exists, func, or_, select

from govern.database import Folded, fetch
from govern.extensions import db
from govern.people.members.models import Category, CompositionMinimum, Licence, Member, Site, StatusChange
from govern.people.members.queries.register import on_the_roll
from govern.people.members.rules.composition import (
    FOREVER,
    ONE_DAY,
    Share,
    Shortfall,
    Span,
    count_on,
    intersect_spans,
    members_on,
    scope_fits,
    shortfall_on,
)
from govern.people.members.rules.status import GONE, ON_THE_ROLL, MemberStatus

BEGINNING = date(1900, 1, 1)
"""The first day of a membership or a licence whose real first day is not known."""


def get_minimum(minimum_id: int) -> CompositionMinimum:
    return fetch(CompositionMinimum, minimum_id)


def list_minima(day: date) -> list[tuple[CompositionMinimum, str, int, Shortfall | None]]:
    """Return each minimum with the name of its category, how many members count on ``day``, and any shortfall."""
    minima = db.session.execute(
        select(CompositionMinimum, Category.name)
        .join(Category, Category.id == CompositionMinimum.category_id)
        .order_by(CompositionMinimum.id)
    ).all()
    if not minima:
        return []
    spans_by_category = _membership_spans()
    licences = _licences()
    # No shortfall is dated before the cluster had its first member.
    first_days = [span.first for span in chain(*spans_by_category.values())]
    begin = max(min(first_days, default=day), BEGINNING)
    lines = []
    for minimum, category_name in minima:
        spans = _counting_spans(minimum, spans_by_category.get(minimum.category_id, []), licences)
        shortfall = shortfall_on(spans, minimum.least, day, begin=begin)
        lines.append((minimum, str(category_name), count_on(spans, day), shortfall))
    return lines


def _counting_spans(minimum: CompositionMinimum, memberships: list[Span], licences: Sequence[Licence]) -> list[Span]:
    """Narrow the memberships of a category to the days with a fitting licence, if the minimum asks for one."""
    if not minimum.scope:
        return memberships
    licensed = []
    for licence in licences:
        if scope_fits(minimum.scope, number=licence.number, licence_scope=licence.scope):
            licensed.append(Span(licence.member_id, licence.valid_from or BEGINNING, licence.valid_to or FOREVER))
    return intersect_spans(memberships, licensed)


def _membership_spans() -> dict[int, list[Span]]:
    """Return, by the id of each category, the spans in which its members belonged to the cluster."""
    changes_by_member: dict[int, list[StatusChange]] = {}
    for change in db.session.scalars(select(StatusChange).order_by(StatusChange.valid_from, StatusChange.id)):
        changes_by_member.setdefault(change.member_id, []).append(change)
    spans_by_category: dict[int, list[Span]] = {}
    rows = db.session.execute(select(Member.id, Member.category_id, Member.status, Member.joined_on, Member.left_on))
    for member_id, category_id, status, joined_on, left_on in rows:
        first_day = joined_on or BEGINNING
        if member_id in changes_by_member:
            spans = _spans_from_changes(member_id, first_day, changes_by_member[member_id])
        else:
            spans = _spans_from_row(member_id, status, first_day, left_on)
        spans_by_category.setdefault(category_id, []).extend(spans)
    return spans_by_category


def _spans_from_row(member_id: int, status: MemberStatus, joined_on: date, left_on: date | None) -> list[Span]:
    """Return the one span, or none, of a member whose status was never changed here, such as an imported one."""
    left_on_known_day = status in GONE and left_on is not None
    if status not in ON_THE_ROLL and not left_on_known_day:
        return []
    last = left_on - ONE_DAY if left_on else FOREVER
    if last < joined_on:
        return []
    return [Span(member_id, joined_on, last)]


def _spans_from_changes(member_id: int, joined_on: date, changes: Sequence[StatusChange]) -> list[Span]:
    """Return the spans in which a member was on the roll, from its changes of status in the order of their days."""
    spans = []
    on_roll_since = joined_on if changes[0].before in ON_THE_ROLL else None
    for change in changes:
        if change.status in ON_THE_ROLL:
            # A suspension or its end does not interrupt the membership.
            on_roll_since = on_roll_since or change.valid_from
        elif on_roll_since is not None:
            last = change.valid_from - ONE_DAY
            if on_roll_since <= last:
                spans.append(Span(member_id, on_roll_since, last))
            on_roll_since = None
    if on_roll_since is not None:
        spans.append(Span(member_id, on_roll_since))
    return spans


def list_minimum_rows() -> Sequence[CompositionMinimum]:
    """Return the minima as they are stored, without counting members, in the order in which they were added."""
    return db.session.scalars(select(CompositionMinimum).order_by(CompositionMinimum.id)).all()


def list_shortfalls(day: date) -> list[tuple[CompositionMinimum, Shortfall]]:
    """Return the minima that are not met on ``day``, each with since when."""
    return [(minimum, short) for minimum, _category, _count, short in list_minima(day) if short is not None]


def _licences() -> Sequence[Licence]:
    return db.session.scalars(select(Licence).order_by(Licence.id)).all()


def list_counting(minimum: CompositionMinimum, day: date) -> Sequence[Row[int, str]]:
    """Return (id, name) of the members that count towards a minimum on ``day``, by name."""
    memberships = _membership_spans().get(minimum.category_id, [])
    member_ids = members_on(_counting_spans(minimum, memberships, _licences()), day)
    return db.session.execute(
        select(Member.id, Member.name).where(Member.id.in_(member_ids)).order_by(Folded(Member.name))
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
    """Return how many of the members of ``day`` have at least one site inside the territory.

    Only those with a site on record are counted. An imported member has none, which does not put it outside.
    """
    has_site = exists().where(Site.member_id == Member.id)
    statement = select(func.count(), func.count().filter(is_inside(day))).select_from(Member)
    statement = statement.where(on_the_roll(day), has_site)
    members, inside = db.session.execute(statement).one()
    return Share(inside=int(inside), members=int(members))
