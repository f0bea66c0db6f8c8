"""The standards of the cluster, the laws their duties come from, a revision, and a new one as a Word file."""

from functools import partial
from typing import NamedTuple

from govern.config import ROOT
from govern.demo.founding import World
from govern.demo.people import RECORDS
from govern.demo.word import write_word_file
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.paper_decisions.actions.confirming import confirm
from govern.paper_decisions.actions.entering import enter_decision
from govern.paper_decisions.rules import NewDecision
from govern.standards.actions.documents import NewDocument, bring_document
from govern.standards.actions.editions import draft_edition, move_edition
from govern.standards.actions.laws import add_instrument
from govern.standards.actions.standards import found_standard
from govern.standards.models import Standard
from govern.standards.queries.editions import Draft
from govern.standards.rules.laws import Reach
from govern.voting.votes.actions.main_document import read_main_document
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
    """A standard that was adopted before the cluster worked with Govern. Its days are relative to D."""

    code: str
    title: str
    reviewer: str
    adopted: int
    recorded: int
    item: int


ON_PAPER = (
    OnPaper("MARKETING", "Marketing Standard", "tourism", adopted=-900, recorded=-300, item=7),
    OnPaper("AFTERCARE", "Aftercare Standard", "health", adopted=-540, recorded=-200, item=4),
)


CARE = OnPaper("CARE", "Care Standard", "health", adopted=-540, recorded=-200, item=3)
# What the second edition of the Care Standard changes: the old words, and the new.
REVISION = {
    "itemised estimate before travelling": "itemised estimate at least seven days before travelling",
    "logged and checked every quarter": "logged and checked every month",
    "stay open for 30 days": "stay open for 60 days",
}


def plan(world: World) -> None:
    line = world.timeline
    line.add_on(-325, 9, lambda: add_laws(world))
    line.add_on(CARE.recorded, 16, lambda: adopt_on_paper(world, CARE))
    # Each payment has the standards read again, so the others are entered after the dues have come in.
    for each in ON_PAPER:
        line.add_on(-40, 16, partial(adopt_on_paper, world, each))


def revise_care_standard(world: World) -> Motion:
    text = read_text(CARE.code)
    for old, new in REVISION.items():
        text = text.replace(old, new)
    standard = db.session.scalars(db.select(Standard).filter_by(code=CARE.code)).one()
    edition = draft_edition(world.staff(RECORDS), standard, label="2.0", text=text)
    return move_edition(world.staff(RECORDS), standard, edition, mover="Standards committee")


def move_welcome_code(world: World) -> Motion:
    """Propose the committee's Word file as it is. Members will answer it once, not clause by clause."""
    clerk = world.staff(RECORDS)
    text = (ROOT / "demo" / "files" / "welcome.txt").read_text(encoding="utf-8")
    document = read_main_document("Welcome Code.docx", write_word_file(text))
    standard = add_standard(world, "WELCOME", "Welcome Code", "tourism")
    edition = draft_edition(clerk, standard, label="1.0", text="")
    bring_document(clerk, Draft(standard, edition), NewDocument(document))
    return move_edition(clerk, standard, edition, mover="Standards committee")


def add_laws(world: World) -> None:
    for code, (title, level) in INSTRUMENTS.items():
        add_instrument(world.staff(RECORDS), code=code, title=title, level=level)


def add_standard(world: World, code: str, title: str, reviewer: str) -> Standard:
    reviewers = [world.departments[reviewer]]
    return found_standard(SYSTEM, code=code, title=title, body=world.bodies["STD"], reviewers=reviewers)


def adopt_on_paper(world: World, each: OnPaper) -> None:
    standard = add_standard(world, each.code, each.title, each.reviewer)
    edition = draft_edition(world.staff(RECORDS), standard, label="1.0", text=read_text(each.code))
    decided_on = world.timeline.on(each.adopted)
    decision = NewDecision(
        body_id=world.bodies["GA"].id,
        decided_on=decided_on,
        number=f"{each.item}/{decided_on.year}",
        draft_kind="standard",
        draft_id=edition.id,
    )
    confirm(world.staff(), enter_decision(world.staff(RECORDS), decision))


def read_text(code: str) -> str:
    return (ROOT / "demo" / "files" / f"{code.lower()}.md").read_text(encoding="utf-8")
