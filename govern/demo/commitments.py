"""What members answer to the standards: most keep them, some have a gap, one dissents, some are silent."""

from functools import partial
from typing import NamedTuple

from govern.demo.founding import World
from govern.demo.people import ORGANISATIONS
from govern.services.attachments.actions import Upload
from govern.services.cluster.queries import today_here
from govern.standards.actions.commitments import answer_clause
from govern.standards.actions.evidence import add_evidence, confirm, follow_commitments
from govern.standards.queries.commitments import Line, open_book
from govern.standards.queries.editions import get_by_code
from govern.standards.rules.commitments import Choice, State

SILENT = {"MARKETING": {"M19"}, "AFTERCARE": {"M19"}, "CARE": {"M06", "M08", "M11", "M12"}}
"""Who has not answered to which standard."""


class Otherwise(NamedTuple):
    """An answer that is no "we keep it". ``until``: the last day of an exception, relative to D."""

    choice: Choice
    reason: str
    until: int = 0


KEPT = Otherwise(Choice.KEPT, "")
OTHERWISE = {
    ("M09", "A-01"): Otherwise(
        Choice.EXCEPTION, "We are a young house. Two recovery places have seen how we work and answer soon.", 60
    ),
    ("M15", "A-04"): Otherwise(
        Choice.EXCEPTION, "Our night nurse has left. Until two new ones begin, nobody is on call at night.", 45
    ),
    ("M07", "C-08"): Otherwise(
        Choice.DISSENT, "We write summaries ourselves, in two languages. A translator within 24 hours costs too much."
    ),
}
AGREEMENTS = {
    ("M01", "M13"): ("A-01", "A-05"),
    ("M03", "M14"): ("A-01", "A-05"),
    ("M02", "M16"): ("A-01", "A-05"),
    ("M04", "M15"): ("A-01", "A-05"),
    ("M05", "M13"): ("A-01",),
    ("M06", "M13"): ("A-01",),
    ("M07", "M14"): ("A-01",),
    ("M08", "M16"): ("A-01",),
}
"""Who treats, who takes over, and what their agreement proves."""
UNPROVEN = {
    "M02": ("C-06", "C-10"),
    "M04": ("C-05", "A-02"),
    "M07": ("C-09", "C-10", "M-03"),
    "M09": ("C-02", "C-05", "C-10"),
    "M10": ("C-10",),
    "M15": ("A-08", "A-09"),
    "M17": ("M-05",),
}
"""What these members keep without having shown it yet; the others have shown all."""
POLICY = ("M05", "C-07")
"""A liability policy that ends soon."""
POLICY_LEFT = 12


def plan(world: World) -> None:
    """Members answer soon after a standard is in force; whoever does not is reminded, and then named to the board."""
    line = world.timeline
    for code, day in (("MARKETING", -290), ("AFTERCARE", -190), ("CARE", -6)):
        line.add(line.at(line.on(day), 10), partial(_answer, world, code))
    line.add(line.at(line.on(-185), 10), lambda: _agree(world))
    line.add(line.at(line.on(-5), 11), lambda: _prove(world))
    for day in (-210, -196, -110, -96, 0):
        line.add(line.at(line.on(day), 5), follow_commitments)


def _lines(world: World) -> dict[str, list[Line]]:
    """Code of a member -> the clauses that bind it at that time."""
    book = open_book(today_here())
    return {each.code: book.lines_of(world.members[each.code].id, each.category) for each in ORGANISATIONS}


def _answer(world: World, standard: str) -> None:
    for code, lines in _lines(world).items():
        for line in lines:
            if line.held.standard.code != standard or code in SILENT[standard]:
                continue
            said = OTHERWISE.get((code, line.clause.code), KEPT)
            answer_clause(
                world.delegate(code),
                world.members[code].id,
                line,
                said.choice,
                words_hash=line.clause.hash,
                until=world.timeline.on(said.until) if said.until else None,
                reason=said.reason,
            )


def _agree(world: World) -> None:
    """Each agreement is handed in by the house that treats, and confirmed by the one that takes over."""
    aftercare = get_by_code("AFTERCARE")
    for (treats, takes_over), codes in AGREEMENTS.items():
        asked = add_evidence(
            world.delegate(treats),
            world.members[treats].id,
            title="Aftercare agreement",
            covers_from=today_here(),
            partner_id=world.members[takes_over].id,
            clauses=[(aftercare.id, code) for code in codes],
        )
        confirm(world.delegate(takes_over), asked.id)


def _prove(world: World) -> None:
    """One self-check proves clauses of several standards."""
    for code, lines in _lines(world).items():
        left = [line for line in lines if line.state is State.UNPROVEN and not line.clause.partner]
        shown = [line for line in left if line.clause.code not in UNPROVEN.get(code, ())]
        policy = [line for line in shown if (code, line.clause.code) == POLICY]
        checked = [line for line in shown if line not in policy]
        if checked:
            _show(world, code, "Self-check of this year", checked, 300)
        if policy:
            _show(world, code, "Liability policy 88-2210", policy, POLICY_LEFT)


def _show(world: World, code: str, title: str, lines: list[Line], left: int) -> None:
    told = [f"{line.clause.code}: {line.clause.judged} Yes." for line in lines]
    text = "\n".join([world.members[code].name, title, "", *told, ""])
    add_evidence(
        world.delegate(code),
        world.members[code].id,
        title=title,
        covers_from=world.timeline.on(left - 365),
        covers_to=world.timeline.on(left),
        clauses=[line.key for line in lines],
        files=[Upload(f"{title}.txt", text.encode())],
    )
