"""Goals that were missed stand on the agenda of the next assembly until they are closed."""

from typing import Any

from flask_babel import gettext as _
from sqlalchemy import select

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.meetings.actions.agenda import add_item, change_item, remove_item
from govern.meetings.models import Meeting
from govern.meetings.queries.reading import guarded_tasks
from govern.meetings.queries.sheets import list_items
from govern.meetings.rules.course import ItemKind
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.attachments.queries import papers_of
from govern.services.cluster.queries import translated_for
from govern.services.notifications.actions.queue import day_text
from govern.tasks.models import Task
from govern.tasks.queries import list_missed


def follow_missed(actor: Actor) -> None:
    """Write them on the next assembly that is planned and not called yet; later ones get them when they are planned."""
    statement = (
        select(Meeting)
        .join(Body, Body.id == Meeting.body_id)
        .where(Body.kind == BodyKind.ASSEMBLY, Meeting.starts_at > clock.now())
        .where(Meeting.called_at.is_(None), Meeting.cancelled_at.is_(None))
        .order_by(Meeting.starts_at, Meeting.id)
    )
    meeting = db.session.scalars(statement.limit(1)).first()
    if meeting is not None:
        put_missed(actor, meeting)


def put_missed(actor: Actor, meeting: Meeting) -> None:
    """One item that says them all, as they are now; none where nothing is left to follow up."""
    guarded = set(db.session.scalars(select(Task.id).where(guarded_tasks())))
    with translated_for():
        title = str(_("Goals that were missed"))
        lines = [
            _("Task %(number)s", number=task.id)
            if task.id in guarded
            else _(
                "%(goal)s (%(owner)s, %(day)s): %(finding)s",
                goal=task.title,
                owner=owner,
                day=day,
                finding=goal.finding,
            )
            for task, owner, goal in list_missed()
            for day in [day_text(task.due_on)]
        ]
    item = next((each for each in list_items(meeting.id) if each.title == title), None)
    told = "\n".join(lines)
    if item is None and lines:
        add_item(actor, meeting, title=title, kind=ItemKind.DISCUSSION, purpose=told)
    elif item is not None and not lines and not papers_of("agenda_item", item.id):
        remove_item(actor, item)
    elif item is not None and lines and item.purpose != told:
        kept: dict[str, Any] = {"kind": item.kind, "minutes_planned": item.minutes_planned, "vote_id": item.vote_id}
        change_item(actor, item, title=title, purpose=told, **kept)
