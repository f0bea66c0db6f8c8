"""Keeping missed goals on the agenda of the next assembly until they are closed."""

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.actions.agenda import add_item, change_item, move_item, remove_item
from govern.meetings.models import Meeting
from govern.meetings.queries.hidden_items import guarded_tasks
from govern.meetings.queries.lists import select_next_prepared
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.competition import names_no_subject
from govern.meetings.rules.lifecycle import ItemKind
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.queries import papers_of
from govern.services.cluster.queries import translated_for
from govern.tasks.models import Task
from govern.tasks.queries.goals import describe_findings, list_missed


def update_missed_goals_item(actor: Actor) -> None:
    """Put the missed goals on the next assembly that is not called yet. Later ones get them when they are planned."""
    if meeting := db.session.scalar(select_next_prepared().join(Meeting.body).where(Body.kind == BodyKind.ASSEMBLY)):
        put_missed(actor, meeting)


def put_missed(actor: Actor, meeting: Meeting) -> None:
    """Add, update or remove the one agenda item that lists the missed goals, so that it shows those open today."""
    with translated_for():
        title = str(_("Missed goals"))
        purpose = _describe_missed()
    # The item is known by its title. Its purpose lists the goals, and is empty when none is missed.
    item = next((item for item in list_items(meeting.id) if item.title == title), None)
    if item is None:
        if purpose:
            _add_before_other_business(actor, meeting, title, purpose)
    elif not purpose:
        # An item to which somebody has added papers cannot be removed.
        if not papers_of("agenda_item", item.id):
            remove_item(actor, item)
    elif item.purpose != purpose:
        change_item(actor, item, title=title, purpose=purpose, kind=item.kind, minutes_planned=item.minutes_planned)


def _add_before_other_business(actor: Actor, meeting: Meeting, title: str, purpose: str) -> None:
    earlier_items = list_items(meeting.id)
    item = add_item(actor, meeting, title=title, kind=ItemKind.DISCUSSION, purpose=purpose)
    # "Any other business" and its like close an agenda.
    for earlier in reversed(earlier_items):
        if not names_no_subject(earlier.title):
            break
        move_item(actor, item, up=True)


def _describe_missed() -> str:
    """Return a line for each missed goal. Everybody reads it, so one from a closed matter gets only its number."""
    guarded = set(db.session.scalars(select(Task.id).where(guarded_tasks())))
    lines = []
    missed = list_missed()
    findings = describe_findings([row.Goal for row in missed])
    for task, owner, _goal in missed:
        if task.id in guarded:
            line = _("Task %(number)s", number=str(task.id))
        else:
            line = _(
                "%(goal)s (%(owner)s, %(day)s): %(finding)s",
                goal=task.title,
                owner=owner or _("Secretariat"),
                day=task.due_on,
                finding=findings[task.id],
            )
        lines.append(str(line))
    return "\n".join(lines)
