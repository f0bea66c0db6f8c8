"""Appointments that somebody has yet to agree to, and who may."""

from dataclasses import dataclass

from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import (
    get_appointment,
    get_appointment_label,
    get_user,
    list_held,
    list_representatives,
    list_staff,
)
from govern.people.accounts.rules.appointments import CONFIRMS, Awaits
from govern.services.cluster.queries import today_here


@dataclass(frozen=True, slots=True)
class Question:
    """An appointment with its person, for whom or what it is, and the people who may agree to it."""

    appointment: Appointment
    person: User
    label: str
    answerers: frozenset[int]


def get_question(appointment_id: int) -> Question:
    """Return the appointment with the people who may answer it, or raise NotFoundError."""
    appointment = get_appointment(appointment_id)
    person = {appointment.user_id}
    confirmers = {user.id for user in list_confirmers(appointment.member_id or 0)}
    # Nobody in the secretariat checks the document of their own appointment.
    other_staff = list_staff() - person
    if appointment.awaits is Awaits.PERSON:
        answerers = person
    elif appointment.awaits is Awaits.MEMBER:
        answerers = confirmers
    elif appointment.awaits is Awaits.SECRETARIAT:
        answerers = other_staff
    elif appointment.awaits is Awaits.INVITATION:
        answerers = set()
    else:
        # Once it is answered, everybody who could have been asked may still look at it.
        answerers = person | confirmers | other_staff
    label = get_appointment_label(appointment)
    return Question(
        appointment=appointment, person=get_user(appointment.user_id), label=label, answerers=frozenset(answerers)
    )


def list_asked(user_id: int) -> list[tuple[Appointment, str]]:
    held = list_held(user_id, today_here())
    return [(appointment, label) for appointment, label in held if appointment.awaits is Awaits.PERSON]


def has_accepted_nothing(user_id: int) -> bool:
    """Tell whether all of a person's appointments still wait, so that nothing has confirmed their address."""
    held = list_held(user_id, today_here())
    return bool(held) and all(appointment.awaits for appointment, _label in held)


def list_confirmers(member_id: int) -> list[User]:
    """Return who can confirm an appointment for the member: its delegate and administrators, unless they are staff."""
    staff = list_staff()
    found = {
        user.id: user
        for post, user in list_representatives(member_id, today_here())
        if post.role in CONFIRMS and user.active and user.id not in staff
    }
    return list(found.values())
