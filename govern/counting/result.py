"""The result object that all methods but `motion` share."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from fractions import Fraction
from math import lcm
from typing import Any, cast

from govern.counting.ballots import Ballots
from govern.counting.errors import Faults, refuse
from govern.counting.numbers import exact
from govern.counting.rankings import EQUAL, Papers, Weight, letter_of
from govern.counting.ties import Outcome, joined
from govern.counting.versions import FIRST, NOW, label_of
from govern.kernel.messages import gettext as _

NOBODY = _("No ballot ranks any option, so nobody is elected.")


@dataclass(frozen=True, slots=True)
class CountResult:
    """Who won, which ties stay open, how it came about, and the method's own figures, ready for JSON.

    `version`: which count it is.
    """

    method: str
    seats: int | None
    winners: tuple[str, ...]
    ties: tuple[tuple[str, ...], ...]
    steps: tuple[str, ...]
    figures: dict[str, object] = field(default_factory=dict)
    version: int = NOW

    def to_dict(self) -> dict[str, object]:
        """Return the result object of the public command."""
        common: dict[str, object] = {
            "method": self.method,
            "seats": self.seats,
            "winners": list(self.winners),
            "ties": [list(tied) for tied in self.ties],
        }
        return label_of(self.version) | common | self.figures | {"steps": list(self.steps)}


def named(
    method: str, seats: int | None, options: tuple[str, ...], outcome: Outcome, version: int = NOW
) -> CountResult:
    """Build the public result of a count from its `outcome`, with the options' names in place of their numbers.

    `version` is that of the counting rules, which the result records so that it can be recounted by the same.
    """
    return CountResult(
        method=method,
        seats=seats,
        winners=tuple(options[option] for option in outcome.winners),
        ties=tuple(tuple(options[option] for option in tied) for tied in outcome.ties),
        steps=outcome.steps,
        figures=outcome.figures,
        version=version,
    )


def electable(ballots: Ballots) -> frozenset[int]:
    """Return the standing options that have a place on a ballot: nobody is elected without support."""
    # The first version of the rules, kept for recounting old results, could elect anybody.
    if ballots.version == FIRST:
        return frozenset(ballots.standing)
    placed = set().union(*ballots.rankings.weights)
    return frozenset(option for option in ballots.standing if letter_of(option) in placed)


def tell_unwanted(ballots: Ballots, left: Iterable[int], steps: list[str]) -> None:
    """Say who was left without a place on any ballot."""
    if out := sorted(left):
        steps.append(_("On no ballot, so not elected: %(names)s.", names=joined(ballots.names(out))))


def tell_vacant(seats: int, steps: list[str]) -> None:
    """Say how many seats nobody was elected to."""
    if seats:
        steps.append(_("Vacant seats: %(seats)s.", seats=seats))


def one_seat(ballots: Ballots, seats: int, method: str) -> None:
    """Refuse several seats, which `method` cannot fill."""
    if seats != 1:
        remedy = f"{method} fills one seat: use stv-scottish or stv-meek for more."
        raise refuse(ballots.file, "seats", f"is {seats}", remedy)


def totals_by_name(options: tuple[str, ...], totals: dict[int, Fraction]) -> dict[str, str]:
    return {options[option]: exact(total) for option, total in totals.items()}


def only_papers(ballots: Ballots, method: str, wanted: str) -> None:
    """Refuse papers of another kind than `wanted`: ranking, approve or scores (several joined by ``/``).

    ``method`` is named in the faults, of which there is one for each distinct paper.
    """
    faults = Faults(ballots.file)
    kinds: dict[str, Papers[Any]] = {
        "ranking": ballots.rankings,
        "approve": ballots.approvals,
        "scores": ballots.scores,
    }
    for kind, papers in kinds.items():
        if kind not in wanted.split("/"):
            for _marks, _weight, position_in_file in papers.piles():
                wrong = f"has {kind}, which {method} does not count"
                faults.add(papers.told(position_in_file), wrong, f"Use {wanted.replace('/', ' or ')}.")
    faults.check()


def single_orders(ballots: Ballots, method: str) -> dict[str, Weight]:
    """Return the weight of each order of the ranked papers; refuse equal ranks, which `method` does not allow."""
    only_papers(ballots, method, "ranking")
    faults = Faults(ballots.file)
    if ballots.rankings.has_equals():
        for marks, _weight, position_in_file in ballots.rankings.piles():
            if EQUAL in marks:
                wrong = f"ranks options equally, which {method} does not allow"
                faults.add(ballots.rankings.told(position_in_file), wrong, "Give one option to each rank.")
    faults.check()
    return ballots.rankings.weights


def whole_papers(ballots: Ballots, method: str) -> dict[str, int]:
    """Return how many papers have each ranking, for a method that counts whole papers only.

    Raise `CountingError` for equal ranks, and for rankings whose weights add up to a fraction.
    """
    papers = single_orders(ballots, method)
    if not ballots.rankings.has_parts():
        return cast("dict[str, int]", papers)
    faults = Faults(ballots.file)
    for _marks, weight, position_in_file in ballots.rankings.piles():
        if weight.denominator != 1:
            wrong = f"comes with others like it to {weight} papers"
            faults.add(
                ballots.rankings.told(position_in_file), wrong, f"{method} counts whole papers: use whole weights."
            )
    faults.check()
    return {order: int(weight) for order, weight in papers.items()}


def scaled_papers(ballots: Ballots, method: str) -> tuple[dict[str, int], int]:
    """Return the weight of each order as an integer, and what the weights were multiplied by to become so."""
    papers = single_orders(ballots, method)
    if not ballots.rankings.has_parts():
        return cast("dict[str, int]", papers), 1
    common = lcm(*{weight.denominator for weight in papers.values()})
    return {order: int(weight * common) for order, weight in papers.items()}, common
