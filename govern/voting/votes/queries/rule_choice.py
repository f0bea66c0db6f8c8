"""Under which rules a matter may be decided."""

from collections.abc import Collection, Sequence
from datetime import date

from sqlalchemy import exists, select

from govern.extensions import db
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import choose_for, find_profile_for, get_profile, list_in_force, purpose_of
from govern.voting.bylaws.queries.statutes import ADMISSION, are_statutes_confirmed
from govern.voting.bylaws.rules.purposes import find_named_purpose
from govern.voting.bylaws.rules.roll import BY_HEADS
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.calls import find_call
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import get_motion
from govern.voting.votes.rules.figures import BUDGET_LINE
from govern.voting.votes.rules.subjects import ACCOUNTS, TARIFF, SubjectDraft

PURPOSE_OF_SUBJECT = {"standard": "standard", BUDGET_LINE: "budget", "admission": "admission"}
OF_ANY_BODY = frozenset({"admission", "election"})
"""A rule for these binds only its own body: the assembly hears appeals, and a board elects its own officers."""
APPEAL = "admission-appeal"
"""The code of the voting rule for an appeal against a refusal."""
MOVABLE = {"standard": "standard", BUDGET_LINE: "budget", TARIFF: TARIFF}
"""The purposes, by the kind of their subject, whose prepared vote goes to the assembly only for want of a choice."""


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


def propose_rule(purpose: str, day: date, body_id: int | None = None) -> RuleProfile | None:
    """Return the rule that a form proposes: the body's own for this purpose, or else its ordinary one.

    Without ``body_id`` the assembly decides. None where the body has several rules for elections.
    """
    rules = list_in_force(day)
    if body_id is None:
        body_id = min((rule.body_id for rule in rules if rule.body.kind is BodyKind.ASSEMBLY), default=None)
    of_body = [rule for rule in rules if rule.body_id == body_id]
    meant = [rule for rule in of_body if purpose_of(rule) == purpose]
    if purpose == "election" and meant:
        return meant[0] if len(meant) == 1 else None
    return choose_for(purpose, of_body) or choose_for("ordinary", of_body)


def find_rule_for_matter(purpose: str, body: Body, rules: Sequence[RuleProfile]) -> RuleProfile | None:
    """Return the rule under which ``body`` decides a matter, or None if it may not. ``rules``: all that are in force.

    A matter for which no body has a rule of its own is ordinary business of the assembly or the board.
    """
    if purpose in {ADMISSION, APPEAL}:
        rule = find_admission_rule(purpose, rules)
        return rule if rule and rule.body_id == body.id else None
    of_body = [rule for rule in rules if rule.body_id == body.id]
    if own := choose_for("budget" if purpose == TARIFF else purpose, of_body):
        return own
    may_decide = {BodyKind.ASSEMBLY} if purpose == ACCOUNTS else {BodyKind.ASSEMBLY, BodyKind.BOARD}
    if body.kind not in may_decide or choose_for(purpose, rules):
        return None
    return choose_for("ordinary", of_body)


def get_rule_for_matter(purpose: str | None, body: Body, title: str) -> RuleProfile:
    """Return the same for today, or refuse. Without a ``purpose`` the matter stays with the body that has it."""
    rule = find_rule_for_matter(purpose, body, list_in_force(today_here())) if purpose else None
    if rule is None:
        raise RuleBrokenError(_("Under your voting rules, %(title)s must be adopted by a different body.", title=title))
    return rule


def find_admission_rule(code: str, rules: Sequence[RuleProfile]) -> RuleProfile | None:
    """Return the cluster's own rule for ``ADMISSION`` or ``APPEAL``, or else the ordinary one of the body that decides.

    Unless the statutes say otherwise, the board admits members and the assembly hears appeals.
    """
    if own := next((rule for rule in rules if rule.code == code), None):
        return own
    deciding_body = BodyKind.ASSEMBLY if code == APPEAL else BodyKind.BOARD
    of_body = [rule for rule in rules if rule.body.kind is deciding_body]
    if entered := choose_for("admission", of_body):
        return entered
    fitting = [rule for rule in of_body if rule.counting == BY_HEADS]
    return choose_for("ordinary", fitting) or min(fitting, key=lambda rule: rule.code, default=None)


def find_movable_purpose(vote: Vote) -> str | None:
    """Return the purpose of a prepared vote that another body may still take over, because nobody has had notice."""
    if keeps_its_rule(vote):
        return None
    return next((MOVABLE[each.kind] for each in subjects_of(vote.motion_id) if each.kind in MOVABLE), None)


def doubt_rule(title: str, chosen: RuleProfile, day: date) -> str:
    """Return a question if the title speaks of statutes or a budget, for which the body has another rule; else ""."""
    purpose = find_named_purpose(title)
    meant = find_profile_for(purpose, day, body_id=chosen.body_id) if purpose else None
    if meant is None or meant.code == chosen.code:
        return ""
    return _(
        "The rule “%(rule)s” seems to apply to this matter. Choose that rule, or select the button again to "
        "keep your current choice.",
        rule=meant.shown_name,
    )


def first_vote_lacks_statutes() -> bool:
    """Return whether no vote has been opened yet, and nobody has seen the rules by which it would be counted."""
    if are_statutes_confirmed():
        return False
    return not db.session.scalar(select(exists().where(Vote.opens_at.is_not(None), ~Vote.recorded)))
