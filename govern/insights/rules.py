"""What figures say of a cluster, and who may read them. Pure."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from fractions import Fraction
from typing import NamedTuple

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import InputError
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _
from govern.overview.rules.costs import Action, action_named

# --- Who may do what here. Pure.


def reads_all(actor: Actor, *_: object) -> bool:
    """Holders of seats, liaisons, the secretariat, the treasurer and auditors may read how the cluster stands."""
    return (
        actor.capacity in {Capacity.SEAT, Capacity.LIAISON} or actor.is_staff or actor.has(Role.TREASURER, Role.AUDITOR)
    )


def may_open(actor: Actor, *_: object) -> bool:
    """Representatives, holders of seats, liaisons, the secretariat, the treasurer and auditors may open the page.

    Representatives read there how far their member takes part.
    """
    return actor.member_id is not None or reads_all(actor)


def may_manage(actor: Actor, *_: object) -> bool:
    """The secretariat may set thresholds, name the action of a budget line, and speak with members that fall back."""
    return actor.is_staff


# --- The five concerted actions that make a destination, and whether one outgrows the others. Pure.


MEANINGS: Mapping[Action, Message] = {
    Action.PROMOTION: _("being known and chosen"),
    Action.SEGMENTATION: _("which patients you look for, and what they need"),
    Action.INTEGRATION: _("members working together for the patient"),
    Action.ADMINISTRATION: _("secretariat, rules and accounts"),
    Action.DEVELOPMENT: _("better care, skills and places"),
}


def action_of(code: str, cost: str, chosen: Mapping[str, Action]) -> Action | None:
    """The action of a budget line: the one chosen for its code, or the one that its kind of cost names."""
    return chosen.get(code) or action_named(cost)


def outgrows(spent: Iterable[tuple[Action | None, int]]) -> tuple[int, int] | None:
    """(promotion, all) where promotion gets more than everything else together, else None."""
    lines = list(spent)
    promotion, whole = sum(minor for action, minor in lines if action is Action.PROMOTION), sum(m for _, m in lines)
    return (promotion, whole) if 2 * promotion > whole else None


# --- A figure is a list that was counted. Pure, and exact: fractions and whole numbers.

PERCENT = 100
"""Thresholds of shares are kept in hundredths of a percent."""
_WHOLE = re.compile(r"([0-9]{1,12})")
_SHARE = re.compile(r"(100|[0-9]{1,2}(?:[.,][0-9]{1,2})?) ?%?")


class Measure(StrEnum):
    """What is told of a list: how many count, how much money, which share of them, or how different they are."""

    COUNT = "count"
    MONEY = "money"
    SHARE = "share"
    MONEY_SHARE = "money_share"
    VARIETY = "variety"

    @property
    def is_share(self) -> bool:
        return self not in {Measure.COUNT, Measure.MONEY}

    @property
    def is_money(self) -> bool:
        return self in {Measure.MONEY, Measure.MONEY_SHARE}


@dataclass(frozen=True, slots=True)
class Item:
    """A line of a list: ``part`` of ``whole`` counts. ``kind`` and ``key`` name what it is about."""

    title: str
    part: int = 1
    whole: int = 1
    kind: str = ""
    key: int | str | None = None


@dataclass(frozen=True, slots=True)
class Amount:
    """``part`` of ``whole``; what counts where there is no whole."""

    part: int
    whole: int

    @property
    def share(self) -> Fraction | None:
        """The part, as a fraction of the whole; None of nothing."""
        return Fraction(self.part, self.whole) if self.whole else None


NOTHING = Amount(0, 0)


def add_up(measure: Measure, items: Iterable[Item]) -> Amount:
    """The figure of a list. Variety: how often two members drawn by lot are of different kinds (1 - sum of squares)."""
    parts = [(item.part, item.whole) for item in items]
    whole = sum(each for _part, each in parts)
    if measure is Measure.VARIETY:
        return Amount(whole**2 - sum(part**2 for part, _whole in parts), whole**2)
    return Amount(sum(part for part, _whole in parts), whole)


def least_of(measure: Measure, typed: str) -> int:
    """A threshold that is no amount as it is kept, out of "15" or "12,5 %"; InputError for all else."""
    found = (_SHARE if measure.is_share else _WHOLE).fullmatch(typed.strip())
    if found is None:
        raise InputError(_("Write a whole number, or a share up to 100 with at most two decimals."))
    return int(Fraction(found[1].replace(",", ".")) * (PERCENT if measure.is_share else 1))


def is_reached(measure: Measure, found: Amount, least: int) -> bool:
    if not measure.is_share:
        return found.part >= least
    return found.share is not None and found.share * PERCENT * PERCENT >= least


# --- Cluster, association, hub or portal: five tests on figures, and what is weak. Pure.

HALF = Fraction(1, 2)
Figures = Mapping[str, Amount]


class Kind(StrEnum):
    """What a group of organisations is."""

    CLUSTER = "cluster"
    ASSOCIATION = "association"
    HUB = "hub"
    PORTAL = "portal"


class Fact(NamedTuple):
    """Something that a cluster has: the figure it is read from, and what is said where it ``lacks``."""

    source: str
    holds: Callable[[Amount], bool]
    lacks: Message


class Test(NamedTuple):
    """One of the five, with the question it answers."""

    name: Message
    asks: Message
    facts: Sequence[Fact]


def _any(found: Amount) -> bool:
    return found.part > 0


def _half(found: Amount) -> bool:
    return found.share is not None and found.share >= HALF


def _not_most(found: Amount) -> bool:
    return found.share is None or found.share <= HALF


DEMARCATED, DEFINED, ORGANISED, GOVERNED, GROWN = (
    Test(
        _("Demarcated"),
        _("Is it one place?"),
        (Fact("territory", _half, _("Fewer than half of the members are recorded with a place in the territory.")),),
    ),
    Test(
        _("Defined"),
        _("Does everybody take part that a patient needs?"),
        (
            Fact("kinds", _any, _("All members are of one category.")),
            Fact("public-side", _any, _("No department and no public body takes part.")),
        ),
    ),
    Test(
        _("Organised"),
        _("Is there somebody who leads it and works for it?"),
        (
            Fact("board", _half, _("It has no board, or fewer than half of its seats are filled.")),
            Fact("secretariat", _any, _("Nobody works in the secretariat.")),
        ),
    ),
    Test(
        _("Governed"),
        _("Do the members decide and keep common rules?"),
        (
            Fact("decisions", _any, _("Nothing was decided in the last twelve months.")),
            Fact("standards", _any, _("No standard of care is in force.")),
        ),
    ),
    Test(
        _("Grown"),
        _("Does it do more than promotion?"),
        (
            Fact("goals", _any, _("No goal is set.")),
            Fact("money-promotion", _not_most, _("Promotion gets more money than everything else together.")),
        ),
    ),
)
TESTS = (DEMARCATED, DEFINED, ORGANISED, GOVERNED, GROWN)


@dataclass(frozen=True, slots=True)
class ClusterVerdict:
    """What the group is (several where each fits, none without members), what each test lacks, and its weak points."""

    kinds: Sequence[Kind]
    lacks: Mapping[str, Sequence[Fact]]
    weak: Sequence[Action]


def answer(figures: Figures) -> ClusterVerdict:
    """A cluster passes all five tests. What does not is named by what it does instead."""
    lacks: Mapping[str, Sequence[Fact]] = {
        test.name: [fact for fact in test.facts if not fact.holds(figures.get(fact.source, NOTHING))] for test in TESTS
    }
    return ClusterVerdict(_kinds(figures, lacks), lacks, weak_actions(figures))


def _kinds(figures: Figures, lacks: Mapping[str, Sequence[Fact]]) -> Sequence[Kind]:
    if not figures.get("kinds", NOTHING).whole:  # nobody has joined yet
        return []
    if not any(lacks.values()):
        return [Kind.CLUSTER]
    found = []
    if not _not_most(figures.get("money-promotion", NOTHING)):
        found.append(Kind.PORTAL)
    if not lacks[ORGANISED.name] or not _any(figures.get("kinds", NOTHING)):
        found.append(Kind.ASSOCIATION)
    return found or [Kind.HUB]


def weak_actions(figures: Figures) -> Sequence[Action]:
    """Those with no money, no decision and no task; none while there is no budget, or a line of it has no action."""
    other = figures.get("money-other", NOTHING)
    if other.part or not other.whole:
        return []
    kinds = ("money", "decisions", "tasks")
    return [each for each in Action if not any(figures.get(f"{kind}-{each}", NOTHING).part for kind in kinds)]


# --- How far a member takes part, in points that anybody can add up again. Pure.

FEW = 50
"""Whoever has fewer points is falling back, unless it was worse a year earlier."""
DROP = 20
"""So many points less than a year earlier are a fall, whatever is left."""


class Often(NamedTuple):
    """How often, and how often it could have been."""

    done: int
    given: int


NEVER = Often(0, 0)
WEIGHTS = {"votes": 40, "meetings": 25, "dues": 20, "tasks": 15}
"""The points of a member that never missed anything."""


class Row(NamedTuple):
    """A kind of taking part: how often, and the points it brings."""

    name: str
    often: Often
    reached: int
    most: int


@dataclass(frozen=True, slots=True)
class TakingPart:
    """A year of a member. ``dues``: of four days, a quarter apart, those on which nothing was overdue."""

    votes: Often = NEVER
    meetings: Often = NEVER
    dues: Often = NEVER
    tasks: Often = NEVER

    @property
    def rows(self) -> list[Row]:
        """The points of each kind, rounded; none to reach where nobody asked anything of the member."""
        pairs = ((name, getattr(self, name), most) for name, most in WEIGHTS.items())
        return [Row(name, often, _part(often, most), most if often.given else 0) for name, often, most in pairs]

    @property
    def sums(self) -> tuple[int, int]:
        """(points reached, points to reach)."""
        return sum(row.reached for row in self.rows), sum(row.most for row in self.rows)


def _part(often: Often, most: int) -> int:
    return int(Fraction(often.done * most, often.given) + Fraction(1, 2)) if often.given else 0


def points_of(year: TakingPart) -> int | None:
    """What was reached of what could be, out of 100; None for a year without a vote and a meeting: it says nothing."""
    reached, most = year.sums
    asked = year.votes.given + year.meetings.given
    return int(Fraction(100 * reached, most) + Fraction(1, 2)) if asked else None


def is_falling(points: int | None, before: int | None) -> bool:
    """Whether somebody should talk with the member: it has few points and not more than before, or lost many."""
    if points is None:
        return False
    return (points < FEW and (before is None or points <= before)) or (before is not None and points <= before - DROP)


# --- The 31 indicators of the European label of cluster management, and the list each is read from. Pure.
#
# Names as published in Foundations of Management 15 (2023), doi 10.2478/fman-2023-0002. The thresholds of the label are
# not public: the cluster sets its own.


class Indicator(NamedTuple):
    """A line of the label; ``source``: the name of its list (queries.sources), "" where a file has to prove it."""

    number: str
    name: Message
    source: str = ""

    @property
    def key(self) -> int:
        """Papers hang on it: 2.2.1 is 221."""
        return int(self.number.replace(".", ""))


AREAS: Sequence[tuple[Message, Sequence[Indicator]]] = (
    (
        _("Members"),
        (
            Indicator("1.1.0", _("Engagement of the participants"), "attendance"),
            Indicator("1.1.1", _("Structure of the participants"), "kinds"),
            Indicator("1.1.2", _("Number of participants"), "members"),
            Indicator("1.2", _("Geographical concentration"), "territory"),
        ),
    ),
    (
        _("Management and cooperation"),
        (
            Indicator("2.1", _("Maturity of cluster management"), "years"),
            Indicator("2.2.1", _("People who manage the cluster"), "secretariat"),
            Indicator("2.2.2", _("Qualifications of the management team")),
            Indicator("2.2.3", _("Training plan of the management team")),
            Indicator("2.2.4", _("Stability of the management team"), "secretariat-kept"),
            Indicator("2.3", _("Stability of participation"), "members-kept"),
            Indicator("2.4", _("Members taking part in decisions"), "turnout"),
            Indicator("2.5", _("Direct contacts with the participants"), "contacts"),
            Indicator("2.6", _("Cooperation within the cluster"), "own-work"),
            Indicator("2.7", _("Integration in the innovation system")),
        ),
    ),
    (
        _("Money"),
        (
            Indicator("3.1", _("Prospects of financing"), "next-budget"),
            Indicator("3.2", _("Share of private money"), "own-money"),
        ),
    ),
    (
        _("Strategy and services"),
        (
            Indicator("4.1.1", _("Strategy-building process"), "agreed-goals"),
            Indicator("4.1.2", _("Documentation of the strategy")),
            Indicator("4.1.3", _("Implementation plan"), "planned-tasks"),
            Indicator("4.1.4", _("Financial control"), "closed-years"),
            Indicator("4.1.5", _("Review of strategy and plan"), "judged-goals"),
            Indicator("4.1.6", _("Monitoring of performance"), "thresholds"),
            Indicator("4.2", _("Goals of the strategy"), "goals"),
            Indicator("4.3", _("Activities and services"), "meetings"),
            Indicator("4.4", _("Effectiveness of the management"), "done-tasks"),
            Indicator("4.5", _("Working groups"), "groups"),
            Indicator("4.6.1", _("Communication in the cluster"), "reached"),
            Indicator("4.6.2", _("Presence on the internet")),
        ),
    ),
    (
        _("Recognition"),
        (
            Indicator("5.1", _("Recognition in the press and publications")),
            Indicator("5.2", _("Success stories")),
            Indicator("5.3", _("Satisfaction of the participants")),
        ),
    ),
)
INDICATORS = {indicator.key: indicator for _area, indicators in AREAS for indicator in indicators}
