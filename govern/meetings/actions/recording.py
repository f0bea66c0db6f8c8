"""Recording a meeting that was held without Govern, with its minutes but without notice or votes."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.meetings.actions.approval import approve
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.models import AgendaItem, Attendance, Meeting
from govern.meetings.rules.lifecycle import ItemKind, MinutesState, Mode, Presence
from govern.people.bodies.models import Body
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here


def record_held(  # noqa: PLR0913 - what is known of such a meeting
    actor: Actor,
    body: Body,
    *,
    title: str,
    starts_at: datetime,
    ends_at: datetime,
    place: str,
    people: Sequence[tuple[str, str]],
    text: str,
    approved: bool,
    files: Sequence[Upload] = (),
) -> Meeting:
    """Enter a meeting that was held outside Govern, with its minutes as a single agenda item.

    ``people`` are the name and organisation of everybody who came. The minutes are given as ``text``, in ``files``, or
    both. If they were ``approved`` at the time they are sealed at once; otherwise they become an ordinary draft.
    """
    if ends_at > clock.now():
        raise InputError(_("This meeting is in the future. Schedule it instead."))
    if not text.strip() and not files:
        raise InputError(_("Paste the minutes or choose a file."))
    meeting = plan_meeting(
        actor, body, title=title, starts_at=starts_at, ends_at=ends_at, place=place, mode=Mode.IN_PERSON
    )
    # No notice went out, but only a called meeting counts as held.
    meeting.called_at = clock.now()
    meeting.called_by = actor.signature
    meeting.recorded = True
    meeting.ended_at = ends_at
    for name, organisation in dict.fromkeys(people):
        line = Attendance(meeting_id=meeting.id, name=name, organisation=organisation, presence=Presence.PRESENT)
        db.session.add(line)
    minute = text.strip() or in_cluster_language(_("The minutes are in the file."))
    item = AgendaItem(meeting_id=meeting.id, position=1, title=meeting.title, kind=ItemKind.INFORMATION, minute=minute)
    db.session.add(item)
    db.session.flush()
    if files and (refused := add_papers(actor, find_place("agenda_item", item.id), files).refused):
        raise InputError(refused)  # approved minutes take no file afterwards
    after = {"people": len(people), "letters": len(item.minute), "approved": approved}
    record(actor, "meeting.recorded", "meeting", meeting.id, after=after)
    if approved:
        # Only circulated minutes whose time for corrections is over can be approved, so they are put in that state.
        meeting.minutes_state = MinutesState.CIRCULATED
        meeting.circulated_at = clock.now()
        meeting.corrections_until = today_here() - timedelta(days=1)
        db.session.flush()
        approve(actor, meeting)
    return meeting
