"""Store versions of by-laws: adopted on paper, or drafted and brought into force by the decision on a motion."""

from dataclasses import dataclass
from datetime import date
from typing import Any

from govern.counting.errors import CountingError
from govern.counting.rule import parse_rule
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.canonical import canonical_text
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.models import Body
from govern.people.bodies.rules import BodyKind
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.models import RuleDraft, RuleProfile
from govern.voting.bylaws.queries.paper_votes import find_voted_rule
from govern.voting.bylaws.queries.profiles import (
    find_displaced_rule,
    find_draft,
    find_newest_profile,
    find_profile_for,
    find_profile_in_force,
    list_adopted_by,
    list_profiles,
    purpose_of,
    rule_data,
    terms_of,
)
from govern.voting.bylaws.queries.roll import check_shares
from govern.voting.bylaws.rules.choices import WITH_SEVERAL_RULES, ProfileStatus
from govern.voting.bylaws.rules.patterns import NAMED, ORDINARY
from govern.voting.bylaws.rules.roll import BY_HEADS, BY_WEIGHT
from govern.voting.bylaws.rules.terms import Terms, check_body, check_method, check_terms


@dataclass(frozen=True, slots=True)
class ProfileDraft:
    """A version of a rule as it is entered. ``rule``: the ``rule`` object of a motion file. Days are calendar days."""

    code: str
    name: str
    body: Body
    rule: dict[str, Any]
    counting: str
    opening_days: int
    review_days: int
    source: str
    in_force_from: date
    mandate_days: int = 0
    terms: Terms = Terms()  # noqa: RUF009 - frozen
    is_default: bool = False
    replaces_default: bool = False
    retires: bool = False
    corrected_name: str | None = None


def copy_version(profile: RuleProfile) -> ProfileDraft:
    return ProfileDraft(
        code=profile.code,
        name=profile.name,
        corrected_name=profile.corrected_name,
        body=profile.body,
        rule=rule_data(profile),
        counting=profile.counting,
        opening_days=profile.opening_days,
        review_days=profile.review_days,
        source=profile.source,
        in_force_from=profile.in_force_from,
        mandate_days=profile.mandate_days,
        terms=terms_of(profile),
        replaces_default=profile.replaces_default,
        retires=profile.retires,
    )


def store_version(actor: Actor, draft: ProfileDraft, status: ProfileStatus = ProfileStatus.ADOPTED) -> RuleProfile:
    """The next version of a rule; InputError with every fault when it cannot be counted by."""
    try:
        parsed = parse_rule(draft.rule)
    except CountingError as refused:
        raise InputError([str(fault) for fault in refused.faults]) from refused
    if draft.counting not in {BY_HEADS, BY_WEIGHT}:
        raise InputError(
            _(
                "“%(given)s” is not a valid way to count votes. Votes must be counted per voter or by weight.",
                given=draft.counting,
            )
        )
    check_terms(draft.terms)
    check_method(draft.terms)
    check_body(parsed, draft.terms, by_seats=draft.body.kind is not BodyKind.ASSEMBLY)
    newest = find_newest_profile(draft.code)
    version = newest.version + 1 if newest else 1
    profile = RuleProfile(
        code=draft.code,
        version=version,
        name=draft.name.strip(),
        corrected_name=draft.corrected_name,
        source=draft.source.strip(),
        rule=canonical_text(parsed.to_dict()),
        counting=draft.counting,
        body_id=draft.body.id,
        opening_days=draft.opening_days,
        review_days=draft.review_days,
        mandate_days=draft.mandate_days,
        in_force_from=draft.in_force_from,
        terms="{}" if draft.terms == Terms() else canonical_text(draft.terms.to_dict()),
        status=status,
        is_default=draft.is_default,
        replaces_default=draft.replaces_default,
        retires=draft.retires,
    )
    db.session.add(profile)
    db.session.flush()
    after = {"code": draft.code, "version": version, "rule": profile.rule, "terms": profile.terms}
    after |= {"from": draft.in_force_from, "source": profile.source}
    if draft.retires:
        after["retires"] = True
    action = "rule.adopted" if status is ProfileStatus.ADOPTED else "rule.drafted"
    record(actor, action, "rule_profile", profile.id, after=after)
    return profile


def adopt_on_paper(actor: Actor, draft: ProfileDraft) -> RuleProfile:
    """Record a version that was adopted elsewhere; the source says where. Votes already open keep what they froze.

    InputError without a source; RuleBrokenError while a category of the present roll is above its limit, and where
    it would replace what a vote adopted (actions.paper_votes).
    """
    if voted := find_voted_rule(draft.code, draft.body.id, draft.terms.purpose):
        raise RuleBrokenError(
            _("The rule %(name)s was adopted by a vote. Only another vote can replace it.", name=voted.shown_name)
        )
    if not draft.source.strip():
        raise InputError(_("Enter the document and article that this rule comes from."))
    _check_draft(draft)
    return store_version(actor, draft)


def _check_draft(draft: ProfileDraft) -> None:
    """Refuse a version that today's roll would break, that displaces another rule, or that leaves a body none."""
    day = max(draft.in_force_from, today_here())
    current = find_profile_in_force(draft.code, day)
    if not draft.retires:
        check_shares(draft.body, draft.rule, draft.counting, draft.terms)
        _check_purpose_is_free(draft, current, day)
    if current is not None:
        _check_ordinary_rule_stays(draft, current, day)


def _check_purpose_is_free(draft: ProfileDraft, current: RuleProfile | None, day: date) -> None:
    """Refuse a version that Govern would choose in the place of another rule. ``current``: the one that it renews."""
    purpose = draft.terms.purpose
    if purpose in WITH_SEVERAL_RULES or draft.terms.method != "motion":
        return
    # Every rule is changed under the one rule for statutes, whichever body has it.
    body_id = None if purpose == "statutes" else draft.body.id
    holder = find_profile_for(purpose, day, body_id=body_id)
    if holder is None or holder.code == draft.code:
        return
    # Earlier releases let two rules have one purpose, and each can still be renewed.
    keeps_purpose = current is not None and current.body_id == draft.body.id and purpose_of(current) == purpose
    if keeps_purpose and (purpose != "ordinary" or holder.is_default):
        return
    raise RuleBrokenError(
        _(
            "“%(name)s” is already the rule for this purpose. To replace it, select “New version” on that rule. "
            "To keep both rules, set this one to be used for “Other matters”.",
            name=holder.shown_name,
        )
    )


def _check_ordinary_rule_stays(draft: ProfileDraft, current: RuleProfile, day: date) -> None:
    if current is not find_profile_for("ordinary", day, body_id=current.body_id):
        return
    if not draft.retires and draft.body.id == current.body_id and draft.terms.is_ordinary:
        return
    # A special majority that took the place of the ordinary rule, as earlier releases allowed, can give it back.
    if not draft.retires and find_displaced_rule(current, day) is not None:
        return
    raise RuleBrokenError(
        _(
            "%(body)s needs this rule for its ordinary decisions. "
            "You can edit the rule, but you cannot retire it or assign it to another body or purpose.",
            body=current.body.name,
        )
    )


def keep_rules(actor: Actor, body: Body) -> None:
    """Note that the rules which a body got under an earlier release are meant as they are."""
    for profile in list_profiles():
        if profile.body_id == body.id:
            profile.needs_check = False
    record(actor, "rule.checked", "body", body.id)


def adopt_ordinary(actor: Actor, body: Body) -> RuleProfile:
    """The rule for ordinary decisions that a new body begins with, until its own is entered."""
    code = f"ordinary-{body.code.lower()}"
    draft = ProfileDraft(
        code=code,
        name=in_cluster_language(_("Ordinary decisions: %(body)s", body=body.name)),
        body=body,
        rule=dict(ORDINARY),
        counting=BY_HEADS,
        opening_days=14,
        review_days=15,
        source=in_cluster_language(_("Default rule")),
        in_force_from=today_here(),
        terms=NAMED,
        is_default=True,
    )
    return store_version(actor, draft)


def draft_version(actor: Actor, draft: ProfileDraft) -> RuleProfile:
    """Store a version that is not in force yet; RuleBrokenError as ``adopt_on_paper``."""
    _check_draft(draft)
    return store_version(actor, draft, ProfileStatus.DRAFT)


def carry_version(profile: RuleProfile, motion_id: int) -> None:
    """Let a drafted version come into force when the motion is adopted."""
    db.session.add(RuleDraft(profile_id=profile.id, motion_id=motion_id, drafted_at=clock.now()))
    db.session.flush()


def settle_draft(motion_id: int, number: str, *, adopted_on: date | None) -> None:
    """Bring the version that the motion carries into force by the decision ``number``, or drop it.

    It comes into force on its planned day, or on ``adopted_on`` if that is later: never backwards. None: the motion
    was not adopted.
    """
    draft = find_draft(motion_id)
    if draft is None:
        return
    profile = draft.profile
    if adopted_on is None:
        profile.status = ProfileStatus.DROPPED
        record(SYSTEM, "rule.dropped", "rule_profile", profile.id, after={"number": number})
    else:
        profile.in_force_from = max(profile.in_force_from, adopted_on)
        profile.status = ProfileStatus.ADOPTED
        draft.number = number
        after = {"number": number, "from": profile.in_force_from}
        record(SYSTEM, "rule.in_force", "rule_profile", profile.id, after=after)
    db.session.flush()


def hand_on_draft(motion_id: int, further_id: int) -> None:
    """Let the version that the motion carries wait for the motion that takes up its words again."""
    if draft := find_draft(motion_id):
        draft.motion_id = further_id
        db.session.flush()


def renew_draft(actor: Actor, motion_id: int, further_id: int) -> None:
    """Draft the version that a failed motion carried once more, for the motion ``further_id`` that repeats it."""
    draft = find_draft(motion_id)
    if draft is None or draft.profile.status is ProfileStatus.ADOPTED:
        return
    profile = draft.profile
    profile.status = ProfileStatus.DROPPED
    carry_version(draft_version(actor, copy_version(profile)), further_id)


def drop_adopted_by(number: str) -> list[str]:
    """Take out of force what the annulled decision ``number`` brought into force; says so, a line for each."""
    effects: list[str] = []
    for profile in list_adopted_by(number):
        profile.status = ProfileStatus.DROPPED
        effects.append(
            _(
                "Version %(number)s of the rule %(name)s is no longer in force. Votes that are already open are not "
                "affected.",
                number=profile.version,
                name=profile.shown_name,
            )
        )
    return effects
