"""Keep tasks in step when a slip in the register is put right."""

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.people.accounts.models import User
from govern.people.bodies.models import Body
from govern.people.members.models import Category
from govern.tasks.actions.tasks import drop_task, name_sharers
from govern.tasks.models import Task, TaskSeries
from govern.tasks.rules import TO_DO


def follow_circle_name(group: Body | Category, old_name: str) -> None:
    """Rename the body or category in the tasks that it shares, as in "Each person in: Board"."""
    kind = "seats" if isinstance(group, Body) else "category"
    for task in db.session.scalars(select(Task).filter_by(circle=f"{kind}:{group.id}")).all():
        task.circle_name = group.name.join(task.circle_name.rsplit(old_name, 1))


def follow_person_name(person: User, _old_name: str) -> None:
    """Rename a person in the tasks that they share with other named people."""
    for task_id in db.session.scalars(select(Task.parent_id).filter_by(person_id=person.id).distinct()).all():
        name_sharers(task_id)


def follow_merged_person(duplicate: User, person: User) -> None:
    """Give the person the tasks that name their second entry, except a second part of the same shared task."""
    has_part_in = set(db.session.scalars(select(Task.parent_id).filter_by(person_id=person.id))) - {None}
    for task in db.session.scalars(select(Task).filter_by(person_id=duplicate.id)).all():
        if task.parent_id not in has_part_in:
            task.person_id = person.id
            name_sharers(task.parent_id)
    for series in db.session.scalars(select(TaskSeries).filter_by(person_id=duplicate.id)).all():
        series.person_id = person.id


def drop_parts_of(actor: Actor, member_id: int, *, reason: str) -> None:
    """Cancel the parts of shared tasks that a member got although it was entered by mistake."""
    parts = select(Task).where(Task.member_id == member_id, Task.parent_id.is_not(None), Task.state.in_(TO_DO))
    for part in db.session.scalars(parts).all():
        drop_task(actor, part, reason=reason)
