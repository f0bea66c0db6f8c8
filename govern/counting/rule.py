"""The by-law of a motion as data: what must be reached for it to be adopted. Source: `govern-motion/1`."""

from dataclasses import dataclass
from fractions import Fraction
from math import floor
from typing import Any, Literal

from govern.counting.choices import (
    ANSWERS,
    BASES,
    COMPARISONS,
    COUNTS,
    LEAST,
    SILENCES,
    TIES,
    WHICHEVER,
    Answer,
    Base,
    Comparison,
    Count,
    Silence,
    TieRule,
)
from govern.counting.document import Node
from govern.counting.errors import Faults
from govern.counting.numbers import share_words
from govern.counting.parameters import Choice, Declared, Kind, Number, Part, Parts, Place, Share, Whole, declare
from govern.counting.phrases import compared, everyone, many, share_of, taking, unit
from govern.kernel.messages import Message, ngettext
from govern.kernel.messages import gettext as _


def compare(value: Fraction, comparison: Comparison, needed: Fraction) -> bool:
    """Return whether `value` stands in `comparison` to `needed`, exactly."""
    if comparison == "at_least":
        return value >= needed
    if comparison == "more_than":
        return value > needed
    return value <= needed


class Majority(Declared):
    """Votes compared with a share of a base."""

    __slots__ = ()

    count: Count
    base: Base
    threshold: Fraction
    comparison: Comparison

    def needed_of(self, base: Fraction) -> Fraction:
        """Return what the votes are compared with on this base."""
        return self.threshold * base

    def holds(self, value: Fraction, base: Fraction) -> bool:
        """Return whether `value` reaches it; on a base of nothing never."""
        return base > 0 and compare(value, self.comparison, self.needed_of(base))

    def share(self, noun: str, within: str | None = None) -> Message:
        """Return it in words: ``more than half of the members voting for or against``."""
        whole = taking(everyone(unit(self.count, noun), within), self.count, self.base)
        return share_of(self.threshold, self.comparison, whole)


@dataclass(frozen=True, slots=True)
class Criterion(Majority):
    """The `of` votes, within all or one college, compared with `threshold` x `base`."""

    name: str = declare(Kind(), _("Name of the condition"))
    count: Count = declare(Choice(COUNTS), _("Counted in"))
    base: Base = declare(Choice(BASES), _("Share of"))
    threshold: Fraction = declare(Share(), _("Majority"))
    comparison: Comparison = declare(Choice(COMPARISONS), _("Needed"))
    of: Answer = declare(Choice(ANSWERS), _("Votes"), default="yes")
    within: str | None = declare(Place(), _("Within"), default=None)

    @property
    def title(self) -> Message:
        """Return the name for a sentence: that of a usual rule has a translation."""
        return _(self.name)

    def sentence(self, noun: str) -> Message:
        """Word this majority for the text of the rule. `noun` names those who vote: members, seats or voters."""
        figures = {"name": self.title, "needed": self.share(noun, self.within), "answer": ANSWERS[self.of]}
        if self.comparison == "at_most":
            return _("%(name)s: %(needed)s may be %(answer)s.", **figures)
        return _("%(name)s: %(needed)s must be %(answer)s.", **figures)


@dataclass(frozen=True, slots=True)
class Colleges(Majority):
    """In `needed` colleges the threshold must be reached, each on its own base."""

    needed: int = declare(Whole(most=100), _("Colleges that must agree"))
    count: Count = declare(Choice(COUNTS), _("Counted in each college"), default="heads")
    base: Base = declare(Choice(BASES), _("Share in each college of"), default="cast")
    threshold: Fraction = declare(Share(), _("Majority in each college"), default=Fraction(1, 2))
    comparison: Comparison = declare(Choice(COMPARISONS), _("Needed in each college"), default="more_than")

    def sentences(self, noun: str) -> list[Message]:
        """Return how many must agree, and when one does."""
        return [
            ngettext("At least %(num)s college must agree.", "At least %(num)s colleges must agree.", self.needed),
            _("A college agrees when %(needed)s are in favour.", needed=self.share(noun)),
        ]


@dataclass(frozen=True, slots=True)
class Quorum(Declared):
    """How many must take part: a share of those entitled, a number, or the greater or lesser (`whichever`) of both."""

    count: Count = declare(Choice(COUNTS), _("Counted in"), default="heads")
    share: Fraction | None = declare(Share(null=True), _("Quorum"), default=None)
    number: Fraction | None = declare(Number(), _("And, or instead, at least this number"), default=None)
    whichever: Literal["greater", "less"] = declare(Choice(WHICHEVER), _("With both"), default="greater")
    comparison: Comparison = declare(Choice(LEAST), _("Needed"), default="at_least")
    within: str | None = declare(Place(each=True), _("Within"), default=None)

    def needed(self, entitled: Fraction) -> Fraction:
        """Return what must take part when `entitled` heads or votes are entitled."""
        parts = []
        if self.share is not None:
            parts.append(self.share * entitled)
        if self.number is not None:
            parts.append(self.number)
        return max(parts) if self.whichever == "greater" else min(parts)

    def check(self, node: Node) -> None:
        """Note where nothing is asked."""
        if node.data.get("share") is None and node.data.get("number") is None:
            node.note("share", "is not given, and no number either", "Give a share, a number or both.")

    def sentence(self, noun: str) -> Message:
        """Word this quorum for the text of the rule: a number, a share of those entitled, or both.

        `noun` names those who vote: members, seats or voters.
        """
        what = unit(self.count, noun)
        parts: list[Message] = []
        if self.number is not None:
            if self.comparison == "more_than" and self.count == "heads":
                # Heads are whole, so "more than 12" is said as "at least 13".
                parts.append(compared("at_least", many(floor(self.number) + 1, what, self.within)))
            else:
                parts.append(compared(self.comparison, many(self.number, what, self.within)))
        if self.share is not None:
            parts.append(share_of(self.share, self.comparison, everyone(what, self.within)))
        if len(parts) == 1:
            return _("Quorum: %(needed)s must take part.", needed=parts[0])
        both = {"number": parts[0], "share": parts[1]}
        if self.whichever == "less":
            return _("Quorum: %(number)s or %(share)s must take part, whichever is less.", **both)
        return _("Quorum: %(number)s or %(share)s must take part, whichever is greater.", **both)


@dataclass(frozen=True, slots=True)
class VotersRule:
    """A rule with the name of those who vote by it."""

    rule: Rule
    noun: str


def _conditions(criteria: tuple[Criterion, ...], of: VotersRule) -> list[Message]:
    sentences = [criterion.sentence(of.noun) for criterion in criteria]
    if len(criteria) > 1:
        sentences.append(_("Every condition must be met."))
    return sentences


def _tie(tie: TieRule, of: VotersRule) -> Message | None:
    """Return the sentence on what a tie means, or None for a rule under which none can arise, such as two thirds."""
    if not of.rule.can_tie:
        return None
    if tie != "rejected":
        return _("On a tie the casting vote decides.")
    return _("A tie rejects the motion.")


def _silence(silence: Silence, _of: VotersRule) -> Message | None:
    """Return the sentence on how a rule counts those who do not vote, or None if it does not count them."""
    if silence == "none":
        return None
    if silence == "consent":
        return _("Written procedure: not voting counts as a vote for.")
    return _("Written procedure: not voting counts as an abstention.")


@dataclass(frozen=True, slots=True)
class Rule(Declared):
    """Everything that decides a motion. `blocking_heads`: the number of electors that can block a weight criterion.

    `silence`: what an elector who did not vote is counted as - nothing, an abstention, or a yes (written procedure).
    `weight_cap`: the share of the weight present above which an elector's votes are trimmed.
    """

    criteria: tuple[Criterion, ...] = declare(Parts(Criterion), _("Condition"), _conditions)
    quorum: tuple[Quorum, ...] = declare(Parts(Quorum), _("Quorum"), default=())
    colleges: Colleges | None = declare(
        Part(Colleges),
        _("Colleges"),
        lambda colleges, of: colleges and colleges.sentences(of.noun),
        default=None,
        rare=True,
    )
    blocking_heads: int | None = declare(
        Whole(inside="heads"),
        _("Blocking minority"),
        lambda heads, of: (
            heads
            and _(
                "The condition on votes is also met when fewer than %(who)s do not vote for it.",
                who=many(heads, of.noun),
            )
        ),
        default=None,
        hint=_("Votes by dues also suffice when fewer than this number of members do not vote for it."),
        key="blocking_minority",
        rare=True,
    )
    tie: TieRule = declare(Choice(TIES), _("On a tie"), _tie, default="rejected")
    category_cap: Fraction | None = declare(
        Share(limit=True),
        _("Most votes of one category"),
        lambda cap, _of: (
            cap and _("No category of members may have more than %(share)s of the votes.", share=share_words(cap))
        ),
        default=None,
        hint=_("Above it no vote can open."),
        rare=True,
    )
    weight_cap: Fraction | None = declare(
        Share(limit=True),
        _("Most that one member counts for"),
        lambda cap, _of: (
            cap and _("Nobody counts for more than %(share)s of the votes present.", share=share_words(cap))
        ),
        default=None,
        hint=_("Of the votes present. What a member has above it is not counted."),
        rare=True,
    )
    silence: Silence = declare(Choice(SILENCES), _("Whoever does not vote"), _silence, default="none", rare=True)

    @property
    def can_tie(self) -> bool:
        """Whether an equality of yes and no leaves the motion open: "more than half of yes and no" decides alone."""
        if len(self.criteria) != 1:
            return False
        (only,) = self.criteria
        # This takes a value of its own: votes under "casting_vote" and such a majority were declared without a tie.
        bases = {"cast", "present"} if self.tie == "casting_vote_of_present" else {"cast"}
        decides = (only.of, only.comparison) == ("yes", "more_than") and only.base in bases
        return decides and only.threshold == Fraction(1, 2)

    def check(self, node: Node) -> None:
        """Note where nothing decides."""
        if node.data.get("criteria") == []:
            node.note("criteria", "is empty", "Give at least one criterion.")

    def quorums(self, noun: str) -> list[str]:
        """Return every quorum as a sentence, or that there is none."""
        return [each.sentence(noun) for each in self.quorum] or [_("There is no quorum.")]

    def sentences(self, noun: str = "voters") -> list[str]:
        """Return the rule as sentences, the quorum first; `noun` names those who vote: members or seats."""
        return self.quorums(noun) + self.said(VotersRule(self, noun))


def parse_rule(data: dict[str, Any]) -> Rule:
    """Read a rule on its own (as frozen at the opening of a vote); raise `CountingError` with every fault."""
    faults = Faults("rule")
    rule = Rule.read(Node(data, "rule", faults))
    faults.check()
    return rule
