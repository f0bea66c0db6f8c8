"""Sending the minutes out: what everybody will read, and what in it does not fit together, are shown first."""

from flask import Response, redirect, url_for
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response as Redirect

from govern.meetings.actions import minutes
from govern.meetings.queries.sheets import MeetingDetail, get_sheet
from govern.meetings.routes import bp, words
from govern.meetings.routes.hints import hints_of
from govern.meetings.routes.minutes import document_of
from govern.meetings.rules.access import may_manage
from govern.meetings.rules.course import MinutesState
from govern.meetings.rules.minutes import last_day_for_corrections
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import submitted
from govern.web.pages import page


@bp.route("/<int:meeting_id>/circulate", methods=["GET", "POST"])
@allow(may_manage, meeting=get_sheet)
def circulate(meeting: MeetingDetail) -> Response | Redirect:
    """Show the minutes as they will go out, and send them to the people of the body."""
    form = FlaskForm()
    if submitted(
        form,
        lambda: minutes.circulate(actor(), meeting.meeting),
        _("The minutes are circulated. Corrections are possible for ten days."),
    ):
        return redirect(url_for(".minutes", meeting_id=meeting.id), code=303)
    told = document_of(meeting)
    found = told["minutes"]
    return page(
        "meetings/circulate.html",
        form=form,
        until=last_day_for_corrections(today_here()),
        hints=hints_of(meeting, found.lines, found.attendance) if meeting.minutes_state == MinutesState.DRAFT else [],
        words=words,
        **told,
    )
