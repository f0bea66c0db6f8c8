"""The Word file that the secretary wrote after the board's meeting, for the visitor to upload."""

from datetime import date

from govern.demo.people import CHAIR, DELEGATES, SECRETARY
from govern.demo.timeline import ZONE
from govern.demo.word import write_word_file
from govern.kernel.clock import zone_of
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.sample import sample_minutes_path
from govern.meetings.rules.lifecycle import ItemKind

BOARD_AGENDA = {
    "The new office": (ItemKind.INFORMATION, "The secretariat reports on its move."),
    "Open day for doctors from abroad": (ItemKind.DECISION, "Decide whether the cluster holds an open day."),
}
MINUTES = """# Aurel Coast Health Cluster: minutes of the board meeting
Held on {start.day} {start:%B %Y} from {start:%H:%M} to {end:%H:%M}. Place: {place}.
Present: {present}.
{chair} chaired the meeting. {secretary} took the minutes.
# 1. The new office
The secretariat will move to the university next month. The board thanked the faculty for the room.
# 2. Open day for doctors from abroad
Doctors who refer patients have asked to see the clinics and recovery hotels. Every member may take part.
The board decided unanimously to hold an open day for doctors from abroad.
Action: {owner} to draft the programme by {due.day} {due:%B %Y}."""


def write_sample_minutes(meeting: Meeting, task_due: date) -> None:
    text = MINUTES.format(
        start=meeting.starts_at.astimezone(zone_of(ZONE)),
        end=meeting.ends_at.astimezone(zone_of(ZONE)),
        place=meeting.place,
        present=", ".join(person.name for person in list_attendance(meeting.id)),
        chair=CHAIR,
        secretary=SECRETARY,
        owner=DELEGATES["M13"],
        due=task_due,
    )
    sample_minutes_path(meeting.id).write_bytes(write_word_file(text))
