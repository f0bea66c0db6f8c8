"""People: their appointments, their ways to sign in, and what waits for somebody's agreement."""

from collections.abc import Collection, Sequence
from datetime import date, datetime
from typing import Any

from sqlalchemy import (
    ColumnElement,
    Row,
    Select,
    String,
    and_,
    bindparam,
    case,
    cast,
    exists,
    func,
    literal,
    or_,
    select,
)
from sqlalchemy.orm import aliased

from govern.database import fetch, holds_text
from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel.actor import STAFF_ROLES, Actor, Capacity, Role
from govern.kernel.texts import fold
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import gives_role, has_left, in_office_on, lost_by, stands_on, valid_on
from govern.people.accounts.rules.appointments import Awaits
from govern.people.bodies.models import Body, Seat
from govern.people.members.models import Member
from govern.services.cluster.models import Department
from govern.services.cluster.queries import get_cluster, today_here


def get_user(user_id: int) -> User:
    return fetch(User, user_id)


def list_representatives(member_id: int, day: date, *, awaited: bool = False) -> Sequence[Row[Appointment, User]]:
    """Appointments of a member that hold on ``day`` with their people: delegate first, deputies by rank.

    ``awaited``: also those that somebody has yet to agree to, or that begin later.
    """
    return db.session.execute(_select_representatives(day, awaited=awaited), {"member_id": member_id}).all()


@build_once
def _select_representatives(day: date, *, awaited: bool) -> Select[Appointment, User]:
    return (
        select(Appointment, User)
        .join(Appointment.user)
        .where(Appointment.member_id == bindparam("member_id"), stands_on(day) if awaited else valid_on(day))
        .order_by(Appointment.role, Appointment.rank, Appointment.id)
    )


def list_delegate_names(day: date, *, awaited: bool = False) -> dict[int | None, str]:
    """Return by member the name of its delegate on ``day``. ``awaited``: as for ``list_representatives``."""
    statement = (
        select(Appointment.member_id, User.name)
        .join(Appointment.user)
        .where(Appointment.role == Role.DELEGATE, stands_on(day) if awaited else valid_on(day))
        # The present delegate comes last, and so replaces one whose appointment begins later.
        .order_by(Appointment.valid_from.desc())
    )
    return {row.member_id: row.name for row in db.session.execute(statement)}


def list_seat_holders(
    seat_ids: Collection[int], day: date, *, coming: bool = False, at: datetime | None = None
) -> Sequence[Row[Appointment, User]]:
    """Appointments to these seats that hold on ``day`` with their people, by seat and then by who came first.

    Some may not have accepted yet: ask ``awaits`` before writing to them. ``coming``: also those that begin later.
    """
    holds = in_office_on(day, at=at)
    if coming:
        holds = or_(holds, and_(Appointment.valid_from > day, Appointment.ended_at.is_(None)))
    statement = (
        select(Appointment, User)
        .join(Appointment.user)
        .where(Appointment.seat_id.in_(seat_ids), holds)
        .order_by(Appointment.seat_id, Appointment.id)
    )
    return db.session.execute(statement).all()


def list_acting_holders(seat_ids: Collection[int], day: date) -> list[tuple[Appointment, User]]:
    """Return those holders of these seats who have accepted, and so may read and act."""
    return [
        (appointment, user)
        for appointment, user in list_seat_holders(seat_ids, day)
        if appointment.awaits is None and user.active
    ]


def list_chairs(body_id: int) -> Sequence[User]:
    """Return who can act as the body's chair now."""
    chairs = select(Appointment.user_id).join(Seat).where(Seat.body_id == body_id, Appointment.role == Role.CHAIR)
    return db.session.scalars(select(User).where(User.id.in_(chairs.where(valid_on(today_here()))), User.active)).all()


def list_holders(roles: Collection[Role], day: date, *, department_id: int | None = None) -> Sequence[User]:
    """Return by id the people who act in one of ``roles`` on ``day``, for one department if that is given."""
    holds = select(Appointment.user_id).where(gives_role(roles, day))
    if department_id is not None:
        holds = holds.where(Appointment.department_id == department_id)
    return db.session.scalars(select(User).where(User.id.in_(holds), User.active.is_(True)).order_by(User.id)).all()


def list_mandates(user_id: int, member_id: int, day: date) -> Sequence[Row[Appointment, str]]:
    """Appointments to cast votes, not ended, of this person or for this member, with the name of the member.

    Those of a member that has left by ``day`` are past.

    Person and member are locked first, so that what is found stays true until the caller has appointed.
    """
    db.session.execute(select(User.id).where(User.id == user_id).with_for_update(key_share=True))
    db.session.execute(select(Member.id).where(Member.id == member_id).with_for_update(key_share=True))
    statement = (
        select(Appointment, Member.name)
        .join(Member, Member.id == Appointment.member_id)
        .where(
            or_(Appointment.user_id == user_id, Appointment.member_id == member_id),
            Appointment.role.in_((Role.DELEGATE, Role.ALTERNATE)),
            Appointment.ended_at.is_(None),
            ~has_left(Appointment.member_id, day),
        )
        .order_by(Appointment.id)
    )
    return db.session.execute(statement).all()


def get_appointment(appointment_id: int) -> Appointment:
    return fetch(Appointment, appointment_id)


def _seat_in_body() -> ColumnElement[str]:
    """Return as a column what ``rules.names.seat_in_body`` returns."""
    names_its_body = func.replace(Seat.label, Body.name, "") != Seat.label
    name = case((names_its_body, Seat.label), else_=Seat.label + ", " + Body.name)
    return select(name).where(Body.id == Seat.body_id).correlate(Seat).scalar_subquery()


def target_label() -> ColumnElement[str]:
    return func.coalesce(Member.name, _seat_in_body(), Department.name, Appointment.title)


def join_targets(statement: Select[*tuple[Any, ...]]) -> Select[*tuple[Any, ...]]:
    return (
        statement.outerjoin(Member, Member.id == Appointment.member_id)
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .outerjoin(Department, Department.id == Appointment.department_id)
    )


def people_statement(actor: Actor, day: date, *, words: str = "", awaited: bool = False) -> Select[*tuple[Any, ...]]:
    """Select, unordered, rows (id, appointment, person, label, carries_treasurer) of the appointments that the actor
    looks after on ``day``.

    The secretariat sees everybody, a member's administrator the people of that member. ``words`` narrows by name.
    With ``awaited``, appointments that are not yet agreed to or begin later are included.
    """
    statement = join_targets(
        select(Appointment.id, Appointment, User, target_label().label("label"), Seat.carries_treasurer)
        .select_from(Appointment)
        .join(Appointment.user)
    ).where(stands_on(day) & ~lost_by(day) if awaited else valid_on(day))
    if not actor.is_staff:
        statement = statement.where(Appointment.member_id == actor.member_id)
    for word in words.split():
        statement = statement.where(holds_text(word, User.name, User.email, target_label()))
    return statement


def get_appointment_label(appointment: Appointment) -> str:
    """Name whom or what the appointment is for; the cluster, for an office without a title."""
    statement = join_targets(select(target_label()).select_from(Appointment)).where(Appointment.id == appointment.id)
    return db.session.scalar(statement) or get_cluster().name


def list_held(user_id: int, day: date) -> Sequence[Row[Appointment, str]]:
    """Return each appointment that the person holds on ``day`` or will hold later, with for whom or what it is."""
    statement = join_targets(select(Appointment, target_label()).select_from(Appointment)).where(
        Appointment.user_id == user_id, stands_on(day)
    )
    return db.session.execute(statement.order_by(Appointment.kind, Appointment.id)).all()


def list_targets(actor: Actor) -> Sequence[tuple[Capacity, int, str]]:
    """Return (kind, key, name) of the members, seats and departments for which ``actor`` may invite people."""
    members = select(
        literal(Capacity.MEMBER.value).label("kind"),
        Member.id,
        Member.name.label("name"),
        literal(1).label("place"),
    )
    if not actor.is_staff:
        found = db.session.execute(members.where(Member.id == actor.member_id))
    else:
        other = aliased(Seat)
        has_namesake = exists().where(other.body_id == Seat.body_id, other.label == Seat.label, other.id != Seat.id)
        number = case((has_namesake, " (" + cast(Seat.position, String) + ")"), else_="")
        seats = select(literal(Capacity.SEAT.value), Seat.id, _seat_in_body() + number, literal(2)).where(
            ~Seat.abolished
        )
        departments = select(literal(Capacity.LIAISON.value), Department.id, Department.name, literal(3)).where(
            Department.ended_on.is_(None), Department.reviews
        )
        found = db.session.execute(members.union_all(seats, departments))
    ordered = sorted(found, key=lambda row: (row.place, fold(row.name)))
    return [(Capacity(kind), key, name) for kind, key, name, _place in ordered]


def list_invited(member_ids: Collection[int], day: date) -> set[int | None]:
    """Return those of the members whose delegate is invited and has yet to accept."""
    waits = Appointment.role == Role.DELEGATE, Appointment.awaits == Awaits.PERSON, stands_on(day)
    return set(db.session.scalars(select(Appointment.member_id).where(Appointment.member_id.in_(member_ids), *waits)))


def acts_for(user_id: int, member_id: int) -> bool:
    return any(user.id == user_id for _appointment, user in list_representatives(member_id, today_here()))


def list_staff() -> set[int]:
    return {user.id for user in list_holders(STAFF_ROLES, today_here())}
