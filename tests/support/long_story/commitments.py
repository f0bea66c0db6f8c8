"""What members answer to the standards: most keep them, some have a gap, one dissents, some are silent."""

from functools import partial

from govern.demo.commitments import answer_standard, hand_in_agreements, hand_in_evidence
from govern.demo.founding import World
from govern.standards.actions.reminders import remind_members, tell_board

SILENT = {"MARKETING": {"M19"}, "AFTERCARE": {"M19"}, "CARE": {"M06", "M08", "M11", "M12"}}
"""Who has not answered to which standard."""


def plan(world: World) -> None:
    """Members answer soon after a standard is in force; whoever does not is reminded, and then named to the board."""
    line = world.timeline
    for code, day in (("MARKETING", -290), ("AFTERCARE", -190), ("CARE", -6)):
        line.add_on(day, 10, partial(answer_standard, world, code, SILENT[code]))
    line.add_on(-185, 10, lambda: hand_in_agreements(world, world.members))
    line.add_on(-5, 11, lambda: hand_in_evidence(world, world.members))
    for day in (-210, -196, -110, -96, 0):
        line.add_on(day, 5, lambda: _remind(world))


def _remind(world: World) -> None:
    remind_members({"members": [member.id for member in world.members.values()]})()
    tell_board()
