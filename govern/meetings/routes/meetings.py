"""The list of meetings, the page of one meeting, and its calendar file."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from flask import redirect, request, url_for
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.meetings.actions.calendar import calendar_entry
from govern.meetings.actions.competition import competition_statement
from govern.meetings.forms.lists import meeting_filter
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.attendance import list_attendance, list_own_lines
from govern.meetings.queries.glance import get_glance
from govern.meetings.queries.item_lines import ItemLine, list_given_tasks, list_item_lines
from govern.meetings.queries.lists import list_meetings
from govern.meetings.queries.meetings import get_meeting, get_source_item
from govern.meetings.queries.member_rows import list_member_rows
from govern.meetings.queries.objections import objections_of
from govern.meetings.queries.old_minutes import count_old_minutes
from govern.meetings.queries.open_tasks import list_tasks_for
from govern.meetings.queries.proposals import count_proposals
from govern.meetings.queries.reach import reach_of_meeting, was_posted_in_time
from govern.meetings.queries.secret_elections import find_unable_to_vote
from govern.meetings.routes import labels
from govern.meetings.routes.ballots import steps_of
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.now import describe_now
from govern.meetings.routes.proxies import takes_proxies
from govern.meetings.routes.replies import reply_choices
from govern.meetings.rules import lifecycle
from govern.meetings.rules.access import (
    may_give_proxy,
    may_list_meetings,
    may_manage_meetings,
    may_object_to_item,
    may_oversee_meeting,
    may_propose_items,
    may_read_meeting,
    may_read_minutes,
)
from govern.meetings.rules.lifecycle import MeetingState, MinutesState
from govern.meetings.rules.planning import may_be_cancelled, took_place
from govern.meetings.rules.register import is_arrival_time
from govern.services.cluster.queries import today_here
from govern.services.notifications.rules.notices import Reach
from govern.tasks import rules as task_rules
from govern.voting.votes.queries.reach import describe_notice_counts
from govern.voting.votes.queries.register import statuses_of
from govern.voting.votes.rules.access import reads_rolls
from govern.voting.votes.rules.decisions import ActKind
from govern.web.access import actor, allow, any_role, reader
from govern.web.pages import page
from govern.web.paging import PAGE_SIZE, cut
from govern.web.shell import skip_menu_counts


@bp.get("/")
@allow(may_list_meetings)
def index() -> Response:
    """Meetings this person may read: the coming ones, or those that were."""
    chosen = meeting_filter(request.args)
    # One row more than a page holds tells whether another page follows.
    rows = list_meetings(reader(), chosen=chosen, limit=PAGE_SIZE + 1)
    found = cut(rows, key=lambda row: f"{row.Meeting.starts_at.isoformat()}.{row.Meeting.id}")
    return page(
        "meetings/index.html",
        fragment="list",
        rows=found.rows,
        chosen=chosen,
        old_count=count_old_minutes(reader()),
        cursor=found.older,
        labels=labels,
        may_manage=may_manage_meetings(actor()),
        may_propose=any_role(may_propose_items),
    )


@bp.get("/<int:meeting_id>")
@allow(may_read_meeting, meeting=get_meeting)
def show(meeting: Meeting) -> Response:
    """One meeting: agenda with its votes, who is invited, where the minutes stand."""
    reads_minutes = may_read_minutes(actor(), meeting)
    oversees = may_oversee_meeting(actor(), meeting)
    user_id = actor().user_id
    # A whole hall opens this page at once, so a delegate reads nobody else's line and counts no menu.
    own_lines = list_own_lines(meeting, user_id)
    attendance = list_attendance(meeting.id) if oversees else ()
    is_gathering = is_arrival_time(meeting, clock.now()) or lifecycle.is_running(meeting, clock.now())
    if is_gathering and not oversees:
        skip_menu_counts()
        reach = Reach()
    else:
        reach = reach_of_meeting(meeting)
    with_tasks = reads_minutes and meeting.state is MeetingState.HELD
    lines = list_item_lines(actor(), meeting.id)
    # Before the meeting, chair and secretariat see whether enough have said yes for a quorum.
    shows_forecast = meeting.state is MeetingState.CALLED and oversees
    now = describe_now(get_glance(meeting.id))
    now["meeting"] = meeting
    return page(
        "meetings/show.html",
        fragment="items",
        lines=lines,
        given_tasks=list_given_tasks(meeting.id, lines) if with_tasks else (),
        is_overdue=task_rules.is_overdue,
        today=today_here(),
        later_acts=_find_later_acts(meeting, lines),
        open_tasks=list_tasks_for(actor(), meeting),
        steps=steps_of(meeting, lines, in_room=False),
        **now,
        second_call=meeting.second_call_after and meeting.starts_at + timedelta(minutes=meeting.second_call_after),
        gives_proxy=may_give_proxy(actor(), meeting) and takes_proxies(meeting),
        arrives=is_arrival_time(meeting, clock.now()),
        checked_at=clock.now(),
        begins=_plan_times(meeting, lines),
        planned=sum(line.item.minutes_planned for line in lines),
        attendance=attendance,
        unable_to_vote=find_unable_to_vote(meeting, lines, attendance) if oversees else None,
        reply=reply_choices(meeting, own_lines),
        expected=labels.expected_of(meeting, attendance) if shows_forecast else None,
        objections=objections_of([line.item.id for line in lines]) if meeting.state is MeetingState.HELD else {},
        objects=may_object_to_item(actor(), meeting),
        me=user_id,
        reach=reach,
        notice_missed=describe_notice_counts(reach.counts, is_final=reach.is_final),
        posted_in_time=was_posted_in_time(meeting),
        reads_rolls=reads_rolls(actor()),
        proposed=count_proposals(meeting.body_id) if meeting.state is MeetingState.PREPARED else 0,
        statement=competition_statement(),
        labels=labels,
        window=labels.window_of(meeting),
        reads_minutes=reads_minutes,
        may_manage=may_manage_meetings(actor()),
        may_be_cancelled=may_be_cancelled(
            meeting.state,
            took_place=took_place(
                meeting.minutes_state, [person.presence for person in attendance], [line.item.minute for line in lines]
            ),
        ),
        may_read_tasks=task_rules.may_read_tasks_of_others(actor()),
        may_approve=oversees,
    )


def _find_later_acts(meeting: Meeting, lines: Sequence[ItemLine]) -> dict[int, ActKind | None]:
    """Return, by the id of each decision of a meeting whose minutes are out, what has suspended or ended it since."""
    if meeting.minutes_state is MinutesState.DRAFT:
        return {}
    decisions = []
    for line in lines:
        decisions += [vote.detail.decision for vote in line.held]
        decisions += [decided.decision for decided in line.decided]
    decision_ids = [decision.id for decision in decisions if decision is not None]
    if not decision_ids:
        return {}
    return {key: status.kind for key, status in statuses_of(decision_ids, today_here()).items()}


@bp.get("/<int:meeting_id>/people")
@allow(may_read_meeting, meeting=get_meeting)
def people(meeting: Meeting) -> Response:
    """Who is invited and what they answered; for those who may read the minutes also how many came."""
    attendance = list_attendance(meeting.id)
    by_presence = []
    if meeting.state is MeetingState.HELD and may_read_minutes(actor(), meeting):
        by_presence = labels.by_presence(meeting, attendance)
    return page(
        "meetings/people.html",
        fragment="invited",
        meeting=meeting,
        attendance=attendance,
        unlisted=[row.name for row in list_member_rows(meeting) if not row.lines],
        by_presence=by_presence,
        labels=labels,
    )


def _plan_times(meeting: Meeting, lines: Sequence[ItemLine]) -> dict[int, datetime]:
    """Return, by key of the item, when it begins if those before it take their planned time."""
    begins = {}
    at = meeting.starts_at
    for line in lines:
        begins[line.item.id] = at
        at += timedelta(minutes=line.item.minutes_planned)
    return begins


@bp.get("/items/<int:agenda_item_id>")
@allow(may_read_meeting, agenda_item=get_source_item)
def item(agenda_item: AgendaItem) -> Response:
    """Redirect to the item: in the minutes for those who may read them, otherwise on the agenda."""
    reads = agenda_item.state is MeetingState.HELD and may_read_minutes(actor(), agenda_item)
    endpoint = ".minutes" if reads else ".show"
    anchor = f"item-{agenda_item.id}"
    return redirect(url_for(endpoint, meeting_id=agenda_item.meeting.id, _anchor=anchor), code=302)


@bp.get("/<int:meeting_id>/calendar.ics")
@allow(may_read_meeting, meeting=get_meeting)
def calendar(meeting: Meeting) -> Response:
    """The meeting as an iCalendar file (RFC 5545), with a key that stays the same."""
    response = Response(calendar_entry(meeting), mimetype="text/calendar")
    response.headers["Content-Disposition"] = f"attachment; filename=meeting-{meeting.id}.ics"
    return response
