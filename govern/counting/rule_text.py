"""What a rule comes to for today's voters, in plain sentences."""

from collections.abc import Iterable
from fractions import Fraction
from math import floor

from govern.counting.choices import ANSWERS
from govern.counting.electors import Elector, Group, groups_of
from govern.counting.motion import trimmed
from govern.counting.motion_sums import Roll
from govern.counting.parameters import COLLEGE, EACH_COLLEGE
from govern.counting.phrases import amount, many, noun_for, unit
from govern.counting.rule import Criterion, Quorum, Rule
from govern.kernel.messages import gettext as _


def needed_today(rule: Rule, electors: Iterable[Elector]) -> list[str]:
    """Return what the rule asks of these electors: the quorum in figures, and the yes needed if everybody votes.

    How they voted does not matter; recused electors are left out.
    """
    return needed_of_groups(rule, groups_of(electors))


def needed_of_groups(rule: Rule, groups: Iterable[Group]) -> list[str]:
    """Return what the rule asks of a roll whose like electors are added up."""
    groups = list(groups)
    roll = Roll(groups)
    noun = noun_for(roll.kinds)
    sentences: list[str] = []
    for quorum in rule.quorum:
        named = [quorum.within]
        if quorum.within == EACH_COLLEGE:
            named = [COLLEGE + name for name in roll.colleges]
        sentences += [_quorum_today(quorum, within, roll, noun) for within in named]
    if rule.weight_cap is not None:
        most = rule.weight_cap * roll.all.base("weight", "entitled")
        if most:
            # The quorum above counts the full weights; the majorities below count the capped ones.
            roll = Roll(trimmed(groups, most))
    sentences += [_criterion_today(criterion, roll, noun) for criterion in rule.criteria]
    return [sentence for sentence in sentences if sentence]


def _quorum_today(quorum: Quorum, within: str | None, roll: Roll, noun: str) -> str:
    """Say in figures what a quorum asks of today's voters, `within` one college or (None) among all.

    A quorum for each college asks nothing of a college without voters, so that gives "".
    """
    entitled = roll.within(within).base(quorum.count, "entitled")
    if not entitled and quorum.within == EACH_COLLEGE:
        return ""
    needed = amount(quorum.needed(entitled), quorum.comparison, whole=quorum.count == "heads")
    who = many(entitled, unit(quorum.count, noun), within)
    return _("Quorum: %(needed)s of %(who)s.", needed=needed, who=who)


def _criterion_today(criterion: Criterion, roll: Roll, noun: str) -> str:
    """Say in figures what one majority of a rule would need if all of today's voters voted.

    `noun` names them: members, seats or voters.
    """
    entitled = roll.within(criterion.within).base(criterion.count, "entitled")
    who = many(entitled, unit(criterion.count, noun), criterion.within)
    if not entitled:
        return _("%(name)s: cannot be met, there are %(who)s.", name=criterion.title, who=who)
    needed = amount(criterion.needed_of(entitled), criterion.comparison, whole=_whole(criterion, entitled))
    figures = {"name": criterion.title, "needed": needed, "who": who, "answer": ANSWERS[criterion.of]}
    if criterion.comparison == "at_most":
        return _("%(name)s: %(needed)s of %(who)s may be %(answer)s if everybody votes.", **figures)
    return _("%(name)s: %(needed)s of %(who)s must be %(answer)s if everybody votes.", **figures)


def _whole(criterion: Criterion, entitled: Fraction) -> bool:
    return criterion.count == "heads" or entitled == floor(entitled)
