"""The list of members with its filters, orders and saved views."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, SQLColumnExpression, and_, func, or_, select

from govern.database import holds_text
from govern.database.alphabet import alphabetical
from govern.extensions import db
from govern.people.members.models import Category, College, Member, Succession
from govern.people.members.queries.categories import has_colleges
from govern.people.members.queries.contacts import has_invitees
from govern.people.members.queries.former_names import list_formerly_named
from govern.people.members.queries.membership import is_real, status_on
from govern.people.members.rules.status import GONE, JOINING, ON_THE_ROLL, MemberStatus


@dataclass(frozen=True, slots=True)
class MemberFilter:
    """The filter of the list of members. Empty values let everybody through.

    ``gone``: True for former members only, False for present ones only. ``joining``: only applicants and admitted ones.
    ``ids``: only these members. ``on``: show everybody who had joined by that day, and apply ``status`` to that day.
    """

    text: str = ""
    category: str = ""
    college: str = ""
    status: str = ""
    gone: bool | None = None
    joining: bool = False
    ids: frozenset[int] | None = None
    on: date | None = None


EVERYBODY = MemberFilter()
NO_COLLEGE = "none"
"""The filter value for members that have no vote because their category has no college."""
SORTS: dict[str, SQLColumnExpression[Any]] = {
    "name": Member.name,
    "code": Member.code,
    "category": Category.name,
    "joined": Member.joined_on,
    "status": Member.status,
}
Members = Sequence[Row[Member, Category, College | None]]


@dataclass(frozen=True, slots=True)
class ViewCounts:
    """How many members each saved view of the list holds; ``invitees``: whether lists named people to invite."""

    here: int
    no_college: int
    gone: int
    joining: int = 0
    invitees: bool = False


def list_members(
    chosen: MemberFilter = EVERYBODY, *, sort: str = "name", limit: int | None = None, offset: int = 0
) -> Members:
    """Return the members that pass the filter, each with its category and college.

    ``sort``: a key of ``SORTS``, with "-" before it for descending order. An unknown key sorts by name.
    """
    column = SORTS.get(sort.removeprefix("-"), SORTS["name"])
    if column is Member.name or column is Category.name:
        column = alphabetical(column)
    order = column.desc() if sort.startswith("-") else column.asc()
    statement = (
        select(Member, Category, College)
        .select_from(Member)
        .join(Member.category)
        .outerjoin(Category.college)
        .where(*_search_conditions(chosen), *_status_conditions(chosen))
        .order_by(order, Member.id)
    )
    return db.session.execute(statement.limit(limit).offset(offset)).all()


def list_merged_ids() -> set[int]:
    """Return the members that merged into another one. Their status is stored as resigned."""
    return set(db.session.scalars(select(Succession.from_id)))


def _search_conditions(chosen: MemberFilter) -> list[ColumnElement[bool]]:
    conditions = []
    if chosen.text:
        was_named = Member.id.in_(list_formerly_named(chosen.text))
        conditions.append(or_(holds_text(chosen.text, Member.name, Member.code), was_named))
    if chosen.category:
        conditions.append(Category.code == chosen.category)
    if chosen.college == NO_COLLEGE:
        conditions.append(College.code.is_(None))
    elif chosen.college:
        conditions.append(College.code == chosen.college)
    if chosen.ids is not None:
        conditions.append(Member.id.in_(chosen.ids))
    return conditions


def _status_conditions(chosen: MemberFilter) -> list[ColumnElement[bool]]:
    # What was entered by mistake is in no view, and is listed only when it is asked for.
    if chosen.status == MemberStatus.MISTAKEN:
        return [~is_real]
    conditions = [is_real]
    if chosen.status:
        status = status_on(chosen.on) if chosen.on else Member.status
        conditions.append(status == chosen.status)
    if chosen.on is not None:
        # The saved views go by today's status, so they do not apply to another day.
        conditions.append(or_(Member.joined_on.is_(None), Member.joined_on <= chosen.on))
    elif chosen.joining:
        conditions.append(Member.status.in_(JOINING))
    elif chosen.gone:
        conditions.append(Member.status.in_(GONE))
    elif chosen.gone is not None:
        conditions.append(Member.status.in_(ON_THE_ROLL))
    return conditions


def count_views() -> ViewCounts:
    """Count the members in each saved view of the list, with one statement."""
    is_here = Member.status.in_(ON_THE_ROLL)
    lacks_college = and_(is_here, Category.college_id.is_(None), has_colleges())
    statement = (
        select(
            func.count().filter(is_here).label("here"),
            func.count().filter(lacks_college).label("no_college"),
            func.count().filter(Member.status.in_(GONE), is_real).label("gone"),
            func.count().filter(Member.status.in_(JOINING)).label("joining"),
            has_invitees().label("invitees"),
        )
        .select_from(Member)
        .join(Member.category)
    )
    return ViewCounts(**db.session.execute(statement).one()._asdict())
