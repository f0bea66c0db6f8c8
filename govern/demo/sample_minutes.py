"""The Word file that the secretary wrote after the board's meeting, for the visitor to upload."""

from datetime import date
from html import escape
from zipfile import ZIP_DEFLATED, ZipFile

from govern.demo.people import CHAIR, DELEGATES, SECRETARY
from govern.demo.timeline import ZONE
from govern.kernel.clock import zone_of
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.sample import sample_minutes_path
from govern.meetings.rules.lifecycle import ItemKind

BOARD_AGENDA = {
    "The new office": (ItemKind.INFORMATION, "The secretariat reports on its move."),
    "Open day for doctors from abroad": (ItemKind.DECISION, "Decide whether the cluster holds an open day."),
}
# One paragraph a line; those that begin with # are headings.
MINUTES = """# Aurel Coast Health Cluster: minutes of the board meeting
Held on {start.day} {start:%B %Y} from {start:%H:%M} to {end:%H:%M}. Place: {place}.
Present: {present}.
{chair} chaired the meeting. {secretary} took the minutes.
# 1. The new office
The secretariat moves to the university next month. The board thanked the faculty for the room.
# 2. Open day for doctors from abroad
Doctors who refer patients have asked to see the clinics and recovery hotels. Every member may take part.
The board decided unanimously to hold an open day for doctors from abroad.
Action: {owner} to draft the programme by {due.day} {due:%B %Y}."""

SCHEMAS = "http://schemas.openxmlformats.org"
CONTENT_TYPES = f"""<Types xmlns="{SCHEMAS}/package/2006/content-types">
<Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>
<Override PartName="/word/document.xml"
 ContentType="application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml"/>
</Types>"""
RELATIONSHIPS = f"""<Relationships xmlns="{SCHEMAS}/package/2006/relationships">
<Relationship Id="rId1" Type="{SCHEMAS}/officeDocument/2006/relationships/officeDocument" Target="word/document.xml"/>
</Relationships>"""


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
    body = "".join(_paragraph(line) for line in text.splitlines())
    document = f'<w:document xmlns:w="{SCHEMAS}/wordprocessingml/2006/main"><w:body>{body}</w:body></w:document>'
    with ZipFile(sample_minutes_path(meeting.id), "w", ZIP_DEFLATED) as archive:
        archive.writestr("[Content_Types].xml", CONTENT_TYPES)
        archive.writestr("_rels/.rels", RELATIONSHIPS)
        archive.writestr("word/document.xml", document)


def _paragraph(line: str) -> str:
    layout = '<w:spacing w:after="160"/>'
    font = '<w:rFonts w:ascii="Calibri" w:hAnsi="Calibri"/>'
    if line.startswith("# "):
        layout += '<w:outlineLvl w:val="0"/>'
        font += '<w:b/><w:sz w:val="28"/>'
    words = escape(line.removeprefix("# "))
    return f"<w:p><w:pPr>{layout}</w:pPr><w:r><w:rPr>{font}</w:rPr><w:t>{words}</w:t></w:r></w:p>"
