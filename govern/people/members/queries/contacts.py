"""Whom lists of members named, and who of them is still to be invited."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, and_, exists, or_, select

from govern.database import fetch
from govern.extensions import db
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import stands_on
from govern.people.members.models import Contact, ImportRun, Member
from govern.people.members.rules import GONE
from govern.people.members.rules.persons import Person, not_known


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
    posts = posts.join(User, User.id == Appointment.user_id).where(Appointment.member_id.is_not(None))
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
        select(Contact, Member.name.label("member"), Member.code, ImportRun.file_name)
        .join(Member, Member.id == Contact.member_id)
        .join(ImportRun, ImportRun.id == Contact.run_id)
        .where(Member.status.not_in(GONE), Contact.name != "")
    )
    rows = db.session.execute(statement.order_by(Member.code, Contact.id)).all()
    held, delegates = _holders(on) if rows else ({}, {})
    voted_for = {*delegates, *(row.Contact.member_id for row in rows if row.Contact.role is Role.DELEGATE)}
    found = []
    for one, member, code, file in rows:
        role = one.role
        if role is None and one.member_id not in voted_for:
            role = Role.DELEGATE
            voted_for.add(one.member_id)
        person = Person(one.name, one.email, one.phone, role)
        if role is not None and not_known([person], held.get(one.member_id, ())):
            delegate = delegates.get(one.member_id, "") if role is Role.DELEGATE else ""
            found.append(Invitee(one.id, person, one.member_id, member, code, file, delegate))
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
    statement = statement.join(User, User.id == Appointment.user_id)
    theirs = statement.where(Appointment.member_id.in_(select(Contact.member_id)))
    for member_id, role, name, email, stands in map(tuple[Any, ...], db.session.execute(theirs)):
        held[member_id].append(Person(name, email, role=role))
        if stands and role is Role.DELEGATE:
            delegates[member_id] = name
    return held, delegates
