"""The list of meetings, a meeting's page, its calendar file."""

from flask import Response, redirect, request, url_for
from werkzeug.wrappers import Response as Redirect

from govern.kernel import clock
from govern.meetings import actions, queries, rules
from govern.meetings.forms import meeting_filter
from govern.meetings.queries import ItemSheet, Sheet
from govern.meetings.routes import bp, words
from govern.meetings.routes.replies import reply_choices
from govern.meetings.rules import MeetingState, quorum
from govern.tasks import rules as task_rules
from govern.web.access import actor, allow
from govern.web.pages import page, wants_fragment


@bp.get("/")
@allow(rules.acts)
def index() -> Response:
    """Meetings this person may read: the coming ones, or those that were."""
    chosen = meeting_filter(request.args)
    rows = queries.list_meetings(actor(), chosen=chosen, limit=queries.PAGE_SIZE + 1)
    shown = rows[: queries.PAGE_SIZE]
    last = shown[-1].Meeting if len(rows) > queries.PAGE_SIZE else None
    return page(
        "meetings/index.html",
        fragment="list",
        rows=shown,
        chosen=chosen,
        counts=queries.count_views(actor()),
        cursor=f"{last.starts_at.isoformat()}.{last.id}" if last else None,
        words=words,
        may_manage=rules.may_manage(actor()),
        may_propose=rules.may_propose(actor()),
    )


@bp.get("/<int:meeting_id>")
@allow(rules.may_read, meeting=queries.get_sheet)
def show(meeting: Sheet) -> Response:
    """One meeting: agenda with its votes, who is invited, where the minutes stand."""
    reads_minutes = rules.may_read_minutes(actor(), meeting)
    attendance = queries.list_attendance(meeting.id)
    with_tasks = reads_minutes and meeting.state is MeetingState.HELD
    lines = queries.list_item_lines(actor(), meeting.id, with_tasks=with_tasks)
    return page(
        "meetings/show.html",
        meeting=meeting,
        lines=lines,
        followed_up=words.followed_up(meeting, lines),
        ballots={line.item.id: words.ballot_of(line) for line in lines},
        quorums=quorum.stored(meeting.meeting.quorum),
        runs=rules.runs(meeting.meeting, clock.now()),
        arrives=rules.arrives(meeting.meeting, clock.now()),
        planned=sum(line.item.minutes_planned for line in lines),
        attendance=attendance,
        reply=reply_choices(meeting, [line for line in attendance if line.user_id == actor().user_id]),
        expected=words.expected_of(meeting),
        objections=queries.objections_of([line.item.id for line in lines])
        if meeting.state is MeetingState.HELD
        else {},
        objects=rules.may_object(actor(), meeting),
        me=actor().user_id,
        proposed=queries.count_proposals(meeting.body_id) if meeting.state is MeetingState.PREPARED else 0,
        statement=actions.competition_statement(),
        words=words,
        window=words.window_of(meeting),
        reads_minutes=reads_minutes,
        may_manage=rules.may_manage(actor()),
        may_be_cancelled=rules.may_be_cancelled(
            meeting.state,
            took_place=rules.took_place(
                meeting.minutes_state, [one.presence for one in attendance], [line.item.minute for line in lines]
            ),
        ),
        may_read_tasks=task_rules.reads_of_others(actor()),
        may_approve=rules.may_approve(actor(), meeting),
    )


@bp.get("/<int:meeting_id>/now")
@allow(rules.may_read, meeting=queries.get_sheet)
def now(meeting: Sheet) -> Response | Redirect:
    """Who is here and what is put to the vote, when that has changed since a page showed it (``seen``)."""
    if not wants_fragment():
        return redirect(url_for(".show", meeting_id=meeting.id), code=303)
    runs = rules.runs(meeting.meeting, clock.now())
    if runs and request.args.get("seen") == str(meeting.meeting.changes):
        return Response(status=204)
    return page(
        "meetings/now.html",
        fragment="now",
        meeting=meeting,
        lines=queries.list_item_lines(actor(), meeting.id),
        quorums=quorum.stored(meeting.meeting.quorum),
        runs=runs,
        words=words,
    )


@bp.get("/items/<int:agenda_item_id>")
@allow(rules.may_read, agenda_item=queries.get_item_sheet)
def item(agenda_item: ItemSheet) -> Redirect:
    """Where an item stands: in the minutes for those who may read them, otherwise on the agenda."""
    reads = agenda_item.state is MeetingState.HELD and rules.may_read_minutes(actor(), agenda_item)
    endpoint = ".minutes" if reads else ".show"
    anchor = f"item-{agenda_item.item.id}"
    return redirect(url_for(endpoint, meeting_id=agenda_item.sheet.id, _anchor=anchor), code=302)


@bp.get("/<int:meeting_id>/calendar.ics")
@allow(rules.may_read, meeting=queries.get_sheet)
def calendar(meeting: Sheet) -> Response:
    """The meeting as an iCalendar file (RFC 5545), with a key that stays the same."""
    response = Response(actions.calendar_entry(meeting.meeting), mimetype="text/calendar")
    response.headers["Content-Disposition"] = f"attachment; filename=meeting-{meeting.id}.ics"
    return response
