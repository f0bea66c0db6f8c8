"""The tasks that fall to the secretariat because their member has left, and those whose person has left."""

from collections.abc import Sequence
from datetime import date
from functools import lru_cache

from sqlalchemy import ColumnElement, and_, func, select
from sqlalchemy.orm import aliased

from govern.database.statements import has_rows
from govern.extensions import db
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import has_left, in_office_on
from govern.people.bodies.models import Seat
from govern.tasks.models import Task, TaskEvent
from govern.tasks.queries.owners import ACTING_ROLES
from govern.tasks.rules import ASSIGNING_EVENTS, TO_DO


def is_taken_over(today: date) -> ColumnElement[bool]:
    """Return the SQL condition that the secretariat has to do a task in the place of a member that has left."""
    return and_(_is_open_for_one_member(), has_left(Task.member_id, today))


@lru_cache(maxsize=2)  # composing it takes longer than the database does with it
def has_person_left(today: date) -> ColumnElement[bool]:
    """Return the SQL condition that an open task names somebody who no longer acts for its owner."""
    is_for_owner = and_(
        Appointment.member_id.is_not_distinct_from(Task.member_id),
        Seat.body_id.is_not_distinct_from(Task.body_id),
        Appointment.department_id.is_not_distinct_from(Task.department_id),
    )
    appointments = (
        select(Appointment.id)
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .where(Appointment.user_id == Task.person_id, Appointment.role.in_(ACTING_ROLES))
        .where(is_for_owner, in_office_on(today))
        .correlate(Task)
    )
    return and_(
        Task.person_id.is_not(None),
        Task.state.in_(TO_DO),
        ~goes_with_seat(),
        ~appointments.exists(),
        ~has_left(Task.member_id, today),
    )


def goes_with_seat() -> ColumnElement[bool]:
    """Return the SQL condition that somebody has a task only as one of all the people in a body.

    Such a part is cancelled when they leave. Any other task of a leaver stays open.
    """
    shared = aliased(Task, name="shared")
    is_for_all = select(shared.id).where(shared.id == Task.parent_id, shared.circle.startswith("seats:"))
    return is_for_all.correlate(Task).exists()


def is_part_for_seat(task: Task) -> bool:
    return task.parent_id is not None and has_rows(select(Task.id).where(Task.id == task.id, goes_with_seat()))


def names_leaver(task: Task, today: date) -> bool:
    if task.person_id is None:
        return False
    return db.session.scalar(select(Task.id).where(Task.id == task.id, has_person_left(today))) is not None


def list_newly_taken_over(today: date) -> Sequence[Task]:
    """Return the tasks that have fallen to the secretariat, and whose history does not say so yet."""
    statement = select(Task).where(is_taken_over(today), ~_history_says_taken_over())
    return db.session.scalars(statement.order_by(Task.id)).all()


def list_handed_back(today: date) -> Sequence[Task]:
    """Return the tasks whose history leaves them with the secretariat, although their member is back."""
    is_back = and_(_is_open_for_one_member(), ~has_left(Task.member_id, today))
    return db.session.scalars(select(Task).where(is_back, _history_says_taken_over()).order_by(Task.id)).all()


def _is_open_for_one_member() -> ColumnElement[bool]:
    return and_(Task.member_id.is_not(None), Task.parent_id.is_(None), Task.state.in_(TO_DO))


def _history_says_taken_over() -> ColumnElement[bool]:
    handovers = sorted(ASSIGNING_EVENTS | {"taken_over", "handed_back"})
    events = select(TaskEvent.what).where(TaskEvent.task_id == Task.id, TaskEvent.what.in_(handovers))
    latest = events.order_by(TaskEvent.id.desc()).limit(1).scalar_subquery()
    return func.coalesce(latest, "") == "taken_over"
