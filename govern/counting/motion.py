"""The count of a motion: criteria, quorum, colleges, recusal, category cap and ties, exact and explained.

The rules are those of method `motion` of the public command. A recused elector is in no numerator, no base and no
quorum; an invalid vote counts for the quorum and in the base `entitled` only; a criterion with base 0 does not hold.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from fractions import Fraction
from math import ceil, floor
from typing import Literal

from govern.counting import motion_words as words
from govern.counting.choices import Base, Count
from govern.counting.electors import HERE, VOTES, Elector, Group, Vote, groups_of
from govern.counting.errors import CountingError, Fault
from govern.counting.numbers import exact, readable, share_words
from govern.counting.parameters import COLLEGE, EACH_COLLEGE
from govern.counting.rule import Criterion, Quorum, Rule, compare
from govern.counting.versions import FIRST, NOW, label_of
from govern.kernel.messages import gettext as _

Outcome = Literal["adopted", "rejected", "no_quorum", "tied"]
ADOPTED, REJECTED = _("Outcome: adopted."), _("Outcome: rejected.")
_ANSWERS = (*VOTES, HERE, None)
_IN_BASE: dict[Base, tuple[str | None, ...]] = {
    "cast": ("yes", "no"),
    "present": ("yes", "no", "abstain", "blank", HERE),
    "entitled": _ANSWERS,
}


@dataclass(frozen=True, slots=True)
class CriterionResult:
    """One criterion's figures; `value` is what was compared with `needed` = threshold x base."""

    name: str
    yes: Fraction
    no: Fraction
    abstain: Fraction
    base: Fraction
    value: Fraction
    needed: Fraction
    holds: bool

    def to_dict(self) -> dict[str, object]:
        figures = ("yes", "no", "abstain", "base", "value", "needed")
        return {"name": self.name, **{name: exact(getattr(self, name)) for name in figures}, "holds": self.holds}


@dataclass(frozen=True, slots=True)
class QuorumResult:
    """One quorum's figures; `within` None means among all."""

    count: Count
    within: str | None
    took_part: Fraction
    entitled: Fraction
    needed: Fraction
    holds: bool
    strict: bool = False

    @property
    def least(self) -> int:
        """Return the smallest whole number with which it holds: 5 for more than half of 8, 4 for at least half."""
        return floor(self.needed) + 1 if self.strict else ceil(self.needed)

    def to_dict(self) -> dict[str, object]:
        figures = {name: exact(getattr(self, name)) for name in ("took_part", "entitled", "needed")}
        return {"count": self.count, "within": self.within, **figures, "holds": self.holds}


@dataclass(frozen=True, slots=True)
class CollegeResult:
    """One college's figures under the rule's `colleges`."""

    college: str
    yes: Fraction
    no: Fraction
    base: Fraction
    holds: bool

    def to_dict(self) -> dict[str, object]:
        figures = {name: exact(getattr(self, name)) for name in ("yes", "no", "base")}
        return {"college": self.college, **figures, "holds": self.holds}


@dataclass(frozen=True, slots=True)
class MotionResult:
    """The outcome, every figure it rests on, and the arithmetic in sentences. `tied` comes from the first count alone.

    `version`: which count it is.
    """

    outcome: Outcome
    criteria: tuple[CriterionResult, ...]
    quorum: tuple[QuorumResult, ...]
    colleges: tuple[CollegeResult, ...]
    steps: tuple[str, ...]
    version: int = NOW

    def to_dict(self) -> dict[str, object]:
        """Return the result object of the public command."""
        return label_of(self.version) | {
            "outcome": self.outcome,
            "criteria": [each.to_dict() for each in self.criteria],
            "quorum": [each.to_dict() for each in self.quorum],
            "colleges": [each.to_dict() for each in self.colleges],
            "steps": list(self.steps),
        }


class Sums:
    """Heads and weight by vote, of all or of one college; recused electors are never in it."""

    __slots__ = ("heads", "weight")

    def __init__(self) -> None:
        self.heads: dict[str | None, Fraction] = dict.fromkeys(_ANSWERS, Fraction(0))
        self.weight: dict[str | None, Fraction] = dict.fromkeys(_ANSWERS, Fraction(0))

    def add(self, vote: str | None, heads: Fraction, weight: Fraction) -> None:
        self.heads[vote] += heads
        self.weight[vote] += weight

    def of(self, count: Count, *votes: str | None) -> Fraction:
        """Return the heads or the weight of `votes` together."""
        by_vote = self.heads if count == "heads" else self.weight
        return sum((by_vote[vote] for vote in votes), Fraction(0))

    def base(self, count: Count, base: Base) -> Fraction:
        return self.of(count, *_IN_BASE[base])

    def took_part(self, count: Count) -> Fraction:
        """Return who voted at all, invalid included, and who else is in the room."""
        return self.of(count, *VOTES, HERE)


class Roll:
    """The electorate added up: all together, by college, by category, and who has the casting vote."""

    def __init__(self, groups: Iterable[Group]) -> None:
        """Add up `groups`; a group with an unknown vote, no elector or no weight raises `CountingError`."""
        self.all = Sums()
        self.colleges: dict[str, Sums] = {}
        self.categories: dict[str, Fraction] = {}
        self.recused_heads = 0
        self.recused_weight = Fraction(0)
        self.casting: str | None = None
        self.kinds: set[str] = set()
        self.weighted = False
        for group in groups:
            self._add(Group(*group))
        self.colleges = dict(sorted(self.colleges.items()))

    def _add(self, group: Group) -> None:
        _check_group(group)
        heads, weight = Fraction(group.number), Fraction(group.weight) * group.number
        self.kinds.add(group.kind)
        self.weighted = self.weighted or group.weight != 1
        college = self.colleges.setdefault(group.college, Sums()) if group.college is not None else None
        if group.recused:
            self.recused_heads += group.number
            self.recused_weight += weight
            return
        answer = HERE if group.vote is None and group.present else group.vote
        self.all.add(answer, heads, weight)
        if college is not None:
            college.add(answer, heads, weight)
        if group.category is not None:
            self.categories[group.category] = self.categories.get(group.category, Fraction(0)) + weight
        if group.casting:
            self.casting = group.vote

    def within(self, within: str | None) -> Sums:
        """Return the sums of all (None) or of one ``college:NAME``; a college without electors has none."""
        return self.all if within is None else self.colleges.get(within.removeprefix(COLLEGE), Sums())


def _check_group(group: Group) -> None:
    if group.vote is not None and group.vote not in VOTES:
        raise CountingError([Fault("", "vote", f"{group.vote} is not a vote", "Use " + ", ".join(VOTES) + ".")])
    if group.weight <= 0 or group.number < 1:
        wrong = f"{group.number} electors of weight {group.weight}"
        raise CountingError([Fault("", "weight", wrong, "Give a number and a weight above 0.")])


def count_motion(rule: Rule, electors: Iterable[Elector], version: int = NOW) -> MotionResult:
    """Count a motion elector by elector; see `count_motion_groups`."""
    return count_motion_groups(rule, groups_of(electors), version)


def count_motion_groups(rule: Rule, groups: Iterable[Group], version: int = NOW) -> MotionResult:
    """Count a motion from groups of like electors; raise `CountingError` when a category is above the rule's cap.

    Each group is (kind, college, category, weight, vote, recused, casting, number of electors, present).
    """
    result, explain = _count(rule, [Group(*group) for group in groups], version)
    return replace(result, steps=tuple(explain()))


def adopts(rule: Rule, groups: Iterable[Group]) -> bool:
    """Return whether a motion is adopted, without saying why: for those who try many ways to vote."""
    return _count(rule, list(groups), NOW)[0].outcome == "adopted"


def _count(rule: Rule, groups: list[Group], version: int) -> tuple[MotionResult, Callable[[], list[str]]]:
    """Return the result, and what explains it."""
    said = heard(rule, groups)
    roll = Roll(said)
    _check_cap(rule, roll)
    quorums = [(quorum, result) for quorum in rule.quorum for result in _quorums(quorum, roll)]
    quorum = tuple(result for _, result in quorums)
    most = most_weight(rule, roll)
    counted = roll if most is None else Roll(trimmed(said, most))
    criteria = tuple(_criterion(rule, criterion, counted) for criterion in rule.criteria)
    colleges = _colleges(rule, counted)
    silent = sum(group.number for group in groups if group.vote is None and not group.recused)
    tied = _is_tie(rule, criteria, version)
    outcome, last = _outcome(rule, criteria, quorum, colleges, _tie(rule, roll, version) if tied else None)
    return MotionResult(outcome, criteria, quorum, colleges, (), version), lambda: [
        *words.roll(roll),
        *words.silence(rule, silent, roll),
        *words.quorum(quorums, roll),
        *words.trimming(rule, most, said, roll),
        *words.criteria(rule, criteria, roll),
        *words.colleges(rule, colleges),
        *last,
    ]


def heard(rule: Rule, groups: Iterable[Group]) -> list[Group]:
    """Return the groups with the silent counted as the rule says; recused electors stay out."""
    counted_as: dict[str, Vote] = {"abstention": "abstain", "consent": "yes"}
    vote = counted_as.get(rule.silence)
    return [
        group._replace(vote=vote) if vote and group.vote is None and not group.recused else group for group in groups
    ]


def most_weight(rule: Rule, roll: Roll) -> Fraction | None:
    """Return for how many votes an elector counts at most; None where nothing is trimmed, or nobody is present."""
    if rule.weight_cap is None:
        return None
    return rule.weight_cap * roll.all.took_part("weight") or None


def trimmed(groups: Iterable[Group], most: Fraction) -> list[Group]:
    """Return the groups with no elector of more than `most` votes."""
    return [group._replace(weight=min(Fraction(group.weight), most)) for group in groups]


def _check_cap(rule: Rule, roll: Roll) -> None:
    if rule.category_cap is None:
        return
    entitled = roll.all.base("weight", "entitled")
    most = rule.category_cap * entitled
    faults = [
        Fault(
            "",
            f"category {category}",
            f"has {readable(weight)} of the {readable(entitled)} votes, more than "
            f"{share_words(rule.category_cap)} ({readable(most)}), so the vote could not open",
            "Change the weights or the limit by the by-laws' own procedure, then hold the vote again.",
        )
        for category, weight in sorted(roll.categories.items())
        if weight > most
    ]
    if faults:
        raise CountingError(faults)


def _quorums(quorum: Quorum, roll: Roll) -> list[QuorumResult]:
    if quorum.within != EACH_COLLEGE:
        return [_quorum(quorum, quorum.within, roll)]
    named = (name for name, sums in roll.colleges.items() if sums.base("heads", "entitled") > 0)
    return [_quorum(quorum, COLLEGE + name, roll) for name in named]


def _quorum(quorum: Quorum, within: str | None, roll: Roll) -> QuorumResult:
    sums = roll.within(within)
    took_part, entitled = sums.took_part(quorum.count), sums.base(quorum.count, "entitled")
    needed = quorum.needed(entitled)
    return QuorumResult(
        quorum.count,
        within,
        took_part,
        entitled,
        needed,
        compare(took_part, quorum.comparison, needed),
        strict=quorum.comparison == "more_than",
    )


def _criterion(rule: Rule, criterion: Criterion, roll: Roll) -> CriterionResult:
    sums, count = roll.within(criterion.within), criterion.count
    base, value = sums.base(count, criterion.base), sums.of(count, criterion.of)
    holds = criterion.holds(value, base) or (base > 0 and _unblocked(rule, criterion, roll))
    return CriterionResult(
        criterion.name,
        sums.of(count, "yes"),
        sums.of(count, "no"),
        sums.of(count, "abstain"),
        base,
        value,
        criterion.needed_of(base),
        holds,
    )


def _unblocked(rule: Rule, criterion: Criterion, roll: Roll) -> bool:
    if rule.blocking_heads is None or criterion.count != "weight":
        return False
    return words.not_yes(roll) < rule.blocking_heads


def _colleges(rule: Rule, roll: Roll) -> tuple[CollegeResult, ...]:
    need = rule.colleges
    if need is None:
        return ()
    found = []
    for name, sums in roll.colleges.items():
        yes, no, base = sums.of(need.count, "yes"), sums.of(need.count, "no"), sums.base(need.count, need.base)
        found.append(CollegeResult(name, yes, no, base, need.holds(yes, base)))
    return tuple(found)


def _outcome(
    rule: Rule,
    criteria: tuple[CriterionResult, ...],
    quorum: tuple[QuorumResult, ...],
    colleges: tuple[CollegeResult, ...],
    tie: tuple[Outcome, list[str]] | None,
) -> tuple[Outcome, list[str]]:
    """Return the outcome and its sentences; `tie`: what a tie comes to, where there is one."""
    if not all(each.holds for each in quorum):
        return "no_quorum", [_("Outcome: no quorum, nothing is decided.")]
    enough_colleges = rule.colleges is None or sum(each.holds for each in colleges) >= rule.colleges.needed
    if tie is not None and (enough_colleges or tie[0] == "rejected"):
        return tie
    adopted = enough_colleges and all(each.holds for each in criteria)
    return ("adopted", [ADOPTED]) if adopted else ("rejected", [REJECTED])


def _is_tie(rule: Rule, criteria: tuple[CriterionResult, ...], version: int) -> bool:
    """Return whether as many said yes as no, where more than half of them would have been needed."""
    if version == FIRST:
        return _reached_exactly(rule, criteria)
    return rule.can_tie and not criteria[0].holds and criteria[0].yes == criteria[0].no > 0


def _reached_exactly(rule: Rule, criteria: tuple[CriterionResult, ...]) -> bool:
    """Return what the first count took for a tie: any threshold that was reached and not passed."""
    if len(criteria) != 1 or rule.criteria[0].comparison != "more_than" or criteria[0].holds:
        return False
    return criteria[0].base > 0 and criteria[0].value == criteria[0].needed


def _tie(rule: Rule, roll: Roll, version: int) -> tuple[Outcome, list[str]]:
    if rule.tie == "rejected":
        return "rejected", [_("This is a tie, and by the rule a tie rejects the motion."), REJECTED]
    if roll.casting == "yes":
        return "adopted", [_("This is a tie. The casting vote is for the motion."), ADOPTED]
    if roll.casting == "no":
        return "rejected", [_("This is a tie. The casting vote is against the motion."), REJECTED]
    unused = _("This is a tie, and the casting vote was not used.")
    return "tied" if version == FIRST else "rejected", [unused, REJECTED]
