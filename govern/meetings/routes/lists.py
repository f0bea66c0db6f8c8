"""The list of meetings, a meeting's page, its calendar file."""

from flask import Response, redirect, request, url_for
from werkzeug.wrappers import Response as Redirect

from govern.kernel import clock
from govern.meetings.actions.calendar import calendar_entry
from govern.meetings.actions.guard import competition_statement
from govern.meetings.forms import meeting_filter
from govern.meetings.queries.guard import objections_of
from govern.meetings.queries.lists import count_views, list_meetings
from govern.meetings.queries.next_agenda import count_proposals
from govern.meetings.queries.sheets import (
    ItemSheet,
    MeetingDetail,
    get_item_sheet,
    get_sheet,
    list_attendance,
    list_item_lines,
)
from govern.meetings.routes import bp, words
from govern.meetings.routes.replies import reply_choices
from govern.meetings.rules import quorum, voting
from govern.meetings.rules.access import (
    acts,
    may_approve,
    may_manage,
    may_object,
    may_propose,
    may_read,
    may_read_minutes,
)
from govern.meetings.rules.course import MeetingState
from govern.meetings.rules.minutes import arrives
from govern.meetings.rules.planning import may_be_cancelled, took_place
from govern.tasks import rules as task_rules
from govern.web.access import actor, allow
from govern.web.pages import page, wants_fragment
from govern.web.paging import PAGE_SIZE, cut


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
        words=words,
        may_manage=may_manage(actor()),
        may_propose=may_propose(actor()),
    )


@bp.get("/<int:meeting_id>")
@allow(may_read, meeting=get_sheet)
def show(meeting: MeetingDetail) -> Response:
    """One meeting: agenda with its votes, who is invited, where the minutes stand."""
    reads_minutes = may_read_minutes(actor(), meeting)
    attendance = list_attendance(meeting.id)
    with_tasks = reads_minutes and meeting.state is MeetingState.HELD
    lines = list_item_lines(actor(), meeting.id, with_tasks=with_tasks)
    return page(
        "meetings/show.html",
        meeting=meeting,
        lines=lines,
        followed_up=words.followed_up(meeting, lines),
        ballots={line.item.id: words.ballot_of(line) for line in lines},
        quorums=quorum.stored(meeting.meeting.quorum),
        runs=voting.runs(meeting.meeting, clock.now()),
        arrives=arrives(meeting.meeting, clock.now()),
        planned=sum(line.item.minutes_planned for line in lines),
        attendance=attendance,
        reply=reply_choices(meeting, [line for line in attendance if line.user_id == actor().user_id]),
        expected=words.expected_of(meeting),
        objections=objections_of([line.item.id for line in lines]) if meeting.state is MeetingState.HELD else {},
        objects=may_object(actor(), meeting),
        me=actor().user_id,
        proposed=count_proposals(meeting.body_id) if meeting.state is MeetingState.PREPARED else 0,
        statement=competition_statement(),
        words=words,
        window=words.window_of(meeting),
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
@allow(may_read, meeting=get_sheet)
def now(meeting: MeetingDetail) -> Response | Redirect:
    """Who is here and what is put to the vote, when that has changed since a page showed it (``seen``)."""
    if not wants_fragment():
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    runs = voting.runs(meeting.meeting, clock.now())
    if runs and request.args.get("seen") == str(meeting.meeting.changes):
        return Response(status=204)
    return page(
        "meetings/now.html",
        fragment="now",
        meeting=meeting,
        lines=list_item_lines(actor(), meeting.id),
        quorums=quorum.stored(meeting.meeting.quorum),
        runs=runs,
        words=words,
    )


@bp.get("/items/<int:agenda_item_id>")
@allow(may_read, agenda_item=get_item_sheet)
def item(agenda_item: ItemSheet) -> Redirect:
    """Where an item stands: in the minutes for those who may read them, otherwise on the agenda."""
    reads = agenda_item.state is MeetingState.HELD and may_read_minutes(actor(), agenda_item)
    endpoint = ".minutes" if reads else ".show"
    anchor = f"item-{agenda_item.item.id}"
    return redirect(url_for(endpoint, meeting_id=agenda_item.sheet.id, _anchor=anchor), code=302)


@bp.get("/<int:meeting_id>/calendar.ics")
@allow(may_read, meeting=get_sheet)
def calendar(meeting: MeetingDetail) -> Response:
    """The meeting as an iCalendar file (RFC 5545), with a key that stays the same."""
    response = Response(calendar_entry(meeting.meeting), mimetype="text/calendar")
    response.headers["Content-Disposition"] = f"attachment; filename=meeting-{meeting.id}.ics"
    return response
