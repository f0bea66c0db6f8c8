"""The method of equal shares for participatory budgets, exact.

Every voter has the same share of the budget. Again and again the project is bought whose supporters pay least for each
unit of their utility, all the same where their shares allow, until no project can be paid by its supporters. A unit of
utility is one currency unit of the project's cost (`cost`) or the project itself (`count`).
"""

from collections.abc import Iterator
from dataclasses import dataclass
from fractions import Fraction
from typing import Literal

from govern.counting.collecting import collector_paused
from govern.counting.errors import refuse
from govern.counting.numbers import decimals
from govern.counting.pb import Budget
from govern.counting.result import CountResult, named
from govern.counting.ties import Lot, OpenTieError, Outcome, settle
from govern.counting.versions import FIRST, NOW
from govern.kernel.messages import gettext as _

Utility = Literal["cost", "count"]
Completion = Literal["none", "add1"]

MINOR = 100
MOST_RECOUNTS = 100_000
RUNS_FOR_TIES = 20


@collector_paused()
def count_equal_shares(
    budget: Budget,
    tie_order: tuple[int, ...] = (),
    utility: Utility = "cost",
    completion: Completion = "none",
    version: int = NOW,
) -> CountResult:
    """Select the projects of a participatory budget by the method of equal shares.

    Every voter gets the same share of the money, and projects are bought from their supporters' shares, the best value
    first. `utility` says what a project is worth to a supporter: its `cost`, or 1 (`count`).

    That often leaves money over. Completion `add1` raises every share by one currency unit and counts again, and keeps
    the last outcome that fits the budget. If that has not ended after `MOST_RECOUNTS`, the count is refused.

    Ties go to the lower cost, then more votes, then `tie_order`. `version` 1 looked at the votes before the cost, and
    is kept only to recount old results.
    """
    support = _Support(budget, version)

    def count_with_raise(raised: int) -> Outcome:
        def run(lot: Lot) -> Outcome:
            return _Purchases(support, utility, raised, lot).run()

        # At a tie that nothing decides, `settle` tries each way, and goes on only if all select the same projects.
        return settle(run, budget.projects, tie_order, runs=RUNS_FOR_TIES)

    outcome = count_with_raise(0)
    raised = 0
    if completion == "add1":
        outcome, raised = _complete(support, outcome, map(count_with_raise, range(1, MOST_RECOUNTS)))
    cost = sum(budget.costs[project] for project in outcome.winners)
    figures: dict[str, object] = {
        "selected": [budget.projects[project] for project in outcome.winners],
        "cost": _amount(cost),
        "budget": _amount(budget.budget),
    }
    head = _head(budget, raised) if budget.voters else _("Nobody voted.")
    last = _("Selected projects: %(number)s, for %(cost)s.", number=len(outcome.winners), cost=_amount(cost))
    steps = (head, *outcome.steps, last)
    outcome = Outcome(outcome.winners, outcome.ties, steps, figures)
    return named("equal-shares", seats=None, options=budget.projects, outcome=outcome, version=version)


def _head(budget: Budget, raised: int) -> str:
    """Return the opening sentence of an equal-shares count: the budget, the voters and each one's share.

    `raised` is the number of currency units by which every share was raised to use more of the budget.
    """
    share = Fraction(budget.budget, budget.voters) + raised * MINOR
    figures = {
        "budget": _amount(budget.budget),
        "voters": budget.voters,
        "share": _amount_cut_off(share),
        "raised": raised,
    }
    if raised:
        return _("%(budget)s for %(voters)s voters: %(share)s each, raised by %(raised)s to use the budget.", **figures)
    return _("%(budget)s for %(voters)s voters: %(share)s each.", **figures)


def _complete(support: _Support, outcome: Outcome, further: Iterator[Outcome]) -> tuple[Outcome, int]:
    """Raise the voters' shares step by step, so that equal shares uses as much of the budget as it can.

    `further` yields the outcomes for shares raised by 1, 2, ... currency units, and ends at `MOST_RECOUNTS`. Return the
    last outcome that fits the budget, and its raise.
    """
    budget = support.budget
    raised = 0
    # There is no going on after an open tie, or once every project that anybody supports is selected.
    while not outcome.ties and len(outcome.winners) < support.wanted:
        recount = next(further, None)
        if recount is None:
            wrong = f"is not complete after {MOST_RECOUNTS} recounts"
            raise refuse(budget.file, "", wrong, "State the amounts in a larger currency unit.")
        if sum(budget.costs[project] for project in recount.winners) > budget.budget:
            break
        outcome = recount
        raised += 1
    return outcome, raised


def _amount(minor: int) -> int | str:
    if minor % MINOR == 0:
        return minor // MINOR
    return decimals(minor, 2)


def _amount_cut_off(minor: Fraction) -> str:
    """Return an amount for a sentence, cut to minor units."""
    whole = minor.numerator // minor.denominator
    if whole == minor:
        return str(_amount(whole))
    return f"{decimals(whole, 2)}..."


class _Support:
    """Voters in groups of the same vote, which always have the same money, and the groups behind each project."""

    def __init__(self, budget: Budget, version: int) -> None:
        """Index a participatory budget for counting: the groups of voters behind each project, and how many they are.

        A group are the voters who approve exactly the same projects. `version` is that of the counting rules.
        """
        self.budget = budget
        self.sizes = list(budget.votes.values())
        self.groups: list[list[int]] = [[] for _ in budget.projects]
        for group, marks in enumerate(budget.votes):
            for project in marks:
                self.groups[project].append(group)
        self.votes = [sum(self.sizes[group] for group in groups) for groups in self.groups]
        # How many projects have any supporter.
        self.wanted = sum(votes > 0 for votes in self.votes)
        # The sort key for ties: lower cost, then more votes. Version 1, kept for old results, had the reverse order.
        by_cost = [(cost, -votes) for cost, votes in zip(budget.costs, self.votes, strict=True)]
        self.preferred = by_cost
        if version == FIRST:
            self.preferred = [(votes, cost) for cost, votes in by_cost]


@dataclass(frozen=True, slots=True)
class _Offer:
    """What a project costs now: the most a supporter pays, and that for each unit of utility."""

    payment: Fraction
    rate: Fraction


class _Purchases:
    """One run with every share raised by `raised` currency units.

    Each group's money is an integer: minor units times `scale`, which grows so that every payment stays whole.
    """

    def __init__(self, support: _Support, utility: Utility, raised: int, lot: Lot) -> None:
        """Begin a run of equal shares: each voter gets an equal part of the budget, plus `raised` currency units.

        Money is kept in integers, as minor units times `scale`. A project's rate is what a supporter pays for each unit
        of `utility`. `lot` settles ties and collects the sentences.
        """
        self.support = support
        self.utility = utility
        self.lot = lot
        self.costs = support.budget.costs
        # With no voters nobody gets the share, so 1 only avoids dividing by zero.
        share = Fraction(support.budget.budget, support.budget.voters or 1) + raised * MINOR
        self.scale = share.denominator
        self.money = [share.numerator] * len(support.sizes)
        self.bought: list[int] = []
        # The rate of a project never falls, so the last one computed tells whether it needs to be computed again.
        self.rates = {
            project: self._rate(Fraction(self.costs[project], votes), project)
            for project, votes in enumerate(support.votes)
            if votes
        }

    def run(self) -> Outcome:
        """Buy the project of the best value again and again, until none can be paid for or a tie stays open."""
        ties: tuple[tuple[int, ...], ...] = ()
        try:
            while best := self._cheapest():
                project = self._settle(list(best))
                self._buy(project, best[project])
        except OpenTieError as tie:
            ties = (tie.tied,)
        return Outcome(winners=tuple(self.bought), ties=ties, steps=tuple(self.lot.steps), figures={})

    def _rate(self, payment: Fraction, project: int) -> Fraction:
        return payment / self.costs[project] if self.utility == "cost" else payment

    def _cheapest(self) -> dict[int, _Offer]:
        """Return the offers of the projects that now cost a supporter least for each unit of utility (the rate).

        Projects that their supporters can no longer pay for leave the run.
        """
        best: dict[int, _Offer] = {}
        lowest: Fraction | None = None
        for project in sorted(self.rates, key=self.rates.__getitem__):
            # A rate never falls, so a project whose last known rate is higher need not be priced again.
            if lowest is not None and self.rates[project] > lowest:
                break
            offer = self._offer(project)
            if offer is None:
                del self.rates[project]
                continue
            self.rates[project] = offer.rate
            if lowest is None or offer.rate < lowest:
                best = {}
                lowest = offer.rate
            if offer.rate == lowest:
                best[project] = offer
        return best

    def _offer(self, project: int) -> _Offer | None:
        """Price a project under equal shares: the most that one supporter pays, if all pay alike as far as they can.

        Return None if their money together is too little. Money is in minor units times `scale`, to stay whole.
        """
        money = self.money
        sizes = self.support.sizes
        voters_by_money: dict[int, int] = {}
        for group in self.support.groups[project]:
            amount = money[group]
            voters_by_money[amount] = voters_by_money.get(amount, 0) + sizes[group]
        unpaid = self.costs[project] * self.scale
        payers = self.support.votes[project]
        # From the poorest up: whoever cannot afford an equal part gives all they have, and the rest share what is left.
        for amount in sorted(voters_by_money):
            if amount * payers >= unpaid:
                payment = Fraction(unpaid, payers * self.scale)
                return _Offer(payment, self._rate(payment, project))
            unpaid -= amount * voters_by_money[amount]
            payers -= voters_by_money[amount]
        return None

    def _settle(self, tied: list[int]) -> int:
        best = min(self.support.preferred[project] for project in tied)
        return self.lot.first([each for each in tied if self.support.preferred[each] == best], _("is bought first"))

    def _buy(self, project: int, offer: _Offer) -> None:
        """Buy a project under equal shares: each supporter pays the offer's payment, or all they have left."""
        share = offer.payment * self.scale
        # Money is kept in integers for speed, so everything is scaled up until this payment is whole too.
        if share.denominator > 1:
            self.scale *= share.denominator
            self.money = [amount * share.denominator for amount in self.money]
        for group in self.support.groups[project]:
            self.money[group] = max(self.money[group] - share.numerator, 0)
        del self.rates[project]
        self.bought.append(project)
        name = self.support.budget.projects[project]
        votes = self.support.votes[project]
        figures = {
            "name": name,
            "cost": _amount(self.costs[project]),
            "voters": votes,
            "each": _amount_cut_off(offer.payment),
        }
        self.lot.steps.append(
            _("%(name)s for %(cost)s, paid by %(voters)s voters with at most %(each)s each.", **figures)
        )
