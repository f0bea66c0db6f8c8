"""The table of tasks that are still to do."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.moving_in.models import TableImport
from govern.moving_in.rules.plans import REPEATED, CellError, Plan
from govern.moving_in.rules.rows import Column, Holds, Row, find_meaning
from govern.moving_in.signals import Cells, Made, Options, TableKind
from govern.people.bodies.queries import list_bodies
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import today_here
from govern.tables.headings import key_of
from govern.tasks.actions.earlier import remove_earlier_tasks, take_over_task
from govern.tasks.forms import LONGEST, LONGEST_TITLE, owner_named
from govern.tasks.models import Task, TaskDraft
from govern.tasks.queries.owners import list_other_owners
from govern.tasks.queries.tasks import list_readable
from govern.tasks.rules import SECRETARIAT, TO_DO, Owner, TaskState, may_assign_tasks, owner_of
from govern.words import words_of

COLUMNS = (
    Column("title", _("Task"), required=True, longest=LONGEST_TITLE),
    Column("owner", _("Owner"), required=True, hint=_("A member, a governing body, a department or “Secretariat”.")),
    Column("due_on", _("Due"), Holds.DAY, required=True),
    Column(
        "state", _("Status"), hint=_("Enter “open”, “accepted” or “done”. Tasks that are done will not be imported.")
    ),
    Column("detail", _("Details"), Holds.LINES, longest=LONGEST),
)
Owners = Mapping[str, Mapping[Owner, str]]
"""By the ``key_of`` a code or a name, the owners that it can mean, with their names."""


class RunningTask(NamedTuple):
    draft: TaskDraft
    state: TaskState


def plan_tasks(_actor: Actor, rows: Sequence[Row]) -> Plan[RunningTask]:
    today = today_here()
    owners = _index_owners()
    known = {(task.title, owner_of(task), task.due_on) for task in db.session.scalars(select(Task))}
    running = {(task.title, owner_of(task)) for task in db.session.scalars(select(Task).where(Task.state.in_(TO_DO)))}
    seen = set()
    plan = Plan[RunningTask]()
    for row in rows:
        with plan.checking(row):
            state = _read_state(row["state"])
            if state not in TO_DO:
                plan.skip(row, _("Ended"))
                continue
            owner, name = _find_owner(row["owner"], owners)
            identity = (row["title"], owner, row["due_on"])
            if identity in known:
                plan.skip(row)
                continue
            if (row["title"], owner) in running:
                why = _(
                    "This task is already in Govern with a different due date. "
                    "Cancel the existing task, or rename the one in this row."
                )
                raise CellError("due_on", why)
            if identity in seen:
                raise CellError("title", REPEATED)
            seen.add(identity)
            draft = TaskDraft(
                title=row["title"],
                detail=row["detail"],
                due_on=row["due_on"],
                member_id=owner.member_id,
                body_id=owner.body_id,
                department_id=owner.department_id,
            )
            remark = _("Overdue") if row["due_on"] < today else ""
            plan.add(row, RunningTask(draft, state), remark, owner=name)
    plan.notes.append(_("Nobody will get an email now. Reminders about overdue tasks will begin in a week."))
    return plan


def _read_state(text: str) -> TaskState:
    if not text:
        return TaskState.OPEN
    meaning = find_meaning(text, "task_states")
    if meaning is None:
        raise CellError("state", _("Enter “open”, “accepted” or “done”."))
    return TaskState(meaning)


def _index_owners() -> Owners:
    owners: dict[str, dict[Owner, str]] = defaultdict(dict)
    for word in words_of("task_owners")["secretariat"]:
        owners[word][SECRETARIAT] = _("Secretariat")
    for member in list_roll(today_here()):
        for word in (member.code, member.name):
            owners[key_of(word)][Owner(member_id=member.id)] = member.name
    for value, name in list_other_owners():
        owners[key_of(name)][owner_named(value)] = name
    for body in list_bodies():
        owners[key_of(body.code)][Owner(body_id=body.id)] = body.name
    return owners


def _find_owner(text: str, owners: Owners) -> tuple[Owner, str]:
    found = list(owners.get(key_of(text), {}).items())
    if len(found) != 1:
        why = _(
            "Govern cannot tell which member, governing body or department '%(name)s' refers to: there is either no "
            "match or more than one. Use the code or full name.",
            name=text,
        )
        raise CellError("owner", why)
    return found[0]


def store_tasks(actor: Actor, _run: TableImport, items: Sequence[RunningTask], _options: Options) -> Made:
    return {"tasks": [take_over_task(actor, item.draft, item.state).id for item in items]}


def undo_tasks(actor: Actor, run: TableImport) -> None:
    remove_earlier_tasks(actor, run.ids_of("tasks"))


def list_task_rows(actor: Actor) -> Iterator[Cells]:
    codes = {member.id: member.code for member in list_roll(today_here())}
    # A shared task is listed as its parts, each with its owner.
    for task, name in list_readable(actor, Task.state.in_(TO_DO) & (Task.circle == "")):
        # The tasks of a member that has left fall to the secretariat.
        owner = codes.get(task.member_id) if task.member_id else name
        yield [task.title, owner or _("Secretariat"), task.due_on, task.state.value, task.detail]


TASKS = TableKind(
    key="tasks",
    title=_("Open tasks"),
    lead="",
    columns=COLUMNS,
    may_import=may_assign_tasks,
    plan=plan_tasks,
    store=store_tasks,
    undo=undo_tasks,
    list_rows=list_task_rows,
    list_page="tasks.index",
)
