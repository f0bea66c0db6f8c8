"""The register of presence: who is in the room or has given a proxy, one press for each change."""

from datetime import timedelta
from enum import StrEnum
from typing import Any, TypeVar

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.errors import InputError, NotFoundError
from govern.meetings import signals
from govern.meetings.actions import attendance as attendance_actions
from govern.meetings.actions import minutes
from govern.meetings.actions.attendance import add_attendee, end_meeting, give_proxy, mark, mark_rest, take_minutes
from govern.meetings.forms import GuestForm, NameForm, ProxyForm
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import list_alternates, vote_of
from govern.meetings.queries.meetings import (
    get_attendee,
    get_meeting,
    get_with_movements,
    has_attendance_correction,
    list_with_movements,
)
from govern.meetings.queries.presence import Count, count_register, list_given
from govern.meetings.queries.votes import most_proxies, second_call_after
from govern.meetings.routes import bp, labels
from govern.meetings.rules import lifecycle
from govern.meetings.rules.access import may_give_proxy, may_manage
from govern.meetings.rules.lifecycle import Duty, Mark, MinutesState, Presence
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import today_here
from govern.tasks import queries as tasks
from govern.web.access import actor, allow
from govern.web.forms import accepted, editing, flash_message, prefilled, submitted, text_value
from govern.web.pages import page, wants_fragment


def takes_proxies(meeting: Meeting, most: int | None = None) -> bool:
    """Whether one can be given for this meeting now; ``most``: what its rules allow, where that is known."""
    ahead = meeting.body_kind is BodyKind.ASSEMBLY and not meeting.is_over
    return ahead and signals.proxies.find() is not None and (most_proxies(meeting) if most is None else most) > 0


@bp.route("/<int:meeting_id>/proxies", methods=["GET", "POST"])
@allow(may_give_proxy, meeting=get_meeting)
def proxies(meeting: Meeting) -> Response:
    """Give a proxy, and see those given: the secretariat all of them, a delegate those it gave or holds."""
    me, offered = actor(), signals.proxies.find()
    if offered is None:  # an installation without proxies
        return page("meetings/proxies.html", meeting=meeting, given=[], held=[], most=0, staff=me.is_staff)
    form = prefilled(ProxyForm, member=me.member_id or 0)
    members = [(each.id, each.name) for each in list_roll(today_here()) if me.is_staff or each.id == me.member_id]
    form.offer(members, [(key, f"{person}, {member}") for key, person, member in offered.holders(me.member_id)])

    def act() -> None:
        holder = get_user(form.holder.data)
        give_proxy(me, meeting, member_id=form.member.data, holder=holder, paper=text_value(form.paper))

    done = _("The proxy is entered.") if me.is_staff else _("The proxy is given. It counts once it is accepted.")
    if submitted(form, act, done):
        return redirect(url_for(".proxies", meeting_id=meeting.id), code=303)
    every = list_given(meeting, today_here())
    return page(
        "meetings/proxies.html",
        form=form,
        meeting=meeting,
        given=[each for each in every if me.is_staff or each.member_id == me.member_id],
        held=[each for each in every if each.holder_id == me.user_id and not me.is_staff],
        most=most_proxies(meeting),
        staff=me.is_staff,
    )


Choice = TypeVar("Choice", bound=StrEnum)


@bp.get("/<int:meeting_id>/attendance")
@allow(may_manage, meeting=get_meeting)
def attendance(meeting: Meeting) -> Response:
    """The register stands on the page where minutes are written."""
    return _back(meeting.id)


@bp.post("/<int:meeting_id>/attendance")
@allow(may_manage, meeting=get_meeting)
def record_attendance(meeting: Meeting) -> Response:
    """One press: ``mark`` names a person and what it does ("17 out"), ``rest`` is for everybody not recorded yet.

    ``minutes``: who presses takes the minutes.
    """
    if "minutes" in request.form:
        take_minutes(actor(), meeting)
    elif rest := request.form.get("rest"):
        mark_rest(actor(), meeting, _choice(Presence, rest))
    else:
        key, _space, made = request.form.get("mark", "").partition(" ")
        line = get_attendee(int(key) if key.isdecimal() else 0)
        if line.meeting_id != meeting.id:
            raise NotFoundError
        mark(actor(), line, _choice(Mark, made))
        if wants_fragment() and request.form.get("seen", "").startswith(f"{meeting.changes - 1}-"):
            return _row(meeting, line)  # the page has every other change
    if wants_fragment():
        return _register(meeting)
    return _back(meeting.id)


@bp.get("/<int:meeting_id>/attendance/now")
@allow(may_manage, meeting=get_meeting)
def see_register(meeting: Meeting) -> Response:
    """The register, when it has changed since a page showed it (``seen``); nothing otherwise."""
    if not wants_fragment():
        return _back(meeting.id)
    seen = request.args.get("seen", "")
    if seen.startswith(f"{meeting.changes}-") and seen == _head(meeting, count_register(meeting))["mark"]:
        return Response(status=204)
    return _register(meeting)


@bp.route("/<int:meeting_id>/attendance/people", methods=["GET", "POST"])
@allow(may_manage, meeting=get_meeting)
def new_attendee(meeting: Meeting) -> Response:
    form = prefilled(GuestForm, member=request.args.get("member", 0, type=int))
    form.offer(tasks.list_owners(today_here()))
    if form.validate_on_submit() and accepted(form, lambda: add_attendee(actor(), meeting, **form.values)):
        flash_message(_("%(name)s is on the list.", name=form.name.data))
        return _back(meeting.id)
    stand_ins = list_alternates(meeting)
    return page("meetings/add_attendee.html", form=form, meeting=meeting, stand_ins=stand_ins)


@bp.post("/<int:meeting_id>/attendance/alternates")
@allow(may_manage, meeting=get_meeting)
def add_alternate(meeting: Meeting) -> Response:
    """One of those who may stand in, by one press."""
    asked = request.form.get("person", type=int)
    chosen = next((one for one in list_alternates(meeting) if one.user_id == asked), None)
    if chosen is None:
        raise NotFoundError
    add_attendee(
        actor(),
        meeting,
        name=chosen.name,
        organisation=chosen.organisation,
        presence=Presence.PRESENT,
        member_id=chosen.member_id,
        user_id=chosen.user_id,
    )
    flash_message(_("%(name)s is here for %(organisation)s.", name=chosen.name, organisation=chosen.organisation))
    return _back(meeting.id)


@bp.get("/attendance/<int:attendance_id>")
@allow(may_manage, attendance=get_attendee)
def attendee(attendance: Attendance) -> Response:
    """Everything that can be noted of one person."""
    return _show_attendee(attendance, editing(NameForm, obj=attendance))


@bp.post("/attendance/<int:attendance_id>/name")
@allow(may_manage, attendance=get_attendee)
def rename_attendee(attendance: Attendance) -> Response:
    form = editing(NameForm, obj=attendance)
    given = {"name": text_value(form.name), "organisation": text_value(form.organisation)}
    if submitted(form, lambda: minutes.rename_attendee(actor(), attendance, **given), _("Saved.")):
        return _back(attendance.meeting_id)
    return _show_attendee(attendance, form)


@bp.post("/attendance/<int:attendance_id>/duty")
@allow(may_manage, attendance=get_attendee)
def give_duty(attendance: Attendance) -> Response:
    """This person presides, or takes the minutes."""
    attendance_actions.give_duty(actor(), attendance, _choice(Duty, request.form.get("duty", "")))
    return _back(attendance.meeting_id)


@bp.post("/attendance/<int:attendance_id>/remove")
@allow(may_manage, attendance=get_attendee)
def remove_attendee(attendance: Attendance) -> Response:
    name, meeting_id = attendance.name, attendance.meeting_id
    attendance_actions.remove_attendee(actor(), attendance)
    flash_message(_("%(name)s is removed from the list.", name=name))
    return _back(meeting_id)


@bp.post("/<int:meeting_id>/end")
@allow(may_manage, meeting=get_meeting)
def end(meeting: Meeting) -> Response:
    """The meeting is over, so that the minutes can be circulated; ``over`` "no": it goes on after all."""
    over = request.form.get("over") != "no"
    end_meeting(actor(), meeting, over=over)
    flash_message(_("Meeting ended") if over else _("The meeting continues."))
    return _back(meeting.id)


def _back(meeting_id: int) -> Response:
    return redirect(url_for(".edit_minutes", meeting_id=meeting_id, _anchor="register"), code=303)


def _register(meeting: Meeting) -> Response:
    return page("meetings/register.html", fragment="register", meeting=meeting, words=labels, **context(meeting))


def _row(meeting: Meeting, line: Attendance) -> Response:
    """One line of the register, and beside it what its change has made of the quorum and the proxies."""
    person = get_with_movements(line)
    shown = _head(meeting, count_register(meeting)) | {"person": person, "pressed": True}
    response = page("meetings/register_row.html", fragment="pressed", meeting=meeting, words=labels, **shown)
    response.headers["HX-Retarget"] = f"#attendee-{line.id}"
    return response


def _head(meeting: Meeting, count: Count) -> dict[str, Any]:
    """What stands around the list; ``mark`` changes with all of it."""
    wait, now = second_call_after(meeting), clock.now()
    awaited = wait and meeting.second_call_at is None and lifecycle.runs(meeting, now)
    second_call = meeting.starts_at + timedelta(minutes=wait) if awaited else None
    is_due = second_call is not None and second_call <= now
    return {
        "count": count,
        "second_call": second_call,
        "second_call_due": is_due,
        "fixed": meeting.minutes_state is not MinutesState.DRAFT and not has_attendance_correction(meeting.id),
        "mark": f"{meeting.changes}-{count.mark}{is_due:d}",
    }


def _show_attendee(attendance: Attendance, form: NameForm) -> Response:
    person = get_with_movements(attendance)
    return page("meetings/attendee.html", form=form, meeting=attendance.meeting, person=person, words=labels)


def _choice(kind: type[Choice], text: str) -> Choice:
    try:
        return kind(text)
    except ValueError:
        raise InputError(_("This entry is unknown. Reload the page and press the button again.")) from None


def context(meeting: Meeting) -> dict[str, Any]:
    """What the register needs: everybody by group, and whether enough are here.

    Nobody's line moves by a press: a second press at the same place would meet somebody else.
    """
    people = list_with_movements(meeting.id)
    count, listed = count_register(meeting, people), {one.member_id for one in people}
    members = count.roll if meeting.body_kind is BodyKind.ASSEMBLY else ()
    return _head(meeting, count) | {
        "unlisted": [line for line in members if line.member_id not in listed],
        "people": [one for one in people if vote_of(meeting.body_kind, one) is not None],
        "guests": [one for one in people if vote_of(meeting.body_kind, one) is None],
        "minuted": any(one.duty is Duty.MINUTES for one in people),
        "takes_proxies": takes_proxies(meeting, count.most_proxies),
    }
