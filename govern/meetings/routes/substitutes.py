"""Say for whom substitutes stood in, where the attendance is typed or corrected."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.meetings.actions.decided import ask_to_confirm
from govern.meetings.actions.document import store_notes
from govern.meetings.actions.substitutes import record_substitutes
from govern.meetings.forms.substitutes import make_substitute_forms
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import list_attendance, list_seats_of_lines
from govern.meetings.queries.document import get_notes
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.routes.blueprint import bp
from govern.meetings.rules.access import may_manage_meetings
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, submitted
from govern.web.pages import page


@bp.route("/<int:meeting_id>/substitutes", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def substitutes(meeting: Meeting) -> Response:
    form = PlainForm()
    lines = list_attendance(meeting.id)
    seats = list_seats_of_lines(meeting, lines)
    questions = make_substitute_forms(lines, seats, request.form.to_dict(flat=False))

    def act() -> None:
        record_substitutes(actor(), meeting, {question.line: question.chosen for question in questions})
        # An older answer beside the document would otherwise undo this when the minutes are sent.
        notes = get_notes(meeting.id)
        for question in questions:
            notes.typed.pop(question.holder.name, None)
        store_notes(meeting, notes)
        # A decision may have lacked this voter.
        ask_to_confirm(meeting)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".minutes", meeting_id=meeting.id), code=303)
    return page("meetings/substitutes.html", form=form, meeting=meeting, questions=questions)
