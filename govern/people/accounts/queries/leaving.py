"""What ends for people when the member they act for leaves the cluster."""

from collections.abc import Collection, Sequence
from datetime import date
from typing import Any

from sqlalchemy import Date, Row, Select, String, and_, cast, literal, null, or_, select

from govern.database import Instant
from govern.extensions import db
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.belonging import has_left
from govern.people.accounts.queries.signed_in import MEMBER, SEAT, agreed_on, lost_by, stands_on, valid_on


def list_lost(member_id: int, day: date) -> Sequence[Appointment]:
    """Appointments that give no right on ``day`` because this member has left: its own people's, and their seats."""
    people = select(Appointment.user_id).where(Appointment.member_id == member_id, stands_on(day))
    seats = select(SEAT.c.id).where(SEAT.c.member_id == member_id)
    sits = and_(Appointment.seat_id.is_not(None), or_(Appointment.user_id.in_(people), Appointment.seat_id.in_(seats)))
    theirs = or_(Appointment.member_id == member_id, sits)
    statement = select(Appointment).where(stands_on(day), theirs, lost_by(day))
    return db.session.scalars(statement.order_by(Appointment.user_id, Appointment.id)).all()


def people_of(member_id: int, day: date) -> Select[*tuple[Any, ...]]:
    """Kind "person", as a need is told: who acts for the member on ``day``; ``detail`` is the role."""
    return (
        select(
            cast(literal("person"), String).label("kind"),
            User.id.label("object_id"),
            User.name.label("title"),
            cast(Appointment.role, String).label("detail"),
            cast(null(), Instant).label("due_at"),
            cast(null(), Date).label("due_on"),
        )
        .join(Appointment, Appointment.user_id == User.id)
        .where(Appointment.member_id == member_id, valid_on(day))
    )


def list_acting(people: Collection[int], day: date) -> Sequence[Row[int, int, str, bool]]:
    """(person, member, its name, whether it has left by ``day``) of everybody among ``people``, by appointment."""
    statement = (
        select(Appointment.user_id, MEMBER.c.id, MEMBER.c.name, has_left(MEMBER.c.id, day))
        .join(MEMBER, MEMBER.c.id == Appointment.member_id)
        .where(Appointment.user_id.in_(people), agreed_on(day))
    )
    return db.session.execute(statement.order_by(Appointment.id)).all()
