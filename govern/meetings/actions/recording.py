"""Recording a meeting that was held without Govern, with its minutes but without notice or votes."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.meetings.actions.approval import approve
from govern.meetings.actions.conflict_mails import send_all_entered
from govern.meetings.actions.holder_lines import put_on_list
from govern.meetings.actions.locks import lock_prepared
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.models import AgendaItem, Attendance, Meeting
from govern.meetings.queries.attendance import list_lines
from govern.meetings.queries.bylaws import first_meeting_lacks_statutes
from govern.meetings.queries.meetings import day_of_meeting, list_items
from govern.meetings.queries.participants import list_participants
from govern.meetings.queries.votes import words_to_vote
from govern.meetings.rules.competition import check_released
from govern.meetings.rules.lifecycle import ItemKind, MinutesState, Mode, Presence
from govern.people.bodies.models import Body
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.queries.statutes import statutes_missing_error


def record_held(  # noqa: PLR0913 - what is known of such a meeting
    actor: Actor,
    body: Body,
    *,
    title: str,
    starts_at: datetime,
    ends_at: datetime,
    place: str,
    people: Sequence[tuple[str, str]],
) -> Meeting:
    """Enter a meeting that was held outside Govern. ``people`` are the name and organisation of those who came."""
    if ends_at > clock.now():
        raise InputError(_("This meeting has not taken place yet. Schedule it instead of recording it."))
    meeting = plan_meeting(
        actor, body, title=title, starts_at=starts_at, ends_at=ends_at, place=place, mode=Mode.UNSTATED
    )
    _enter_as_held(actor, meeting, people)
    return meeting


def record_planned(actor: Actor, meeting: Meeting, people: Sequence[tuple[str, str]] = ()) -> None:
    """Record that a planned meeting was held, though it was never called in Govern. It keeps its agenda."""
    lock_prepared(meeting)
    if not meeting.has_passed_uncalled:
        raise InputError(_("This meeting has not taken place yet. Schedule it instead of recording it."))
    if first_meeting_lacks_statutes(meeting.body_id):
        raise statutes_missing_error()
    # The body can read the agenda from now on, as after a call.
    vote_texts = words_to_vote(meeting.id)
    for item in list_items(meeting.id):
        check_released(item, *vote_texts.get(item.id, ()))
    _enter_as_held(actor, meeting, people)
    list_body_for_ticks(meeting)
    send_all_entered(meeting)


def _enter_as_held(actor: Actor, meeting: Meeting, people: Sequence[tuple[str, str]]) -> None:
    # No notice went out, but only a called meeting counts as held.
    meeting.called_at = clock.now()
    meeting.called_by = actor.signature
    meeting.recorded = True
    meeting.ended_at = meeting.ends_at
    for name, organisation in dict.fromkeys(people):
        line = Attendance(meeting_id=meeting.id, name=name, organisation=organisation, presence=Presence.PRESENT)
        db.session.add(line)
    db.session.flush()
    record(actor, "meeting.recorded", "meeting", meeting.id, after={"people": len(people)})


def list_body_for_ticks(meeting: Meeting) -> None:
    """Put those who belonged to the body on that day on the list. Whoever was typed in keeps their line."""
    lines = list_lines(meeting.id)
    listed = {line.user_id for line in lines}
    typed = {fold(line.name): line for line in lines if line.user_id is None}
    for person in list_participants(meeting.body, day_of_meeting(meeting), meeting.starts_at):
        if line := typed.pop(fold(person.name), None):
            line.user_id = person.user_id
            line.member_id = person.member_id
            line.seat_id = person.seat_id
        elif person.user_id not in listed:
            put_on_list(meeting, person)
    db.session.flush()


def file_whole(actor: Actor, meeting: Meeting, *, text: str, files: Sequence[Upload]) -> None:
    """Keep the minutes of a recorded meeting as a single item, and seal them: they were approved at the time."""
    if not text.strip() and not files:
        raise InputError(_("Paste the minutes or choose a file."))
    minute = text.strip() or in_cluster_language(_("See the attached file for the minutes."))
    item = AgendaItem(meeting_id=meeting.id, position=1, title=meeting.title, kind=ItemKind.INFORMATION, minute=minute)
    db.session.add(item)
    db.session.flush()
    if files and (refused := add_papers(actor, find_place("agenda_item", item.id), files).refused):
        raise InputError(refused)  # approved minutes take no file afterwards
    # Only circulated minutes whose time for corrections is over can be approved, so they are put in that state.
    meeting.minutes_state = MinutesState.CIRCULATED
    meeting.circulated_at = clock.now()
    meeting.corrections_until = today_here() - timedelta(days=1)
    db.session.flush()
    # The approval happened long ago, and is no news.
    approve(actor, meeting, tells_readers=False)
