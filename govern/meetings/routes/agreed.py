"""Correcting a task that was agreed under an item."""

from flask import url_for
from flask_babel import gettext as _
from sqlalchemy import select
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.meetings.actions.agreed import describe_line, take_out
from govern.meetings.models import ActionItem
from govern.meetings.queries.minutes import get_agreed
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.writing import back_to_item, item_href
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.lifecycle import MinutesState
from govern.tasks.models import Task
from govern.tasks.signals import MinutedLine
from govern.web.access import actor, allow
from govern.web.forms import flash_message


def find_minuted_line(task: Task) -> MinutedLine | None:
    """Return what the form of a task shows of its line in the minutes, unless it has none or they are approved."""
    line = db.session.scalars(select(ActionItem).filter_by(task_id=task.id)).one_or_none()
    if line is None or line.item.minutes_state is MinutesState.APPROVED:
        return None
    return MinutedLine(
        words=describe_line(line),
        is_draft=line.item.minutes_state is MinutesState.DRAFT,
        page_href=item_href(line.item),
        remove_href=url_for("meetings.remove_agreed", agreed_id=line.id),
    )


@bp.post("/agreed/<int:agreed_id>/remove")
@allow(may_manage_meetings, agreed=get_agreed)
def remove_agreed(agreed: ActionItem) -> Response:
    """Strike a task that was never agreed from the minutes, and cancel it."""
    take_out(actor(), agreed)
    flash_message(_("The task has been removed from the minutes and cancelled."))
    return back_to_item(agreed.item)
