"""Reads of the register of members."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, SQLColumnExpression, Subquery, and_, exists, func, or_, select
from sqlalchemy.orm import aliased, contains_eager, joinedload

from govern.database import Folded, fetch, holds_text
from govern.extensions import db
from govern.kernel.actor import Role
from govern.kernel.errors import NotFoundError
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import stands_on
from govern.people.accounts.rules import Awaits
from govern.people.members.models import (
    Category,
    College,
    Contact,
    ImportRun,
    Licence,
    LicenceRenewal,
    Member,
    MembershipClass,
    Site,
    Succession,
)
from govern.people.members.queries.membership import class_on, recorded_status, restricted_on, status_on
from govern.people.members.rules import FULL, GONE, JOINING, ON_THE_ROLL, Rights, RollMember, why_no_vote
from govern.people.members.rules.importing import last_code
from govern.people.members.rules.persons import Person, not_known
from govern.services.cluster.queries import today_here

# --- Whom lists of members named, and who of them is still to be invited.


@dataclass(frozen=True, slots=True)
class Invitee:
    """Somebody to invite; ``delegate``: who has the member's vote already, which it was named for."""

    id: int
    person: Person
    member_id: int
    member: str
    code: str
    file: str
    delegate: str = ""


def get_contact(contact_id: int) -> Contact:
    """The person, or NotFoundError."""
    return fetch(Contact, contact_id)


def list_contacts(member_id: int) -> Sequence[Contact]:
    """Whom lists named for a member and nobody has invited yet."""
    return db.session.scalars(select(Contact).where(Contact.member_id == member_id).order_by(Contact.id)).all()


def known_people() -> Mapping[int, Sequence[Person]]:
    """Member -> who acts or ever acted for it, and whom lists named."""
    found: dict[int, list[Person]] = defaultdict(list)
    posts = select(Appointment.member_id, User.name, User.email, User.phone, Appointment.role)
    posts = posts.join(Appointment.user).where(Appointment.member_id.is_not(None))
    named = select(Contact.member_id, Contact.name, Contact.email, Contact.phone, Contact.role)
    for row in db.session.execute(posts.union_all(named)):
        member_id, *person = tuple[Any, ...](row)
        found[member_id].append(Person(*person))
    return found


def list_invitees(on: date) -> list[Invitee]:
    """Everybody whom lists named for a role and nobody appointed to it, by code of the member.

    The first contact person is the delegate of a member for which nobody else votes.
    """
    statement = (
        select(Contact)
        .join(Contact.member)
        .options(contains_eager(Contact.member), joinedload(Contact.run).load_only(ImportRun.file_name))
        .where(Member.status.not_in(GONE), Contact.name != "")
    )
    rows = db.session.scalars(statement.order_by(Member.code, Contact.id)).all()
    held, delegates = _holders(on) if rows else ({}, {})
    voted_for = {*delegates, *(row.member_id for row in rows if row.role is Role.DELEGATE)}
    found = []
    for one in rows:
        role = one.role
        if role is None and one.member_id not in voted_for:
            role = Role.DELEGATE
            voted_for.add(one.member_id)
        person = Person(one.name, one.email, one.phone, role)
        if role is not None and not_known([person], held.get(one.member_id, ())):
            delegate = delegates.get(one.member_id, "") if role is Role.DELEGATE else ""
            found.append(
                Invitee(one.id, person, one.member_id, one.member.name, one.member.code, one.run.file_name, delegate)
            )
    return found


def has_invitees() -> ColumnElement[bool]:
    """Condition: lists named people who can be invited, for a statement that asks other things too."""
    delegate = and_(Appointment.role == Role.DELEGATE, Appointment.ended_at.is_(None))
    has_delegate = exists().where(Appointment.member_id == Contact.member_id, delegate)
    return exists().where(Contact.name != "", or_(Contact.role.is_not(None), ~has_delegate))


def _holders(on: date) -> tuple[dict[int, list[Person]], dict[int, str]]:
    """Of the members of these people: who ever acted for it, and who is or will be its delegate from ``on`` on."""
    held: dict[int, list[Person]] = defaultdict(list)
    delegates: dict[int, str] = {}
    statement = select(Appointment.member_id, Appointment.role, User.name, User.email, stands_on(on))
    statement = statement.join(Appointment.user)
    theirs = statement.where(Appointment.member_id.in_(select(Contact.member_id)))
    for member_id, role, name, email, stands in map(tuple[Any, ...], db.session.execute(theirs)):
        held[member_id].append(Person(name, email, role=role))
        if stands and role is Role.DELEGATE:
            delegates[member_id] = name
    return held, delegates


# --- Reads of the register of members.

member_card = (
    select(
        Member.id.label("id"),
        Member.code.label("code"),
        Member.name.label("name"),
        Member.joined_on.label("joined_on"),
        Category.code.label("category_code"),
        Category.name.label("category_name"),
    )
    .join(Member.category)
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
SORTS: dict[str, SQLColumnExpression[Any]] = {
    "name": Folded(Member.name),
    "code": Member.code,
    "category": Folded(Category.name),
    "joined": Member.joined_on,
    "status": Member.status,
}
Members = Sequence[Row[Member, Category, College | None]]


def get_member(member_id: int) -> Member:
    """The member, or NotFoundError."""
    return fetch(Member, member_id)


def list_names() -> Sequence[Any]:
    """(id, code, name) of every member by name, for fields that take any of these."""
    return db.session.execute(
        select(Member.id, Member.code, Member.name).order_by(Folded(Member.name), Member.code)
    ).all()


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
    return select(College.id).exists()


def list_colleges() -> Sequence[College]:
    return db.session.scalars(select(College).order_by(College.code)).all()


def list_categories() -> Sequence[Category]:
    return db.session.scalars(select(Category).order_by(Folded(Category.name), Category.id)).all()


def on_the_roll(day: date) -> ColumnElement[bool]:
    """Condition: the member belonged to the cluster on ``day``, as far as status and dates say."""
    joined = or_(Member.joined_on.is_(None), Member.joined_on <= day)
    still_here = and_(Member.status.in_(ON_THE_ROLL), or_(Member.left_on.is_(None), Member.left_on > day))
    left_later = and_(Member.status.in_(GONE), Member.left_on > day)
    recorded = recorded_status(day)
    return and_(joined, or_(recorded.in_(ON_THE_ROLL), and_(recorded.is_(None), or_(still_here, left_later))))


@dataclass(frozen=True, slots=True)
class Card:
    member: Member
    category: Category
    college: College | None
    rights: Rights = FULL
    successor: tuple[int, str] | None = None

    @property
    def no_vote(self) -> str:
        """Why membership gives it no vote today; "" when it does (dues are another matter)."""
        member, category, college = self.member, self.category, self.college
        return why_no_vote(
            RollMember(
                member.id,
                member.code,
                member.name,
                category.code,
                category.name,
                college.code if college else None,
                college.name if college else None,
                member.status,
                member.needs_mandate,
                member.public_body,
                self.rights,
            )
        )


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
        .join(Member.category)
        .outerjoin(Category.college)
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


def list_roll(on: date, among: Collection[int] | None = None) -> Sequence[RollMember]:
    """Members that belong to the cluster on ``on``, all or ``among`` these, with that day's rights; by code."""
    chosen = [] if among is None else [Member.id.in_(among)]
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
        .join(Member.category)
        .outerjoin(Category.college)
        .outerjoin(MembershipClass, MembershipClass.id == class_on(on))
        .where(on_the_roll(on), *chosen)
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
    column = SORTS.get(sort.removeprefix("-"), SORTS["name"])
    order = column.desc() if sort.startswith("-") else column.asc()
    statement = _narrowed(select(Member, Category, College), chosen).order_by(order, Member.id)
    return db.session.execute(statement.limit(limit).offset(offset)).all()


def count_by_category() -> dict[int, int]:
    rows = db.session.execute(select(Member.category_id, func.count()).group_by(Member.category_id))
    return {row[0]: row[1] for row in rows}


def _narrowed(statement: Any, chosen: MemberFilter) -> Any:
    statement = statement.select_from(Member).join(Member.category).outerjoin(Category.college)
    if chosen.text:
        statement = statement.where(holds_text(chosen.text, Member.name, Member.code))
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
        .join(Member.category)
    ).one()
    return ViewCounts(*row)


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


# --- What hangs on a member: licences, sites, declared figures, people whom lists named.


def _licence_days() -> Subquery:
    """(id, valid_from, valid_to) of each licence, to the end of the one that renewed it last."""
    step = select(Licence.id, Licence.valid_from, Licence.valid_to, Licence.id.label("newest")).cte(recursive=True)
    after = (
        select(step.c.id, step.c.valid_from, Licence.valid_to, Licence.id)
        .join(LicenceRenewal, LicenceRenewal.renews_id == step.c.newest)
        .join(Licence, Licence.id == LicenceRenewal.licence_id)
    )
    step = step.union_all(after)
    renewed = exists().where(LicenceRenewal.renews_id == step.c.newest)
    return select(step.c.id, step.c.valid_from, step.c.valid_to).where(~renewed).subquery("licence_days")


LICENCES = _licence_days()
"""How long each licence is valid with its renewals, for others to join."""


def get_licence(licence_id: int) -> Licence:
    """The licence, or NotFoundError."""
    return fetch(Licence, licence_id)


def get_site(site_id: int) -> Site:
    """The site, or NotFoundError."""
    return fetch(Site, site_id)


# --- Where post and invoices to a member go.


def _invited(role: Role) -> Select[str]:
    awaited = Appointment.awaits == Awaits.PERSON, Appointment.ended_at.is_(None)
    people = select(func.aggregate_strings(User.email, ", ")).select_from(Appointment).join(Appointment.user)
    return people.where(Appointment.member_id == Member.id, Appointment.role == role, *awaited)


_named = select(func.aggregate_strings(Contact.email, ", ")).where(
    Contact.member_id == Member.id, Contact.role == Role.DUES_CONTACT, Contact.email != ""
)
member_address = select(
    Member.id.label("id"),
    Member.code.label("code"),
    Member.name.label("name"),
    Member.address,
    Member.country,
    Member.buyer_reference,
    Member.email,
    func.coalesce(
        _invited(Role.DUES_CONTACT).correlate(Member).scalar_subquery(),
        _named.correlate(Member).scalar_subquery(),
        func.nullif(Member.email, ""),
        _invited(Role.DELEGATE).correlate(Member).scalar_subquery(),
        "",
    ).label("billing"),
).subquery("member_address")
"""For documents of other areas, to be joined on ``member_address.c.id``.

``buyer_reference``: what the member wants to find on its invoices, "" for its code. ``billing``: where its invoices
go while none of its people has accepted: to those named for dues, else to the organisation, else to invited delegates.
"""


# --- What anybody may know of the members: organisations, never persons, dues or votes.


def list_public(day: date) -> Sequence[Row[Member, str]]:
    """Return (member, name of its class) of those on the roll of ``day`` by name, with their category and sites."""
    statement = (
        select(Member, MembershipClass.name)
        .outerjoin(MembershipClass, MembershipClass.id == class_on(day))
        .options(joinedload(Member.category), joinedload(Member.sites))
        .where(on_the_roll(day))
    )
    return db.session.execute(statement.order_by(Folded(Member.name), Member.id)).unique().all()
