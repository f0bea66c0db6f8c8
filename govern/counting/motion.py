"""The count of a motion: criteria, quorum, colleges, recusal, category cap and ties, exact and explained.

The rules are those of method `motion` of the public command. A recused elector is in no numerator, no base and no
quorum; an invalid vote counts for the quorum and in the base `entitled` only; a criterion with base 0 does not hold.
"""

from collections.abc import Callable, Iterable
from dataclasses import replace
from fractions import Fraction

from govern.counting import motion_words
from govern.counting.electors import Elector, Group, Vote, groups_of
from govern.counting.errors import CountingError, Fault
from govern.counting.motion_results import CollegeResult, CriterionResult, MotionResult, Outcome, QuorumResult
from govern.counting.motion_sums import Roll
from govern.counting.numbers import readable, share_words
from govern.counting.parameters import COLLEGE, EACH_COLLEGE
from govern.counting.rule import Criterion, Quorum, Rule, compare
from govern.counting.versions import FIRST, NOW
from govern.kernel.messages import gettext as _

ADOPTED = _("Outcome: adopted.")
REJECTED = _("Outcome: rejected.")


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
    result, _explain = _count(rule, list(groups), NOW)
    return result.outcome == "adopted"


def _count(rule: Rule, groups: list[Group], version: int) -> tuple[MotionResult, Callable[[], list[str]]]:
    """Count a motion under its rule, from groups of like electors. `version` is that of the counting rules.

    Return the result without its explanation, and a function that writes the sentences. They are slow, and callers that
    try many ways to vote need none.
    """
    # In a written procedure the rule may count those who did not vote as abstaining or consenting.
    with_silence = heard(rule, groups)
    roll = Roll(with_silence)
    _check_cap(rule, roll)
    # The quorum is measured on the full weights; only the majorities are counted with the capped ones.
    quorums = []
    for asked in rule.quorum:
        quorums += [(asked, figures) for figures in _quorums(asked, roll)]
    quorum = tuple(figures for _asked, figures in quorums)
    weight_cap = most_weight(rule, roll)
    counted = roll
    if weight_cap is not None:
        counted = Roll(trimmed(with_silence, weight_cap))
    criteria = tuple(_criterion(rule, criterion, counted) for criterion in rule.criteria)
    colleges = _colleges(rule, counted)
    tie = None
    if _is_tie(rule, criteria, version):
        tie = _tie(rule, roll, version)
    outcome, closing_sentences = _outcome(rule, criteria, quorum, colleges, tie)

    def explain() -> list[str]:
        silent = sum(group.number for group in groups if group.vote is None and not group.recused)
        return [
            *motion_words.roll(roll),
            *motion_words.silence(rule, silent, roll),
            *motion_words.quorum(quorums, roll),
            *motion_words.trimming(rule, weight_cap, with_silence, roll),
            *motion_words.criteria(rule, criteria, roll),
            *motion_words.colleges(rule, colleges),
            *closing_sentences,
        ]

    result = MotionResult(
        outcome=outcome, criteria=criteria, quorum=quorum, colleges=colleges, steps=(), version=version
    )
    return result, explain


def heard(rule: Rule, groups: Iterable[Group]) -> list[Group]:
    """Return the groups with those who did not vote counted as the rule says: as abstaining, consenting, or absent."""
    counted_as: dict[str, Vote] = {"abstention": "abstain", "consent": "yes"}
    silent_vote = counted_as.get(rule.silence)
    counted = []
    for group in groups:
        # Recused electors could not vote, so their silence means nothing.
        if silent_vote and group.vote is None and not group.recused:
            counted.append(group._replace(vote=silent_vote))
        else:
            counted.append(group)
    return counted


def most_weight(rule: Rule, roll: Roll) -> Fraction | None:
    """Return for how many votes an elector counts at most; None where nothing is trimmed, or nobody is present."""
    if rule.weight_cap is None:
        return None
    return rule.weight_cap * roll.all.took_part("weight") or None


def trimmed(groups: Iterable[Group], most: Fraction) -> list[Group]:
    """Return the groups with no elector of more than `most` votes."""
    return [group._replace(weight=min(Fraction(group.weight), most)) for group in groups]


def _check_cap(rule: Rule, roll: Roll) -> None:
    """Raise `CountingError` if a category of members has a larger share of all votes than the rule allows."""
    if rule.category_cap is None:
        return
    # The share is one of the weights of all who may vote, in all colleges together.
    entitled = roll.all.base("weight", "entitled")
    most = rule.category_cap * entitled
    faults = [
        Fault(
            # The file is not known here; the command adds it.
            "",
            f"category {category}",
            f"has {readable(weight)} of the {readable(entitled)} votes, more than "
            f"{share_words(rule.category_cap)} ({readable(most)}), so the vote could not open",
            "Change the weights or the limit as the statutes require, then hold the vote again.",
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
    """Measure one quorum of a rule, by heads or by weight: `within` one college ("college:I"), or None for all."""
    sums = roll.within(within)
    took_part = sums.took_part(quorum.count)
    entitled = sums.base(quorum.count, "entitled")
    needed = quorum.needed(entitled)
    return QuorumResult(
        count=quorum.count,
        within=within,
        took_part=took_part,
        entitled=entitled,
        needed=needed,
        holds=compare(took_part, quorum.comparison, needed),
        strict=quorum.comparison == "more_than",
    )


def _criterion(rule: Rule, criterion: Criterion, roll: Roll) -> CriterionResult:
    """Measure one criterion. It also holds where it is missed by weight and too few heads oppose to block it."""
    sums = roll.within(criterion.within)
    count = criterion.count
    base = sums.base(count, criterion.base)
    value = sums.of(count, criterion.of)
    # With a blocking minority in the rule, a few large members cannot block a motion by their weight alone.
    holds = criterion.holds(value, base) or (base > 0 and _unblocked(rule, criterion, roll))
    return CriterionResult(
        name=criterion.name,
        yes=sums.of(count, "yes"),
        no=sums.of(count, "no"),
        abstain=sums.of(count, "abstain"),
        base=base,
        value=value,
        needed=criterion.needed_of(base),
        holds=holds,
    )


def _unblocked(rule: Rule, criterion: Criterion, roll: Roll) -> bool:
    if rule.blocking_heads is None or criterion.count != "weight":
        return False
    return motion_words.not_yes(roll) < rule.blocking_heads


def _colleges(rule: Rule, roll: Roll) -> tuple[CollegeResult, ...]:
    """Return how each college voted and whether it reached its own majority; nothing if the rule has no colleges."""
    need = rule.colleges
    if need is None:
        return ()
    found = []
    for name, sums in roll.colleges.items():
        yes = sums.of(need.count, "yes")
        no = sums.of(need.count, "no")
        base = sums.base(need.count, need.base)
        found.append(CollegeResult(name, yes, no, base, need.holds(yes, base)))
    return tuple(found)


def _outcome(
    rule: Rule,
    criteria: tuple[CriterionResult, ...],
    quorums: tuple[QuorumResult, ...],
    colleges: tuple[CollegeResult, ...],
    tie: tuple[Outcome, list[str]] | None,
) -> tuple[Outcome, list[str]]:
    """Decide a motion from its measured quorums, criteria and colleges; return the outcome and the closing sentences.

    `tie` is what the rule makes of the tie, or None if there is none.
    """
    if not all(quorum.holds for quorum in quorums):
        return "no_quorum", [_("Outcome: no quorum, nothing is decided.")]
    agreeing = [college for college in colleges if college.holds]
    enough_colleges = rule.colleges is None or len(agreeing) >= rule.colleges.needed
    if tie is not None:
        tie_outcome, _sentences = tie
        # A casting vote breaks a tie, but cannot make up for colleges that did not agree.
        if enough_colleges or tie_outcome == "rejected":
            return tie
    if enough_colleges and all(criterion.holds for criterion in criteria):
        return "adopted", [ADOPTED]
    return "rejected", [REJECTED]


def _is_tie(rule: Rule, criteria: tuple[CriterionResult, ...], version: int) -> bool:
    """Return whether as many said yes as no, where more than half of them would have been needed."""
    if version == FIRST:
        # Decisions of the first version of the count must come out as they were declared.
        return _reached_exactly(rule, criteria)
    if not rule.can_tie:
        return False
    majority = criteria[0]
    return not majority.holds and majority.yes == majority.no > 0


def _reached_exactly(rule: Rule, criteria: tuple[CriterionResult, ...]) -> bool:
    """Return what the first count took for a tie: any threshold that was reached and not passed."""
    if len(criteria) != 1 or rule.criteria[0].comparison != "more_than" or criteria[0].holds:
        return False
    return criteria[0].base > 0 and criteria[0].value == criteria[0].needed


def _tie(rule: Rule, roll: Roll, version: int) -> tuple[Outcome, list[str]]:
    """Return the outcome of a tied motion and its sentences: rejected, unless the rule lets a casting vote decide."""
    if rule.tie == "rejected":
        return "rejected", [_("This is a tie, and by the rule a tie rejects the motion."), REJECTED]
    if roll.casting == "yes":
        return "adopted", [_("This is a tie. The casting vote is for the motion."), ADOPTED]
    if roll.casting == "no":
        return "rejected", [_("This is a tie. The casting vote is against the motion."), REJECTED]
    unused = _("This is a tie, and the casting vote was not used.")
    # The first version of the rules stored "tied" here, and its decisions must recount as they were declared.
    if version == FIRST:
        return "tied", [unused, REJECTED]
    return "rejected", [unused, REJECTED]
