"""What the next agenda begins with: the last minutes, open tasks, and items that were left over."""

from collections.abc import Sequence

from flask_babel import gettext as _
from sqlalchemy import BindParameter, ColumnElement, and_, or_, select

from govern.database.statements import has_rows
from govern.extensions import db
from govern.kernel.messages import shown
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.between_meetings import propose_taking_note
from govern.meetings.queries.decided import IS_SETTLED
from govern.meetings.queries.hidden_items import SOURCE
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.votes import is_confidential, select_votes
from govern.meetings.rules.agenda_text import ItemText
from govern.meetings.rules.lifecycle import ItemKind, MeetingState, MinutesState, Outcome
from govern.services.cluster.queries import translated_for
from govern.tasks.models import Task
from govern.tasks.queries.access import PART, came_from
from govern.tasks.rules import UNFINISHED
from govern.voting.votes.queries.calls import is_to_repeat
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.rules.lifecycle import VoteState

LATEST = 5


def first_items(last: Meeting) -> list[ItemText]:
    """Propose the first items of the meeting after ``last``: its minutes, the open tasks, and what it left over."""
    items = []
    # Everybody invited reads them, so they are in the cluster's language whoever plans the meeting.
    with translated_for():
        if last.state is MeetingState.HELD and last.minutes_state is not MinutesState.APPROVED:
            question = _("Do the minutes reflect what was said and agreed?")
            items.append(ItemText(approval_title(last), question, minutes_planned=5, kind=ItemKind.DECISION))
        open_tasks = select(Task.id).where(is_of_body(last.body_id), Task.state.in_(UNFINISHED))
        if last.state is not MeetingState.CANCELLED and has_rows(open_tasks):
            title = _("Progress on tasks")
            purpose = _("Review the open tasks from earlier meetings.")
            items.append(ItemText(title, purpose, minutes_planned=10, kind=ItemKind.INFORMATION))
        items += propose_taking_note(last)
    for item in list_left_over(last):
        again = ItemText(
            title=item.shown_title,
            purpose=item.purpose,
            minutes_planned=item.minutes_planned,
            kind=item.kind,
            confidential=is_confidential(item),
        )
        items.append(again)
    return items


def approval_title(meeting: Meeting) -> str:
    """Return the title of the item under which a later meeting approves these minutes, in the cluster's language."""
    with translated_for():
        return str(_("Approval of the minutes of %(day)s", day=meeting_day_text(meeting)))


def meeting_day_text(meeting: Meeting) -> str:
    return shown(day_of_meeting(meeting))


def is_of_body(body_id: int | BindParameter[int]) -> ColumnElement[bool]:
    """Return the condition on Task that a body gave it in a meeting or through its chair, or that its people do it."""
    shared = select(PART.parent_id).where(PART.body_id == body_id, PART.parent_id.is_not(None))
    is_given = or_(was_given_in(Meeting.body_id == body_id), Task.chair_body_id == body_id)
    return and_(Task.parent_id.is_(None), or_(is_given, Task.body_id == body_id, Task.id.in_(shared)))


def was_given_in(*meetings: ColumnElement[bool]) -> ColumnElement[bool]:
    """Return the condition on Task that it was given in a meeting that fulfils these conditions."""
    items = select(AgendaItem.id).join(Meeting, Meeting.id == AgendaItem.meeting_id).where(*meetings)
    return came_from({SOURCE: items})


def list_left_over(meeting: Meeting) -> Sequence[AgendaItem]:
    """Return the items that the meeting did not reach or whose vote decided nothing; all items if it was cancelled."""
    statement = select(AgendaItem).where(AgendaItem.meeting_id == meeting.id, AgendaItem.is_listed)
    if meeting.cancelled_at is None:
        left = select_votes().where(or_(in_state(VoteState.PREPARED), is_to_repeat()), ~IS_SETTLED).order_by(None)
        undecided = AgendaItem.id.in_(left.with_only_columns(AgendaItem.id).correlate(None))
        statement = statement.where(or_(AgendaItem.outcome == Outcome.NOT_REACHED, undecided))
    return db.session.scalars(statement.order_by(AgendaItem.position)).all()


def list_latest(body_id: int) -> Sequence[Meeting]:
    """Return the latest meetings of a body, those still to come included, the latest first."""
    statement = select(Meeting).where(Meeting.body_id == body_id, Meeting.cancelled_at.is_(None))
    return db.session.scalars(statement.order_by(Meeting.starts_at.desc(), Meeting.id.desc()).limit(LATEST)).all()
