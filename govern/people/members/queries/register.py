"""Reads of the register of members."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, and_, func, or_, select
from sqlalchemy.orm import InstrumentedAttribute, aliased

from govern.database import fetch
from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.people.members.models import (
    Category,
    College,
    Member,
    MembershipClass,
    Succession,
)
from govern.people.members.queries.contacts import has_invitees
from govern.people.members.queries.membership import class_on, recorded_status, restricted_on, status_on
from govern.people.members.rules import GONE, JOINING, ON_THE_ROLL, RollMember
from govern.people.members.rules.intake import last_code
from govern.people.members.rules.rights import FULL, Rights
from govern.services.cluster.queries import today_here

member_card = (
    select(
        Member.id.label("id"),
        Member.code.label("code"),
        Member.name.label("name"),
        Member.joined_on.label("joined_on"),
        Category.code.label("category_code"),
        Category.name.label("category_name"),
    )
    .join(Category, Category.id == Member.category_id)
    .subquery("member_card")
)
"""What lists of other areas show of a member, to be joined on ``member_card.c.id``."""


@dataclass(frozen=True, slots=True)
class MemberFilter:
    """What the list of members is cut down to; empty values do not filter.

    ``gone``: only those who left, or only those who did not; ``joining``: applicants and those admitted; ``ids``: only
    these members; ``on``: the day ``status`` is asked for, with everybody who had joined by then.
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
SORTS: dict[str, InstrumentedAttribute[Any]] = {
    "name": Member.name,
    "code": Member.code,
    "category": Category.name,
    "joined": Member.joined_on,
    "status": Member.status,
}
Members = Sequence[Row[Member, Category, College | None]]


def get_member(member_id: int) -> Member:
    """The member, or NotFoundError."""
    return fetch(Member, member_id)


def list_names() -> Sequence[Any]:
    """(id, code, name) of every member by name, for fields that take any of these."""
    return db.session.execute(select(Member.id, Member.code, Member.name).order_by(Member.name, Member.code)).all()


def get_college(code: str) -> College:
    """The college with this code, or NotFoundError."""
    found = db.session.scalar(select(College).where(College.code == code))
    if found is None:
        raise NotFoundError
    return found


def get_category(code: str) -> Category:
    """The category with this code, or NotFoundError."""
    found = db.session.scalar(select(Category).where(Category.code == code))
    if found is None:
        raise NotFoundError
    return found


def has_colleges() -> ColumnElement[bool]:
    """Whether the cluster votes in colleges at all."""
    return select(College.id).exists()


def list_colleges() -> Sequence[College]:
    """All colleges by code."""
    return db.session.scalars(select(College).order_by(College.code)).all()


def list_categories() -> Sequence[Category]:
    """All categories by name."""
    return db.session.scalars(select(Category).order_by(Category.name, Category.id)).all()


def on_the_roll(day: date) -> ColumnElement[bool]:
    """Condition: the member belonged to the cluster on ``day``, as far as status and dates say."""
    joined = or_(Member.joined_on.is_(None), Member.joined_on <= day)
    still_here = and_(Member.status.in_(ON_THE_ROLL), or_(Member.left_on.is_(None), Member.left_on > day))
    left_later = and_(Member.status.in_(GONE), Member.left_on > day)
    recorded = recorded_status(day)
    return and_(joined, or_(recorded.in_(ON_THE_ROLL), and_(recorded.is_(None), or_(still_here, left_later))))


@dataclass(frozen=True, slots=True)
class Card:
    """A member with its category and college, as its page and its forms need them."""

    member: Member
    category: Category
    college: College | None
    rights: Rights = FULL
    successor: tuple[int, str] | None = None


@dataclass(frozen=True, slots=True)
class ViewCounts:
    """How many members each saved view of the list holds; ``invitees``: whether lists named people to invite."""

    here: int
    no_college: int
    gone: int
    joining: int = 0
    invitees: bool = False


def get_card(member_id: int) -> Card:
    """The member with category, college, today's rights and its successor, or NotFoundError. Two statements at most."""
    today, heir = today_here(), aliased(Member)
    found = db.session.execute(
        select(
            Member,
            Category,
            College,
            MembershipClass.name,
            MembershipClass.votes,
            restricted_on(today),
            has_colleges(),
            heir.id,
            heir.name,
        )
        .join(Category, Category.id == Member.category_id)
        .outerjoin(College, College.id == Category.college_id)
        .outerjoin(MembershipClass, MembershipClass.id == class_on(today))
        .outerjoin(Succession, and_(Succession.from_id == Member.id, Succession.on <= today))
        .outerjoin(heir, heir.id == Succession.to_id)
        .where(Member.id == member_id)
    ).first()
    if found is None:
        raise NotFoundError
    member, category, college, *rights, heir_id, heir_name = tuple[Any, ...](found)
    successor = (heir_id, heir_name) if heir_id is not None else None
    return Card(member, category, college, _rights(*rights), successor)


def list_roll(on: date) -> Sequence[RollMember]:
    """Members that belong to the cluster on ``on`` with their status and rights of that day, by code."""
    rows = db.session.execute(
        select(
            Member.id,
            Member.code,
            Member.name,
            Category.code,
            Category.name,
            College.code,
            College.name,
            status_on(on),
            Member.needs_mandate,
            Member.public_body,
            MembershipClass.name,
            MembershipClass.votes,
            restricted_on(on),
            has_colleges(),
        )
        .join(Category, Category.id == Member.category_id)
        .outerjoin(College, College.id == Category.college_id)
        .outerjoin(MembershipClass, MembershipClass.id == class_on(on))
        .where(on_the_roll(on))
        .order_by(Member.code)
    )
    return [_roll_member(*row) for row in map(tuple[Any, ...], rows)]


def _roll_member(*columns: Any) -> RollMember:
    values = [*columns[:-4], _rights(*columns[-4:])]
    return RollMember(*values)


def _rights(name: str | None, votes: Any, restricted: str | None, in_colleges: Any) -> Rights:
    return Rights(name or "", votes is not False, restricted or "", bool(in_colleges))


def list_members(
    chosen: MemberFilter = EVERYBODY, *, sort: str = "name", limit: int | None = None, offset: int = 0
) -> Members:
    """Members with their category and college, cut down by ``chosen``; ``sort``: a key of ``SORTS``, "-" before it
    for descending order."""
    column = SORTS.get(sort.removeprefix("-"), Member.name)
    order = column.desc() if sort.startswith("-") else column.asc()
    statement = _narrowed(select(Member, Category, College), chosen).order_by(order, Member.id)
    rows: Members = db.session.execute(statement.limit(limit).offset(offset)).all()
    return rows


def count_by_category() -> dict[int, int]:
    """Members of each category that has any."""
    rows = db.session.execute(select(Member.category_id, func.count()).group_by(Member.category_id))
    return {row[0]: row[1] for row in rows}


def _narrowed(statement: Any, chosen: MemberFilter) -> Any:
    statement = (
        statement.select_from(Member)
        .join(Category, Category.id == Member.category_id)
        .outerjoin(College, College.id == Category.college_id)
    )
    if chosen.text:
        like = f"%{_escaped(chosen.text)}%"
        statement = statement.where(or_(Member.name.ilike(like, escape="/"), Member.code.ilike(like, escape="/")))
    if chosen.category:
        statement = statement.where(Category.code == chosen.category)
    if chosen.college:
        statement = statement.where(
            College.code.is_(None) if chosen.college == NO_COLLEGE else College.code == chosen.college
        )
    if chosen.ids is not None:
        statement = statement.where(Member.id.in_(chosen.ids))
    return _of_status(statement, chosen)


def _of_status(statement: Any, chosen: MemberFilter) -> Any:
    if chosen.status:
        statement = statement.where((status_on(chosen.on) if chosen.on else Member.status) == chosen.status)
    if chosen.on is not None:
        return statement.where(or_(Member.joined_on.is_(None), Member.joined_on <= chosen.on))
    if chosen.joining:
        return statement.where(Member.status.in_(JOINING))
    if chosen.gone is not None:
        return statement.where(Member.status.in_(GONE if chosen.gone else ON_THE_ROLL))
    return statement


def _escaped(text: str) -> str:
    return text.replace("/", "//").replace("%", "/%").replace("_", "/_")


def count_views() -> ViewCounts:
    """How many members belong here, how many of them have no college and so no vote, how many left or are joining."""
    here, gone, joining = (Member.status.in_(kind) for kind in (ON_THE_ROLL, GONE, JOINING))
    row = db.session.execute(
        select(
            func.count().filter(here),
            func.count().filter(and_(here, Category.college_id.is_(None), has_colleges())),
            func.count().filter(gone),
            func.count().filter(joining),
            has_invitees(),
        )
        .select_from(Member)
        .join(Category, Category.id == Member.category_id)
    ).one()
    here, loose, gone, joining, invitees = tuple[Any, ...](row)
    return ViewCounts(here, loose, gone, joining, bool(invitees))


def get_category_by_id(category_id: int) -> Category:
    """The category, or NotFoundError."""
    return fetch(Category, category_id)


def get_college_by_id(college_id: int) -> College:
    """The college, or NotFoundError."""
    return fetch(College, college_id)


def next_code() -> str:
    """The code for one more member: the highest number of codes like M024, plus one."""
    last, width = last_code(db.session.scalars(select(Member.code)))
    return f"M{last + 1:0{width}}"
