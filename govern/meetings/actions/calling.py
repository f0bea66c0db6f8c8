"""Calling, moving and cancelling a meeting."""

from datetime import datetime

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.meetings.actions import invitations
from govern.meetings.actions.competition import competition_statement
from govern.meetings.actions.conflict_mails import send_all_entered
from govern.meetings.actions.holder_lines import put_on_list
from govern.meetings.actions.invited import update_list
from govern.meetings.actions.locks import lock_prepared, lock_unsealed
from govern.meetings.actions.missed_goals import update_missed_goals_item
from govern.meetings.actions.reconvening import check_reconvened, set_reconvened
from govern.meetings.actions.revisions import note_revision
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import list_attendance, list_invited, list_lines
from govern.meetings.queries.bylaws import (
    first_meeting_lacks_statutes,
    leaves_second_call_open,
    list_rules,
    second_call_after,
)
from govern.meetings.queries.meetings import day_of_meeting, list_items
from govern.meetings.queries.notice import Notice, agenda_given_at, days_asked, list_waits, plan_notice
from govern.meetings.queries.participants import Addressee, list_without_delegate
from govern.meetings.queries.reach import change_topic, meeting_topic, premise_of_meeting
from govern.meetings.queries.roll_calls import find_opening
from govern.meetings.queries.seal import read_whole
from govern.meetings.queries.votes import list_prepared, words_to_vote
from govern.meetings.rules.competition import check_released
from govern.meetings.rules.lifecycle import CAME, MeetingState, Mode, Presence
from govern.meetings.rules.planning import (
    PostedNotice,
    check_call,
    check_cancelling,
    check_moving,
    check_period,
    check_posted_notice,
    took_place,
)
from govern.people.bodies.rules import BodyKind
from govern.services.audit.actions import record
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.notifications.actions.notices import begin_notice
from govern.services.notifications.queries import list_unsent_addresses
from govern.voting.bylaws.queries.statutes import statutes_missing_error
from govern.voting.votes.actions.preparing import announce_vote


def call_meeting(
    actor: Actor,
    meeting: Meeting,
    *,
    short_notice: str = "",
    posted: PostedNotice | None = None,
    reconvened: bool = False,
) -> None:
    """Call the meeting: fix its agenda, announce its votes, fill the attendance list and queue the notice.

    Refuse an empty agenda, a meeting with nobody to invite, and fewer days of notice than the by-laws ask for unless
    ``short_notice`` gives the reason, which stays on the record. The actor is recorded as confirming that the agenda
    has nothing that competitors must decide alone. ``posted``: an earlier notice outside Govern, from which the days
    are counted. ``reconvened``: it is the second call of a meeting that had no quorum.
    """
    lock_prepared(meeting)
    if first_meeting_lacks_statutes(meeting.body_id):
        raise statutes_missing_error()
    items = list_items(meeting.id)
    if posted is not None:
        check_posted_notice(posted, today=today_here(), meets_on=day_of_meeting(meeting))
    notice = plan_notice(meeting, posted)
    vote_texts = words_to_vote(meeting.id)
    check_call(
        meeting.state,
        given=notice.given,
        asked=notice.asked,
        items=len(items),
        participants=notice.recipients + len(notice.uninvited),
        short_notice=short_notice,
    )
    # Words about competitors' prices or customers, in an item or its votes, must have been released.
    for item in items:
        check_released(item, *vote_texts.get(item.id, ()))
    if meeting.starts_at <= clock.now():
        raise RuleBrokenError(_("This meeting's start time has passed. Change the start time first."))
    for vote, _item, _motion in list_prepared(meeting.id):
        if vote.announced_at is None:
            announce_vote(actor, vote, expires_at=vote.expires_at, with_agenda=True)
    set_reconvened(actor, meeting, reconvened=reconvened)
    meeting.called_at = clock.now()
    meeting.called_by = actor.signature
    meeting.competition_confirmed_by = actor.signature
    # What the notice says is stored now, so that the minutes stay true when the by-laws change.
    meeting.notice_days = notice.asked
    meeting.short_notice = short_notice.strip() if notice.given < notice.asked else ""
    _store_posted_notice(actor, meeting, posted)
    _begin_notice_of_day(meeting, notice)
    _store_second_call(meeting)
    meeting.statement = competition_statement()
    # A person with two accounts gets one line.
    people = {(person.name, person.organisation): person for person in notice.participants}
    for person in people.values():
        put_on_list(meeting, person)
    db.session.flush()
    invitations.send_notice(meeting, notice.participants, notice.others)
    send_all_entered(meeting)
    after = {
        "called_at": meeting.called_at,
        "short_notice": meeting.short_notice,
        "competition_confirmed_by": meeting.competition_confirmed_by,
        "items": [{"position": item.position, "title": item.title, "purpose": item.purpose} for item in items],
        "invited": [person.user_id for person in notice.participants],
        "members_written_to": [member.member_id for member in notice.others if member.addresses],
        "unreached": [member.member_id for member in notice.unreached],
    }
    record(actor, "meeting.called", "meeting", meeting.id, after=after)
    # This agenda is fixed now, so from here on missed goals go on that of the next assembly.
    update_missed_goals_item(actor)


def _begin_notice_of_day(meeting: Meeting, notice: Notice) -> None:
    """Note who has to be told of the meeting's day, and who cannot be written to."""
    if meeting.body_kind is BodyKind.ASSEMBLY:
        meeting.unreached = "\n".join(member.name for member in notice.unreached)
    else:
        meeting.unreached = "\n".join(person.name for person in notice.uninvited)
    begin_notice(meeting_topic(meeting.id), notice.parties)
    begin_notice(change_topic(meeting.id), {})


def state_posted_notice(actor: Actor, meeting: Meeting, posted: PostedNotice | None) -> None:
    """Enter, correct or remove the statement on notice outside Govern, until the minutes are approved."""
    lock_unsealed(meeting)
    if not meeting.called or meeting.cancelled_at:
        raise RuleBrokenError(
            _("You can only record that notice was given for a meeting that has been called or held.")
        )
    if posted is not None and meeting.recorded:
        # Govern fixed no wording at a call, so it cannot tell which words that notice had.
        posted = PostedNotice(posted.on, posted.how, with_votes=False)
    if posted is not None:
        check_posted_notice(posted, today=today_here(), meets_on=day_of_meeting(meeting))
    if _gives_less_notice(meeting, posted) and _has_decided(meeting):
        raise RuleBrokenError(
            _(
                "You cannot shorten the notice period because this meeting's decisions depend on it. Undo or "
                "annul them first, or explain the mistake in the minutes."
            )
        )
    if _store_posted_notice(actor, meeting, posted):
        note_revision(actor, meeting)


def _gives_less_notice(meeting: Meeting, posted: PostedNotice | None) -> bool:
    if meeting.posted_on is None or agenda_given_at(meeting) == meeting.called_at:
        return False
    if posted is None:
        return True
    return posted.on > meeting.posted_on or (meeting.posted_with_votes and not posted.with_votes)


def _has_decided(meeting: Meeting) -> bool:
    for line in read_whole(meeting).lines:
        in_room = [held.vote for held in line.held if held.vote.room is not None]
        if any(not vote.withdrawn_at and not vote.annulled_at for vote in in_room):
            return True
        if any(decided.decision and not decided.annulled_at for decided in line.decided):
            return True
    return False


def _store_posted_notice(actor: Actor, meeting: Meeting, posted: PostedNotice | None) -> bool:
    """Store and log the statement, and return whether it has changed."""
    before = _describe_posted_notice(meeting)
    meeting.posted_on = posted.on if posted else None
    meeting.posted_how = posted.how if posted else ""
    meeting.posted_with_votes = posted.with_votes if posted else False
    after = _describe_posted_notice(meeting)
    if after != before:
        record(actor, "meeting.notice_stated", "meeting", meeting.id, before=before, after=after)
    return after != before


def _describe_posted_notice(meeting: Meeting) -> dict[str, object]:
    return {"on": meeting.posted_on, "how": meeting.posted_how, "with_votes": meeting.posted_with_votes}


def _store_second_call(meeting: Meeting) -> None:
    rules = list_rules(meeting)
    meeting.called_as_second = meeting.reconvened
    meeting.takes_late_second_call = leaves_second_call_open(meeting, rules)
    meeting.second_call_after = second_call_after(meeting, rules)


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
    old_zone: str = "",
) -> None:
    """Change time, place or form of a called meeting, and send everybody invited a mail that updates their calendar.

    ``short_notice`` is the reason for a new day that leaves fewer days of notice than the by-laws ask for.
    ``old_zone``: the time zone in which it was called, if that has just been corrected.
    """
    db.session.refresh(meeting, with_for_update=True)
    check_period(starts_at, ends_at)
    day = clock.local_day(starts_at, get_cluster().zone)
    days_given = (day - today_here()).days
    days_required = days_asked(meeting, list_waits(meeting, day))
    same_day = day == clock.local_day(meeting.starts_at, old_zone or get_cluster().zone)
    check_moving(meeting.state, given=days_given, asked=days_required, same_day=same_day, short_notice=short_notice)
    if starts_at <= clock.now():
        raise RuleBrokenError(_("This time has passed. Choose a later one."))
    before = _time_and_place(meeting)
    old_start = meeting.starts_at
    old_place = meeting.place
    meeting.starts_at = starts_at
    meeting.ends_at = ends_at
    meeting.place = place.strip()
    meeting.mode = mode
    check_reconvened(meeting)
    after = _time_and_place(meeting)
    if after == before and dial_in.strip() == meeting.dial_in:
        return
    meeting.dial_in = dial_in.strip()
    # This move makes their waiting mail out of date, so they need the whole notice.
    uninformed = list_unsent_addresses("meeting-", premise_of_meeting(meeting.id))
    meeting.moves += 1
    if same_day:
        meeting.same_day_moves += 1
        begin_notice(change_topic(meeting.id), plan_notice(meeting).parties)
    else:
        _begin_notice_of_day(meeting, plan_notice(meeting))
        _store_posted_notice(actor, meeting, None)
        meeting.notice_days = days_required
        # Another day is a new notice, so the reason for a short one is replaced too.
        meeting.short_notice = short_notice.strip() if days_given < days_required else ""
        # Early arrivals may have begun the list of the old day.
        if opening := find_opening(meeting.id):
            db.session.delete(opening)
    # The answers were given for the old time, so everybody answers again.
    if starts_at != old_start:
        for line in list_lines(meeting.id):
            line.answer = None
            line.answered_at = None
            # Whoever has already arrived stays present, but only for that day.
            if not same_day or line.presence not in CAME:
                line.presence = Presence.INVITED
    db.session.flush()
    # On another day, others may be in office. They get the notice, and only those who stay hear of a move.
    told_ids = {person.user_id for person in list_invited(meeting.id)}
    update_list(meeting, was=old_start)
    staying = [person for person in list_invited(meeting.id) if person.user_id in told_ids]
    others = _list_unlisted_members(meeting)
    invitations.send_move(meeting, staying, others, was=old_start, old_place=old_place, uninformed=uninformed)
    record(actor, "meeting.moved", "meeting", meeting.id, before=before, after=after | {"reason": short_notice.strip()})


def keep_hours(actor: Actor, old_zone: str) -> None:
    """Let coming meetings keep their day and hour in a corrected time zone, and put their readers' calendars right."""
    zone = get_cluster().zone
    coming = db.select(Meeting).where(Meeting.cancelled_at.is_(None), Meeting.starts_at > clock.now())
    for meeting in db.session.scalars(coming).all():
        starts_at = _at_same_hour(meeting.starts_at, old_zone, zone)
        ends_at = _at_same_hour(meeting.ends_at, old_zone, zone)
        if meeting.called:
            move_meeting(
                actor,
                meeting,
                starts_at=starts_at,
                ends_at=ends_at,
                place=meeting.place,
                mode=meeting.mode,
                dial_in=meeting.dial_in,
                old_zone=old_zone,
            )
        else:
            meeting.starts_at = starts_at
            meeting.ends_at = ends_at


def _at_same_hour(instant: datetime, old_zone: str, zone: str) -> datetime:
    local = instant.astimezone(clock.zone_of(old_zone))
    return clock.at_local(local.date(), local.time(), zone)


def _list_unlisted_members(meeting: Meeting) -> list[Addressee]:
    """Return the members that have nobody on the list, and so get the meeting's mails at their own address."""
    listed = {line.member_id for line in list_lines(meeting.id)}
    return list_without_delegate(meeting.body, day_of_meeting(meeting), listed)


def _time_and_place(meeting: Meeting) -> dict[str, object]:
    return {name: getattr(meeting, name) for name in ("starts_at", "ends_at", "place", "mode")}


def cancel_meeting(actor: Actor, meeting: Meeting, *, reason: str) -> None:
    """Cancel a meeting that does not take place, and mail the reason to everybody who was invited."""
    db.session.refresh(meeting, with_for_update=True)
    state = meeting.state
    presences = [line.presence for line in list_attendance(meeting.id)]
    minute_texts = [item.minute for item in list_items(meeting.id)]
    # A meeting whose start has passed can still be cancelled, unless attendance or minutes show that it was held.
    check_cancelling(state, reason, took_place=took_place(meeting.minutes_state, presences, minute_texts))
    meeting.cancelled_at = clock.now()
    meeting.cancel_reason = reason.strip()
    db.session.flush()
    # Nobody has been invited to a meeting that was only being prepared.
    if state is not MeetingState.PREPARED:
        invitations.send_cancellation(meeting, list_invited(meeting.id), _list_unlisted_members(meeting))
    record(actor, "meeting.cancelled", "meeting", meeting.id, after={"reason": meeting.cancel_reason})
