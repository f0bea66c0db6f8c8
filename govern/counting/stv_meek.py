"""Single transferable vote by Meek's method, as in the reference rule of the Proportional Representation Foundation.

Every elected candidate keeps a factor of each vote that reaches it and passes the rest on; factors and the quota are
recomputed until the surplus is below a millionth of a vote. Integers scaled by 10^9; factors and what they keep are
rounded up. Candidates that are within the remaining surplus of the lowest are tied for exclusion.
"""

from collections.abc import Iterable
from dataclasses import dataclass

from govern.counting.ballots import Ballots
from govern.counting.collecting import collector_paused
from govern.counting.numbers import decimals, short_decimals
from govern.counting.rankings import option_of
from govern.counting.result import CountResult, electable, named, tell_unwanted, tell_vacant, whole_papers
from govern.counting.ties import EXCLUDED, Lot, OpenTieError, Outcome, joined, runs_for, settle
from govern.kernel.messages import gettext as _

PLACES = 9
ONE = 10**PLACES
SETTLED = ONE // 10**6


@collector_paused()
def count_stv_meek(ballots: Ballots, seats: int) -> CountResult:
    """Count `seats` seats; equal ranks and weights that are no whole number are refused."""
    papers = {order: weight for order, weight in whole_papers(ballots, "stv-meek").items() if order}

    def run(lot: Lot) -> Outcome:
        return _Count(ballots, seats, papers, lot).run()

    outcome = settle(run, ballots.options, ballots.tie_order, runs_for(20 * len(papers)))
    return named("stv-meek", seats, ballots.options, outcome, ballots.version)


@dataclass(slots=True)
class _Stage:
    """A settled stage: the figures, who had been excluded before it, and who is elected on it."""

    votes: dict[int, int]
    quota: int
    lost: int
    excluded: list[int]
    elected: list[int]


class _Count:
    """One run of the count; votes, quota and factors are scaled by `ONE`."""

    def __init__(self, ballots: Ballots, seats: int, papers: dict[str, int], lot: Lot) -> None:
        self.ballots, self.seats, self.papers, self.lot = ballots, seats, papers, lot
        self.valid = sum(papers.values())
        self.factor = dict.fromkeys(ballots.standing, ONE)
        self.able = electable(ballots)
        self.hopeful = set(ballots.standing)
        self.elected: list[int] = []
        self.votes = dict.fromkeys(ballots.standing, 0)
        self.quota = 0
        self.surplus = 0
        self.paths: dict[tuple[int, ...], int] = {}
        self.stages: list[_Stage] = []

    def run(self) -> Outcome:
        """Count to the end, or to a tie that the lot leaves open."""
        ties: tuple[tuple[int, ...], ...] = ()
        excluded: list[int] = []
        try:
            while True:
                elected = self._settle()
                self._close_stage(excluded, elected)
                if len(self.elected) == self.seats or not self.hopeful & self.able:
                    break
                excluded = [] if elected else [self._lowest()]
                for out in excluded:
                    self.hopeful.remove(out)
                    self.factor[out] = 0
            if len(self.elected) < self.seats:
                tell_unwanted(self.ballots, self.hopeful, self.lot.steps)
            tell_vacant(self.seats - len(self.elected), self.lot.steps)
        except OpenTieError as tie:
            ties = (tie.tied,)
        figures: dict[str, object] = {
            "quota": decimals(self.quota, PLACES),
            "valid": self.valid,
            "stages": [self._to_dict(stage) for stage in self.stages],
        }
        return Outcome(tuple(self.elected), ties, tuple(self.lot.steps), figures)

    def _settle(self) -> list[int]:
        """Iterate until somebody reaches the quota or the surplus is spent; return who reached it."""
        self._collapse()
        before: int | None = None
        while True:
            self._distribute()
            reached = [option for option in self.hopeful if self.votes[option] >= self.quota]
            over = sum(self.votes[option] - self.quota for option in (*self.elected, *reached))
            self.surplus = max(over, 0)
            if reached or self.surplus < SETTLED or (before is not None and self.surplus >= before):
                return reached
            before = self.surplus
            for option in self.elected:
                kept = _up(self.factor[option] * self.quota, ONE)
                self.factor[option] = _up(kept * ONE, self.votes[option])

    def _collapse(self) -> None:
        """Group the papers by whom a vote can reach: the elected before the first hopeful, and that one."""
        self.paths = {}
        for order, papers in self.papers.items():
            path = tuple(self._reach(order))
            self.paths[path] = self.paths.get(path, 0) + papers

    def _reach(self, order: str) -> Iterable[int]:
        for option in map(option_of, order):
            if option in self.hopeful:
                yield option
                return
            if self.factor.get(option):
                yield option

    def _distribute(self) -> None:
        votes = dict.fromkeys(self.factor, 0)
        for path, papers in self.paths.items():
            left = ONE
            for option in path:
                kept = _up(left * self.factor[option], ONE)
                votes[option] += kept * papers
                left -= kept
                if not left:
                    break
        self.votes = votes
        self.quota = sum(votes.values()) // (self.seats + 1) + 1

    def _lowest(self) -> int:
        least = min(self.votes[option] for option in self.hopeful)
        tied = sorted(option for option in self.hopeful if self.votes[option] <= least + self.surplus)
        if unwanted := set(tied) - self.able:
            return min(unwanted)
        room = self.seats - len(self.elected)
        none = all(self.votes[option] == 0 for option in tied)
        if none and not self.lot.covers(tied) and len(self.hopeful) - len(tied) >= room:
            # No vote reaches them, so those tied at zero go one after the other whatever the order.
            return tied[0]
        return self.lot.last(tied, EXCLUDED)

    def _close_stage(self, excluded: list[int], reached: list[int]) -> None:
        """Record the figures; whoever is left fills the last seats when there is room for all."""
        stage = _Stage(self.votes, self.quota, self.valid * ONE - sum(self.votes.values()), excluded, [])
        self.stages.append(stage)
        number = len(self.stages)
        for out in excluded:
            last = short_decimals(self.stages[-2].votes[out], PLACES)
            self.lot.steps.append(
                _(
                    "Stage %(number)s: %(name)s was last with %(votes)s and is excluded.",
                    number=number,
                    name=self.ballots.options[out],
                    votes=last,
                )
            )
        self._elect(stage, reached)
        quota = short_decimals(self.quota, PLACES)
        self._say(stage.elected, _("reached the quota of %(quota)s", quota=quota))
        if 0 < len(self.hopeful) <= self.seats - len(self.elected):
            before = len(stage.elected)
            self._elect(stage, list(self.hopeful & self.able))
            self._say(stage.elected[before:], _("filled the last seats"))

    def _elect(self, stage: _Stage, options: list[int]) -> None:
        for option in sorted(options, key=lambda option: (-self.votes[option], option)):
            self.hopeful.remove(option)
            self.elected.append(option)
            stage.elected.append(option)

    def _say(self, elected: list[int], how: str) -> None:
        if elected:
            who = joined(self.ballots.names(elected))
            self.lot.steps.append(
                _("Stage %(number)s: elected, %(how)s: %(names)s.", number=len(self.stages), how=how, names=who)
            )

    def _to_dict(self, stage: _Stage) -> dict[str, object]:
        options = self.ballots.options
        return {
            "votes": {options[option]: decimals(votes, PLACES) for option, votes in stage.votes.items()},
            "quota": decimals(stage.quota, PLACES),
            "non_transferable": decimals(stage.lost, PLACES),
            "surplus_of": None,
            "excluded": self.ballots.names(stage.excluded),
            "elected": self.ballots.names(stage.elected),
        }


def _up(above: int, below: int) -> int:
    return -(-above // below)
