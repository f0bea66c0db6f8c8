"""A small cluster in Mexico that works in Spanish, with one secretary and a board that has not wholly accepted.

It has the default rules and no tariff, and no extra is switched on.
"""

from dataclasses import dataclass
from datetime import date

from flask import current_app

from govern.extensions import db
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.rules.sender import Sender
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts.models import User
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.actions.bodies import add_body
from govern.people.bodies.rules import BodyKind
from tests.support import factories
from tests.support.worlds import copied

NAME = "Clúster de Salud del Bajío"
ZONE = "America/Mexico_City"
ELECTED_ON = date(2026, 3, 12)
SENDER = Sender(
    issues="invoices",
    seller=NAME,
    address="Calle Madero 12\n37000 León",
    country="MX",
    exemption="Cuotas",
    registration="A-1",
)
DELEGATES = {
    "Hospital Álamo": "Andrés Ibáñez",
    "Clínica Buenavista": "Beatriz Ochoa",
    "Dental Cañada": "César Muñoz",
    "Clínica Dolores": "Diana Robles",
    "Hospital El Encino": "Ernesto Lara",
    "Laboratorio Fresno": "Fernanda Solís",
    "Clínica Guadalupe": "Gerardo Peña",
    "Óptica Hidalgo": "Hilda Márquez",
    "Imagen Irapuato": "Iván Castañeda",
    "Clínica Jacaranda": "Julia Treviño",
    "Sanatorio La Luz": "Leonel Quiroz",
    "Dental Mezquite": "Mónica Zúñiga",
}


@dataclass(frozen=True)
class Person:
    """Somebody with their main appointment, which on the board is the one to the seat."""

    id: int
    name: str
    email: str
    appointment_id: int
    seat_id: int | None
    member_id: int | None

    def client(self, capacity_key=""):
        return current_app.test_client().as_user(self.id, capacity_key)


@dataclass(frozen=True)
class SmallCluster:
    """Plain values only, so that they can still be read after a request has ended the database session."""

    assembly_id: int
    board_id: int
    ministry_id: int
    delegates: list[Person]
    secretary: Person
    auditor: Person
    liaison: Person
    chair: Person
    vice_chair: Person
    treasurer: Person
    """Holds the seat called Tesorero, but not the role of treasurer."""
    seated_delegate: Person
    """The same user as the first of the delegates."""
    unaccepted_director: Person
    substitute: Person
    unaccepted_substitute: Person


@copied
def found_small_cluster():
    factories.cluster(name=NAME, zone=ZONE, currency="MXN", locale="es", extras="")
    set_billing(SYSTEM, SENDER, from_day=date(2020, 1, 1))
    assembly = add_body(SYSTEM, code="GA", name="Asamblea General", kind=BodyKind.ASSEMBLY)
    board = add_body(SYSTEM, code="BOARD", name="Consejo Directivo", kind=BodyKind.BOARD)
    ministry = factories.department("salud", "Secretaría de Salud")
    secretary = _add_secretary()
    delegates = _add_members()
    first_delegate = db.session.get_one(User, delegates[0].id)
    user = factories.user
    return SmallCluster(
        assembly_id=assembly.id,
        board_id=board.id,
        ministry_id=ministry.id,
        delegates=delegates,
        secretary=secretary,
        auditor=_appoint(user("Octavio Ríos"), Capacity.OFFICE, Role.AUDITOR, title="Comisario"),
        liaison=_appoint(user("Ximena Duarte"), Capacity.LIAISON, Role.LIAISON, department_id=ministry.id),
        chair=_add_seat(board, 1, "Presidenta", user("Patricia Núñez"), is_chair=True),
        vice_chair=_add_seat(board, 2, "Vicepresidente", user("Vicente Ávila"), is_office=True),
        treasurer=_add_seat(board, 3, "Tesorero", user("Tomás Gil"), is_office=True),
        seated_delegate=_add_seat(board, 4, "Primer vocal", first_delegate),
        unaccepted_director=_add_seat(board, 5, "Segundo vocal", user("Ramón Vega"), awaits=Awaits.PERSON),
        substitute=_add_seat(board, 6, "Primer suplente", user("Sara Nieto"), votes=False),
        unaccepted_substitute=_add_seat(
            board, 7, "Segundo suplente", user("Ulises Paz"), votes=False, awaits=Awaits.PERSON
        ),
    )


def _add_secretary():
    user = factories.user("Lucía Hernández")
    factories.appointment(user, Capacity.STAFF, Role.ADMIN, title="Administración")
    return _appoint(user, Capacity.STAFF, Role.SECRETARIAT, title="Secretaría")


def _add_members():
    """Add M01 to M12, and return their delegates."""
    category = factories.category("SOC", "Socios", unit="")
    delegates = []
    for number, (member_name, delegate_name) in enumerate(DELEGATES.items(), 1):
        member = factories.member(category, f"M{number:02}", member_name, country="MX")
        user = factories.user(delegate_name)
        delegates.append(_appoint(user, Capacity.MEMBER, Role.DELEGATE, member_id=member.id))
    return delegates


def _add_seat(board, position, label, holder, *, awaits=None, **given):
    seat = factories.seat(board, position, label, **given)
    role = Role.CHAIR if seat.is_chair else Role.SEAT
    return _appoint(holder, Capacity.SEAT, role, seat_id=seat.id, valid_from=ELECTED_ON, awaits=awaits)


def _appoint(user, capacity, role, **given):
    appointment = factories.appointment(user, capacity, role, **given)
    return Person(user.id, user.name, user.email, appointment.id, appointment.seat_id, appointment.member_id)
