"""Two standards from before Govern, one that goes to the vote, and a law that changes."""

from functools import partial

from govern.demo.founding import World
from govern.demo.people import HEALTH_LIAISON, RECORDS
from govern.demo.standards import ON_PAPER, add_laws, add_standard, adopt_on_paper, read_text
from govern.standards.actions.editions import draft_edition, move_edition
from govern.standards.actions.laws import record_change
from govern.standards.queries.laws import list_instruments
from govern.voting.votes.models import Motion


def plan(world: World) -> None:
    line = world.timeline
    line.add_on(-325, 9, lambda: add_laws(world))
    for each in ON_PAPER:
        line.add_on(each.recorded, 16, partial(adopt_on_paper, world, each))
    line.add_on(-9, 10, lambda: _change_law(world))


def _change_law(world: World) -> None:
    """Health tells that the law behind C-05 changes."""
    record_change(
        world.liaison("health", HEALTH_LIAISON),
        list_instruments()["FLR"],
        article="art. 22",
        from_on=world.timeline.on(60),
        note="Infections must be reported to the Department of Health every month.",
    )


def move_care_standard(world: World) -> Motion:
    """What the committee drafted becomes a motion."""
    standard = add_standard(world, "CARE", "Care Standard", "health")
    edition = draft_edition(world.staff(RECORDS), standard, label="1.0", text=read_text("CARE"))
    return move_edition(world.staff(RECORDS), standard, edition, mover="Standards committee")
