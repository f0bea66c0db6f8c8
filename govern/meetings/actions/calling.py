"""Calling, moving and cancelling a meeting."""

from datetime import datetime

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import invitations
from govern.meetings.actions.agenda import follow_missed, lock_prepared
from govern.meetings.actions.attendance import put_on_list
from govern.meetings.actions.competition import competition_statement
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import (
    Addressee,
    days_asked,
    list_invited,
    list_lines,
    list_waits,
    list_without_delegate,
    plan_notice,
)
from govern.meetings.queries.meetings import list_attendance, list_items
from govern.meetings.queries.votes import day_of_meeting, list_prepared, second_call_after, words_to_vote
from govern.meetings.rules.competition import check_released
from govern.meetings.rules.lifecycle import CAME, MeetingState, Mode, Presence
from govern.meetings.rules.planning import (
    check_call,
    check_cancelling,
    check_moving,
    check_period,
    took_place,
)
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.votes.actions.lifecycle import announce_vote


def call_meeting(actor: Actor, meeting: Meeting, *, short_notice: str = "") -> None:
    """Fix the agenda, give notice of its votes, put who takes part on the attendance list and queue the notice.

    RuleBrokenError for an empty agenda, words that wait for a release, nobody to invite, and for less notice than is
    asked for without the reason ``short_notice``, which stays on the record.
    """
    lock_prepared(meeting)
    items, notice, voted = list_items(meeting.id), plan_notice(actor, meeting), words_to_vote(meeting.id)
    days = {"given": notice.given, "asked": notice.asked}
    check_call(meeting.state, **days, items=len(items), participants=notice.recipients, short_notice=short_notice)
    for item in items:
        check_released(item, *voted.get(item.id, ()))
    if meeting.starts_at <= clock.now():
        raise RuleBrokenError(_("This meeting should have begun already. Change its time first."))
    for vote, _item, _motion in list_prepared(meeting.id):
        if vote.announced_at is None:
            announce_vote(actor, vote, expires_at=vote.expires_at, with_agenda=True)
    meeting.called_at, meeting.called_by = clock.now(), actor.signature
    meeting.notice_days = notice.asked
    meeting.short_notice = short_notice.strip() if notice.given < notice.asked else ""
    meeting.unreached = "\n".join(member.name for member in notice.unreached)
    meeting.second_call_after, meeting.statement = second_call_after(meeting), competition_statement()
    once = {(one.name, one.organisation): one for one in notice.participants}  # two accounts, one person
    for person in once.values():
        put_on_list(meeting, person)
    db.session.flush()
    invitations.called(meeting, notice.participants, notice.others)
    after = {
        "called_at": meeting.called_at,
        "short_notice": meeting.short_notice,
        "items": [{"position": item.position, "title": item.title, "purpose": item.purpose} for item in items],
        "invited": [person.user_id for person in notice.participants],
        "members_written_to": [member.member_id for member in notice.others if member.addresses],
        "unreached": [member.member_id for member in notice.unreached],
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
    check_period(starts_at, ends_at)
    day = clock.local_day(starts_at, get_cluster().zone)
    given, asked = (day - today_here()).days, days_asked(meeting, list_waits(meeting, day))
    same_day = day == day_of_meeting(meeting)
    check_moving(meeting.state, given=given, asked=asked, same_day=same_day, short_notice=short_notice)
    if starts_at <= clock.now():
        raise RuleBrokenError(_("This time has passed. Choose a later one."))
    before, was = _place(meeting), meeting.starts_at
    meeting.starts_at, meeting.ends_at, meeting.place, meeting.mode = starts_at, ends_at, place.strip(), mode
    if (after := _place(meeting)) == before and dial_in.strip() == meeting.dial_in:
        return
    meeting.dial_in = dial_in.strip()
    meeting.moves += 1
    if not same_day:
        meeting.short_notice = short_notice.strip() if given < asked else ""
    if starts_at != was:
        for line in list_lines(meeting.id):
            line.answer, line.answered_at = None, None
            if line.presence not in CAME:  # who stands at the door already stays there
                line.presence = Presence.INVITED
    db.session.flush()
    invitations.moved(meeting, list_invited(meeting.id), _others(meeting), was=was)
    record(actor, "meeting.moved", "meeting", meeting.id, before=before, after=after | {"reason": short_notice.strip()})


def _others(meeting: Meeting) -> list[Addressee]:
    """The members of which nobody is on the list."""
    listed = {line.member_id for line in list_lines(meeting.id)}
    return list_without_delegate(meeting.body, day_of_meeting(meeting), listed)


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
        invitations.cancelled(meeting, list_invited(meeting.id), _others(meeting))
    record(actor, "meeting.cancelled", "meeting", meeting.id, after={"reason": meeting.cancel_reason})
