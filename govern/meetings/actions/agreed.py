"""What was agreed under an item, put right until the minutes are approved."""

from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.models import ActionItem, AgendaItem, Correction, Meeting
from govern.meetings.queries.sheets import get_item_sheet, get_meeting
from govern.meetings.rules.course import MinutesState, state_of
from govern.meetings.rules.minutes import check_tasks
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language
from govern.tasks.actions.life import correct_task, drop
from govern.tasks.models import Task
from govern.tasks.queries import get_task, name_of
from govern.tasks.rules import Owner, owner_of


def change_agreed(actor: Actor, line: ActionItem, *, title: str, due_on: date, owner: Owner) -> None:
    """What was agreed reads so from now on; the task follows in what changes, whatever else became of it."""
    meeting = _lock(line)
    before, task = _words(line), get_task(line.task_id)
    name = name_of(owner)
    correct_task(
        actor,
        task,
        title=task.title if title.strip() == line.title else title.strip(),
        due_on=task.due_on if due_on == line.due_on else due_on,
        owner=owner_of(task) if name == line.owner else owner,
    )
    line.title, line.owner, line.due_on = title.strip(), name, due_on
    _note(actor, meeting, line, before, _words(line))


def take_out(actor: Actor, line: ActionItem) -> None:
    """It was not agreed: the minutes forget it, and nobody has to do it."""
    _strike(actor, _lock(line), line)
    drop(actor, get_task(line.task_id), reason=_("Entered by mistake."))


def forget_mistake(actor: Actor, task: Task) -> None:
    """A task that was given by mistake leaves the minutes, unless these are approved."""
    line = db.session.scalars(select(ActionItem).where(ActionItem.task_id == task.id)).one_or_none()
    if line is None:
        return
    meeting = get_item_sheet(line.item_id).sheet.meeting
    db.session.refresh(meeting, with_for_update=True)
    if meeting.minutes_state is not MinutesState.APPROVED:
        _strike(actor, meeting, line)


def _strike(actor: Actor, meeting: Meeting, line: ActionItem) -> None:
    _note(actor, meeting, line, _words(line), "")
    db.session.delete(line)
    db.session.flush()


def _note(actor: Actor, meeting: Meeting, line: ActionItem, before: str, after: str) -> None:
    """Readers of circulated minutes find the change among the corrections."""
    if before == after:
        return
    if meeting.minutes_state is MinutesState.CIRCULATED:
        now = clock.now()
        db.session.add(
            Correction(
                meeting_id=meeting.id,
                item_id=line.item_id,
                by=actor.signature,
                text=in_cluster_language(_("What was agreed")),
                at=now,
                accepted=True,
                answered_by=actor.signature,
                answered_at=now,
                text_before=before,
                text_after=after,
            )
        )
    db.session.flush()
    record(actor, "agreed.corrected", "agenda_item", line.item_id, before={"agreed": before}, after={"agreed": after})


def _lock(line: ActionItem) -> Meeting:
    item = db.session.get_one(AgendaItem, line.item_id)
    meeting = get_meeting(item.meeting_id)
    db.session.refresh(meeting, with_for_update=True)
    check_tasks(state_of(meeting, clock.now()), meeting.minutes_state)
    return meeting


def _words(line: ActionItem) -> str:
    owed = _("Owner: %(owner)s, due %(day)s.", owner=line.owner or _("Secretariat"), day=line.due_on)
    return f"{line.title}. {in_cluster_language(owed)}"
