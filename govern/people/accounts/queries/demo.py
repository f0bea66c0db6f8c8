"""The people as whom a visitor of the demonstration can sign in."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from sqlalchemy import ColumnElement, case, func, or_, select

from govern.extensions import db
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import join_targets, target_label
from govern.people.accounts.queries.validity import valid_on


@dataclass(frozen=True, slots=True)
class DemoPerson:
    """Somebody of the demonstration to sign in as."""

    appointment_id: int
    name: str
    role: Role
    label: str


DEMO_ROLES = (
    Role.SECRETARIAT,
    Role.DELEGATE,
    Role.ALTERNATE,
    Role.DUES_CONTACT,
    Role.SEAT,
    Role.CHAIR,
    Role.TREASURER,
    Role.AUDITOR,
    Role.LIAISON,
    Role.OBSERVER,
)


def list_demo_people(day: date) -> list[DemoPerson]:
    """Return the first person appointed to each of ``DEMO_ROLES``. The seat is never the chair's."""
    chairs = select(Appointment.user_id).where(Appointment.role == Role.CHAIR)
    another = or_(Appointment.role != Role.SEAT, Appointment.user_id.not_in(chairs))
    first = (
        select(func.min(Appointment.id))
        .where(valid_on(day), Appointment.role.in_(DEMO_ROLES), another)
        .group_by(Appointment.role)
    )
    place = case({role: number for number, role in enumerate(DEMO_ROLES)}, value=Appointment.role)
    return _read_demo_people(Appointment.id.in_(first), place)


def list_demo_appointments(day: date) -> list[DemoPerson]:
    """Return everybody in the demonstration who is in office on ``day``, by name."""
    return _read_demo_people(valid_on(day), User.name, Appointment.id)


def _read_demo_people(which: ColumnElement[bool], *order: Any) -> list[DemoPerson]:
    people = select(Appointment.id, User.name, Appointment.role, target_label()).join_from(Appointment, User)
    return [DemoPerson(*row) for row in db.session.execute(join_targets(people).where(which).order_by(*order))]
