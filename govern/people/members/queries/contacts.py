"""The people whom member lists have named, and which of them are still to be invited."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import groupby
from typing import NamedTuple

from sqlalchemy import ColumnElement, and_, exists, func, or_, select
from sqlalchemy.orm import contains_eager, joinedload

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Role
from govern.kernel.texts import fold
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import stands_on
from govern.people.members.models import Contact, ImportRun, Member
from govern.people.members.rules.persons import Person, new_people, with_delegate
from govern.people.members.rules.status import GONE
from govern.services.cluster.queries import today_here


@dataclass(frozen=True, slots=True)
class Invitee:
    """A contact who can be invited; ``id`` is that of the contact, ``file`` the list that named the person.

    ``member`` and ``code``: the member's name and code. ``delegate``: for somebody named as delegate, the name of
    whoever holds that role already.
    """

    id: int
    person: Person
    member_id: int
    member: str
    code: str
    file: str
    delegate: str = ""


def get_contact(contact_id: int) -> Contact:
    return fetch(Contact, contact_id)


def list_contacts(member_id: int) -> Sequence[Contact]:
    """Return the people whom lists have named for a member and whom nobody has invited yet."""
    return db.session.scalars(select(Contact).where(Contact.member_id == member_id).order_by(Contact.id)).all()


def known_people() -> Mapping[int, Sequence[Person]]:
    """Return, by member, everybody who acts or ever acted for it, and the contacts that lists have named."""
    appointed = (
        select(Appointment.member_id, User.name, User.email, User.phone, Appointment.role)
        .join(Appointment.user)
        .where(Appointment.member_id.is_not(None))
    )
    named = select(Contact.member_id, Contact.name, Contact.email, Contact.phone, Contact.role)
    people: dict[int, list[Person]] = defaultdict(list)
    for row in db.session.execute(appointed.union_all(named)):
        people[row.member_id].append(Person(name=row.name, email=row.email, phone=row.phone, role=row.role))
    return people


class KnownPerson(NamedTuple):
    name: str
    email: str


def list_known_people() -> list[KnownPerson]:
    """Return by name everybody with an account or a role to come, and the contacts of members that have an address."""
    has_role = User.id.in_(select(Appointment.user_id).where(stands_on(today_here())))
    users = select(User.name, User.email).where(or_(User.active, has_role))
    contacts = select(Contact.name, func.lower(Contact.email)).join(Contact.member)
    contacts = contacts.where(Member.status.not_in(GONE), Contact.name != "", Contact.email != "")
    people = [KnownPerson(name, email) for name, email in db.session.execute(users.union(contacts))]
    return sorted(people, key=lambda person: (fold(person.name), person.email))


def list_invitees(on: date) -> list[Invitee]:
    """Return everybody whom lists named for a role and who was never appointed to it, by the code of the member."""
    statement = (
        select(Contact)
        .join(Contact.member)
        .options(contains_eager(Contact.member), joinedload(Contact.run).load_only(ImportRun.file_name))
        .where(Member.status.not_in(GONE), Contact.name != "")
        .order_by(Member.code, Contact.id)
    )
    contacts = db.session.scalars(statement).all()
    if not contacts:
        return []
    appointed, delegate_names = _appointed_people(on)
    people: list[Person] = []
    for member_id, of_member in groupby(contacts, key=lambda contact: contact.member_id):
        named = [Person(contact.name, contact.email, contact.phone, contact.role) for contact in of_member]
        people += named if member_id in delegate_names else with_delegate(named)

    invitees = []
    for contact, person in zip(contacts, people, strict=True):
        role = person.role
        if role is None or not new_people([person], appointed.get(contact.member_id, ())):
            continue
        present_delegate = ""
        if role is Role.DELEGATE:
            present_delegate = delegate_names.get(contact.member_id, "")
        invitee = Invitee(
            id=contact.id,
            person=person,
            member_id=contact.member_id,
            member=contact.member.name,
            code=contact.member.code,
            file=contact.run.file_name,
            delegate=present_delegate,
        )
        invitees.append(invitee)
    return invitees


def list_role_holders(on: date) -> Mapping[int, Sequence[Person]]:
    """Return, by member, its delegate, deputies and dues contacts, and after them those who are still to be invited."""
    statement = (
        select(Appointment.member_id, Appointment.role, User.name, User.email)
        .join(Appointment.user)
        .where(Appointment.role.in_((Role.DELEGATE, Role.ALTERNATE, Role.DUES_CONTACT)), stands_on(on))
        .order_by(Appointment.valid_from, Appointment.id)
    )
    people: dict[int, list[Person]] = defaultdict(list)
    for row in db.session.execute(statement):
        people[row.member_id].append(Person(row.name, row.email, role=row.role))
    for invitee in list_invitees(on):
        people[invitee.member_id].append(invitee.person)
    return people


def _appointed_people(on: date) -> tuple[dict[int, list[Person]], dict[int, str]]:
    """Return, by member with contacts: everybody who ever acted for it, and the name of its delegate from ``on`` on."""
    statement = (
        select(Appointment.member_id, Appointment.role, User.name, User.email, stands_on(on).label("is_current"))
        .join(Appointment.user)
        .where(Appointment.member_id.in_(select(Contact.member_id)))
    )
    people: dict[int, list[Person]] = defaultdict(list)
    delegate_names: dict[int, str] = {}
    for row in db.session.execute(statement):
        people[row.member_id].append(Person(row.name, row.email, role=row.role))
        if row.is_current and row.role is Role.DELEGATE:
            delegate_names[row.member_id] = row.name
    return people, delegate_names


def has_invitees() -> ColumnElement[bool]:
    """Condition: some contact can be invited, having a role or belonging to a member without a delegate."""
    delegate = and_(Appointment.role == Role.DELEGATE, Appointment.ended_at.is_(None))
    has_delegate = exists().where(Appointment.member_id == Contact.member_id, delegate)
    return exists().where(Contact.name != "", or_(Contact.role.is_not(None), ~has_delegate))
