"""Recording a meeting that was already held, with its minutes."""

from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.database import start_writing
from govern.kernel.errors import InputError
from govern.meetings.actions import recording
from govern.meetings.actions.document import add_document, read_document
from govern.meetings.actions.planning import change_meeting
from govern.meetings.forms.planning import RecordForm
from govern.meetings.models import Meeting
from govern.meetings.queries.bylaws import first_meeting_lacks_statutes
from govern.meetings.queries.meetings import find_meeting_on, get_meeting
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_manage_meetings
from govern.people.bodies.queries import get_body_by_id, list_bodies
from govern.services.attachments.forms import uploads
from govern.services.attachments.rules.uploads import MOST_AT_ONCE
from govern.voting.bylaws.routes.statutes import ask_for_statutes
from govern.web.access import actor, allow
from govern.web.forms import attempt, date_value, flash_message, run_and_flash, text_value
from govern.web.pages import page
from govern.web.transaction import reads_first, take_files


@bp.url_value_preprocessor
def take_more(endpoint: str | None, _values: dict[str, Any] | None) -> None:
    """Old minutes are often scanned; said here, before anything reads the body."""
    if endpoint in {"meetings.record_held", "meetings.upload_minutes", "meetings.set_item_readers"}:
        take_files(MOST_AT_ONCE)


@bp.route("/record", methods=["GET", "POST"])
@allow(may_manage_meetings)
@reads_first
def record_held() -> Response:
    """Enter a meeting that was held, with who came and its minutes; nobody is told."""
    if first_meeting_lacks_statutes() and (to_statutes := ask_for_statutes()):
        return to_statutes
    form = RecordForm()
    form.offer([(body.id, body.name) for body in list_bodies()])
    same_day = None
    if form.validate_on_submit():
        if not form.another.data:
            same_day = find_meeting_on(form.body.data, date_value(form.day))
        # Minutes that were approved at the time are filed as one item, which leaves no room for a planned agenda.
        has_document = not form.approved.data
        if same_day is not None and not (same_day.has_passed_uncalled and has_document):
            form.form_errors = [
                _(
                    "This governing body already has a meeting on that date. "
                    "Use the existing meeting, or confirm that you are recording a different one."
                )
            ]
        elif next_page := attempt(form, lambda: _record(form, same_day)):
            flash_message(_("Past meeting recorded"))
            return redirect(next_page, code=303)
    return page("meetings/record.html", form=form, same_day=same_day)


@bp.post("/<int:meeting_id>/held")
@allow(may_manage_meetings, meeting=get_meeting)
def record_planned(meeting: Meeting) -> Response:
    """Say that a meeting which was scheduled here, and called in some other way, has taken place."""
    run_and_flash(lambda: recording.record_planned(actor(), meeting), _("Past meeting recorded"))
    return redirect(url_for(".show", meeting_id=meeting.id), code=303)


def _record(form: RecordForm, planned: Meeting | None) -> str:
    """Record the meeting from the validated form, and return the address of the next step."""
    files = uploads(form.files.data or [])
    text = text_value(form.text)
    upload = None
    if not form.approved.data:
        if len(files) > 1:
            raise InputError(_("Choose a single file containing the minutes. You can add other documents afterwards."))
        upload = read_document(files[0] if files else None, text)
    # The write lock is taken only now, so that nobody waits while large files are read.
    start_writing()
    meeting = _enter_meeting(form, planned)
    if upload is not None:
        add_document(actor(), meeting, upload)
        return url_for(".preview_minutes", meeting_id=meeting.id)
    recording.file_whole(actor(), meeting, text=text, files=files)
    return url_for(".minutes", meeting_id=meeting.id)


def _enter_meeting(form: RecordForm, planned: Meeting | None) -> Meeting:
    """Record a new meeting, or the one that was ``planned`` for that day with the details that are typed now."""
    starts_at, ends_at = form.period(current_user.cluster.zone)
    title = text_value(form.title)
    place = text_value(form.place)
    if planned is None:
        body = get_body_by_id(form.body.data)
        return recording.record_held(
            actor(), body, title=title, starts_at=starts_at, ends_at=ends_at, place=place, people=form.names()
        )
    place = place or planned.place
    change_meeting(actor(), planned, title=title, starts_at=starts_at, ends_at=ends_at, place=place, mode=planned.mode)
    recording.record_planned(actor(), planned, form.names())
    return planned
