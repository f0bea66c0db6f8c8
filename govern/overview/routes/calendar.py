"""A person's calendar: their meetings, the closings of their votes, and the days on which their tasks are due."""

from collections.abc import Iterable, Sequence
from datetime import UTC, date, timedelta
from typing import Any
from urllib.parse import urlsplit

from flask import url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response
lazy from icalendar import Alarm, Calendar, Event

from govern.config import address
from govern.kernel import clock
from govern.kernel.actor import VOTING_ROLES, Role
from govern.kernel.errors import NotFoundError
from govern.meetings.actions.calendar import event_of
from govern.meetings.queries.lists import list_own_meetings
from govern.overview.routes.blueprint import bp
from govern.people.accounts.queries.acting import list_acting_as
from govern.people.accounts.queries.people import get_user
from govern.people.bodies.queries import get_seat
from govern.services.cluster.queries import today_here, translated_for
from govern.services.notifications.actions.calendar_feed import feed_owner
from govern.tasks.models import Task
from govern.tasks.queries.access import list_barred_task_ids
from govern.tasks.queries.tasks import list_owed
from govern.tasks.rules import ANSWERING_ROLES, SECRETARIAT, Owner
from govern.voting.votes.queries.access import seat_holder
from govern.voting.votes.queries.reminders import count_extensions, list_closings
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.rules.access import may_see_vote
from govern.web.access import allow, public

PRODUCT = "-//Govern//Calendar//EN"
SHOWN_AS = timedelta(minutes=30)
"""How long the entry of a closing is. Calendar programs refuse or hide an entry that takes no time."""


@bp.get("/votes/<int:vote_id>/closing.ics")
@allow(may_see_vote, vote=get_vote_detail)
def closing(vote: VoteDetail) -> Response:
    """Send the closing of a vote as a calendar entry. A vote has none before it opens."""
    if vote.vote.closes_at is None:
        raise NotFoundError
    events = _closing_events([(vote.vote, vote.motion.shown_title, vote.body_name)])
    return _send_calendar(events, f"vote-{vote.vote.id}.ics")


@bp.get("/calendar/<token>.ics")
@public("Whoever holds a person's private calendar address may read its dates")
def calendar(token: str) -> Response:
    """Send the private calendar of the token's owner. What was withdrawn or cancelled stays, struck out."""
    owner = get_user(feed_owner(token))
    appointments = list_acting_as(owner.id, today_here(), tuple(Role))
    voting_appointments = [appointment for appointment in appointments if appointment.role in VOTING_ROLES]
    member_ids = [appointment.member_id for appointment in voting_appointments if appointment.member_id]
    seat_ids = [appointment.seat_id for appointment in voting_appointments if appointment.seat_id]
    with translated_for(owner):
        events = []
        if owner.active:
            events += [event_of(meeting) for meeting in list_own_meetings(owner.id)]
        events += _closing_events([tuple(row) for row in list_closings(member_ids, seat_ids)])
        events += [_task_event(task, task.due_on) for task in _open_tasks(owner.id, appointments) if task.due_on]
        return _send_calendar(events, "govern.ics")


def _open_tasks(user_id: int, appointments: Iterable[Any]) -> list[Task]:
    """Return the tasks that the holder of these appointments answers for and has no conflict of interest in."""
    tasks = list_owed(user_id, _owners(appointments))
    body_id = next((task.body_id for task in tasks if task.body_id), None)
    if body_id is None:
        # Only a task of a body can be kept from one of its people.
        return list(tasks)
    hidden = list_barred_task_ids(seat_holder(user_id, body_id), [task.id for task in tasks])
    return [task for task in tasks if task.id not in hidden]


def _closing_events(votes: Sequence[tuple[Any, ...]]) -> list[Event]:
    """Return an entry that ends at the closing for each (vote, title, label), with an alarm a day before."""
    extensions = count_extensions([vote.id for vote, _title, _label in votes])
    events = []
    for vote, title, label in votes:
        is_withdrawn = vote.withdrawn_at is not None
        # A calendar replaces the entry it imported earlier only with one of a higher sequence (RFC 5546).
        sequence = extensions.get(vote.id, 0)
        if vote.completed_at is not None:
            sequence += 1
        if is_withdrawn:
            sequence += 1
            summary = _("Vote withdrawn: %(title)s", title=title)
        else:
            summary = _("Vote closes: %(title)s", title=title)
        event = _new_event(f"vote-{vote.id}", url_for("votes.show", vote_id=vote.id), summary, label)
        event.add("sequence", sequence)
        event.add("status", "CANCELLED" if is_withdrawn else "CONFIRMED")
        event.add("dtstart", (vote.closes_at - SHOWN_AS).astimezone(UTC))
        event.add("dtend", vote.closes_at.astimezone(UTC))
        if not is_withdrawn:
            alarm = Alarm()
            alarm.add("action", "DISPLAY")
            alarm.add("description", summary)
            alarm.add("trigger", -timedelta(days=1))
            event.add_component(alarm)
        events.append(event)
    return events


def _task_event(task: Task, due_on: date) -> Event:
    summary = _("Task due: %(title)s", title=task.title)
    event = _new_event(f"task-{task.id}", url_for("tasks.show", task_id=task.id), summary, task.source_label)
    # In iCalendar a whole day ends on the next one.
    event.add("dtstart", due_on)
    event.add("dtend", due_on + timedelta(days=1))
    return event


def _new_event(key: str, path: str, summary: str, label: str) -> Event:
    link = address(path)
    event = Event()
    event.add("uid", f"{key}@{urlsplit(link).hostname}")
    event.add("dtstamp", clock.now())
    event.add("summary", summary)
    event.add("url", link)
    event.add("description", f"{label}\n{link}".strip())
    # A deadline must not show its owner as busy.
    event.add("transp", "TRANSPARENT")
    return event


def _send_calendar(events: Iterable[Event], file_name: str) -> Response:
    ical = Calendar()
    ical.add("prodid", PRODUCT)
    ical.add("version", "2.0")
    ical.add("method", "PUBLISH")
    for event in events:
        ical.add_component(event)
    response = Response(bytes(ical.to_ical()), mimetype="text/calendar")
    response.headers["Content-Disposition"] = f"attachment; filename={file_name}"
    return response


def _owners(appointments: Iterable[Any]) -> set[Owner]:
    """For whom the holder of these appointments answers."""
    found = set()
    for appointment in appointments:
        if appointment.seat_id:
            found.add(Owner(body_id=get_seat(appointment.seat_id).body_id))
        elif appointment.role in ANSWERING_ROLES:
            found.add(Owner(member_id=appointment.member_id))
        elif appointment.role is Role.LIAISON:
            found.add(Owner(department_id=appointment.department_id))
        elif appointment.role is Role.SECRETARIAT:
            found.add(SECRETARIAT)
    return found
