"""Delete a meeting that was never called."""

from sqlalchemy import exists, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.meetings.actions.agenda import delete_item
from govern.meetings.models import AgendaItem, Meeting
from govern.services.audit.actions import record
from govern.services.deletions.actions import check_unused, delete_unused
from govern.services.deletions.queries import Deletion

PARTS = ("agenda_item", "item_vote", "item_proposal", "demand")
"""Proposals and their demands are in nobody's way, but do not go: ``delete_item`` hands them back beforehand."""


def deletion_of_meeting(meeting: Meeting) -> Deletion:
    is_called = exists().where(Meeting.id == meeting.id, Meeting.called_at.is_not(None))
    return Deletion(meeting, meeting.title, PARTS, uses=[(_("The notice that was given"), is_called)])


def delete_meeting(actor: Actor, meeting: Meeting) -> None:
    deletion = deletion_of_meeting(meeting)
    check_unused(deletion)
    for item in db.session.scalars(select(AgendaItem).where(AgendaItem.meeting_id == meeting.id)).all():
        delete_item(item)
    delete_unused(deletion)
    record(actor, "meeting.deleted", "meeting", meeting.id, before={"title": meeting.title})
