"""The rule and the terms of a vote outside a meeting, derived from those for meetings. Pure.

The result is an ordinary rule, so the count knows nothing of meetings. It leaves the recused out of "everybody".
"""

from dataclasses import replace
from fractions import Fraction

from govern.counting.rule import Criterion, Quorum, Rule
from govern.kernel.messages import gettext as _
from govern.voting.bylaws.rules.choices import STRICTER, OutsideMeeting
from govern.voting.bylaws.rules.terms import Terms

EVERYBODY_VOTES = Quorum(share=Fraction(1))
EVERYBODY_AGREES = Criterion(_("Unanimity"), "heads", "entitled", Fraction(1), "at_least")
MAJORITY_OF_ALL = Criterion(_("Majority of all"), "heads", "entitled", Fraction(1, 2), "more_than")


def footing_of(terms: Terms, *, in_meeting: bool) -> OutsideMeeting:
    """Return what holds for one vote: the rule as it stands ("same"), a stricter one, or that it is advice."""
    if not terms.binding:
        return "advice"
    return "same" if in_meeting else terms.outside_meeting


def terms_outside(terms: Terms, rule: Rule, *, asks_motion: bool) -> Terms:
    """Return the terms that a vote outside a meeting freezes."""
    if terms.outside_meeting == "same":
        return terms
    if terms.outside_meeting == "advice" or not asks_motion:
        # A choice between options has no stricter count, and must be no way around one.
        return replace(terms, outside_meeting="advice", binding=False)
    if terms.second_call is None:
        return terms
    second_call = replace(terms.second_call, quorum=rule_outside(rule, terms).quorum)
    return replace(terms, second_call=second_call)


def rule_outside(rule: Rule, terms: Terms) -> Rule:
    """Return the rule of a vote outside a meeting. It adopts nothing that ``rule`` would not."""
    if terms.outside_meeting not in STRICTER:
        return rule
    if terms.outside_meeting == "majority_of_all":
        return _with_majority_of_all(rule)

    # Full turnout meets every share, but it may still be fewer than a fixed number.
    by_number = [quorum for quorum in rule.quorum if quorum.number is not None]
    rule = replace(rule, quorum=(EVERYBODY_VOTES, *by_number), silence="none")
    if terms.outside_meeting == "all_vote":
        return rule

    # Unanimity keeps that quorum, so that a missing ballot decides nothing and refuses no applicant.
    of_colleges = [criterion for criterion in rule.criteria if criterion.within]
    return replace(rule, criteria=(EVERYBODY_AGREES, *of_colleges), tie="rejected", blocking_heads=None)


def _with_majority_of_all(rule: Rule) -> Rule:
    first = rule.criteria[0]
    criteria = [replace(MAJORITY_OF_ALL, count=first.count)]
    is_implied = rule.can_tie and first.within is None
    if not is_implied:
        criteria += rule.criteria
    if rule.silence == "consent":
        rule = replace(rule, silence="none")
    if first.count == "weight":
        # Too small a blocking minority would excuse the new condition too.
        rule = replace(rule, blocking_heads=None)
    return replace(rule, criteria=tuple(criteria), tie="rejected")
