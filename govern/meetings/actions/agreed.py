"""Tasks that were agreed under an item: assigning them, and correcting them until the minutes are approved."""

from collections.abc import Collection
from typing import Unpack

from sqlalchemy import delete, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.actions.corrections import list_as_correction, return_to_text
from govern.meetings.actions.item_votes import source_label
from govern.meetings.models import ActionItem, AgendaItem, DocumentTask, Meeting
from govern.meetings.queries.document import find_paragraphs_now
from govern.meetings.queries.hidden_items import SOURCE
from govern.meetings.queries.next_agenda import was_given_in
from govern.meetings.rules.lifecycle import MinutesState
from govern.meetings.rules.minutes import check_tasks
from govern.people.accounts.queries.people import get_user
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.tasks.actions.giving import give_task
from govern.tasks.actions.tasks import announce_task, drop_task, lock_task
from govern.tasks.models import Task, TaskDraft
from govern.tasks.queries.owners import name_of
from govern.tasks.queries.shared import find_running_series
from govern.tasks.queries.tasks import get_task, list_unannounced
from govern.tasks.rules import ONCE, Terms, owner_of


def assign_task(
    actor: Actor, item: AgendaItem, terms: Terms = ONCE, *, paragraph: str = "", **draft: Unpack[TaskDraft]
) -> Task:
    """Give a task that was agreed under an item. Typed minutes keep it as agreed, whatever becomes of it later.

    A document states the task itself, in ``paragraph``.
    """
    _lock_for_tasks(item)
    # The daily job announces what cannot wait for the minutes, but comes too late for what is due today.
    waits = item.meeting.minutes_state is MinutesState.DRAFT and draft["due_on"] != today_here()
    task = give_task(
        actor, terms, source_kind=SOURCE, source_id=item.id, source_label=source_label(item), unannounced=waits, **draft
    )
    if item.meeting.has_document:
        db.session.add(DocumentTask(task_id=task.id, item_id=item.id, paragraph=paragraph))
        db.session.flush()
        return task
    name = _minuted_owner(task, terms.months)
    # The minutes get their own copy of title, owner and day.
    line = ActionItem(item_id=item.id, task_id=task.id, title=task.title, owner=name, due_on=task.due_on)
    db.session.add(line)
    list_as_correction(actor, item, _("Agreed actions"), "", describe_line(line))
    db.session.flush()
    return task


def announce_tasks(
    actor: Actor, meeting: Meeting, told: Collection[int], told_invitations: Collection[int] = ()
) -> None:
    """Email the tasks that waited for the minutes, except to those who find theirs in the email about the minutes."""
    for task in list_unannounced(was_given_in(Meeting.id == meeting.id)):
        lock_task(task)
        # Whoever sends the minutes out knows what is in them.
        announce_task(task, {*told, actor.user_id}, told_invitations)


def _minuted_owner(task: Task, months: int) -> str:
    """Return the owner as the minutes name it, with how often the task repeats."""
    name = task.outsider or task.circle_name or name_of(owner_of(task))
    if task.person_id:
        # "Owner: Board" would not say which of its people took it on.
        name = name or in_cluster_language(_("Secretariat"))
        name = f"{get_user(task.person_id).name}, {name}"
    if not months:
        return name
    owner = name or _("Secretariat")
    wordings = {
        1: _("%(owner)s (every month)", owner=owner),
        3: _("%(owner)s (every quarter)", owner=owner),
        12: _("%(owner)s (every year)", owner=owner),
    }
    return in_cluster_language(wordings[months])


def correct_line(actor: Actor, task: Task) -> None:
    """Let typed minutes give a task as it is now, because it was written down wrongly."""
    line = db.session.scalars(select(ActionItem).filter_by(task_id=task.id)).one()
    series = find_running_series(task)
    owner = _minuted_owner(task, series.months if series else 0)
    _lock_for_tasks(line.item)
    before = describe_line(line)
    line.paragraphs = find_paragraphs_now(line)
    line.title = task.title
    line.owner = owner
    line.due_on = task.due_on
    _record_change(actor, line, before, describe_line(line))


def take_out(actor: Actor, line: ActionItem) -> None:
    """Remove a task that was never agreed from the minutes, and cancel it."""
    _lock_for_tasks(line.item)
    _strike(actor, line)
    drop_task(actor, get_task(line.task_id), reason=_("Entered by mistake."))


def forget_mistake(actor: Actor, task: Task) -> None:
    """Remove a task that was given by mistake from the minutes, unless they are approved."""
    db.session.execute(delete(DocumentTask).where(DocumentTask.task_id == task.id))
    line = db.session.scalars(select(ActionItem).where(ActionItem.task_id == task.id)).one_or_none()
    # Most tasks were not given in a meeting, and are in no minutes.
    if line is None:
        return
    meeting = line.item.meeting
    db.session.refresh(meeting, with_for_update=True)
    if meeting.minutes_state is not MinutesState.APPROVED:
        _strike(actor, line)


def _strike(actor: Actor, line: ActionItem) -> None:
    _record_change(actor, line, describe_line(line), "")
    return_to_text(actor, line.item, line.source)
    db.session.delete(line)
    db.session.flush()


def _record_change(actor: Actor, line: ActionItem, before: str, after: str) -> None:
    """Log a change to an agreed task; ``before`` and ``after`` are its wording, "" for a task that is struck out.

    If the minutes are circulated, also list the change as an accepted correction, where their readers find it.
    """
    if before == after:
        return
    list_as_correction(actor, line.item, _("Agreed actions"), before, after)
    db.session.flush()
    record(actor, "agreed.corrected", "agenda_item", line.item_id, before={"agreed": before}, after={"agreed": after})


def _lock_for_tasks(item: AgendaItem) -> None:
    meeting = item.meeting
    db.session.refresh(meeting, with_for_update=True)
    check_tasks(meeting.state, meeting.minutes_state)


def describe_line(line: ActionItem) -> str:
    owner = line.owner or _("Secretariat")
    if line.due_on is None:
        owed = _("Owner: %(owner)s, by the next meeting.", owner=owner)
    else:
        owed = _("Owner: %(owner)s, due %(day)s.", owner=owner, day=line.due_on)
    return f"{line.title}. {in_cluster_language(owed)}"
