"""The arithmetic of a motion in sentences that members read on the result page."""

from collections.abc import Iterable, Sequence
from fractions import Fraction

from govern.counting import phrases
from govern.counting.choices import Count
from govern.counting.electors import HERE, VOTES, Group
from govern.counting.motion_results import CollegeResult, CriterionResult, QuorumResult
from govern.counting.motion_sums import Roll
from govern.counting.numbers import readable, share_words
from govern.counting.phrases import amount, needed_share, noun_for, taking, unit
from govern.counting.rule import Criterion, Quorum, Rule
from govern.kernel.messages import Message
from govern.kernel.messages import gettext as _


def _answered(vote: str, number: Fraction) -> Message:
    """Word how many gave one answer to a motion, such as "17 for", for the explanation of its result."""
    figure = readable(number)
    return {
        "yes": _("%(number)s for", number=figure),
        "no": _("%(number)s against", number=figure),
        "abstain": _("%(number)s abstained", number=figure),
        "blank": _("%(number)s blank", number=figure),
        "invalid": _("%(number)s invalid", number=figure),
        HERE: _("%(number)s present without voting", number=figure),
    }[vote]


def not_yes(roll: Roll) -> Fraction:
    """Return how many entitled electors did not vote yes."""
    return roll.all.base("heads", "entitled") - roll.all.of("heads", "yes")


def roll(roll: Roll) -> list[str]:
    """Say who was entitled, who was recused and how they voted."""
    noun = noun_for(roll.kinds)
    entitled = phrases.many(roll.all.base("heads", "entitled"), noun)
    recused = phrases.many(roll.recused_heads, noun)
    if roll.weighted:
        entitled = _(
            "%(who)s with %(votes)s", who=entitled, votes=phrases.many(roll.all.base("weight", "entitled"), "votes")
        )
        recused = _("%(who)s with %(votes)s", who=recused, votes=phrases.many(roll.recused_weight, "votes"))
    sentences: list[str] = [_("Entitled to vote: %(who)s.", who=entitled)]
    if roll.recused_heads:
        sentences.append(_("May not vote because of a conflict of interest: %(who)s.", who=recused))
    sentences.append(_turnout(roll, "heads", noun))
    if roll.weighted:
        sentences.append(_turnout(roll, "weight", "votes"))
    return sentences


def _turnout(roll: Roll, count: Count, noun: str) -> str:
    """Say how many took part in a motion and how they voted, by heads or by weight; `noun` names what is counted."""
    figures = {vote: roll.all.of(count, vote) for vote in (*VOTES, HERE)}
    # For and against are always given, the other answers only if somebody chose them.
    answers = [_answered(vote, figure) for vote, figure in figures.items() if figure or vote in {"yes", "no"}]
    took_part = phrases.many(roll.all.took_part(count), noun)
    absent = readable(roll.all.of(count, None))
    return _("%(who)s took part: %(answers)s. %(absent)s did not.", who=took_part, answers=answers, absent=absent)


def silence(rule: Rule, silent: int, roll: Roll) -> list[str]:
    """Say how those who did not vote were counted, where the rule counts them at all."""
    who = phrases.many(silent, noun_for(roll.kinds))
    if rule.silence == "consent":
        return [_("By the rule, not voting counts as a vote for: %(who)s.", who=who)]
    if rule.silence == "none":
        return []
    return [_("By the rule, not voting counts as an abstention: %(who)s.", who=who)]


def quorum(results: Sequence[tuple[Quorum, QuorumResult]], roll: Roll) -> list[str]:
    """Say what each quorum needed and what took part."""
    if not results:
        return [_("There is no quorum.")]
    return [_quorum(asked, result, noun_for(roll.kinds)) for asked, result in results]


def _quorum(rule: Quorum, result: QuorumResult, noun: str) -> str:
    """Say what one quorum needed, how many took part and whether that is enough. `noun` is "members" or the like."""
    figures = {
        "needed": amount(result.needed, rule.comparison, whole=result.count == "heads"),
        "who": phrases.many(result.entitled, unit(result.count, noun), result.within),
        "took": readable(result.took_part),
        "verdict": _verdict(holds=result.holds),
    }
    return _("Quorum: %(needed)s of %(who)s must take part. %(took)s did. %(verdict)s", **figures)


def _verdict(*, holds: bool) -> Message:
    return _("Reached.") if holds else _("Not reached.")


def trimming(rule: Rule, most: Fraction | None, groups: Iterable[Group], roll: Roll) -> list[str]:
    """Say how many electors had their votes reduced to `most`, where the rule caps what one of them counts for."""
    if rule.weight_cap is None or most is None:
        return []
    above = sum(group.number for group in groups if group.weight > most and group.took_part and not group.recused)
    limit = {
        "share": share_words(rule.weight_cap),
        "votes": phrases.many(roll.all.took_part("weight"), "votes"),
        "most": readable(most),
        "who": phrases.many(above, noun_for(roll.kinds)),
    }
    return [
        _(
            "Nobody counts for more than %(share)s of the %(votes)s present, which is %(most)s. "
            "Reduced to that: %(who)s.",
            **limit,
        )
    ]


def criteria(rule: Rule, results: Sequence[CriterionResult], roll: Roll) -> list[str]:
    """Say what each criterion needed and what it got."""
    sentences: list[str] = []
    for criterion, result in zip(rule.criteria, results, strict=True):
        sentences.append(_criterion(criterion, result, roll))
        # With a blocking minority, a criterion by weight also holds if too few heads oppose, so that is said too.
        if rule.blocking_heads is not None and criterion.count == "weight" and result.base > 0:
            sentences.append(_blocking(rule.blocking_heads, not_yes(roll), noun_for(roll.kinds)))
    return sentences


def _criterion(criterion: Criterion, result: CriterionResult, roll: Roll) -> str:
    """Say what one majority of the rule needed, what the motion got, and whether that is enough."""
    # If somebody is in the room without voting, the base is worded as those "present".
    has_silent_present = roll.within(criterion.within).of("heads", HERE) > 0
    whole = phrases.many(result.base, unit(criterion.count, noun_for(roll.kinds)), criterion.within)
    figures = {
        "name": criterion.title,
        "base": taking(whole, criterion.count, criterion.base, room=has_silent_present),
        "got": _answered(criterion.of, result.value),
        "share": needed_share(criterion.threshold, criterion.comparison),
        "needed": amount(result.needed, criterion.comparison, whole=criterion.count == "heads"),
        "verdict": _verdict(holds=criterion.holds(result.value, result.base)),
    }
    # Where nobody is counted, a share of them would say nothing.
    if not result.base:
        return _("%(name)s: %(base)s. %(verdict)s", **figures)
    return _("%(name)s: %(got)s out of %(base)s. Needed: %(share)s, that is %(needed)s. %(verdict)s", **figures)


def _blocking(heads: int, against: Fraction, noun: str) -> str:
    """Say whether the blocking minority is reached: it takes `heads` who do not vote yes, and `against` did not.

    With fewer, a majority by weight counts as met even if it was missed. `noun` is "members" or the like.
    """
    figures = {"who": phrases.many(heads, noun), "number": readable(against)}
    if against < heads:
        return _(
            "To block it, %(who)s must not vote for it. %(number)s did not, so the condition counts as met.", **figures
        )
    return _("To block it, %(who)s must not vote for it. %(number)s did not, so it is blocked.", **figures)


def colleges(rule: Rule, results: Sequence[CollegeResult]) -> list[str]:
    """Say how each college voted and whether enough of them agree."""
    need = rule.colleges
    if need is None:
        return []
    sentences: list[str] = []
    for result in results:
        figures = {
            "college": result.college,
            "yes": readable(result.yes),
            "no": readable(result.no),
            "needed": amount(need.needed_of(result.base), need.comparison, whole=need.count == "heads"),
        }
        if result.holds:
            sentences.append(
                _("College %(college)s agrees: %(yes)s for, %(no)s against, %(needed)s needed.", **figures)
            )
        elif result.base:
            sentences.append(
                _("College %(college)s does not agree: %(yes)s for, %(no)s against, %(needed)s needed.", **figures)
            )
        else:
            sentences.append(_("College %(college)s does not agree: nobody voted.", **figures))
    agree = len([college for college in results if college.holds])
    sums = {
        "needed": need.needed,
        "agree": agree,
        "all": len(results),
        "verdict": _verdict(holds=agree >= need.needed),
    }
    return [*sentences, _("Colleges: %(needed)s of %(all)s must agree. %(agree)s do. %(verdict)s", **sums)]
