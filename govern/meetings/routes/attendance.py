"""The register of presence: who is in the room or has given a proxy, one press for each change."""

import re
from datetime import timedelta
from enum import StrEnum
from typing import Any, TypeVar

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.errors import InputError, NotFoundError
from govern.meetings.actions import attendance as attendance_actions
from govern.meetings.actions.attendance import add_attendee, end_meeting, mark_attendee, mark_rest, take_minutes
from govern.meetings.actions.decided import ask_to_confirm
from govern.meetings.actions.handovers import add_voter
from govern.meetings.forms.attendance import GuestForm, NameForm
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import (
    get_attendee,
    get_with_movements,
    list_alternates,
    list_attendance,
    list_with_movements,
    vote_now,
)
from govern.meetings.queries.bylaws import second_call_after
from govern.meetings.queries.meetings import get_meeting
from govern.meetings.queries.minutes import has_attendance_correction
from govern.meetings.queries.presence import Headcount, count_for_mark, count_register
from govern.meetings.queries.roll_calls import list_latecomers
from govern.meetings.routes import labels
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.proxies import takes_proxies
from govern.meetings.rules import lifecycle
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.lifecycle import Duty, Mark, MinutesState, Presence
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.tasks.queries.owners import list_owners
from govern.web.access import actor, allow
from govern.web.forms import accepted, editing, flash_message, prefilled, submitted, text_value
from govern.web.pages import page
from govern.web.shell import wants_fragment

Choice = TypeVar("Choice", bound=StrEnum)


@bp.get("/<int:meeting_id>/attendance")
@allow(may_manage_meetings, meeting=get_meeting)
def attendance(meeting: Meeting) -> Response:
    """Redirect to the register, which is on the page where minutes are written."""
    return _back_to_register(meeting.id)


@bp.post("/<int:meeting_id>/attendance")
@allow(may_manage_meetings, meeting=get_meeting)
def record_attendance(meeting: Meeting) -> Response:
    """Handle one press in the register.

    ``mark`` names a line and its button ("17 out"), ``rest`` is for everybody without an entry, and ``minutes``
    makes the actor the one who takes the minutes.
    """
    if "minutes" in request.form:
        take_minutes(actor(), meeting)
    elif any(re.fullmatch(r"p\d+", name) for name in request.form):
        _record_whole_list(meeting)
    elif rest := request.form.get("rest"):
        mark_rest(actor(), meeting, _choice(Presence, rest))
        ask_to_confirm(meeting)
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
            return _show_row(meeting, line)
    if wants_fragment():
        return _show_register(meeting)
    return _back_to_register(meeting.id)


def _record_whole_list(meeting: Meeting) -> None:
    """Record the form of 0.1.0, which has a field for each line ("p17") beside ``rest``."""
    marks = {}
    for line in list_attendance(meeting.id):
        if chosen := request.form.get(f"p{line.id}"):
            marks[line.id] = _choice(Presence, chosen)
    attendance_actions.record_attendance(actor(), meeting, marks)
    if rest := request.form.get("rest"):
        mark_rest(actor(), meeting, _choice(Presence, rest))


@bp.get("/<int:meeting_id>/attendance/now")
@allow(may_manage_meetings, meeting=get_meeting)
def see_register(meeting: Meeting) -> Response:
    """Answer the page's polling with the register, or with 204 if it is still as ``seen``."""
    if not wants_fragment():
        return _back_to_register(meeting.id)
    seen = request.args.get("seen", "")
    # The mark begins with the meeting's change counter. That cheap test comes before counting the room.
    if seen.startswith(f"{meeting.changes}-") and seen == _describe_quorum(meeting, count_for_mark(meeting))["mark"]:
        return Response(status=204)
    return _show_register(meeting)


@bp.route("/<int:meeting_id>/attendance/people", methods=["GET", "POST"])
@allow(may_manage_meetings, meeting=get_meeting)
def new_attendee(meeting: Meeting) -> Response:
    """Add a guest to the attendance list by name. The page also offers the members' deputies, who take one press."""
    form = prefilled(GuestForm, member=request.args.get("member", 0, type=int))
    form.offer(list_owners(today_here()))
    if form.validate_on_submit() and accepted(form, lambda: add_attendee(actor(), meeting, **form.values)):
        flash_message(_("%(name)s is now on the list.", name=form.name.data))
        return _back_to_register(meeting.id)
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
        return _show_register(meeting)
    flash_message(_("%(name)s is here for %(organisation)s.", name=chosen.name, organisation=chosen.organisation))
    return _back_to_register(meeting.id)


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
        return _back_to_register(attendance.meeting_id)
    return _show_attendee(attendance, form)


@bp.post("/attendance/<int:attendance_id>/duty")
@allow(may_manage_meetings, attendance=get_attendee)
def give_duty(attendance: Attendance) -> Response:
    """This person presides, or takes the minutes."""
    attendance_actions.give_duty(actor(), attendance, _choice(Duty, request.form.get("duty", "")))
    ask_to_confirm(attendance.meeting)
    return _back_to_register(attendance.meeting_id)


@bp.post("/attendance/<int:attendance_id>/from-start")
@allow(may_manage_meetings, attendance=get_attendee)
def mark_from_start(attendance: Attendance) -> Response:
    attendance_actions.mark_from_start(actor(), attendance)
    flash_message(_("%(name)s now counts as present from the start.", name=attendance.name))
    return _back_to_register(attendance.meeting_id)


@bp.post("/attendance/<int:attendance_id>/remove")
@allow(may_manage_meetings, attendance=get_attendee)
def remove_attendee(attendance: Attendance) -> Response:
    """Take a person off the attendance list, and return to the register."""
    name = attendance.name
    meeting_id = attendance.meeting_id
    attendance_actions.remove_attendee(actor(), attendance)
    flash_message(_("%(name)s has been removed from the list.", name=name))
    return _back_to_register(meeting_id)


@bp.post("/<int:meeting_id>/end")
@allow(may_manage_meetings, meeting=get_meeting)
def end(meeting: Meeting) -> Response:
    """End the meeting, so that the minutes can be circulated. With ``over`` "no" it continues after all."""
    over = request.form.get("over") != "no"
    end_meeting(actor(), meeting, over=over)
    ask_to_confirm(meeting)
    flash_message(_("Meeting ended") if over else _("The meeting has resumed."))
    return _back_to_register(meeting.id)


def _back_to_register(meeting_id: int) -> Response:
    return redirect(url_for(".edit_minutes", meeting_id=meeting_id, _anchor="register"), code=303)


def _show_register(meeting: Meeting) -> Response:
    return page(
        "meetings/register.html", fragment="register", meeting=meeting, labels=labels, **describe_register(meeting)
    )


def _show_row(meeting: Meeting, line: Attendance) -> Response:
    """Render one line of the register, together with the quorum and the proxies, which its change may affect."""
    person = get_with_movements(line)
    shown = _describe_quorum(meeting, count_register(meeting)) | {"person": person, "pressed": True}
    response = page("meetings/register_row.html", fragment="pressed", meeting=meeting, labels=labels, **shown)
    response.headers["HX-Retarget"] = f"#attendee-{line.id}"
    return response


def _describe_quorum(meeting: Meeting, count: Headcount) -> dict[str, Any]:
    """Return what the register shows around its list, and a ``mark`` that changes whenever any of it does."""
    wait = second_call_after(meeting)
    now = clock.now()
    second_call = None
    # A second call, with its lower quorum, is offered this many minutes after the start, until it is opened.
    if wait and meeting.second_call_at is None and lifecycle.is_running(meeting, now):
        second_call = meeting.starts_at + timedelta(minutes=wait)
    is_due = second_call is not None and second_call <= now
    return {
        "count": count,
        "vote_now": vote_now,
        "second_call": second_call,
        "second_call_due": is_due,
        "fixed": _is_list_fixed(meeting),
        # The count and the second call can change without any press, so the change counter alone is not enough.
        "mark": f"{meeting.changes}-{count.mark}{is_due:d}",
    }


def _is_list_fixed(meeting: Meeting) -> bool:
    """Return whether the minutes have locked the register. An accepted correction opens it until they are approved."""
    if meeting.minutes_state is MinutesState.CIRCULATED:
        return not has_attendance_correction(meeting.id)
    return meeting.minutes_state is MinutesState.APPROVED


def _show_attendee(attendance: Attendance, form: NameForm) -> Response:
    person = get_with_movements(attendance)
    came_late = bool(list_latecomers(attendance.meeting, [person]))
    return page(
        "meetings/attendee.html",
        form=form,
        meeting=attendance.meeting,
        person=person,
        came_late=came_late,
        fixed=_is_list_fixed(attendance.meeting),
        labels=labels,
    )


def _choice(kind: type[Choice], text: str) -> Choice:
    try:
        return kind(text)
    except ValueError:
        raise InputError(_("This entry was not recognised. Reload the page and press the button again.")) from None


def describe_register(meeting: Meeting) -> dict[str, Any]:
    """Return what the register's template needs: voters, guests, members with nobody listed, and the quorum."""
    # The order never depends on presence. If a press moved a line, a second press would hit somebody else.
    people = list_with_movements(meeting.id)
    count = count_register(meeting, people)
    unlisted = []
    new_holders = []
    if meeting.body_kind is BodyKind.ASSEMBLY:
        listed = {person.member_id for person in people}
        unlisted = [line for line in count.roll if line.member_id not in listed]
    elif {line.seat_id for line in count.roll} - {person.voting_seat_id for person in people}:
        # Nobody on the list votes for some seat, so it may have a new holder.
        new_holders = list_alternates(meeting)
    seats_without_vote = {person.seat_id for person in people if person.seat_id}
    seats_without_vote -= {line.seat_id for line in count.roll if line.entitled}
    return _describe_quorum(meeting, count) | {
        "new_holders": new_holders,
        "unlisted": unlisted,
        "has_substitutes": meeting.body_kind is not BodyKind.ASSEMBLY and bool(seats_without_vote),
        "people": [person for person in people if vote_now(meeting, person) is not None],
        "guests": [person for person in people if vote_now(meeting, person) is None],
        "minuted": any(person.duty is Duty.MINUTES for person in people),
        "takes_proxies": takes_proxies(meeting, count.most_proxies),
    }
