"""What a rule takes on a roll: how many must agree, the smallest coalition, quorum, abstentions, shares. Pure, exact.

Everything assumes that whoever takes part votes yes or no. Then each condition is a lower bound on the yes side, so two
numbers can be found exactly: the fewest electors that can carry a motion, and how many suffice whoever they are.
"""

from collections import Counter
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
from govern.kernel.messages import ngettext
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
        """Return how much this elector's yes adds towards the bound."""
        if self.within is not None and voice.college != self.within:
            return 0
        if self.count == "heads":
            return 1
        return voice.counts or voice.weight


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
    """Return one voice for each elector that is not recused."""
    voices = []
    for group in groups:
        if not group.recused:
            # Each is an object of its own, because coalitions tell like electors apart by identity.
            for _elector in range(group.number):
                voices.append(Voice(group.college, group.category, int(group.weight), group.casting))
    return voices


def simulate(
    rule: Rule, voices: Sequence[Voice], *, noun: str = "members", limit: Fraction | None = None
) -> Simulation:
    """Work out what a motion needs under ``rule`` on this roll. ``limit``: the tariff's cap on a category."""
    shares = category_shares(voices, rule.category_cap, limit)
    heads = len(voices)
    votes = sum(voice.weight for voice in voices)
    if not rule.criteria:
        # This is the rule of an election, of which only the quorum can be said beforehand.
        sentences = _say_what_is_needed(rule, voices)
        return Simulation(heads=heads, votes=votes, least=None, sure=None, sentences=sentences, shares=shares)
    voices = trimmed(rule, voices)
    least, coalition = fewest(rule, voices)
    sure = sufficient(rule, voices)
    sentences = [
        _say_who_suffices(heads, least, sure, noun),
        *_say_coalition(coalition, voices),
        *_say_what_is_needed(rule, voices),
        *_say_abstentions(rule, voices),
    ]
    return Simulation(
        heads=heads, votes=votes, least=least, sure=sure, coalition=coalition, sentences=sentences, shares=shares
    )


def trimmed(rule: Rule, voices: Sequence[Voice]) -> Sequence[Voice]:
    """Give each voice what it counts for when everybody takes part, where the rule caps the weight of one elector."""
    if rule.weight_cap is None:
        return voices
    most = rule.weight_cap * sum(voice.weight for voice in voices)
    # The cap may be a fraction of a vote. All weights are scaled by its denominator, so that they stay whole.
    return [replace(voice, counts=int(min(Fraction(voice.weight), most) * most.denominator)) for voice in voices]


def category_shares(voices: Sequence[Voice], *limits: Fraction | None) -> list[Share]:
    """Return the votes of each category by name, each beside the lowest of the ``limits`` that are set."""
    lowest_limit = min((limit for limit in limits if limit is not None), default=None)
    all_votes = sum(voice.weight for voice in voices)
    votes: Counter[str] = Counter()
    for voice in voices:
        if voice.category is not None:
            votes[voice.category] += voice.weight
    return [Share(name, votes[name], all_votes, lowest_limit) for name in sorted(votes, key=fold)]


def fewest(rule: Rule, voices: Sequence[Voice]) -> tuple[int | None, dict[str, int]]:
    """Return the fewest electors whose yes carries the motion against all others, and how many of each college."""
    smallest: list[Voice] | None = None
    for bounds, forced in _ways_to_pass(rule, voices):
        coalition = _smallest_coalition(bounds, voices, forced)
        if coalition is None:
            continue
        is_smaller = smallest is None or len(coalition) < len(smallest)
        # The bounds only propose a coalition; the counting engine has the last word.
        if is_smaller and passes(rule, voices, coalition):
            smallest = coalition
    if smallest is None:
        return None, {}
    in_coalition = _count_by_college(smallest)
    return len(smallest), {college: in_coalition[college] for college in sorted(_count_by_college(voices))}


def _count_by_college(voices: Iterable[Voice]) -> Counter[str]:
    return Counter(voice.college or "" for voice in voices)


def sufficient(rule: Rule, voices: Sequence[Voice]) -> int | None:
    """Return how many yes carry the motion whoever they are, if all others vote no; None when even all do not."""
    if not passes(rule, voices, voices):
        return None
    # It takes one more than the largest coalition that still loses.
    losing_sizes = [len(loser) for loser in _largest_losers(rule, voices) if not passes(rule, voices, loser)]
    return max(losing_sizes, default=-1) + 1


def passes(rule: Rule, voices: Sequence[Voice], yes: Sequence[Voice]) -> bool:
    """Return whether the counting engine adopts the motion when exactly ``yes`` vote for it and all others against."""
    # Like electors are equal as values, so they are told apart by identity.
    supporters = {id(voice) for voice in yes}
    groups = []
    for voice in voices:
        group = Group(
            kind="member",
            college=voice.college,
            category=voice.category,
            weight=voice.weight,
            vote="yes" if id(voice) in supporters else "no",
            recused=False,
            casting=voice.casting,
            number=1,
        )
        groups.append(group)
    # A category above its cap would make the engine refuse to count; the preview reports that separately.
    return bool(groups) and adopts(replace(rule, category_cap=None), groups)


def _ways_to_pass(rule: Rule, voices: Sequence[Voice]) -> Iterator[tuple[list[Bound], list[Voice]]]:
    """Yield each set of bounds that carries the motion, with the voices that must be in its coalition."""
    for colleges in _college_bounds(rule, voices):
        plain = [_bound_of(criterion, voices) for criterion in rule.criteria]
        yield [*plain, *colleges], []
        if rule.blocking_heads is not None:
            # Too few heads against cannot block it, whatever their weight.
            others = [_bound_of(each, voices) for each in rule.criteria if each.count != "weight"]
            heads = max(0, len(voices) - rule.blocking_heads + 1)
            yield [*others, *colleges, Bound(None, "heads", heads)], []
        casting = [voice for voice in voices if voice.casting]
        if rule.tie != "rejected" and casting and rule.can_tie:
            # With the chair on its side, a coalition needs only a tie.
            level = [_bound_of(replace(each, comparison="at_least"), voices) for each in rule.criteria]
            yield [*level, *colleges], casting


def _college_bounds(rule: Rule, voices: Sequence[Voice]) -> Iterator[list[Bound]]:
    """The bounds of each choice of as many colleges as must agree."""
    need = rule.colleges
    if need is None:
        yield []
        return
    names = sorted({voice.college for voice in voices if voice.college is not None})[:MOST_COLLEGES]
    for chosen in combinations(names, min(need.needed, len(names))):
        yield [_bound_of_majority(name, need, voices) for name in chosen]


def _bound_of(criterion: Criterion, voices: Sequence[Voice]) -> Bound:
    """Turn a criterion into a least size of the yes side. A limit on the no votes is one too, since all vote."""
    within = None if criterion.within is None else criterion.within.removeprefix(COLLEGE)
    if criterion.of == "yes":
        return _bound_of_majority(within, criterion, voices)
    if criterion.of == "no" and criterion.comparison == "at_most":
        scope = Bound(within, criterion.count, 0)
        everybody = sum(scope.size(voice) for voice in voices)
        return replace(scope, least=everybody - floor(criterion.needed_of(Fraction(everybody))))
    return Bound(within, criterion.count, 0)


def _bound_of_majority(within: str | None, majority: Majority, voices: Sequence[Voice]) -> Bound:
    """Return the least whole number of heads or votes that reaches ``majority`` when everybody takes part."""
    unbounded = Bound(within, majority.count, 0)
    if majority.comparison == "at_most":
        return unbounded
    needed = majority.needed_of(Fraction(sum(map(unbounded.size, voices))))
    if majority.comparison == "more_than":
        return replace(unbounded, least=floor(needed) + 1)
    return replace(unbounded, least=ceil(needed))


def _smallest_coalition(
    bounds: Sequence[Bound], voices: Sequence[Voice], forced: Sequence[Voice]
) -> list[Voice] | None:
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


def _largest_losers(rule: Rule, voices: Sequence[Voice]) -> Iterator[list[Voice]]:
    """Yield, for each way in which the motion can fail, the largest yes side that still fails in that way."""
    casting = [voice for voice in voices if voice.casting]
    for criterion in rule.criteria:
        bounds = [_bound_of(criterion, voices)]
        if rule.tie != "rejected" and rule.can_tie:
            bounds.append(_bound_of(replace(criterion, comparison="at_least"), voices))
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
            bounds = [_bound_of_majority(name, need, voices) for name in refusing]
            yield _largest_below(bounds, voices, ())


def _largest_below(bounds: Sequence[Bound], voices: Sequence[Voice], out: Sequence[Voice]) -> list[Voice]:
    """Return the most voices that stay below every bound: the lightest first, and all that no bound counts."""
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


def _say_who_suffices(heads: int, least: int | None, sure: int | None, noun: str) -> str:
    if least is None:
        return _("With this list of voters, the motion cannot pass even if everybody agrees.")
    figures = {"least": least, "who": many(heads, noun), "sure": sure}
    if least == sure:
        return _(
            "If everybody votes and nobody abstains, at least %(least)s of %(who)s must vote in favour.", **figures
        )
    return _(
        "If everybody votes and nobody abstains, the motion could pass with as few as %(least)s of %(who)s in "
        "favour. It is certain to pass with %(sure)s in favour.",
        **figures,
    )


def _say_coalition(coalition: dict[str, int], voices: Sequence[Voice]) -> list[str]:
    if len(coalition) <= 1:
        return []
    sizes = _count_by_college(voices)
    parts = []
    for college, number in coalition.items():
        figures = {"number": number, "all": sizes[college]}
        if college:
            parts.append(_("%(number)s of %(all)s in college %(college)s", college=college, **figures))
        else:
            parts.append(_("%(number)s of %(all)s outside the colleges", **figures))
    return [_("Smallest group that can pass a motion: %(parts)s.", parts=parts)]


def _say_what_is_needed(rule: Rule, voices: Sequence[Voice]) -> list[str]:
    electors = [
        Elector(str(n), None, college=v.college, category=v.category, weight=Fraction(v.weight))
        for n, v in enumerate(voices)
    ]
    return needed_today(rule, electors)


def _say_abstentions(rule: Rule, voices: Sequence[Voice]) -> list[str]:
    """Say what an abstention does and, for a plain majority of heads, give an example in which a quarter abstain."""
    counting_abstentions = [criterion for criterion in rule.criteria if criterion.base != "cast"]
    if any(criterion.of == "yes" for criterion in counting_abstentions):
        return [_("An abstention has the same effect as a vote against.")]
    if counting_abstentions:
        return []
    first, *others = rule.criteria
    is_only_condition = not others and rule.colleges is None
    is_majority_of_heads = first.count == "heads" and first.of == "yes" and first.within is None
    abstaining = len(voices) // 4
    if not is_only_condition or not is_majority_of_heads or not abstaining:
        return [_("Abstentions count only towards the quorum.")]
    rest = len(voices) - abstaining
    return [
        ngettext(
            "Abstentions count only towards the quorum. If %(num)s abstains, it is enough for %(least)s of the "
            "other %(rest)s to vote in favour.",
            "Abstentions count only towards the quorum. If %(num)s abstain, it is enough for %(least)s of the "
            "other %(rest)s to vote in favour.",
            abstaining,
            least=_bound_of_majority(None, first, voices[:rest]).least,
            rest=rest,
        )
    ]
