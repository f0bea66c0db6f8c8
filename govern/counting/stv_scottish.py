"""Single transferable vote by the Scottish Local Government Elections Order 2011, schedule 1, rules 46 to 53.

Weighted inclusive Gregory: quota floor(valid / (seats + 1)) + 1; all papers of an elected candidate move on, each at
its value x surplus / total, cut to five decimals; surpluses before exclusions, the largest first; equal figures by the
latest earlier stage at which they differed, then by lot. Values are integers, scaled by 100,000.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field

from govern.counting.ballots import Ballots
from govern.counting.collecting import collector_paused
from govern.counting.numbers import decimals, short_decimals
from govern.counting.rankings import Bundle, bundle_of, deal, letter_of, option_of, size_of
from govern.counting.result import CountResult, electable, named, tell_unwanted, tell_vacant, whole_papers
from govern.counting.ties import EXCLUDED, Lot, OpenTieError, Outcome, joined, runs_for, settle
from govern.kernel.messages import gettext as _

PLACES = 5
ONE = 10**PLACES


@collector_paused()
def count_stv_scottish(ballots: Ballots, seats: int) -> CountResult:
    """Count `seats` seats; equal ranks and weights that are no whole number are refused."""
    papers = whole_papers(ballots, "stv-scottish")
    bundle = bundle_of(papers)
    valid = size_of(bundle)

    def run(lot: Lot) -> Outcome:
        return _Count(ballots, seats, valid, lot).run(bundle)

    outcome = settle(run, ballots.options, ballots.tie_order, runs_for(len(papers)))
    return named("stv-scottish", seats, ballots.options, outcome, ballots.version)


@dataclass(slots=True)
class _Stage:
    """What one stage did, and the figures after it."""

    votes: dict[int, int]
    lost: int
    surplus_of: int | None = None
    excluded: list[int] = field(default_factory=list)
    elected: list[int] = field(default_factory=list)


class _Count:
    """One run of the count; values are scaled by `ONE`."""

    def __init__(self, ballots: Ballots, seats: int, valid: int, lot: Lot) -> None:
        self.ballots, self.seats, self.valid, self.lot = ballots, seats, valid, lot
        self.quota = valid // (seats + 1) + 1
        self.parcels: dict[int, list[tuple[int, Bundle]]] = {option: [] for option in ballots.standing}
        self.votes = dict.fromkeys(ballots.standing, 0)
        self.lost = 0
        self.able = electable(ballots)
        self.continuing = set(ballots.standing)
        self.gone = ""
        self.elected: list[int] = []
        self.pending: list[int] = []
        self.stages: list[_Stage] = []

    def run(self, papers: Bundle) -> Outcome:
        """Count to the end, or to a tie that the lot leaves open."""
        opening = {"papers": self.valid, "seats": self.seats, "quota": self.quota}
        self.lot.steps.append(_("Valid ballots: %(papers)s. Seats: %(seats)s. Quota: %(quota)s.", **opening))
        self._deal(papers, ONE)
        self._close_stage(None, [])
        ties: tuple[tuple[int, ...], ...] = ()
        try:
            while len(self.elected) < self.seats and self.continuing & self.able:
                self._next_stage()
            if len(self.elected) < self.seats:
                tell_unwanted(self.ballots, self.continuing, self.lot.steps)
            tell_vacant(self.seats - len(self.elected), self.lot.steps)
        except OpenTieError as tie:
            ties = (tie.tied,)
        figures: dict[str, object] = {
            "quota": str(self.quota),
            "valid": self.valid,
            "stages": [self._to_dict(stage) for stage in self.stages],
        }
        return Outcome(tuple(self.elected), ties, tuple(self.lot.steps), figures)

    def _next_stage(self) -> None:
        if self.pending:
            giver = self._largest_surplus()
            self.pending.remove(giver)
            self._transfer_surplus(giver)
            self._close_stage(giver, [])
        else:
            out = self._lowest()
            self._leave(out)
            self._transfer_all(out)
            self._close_stage(None, [out])

    def _leave(self, option: int) -> None:
        """Take `option` out of those who can still be given papers."""
        self.continuing.remove(option)
        self.gone += letter_of(option)

    def _deal(self, papers: Bundle, value: int) -> int:
        """Move papers at `value` to their next continuing candidates; return the value moved."""
        total = 0
        for first, bundle in deal(papers, self.gone).items():
            if first:
                worth = value * size_of(bundle)
                self.parcels[option_of(first)].append((value, bundle))
                self.votes[option_of(first)] += worth
                total += worth
        return total

    def _transfer_surplus(self, giver: int) -> None:
        total = self.votes[giver]
        surplus = total - self.quota * ONE
        moved = 0
        for value, pile in self.parcels[giver]:
            moved += self._deal(pile, surplus * value // total)
        self.parcels[giver] = []
        self.votes[giver] = self.quota * ONE
        self.lost += surplus - moved

    def _transfer_all(self, out: int) -> None:
        moved = 0
        for value, pile in self.parcels[out]:
            moved += self._deal(pile, value)
        self.parcels[out] = []
        self.lost += self.votes[out] - moved
        self.votes[out] = 0

    def _close_stage(self, giver: int | None, excluded: list[int]) -> None:
        """Record the figures and deem elected whoever reaches the quota or fills the last seats."""
        stage = _Stage(dict(self.votes), self.lost, giver, excluded)
        self.stages.append(stage)
        reached = [option for option in self.continuing if self.votes[option] >= self.quota * ONE]
        self._elect(stage, reached)
        self.pending += [option for option in stage.elected if self.votes[option] > self.quota * ONE]
        self._say_moved(stage)
        self._say_elected(stage.elected, _("reached the quota"))
        if 0 < len(self.continuing) <= self.seats - len(self.elected):
            before = len(stage.elected)
            self._elect(stage, list(self.continuing & self.able))
            self._say_elected(stage.elected[before:], _("filled the last seats"))

    def _elect(self, stage: _Stage, options: list[int]) -> None:
        for option in sorted(options, key=lambda option: (-self.votes[option], option)):
            self._leave(option)
            self.elected.append(option)
            stage.elected.append(option)

    def _largest_surplus(self) -> int:
        most = max(self.votes[option] for option in self.pending)
        tied = self._narrow([option for option in self.pending if self.votes[option] == most], max)
        return self.lot.first(tied, _("is the first to pass on its surplus"))

    def _lowest(self) -> int:
        least = min(self.votes[option] for option in self.continuing)
        tied = self._narrow([option for option in self.continuing if self.votes[option] == least], min)
        if unwanted := set(tied) - self.able:
            return min(unwanted)
        if least == 0 and not self.lot.covers(tied) and self._all_must_go(len(tied)):
            # Papers worth nothing move nothing, so those tied at zero go one after the other whatever the order.
            return min(tied)
        return self.lot.last(tied, EXCLUDED)

    def _all_must_go(self, number: int) -> bool:
        return len(self.continuing) - number >= self.seats - len(self.elected)

    def _narrow(self, tied: list[int], best: Callable[[Sequence[int]], int]) -> list[int]:
        """Keep of `tied` those ahead (max) or behind (min) at the latest earlier stage that tells them apart."""
        for stage in reversed(self.stages[:-1]):
            if len(tied) == 1:
                break
            mark = best([stage.votes[option] for option in tied])
            tied = [option for option in tied if stage.votes[option] == mark]
        return sorted(tied)

    def _say_moved(self, stage: _Stage) -> None:
        number = len(self.stages)
        if stage.surplus_of is not None:
            name = self.ballots.options[stage.surplus_of]
            self.lot.steps.append(
                _("Stage %(number)s: the surplus of %(name)s was transferred.", number=number, name=name)
            )
        if stage.excluded:
            out = stage.excluded[0]
            last = short_decimals(self.stages[-2].votes[out], PLACES)
            self.lot.steps.append(
                _(
                    "Stage %(number)s: %(name)s was last with %(votes)s and is excluded.",
                    number=number,
                    name=self.ballots.options[out],
                    votes=last,
                )
            )

    def _say_elected(self, elected: Sequence[int], how: str) -> None:
        if elected:
            who = joined(self.ballots.names(elected))
            self.lot.steps.append(
                _("Stage %(number)s: elected, %(how)s: %(names)s.", number=len(self.stages), how=how, names=who)
            )

    def _to_dict(self, stage: _Stage) -> dict[str, object]:
        options = self.ballots.options
        return {
            "votes": {options[option]: decimals(votes, PLACES) for option, votes in stage.votes.items()},
            "non_transferable": decimals(stage.lost, PLACES),
            "surplus_of": None if stage.surplus_of is None else options[stage.surplus_of],
            "excluded": self.ballots.names(stage.excluded),
            "elected": self.ballots.names(stage.elected),
        }
