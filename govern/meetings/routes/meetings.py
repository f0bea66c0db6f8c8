"""The list of meetings, a meeting's page, and the answers to its invitation."""

from datetime import timedelta
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, NotFoundError
from govern.meetings.actions import attendance as attendance_actions
from govern.meetings.actions.attendance import send_stand_in
from govern.meetings.actions.competition import competition_statement
from govern.meetings.actions.invitations import calendar_entry, read_token, reply_token
from govern.meetings.forms import meeting_filter
from govern.meetings.models import AgendaItem, Attendance, Meeting
from govern.meetings.queries.agenda import count_proposals
from govern.meetings.queries.attendance import lines_of, list_stand_ins
from govern.meetings.queries.lists import count_views, list_meetings
from govern.meetings.queries.meetings import (
    get_item,
    get_meeting,
    list_attendance,
    list_item_lines,
    objections_of,
)
from govern.meetings.queries.presence import count_here
from govern.meetings.queries.votes import Glance, day_of_meeting, get_glance
from govern.meetings.routes import bp, labels
from govern.meetings.routes.attendance import takes_proxies
from govern.meetings.routes.ballots import steps_of
from govern.meetings.rules import lifecycle
from govern.meetings.rules.access import (
    acts,
    may_approve,
    may_give_proxy,
    may_manage,
    may_object,
    may_propose,
    may_read,
    may_read_minutes,
)
from govern.meetings.rules.lifecycle import Answer, MeetingState, Mode
from govern.meetings.rules.minutes import arrives
from govern.meetings.rules.planning import may_be_cancelled, took_place
from govern.people.accounts.queries.people import get_user
from govern.tasks import rules as task_rules
from govern.voting.votes.rules.access import may_see
from govern.web.access import actor, allow, find_actor, public
from govern.web.forms import accepted, flash_message
from govern.web.pages import page, wants_fragment
from govern.web.paging import PAGE_SIZE, cut

# --- Whether people come: answered from the mail without signing in, or from the meeting's page.


@bp.route("/replies/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from an invitation may say whether that person comes to the meeting")
def reply(token: str) -> Response:
    """Keep the answer; another one can follow until the meeting begins."""
    meeting, lines = _invited(token)
    user = get_user(lines[0].user_id or 0)
    form, who = FlaskForm(), Actor(user.id, user.name, label=lines[0].organisation)
    if not (form.validate_on_submit() and accepted(form, lambda: _keep(who, meeting, lines))):
        choices = reply_choices(meeting, lines, token)
        return page("meetings/reply.html", form=form, meeting=meeting, words=labels, reply=choices)
    me = find_actor()
    if me is not None and me.user_id == user.id and may_read(me, meeting):
        flash_message(_("Your answer is saved. You can change it until the meeting begins."))
        return redirect(url_for(".show", meeting_id=meeting.id, _anchor="reply"), code=303)
    return redirect(url_for(".reply", token=token), code=303)


def _invited(token: str) -> tuple[Meeting, list[Attendance]]:
    meeting_id, user_id = read_token(token)
    lines = list(lines_of(meeting_id, user_id))
    if not lines:
        raise NotFoundError
    return get_meeting(meeting_id), lines


def _keep(who: Actor, meeting: Meeting, lines: list[Attendance]) -> None:
    instead = request.form.get("instead", type=int)
    line = next((line for line in lines if line.id == request.form.get("line", type=int)), lines[0])
    if instead is not None:
        send_stand_in(who, line, instead)
    else:
        answers = {answer.value: answer for answer in (Answer.YES, Answer.ONLINE, Answer.NO)}
        if (answer := answers.get(request.form.get("answer", ""))) is None:
            raise InputError(_("Press one of the answers below."))
        attendance_actions.reply(who, meeting, who.user_id, answer)


def reply_choices(meeting: Meeting, lines: list[Attendance], token: str = "") -> dict[str, object] | None:
    """What the block of answers needs; None where this person is not invited or the meeting has begun."""
    if not lines or meeting.state is not MeetingState.CALLED:
        return None
    return {
        "token": token or reply_token(meeting.id, lines[0].user_id or 0),
        "lines": lines,
        "others": {key: others.values() for key, others in list_stand_ins(lines, day_of_meeting(meeting)).items()},
        "by_proxy": any(line.member_id for line in lines) and takes_proxies(meeting),
        "online": meeting.mode is not Mode.IN_PERSON,
        "on_site": meeting.mode is not Mode.ONLINE,
    }


# --- The list of meetings, a meeting's page, its calendar file.


@bp.get("/")
@allow(acts)
def index() -> Response:
    """Meetings this person may read: the coming ones, or those that were."""
    chosen = meeting_filter(request.args)
    rows = list_meetings(actor(), chosen=chosen, limit=PAGE_SIZE + 1)
    found = cut(rows, key=lambda row: f"{row.Meeting.starts_at.isoformat()}.{row.Meeting.id}")
    return page(
        "meetings/index.html",
        fragment="list",
        rows=found.rows,
        chosen=chosen,
        counts=count_views(actor()),
        cursor=found.older,
        words=labels,
        may_manage=may_manage(actor()),
        may_propose=may_propose(actor()),
    )


@bp.get("/<int:meeting_id>")
@allow(may_read, meeting=get_meeting)
def show(meeting: Meeting) -> Response:
    """One meeting: agenda with its votes, who is invited, where the minutes stand."""
    reads_minutes = may_read_minutes(actor(), meeting)
    attendance, me = list_attendance(meeting.id), actor().user_id
    with_tasks = reads_minutes and meeting.state is MeetingState.HELD
    lines = list_item_lines(actor(), meeting.id, with_tasks=with_tasks)
    forecasts = meeting.state is MeetingState.CALLED and may_approve(actor(), meeting)
    return page(
        "meetings/show.html",
        lines=lines,
        followed_up=labels.followed_up(meeting, lines),
        steps=steps_of(meeting, lines, in_room=False),
        **_now(get_glance(meeting.id)) | {"meeting": meeting},
        second_call=meeting.second_call_after and meeting.starts_at + timedelta(minutes=meeting.second_call_after),
        gives_proxy=may_give_proxy(actor(), meeting) and takes_proxies(meeting),
        arrives=arrives(meeting, clock.now()),
        planned=sum(line.item.minutes_planned for line in lines),
        attendance=attendance,
        reply=reply_choices(meeting, [line for line in attendance if line.user_id == me]),
        expected=labels.expected_of(meeting, attendance) if forecasts else None,
        objections=objections_of([line.item.id for line in lines]) if meeting.state is MeetingState.HELD else {},
        objects=may_object(actor(), meeting),
        me=me,
        proposed=count_proposals(meeting.body_id) if meeting.state is MeetingState.PREPARED else 0,
        statement=competition_statement(),
        words=labels,
        window=labels.window_of(meeting),
        reads_minutes=reads_minutes,
        may_manage=may_manage(actor()),
        may_be_cancelled=may_be_cancelled(
            meeting.state,
            took_place=took_place(
                meeting.minutes_state, [one.presence for one in attendance], [line.item.minute for line in lines]
            ),
        ),
        may_read_tasks=task_rules.reads_of_others(actor()),
        may_approve=may_approve(actor(), meeting),
    )


@bp.get("/<int:meeting_id>/now")
@allow(may_read, meeting=get_glance)
def now(meeting: Glance) -> Response:
    """The vote that is open on phones, for the chair the quorum too, when that has changed since it was ``seen``."""
    if not wants_fragment():
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    shown = _now(meeting, request.args.get("seen"))
    if not shown:
        return Response(status=204)
    return page("meetings/now.html", fragment="now", words=labels, **shown)


def _now(glance: Glance, seen: str | None = None) -> dict[str, Any]:
    """Empty where it was ``seen``. Only chair and secretariat count the room: a thousand phones would count it each."""
    if not lifecycle.runs(glance, clock.now()):
        return {"runs": False}
    shown: dict[str, Any] = {"runs": True, "glance": glance, "mark": str(glance.vote_id or 0)}
    if may_approve(actor(), glance):
        meeting = get_meeting(glance.id)
        count = count_here(meeting)
        shown |= {"meeting": meeting, "count": count, "mark": f"{shown['mark']}-{meeting.changes}-{count.mark}"}
    if shown["mark"] == seen:
        return {}
    return shown | {"on_phones": glance.vote and may_see(actor(), glance.vote)}


@bp.get("/items/<int:agenda_item_id>")
@allow(may_read, agenda_item=get_item)
def item(agenda_item: AgendaItem) -> Response:
    """Where an item stands: in the minutes for those who may read them, otherwise on the agenda."""
    reads = agenda_item.state is MeetingState.HELD and may_read_minutes(actor(), agenda_item)
    endpoint = ".minutes" if reads else ".show"
    anchor = f"item-{agenda_item.id}"
    return redirect(url_for(endpoint, meeting_id=agenda_item.meeting.id, _anchor=anchor), code=302)


@bp.get("/<int:meeting_id>/calendar.ics")
@allow(may_read, meeting=get_meeting)
def calendar(meeting: Meeting) -> Response:
    """The meeting as an iCalendar file (RFC 5545), with a key that stays the same."""
    response = Response(calendar_entry(meeting), mimetype="text/calendar")
    response.headers["Content-Disposition"] = f"attachment; filename=meeting-{meeting.id}.ics"
    return response
