"""What a rule takes on a roll: how many must agree, the smallest coalition, quorum, abstentions, shares. Pure, exact.

Everything assumes that whoever takes part votes yes or no. Then each condition is a lower bound on the yes side, so two
numbers can be found exactly: the fewest electors that can carry a motion, and how many suffice whoever they are.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from fractions import Fraction
from itertools import combinations
from math import ceil, floor

from govern.counting.choices import Count
from govern.counting.electors import Elector, Group
from govern.counting.motion import adopts
from govern.counting.parameters import COLLEGE
from govern.counting.phrases import held, many
from govern.counting.rule import Criterion, Majority, Rule
from govern.counting.rule_text import needed_today
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold

MOST_COLLEGES = 12
"""More colleges than any cluster has; the colleges that must agree are tried in every combination."""


@dataclass(frozen=True, slots=True)
class Voice:
    """An elector with a vote, as far as a count looks at it. ``counts``: its weight after trimming, in whole parts."""

    college: str | None
    category: str | None
    weight: int
    casting: bool = False
    counts: int = 0


@dataclass(frozen=True, slots=True)
class Bound:
    """The yes side must reach ``least`` (whole heads or votes) within a college, or among all (None)."""

    within: str | None
    count: Count
    least: int

    def size(self, voice: Voice) -> int:
        if self.within is not None and voice.college != self.within:
            return 0
        return 1 if self.count == "heads" else voice.counts or voice.weight


@dataclass(frozen=True, slots=True)
class Share:
    """A holder's part in the votes entitled and the limit on it. ``over``: the vote could not open."""

    name: str
    weight: int
    entitled: int
    limit: Fraction | None

    @property
    def over(self) -> bool:
        return self.limit is not None and self.weight > self.limit * self.entitled

    @property
    def sentence(self) -> str:
        """``Category HOS has 14 of the 58 votes, and the limit is one third (19 1/3).``"""
        who = _("Category %(name)s", name=self.name)
        return held(who, self.weight, self.entitled, self.limit or Fraction(1))


@dataclass(frozen=True, slots=True)
class Simulation:
    """What the rule takes on a roll. ``least``: the fewest heads that can carry it; ``sure``: how many always do.

    Both are None where even everybody's yes would not do. ``coalition``: the fewest, by college ("" for none).
    """

    heads: int
    votes: int
    least: int | None
    sure: int | None
    coalition: dict[str, int] = field(default_factory=dict)
    sentences: list[str] = field(default_factory=list)
    shares: list[Share] = field(default_factory=list)


def voices_of(groups: Iterable[Group]) -> list[Voice]:
    return [
        Voice(group.college, group.category, int(group.weight), group.casting)
        for group in groups
        if not group.recused
        for _each in range(group.number)
    ]


def simulate(
    rule: Rule, voices: Sequence[Voice], *, noun: str = "members", limit: Fraction | None = None
) -> Simulation:
    """The whole preview. ``limit``: what one category may hold, where the tariff says so; the rule may say less.

    A rule without criteria is that of an election: nothing but its quorum can be said beforehand.
    """
    shares, votes = category_shares(voices, rule.category_cap, limit), sum(v.weight for v in voices)
    if not rule.criteria:
        return Simulation(len(voices), votes, None, None, sentences=_needed(rule, voices), shares=shares)
    voices = trimmed(rule, voices)
    least, coalition = fewest(rule, voices)
    sure = sufficient(rule, voices)
    said = [_passes(len(voices), least, sure, noun), *_coalition(coalition, voices), *_needed(rule, voices)]
    said += _abstaining(rule, voices)
    return Simulation(len(voices), votes, least, sure, coalition, said, shares)


def trimmed(rule: Rule, voices: Sequence[Voice]) -> Sequence[Voice]:
    """The voices with what each counts for when everybody is there, where the rule trims those with many votes."""
    if rule.weight_cap is None:
        return voices
    most = rule.weight_cap * sum(voice.weight for voice in voices)
    return [replace(v, counts=int(min(Fraction(v.weight), most) * most.denominator)) for v in voices]


def category_shares(voices: Sequence[Voice], *limits: Fraction | None) -> list[Share]:
    """What each category holds of the votes, by name, beside the lowest of the limits there are."""
    limit = min((each for each in limits if each is not None), default=None)
    entitled = sum(voice.weight for voice in voices)
    names = sorted({voice.category for voice in voices if voice.category is not None}, key=fold)
    return [Share(n, sum(v.weight for v in voices if v.category == n), entitled, limit) for n in names]


def fewest(rule: Rule, voices: Sequence[Voice]) -> tuple[int | None, dict[str, int]]:
    """The fewest electors whose yes carries the motion against everybody else's no, and how many of each college."""
    found: list[Voice] | None = None
    for bounds, forced in _ways(rule, voices):
        coalition = _smallest(bounds, voices, forced)
        if coalition is None or (found is not None and len(coalition) >= len(found)):
            continue
        if passes(rule, voices, coalition):
            found = coalition
    if found is None:
        return None, {}
    colleges = sorted({voice.college or "" for voice in voices})
    return len(found), {name: sum((voice.college or "") == name for voice in found) for name in colleges}


def sufficient(rule: Rule, voices: Sequence[Voice]) -> int | None:
    """So many yes carry the motion whoever they are, the others voting no; None when even everybody's do not."""
    if not passes(rule, voices, voices):
        return None
    return 1 + max((len(loser) for loser in _losers(rule, voices) if not passes(rule, voices, loser)), default=-1)


def passes(rule: Rule, voices: Sequence[Voice], yes: Sequence[Voice]) -> bool:
    """Whether the counting engine adopts when exactly ``yes`` (by identity) say yes and the others no."""
    for_it = {id(voice) for voice in yes}
    groups = [
        Group(
            "member",
            v.college,
            v.category,
            v.weight,
            "yes" if id(v) in for_it else "no",
            recused=False,
            casting=v.casting,
            number=1,
        )
        for v in voices
    ]
    return bool(groups) and adopts(replace(rule, category_cap=None), groups)


def _ways(rule: Rule, voices: Sequence[Voice]) -> Iterator[tuple[list[Bound], list[Voice]]]:
    """Each set of bounds that carries the motion, with voices that must be in the coalition."""
    for colleges in _agreeing(rule, voices):
        plain = [_bound(criterion, voices) for criterion in rule.criteria]
        yield [*plain, *colleges], []
        if rule.blocking_heads is not None:
            others = [_bound(each, voices) for each in rule.criteria if each.count != "weight"]
            heads = max(0, len(voices) - rule.blocking_heads + 1)
            yield [*others, *colleges, Bound(None, "heads", heads)], []
        casting = [voice for voice in voices if voice.casting]
        if rule.tie == "casting_vote" and casting and rule.can_tie:
            level = [_bound(replace(each, comparison="at_least"), voices) for each in rule.criteria]
            yield [*level, *colleges], casting


def _agreeing(rule: Rule, voices: Sequence[Voice]) -> Iterator[list[Bound]]:
    """The bounds of each choice of as many colleges as must agree."""
    need = rule.colleges
    if need is None:
        yield []
        return
    names = sorted({voice.college for voice in voices if voice.college is not None})[:MOST_COLLEGES]
    for chosen in combinations(names, min(need.needed, len(names))):
        yield [_least(name, need, voices) for name in chosen]


def _bound(criterion: Criterion, voices: Sequence[Voice]) -> Bound:
    within = None if criterion.within is None else criterion.within.removeprefix(COLLEGE)
    if criterion.of == "yes":
        return _least(within, criterion, voices)
    if criterion.of == "no" and criterion.comparison == "at_most":
        scope = Bound(within, criterion.count, 0)
        everybody = sum(scope.size(voice) for voice in voices)
        return replace(scope, least=everybody - floor(criterion.needed_of(Fraction(everybody))))
    return Bound(within, criterion.count, 0)


def _least(within: str | None, need: Majority, voices: Sequence[Voice]) -> Bound:
    scope = Bound(within, need.count, 0)
    needed = need.needed_of(Fraction(sum(scope.size(voice) for voice in voices)))
    if need.comparison == "at_most":
        return scope
    return replace(scope, least=floor(needed) + 1 if need.comparison == "more_than" else ceil(needed))


def _smallest(bounds: Sequence[Bound], voices: Sequence[Voice], forced: Sequence[Voice]) -> list[Voice] | None:
    """The fewest voices that meet every bound. Exact: within a college the heaviest first, then the heaviest left."""
    chosen = list(forced)
    left = sorted((v for v in voices if not any(v is each for each in forced)), key=lambda v: -v.weight)
    # Bounds of single colleges first; what is still missing among all is then filled with the heaviest of any college.
    for bound in sorted(bounds, key=lambda each: each.within is None):
        for voice in [each for each in left if bound.size(each)]:
            if sum(map(bound.size, chosen)) >= bound.least:
                break
            chosen.append(voice)
            left = [each for each in left if each is not voice]
        if sum(map(bound.size, chosen)) < bound.least:
            return None
    return chosen


def _losers(rule: Rule, voices: Sequence[Voice]) -> Iterator[list[Voice]]:
    casting = [voice for voice in voices if voice.casting]
    for criterion in rule.criteria:
        bounds = [_bound(criterion, voices)]
        if rule.tie == "casting_vote" and rule.can_tie:
            bounds.append(_bound(replace(criterion, comparison="at_least"), voices))
        for bound in bounds:
            for kept_out in ((), casting):
                loser = _largest_below([bound], voices, kept_out)
                if rule.blocking_heads is not None and criterion.count == "weight":
                    loser = loser[: max(0, len(voices) - rule.blocking_heads)]
                yield loser
    need = rule.colleges
    names = sorted({voice.college for voice in voices if voice.college is not None})[:MOST_COLLEGES]
    if need is not None and len(names) >= need.needed:
        for refusing in combinations(names, len(names) - need.needed + 1):
            bounds = [_least(name, need, voices) for name in refusing]
            yield _largest_below(bounds, voices, ())


def _largest_below(bounds: Sequence[Bound], voices: Sequence[Voice], out: Sequence[Voice]) -> list[Voice]:
    """The most voices that stay below every bound: the lightest first, and whoever no bound looks at."""
    reached = dict.fromkeys(bounds, 0)
    chosen: list[Voice] = []
    for voice in sorted(voices, key=lambda each: each.weight):
        if any(voice is each for each in out):
            continue
        if all(reached[b] + b.size(voice) < b.least or not b.size(voice) for b in bounds):
            chosen.append(voice)
            for bound in bounds:
                reached[bound] += bound.size(voice)
    return sorted(chosen, key=lambda each: any(b.size(each) for b in bounds))


def _passes(heads: int, least: int | None, sure: int | None, noun: str) -> str:
    if least is None:
        return _("On this roll the motion cannot pass, even if everybody agrees.")
    figures = {"least": least, "who": many(heads, noun), "sure": sure}
    if least == sure:
        return _("If everybody votes for or against, at least %(least)s of %(who)s must vote for it.", **figures)
    return _(
        "If everybody votes for or against, %(least)s of %(who)s can be enough, and %(sure)s always are.", **figures
    )


def _coalition(coalition: dict[str, int], voices: Sequence[Voice]) -> list[str]:
    if len(coalition) <= 1:
        return []
    sizes = {name: sum((voice.college or "") == name for voice in voices) for name in coalition}
    parts = [
        _("%(number)s of %(all)s in college %(college)s", number=number, all=sizes[name], college=name)
        if name
        else _("%(number)s of %(all)s without a college", number=number, all=sizes[name])
        for name, number in coalition.items()
    ]
    return [_("The smallest group that can adopt it: %(parts)s.", parts=parts)]


def _needed(rule: Rule, voices: Sequence[Voice]) -> list[str]:
    electors = [
        Elector(str(n), None, college=v.college, category=v.category, weight=Fraction(v.weight))
        for n, v in enumerate(voices)
    ]
    return needed_today(rule, electors)


def _abstaining(rule: Rule, voices: Sequence[Voice]) -> list[str]:
    apart = [each for each in rule.criteria if each.base != "cast"]
    if apart:
        return [_("An abstention works like a vote against.")] if any(each.of == "yes" for each in apart) else []
    (lead, *more), some = rule.criteria, len(voices) // 4
    alone = not more and rule.colleges is None and lead.of == "yes" and lead.within is None
    if lead.count != "heads" or not alone or not some:
        return [_("Abstentions count for the quorum only.")]
    rest = len(voices) - some
    least = _least(None, lead, voices[:rest]).least
    figures = {"some": some, "least": least, "rest": rest}
    return [
        _(
            "Abstentions count for the quorum only: if %(some)s abstain, %(least)s of the other %(rest)s are enough.",
            **figures,
        )
    ]
