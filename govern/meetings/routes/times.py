"""When a meeting opened and ended: one press in the room, or typed until the minutes are approved."""

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.meetings.actions import roll_calls, second_call
from govern.meetings.actions.attendance import mark_from_start
from govern.meetings.actions.recorded_day import correct_day
from govern.meetings.forms.attendance import RecordedTimesForm, SecondCallForm, TimesForm
from govern.meetings.forms.times import clock_time, nearest_instant
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import list_with_movements
from govern.meetings.queries.bylaws import days_to_reconvene, second_call_after
from govern.meetings.queries.meetings import day_of_meeting, get_meeting
from govern.meetings.queries.roll_calls import list_latecomers
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.register import back_to_register, propose_calls, show_register, stands_alone
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.lifecycle import MinutesState
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.choices import SelectChoice
from govern.web.forms import accepted, date_value, editing, run_and_flash, submitted
from govern.web.pages import page
from govern.web.shell import wants_fragment


@bp.post("/<int:meeting_id>/open")
@allow(may_manage_meetings, meeting=get_meeting)
def open_meeting(meeting: Meeting) -> Response:
    run_and_flash(lambda: roll_calls.open_meeting(actor(), meeting), _("The meeting has been opened."))
    return redirect(url_for(".edit_minutes", meeting_id=meeting.id), code=303)


@bp.route("/<int:meeting_id>/times", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def correct_times(meeting: Meeting) -> Response:
    """State when the meeting opened and ended, and who was there before they were ticked off."""
    ended = clock_time(meeting.ended_at) if meeting.ended_at else None
    form_class = RecordedTimesForm if meeting.recorded else TimesForm
    form = editing(form_class, day=day_of_meeting(meeting), opened=clock_time(meeting.opening_time), ended=ended)
    latecomers = {}
    if meeting.minutes_state is MinutesState.DRAFT:
        latecomers = {line.id: line for line in list_latecomers(meeting, list_with_movements(meeting.id))}
    hour = formats.current().hour
    form.from_start.choices = [
        SelectChoice(line.id, f"{line.name}, {hour(line.movements[0].at)}") for line in latecomers.values()
    ]

    def act() -> None:
        if isinstance(form, RecordedTimesForm):
            correct_day(actor(), meeting, date_value(form.day))
        opened_at = nearest_instant(form.opened.data, meeting.opening_time)
        ended_at = None
        if form.ended.data is not None:
            ended_at = nearest_instant(form.ended.data, meeting.ended_at or meeting.ends_at)
        roll_calls.state_times(actor(), meeting, opened_at=opened_at, ended_at=ended_at)
        for line_id in form.from_start.data or ():
            mark_from_start(actor(), latecomers[line_id])

    back = url_for(".preview_minutes" if stands_alone(meeting) else ".edit_minutes", meeting_id=meeting.id)
    if submitted(form, act, _("Saved.")):
        return redirect(back, code=303)
    return page("meetings/times.html", form=form, meeting=meeting, back=back)


@bp.post("/<int:meeting_id>/attendance/second-call")
@allow(may_manage_meetings, meeting=get_meeting)
def state_second_call(meeting: Meeting) -> Response:
    """Tick or untick, once the meeting is over, that it was opened on second call."""
    form = SecondCallForm()

    def act() -> None:
        wait = second_call_after(meeting)
        if meeting.reconvened or (not wait and days_to_reconvene(meeting) is not None):
            second_call.state_reconvened(actor(), meeting, reconvened=form.second_call.data)
            return
        first, second = propose_calls(meeting, wait)
        opened_at = nearest_instant(form.opened.data, second) if form.second_call.data else None
        first_call = nearest_instant(form.first_call.data, first)
        second_call.state_second_call(actor(), meeting, opened_at, first_call=first_call)

    if not (form.validate_on_submit() and accepted(form, act)):
        return show_register(meeting, refused=form)
    if wants_fragment():
        return show_register(meeting, swaps_opening=not stands_alone(meeting))
    return back_to_register(meeting)
