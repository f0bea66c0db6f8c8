"""Under which rules a matter may be decided."""

from collections.abc import Collection, Sequence
from datetime import date

from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import get_profile, list_in_force, purpose_of
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.calls import find_call
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.subjects import SubjectDraft

PURPOSE_OF_SUBJECT = {"standard": "standard", BUDGET_LINE: "budget", "admission": "admission"}
OF_ANY_BODY = frozenset({"admission", "election"})
"""A rule for these binds only its own body: the assembly hears appeals, and a board elects its own officers."""


def purposes_of(vote: Vote, subjects: Sequence[SubjectDraft] | None = None) -> set[str]:
    """Return what the vote is about, as far as its subjects tell."""
    if subjects is None:
        subjects = subjects_of(vote.motion_id)
    kinds = {subject.kind for subject in subjects}
    purposes = {purpose for kind, purpose in PURPOSE_OF_SUBJECT.items() if kind in kinds}
    # An exclusion has its case as a subject of no special kind, and was prepared under the rule for sanctions.
    if kinds == {"other"} and purpose_of(get_profile(vote.profile_id)) == "sanction":
        purposes.add("sanction")
    return purposes


def list_rules_for(purposes: Collection[str], day: date) -> Sequence[RuleProfile]:
    """Return the rules in force for these purposes or, where there are none, all."""
    rules = list_in_force(day)
    meant = [rule for rule in rules if purpose_of(rule) in purposes]
    if meant and not OF_ANY_BODY.issuperset(purposes):
        return meant
    with_own_rule = {rule.body_id for rule in meant}
    return [rule for rule in rules if rule in meant or rule.body_id not in with_own_rule]


def keeps_its_rule(vote: Vote) -> bool:
    """Return whether voters were told under which rule they will vote: by a notice, or by an earlier call."""
    return vote.announced_at is not None or find_call(vote.id) is not None


def check_rule(vote: Vote, day: date, subjects: Sequence[SubjectDraft] | None = None) -> None:
    """Refuse to announce or open a vote under a rule that has ended, or that is not the one for its matter."""
    if vote.announced_at is not None:
        return
    try:
        check_rule_for(
            purposes_of(vote, subjects), get_profile(vote.profile_id), get_motion(vote.motion_id).shown_title, day
        )
    except RuleBrokenError:
        # Asked last, because it costs a query and seldom matters.
        if not keeps_its_rule(vote):
            raise


def check_rule_for(purposes: Collection[str], rule: RuleProfile, title: str, day: date) -> None:
    # Notice may be given under a rule that is still to begin.
    allowed = list_rules_for(purposes, max(day, rule.in_force_from))
    if rule.code not in {other.code for other in allowed}:
        of_body = [other for other in allowed if other.body_id == rule.body_id]
        raise RuleBrokenError(
            _(
                "The rule “%(rule)s” does not apply to “%(title)s”. Edit the vote and choose one of these: %(rules)s.",
                rule=rule.shown_name,
                title=title,
                rules=[other.name for other in of_body or allowed],
            )
        )
