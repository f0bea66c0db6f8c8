"""The meeting that runs while somebody looks at the demo for the first time."""

from datetime import timedelta

from govern.demo.founding import World
from govern.demo.people import RECORDS
from govern.kernel import clock
from govern.meetings.actions.agenda import add_item, plan_meeting
from govern.meetings.actions.attendance import mark
from govern.meetings.actions.calling import call_meeting
from govern.meetings.actions.competition import note_statement
from govern.meetings.actions.minutes import write_minute
from govern.meetings.models import Meeting
from govern.meetings.queries.meetings import list_attendance, list_items
from govern.meetings.rules.lifecycle import ItemKind, Mark, Mode

BEGAN = timedelta(minutes=20)
LASTS = timedelta(hours=2)
AGENDA = (
    (
        "Comments on the draft for day surgery",
        ItemKind.INFORMATION,
        "Hear what the members have written since the last meeting.",
        "Eleven comments came in, nine of them on discharge before 18:00.",
    ),
    (
        "Test of the discharge checklist",
        ItemKind.DECISION,
        "The committee tests the checklist in two clinics and one recovery hotel until the end of March.",
        "",
    ),
    (
        "Visit to the rehabilitation centre",
        ItemKind.DISCUSSION,
        "Choose what the committee wants to see there.",
        "",
    ),
)
ARRIVED = (Mark.HERE, Mark.HERE, Mark.ONLINE)


def plan(world: World) -> None:
    """A committee that began a few minutes ago: some are here, the first item is minuted, the second can be decided."""
    line = world.timeline
    began = clock.now().replace(second=0, microsecond=0) - BEGAN
    called: list[Meeting] = []

    def call() -> None:
        clerk = world.staff(RECORDS)
        meeting = plan_meeting(
            clerk,
            world.bodies["STD"],
            title="Standards committee: test of the checklist",
            starts_at=began,
            ends_at=began + LASTS,
            place="University of Calandria, room 2.14, and online",
            mode=Mode.HYBRID,
        )
        for title, kind, purpose, _told in AGENDA:
            add_item(clerk, meeting, title=title, kind=kind, purpose=purpose, minutes_planned=30)
        call_meeting(clerk, meeting, short_notice="The two clinics can only begin this month.")
        called.append(meeting)

    def begin() -> None:
        clerk, meeting = world.staff(RECORDS), called[0]
        note_statement(clerk, meeting, read=True)
        for person, made in zip(list_attendance(meeting.id), ARRIVED, strict=False):
            mark(clerk, person, made)
        for item, (_title, _kind, _purpose, told) in zip(list_items(meeting.id), AGENDA, strict=True):
            if told:
                write_minute(clerk, item, told)

    line.add(line.at(line.on(-2), 9), call)
    line.add(began + timedelta(minutes=5), begin)
