"""Recording a meeting that was already held, with its minutes."""

from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.meetings.actions import recording
from govern.meetings.forms.planning import RecordForm
from govern.meetings.models import Meeting
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_manage_meetings
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.services.attachments.forms import uploads
from govern.services.attachments.rules.uploads import MOST_AT_ONCE
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first, take_files


@bp.url_value_preprocessor
def take_more(endpoint: str | None, _values: dict[str, Any] | None) -> None:
    """Old minutes are often scanned; said here, before anything reads the body."""
    if endpoint == "meetings.record_held":
        take_files(MOST_AT_ONCE)


@bp.route("/record", methods=["GET", "POST"])
@allow(may_manage_meetings)
@reads_first
def record_held() -> Response:
    """Enter a meeting that was held, with who came and its minutes; nobody is told."""
    form = RecordForm()
    form.offer([(body.id, body.name) for body in list_bodies()])
    if form.validate_on_submit() and (made := attempt(form, lambda: _record(form))):
        flash_message(_("The meeting has been recorded."))
        return redirect(url_for(".minutes", meeting_id=made.id), code=303)
    return page("meetings/record.html", form=form)


def _record(form: RecordForm) -> Meeting:
    """Record a meeting that was already held from the validated form, and return it."""
    starts_at, ends_at = form.period(current_user.cluster.zone)
    files = uploads(form.files.data or [])
    # The write lock is taken only now, so that nobody waits while large files are read.
    start_writing()
    return recording.record_held(
        actor(),
        get_body_by_id(form.body.data),
        title=text_value(form.title),
        starts_at=starts_at,
        ends_at=ends_at,
        place=text_value(form.place),
        people=form.names(),
        text=text_value(form.text),
        approved=bool(form.approved.data),
        files=files,
    )
