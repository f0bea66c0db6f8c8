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
    """Count `seats` seats by single transferable vote with the Scottish rules.

    Refuse equal ranks and fractional weights.
    """
    papers = whole_papers(ballots, "stv-scottish")
    # This leaves out blank papers, which are not valid votes.
    bundle = bundle_of(papers)
    valid = size_of(bundle)

    def run(lot: Lot) -> Outcome:
        return _Count(ballots, seats, valid, lot).run(bundle)

    # At a tie that the tie order leaves open, `settle` tries each way, and goes on only if the same are elected.
    outcome = settle(run, ballots.options, ballots.tie_order, runs=runs_for(len(papers)))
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
        """Begin a count by the Scottish rules for transferable votes, with `valid` papers. `lot` settles ties."""
        self.ballots = ballots
        self.seats = seats
        self.valid = valid
        self.lot = lot
        self.quota = valid // (seats + 1) + 1
        # The papers that each candidate holds, in parcels with the value at which they came.
        self.parcels: dict[int, list[tuple[int, Bundle]]] = {option: [] for option in ballots.standing}
        self.votes = dict.fromkeys(ballots.standing, 0)
        self.lost = 0
        # Only those whom some paper ranks can be elected. Continuing are those neither elected nor excluded.
        self.able = electable(ballots)
        self.continuing = set(ballots.standing)
        # Those who get no more papers, one letter each, as the papers name them.
        self.gone = ""
        self.elected: list[int] = []
        # The elected whose surplus has not been transferred yet.
        self.pending: list[int] = []
        self.stages: list[_Stage] = []

    def run(self, papers: Bundle) -> Outcome:
        """Count by the Scottish rules for transferable votes, until the seats are filled or a tie stays open."""
        opening = {"papers": self.valid, "seats": self.seats, "quota": self.quota}
        self.lot.steps.append(_("Valid ballots: %(papers)s. Seats: %(seats)s. Quota: %(quota)s.", **opening))
        # The first stage gives every paper to its first choice, at its full value.
        self._deal(papers, ONE)
        self._close_stage(giver=None, excluded=[])
        ties: tuple[tuple[int, ...], ...] = ()
        try:
            # `able` are those whom some paper ranks; nobody else can be elected.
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
        """Run one stage of the Scottish count: transfer the largest surplus, or else exclude the last candidate."""
        # The Scottish Elections Order transfers every surplus before anybody is excluded.
        if self.pending:
            giver = self._largest_surplus()
            self.pending.remove(giver)
            self._transfer_surplus(giver)
            self._close_stage(giver=giver, excluded=[])
        else:
            out = self._lowest()
            self._leave(out)
            self._transfer_all(out)
            self._close_stage(giver=None, excluded=[out])

    def _leave(self, option: int) -> None:
        """Take `option` out of those who can still be given papers."""
        self.continuing.remove(option)
        self.gone += letter_of(option)

    def _deal(self, papers: Bundle, value: int) -> int:
        """Give papers worth `value` each to their next choice that is still in the count; return the value moved."""
        total = 0
        for first, bundle in deal(papers, self.gone).items():
            # `first` is that candidate's letter on the paper, or "" if the paper has no choice left.
            if first:
                worth = value * size_of(bundle)
                self.parcels[option_of(first)].append((value, bundle))
                self.votes[option_of(first)] += worth
                total += worth
        return total

    def _transfer_surplus(self, giver: int) -> None:
        """Pass on what an elected candidate has above the quota: all its papers move, at value x surplus / total.

        Values are integers scaled by `ONE`. What reaches no further candidate is counted as lost.
        """
        total = self.votes[giver]
        surplus = total - self.quota * ONE
        moved = 0
        for value, pile in self.parcels[giver]:
            # The new value is cut to five decimals; what that loses is counted as non-transferable.
            moved += self._deal(pile, surplus * value // total)
        self.parcels[giver] = []
        self.votes[giver] = self.quota * ONE
        self.lost += surplus - moved

    def _transfer_all(self, out: int) -> None:
        """Pass on all papers of the excluded candidate `out`, each at its value. Those with no choice left are lost."""
        moved = 0
        for value, pile in self.parcels[out]:
            moved += self._deal(pile, value)
        self.parcels[out] = []
        self.lost += self.votes[out] - moved
        self.votes[out] = 0

    def _close_stage(self, giver: int | None, excluded: list[int]) -> None:
        """Record a stage of the Scottish count with its sentences, and elect whoever has reached the quota.

        `giver` is the candidate whose surplus this stage transferred, and `excluded` those whose papers it passed on.
        """
        stage = _Stage(votes=dict(self.votes), lost=self.lost, surplus_of=giver, excluded=excluded)
        self.stages.append(stage)
        reached = [option for option in self.continuing if self.votes[option] >= self.quota * ONE]
        self._elect(stage, reached)
        # Their surpluses are transferred in later stages.
        self.pending += [option for option in stage.elected if self.votes[option] > self.quota * ONE]
        self._say_moved(stage)
        self._say_elected(stage.elected, _("reached the quota"))
        # If no more candidates are left than seats, those whom any paper ranks are elected without the quota.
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
        """Return the candidate to exclude under the Scottish rules: the one with the fewest votes.

        A tie is decided by who had fewer at the latest earlier stage that differs, and then by the lot.
        """
        least = min(self.votes[option] for option in self.continuing)
        lowest = [option for option in self.continuing if self.votes[option] == least]
        tied = self._narrow(lowest, min)
        if len(tied) < len(lowest):
            names = joined(self.ballots.names(lowest))
            self.lot.steps.append(_("Tie between %(names)s: the totals of an earlier stage decide.", names=names))
        # Whoever is on no ballot cannot be elected, so it goes first and needs no lot.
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
        """Add the sentence on what this stage of the count moved: a surplus, or the papers of an excluded candidate."""
        number = len(self.stages)
        if stage.surplus_of is not None:
            name = self.ballots.options[stage.surplus_of]
            self.lot.steps.append(
                _("Stage %(number)s: the surplus of %(name)s was transferred.", number=number, name=name)
            )
        if stage.excluded:
            out = stage.excluded[0]
            # Its votes have moved on by now, so they are taken from the stage before.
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
        """Add the sentence that these candidates are elected at this stage, if any are; `how` gives the reason."""
        if elected:
            who = joined(self.ballots.names(elected))
            self.lot.steps.append(
                _("Stage %(number)s: elected, %(how)s: %(names)s.", number=len(self.stages), how=how, names=who)
            )

    def _to_dict(self, stage: _Stage) -> dict[str, object]:
        """Return a stage of the Scottish count for the JSON result, with names and with votes as decimal texts."""
        options = self.ballots.options
        return {
            "votes": {options[option]: decimals(votes, PLACES) for option, votes in stage.votes.items()},
            "non_transferable": decimals(stage.lost, PLACES),
            "surplus_of": None if stage.surplus_of is None else options[stage.surplus_of],
            "excluded": self.ballots.names(stage.excluded),
            "elected": self.ballots.names(stage.elected),
        }
