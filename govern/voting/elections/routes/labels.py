"""Votes between options in words: methods, what a ballot asks, what it says, and what a count found."""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy
from flask_babel import ngettext

from govern.kernel.texts import fold
from govern.people.bodies.queries import get_body_by_id
from govern.voting.bylaws.rules.terms import ELECTIONS, reserved_words
from govern.voting.elections.queries import ContestSheet
from govern.voting.elections.rules import ContestResult, Method, Standing, conditions_words, limits_words, places_words
from govern.voting.votes.routes.labels import VOTED
from govern.voting.votes.rules.ballots import BallotPaper, Content, ContentKind
from govern.voting.votes.rules.lifecycle import Choice

STANDINGS = {
    Standing.NOMINATED: ("warn", lazy("Not answered"), "hourglass"),
    Standing.ACCEPTED: ("ok", lazy("Accepted"), "circle-check"),
    Standing.WITHDRAWN: ("mute", lazy("Has withdrawn"), "undo-2"),
    Standing.DECLINED: ("mute", lazy("Declined"), "circle-x"),
}


def method_name(method: str) -> str:
    """``Approval``: the name before the colon."""
    return str(ELECTIONS[Method(method)]).split(":", 1)[0]


def asks(paper: BallotPaper) -> str:
    """What the ballot asks for, with its limit."""
    if paper.kind is ContentKind.CHOICE:
        return str(_("Do you elect %(name)s?", name=paper.labels[0]))
    if paper.kind is ContentKind.APPROVE:
        return str(ngettext("Mark one option.", "Mark up to %(num)s options.", paper.limit))
    if paper.kind is ContentKind.SCORES:
        return str(_("Give each option 0 to %(top)s points. Options without points count as 0.", top=paper.top))
    said = _("Give 1 to the one you want most, 2 to the next, and so on. Leave empty whom you do not rank.")
    if paper.equal:
        shared = _("Several may share a rank.")
        return f"{said} {shared}"
    limit = _("Rank up to %(limit)s.", limit=paper.limit)
    return f"{said} {limit}" if paper.limit < len(paper.labels) else str(said)


def said(content: Content, labels: Sequence[str]) -> list[str]:
    """What a ballot says, a line for each rank, mark or score; empty for a blank one."""
    (kind, value), *_none = content.items()
    if isinstance(value, dict):
        lines = [(score, labels[int(number) - 1]) for number, score in value.items()]
        return [f"{label}: {score}" for score, label in sorted(lines, key=lambda line: -line[0])]
    if not isinstance(value, list):
        return [f"{labels[0]}: {VOTED[Choice(str(value))][1]}"]
    if kind == "ranking":
        return [" = ".join(labels[number - 1] for number in rank) for rank in value]
    return [labels[number - 1] for number in value]


def in_a_row(content: Content, labels: Sequence[str]) -> str:
    """The same in one line, for tables."""
    lines = said(content, labels)
    joint = " > " if next(iter(content)) == "ranking" else "; "
    return joint.join(lines) if lines else str(_("Blank"))


def headline(result: ContestResult) -> str:
    names = "; ".join(result.count.winners)
    texts = {
        "elected": _("Elected: %(names)s", names=names),
        "chosen": _("Chosen: %(names)s", names=names),
        "selected": _("Selected: %(names)s", names=names),
        "further_ballot": _("No result yet: a further ballot follows"),
        "vacant": _("Nobody was elected") if result.vacant else _("Nothing was chosen"),
        "tied": _("Tied: %(names)s", names=" / ".join("; ".join(tied) for tied in result.count.ties)),
        "no_quorum": _("No quorum: nothing is decided"),
    }
    return str(texts[result.outcome])


def vacancies(vacant: Mapping[str, int], outcome: str = "") -> list[str]:
    """A sentence for the vacant seats of each college, "" for any; none without quorum, where nothing is decided."""
    if outcome == "no_quorum":
        return []
    return [
        str(
            ngettext(
                "%(num)s seat of college %(college)s stays vacant: a by-election follows.",
                "%(num)s seats of college %(college)s stay vacant: a by-election follows.",
                number,
                college=college,
            )
            if college
            else ngettext(
                "%(num)s seat stays vacant: a by-election follows.",
                "%(num)s seats stay vacant: a by-election follows.",
                number,
            )
        )
        for college, number in vacant.items()
    ]


def seats_words(sheet: ContestSheet) -> str:
    """Say whose seats the election fills, whatever its text says; "" where it fills none."""
    if sheet.contest.body_id is None:
        return ""
    return str(
        _("Those who are elected get a seat in this body: %(body)s.", body=get_body_by_id(sheet.contest.body_id).name)
    )


def rules_of(sheet: ContestSheet) -> list[str]:
    """The contest in sentences, for the rules card."""
    contest, paper = sheet.contest, sheet.paper
    alone = paper.kind is ContentKind.CHOICE
    lines = [str(_("One person stands: vote for or against.")) if alone else f"{ELECTIONS[contest.method]}."]
    lines += filter(None, [seats_words(sheet)])
    lines += map(str, places_words(contest.asked, contest.seats))
    lines += map(str, reserved_words(list(sheet.reserved.items()), None))
    if sheet.electorate:
        lines.append(str(_("Only members of college %(college)s vote.", college=sheet.electorate)))
    if paper.kind is ContentKind.APPROVE and paper.labels:
        lines.append(str(ngettext("A ballot marks one option.", "A ballot marks up to %(num)s options.", paper.limit)))
    lines.append(str(_("An empty ballot is a blank vote: it counts for the turnout.")))
    return lines + list(map(str, conditions_words(sheet.frozen)))


def limits_of(sheet: ContestSheet) -> list[str]:
    """Who cannot all be elected, for the ballot itself."""
    return list(map(str, limits_words(sheet.frozen)))


def remarks(figures: Mapping[str, Any]) -> list[str]:
    """What a count says beside the totals: the ballots, the majority, the limit, the tellers, the further ballot."""
    said = []
    if ballots := figures.get("ballots"):
        said.append(_("Ballots: %(valid)s valid, %(blank)s blank, %(invalid)s invalid.", **ballots))
    if "against" in figures:
        said.append(_("Against: %(votes)s.", votes=figures["against"]))
    if "half_of" in figures:
        said.append(_("Needed: more than half of %(base)s.", base=figures["half_of"]))
    if names := figures.get("passed_over"):
        said.append(
            _("Over the limit of seats for one organisation, so not elected: %(names)s.", names="; ".join(names))
        )
    if names := figures.get("tellers"):
        said.append(_("Counted on paper by %(names)s.", names="; ".join(names)))
    if further := figures.get("further"):
        names = "; ".join(further["options"])
        said.append(_("A further ballot follows: %(names)s. Seats: %(seats)s.", names=names, seats=further["seats"]))
    return said


def stage_rows(figures: dict[str, Any], names: Sequence[str]) -> list[dict[str, Any]]:
    """STV as a returning officer reports it: a row for each candidate, a cell for each stage with its change."""
    stages = figures["stages"]
    rows = []
    for name in names:
        cells = []
        for at, stage in enumerate(stages):
            before = stages[at - 1]["votes"].get(name) if at else None
            cells.append({"votes": stage["votes"].get(name), "before": before, "elected": name in stage["elected"]})
        out = next((at for at, stage in enumerate(stages, 1) if name in stage["excluded"]), None)
        won = next((at for at, stage in enumerate(stages, 1) if name in stage["elected"]), None)
        rows.append({"name": name, "cells": cells, "out": out, "won": won})
    return rows


def stage_title(stage: dict[str, Any], at: int) -> str:
    if stage["excluded"]:
        return str(_("Exclusion of %(names)s", names="; ".join(stage["excluded"])))
    if stage["surplus_of"]:
        return str(_("Surplus of %(name)s", name=stage["surplus_of"]))
    return str(_("First preferences")) if at == 1 else str(_("Stage %(number)s", number=at))


def by_total(totals: dict[str, str]) -> list[tuple[str, str]]:
    """The totals, highest first."""
    return sorted(totals.items(), key=lambda item: (-Fraction(item[1]), fold(item[0])))


def victories(pairwise: Mapping[str, Mapping[str, Any]]) -> list[tuple[str, str, Any, Any]]:
    """(preferred, other, for, against) of each pair once, whoever is preferred first."""
    return [
        (one, other, ahead, pairwise[other][one])
        for one, row in pairwise.items()
        for other, ahead in row.items()
        if (Fraction(ahead), other) > (Fraction(pairwise[other][one]), one)
    ]


def selected_cost(sheet: ContestSheet, selected: Sequence[str]) -> int:
    """What the selected projects cost together, in minor units."""
    return sum(option["cost_minor"] for option in sheet.frozen["options"] if option["label"] in selected)
