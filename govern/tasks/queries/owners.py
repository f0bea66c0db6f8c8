"""The members, bodies and departments that can be given a task."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import func, literal, or_, select

from govern.database.alphabet import sort_key
from govern.extensions import db
from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import in_office_on
from govern.people.bodies.models import Body, Seat
from govern.people.members.models import Member
from govern.people.members.queries.register import list_roll
from govern.services.cluster.models import Department
from govern.tasks.models import Task
from govern.tasks.rules import ANSWERING_ROLES, TO_DO, Owner

ACTING_ROLES = (*ANSWERING_ROLES, Role.SEAT, Role.CHAIR, Role.LIAISON, Role.SECRETARIAT)


class Person(NamedTuple):
    """Somebody whom a task can name, with the owners that it answers for and their names (None: the secretariat)."""

    id: int
    name: str
    owners: dict[Owner, str | None]


def list_owners(day: date) -> list[tuple[int, str]]:
    """Return (id, name) of every member that can be given a task on ``day``, by name."""
    members = sorted(list_roll(day), key=lambda member: sort_key(member.name))
    return [(member.id, member.name) for member in members]


def name_of(owner: Owner) -> str:
    """Return the name of a member, body or department, or "" for the secretariat."""
    if owner.member_id:
        statement = select(Member.name).where(Member.id == owner.member_id)
    elif owner.body_id:
        statement = select(Body.name).where(Body.id == owner.body_id)
    elif owner.department_id:
        statement = select(Department.name).where(Department.id == owner.department_id)
    else:
        return ""
    return db.session.scalars(statement).one()


def list_other_owners() -> list[tuple[str, str]]:
    """Return (value for the form, name) of the bodies and departments that can be given a task, by name."""
    bodies = select(literal("body:").label("kind"), Body.id, Body.name)
    departments = select(literal("department:"), Department.id, Department.name)
    departments = departments.where(Department.ended_on.is_(None), Department.reviews)
    rows = sorted(db.session.execute(bodies.union_all(departments)), key=lambda row: sort_key(row.name))
    return [(f"{row.kind}{row.id}", row.name) for row in rows]


def list_people(day: date) -> list[Person]:
    """Return, by name, everybody who answers for an owner of tasks on ``day``."""
    owner_name = func.coalesce(Member.name, Body.name, Department.name)
    statement = (
        select(User.id, User.name, Appointment.member_id, Seat.body_id, Appointment.department_id, owner_name)
        .join_from(Appointment, User, User.id == Appointment.user_id)
        .outerjoin(Member, Member.id == Appointment.member_id)
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .outerjoin(Body, Body.id == Seat.body_id)
        .outerjoin(Department, Department.id == Appointment.department_id)
        .where(Appointment.role.in_(ACTING_ROLES), in_office_on(day))
        # The account of an imported holder is closed until they are invited.
        .where(User.active | Appointment.awaits.is_not(None))
        .order_by(Appointment.id)
    )
    owners: defaultdict[tuple[int, str], dict[Owner, str | None]] = defaultdict(dict)
    for user_id, name, member_id, body_id, department_id, label in db.session.execute(statement):
        owners[user_id, name][Owner(member_id, body_id, department_id)] = label
    people = [Person(user_id, name, own) for (user_id, name), own in owners.items()]
    return sorted(people, key=lambda person: sort_key(person.name))


def list_people_of(owner: Owner, day: date) -> list[Person]:
    return [person for person in list_people(day) if owner in person.owners]


def list_open_tasks_of(posts: Sequence[Appointment]) -> Sequence[Task]:
    """Return the open, announced tasks of the members, bodies and departments that these appointments are for."""
    bodies = select(Seat.body_id).where(Seat.id.in_([post.seat_id for post in posts if post.seat_id]))
    is_theirs = or_(
        Task.member_id.in_([post.member_id for post in posts if post.member_id]),
        Task.body_id.in_(bodies),
        Task.department_id.in_([post.department_id for post in posts if post.department_id]),
    )
    statement = select(Task).where(is_theirs, Task.state.in_(TO_DO), ~Task.unannounced)
    return db.session.scalars(statement.order_by(Task.due_on.nulls_last(), Task.id)).all()
