"""Appointments that somebody has yet to agree to, and who may."""

from dataclasses import dataclass
from typing import Any

from sqlalchemy import Date, Select, String, and_, cast, literal, null, or_, select, union_all

from govern.database import Instant
from govern.kernel.actor import STAFF_ROLES, Actor
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import (
    get_appointment,
    get_appointment_label,
    get_user,
    list_held,
    list_holders,
    list_representatives,
)
from govern.people.accounts.queries.signed_in import stands_on
from govern.people.accounts.rules import CONFIRMS, Awaits
from govern.services.cluster.queries import today_here


@dataclass(frozen=True, slots=True)
class Question:
    """An appointment with its person, for whom or what it is, and the people who may agree to it."""

    appointment: Appointment
    person: User
    label: str
    answerers: frozenset[int]


def get_question(appointment_id: int) -> Question:
    """The question behind an appointment, answered or not; NotFoundError when there is none."""
    appointment = get_appointment(appointment_id)
    person = {appointment.user_id}
    confirmers = {user.id for user in list_confirmers(appointment.member_id or 0)}
    askable = {Awaits.PERSON: person, Awaits.MEMBER: confirmers, Awaits.SECRETARIAT: list_staff() - person}
    # What is answered may be looked at by all of them.
    answerers = askable[appointment.awaits] if appointment.awaits else person.union(*askable.values())
    label = get_appointment_label(appointment)
    return Question(appointment, get_user(appointment.user_id), label, frozenset(answerers))


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]]:
    """Kind "appointment": one to accept, to confirm for the member, or whose document the secretariat has to see.

    Kind "name": somebody wants to be called otherwise, which the secretariat confirms.
    """
    asked = [and_(Appointment.awaits == Awaits.PERSON, Appointment.user_id == actor.user_id)]
    if actor.has(*CONFIRMS):
        asked.append(and_(Appointment.awaits == Awaits.MEMBER, Appointment.member_id == actor.member_id))
    if actor.is_staff:
        asked.append(and_(Appointment.awaits == Awaits.SECRETARIAT, Appointment.user_id != actor.user_id))
    stands = stands_on(today_here())
    posts = _need("appointment", Appointment.id).join(Appointment, User.id == Appointment.user_id)
    waiting = posts.where(stands, or_(*asked))
    if not actor.is_staff:
        return waiting
    names = _need("name", User.id).where(User.asked_name != "", User.active.is_(True))
    return select(union_all(select(waiting.subquery()), select(names.subquery())).subquery())


def _need(kind: str, key: Any) -> Select[*tuple[Any, ...]]:
    return select(
        cast(literal(kind), String).label("kind"),
        key.label("object_id"),
        User.name.label("title"),
        cast(literal(""), String).label("detail"),
        cast(null(), Instant).label("due_at"),
        cast(null(), Date).label("due_on"),
    ).select_from(User)


def list_asked(user_id: int) -> list[tuple[Appointment, str]]:
    """What the person is asked to act as, and for whom or what."""
    held = list_held(user_id, today_here())
    return [(appointment, label) for appointment, label in held if appointment.awaits is Awaits.PERSON]


def acts_for(user_id: int, member_id: int) -> bool:
    """Whether the person acts for this member today."""
    return any(user.id == user_id for _post, user in list_representatives(member_id, today_here()))


def list_staff() -> set[int]:
    """Keys of everybody of the secretariat today."""
    return {user.id for user in list_holders(STAFF_ROLES, today_here())}


def list_confirmers(member_id: int) -> list[User]:
    """Who speaks for the member about its own people: delegate and administrators, none of the secretariat."""
    staff = list_staff()
    found = {
        user.id: user
        for post, user in list_representatives(member_id, today_here())
        if post.role in CONFIRMS and user.active and user.id not in staff
    }
    return list(found.values())
