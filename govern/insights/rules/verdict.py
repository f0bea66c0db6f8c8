"""Cluster, association, hub or portal: five tests on the figures, and the weak points."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from fractions import Fraction
from typing import NamedTuple

from govern.insights.rules.figures import NOTHING, Amount
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.overview.rules.costs import Action

HALF = Fraction(1, 2)
Figures = Mapping[str, Amount]


class Kind(StrEnum):
    """What a group of organisations is."""

    CLUSTER = "cluster"
    ASSOCIATION = "association"
    HUB = "hub"
    PORTAL = "portal"


class Fact(NamedTuple):
    """Something that a cluster has: the figure it is read from, when it ``holds``, and what is said otherwise."""

    source: str
    holds: Callable[[Amount], bool]
    lacks: Message


class Test(NamedTuple):
    """One of the five, with the question it answers."""

    name: Message
    asks: Message
    facts: Sequence[Fact]


def _any(amount: Amount) -> bool:
    return amount.part > 0


def _half(amount: Amount) -> bool:
    return amount.share is not None and amount.share >= HALF


def _not_most(amount: Amount) -> bool:
    return amount.share is None or amount.share <= HALF


DEMARCATED = Test(
    _("Location"),
    _("Is the cluster concentrated in one region?"),
    (Fact("territory", _half, _("Fewer than half of the members have a recorded location in the territory.")),),
)
DEFINED = Test(
    _("Scope"),
    _("Does the cluster cover every service a patient needs?"),
    (
        Fact("kinds", _any, _("All members are in the same category.")),
        Fact("public-side", _any, _("No government department or public body is involved in the cluster.")),
    ),
)
ORGANISED = Test(
    _("Management"),
    _("Does the cluster have leaders and staff in place?"),
    (
        Fact("board", _half, _("The cluster has no board, or fewer than half of the board's seats are filled.")),
        Fact("secretariat", _any, _("The secretariat has no staff.")),
    ),
)
GOVERNED = Test(
    _("Governance"),
    _("Do the members agree on common rules and follow them?"),
    (
        Fact("decisions", _any, _("Nothing has been decided in the last twelve months.")),
        Fact("standards", _any, _("No standard of care is in force.")),
    ),
)
GROWN = Test(
    _("Maturity"),
    _("Does the cluster's work go beyond promotion?"),
    (
        Fact("goals", _any, _("No goal has been set.")),
        Fact("money-promotion", _not_most, _("More money goes to promotion than to all other activities combined.")),
    ),
)
TESTS = (DEMARCATED, DEFINED, ORGANISED, GOVERNED, GROWN)


@dataclass(frozen=True, slots=True)
class ClusterVerdict:
    """What the group is (several where each fits, none without members), what each test lacks, and its weak points."""

    kinds: Sequence[Kind]
    lacks: Mapping[str, Sequence[Fact]]
    weak: Sequence[Action]


def judge_cluster(figures: Figures) -> ClusterVerdict:
    """Return what the group is. A cluster passes all five tests; any other is named by what it does instead."""
    lacks: dict[str, Sequence[Fact]] = {}
    for test in TESTS:
        lacks[test.name] = [fact for fact in test.facts if not fact.holds(figures.get(fact.source, NOTHING))]
    return ClusterVerdict(_kinds(figures, lacks), lacks, weak_actions(figures))


def _kinds(figures: Figures, lacks: Mapping[str, Sequence[Fact]]) -> Sequence[Kind]:
    """Return every kind of group that fits, given what each test ``lacks``; none while nobody has joined."""
    variety = figures.get("kinds", NOTHING)
    if not variety.whole:
        return []
    if not any(lacks.values()):
        return [Kind.CLUSTER]
    kinds = []
    # A portal advertises its members, and does little else.
    if not _not_most(figures.get("money-promotion", NOTHING)):
        kinds.append(Kind.PORTAL)
    # An association has a board and a secretariat, or members that are all of one category.
    is_organised = not lacks[ORGANISED.name]
    if is_organised or not _any(variety):
        kinds.append(Kind.ASSOCIATION)
    return kinds or [Kind.HUB]


def weak_actions(figures: Figures) -> Sequence[Action]:
    """Return the actions for which there is no money, no decision and no task."""
    unassigned = figures.get("money-other", NOTHING)
    # Nothing can be said without a budget, or while a line without an action might serve any of them.
    if unassigned.part or not unassigned.whole:
        return []
    weak = []
    for action in Action:
        amounts = [figures.get(f"{kind}-{action}", NOTHING) for kind in ("money", "decisions", "tasks")]
        if not any(amount.part for amount in amounts):
            weak.append(action)
    return weak
