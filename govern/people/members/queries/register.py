"""Read single members, and the roll: who belongs to the cluster on a day, and with which rights."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, and_, or_, select
from sqlalchemy.orm import aliased, joinedload

from govern.database import fetch
from govern.database.alphabet import alphabetical
from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.people.members.models import Category, College, Member, MembershipClass, Site, Succession
from govern.people.members.queries.categories import has_colleges
from govern.people.members.queries.membership import (
    category_on,
    class_on,
    is_real,
    recorded_status,
    restricted_on,
    status_on,
)
from govern.people.members.rules.import_plan import last_code
from govern.people.members.rules.status import GONE, ON_THE_ROLL
from govern.people.members.rules.voting_rights import FULL, Rights, RollMember, why_no_vote
from govern.services.cluster.queries import today_here

member_card = (
    select(
        Member.id.label("id"),
        Member.code.label("code"),
        Member.name.label("name"),
        Member.joined_on.label("joined_on"),
        is_real.label("is_real"),
        Category.code.label("category_code"),
        Category.name.label("category_name"),
    )
    .join(Member.category)
    .subquery("member_card")
)
"""What lists of other areas show of a member, to be joined on ``member_card.c.id``."""


def get_member(member_id: int) -> Member:
    return fetch(Member, member_id)


def list_names(*, with_mistaken: bool = False) -> Sequence[Any]:
    """Return (id, code, name) of every member by name, for fields that accept any of the three."""
    statement = select(Member.id, Member.code, Member.name).order_by(alphabetical(Member.name), Member.code)
    if not with_mistaken:
        statement = statement.where(is_real)
    return db.session.execute(statement).all()


def on_the_roll(day: date) -> ColumnElement[bool]:
    """Condition: the member belonged to the cluster on ``day``, whether active or suspended."""
    has_joined = or_(Member.joined_on.is_(None), Member.joined_on <= day)
    recorded = recorded_status(day)
    # A member whose status was never changed here, such as an imported one, has only the days in its own row.
    still_here = and_(Member.status.in_(ON_THE_ROLL), or_(Member.left_on.is_(None), Member.left_on > day))
    left_later = and_(Member.status.in_(GONE), Member.left_on > day)
    by_own_row = and_(recorded.is_(None), or_(still_here, left_later))
    return and_(has_joined, or_(recorded.in_(ON_THE_ROLL), by_own_row))


@dataclass(frozen=True, slots=True)
class Card:
    """A member as its page shows it today. ``successor``: (id, name) of the member into which it was merged."""

    member: Member
    category: Category
    college: College | None
    rights: Rights = FULL
    successor: tuple[int, str] | None = None

    @property
    def no_vote(self) -> str:
        """Say why its membership gives it no vote today; "" when it does. Unpaid dues are not considered."""
        on_roll = RollMember(
            id=self.member.id,
            code=self.member.code,
            name=self.member.name,
            category_code=self.category.code,
            category_name=self.category.name,
            college_code=self.college.code if self.college else None,
            status=self.member.status,
            needs_mandate=self.member.needs_mandate,
            public_body=self.member.public_body,
            rights=self.rights,
        )
        return why_no_vote(on_roll)


def get_card(member_id: int) -> Card:
    """Return the member with its category, college, rights of today and successor; or raise NotFoundError."""
    today = today_here()
    successor = aliased(Member)
    statement = (
        select(
            Member,
            Category,
            College,
            *_rights_columns(today),
            successor.id.label("successor_id"),
            successor.name.label("successor_name"),
        )
        .join(Member.category)
        .outerjoin(Category.college)
        .outerjoin(MembershipClass, MembershipClass.id == class_on(today))
        .outerjoin(Succession, and_(Succession.from_id == Member.id, Succession.on <= today))
        .outerjoin(successor, successor.id == Succession.to_id)
        .where(Member.id == member_id)
    )
    row = db.session.execute(statement).first()
    if row is None:
        raise NotFoundError
    merged_into = None
    if row.successor_id is not None:
        merged_into = (row.successor_id, row.successor_name)
    rights = _rights(row.class_name, row.class_votes, row.restricted, row.in_colleges)
    return Card(member=row.Member, category=row.Category, college=row.College, rights=rights, successor=merged_into)


def list_roll(on: date, among: Collection[int] | None = None) -> Sequence[RollMember]:
    """Return the members that belong to the cluster on a day, with that day's rights, by code.

    ``among``: only those with these ids.
    """
    statement = (
        select(
            Member.id,
            Member.code,
            Member.name,
            Category.code,
            Category.name,
            College.code,
            status_on(on),
            Member.needs_mandate,
            Member.public_body,
            *_rights_columns(on),
        )
        .join_from(Member, Category, Category.id == category_on(on))
        .outerjoin(Category.college)
        .outerjoin(MembershipClass, MembershipClass.id == class_on(on))
        .where(on_the_roll(on))
        .order_by(Member.code)
    )
    if among is not None:
        statement = statement.where(Member.id.in_(among))
    roll = []
    fields: list[Any]
    # The columns are in the order of the fields of RollMember. A roll has thousands of rows, and names cost time.
    for *fields, class_name, class_votes, restricted, in_colleges in db.session.execute(statement):
        fields.append(_rights(class_name, class_votes, restricted, in_colleges))
        roll.append(RollMember(*fields))
    return roll


def _rights_columns(day: date) -> tuple[Any, ...]:
    """Return the columns that ``_rights`` reads, for a statement that has joined the member's class on ``day``."""
    return (
        MembershipClass.name.label("class_name"),
        MembershipClass.votes.label("class_votes"),
        restricted_on(day).label("restricted"),
        has_colleges().label("in_colleges"),
    )


def _rights(class_name: str | None, class_votes: bool | None, restricted: str | None, in_colleges: Any) -> Rights:  # noqa: FBT001
    votes = class_votes is not False  # None: the member has no class, and so every right
    return Rights(name=class_name or "", votes=votes, restricted=restricted or "", in_colleges=bool(in_colleges))


def next_code() -> str:
    """Return the code for one more member: M025 if the highest code of that form is M024."""
    last, width = last_code(db.session.scalars(select(Member.code)))
    return f"M{last + 1:0{width}}"


def get_site(site_id: int) -> Site:
    return fetch(Site, site_id)


def list_public(day: date) -> Sequence[Row[Member, str]]:
    """Return (member, name of its class) of those on the roll of ``day`` by name, with their category and sites."""
    statement = (
        select(Member, MembershipClass.name)
        .outerjoin(MembershipClass, MembershipClass.id == class_on(day))
        .options(joinedload(Member.category), joinedload(Member.sites))
        .where(on_the_roll(day))
    )
    return db.session.execute(statement.order_by(alphabetical(Member.name), Member.id)).unique().all()
