"""Shared tasks and series: the circles that can be given a task, who is in them, and the parts and occurrences."""

from collections.abc import Collection, Sequence
from datetime import date

from sqlalchemy import case, literal, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import list_seat_holders
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.queries import list_seats
from govern.people.members.models import Category, Member
from govern.people.members.queries.register import on_the_roll
from govern.services.notifications.queries import list_untold
from govern.services.notifications.rules.notices import party_of
from govern.tasks.models import Task, TaskSeries
from govern.tasks.queries.access import has_conflict, is_answered_by, is_owned_by
from govern.tasks.queries.owners import list_people
from govern.tasks.rules import (
    ALL_MEMBERS,
    NAMED_PEOPLE,
    TO_DO,
    UNFINISHED,
    Owner,
    Share,
    TaskState,
    is_personal,
    owner_of,
)
from govern.voting.votes.queries.access import seat_holder

TASK_TOPIC = "task:"


def task_topic(task: Task) -> str:
    """Name the news of a task to the members that own it. The parts of a shared task have one topic."""
    return f"{TASK_TOPIC}{task.parent_id or task.id}"


def name_untold_owners(task: Task) -> list[str]:
    """Name the members that still have to do a task, or a part of it, and that its email has not reached."""
    untold = list_untold(task_topic(task)) if task.circle or task.member_id else []
    if not untold:
        return []
    parts = list_parts([task.id]) if task.circle else [task]
    owners = {party_of(part.member_id, None) for part in parts if part.state in TO_DO}
    return [telling.name for telling in untold if telling.party in owners]


def list_circles(day: date) -> list[tuple[str, str]]:
    """Return (key, name) of all members, of each category that has members on ``day``, and of each body with seats."""
    in_use = Category.id.in_(select(Member.category_id).where(on_the_roll(day)))
    categories = select(literal("category").label("kind"), Category.id, Category.name).where(in_use)
    bodies = select(literal("seats"), Body.id, Body.name).where(Body.id.in_(select(Seat.body_id)))
    circles: list[tuple[str, str]] = [(ALL_MEMBERS, _("All members"))]
    for row in sorted(db.session.execute(categories.union_all(bodies)), key=lambda row: (row.kind, fold(row.name))):
        if row.kind == "category":
            name = _("Every member in the category %(name)s", name=row.name)
        else:
            name = _("Everybody in %(name)s", name=row.name)
        circles.append((f"{row.kind}:{row.id}", name))
    return circles


def list_shares(circle: str, day: date) -> list[Share]:
    """Return who is in a circle on ``day``, each once."""
    kind, _colon, key = circle.partition(":")
    if kind == "seats":
        holders = list_seat_holders([seat.id for seat in list_seats(int(key))], day)
        user_ids = dict.fromkeys(user.id for post, user in holders if user.active or post.awaits)
        return [Share(Owner(body_id=int(key)), user_id) for user_id in user_ids]
    members = select(Member.id).where(on_the_roll(day)).order_by(Member.id)
    if kind == "category":
        members = members.where(Member.category_id == int(key))
    return [Share(Owner(member_id=member_id)) for member_id in db.session.scalars(members)]


def list_named_shares(task: Task, day: date) -> list[Share]:
    """Return those of the named people who share a task that still act for the owner of their part on ``day``."""
    acting = {Share(owner, person.id) for person in list_people(day) for owner in person.owners}
    shares = dict.fromkeys(Share(owner_of(part), part.person_id) for part in list_parts([task.id]))
    return [share for share in shares if share in acting]


def is_barred(share: Share, task: Task) -> bool:
    """Return whether a conflict of interest keeps a person from a task of its body. It never keeps a member away."""
    if share.person_id is None or share.owner.body_id is None:
        return False
    return has_conflict(seat_holder(share.person_id, share.owner.body_id), task)


def list_unasked(task: Task, day: date) -> list[Share]:
    """Return who is in the circle of a shared task on ``day`` and has no part of it. Nobody, if it is cancelled."""
    if task.circle in {"", NAMED_PEOPLE} or task.state is TaskState.CANCELLED:
        return []
    # The person whom a member's part names does not make it another share.
    asked = {Share(owner_of(part), part.person_id if is_personal(part) else None) for part in list_parts([task.id])}
    return [share for share in list_shares(task.circle, day) if share not in asked and not is_barred(share, task)]


def list_names(shares: Sequence[Share]) -> list[str]:
    """Return the names of these members or people, in the order of the alphabet."""
    if not shares:
        return []
    member_ids = [share.owner.member_id or 0 for share in shares if share.person_id is None]
    members = select(Member.name).where(Member.id.in_(member_ids))
    people = select(User.name).where(User.id.in_([share.person_id or 0 for share in shares]))
    return sorted(db.session.scalars(members.union_all(people)), key=fold)


def list_parts(task_ids: Collection[int]) -> Sequence[Task]:
    return db.session.scalars(select(Task).where(Task.parent_id.in_(task_ids)).order_by(Task.id)).all()


def list_unfinished_parts() -> Sequence[Task]:
    """Return the parts of all shared tasks that are neither done nor cancelled."""
    statement = select(Task).where(Task.parent_id.is_not(None), Task.state.in_(UNFINISHED))
    return db.session.scalars(statement.order_by(Task.id)).all()


def find_own_part_id(actor: Actor, task: Task) -> int | None:
    parts = select(Task.id).where(Task.parent_id == task.id, is_owned_by(actor) | is_answered_by(actor))
    # Two people of one member may have a part each.
    return db.session.scalar(parts.order_by(case((Task.person_id == actor.user_id, 0), else_=1)).limit(1))


def find_running_series(task: Task) -> TaskSeries | None:
    """Return the series of an occurrence, unless it is stopped."""
    if task.series_id is None:
        return None
    series = db.session.get_one(TaskSeries, task.series_id)
    return series if series.stopped_on is None else None


def list_running_series() -> Sequence[TaskSeries]:
    return db.session.scalars(select(TaskSeries).where(TaskSeries.stopped_on.is_(None)).order_by(TaskSeries.id)).all()


def get_occurrence(series: TaskSeries, number: int) -> Task:
    return db.session.scalars(select(Task).where(Task.series_id == series.id, Task.number == number)).one()


def list_later_occurrences(task: Task) -> Sequence[Task]:
    statement = select(Task).where(Task.series_id == task.series_id, Task.number > task.number)
    return db.session.scalars(statement.order_by(Task.number)).all()
