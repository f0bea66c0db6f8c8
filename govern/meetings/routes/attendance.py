"""The register of presence: who is in the room or has given a proxy, one press for each change."""

from enum import StrEnum

from flask import request
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError, NotFoundError
from govern.meetings.actions import attendance as attendance_actions
from govern.meetings.actions.attendance import add_attendee, end_meeting, mark_attendee, take_minutes
from govern.meetings.actions.decided import ask_to_confirm
from govern.meetings.actions.handovers import add_voter
from govern.meetings.actions.member_rows import mark_everybody_else, mark_member
from govern.meetings.forms.attendance import GuestForm, NameForm
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import get_attendee, get_with_movements, list_alternates
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.roll_calls import list_latecomers
from govern.meetings.routes import labels
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.register import (
    back_to_register,
    is_list_fixed,
    mark_of_register,
    show_register,
    show_row,
    stands_alone,
)
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.lifecycle import Duty, Mark, Presence
from govern.services.cluster.queries import today_here
from govern.tasks.queries.owners import list_owners
from govern.web.access import actor, allow
from govern.web.forms import accepted, editing, flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.web.shell import wants_fragment


@bp.get("/<int:meeting_id>/attendance")
@allow(may_manage_meetings, meeting=get_meeting)
def attendance(meeting: Meeting) -> Response:
    """Show the list on a page of its own where the minutes are a document. Otherwise it stands beside their items."""
    if not stands_alone(meeting):
        return back_to_register(meeting)
    return show_register(meeting)


@bp.post("/<int:meeting_id>/attendance")
@allow(may_manage_meetings, meeting=get_meeting)
def record_attendance(meeting: Meeting) -> Response:
    """Handle one press in the register.

    ``mark`` names a line and its button ("17 out"), and ``member`` does so for a member without a line. ``rest`` is
    for everybody without an entry, and ``minutes`` makes the actor the one who takes the minutes.
    """
    if "minutes" in request.form:
        take_minutes(actor(), meeting)
    elif rest := request.form.get("rest"):
        mark_everybody_else(actor(), meeting, _choice(Presence, rest))
        ask_to_confirm(meeting)
    elif "member" in request.form:
        key, _space, button = request.form["member"].partition(" ")
        mark_member(actor(), meeting, int(key) if key.isdecimal() else 0, _choice(Mark, button))
    else:
        key, _space, button = request.form.get("mark", "").partition(" ")
        # No line has the key 0, so a malformed one ends as "not found".
        line = get_attendee(int(key) if key.isdecimal() else 0)
        if line.meeting_id != meeting.id:
            raise NotFoundError
        mark_attendee(actor(), line, _choice(Mark, button))
        if meeting.is_over:
            ask_to_confirm(meeting)
        # ``seen`` begins with the meeting's change counter as the page knows it. If this press is the only change
        # that the page lacks, one row is enough.
        was_up_to_date = request.form.get("seen", "").startswith(f"{meeting.changes - 1}-")
        if wants_fragment() and was_up_to_date:
            return show_row(meeting, line)
    if wants_fragment():
        return show_register(meeting)
    return back_to_register(meeting)


@bp.get("/<int:meeting_id>/attendance/now")
@allow(may_manage_meetings, meeting=get_meeting)
def see_register(meeting: Meeting) -> Response:
    """Answer the page's polling with the register, or with 204 if it is still as ``seen``."""
    if not wants_fragment():
        return back_to_register(meeting)
    seen = request.args.get("seen", "")
    # The mark begins with the meeting's change counter. That cheap test comes before counting the room.
    if seen.startswith(f"{meeting.changes}-") and seen == mark_of_register(meeting):
        return Response(status=204)
    return show_register(meeting)


@bp.route("/<int:meeting_id>/attendance/people", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def new_attendee(meeting: Meeting) -> Response:
    """Add a guest to the attendance list by name. The page also offers the members' deputies, who take one press."""
    form = prefilled(GuestForm, member=request.args.get("member", 0, type=int))
    form.offer(list_owners(today_here()))
    if form.validate_on_submit() and accepted(form, lambda: add_attendee(actor(), meeting, **form.values)):
        flash_message(_("%(name)s is now on the list.", name=form.name.data))
        return back_to_register(meeting)
    stand_ins = list_alternates(meeting)
    return page("meetings/add_attendee.html", form=form, meeting=meeting, stand_ins=stand_ins)


@bp.post("/<int:meeting_id>/attendance/alternates")
@allow(may_manage_meetings, meeting=get_meeting)
def add_alternate(meeting: Meeting) -> Response:
    """Put a member's deputy or a seat's new holder on the list as present, by one press."""
    user_id = request.form.get("person", type=int)
    chosen = next((person for person in list_alternates(meeting) if person.user_id == user_id), None)
    if chosen is None:
        raise NotFoundError
    add_voter(actor(), meeting, chosen)
    if wants_fragment():
        return show_register(meeting)
    flash_message(
        _("%(name)s is attending on behalf of %(organisation)s.", name=chosen.name, organisation=chosen.organisation)
    )
    return back_to_register(meeting)


@bp.get("/attendance/<int:attendance_id>")
@allow(may_manage_meetings, attendance=get_attendee)
def attendee(attendance: Attendance) -> Response:
    """Everything that can be noted of one person."""
    return _show_attendee(attendance, editing(NameForm, obj=attendance))


@bp.post("/attendance/<int:attendance_id>/name")
@allow(may_manage_meetings, attendance=get_attendee)
def rename_attendee(attendance: Attendance) -> Response:
    """Correct the name or organisation of a person on the attendance list."""
    form = editing(NameForm, obj=attendance)
    given = {"name": text_value(form.name), "organisation": text_value(form.organisation)}
    if submitted(form, lambda: attendance_actions.rename_attendee(actor(), attendance, **given), _("Saved.")):
        return back_to_register(attendance.meeting)
    return _show_attendee(attendance, form)


@bp.post("/attendance/<int:attendance_id>/duty")
@allow(may_manage_meetings, attendance=get_attendee)
def give_duty(attendance: Attendance) -> Response:
    """This person presides, or takes the minutes."""
    attendance_actions.give_duty(actor(), attendance, _choice(Duty, request.form.get("duty", "")))
    ask_to_confirm(attendance.meeting)
    return back_to_register(attendance.meeting)


@bp.post("/attendance/<int:attendance_id>/from-start")
@allow(may_manage_meetings, attendance=get_attendee)
def mark_from_start(attendance: Attendance) -> Response:
    attendance_actions.mark_from_start(actor(), attendance)
    flash_message(_("%(name)s is now recorded as present from the start of the meeting.", name=attendance.name))
    return back_to_register(attendance.meeting)


@bp.post("/attendance/<int:attendance_id>/remove")
@allow(may_manage_meetings, attendance=get_attendee)
def remove_attendee(attendance: Attendance) -> Response:
    """Take a person off the attendance list, and return to the register."""
    name = attendance.name
    meeting = attendance.meeting
    attendance_actions.remove_attendee(actor(), attendance)
    flash_message(_("%(name)s has been removed from the list.", name=name))
    return back_to_register(meeting)


@bp.post("/<int:meeting_id>/end")
@allow(may_manage_meetings, meeting=get_meeting)
def end(meeting: Meeting) -> Response:
    """End the meeting, so that the minutes can be circulated. With ``over`` "no" it continues after all."""
    over = request.form.get("over") != "no"
    end_meeting(actor(), meeting, over=over)
    ask_to_confirm(meeting)
    flash_message(_("Meeting ended") if over else _("The meeting has resumed."))
    return back_to_register(meeting)


def _show_attendee(attendance: Attendance, form: NameForm) -> Response:
    person = get_with_movements(attendance)
    came_late = bool(list_latecomers(attendance.meeting, [person]))
    return page(
        "meetings/attendee.html",
        form=form,
        meeting=attendance.meeting,
        person=person,
        came_late=came_late,
        fixed=is_list_fixed(attendance.meeting),
        labels=labels,
    )


def _choice[Choice: StrEnum](kind: type[Choice], text: str) -> Choice:
    try:
        return kind(text)
    except ValueError:
        raise InputError(_("Govern did not recognise that choice. Reload the page and try again.")) from None
