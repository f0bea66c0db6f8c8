"""Votes between options in words: methods, what a ballot asks, what it says, and what a count found."""

from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from typing import Any

from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from flask_babel import ngettext

from govern.kernel.messages import shown
from govern.kernel.texts import fold
from govern.people.bodies.queries import get_body_by_id
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.rules.choices import ELECTIONS
from govern.voting.bylaws.rules.terms import reserved_words
from govern.voting.elections.queries.contests import ContestDetail, count_missing_seats
from govern.voting.elections.queries.tenures import Bench, get_bench
from govern.voting.elections.rules.certificates import (
    conditions_words,
    limits_words,
    method_words,
    new_seats_words,
    office_words,
    places_words,
)
from govern.voting.elections.rules.contests import Method, Standing
from govern.voting.elections.rules.freezing import particulars_of
from govern.voting.elections.rules.results import ContestResult
from govern.voting.votes.routes.labels import VOTED, Tag
from govern.voting.votes.rules.ballots import BallotPaper, Content, ContentKind
from govern.voting.votes.rules.lifecycle import Choice
from govern.voting.votes.rules.ties import describe_ties

STANDINGS = {
    Standing.NOMINATED: Tag("warn", _l("Unanswered"), "hourglass"),
    Standing.ACCEPTED: Tag("ok", _l("Accepted"), "circle-check"),
    Standing.WITHDRAWN: Tag("mute", _l("Has withdrawn"), "undo-2"),
    Standing.DECLINED: Tag("mute", _l("Declined"), "circle-x"),
}


def method_name(method: str) -> str:
    """Return the short name of a method, such as "Approval", without its explanation."""
    return str(ELECTIONS[Method(method)]).split(":", 1)[0]


def instruction(paper: BallotPaper) -> str:
    """Return the sentence that tells a voter how to fill in the ballot."""
    if paper.kind is ContentKind.CHOICE:
        return str(_("Do you want to elect %(name)s?", name=paper.labels[0]))
    if paper.kind is ContentKind.APPROVE:
        return str(ngettext("Mark one option.", "Mark up to %(num)s options.", paper.limit))
    if paper.kind is ContentKind.SCORES:
        return str(_("Give each option 0 to %(top)s points. Options left blank will score 0.", top=paper.top))
    sentences = [
        _(
            "Enter 1 for your first choice, 2 for your second, and so on. "
            "If you do not want to rank an option, leave it blank."
        )
    ]
    if paper.equal:
        sentences.append(_("You can give several options the same rank."))
    elif paper.limit < len(paper.labels):
        sentences.append(_("Rank up to %(limit)s.", limit=paper.limit))
    return " ".join(sentences)


def content_lines(content: Content, labels: Sequence[str]) -> list[str]:
    """Return what a ballot says, with a line for each rank, mark or score. A blank ballot has none."""
    kind = next(iter(content))
    marks = content[kind]
    if isinstance(marks, dict):
        highest_first = sorted(marks, key=lambda number: -marks[number])
        return [f"{labels[int(number) - 1]}: {marks[number]}" for number in highest_first]
    if not isinstance(marks, list):
        # It is a vote for or against the only candidate.
        answer = VOTED[Choice(str(marks))]
        return [f"{labels[0]}: {answer.word}"]
    if kind == ContentKind.RANKING:
        return [" = ".join(labels[number - 1] for number in rank) for rank in marks]
    return [labels[number - 1] for number in marks]


def content_in_one_line(content: Content, labels: Sequence[str]) -> str:
    """Return what a ballot says, short enough for a cell of a table."""
    lines = content_lines(content, labels)
    if not lines:
        return str(_("Blank"))
    separator = " > " if ContentKind.RANKING in content else "; "
    return separator.join(lines)


def headline(result: ContestResult) -> str:
    """Return the sentence that states the outcome of a count."""
    names = "; ".join(result.count.winners)
    no_winner = _("Nobody was elected") if result.vacant else _("No option was chosen")
    texts = {
        "elected": _("Elected: %(names)s", names=names),
        "chosen": _("Chosen: %(names)s", names=names),
        "selected": _("Selected: %(names)s", names=names),
        "further_ballot": _("No result yet: a further ballot will follow"),
        "vacant": no_winner,
        "tied": _("Tied: %(names)s", names=" / ".join("; ".join(tied) for tied in result.count.ties)),
        "no_quorum": _("No quorum: nothing has been decided"),
    }
    return str(texts[result.outcome])


def tie_words(result: ContestResult) -> list[str]:
    return [str(sentence) for sentence in describe_ties(result.to_dict())]


def vacancies(vacant: Mapping[str, int], outcome: str = "") -> list[str]:
    """Return a sentence for the vacant seats of each college, and one for the open seats (under "")."""
    # Without a quorum nothing is decided, not even that a seat stays vacant.
    if outcome == "no_quorum":
        return []
    sentences = []
    for college, number in vacant.items():
        if college:
            sentence = ngettext(
                "%(num)s seat for college %(college)s remains vacant: a by-election will follow.",
                "%(num)s seats for college %(college)s remain vacant: a by-election will follow.",
                number,
                college=college,
            )
        else:
            sentence = ngettext(
                "%(num)s seat remains vacant: a by-election will follow.",
                "%(num)s seats remain vacant: a by-election will follow.",
                number,
            )
        sentences.append(str(sentence))
    return sentences


def seats_words(detail: ContestDetail) -> str:
    """Say whose seats the election fills, whatever its text says; "" where it fills none."""
    if detail.contest.body_id is None:
        return ""
    # An election that an earlier version opened has fixed no name.
    particulars = particulars_of(detail.frozen) or {"body": get_body_by_id(detail.contest.body_id).name}
    return " ".join(map(str, office_words(particulars)))


def handover_words(detail: ContestDetail) -> list[str]:
    """Say what the election would do to today's seats: when its terms begin, and who would give up another seat."""
    if detail.contest.body_id is None:
        return []
    bench = get_bench(detail.contest.body_id, today_here())
    if detail.office_id is None:
        return _ordinary_words(bench, detail)
    office = bench.seat(detail.office_id)
    sentences = []
    holder = bench.latest(office)
    begins = bench.free_from(office)
    if holder and begins > bench.day:
        name = holder.appointment.user.name
        sentences.append(_("The new term begins on %(day)s, after %(name)s's term ends.", day=shown(begins), name=name))
    elif holder:
        sentences.append(_("%(name)s holds this seat until the result is declared.", name=holder.appointment.user.name))
    for option in detail.standing:
        for tenure in bench.tenures_of(option.user_id):
            if tenure.appointment.seat_id != office.id and not tenure.ends_before(begins):
                seat = bench.seat(tenure.appointment.seat_id).label
                sentences.append(
                    _("If elected, %(name)s will give up the seat %(seat)s.", name=option.label, seat=seat)
                )
    return list(dict.fromkeys(sentences))


def _ordinary_words(bench: Bench, detail: ContestDetail) -> list[str]:
    free = bench.coming_free[: detail.contest.seats]
    sentences = []
    if free:
        sentences.append(_("Seats to be filled: %(seats)s.", seats=", ".join(seat.label for seat in free)))
    if detail.contest.frozen:
        # The rules beside the ballot name these.
        new_seats = particulars_of(detail.frozen).get("new_seats", 0)
    elif new_seats := count_missing_seats(detail):
        sentences.append(str(new_seats_words(new_seats)))
    if len(free) + new_seats < detail.contest.seats:
        sentences.append(
            _(
                "Not enough ordinary seats are becoming vacant. Anybody who is elected but has no seat will have "
                "to wait until one becomes free."
            )
        )
    for day in dict.fromkeys(map(bench.free_from, free)):
        if day > bench.day:
            sentences.append(_("A new term will begin on %(day)s, after the current one ends.", day=shown(day)))
    return sentences


def rules_of(detail: ContestDetail) -> list[str]:
    """Return the rules of a contest as sentences, for the card beside the ballot."""
    contest = detail.contest
    paper = detail.paper
    lines: list[str] = []
    if paper.kind is ContentKind.CHOICE:
        lines.append(_("There is only one candidate. Vote for or against."))
    else:
        lines.append(f"{method_words(detail.frozen)[0]}.")
    if seats := seats_words(detail):
        lines.append(seats)
    lines += places_words(contest.asked, contest.seats)
    lines += reserved_words(list(detail.reserved.items()), None)
    if detail.electorate:
        lines.append(_("Only members of college %(college)s vote.", college=detail.electorate))
    if paper.kind is ContentKind.APPROVE and paper.labels:
        lines.append(ngettext("Voters can mark one option.", "Voters can mark up to %(num)s options.", paper.limit))
    lines.append(_("A ballot with no marks is treated as a blank vote and counts towards the turnout."))
    lines += conditions_words(detail.frozen)
    return [str(line) for line in lines]


def limits_of(detail: ContestDetail) -> list[str]:
    """Return a sentence for each organisation whose candidates cannot all be elected."""
    return list(map(str, limits_words(detail.frozen)))


def warn_of_limits(detail: ContestDetail) -> list[str]:
    """Name the candidates whom the limit of seats keeps from winning, and those whom it cannot be applied to."""
    body_id = detail.contest.body_id
    if body_id is None or not get_body_by_id(body_id).most_seats:
        return []
    warnings = name_over_limit(detail.list_limits())
    for option in detail.options:
        if option.user_id is None and option.standing is not Standing.DECLINED:
            warnings.append(
                _(
                    "%(name)s has no account, so is not counted towards any organisation's seat limit. If this "
                    "person represents a member, add them to that member under People, then nominate them using "
                    "their account.",
                    name=option.label,
                )
            )
    return warnings


def name_over_limit(limits: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return a sentence for each organisation that has candidates, but no seat left."""
    return [
        _(
            "%(member)s already holds the maximum number of seats for one organisation. These "
            "candidates cannot win: %(names)s.",
            member=limit["name"],
            names="; ".join(limit["options"]),
        )
        for limit in limits
        if not limit["seats"]
    ]


def remarks(figures: Mapping[str, Any], ballots: Mapping[str, str] | None = None) -> list[str]:
    """Return what a count says beside the totals: ballots, majority, limits, tellers and the further ballot.

    ``ballots`` are the numbers that the result has beside its count.
    """
    sentences = []
    if ballots := ballots or figures.get("ballots"):
        sentences.append(_("Ballots: %(valid)s valid, %(blank)s blank, %(invalid)s invalid.", **ballots))
    if "against" in figures:
        sentences.append(_("Against: %(votes)s.", votes=figures["against"]))
    if "half_of" in figures:
        sentences.append(_("Needed: more than half of %(base)s.", base=figures["half_of"]))
    if names := figures.get("passed_over"):
        sentences.append(
            _("Not elected because their organisation has reached its seat limit: %(names)s.", names="; ".join(names))
        )
    if names := figures.get("tellers"):
        sentences.append(_("Counted on paper by %(names)s.", names="; ".join(names)))
    if further := figures.get("further"):
        names = "; ".join(further["options"])
        sentences.append(
            _(
                "A further ballot will be held between %(names)s. Seats to be filled: %(seats)s.",
                names=names,
                seats=further["seats"],
            )
        )
    return sentences


def stage_rows(figures: dict[str, Any], names: Sequence[str]) -> list[dict[str, Any]]:
    """Return an STV count as a returning officer reports it: a row for each candidate, a cell for each stage.

    ``won`` and ``out`` are the numbers of the stages in which the candidate was elected or excluded, or None.
    """
    stages = figures["stages"]
    rows = []
    for name in names:
        cells = [{"votes": stage["votes"].get(name), "elected": name in stage["elected"]} for stage in stages]
        won = _find_stage(stages, "elected", name)
        out = _find_stage(stages, "excluded", name)
        rows.append({"name": name, "cells": cells, "out": out, "won": won})
    return rows


def _find_stage(stages: Sequence[Mapping[str, Any]], event: str, name: str) -> int | None:
    for number, stage in enumerate(stages, 1):
        if name in stage[event]:
            return number
    return None


def stage_title(stage: dict[str, Any], number: int) -> str:
    """Return the heading of a stage of an STV count, which says whose votes were transferred in it."""
    if stage["excluded"]:
        return str(_("Exclusion of %(names)s", names="; ".join(stage["excluded"])))
    if stage["surplus_of"]:
        return str(_("Surplus from %(name)s", name=stage["surplus_of"]))
    if number == 1:
        return str(_("First preferences"))
    return str(_("Stage %(number)s", number=number))


def by_total(totals: dict[str, str]) -> list[tuple[str, str]]:
    """Return (name, total) of the options, the highest total first and equal ones by name."""
    names = sorted(totals, key=lambda name: (-Fraction(totals[name]), fold(name)))
    return [(name, totals[name]) for name in names]


def victories(pairwise: Mapping[str, Mapping[str, Any]]) -> list[tuple[str, str, Any, Any]]:
    """Return (preferred option, other option, votes for, votes against) once for each pair of options."""
    pairs = []
    for name, against_others in pairwise.items():
        for other, votes_for in against_others.items():
            votes_against = pairwise[other][name]
            # Each pair comes up twice. The names decide which of the two a tie is listed as.
            if (Fraction(votes_for), other) > (Fraction(votes_against), name):
                pairs.append((name, other, votes_for, votes_against))
    return pairs


def selected_cost(detail: ContestDetail, selected: Sequence[str]) -> int:
    """Return what the selected projects cost together, in minor units."""
    return sum(option["cost_minor"] for option in detail.frozen["options"] if option["label"] in selected)
