"""Who votes, sits and answers for whom on a day."""

from collections.abc import Collection, Sequence
from datetime import date, datetime

from sqlalchemy import Row, Select, and_, func, or_, select
from sqlalchemy.orm import aliased, contains_eager, joinedload

from govern.database import Folded
from govern.extensions import db
from govern.kernel.actor import VOTING_ROLES, Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import could_act_on, in_office_on, stands_on, ties_to_member, valid_on
from govern.people.accounts.rules.deputies import is_deputy
from govern.people.bodies.models import Seat


def list_voting_appointments(
    members: Collection[int], seats: Collection[int], day: date, at: datetime | None = None
) -> Sequence[Row[Appointment, User]]:
    """Appointments that vote for one of these members or seats on ``day``: delegates first, deputies by rank.

    ``at``: the start of a meeting that has begun. Those who have left since are then included, so write to none.
    """
    can_vote = could_act_on(day, at) if at else and_(valid_on(day), User.active.is_(True))
    of_member = and_(Appointment.kind == Capacity.MEMBER, Appointment.member_id.in_(members))
    statement = (
        select(Appointment, User)
        .join(Appointment.user)
        .where(Appointment.role.in_(VOTING_ROLES), or_(of_member, Appointment.seat_id.in_(seats)), can_vote)
        .order_by((Appointment.role != Role.DELEGATE), Appointment.rank, Appointment.id)
    )
    return db.session.execute(statement).all()


def list_deputies(member_id: int, day: date) -> list[Appointment]:
    """Return who has the delegate's place for a short time, on ``day`` or later, by first day; agreed to or not."""
    statement = (
        select(Appointment)
        .options(joinedload(Appointment.user))
        .where(Appointment.member_id == member_id, Appointment.role == Role.ALTERNATE, stands_on(day))
        .order_by(Appointment.valid_from, Appointment.id)
    )
    return [appointment for appointment in db.session.scalars(statement) if is_deputy(appointment)]


def list_members_of(people: Collection[int], day: date) -> Sequence[Row[int, int | None]]:
    """Return (person, member) for each appointment by which one of ``people`` acts for a member on ``day``."""
    statement = (
        select(Appointment.user_id, Appointment.member_id)
        .where(Appointment.user_id.in_(people), ties_to_member(), in_office_on(day))
        .order_by(Appointment.id)
    )
    return db.session.execute(statement).all()


_FOR_MEMBER = aliased(Appointment)


def sitting(day: date, at: datetime | None = None) -> Select[int, int | None]:
    """Select (seat_id, member_id) of every seat: the members for which its holders on ``day`` act elsewhere.

    Who acts for no member sits for the one the seat belongs to; a vacant seat stands for that one too. Somebody who
    acts for several members gives a row for each.
    """
    appointment = _FOR_MEMBER
    statement = (
        select(Seat.id.label("seat_id"), func.coalesce(appointment.member_id, Seat.member_id).label("member_id"))
        .select_from(Seat)
        .outerjoin(Appointment, and_(Appointment.seat_id == Seat.id, in_office_on(day, at=at)))
        .outerjoin(
            appointment,
            and_(
                appointment.user_id == Appointment.user_id,
                ties_to_member(appointment),
                in_office_on(day, appointment, at=at),
            ),
        )
    )
    return statement.distinct()


def list_acting_as(user_id: int, day: date, roles: Collection[Role] = VOTING_ROLES) -> Sequence[Appointment]:
    """Return the person's appointments to these roles on ``day``; none while the account is closed."""
    statement = (
        select(Appointment)
        .join(Appointment.user)
        .where(Appointment.user_id == user_id, Appointment.role.in_(roles), valid_on(day))
        .where(User.active.is_(True))
        .order_by(Appointment.id)
    )
    return db.session.scalars(statement).all()


def list_ties_of(user_id: int, day: date) -> Sequence[Appointment]:
    """Return the appointments through which a conflict of interest reaches a person, who may not have accepted yet."""
    is_tie = or_(Appointment.seat_id.is_not(None), ties_to_member())
    return db.session.scalars(
        select(Appointment).where(Appointment.user_id == user_id, is_tie, in_office_on(day))
    ).all()


def list_liaison_appointments(day: date) -> Sequence[Appointment]:
    """Return the appointments of those who answer for a department on ``day``, by name."""
    statement = select(Appointment).join(Appointment.user).options(contains_eager(Appointment.user))
    held = statement.where(Appointment.department_id.is_not(None), Appointment.valid_from <= day, stands_on(day))
    return db.session.scalars(held.order_by(Folded(User.name), Appointment.id)).all()
