"""A meeting as a calendar entry (RFC 5545, RFC 5546)."""

from datetime import UTC
from email.utils import parseaddr
from urllib.parse import urlsplit

from flask_babel import gettext as _
lazy from icalendar import Calendar, Event, vCalAddress, vText

from govern.config import address, sender
from govern.kernel import clock
from govern.kernel.texts import as_file_name
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import get_meeting
from govern.people.accounts.queries.mailboxes import list_people_at
from govern.services.cluster.queries import get_cluster, translated_for
from govern.services.notifications.rules.mail import Enclosure

PRODUCT = "-//Govern//Meetings//EN"
INVITED = "meeting"
NOT_AWAITED = "meeting-left"
"""What mails enclose: the meeting as it stands for somebody invited, or its end for who is off the list."""


def invitation(meeting_id: int, to: str) -> Enclosure:
    """Return the calendar file for a mail to somebody invited. It removes the entry if the meeting is cancelled."""
    meeting = get_meeting(meeting_id)
    return _enclosed(meeting, "REQUEST" if meeting.cancelled_at is None else "CANCEL", to)


def not_awaited(meeting_id: int, to: str) -> Enclosure:
    """Takes the entry out of the calendar of somebody who is no longer invited."""
    return _enclosed(get_meeting(meeting_id), "CANCEL", to)


def _enclosed(meeting: Meeting, method: str, to: str) -> Enclosure:
    media_type = f"text/calendar; method={method}"
    with translated_for():
        name = as_file_name(str(_("Meeting")))
    return Enclosure(f"{name}-{meeting.id}.ics", media_type, calendar_entry(meeting, method, to=to))


def calendar_entry(meeting: Meeting, method: str = "PUBLISH", *, to: str = "") -> bytes:
    """Return an iCalendar file (.ics) with the meeting as its only event.

    ``method`` is PUBLISH for a download, REQUEST for an invitation and CANCEL for taking one back. The last two are
    addressed ``to`` somebody's e-mail address.
    """
    calendar = Calendar()
    calendar.add("prodid", PRODUCT)
    calendar.add("version", "2.0")
    calendar.add("method", method)
    calendar.add_component(event_of(meeting, method, to=to))
    return bytes(calendar.to_ical())


def event_of(meeting: Meeting, method: str = "PUBLISH", *, to: str = "") -> Event:
    """Return the meeting as a calendar event that replaces any imported earlier.

    ``method`` is that of the iCalendar file; with CANCEL the event is taken out of the calendar. ``to`` is the e-mail
    address of the invited person, or "" for a download.
    """
    # The installation's own address, not the request's: whoever imports the file from elsewhere has the same meeting.
    link = address(f"/meetings/{meeting.id}")
    cluster = get_cluster()
    organizer = vCalAddress(f"mailto:{cluster.help_email or parseaddr(sender())[1]}")
    organizer.params["CN"] = vText(cluster.name)
    event = Event()
    event.add("uid", f"meeting-{meeting.id}@{urlsplit(link).hostname}")
    event.add("dtstamp", clock.now())  # of this file, so that it is newer than any imported before
    event.add("dtstart", meeting.starts_at.astimezone(UTC))
    event.add("dtend", meeting.ends_at.astimezone(UTC))
    event.add("summary", meeting.shown_title)
    event.add("location", vText(meeting.shown_place))
    event.add("organizer", organizer)
    event.add("url", link)
    lines = [meeting.body.name, link]
    if method == "REQUEST":
        lines.insert(1, _how_to_reply(to))
    event.add("description", "\n".join(lines))
    event.add("sequence", _sequence(meeting, method))
    if meeting.cancelled_at is not None or method == "CANCEL":
        event.add("status", "CANCELLED")
    elif meeting.called_at:
        event.add("status", "CONFIRMED")
    else:
        event.add("status", "TENTATIVE")
    if to:
        attendee = vCalAddress(f"mailto:{to}")
        attendee.params["RSVP"] = vText("FALSE")  # people answer on the page, where the register is
        event.add("attendee", attendee)
    return event


def _how_to_reply(to: str) -> str:
    """Word what leads to the meeting's page. Colleagues read calendars, so the email's personal link stays out."""
    reader = next(iter(list_people_at(to)), None)
    with translated_for(reader):
        return str(_("Accepting or declining in your calendar does not send a reply to Govern. Reply here:"))


def _sequence(meeting: Meeting, method: str) -> int:
    """Return the entry's sequence number. Calendars take a change only if it is higher (RFC 5546, 2.1.4)."""
    # A late notice adds two, so that it outranks a CANCEL that the same person may have got before.
    sequence = meeting.moves + 2 * meeting.late_notices
    if meeting.called_at is not None:
        sequence += 1
    if meeting.cancelled_at is not None or method == "CANCEL":
        sequence += 1
    return sequence
