"""To-do items about tasks: one to do, one that was declined or needs more time or a person, and a goal to judge."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from sqlalchemy import Row, Select, and_, func, or_, select

from govern.database.statements import build_once, fetch_rows
from govern.kernel.actor import Actor
from govern.kernel.links import link_to
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.pending import PendingItem, PendingKind
from govern.people.accounts.models import User
from govern.people.members.models import Member
from govern.reviews.queries.objections import is_being_lifted
from govern.tasks.models import Goal, Task
from govern.tasks.queries.access import is_given_by, is_owned_by, list_barred_task_ids
from govern.tasks.queries.goals import awaits_finding_of
from govern.tasks.queries.lists import awaits_giver
from govern.tasks.rules import SECRETARIAT, TO_DO, TaskState, answers_for

TASK = PendingKind(
    name="task",
    menu_entry="tasks",
    icon="list-checks",
    action=_("See the task"),
    headline_for_many=lambda num: ngettext("%(num)s task to do", "%(num)s tasks to do", num),
)
TASK_DECLINED = PendingKind(
    name="task_declined",
    menu_entry="tasks",
    icon="list-checks",
    action=_("See why"),
    headline_for_many=lambda num: ngettext("%(num)s task has been declined", "%(num)s tasks have been declined", num),
)
MORE_TIME = PendingKind(
    name="task_longer",
    menu_entry="tasks",
    icon="hourglass",
    action=_("Answer"),
    headline_for_many=lambda num: ngettext("%(num)s request for more time", "%(num)s requests for more time", num),
)
PERSON_LEFT = PendingKind(
    name="task_person_left",
    menu_entry="tasks",
    icon="list-checks",
    action=_("Reassign"),
    headline_for_many=lambda num: ngettext("%(num)s task needs reassigning", "%(num)s tasks need reassigning", num),
)
GOAL = PendingKind(
    name="goal",
    menu_entry="tasks",
    icon="target",
    action=_("Assess the goal"),
    headline_for_many=lambda num: ngettext("%(num)s goal to assess", "%(num)s goals to assess", num),
)


def list_pending_items(actor: Actor, today: date) -> Iterator[PendingItem]:
    if not actor.is_staff and answers_for(actor) == SECRETARIAT:
        # This role answers for no member, body or department: an auditor, say.
        return
    yield from _waiting_tasks(actor, today)
    for task in fetch_rows(_select_goals_to_judge(actor, today)):
        yield _item(GOAL, _("Goal to assess: %(title)s", title=task.title), task)


def _waiting_tasks(actor: Actor, today: date) -> Iterator[PendingItem]:
    """List the actor's own tasks, and those of others that need its decision."""
    tasks = fetch_rows(_select_waiting_tasks(actor, today))
    hidden: set[int] = set()
    if actor.body_id is not None:
        # A task of the body may come from an item on which this person has a conflict of interest.
        hidden = list_barred_task_ids(actor, [task.id for task in tasks])
    for task in tasks:
        if task.id in hidden:
            continue
        # The task comes back if the second person refuses the entry.
        if task.source_kind == "review" and is_being_lifted(task.source_id):
            continue
        if task.state == TaskState.DECLINED:
            yield _item(TASK_DECLINED, _("Task declined: %(title)s", title=task.title), task, task.owner)
        elif task.to_decide and task.asked_until:
            yield _item(MORE_TIME, _("More time requested: %(title)s", title=task.title), task, task.owner)
        elif task.to_decide and task.parent_id and not task.member_id:
            # A person's part cannot change hands.
            headline = _(
                "%(name)s has left. Cancel their part of “%(title)s”, or mark it as done.",
                name=task.person,
                title=task.title,
            )
            yield _item(TASK, headline, task)
        elif task.to_decide:
            headline = _("%(name)s has left. Who will take over “%(title)s”?", name=task.person, title=task.title)
            yield PendingItem(PERSON_LEFT, headline, link_to("tasks.edit", task_id=task.id), due_on=task.due_on)
        else:
            colleague = task.person if task.person_id not in {None, actor.user_id} else task.outsider
            yield _item(TASK, _("Task: %(title)s", title=task.title), task, colleague)


@build_once
def _select_waiting_tasks(actor: Actor, today: date) -> Select[*tuple[Any, ...]]:
    is_own = and_(Task.state.in_(TO_DO), is_owned_by(actor))
    to_decide = and_(is_given_by(actor), awaits_giver(today))
    # The parts of a shared task have one title, so only the name of the member or person tells them apart.
    member_name = select(Member.name).where(Member.id == Task.member_id).scalar_subquery()
    person_name = select(User.name).where(User.id == Task.person_id).scalar_subquery()
    owner = func.coalesce(member_name, person_name, "")
    tasks = _select_tasks().add_columns(Task.state, to_decide.label("to_decide"), owner.label("owner"))
    tasks = tasks.add_columns(Task.asked_until, Task.outsider, Task.person_id, person_name.label("person"))
    tasks = tasks.add_columns(Task.parent_id, Task.member_id, Task.source_kind, Task.source_id)
    return tasks.where(or_(is_own, to_decide))


@build_once
def _select_goals_to_judge(actor: Actor, today: date) -> Select[*tuple[Any, ...]]:
    return _select_tasks().join(Goal, Goal.task_id == Task.id).where(awaits_finding_of(actor, today))


def _select_tasks() -> Select[*tuple[Any, ...]]:
    return select(Task.id, Task.title, Task.source_label, Task.due_on).order_by(Task.id)


def _item(kind: PendingKind, headline: str, task: Row[*tuple[Any, ...]], owner: str = "") -> PendingItem:
    link = link_to("tasks.show", task_id=task.id)
    detail = owner or task.source_label
    if task.due_on is None:
        detail = _("%(what)s, by the next meeting", what=detail)
    return PendingItem(kind, headline, link, detail=detail, due_on=task.due_on)
