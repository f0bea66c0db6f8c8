"""Who is invited to a meeting."""

from collections.abc import Sequence
from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.rules.course import Participant
from govern.people.accounts.queries.people import people_statement
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.rules import capacity_key
from govern.people.bodies.models import Body
from govern.people.bodies.queries import list_chair_seats, list_seat_lines
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_roll


def list_participants(actor: Actor, body: Body, day: date) -> Sequence[Participant]:
    """Delegates of the members on the roll of ``day``, by member code, behind the chair who presides over them.

    Elsewhere the holders of the seats, by seat. Everybody once. ``actor`` is the secretariat, which looks after
    everybody's appointments.
    """
    found = _delegates(actor, day) if body.kind is BodyKind.ASSEMBLY else _holders(body, day)
    once: dict[tuple[int, str], Participant] = {}
    for participant in found:
        once.setdefault((participant.user_id, participant.organisation), participant)
    return list(once.values())


def _delegates(actor: Actor, day: date) -> list[Participant]:
    people = db.session.execute(people_statement(actor, day)).all()
    delegates: dict[int, list[Participant]] = {}
    presiding, chairs = list_chair_seats(), []
    for _id, appointment, user, label in people:
        if appointment.role is Role.CHAIR and appointment.seat_id in presiding:
            role, seat = capacity_of(appointment), appointment.seat_id
            chairs.append(Participant(user.id, user.name, user.email, user.locale, label, None, role, seat))
        if appointment.kind is Capacity.MEMBER and appointment.role is Role.DELEGATE:
            role = capacity_of(appointment)
            invited = Participant(user.id, user.name, user.email, user.locale, label, appointment.member_id, role)
            delegates.setdefault(appointment.member_id, []).append(invited)
    found = [person for member in list_roll(day) for person in delegates.get(member.id, ())]
    coming = {person.user_id for person in found}
    return [chair for chair in chairs if chair.user_id not in coming] + found


def _holders(body: Body, day: date) -> list[Participant]:
    return [
        Participant(
            user.id,
            user.name,
            user.email,
            user.locale,
            _short(line.label, body.name),
            line.member_id,
            capacity_key(Capacity.SEAT, line.seat.id),
            line.seat.id,
        )
        for line in list_seat_lines(body.id, day)
        for user in line.people
    ]


def _short(label: str, body_name: str) -> str:
    """``Board: independent chair`` -> ``independent chair``: in its own minutes a body need not be named."""
    return label.removeprefix(f"{body_name}: ")
