"""Three meetings: one with approved minutes and tasks, one whose minutes are to be uploaded, and one to come."""

from collections.abc import Mapping
from pathlib import Path

from govern.demo.founding import World
from govern.demo.people import GUIDE, RECORDS
from govern.demo.record import Record
from govern.demo.sample_minutes import BOARD_AGENDA, write_sample_minutes
from govern.meetings.actions.agenda import add_item
from govern.meetings.actions.agreed import assign_task
from govern.meetings.actions.approval import approve
from govern.meetings.actions.attendance import record_attendance
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.minutes import circulate, write_minute
from govern.meetings.actions.missed_goals import update_missed_goals_item
from govern.meetings.actions.planning import plan_meeting
from govern.meetings.models import Meeting
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.queries.meetings import list_items
from govern.meetings.rules.lifecycle import ItemKind, Mode, Presence
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place
from govern.tasks.actions.tasks import complete_task

GOALS = Path(__file__).parent / "files" / "goals-2.pdf"
COMMITTEE_MET = -30
PLACES = {"STD": "University, room 2.14", "BOARD": "Secretariat, Rua do Cais 4", "GA": "City hall of Port Aurel"}
# The title of each item, with its kind and purpose.
Agenda = Mapping[str, tuple[ItemKind, str]]
COMMITTEE_AGENDA = {
    "Comments on the revised Care Standard": (ItemKind.DISCUSSION, "Answer each comment of the consultation."),
    "Forms for patients": (ItemKind.DISCUSSION, "Agree on who prepares the forms that all members can use."),
}
COMMITTEE_MINUTES = (
    "Four members commented. The committee answered each, and recommends the text to the members as it stands.",
    "Patients ask for forms in their own language. The committee will start with the consent and discharge forms.",
)
# By owner: the number of its agenda item, the task, and its due date relative to D.
TASKS = {
    "M23": (1, "Publish the answers to the comments", -20),
    GUIDE: (2, "Translate the consent form into German", 8),
    "M12": (2, "Draft the discharge checklist", -6),
    "M14": (2, "Test the discharge summary with ten guests", 21),
}
ASSEMBLY_AGENDA = {
    "Report of the board": (ItemKind.INFORMATION, "The chair reports on the last twelve months."),
    "Goals for the next three years": (ItemKind.DISCUSSION, "Decide which goals the board should include in its plan."),
}


def plan(record: Record) -> None:
    line = record.world.timeline
    line.add_on(COMMITTEE_MET - 21, 9, lambda: _call_committee(record))
    line.add_on(COMMITTEE_MET, 16, lambda: _minute_committee(record))
    line.add_on(COMMITTEE_MET + 5, 16, lambda: _answer_tasks(record))
    line.add_on(COMMITTEE_MET + 18, 10, lambda: approve(record.world.staff(RECORDS), record.meetings["STD"]))
    line.add_on(-21, 9, lambda: _call_board(record.world))
    line.add_on(-8, 14, lambda: _call_assembly(record))


def _prepare(world: World, body: str, title: str, offset: int, agenda: Agenda) -> Meeting:
    line = world.timeline
    clerk = world.staff(RECORDS)
    meeting = plan_meeting(
        clerk,
        world.bodies[body],
        title=title,
        starts_at=line.at(line.on(offset), 10),
        ends_at=line.at(line.on(offset), 12),
        place=PLACES[body],
        mode=Mode.HYBRID,
    )
    for heading, (kind, purpose) in agenda.items():
        add_item(clerk, meeting, title=heading, kind=kind, purpose=purpose, minutes_planned=30)
    return meeting


def _call_committee(record: Record) -> None:
    meeting = _prepare(record.world, "STD", "Standards committee meeting", COMMITTEE_MET, COMMITTEE_AGENDA)
    call_meeting(record.world.staff(RECORDS), meeting)
    record.meetings["STD"] = meeting


def _minute_committee(record: Record) -> None:
    world = record.world
    clerk = world.staff(RECORDS)
    meeting = record.meetings["STD"]
    record_attendance(clerk, meeting, {person.id: Presence.PRESENT for person in list_attendance(meeting.id)})
    items = list_items(meeting.id)
    for item, text in zip(items, COMMITTEE_MINUTES, strict=True):
        write_minute(clerk, item, text)
    for owner, (number, title, due) in TASKS.items():
        record.tasks[owner] = assign_task(
            clerk, items[number - 1], title=title, due_on=world.timeline.on(due), member_id=world.members[owner].id
        )
    circulate(clerk, meeting)


def _answer_tasks(record: Record) -> None:
    complete_task(record.world.delegate("M23"), record.tasks["M23"], note="The answers are shown next to each comment.")


def _call_board(world: World) -> None:
    meeting = _prepare(world, "BOARD", "Board meeting", -1, BOARD_AGENDA)
    call_meeting(world.staff(RECORDS), meeting)
    write_sample_minutes(meeting, task_due=world.timeline.on(21))


def _call_assembly(record: Record) -> None:
    clerk = record.world.staff(RECORDS)
    meeting = _prepare(record.world, "GA", "General assembly", 24, ASSEMBLY_AGENDA)
    goals = find_place("agenda_item", list_items(meeting.id)[1].id)
    add_papers(clerk, goals, [Upload("Goals that members name.pdf", GOALS.read_bytes())])
    add_item(
        clerk,
        meeting,
        title="Election to the board",
        kind=ItemKind.DECISION,
        purpose="The members in hospitality and travel elect two people by secret ballot.",
        minutes_planned=30,
        vote_id=record.votes["election"].id,
    )
    update_missed_goals_item(clerk)
    call_meeting(clerk, meeting)
