"""A meeting as people's calendars know it (RFC 5545, RFC 5546)."""

from datetime import UTC
from email.utils import parseaddr
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from govern.config import address, sender
from govern.kernel import clock
from govern.meetings.models import Meeting
from govern.meetings.queries.sheets import get_meeting
from govern.people.bodies.queries import get_body_by_id
from govern.services.cluster.queries import get_cluster
from govern.services.notifications.actions.sending import Enclosure

if TYPE_CHECKING:
    from icalendar import Event

PRODUCT = "-//Govern//Meetings//EN"
INVITED, NOT_AWAITED = "meeting", "meeting-left"
"""What mails enclose: the meeting as it stands for somebody invited, or its end for who is off the list."""


def invitation(meeting_id: int, to: str) -> Enclosure:
    """The entry for somebody invited; it takes itself out of the calendar once the meeting is cancelled."""
    meeting = get_meeting(meeting_id)
    return _enclosed(meeting, "REQUEST" if meeting.cancelled_at is None else "CANCEL", to)


def not_awaited(meeting_id: int, to: str) -> Enclosure:
    """Takes the entry out of the calendar of somebody who is no longer invited."""
    return _enclosed(get_meeting(meeting_id), "CANCEL", to)


def _enclosed(meeting: Meeting, method: str, to: str) -> Enclosure:
    media_type = f"text/calendar; method={method}"
    return Enclosure(f"meeting-{meeting.id}.ics", media_type, calendar_entry(meeting, method, to=to))


def calendar_entry(meeting: Meeting, method: str = "PUBLISH", *, to: str = "") -> bytes:
    """A file with the entry alone. ``to``: whom a REQUEST or CANCEL is sent to."""
    from icalendar import Calendar  # noqa: PLC0415 - 4 MB for few mails

    found = Calendar()
    found.add("prodid", PRODUCT)
    found.add("version", "2.0")
    found.add("method", method)
    found.add_component(event_of(meeting, method, to=to))
    return bytes(found.to_ical())


def event_of(meeting: Meeting, method: str = "PUBLISH", *, to: str = "") -> "Event":
    """The entry, which replaces the one imported before."""
    from icalendar import Event, vCalAddress, vText  # noqa: PLC0415 - as above

    # The installation's own address, not the request's: whoever imports the file from elsewhere has the same meeting.
    link, cluster = address(f"/meetings/{meeting.id}"), get_cluster()
    organizer = vCalAddress(f"mailto:{cluster.help_email or parseaddr(sender())[1]}")
    organizer.params["CN"] = vText(cluster.name)
    event = Event()
    event.add("uid", f"meeting-{meeting.id}@{urlsplit(link).hostname}")
    event.add("dtstamp", clock.now())  # of this file, so that it is newer than any imported before
    event.add("dtstart", meeting.starts_at.astimezone(UTC))
    event.add("dtend", meeting.ends_at.astimezone(UTC))
    event.add("summary", meeting.title)
    event.add("location", vText(meeting.shown_place))
    event.add("organizer", organizer)
    event.add("url", link)
    event.add("description", f"{get_body_by_id(meeting.body_id).name}\n{link}")
    event.add("sequence", _sequence(meeting, method))
    dropped = meeting.cancelled_at is not None or method == "CANCEL"
    event.add("status", "CANCELLED" if dropped else "CONFIRMED" if meeting.called_at else "TENTATIVE")
    if to:
        attendee = vCalAddress(f"mailto:{to}")
        attendee.params["RSVP"] = vText("FALSE")  # people answer on the page, where the register is
        event.add("attendee", attendee)
    return event


def _sequence(meeting: Meeting, method: str) -> int:
    """Raised by every change (RFC 5546, 2.1.4); a notice after a CANCEL for one person stands above that one."""
    called, dropped = meeting.called_at is not None, meeting.cancelled_at is not None
    return meeting.moves + 2 * meeting.late_notices + called + (dropped or method == "CANCEL")
