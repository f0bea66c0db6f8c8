"""Calling, moving and cancelling a meeting."""

from datetime import date, datetime

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import invitations
from govern.meetings.actions.agenda import follow_missed, lock_prepared
from govern.meetings.actions.attendance import expect, put_on_list
from govern.meetings.actions.competition import competition_statement
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import list_invited, list_lines, list_participants
from govern.meetings.queries.meetings import list_attendance, list_items
from govern.meetings.rules.competition import check_released
from govern.meetings.rules.lifecycle import CAME, MeetingState, Mode, Presence
from govern.meetings.rules.planning import (
    check_call,
    check_cancelling,
    check_moving,
    check_period,
    notice_days,
    took_place,
)
from govern.people.bodies.rules import BodyKind
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster


def call_meeting(actor: Actor, meeting: Meeting, *, short_notice: str = "") -> None:
    """Fix the agenda, put who takes part on its day on the attendance list and queue the notice to each.

    RuleBrokenError for an agenda that does not say what it is for, for nobody to invite, and for less notice than the
    body asks for without the reason ``short_notice``, which stays on the record.
    """
    lock_prepared(meeting)
    zone, body = get_cluster().zone, meeting.body
    today, meets_on = clock.today(zone), clock.local_day(meeting.starts_at, zone)
    items = list_items(meeting.id)
    participants = list_participants(actor, body, max(today, meets_on))
    check_call(
        meeting.state,
        body.kind,
        called_on=today,
        meets_on=meets_on,
        items=items,
        participants=len(participants),
        short_notice=short_notice,
    )
    check_released(items)
    if meeting.starts_at <= clock.now():
        raise RuleBrokenError(_("This meeting should have begun already. Change its time first."))
    meeting.called_at, meeting.called_by = clock.now(), actor.signature
    meeting.short_notice = _why_short(body.kind, today, meets_on, short_notice)
    meeting.statement = competition_statement()
    for person in {(one.name, one.organisation): one for one in participants}.values():  # two accounts, one person
        put_on_list(meeting, person)
    expect(meeting)
    invitations.called(meeting, body.name, items, participants)
    after = {
        "called_at": meeting.called_at,
        "short_notice": meeting.short_notice,
        "items": [{"position": item.position, "title": item.title, "purpose": item.purpose} for item in items],
        "invited": [person.user_id for person in participants],
    }
    record(actor, "meeting.called", "meeting", meeting.id, after=after)
    follow_missed(actor)  # the next assembly follows up what this one leaves open


def move_meeting(  # noqa: PLR0913 - what can move
    actor: Actor,
    meeting: Meeting,
    *,
    starts_at: datetime,
    ends_at: datetime,
    place: str,
    mode: Mode,
    dial_in: str = "",
    short_notice: str = "",
) -> None:
    """Another time, place or form of a called meeting: everybody invited is told once, and their calendars follow.

    At another time people answer anew.
    """
    db.session.refresh(meeting, with_for_update=True)
    zone, body = get_cluster().zone, meeting.body
    check_period(starts_at, ends_at)
    days = {name: clock.local_day(at, zone) for name, at in (("was", meeting.starts_at), ("now", starts_at))}
    check_moving(meeting.state, body.kind, today=clock.today(zone), short_notice=short_notice, **days)
    if starts_at <= clock.now():
        raise RuleBrokenError(_("This time has passed. Choose a later one."))
    before, was = _place(meeting), meeting.starts_at
    meeting.starts_at, meeting.ends_at, meeting.place, meeting.mode = starts_at, ends_at, place.strip(), mode
    if (after := _place(meeting)) == before and dial_in.strip() == meeting.dial_in:
        return
    meeting.dial_in = dial_in.strip()
    meeting.moves += 1
    if days["now"] != days["was"]:
        meeting.short_notice = _why_short(body.kind, clock.today(zone), days["now"], short_notice)
    if starts_at != was:
        for line in list_lines(meeting.id):
            line.answer, line.answered_at = None, None
            if line.presence not in CAME:  # who stands at the door already stays there
                line.presence = Presence.INVITED
    expect(meeting)
    invitations.moved(meeting, body.name, list_invited(meeting.id), was=was)
    record(actor, "meeting.moved", "meeting", meeting.id, before=before, after=after | {"reason": short_notice.strip()})


def _why_short(kind: BodyKind, today: date, meets_on: date, reason: str) -> str:
    """The reason as it stays on the record; "" where the notice is long enough."""
    given, asked = notice_days(kind, today, meets_on)
    return reason.strip() if given < asked else ""


def _place(meeting: Meeting) -> dict[str, object]:
    return {name: getattr(meeting, name) for name in ("starts_at", "ends_at", "place", "mode")}


def cancel_meeting(actor: Actor, meeting: Meeting, *, reason: str) -> None:
    """The meeting does not take place; whoever was invited is told why."""
    db.session.refresh(meeting, with_for_update=True)
    state = meeting.state
    presences = [line.presence for line in list_attendance(meeting.id)]
    said = [item.minute for item in list_items(meeting.id)]
    check_cancelling(state, reason, took_place=took_place(meeting.minutes_state, presences, said))
    meeting.cancelled_at, meeting.cancel_reason = clock.now(), reason.strip()
    db.session.flush()
    if state is not MeetingState.PREPARED:
        invitations.cancelled(meeting, meeting.body.name, list_invited(meeting.id))
    record(actor, "meeting.cancelled", "meeting", meeting.id, after={"reason": meeting.cancel_reason})
