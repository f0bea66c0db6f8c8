"""Who may vote for whom."""

from collections.abc import Collection, Sequence
from datetime import date

from sqlalchemy import Row, Select, and_, func, or_, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel.actor import VOTING_ROLES, Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import SEAT, stands_on, valid_on
from govern.people.accounts.rules import is_deputy


def list_voting_posts(members: Collection[int], seats: Collection[int], day: date) -> Sequence[Row[Appointment, User]]:
    """Appointments that vote for one of these members or seats on ``day``: delegates first, deputies by rank."""
    of_member = and_(Appointment.kind == Capacity.MEMBER, Appointment.member_id.in_(members))
    statement = (
        select(Appointment, User)
        .join(User, User.id == Appointment.user_id)
        .where(Appointment.role.in_(VOTING_ROLES), or_(of_member, Appointment.seat_id.in_(seats)), valid_on(day))
        .where(User.active.is_(True))
        .order_by((Appointment.role != Role.DELEGATE), Appointment.rank, Appointment.id)
    )
    return db.session.execute(statement).all()


def list_deputies(member_id: int, day: date) -> list[tuple[Appointment, User]]:
    """Who has the delegate's place for a short time, on ``day`` or later, by first day; agreed to or not."""
    statement = (
        select(Appointment, User)
        .join(User, User.id == Appointment.user_id)
        .where(Appointment.member_id == member_id, Appointment.role == Role.ALTERNATE, stands_on(day))
        .order_by(Appointment.valid_from, Appointment.id)
    )
    return [(post, user) for post, user in db.session.execute(statement) if is_deputy(post)]


def list_members_of(people: Collection[int], day: date) -> Sequence[Row[int, int | None]]:
    """(person, member) of everybody among ``people`` who acts for a member on ``day``, by appointment."""
    statement = (
        select(Appointment.user_id, Appointment.member_id)
        .where(Appointment.user_id.in_(people), Appointment.member_id.is_not(None), valid_on(day))
        .order_by(Appointment.id)
    )
    return db.session.execute(statement).all()


def sitting(day: date) -> Select[int, int | None]:
    """(seat_id, member_id) of every seat: for whom the people who hold it on ``day`` act elsewhere.

    Who acts for no member sits for the one the seat belongs to; a vacant seat stands for that one too. Somebody who
    acts for several members gives a row for each.
    """
    post = aliased(Appointment)
    statement = (
        select(SEAT.c.id.label("seat_id"), func.coalesce(post.member_id, SEAT.c.member_id).label("member_id"))
        .select_from(SEAT)
        .outerjoin(Appointment, and_(Appointment.seat_id == SEAT.c.id, valid_on(day)))
        .outerjoin(post, and_(post.user_id == Appointment.user_id, post.member_id.is_not(None), valid_on(day, post)))
    )
    return statement.distinct()


def liaisons(day: date) -> Select[int, int | None]:
    """(user_id, department_id) of everybody who answers for a department on ``day``."""
    return (
        select(Appointment.user_id, Appointment.department_id)
        .join(User, User.id == Appointment.user_id)
        .where(Appointment.role == Role.LIAISON, valid_on(day), User.active.is_(True))
    )


def list_posts_of(user_id: int, day: date, roles: Collection[Role] = VOTING_ROLES) -> Sequence[Appointment]:
    """The person's appointments with one of these roles, on ``day``; none while the account is closed."""
    statement = (
        select(Appointment)
        .join(User, User.id == Appointment.user_id)
        .where(Appointment.user_id == user_id, Appointment.role.in_(roles), valid_on(day))
        .where(User.active.is_(True))
        .order_by(Appointment.id)
    )
    return db.session.scalars(statement).all()
