"""A board meeting that was held without Govern and minuted the next morning. Its decision waits for the chair."""

from functools import partial

from govern.demo.founding import World
from govern.demo.people import RECORDS
from govern.meetings.actions.agenda import add_minuted_item
from govern.meetings.actions.attendance import record_attendance
from govern.meetings.actions.decided import DecidedDraft, add_decided, ask_to_confirm
from govern.meetings.actions.document import add_document, read_document
from govern.meetings.actions.recording import record_held
from govern.meetings.queries.attendance import list_attendance
from govern.meetings.rules.lifecycle import Presence
from govern.voting.votes.rules.minuted import StatedOutcome, StatedResult

HELD = -3
PRESENT = 7
OFFICE = "The secretariat reported on the move to room 2.10. The university will not charge rent for the first month."
FAIR = "Two offers for the stand were compared. The cheaper one includes the furniture."
DECIDED = "The secretariat orders the stand from the supplier that made the cheaper offer."
MINUTES = f"# The new office\n\n{OFFICE}\n\n# Stand at the spring fair\n\n{FAIR}\n\n{DECIDED}"


def plan(world: World) -> None:
    world.timeline.add_on(HELD + 1, 10, partial(_write_up, world))


def _write_up(world: World) -> None:
    line = world.timeline
    clerk = world.staff(RECORDS)
    meeting = record_held(
        clerk,
        world.bodies["BOARD"],
        title="Board call on the fair",
        starts_at=line.at(line.on(HELD), 17),
        ends_at=line.at(line.on(HELD), 18),
        place="Video call",
        people=[],
    )
    add_document(clerk, meeting, read_document(None, MINUTES))
    presence = {}
    for place, person in enumerate(list_attendance(meeting.id)):
        presence[person.id] = Presence.ONLINE if place < PRESENT else Presence.EXCUSED
    record_attendance(clerk, meeting, presence)

    fair = add_minuted_item(clerk, meeting, "Stand at the spring fair")
    decided = add_decided(
        clerk, fair, DecidedDraft(StatedResult(StatedOutcome.UNANIMOUS), text=DECIDED, title=fair.title)
    )
    decided.paragraphs = DECIDED
    ask_to_confirm(meeting)
