"""The three standards of the cluster, and the laws their duties come from."""

from functools import partial
from typing import NamedTuple

from govern.config import ROOT
from govern.demo.founding import World
from govern.demo.people import HEALTH_LIAISON, RECORDS
from govern.kernel.actor import SYSTEM
from govern.standards.actions.editions import add_instrument, draft_edition, found_standard, move_edition, record_change
from govern.standards.models import Standard
from govern.standards.queries.editions import list_instruments
from govern.standards.rules.clauses import Reach
from govern.voting.votes.models import Motion

INSTRUMENTS = {
    "FLR": ("Facility Licensing Regulation 2014", Reach.NATIONAL),
    "PPA": ("Professional Practice Act 2009", Reach.NATIONAL),
    "TEA": ("Tourism Establishments Act 2016", Reach.NATIONAL),
    "AHD": ("Advertising of Health Services Decree 2019", Reach.NATIONAL),
    "CPD": ("Cross-border Patients Decree 2021", Reach.NATIONAL),
    "PAO": ("Port Aurel Ordinance 2022/7", Reach.CITY),
}


class OnPaper(NamedTuple):
    """A standard that was adopted before the cluster worked with Govern. ``adopted``: relative to D."""

    code: str
    title: str
    reviewer: str
    adopted: int
    document: str


ON_PAPER = (
    OnPaper("MARKETING", "Marketing Standard", "tourism", -300, "Minutes of the general assembly, item 7"),
    OnPaper("AFTERCARE", "Aftercare Standard", "health", -200, "Minutes of the general assembly, item 4"),
)


def plan(world: World) -> None:
    line = world.timeline
    line.add_on(-325, 9, lambda: _add_instruments(world))
    for each in ON_PAPER:
        line.add_on(each.adopted, 16, partial(_adopt_on_paper, world, each))
    line.add_on(-9, 10, lambda: _change_law(world))


def _add_instruments(world: World) -> None:
    for code, (title, level) in INSTRUMENTS.items():
        add_instrument(world.staff(RECORDS), code=code, title=title, level=level)


def _change_law(world: World) -> None:
    """Health tells that the law behind C-05 changes."""
    record_change(
        world.liaison("health", HEALTH_LIAISON),
        list_instruments()["FLR"],
        article="art. 22",
        from_on=world.timeline.on(60),
        note="Infections must be reported to the Department of Health every month.",
    )


def _found(world: World, code: str, title: str, reviewer: str) -> Standard:
    reviewers = [world.departments[reviewer]]
    return found_standard(SYSTEM, code=code, title=title, body=world.bodies["STD"], reviewers=reviewers)


def _adopt_on_paper(world: World, each: OnPaper) -> None:
    draft_edition(
        world.staff(RECORDS),
        _found(world, each.code, each.title, each.reviewer),
        label="1.0",
        text=_text(each.code),
        adopted_on=world.timeline.on(each.adopted),
        adopted_by=each.document,
    )


def _text(code: str) -> str:
    return (ROOT / "demo" / "files" / f"{code.lower()}.md").read_text(encoding="utf-8")


def move_care_standard(world: World) -> Motion:
    """What the committee drafted becomes a motion."""
    standard = _found(world, "CARE", "Care Standard", "health")
    edition = draft_edition(world.staff(RECORDS), standard, label="1.0", text=_text("CARE"))
    return move_edition(world.staff(RECORDS), standard, edition, mover="Standards committee")
