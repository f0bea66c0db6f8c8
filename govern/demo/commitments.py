"""What members answer to the standards: most keep them, some have a gap, one dissents, one is silent."""

from collections.abc import Collection
from functools import partial
from typing import NamedTuple

from govern.demo.founding import World
from govern.services.attachments.actions import Upload
from govern.services.cluster.queries import today_here
from govern.standards.actions.answers import answer_clauses
from govern.standards.actions.evidence import add_evidence, confirm_agreement
from govern.standards.actions.verdicts import check_evidence, check_request
from govern.standards.queries.commitments import CommitmentLine, list_parties, open_book
from govern.standards.rules.commitments import Choice, State, Verdict


class Otherwise(NamedTuple):
    """An answer that is no "we keep it". ``until``: the last day of an exception, relative to D."""

    choice: Choice
    reason: str
    until: int = 0


OTHERWISE = {
    ("M09", "A-01"): Otherwise(
        Choice.EXCEPTION, "We opened recently. Two recovery hotels have visited us and will reply soon.", 60
    ),
    ("M15", "A-04"): Otherwise(
        Choice.EXCEPTION, "Our night nurse has left. Until two new nurses start, nobody is on call at night.", 45
    ),
    ("M07", "C-08"): Otherwise(
        Choice.DISSENT, "We write summaries ourselves, in two languages. A translator within 24 hours costs too much."
    ),
}
AGREEMENTS = {
    ("M01", "M13"): "A-01",
    ("M03", "M14"): "A-01",
    ("M02", "M16"): "A-01",
    ("M04", "M15"): "A-01",
    ("M05", "M13"): "A-01",
    ("M06", "M13"): "A-01",
    ("M07", "M14"): "A-01",
    ("M08", "M16"): "A-01",
    ("M13", "M01"): "A-05",
    ("M14", "M03"): "A-05",
    ("M16", "M02"): "A-05",
    ("M15", "M04"): "A-05",
}
"""Who hands patients over, who takes over, and what their agreement proves."""
UNPROVEN = {
    "M02": ("C-06", "C-10"),
    "M04": ("C-05", "A-02"),
    "M07": ("C-09", "C-10", "M-03"),
    "M09": ("C-02", "C-05", "C-10"),
    "M10": ("C-10",),
    "M15": ("A-08", "A-09"),
    "M17": ("M-05",),
}
"""What these members keep without having shown it yet."""
UNCHECKED = ("M02", "M07", "M15")
"""Whose self-check waits for the secretariat."""
POLICY = ("M05", "C-07")
"""A liability policy that ends soon."""
POLICY_LEFT = 12


WITH_EVIDENCE = ("M01", "M03", "M06", "M13", "M14")


def plan(world: World) -> None:
    line = world.timeline
    for code, day in (("CARE", -190), ("MARKETING", -34), ("AFTERCARE", -34)):
        line.add_on(day, 10, partial(answer_standard, world, code, silent={"M19"}))
    line.add_on(-28, 10, lambda: hand_in_agreements(world, WITH_EVIDENCE))
    line.add_on(-22, 11, lambda: hand_in_evidence(world, WITH_EVIDENCE))


def _lines(codes: Collection[str]) -> dict[str, list[CommitmentLine]]:
    """Code of a member -> the clauses that bind it at that time."""
    members = [member for member in list_parties(today_here()) if member.code in codes]
    book = open_book(today_here(), *(member.id for member in members))
    return {member.code: book.lines_of(member) for member in members}


def answer_standard(world: World, standard: str, silent: Collection[str]) -> None:
    for code, lines in _lines(world.members.keys() - set(silent)).items():
        asked = [line.question for line in lines if line.question.adopted.standard.code == standard]
        if not asked:
            continue
        who = world.delegate(code)
        member_id = world.members[code].id
        answer_clauses(who, member_id, [each for each in asked if (code, each.clause.code) not in OTHERWISE])
        for each in asked:
            if said := OTHERWISE.get((code, each.clause.code)):
                until = world.timeline.on(said.until) if said.until else None
                [answer] = answer_clauses(who, member_id, [each], said.choice, until=until, reason=said.reason)
                if until:
                    check_request(world.staff(), answer, Verdict.ACCEPTED)


def hand_in_agreements(world: World, members: Collection[str]) -> None:
    """Each agreement is handed in by the house that hands over, and confirmed by the one that takes over."""
    lines = _lines(members)
    for (hands_over, takes_over), code in AGREEMENTS.items():
        if hands_over not in members:
            continue
        asked = add_evidence(
            world.delegate(hands_over),
            world.members[hands_over].id,
            title="Aftercare agreement" if code == "A-01" else "Emergency transfer agreement",
            covers_from=today_here(),
            partner_id=world.members[takes_over].id,
            questions=[line.question for line in lines[hands_over] if line.clause.code == code],
        )
        confirm_agreement(world.delegate(takes_over), asked.id)
        check_evidence(world.staff(), asked.id, Verdict.ACCEPTED)


def hand_in_evidence(world: World, members: Collection[str]) -> None:
    for code, lines in _lines(members).items():
        left = [line for line in lines if line.state is State.UNPROVEN]
        shown = [line for line in left if line.clause.code not in UNPROVEN.get(code, ())]
        policy = [line for line in shown if (code, line.clause.code) == POLICY]
        checked = [line for line in shown if line not in policy]
        if checked:
            _show(world, code, "This year's self-audit", checked, 300)
        if policy:
            _show(world, code, "Liability policy 88-2210", policy, POLICY_LEFT)


def _show(world: World, code: str, title: str, lines: list[CommitmentLine], left: int) -> None:
    told = [f"{line.clause.code}: {line.clause.judged} Yes." for line in lines]
    text = "\n".join([world.members[code].name, title, "", *told, ""])
    piece = add_evidence(
        world.delegate(code),
        world.members[code].id,
        title=title,
        covers_from=world.timeline.on(left - 365),
        covers_to=world.timeline.on(left),
        questions=[line.question for line in lines],
        files=[Upload(f"{title}.txt", text.encode())],
    )
    if code not in UNCHECKED:
        check_evidence(world.staff(), piece.id, Verdict.ACCEPTED)
