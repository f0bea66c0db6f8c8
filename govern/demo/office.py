"""What the secretariat keeps and writes: the statutes on the shelf, and a message to all members."""

from functools import partial
from pathlib import Path

from govern.circulars.actions import send_circular
from govern.demo.founding import World
from govern.services.attachments.actions import Upload, add_papers
from govern.services.attachments.queries import find_place

STATUTES = Path(__file__).parent / "files" / "statutes.txt"


def plan(world: World) -> None:
    line = world.timeline
    line.add_on(-329, 10, partial(_shelve_statutes, world))
    line.add_on(-9, 11, partial(_write_to_members, world))


def _shelve_statutes(world: World) -> None:
    shelf = find_place("body", world.bodies["GA"].id)
    add_papers(world.staff(), shelf, [Upload("Statutes, extract.txt", STATUTES.read_bytes())])


def _write_to_members(world: World) -> None:
    send_circular(
        world.staff(),
        world.bodies["GA"],
        subject="The secretariat has a new office",
        text="Next month we move to the university, room 2.10. Our phone number and email address will not change.",
    )
