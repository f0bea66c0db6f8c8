"""The versions of by-laws: which are in force, which are drafted, and what they say."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from functools import lru_cache
from json import loads
from typing import Any, Protocol

from sqlalchemy import Select, select
from sqlalchemy.orm import joinedload

from govern.counting.rule import Rule, parse_rule
from govern.database import Folded, fetch
from govern.database.statements import build_once
from govern.extensions import db
from govern.kernel.codes import make_code
from govern.kernel.messages import gettext as _
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import in_cluster_language, uses
from govern.services.cluster.rules.settings import Extra
from govern.voting.bylaws.models import RuleDraft, RuleProfile
from govern.voting.bylaws.rules.choices import ProfileStatus
from govern.voting.bylaws.rules.sentences import Bylaw, sentences, sentences_alone
from govern.voting.bylaws.rules.terms import Terms, parse_terms

PURPOSE_BY_CODE = {"standard": "standard", "admission": "admission", "admission-appeal": "admission"}
"""Before 0.4.0 these codes alone said what a rule was for."""


class HasTerms(Protocol):
    """A rule profile, or a vote that froze one; ``terms``: the stored document."""

    terms: str


def get_profile(profile_id: int) -> RuleProfile:
    """The rule profile, or NotFoundError."""
    return fetch(RuleProfile, profile_id)


def find_profile_in_force(code: str, day: date) -> RuleProfile | None:
    """The version of the rule that is in force on ``day``; None before the first, and once the rule has ended."""
    return next((version for version in list_in_force(day) if version.code == code), None)


def find_latest_version(code: str, day: date) -> RuleProfile | None:
    """Return the last entered version that has begun by ``day``, even if the rule is no longer in force."""
    statement = (
        select(RuleProfile)
        .where(
            RuleProfile.code == code,
            RuleProfile.in_force_from <= day,
            RuleProfile.status == ProfileStatus.ADOPTED,
            ~RuleProfile.is_default,
        )
        .order_by(RuleProfile.in_force_from.desc(), RuleProfile.version.desc())
        .limit(1)
    )
    return db.session.scalar(statement)


def find_profile_for(purpose: str, day: date, *, body_id: int | None = None) -> RuleProfile | None:
    """The rule for motions in force on ``day`` whose terms name this purpose; None without one.

    ``body_id``: only rules by which that body decides.
    """
    return choose_for(purpose, [profile for profile in list_in_force(day) if body_id in {None, profile.body_id}])


def find_assembly_profile(purpose: str, day: date) -> RuleProfile | None:
    """The rule by which the assembly decides motions of this purpose on ``day``; None without one."""
    return choose_for(purpose, [profile for profile in list_in_force(day) if profile.body.kind is BodyKind.ASSEMBLY])


def choose_for(purpose: str, profiles: Sequence[RuleProfile]) -> RuleProfile | None:
    """Choose the rule for a purpose. Given "ordinary" and a body's rules in force, that is its ordinary rule."""
    fitting = [profile for profile in profiles if _is_for(profile, purpose)]
    if entered := [profile for profile in fitting if profile.replaces_default]:
        return max(entered, key=lambda version: version.id)
    # The order of earlier releases, so that an upgrade does not change which of their rules applies.
    return max(fitting, key=lambda version: (version.code.startswith(purpose), version.id), default=None)


def list_motion_rules(body_id: int, day: date, *, with_secret: bool = False) -> list[RuleProfile]:
    """Return by name the rules by which a body decides motions on ``day``: those with named ballots, or all."""
    rules = []
    for version in list_in_force(day):
        terms = terms_of(version)
        is_for_motions = terms.method == "motion" and terms.purpose != "election"
        if version.body_id == body_id and is_for_motions and (with_secret or terms.secrecy == "named"):
            rules.append(version)
    return rules


def _is_for(profile: RuleProfile, purpose: str) -> bool:
    terms = terms_of(profile)
    # An early rule that has its purpose only from its code may also be the one ordinary rule of its body.
    return purpose in {terms.purpose, purpose_of(profile)} and terms.method == "motion"


def purpose_of(profile: RuleProfile) -> str:
    """Return what the rule is used for."""
    terms = terms_of(profile)
    if terms.purpose == "ordinary" and not profile.replaces_default:
        return PURPOSE_BY_CODE.get(profile.code, terms.purpose)
    return terms.purpose


def find_newest_profile(code: str) -> RuleProfile | None:
    statement = select(RuleProfile).where(RuleProfile.code == code).order_by(RuleProfile.version.desc()).limit(1)
    return db.session.scalar(statement)


def make_rule_code(name: str) -> str:
    """Return a code for a new rule. It is never one of those that say by themselves what a rule is for."""
    taken = [*db.session.scalars(select(RuleProfile.code).distinct()), *PURPOSE_BY_CODE]
    return make_code(name, taken, longest=40).lower()


def rule_data(profile: RuleProfile) -> dict[str, Any]:
    found: dict[str, Any] = loads(profile.rule)
    return found


def list_profiles() -> Sequence[RuleProfile]:
    """Return every version of every rule with its body: by name, newest version first."""
    return db.session.scalars(_select_profiles()).all()


@build_once
def _select_profiles() -> Select[RuleProfile]:
    statement = select(RuleProfile).options(joinedload(RuleProfile.body))
    return statement.order_by(Folded(RuleProfile.shown_name), RuleProfile.code, RuleProfile.version.desc())


def list_in_force(day: date) -> list[RuleProfile]:
    """Return the version of each rule that is in force on ``day``, by name."""
    return filter_in_force(list_adopted(), day)


def list_adopted() -> list[RuleProfile]:
    return [version for version in list_profiles() if version.status is ProfileStatus.ADOPTED]


def filter_in_force(adopted: Sequence[RuleProfile], day: date) -> list[RuleProfile]:
    """Return those of the adopted versions that are in force on ``day``, in their order."""
    latest: dict[str, RuleProfile] = {}
    retired: dict[str, bool] = {}
    for version in sorted(adopted, key=lambda version: (version.in_force_from, version.version)):
        earlier = latest.get(version.code)
        # Statutes of 2019 must not lose to the default, which dates from the day of setting up.
        gives_way = version.is_default and earlier is not None and earlier.replaces_default
        if version.in_force_from <= day and not gives_way:
            retired[version.code] = version.retires
            if not version.retires:
                latest[version.code] = version
    standing = [version for version in latest.values() if not retired[version.code]]
    with_own_rule = {version.body_id for version in standing if version.replaces_default}
    in_force = {version for version in standing if not (version.is_default and version.body_id in with_own_rule)}
    # If the successor of a retired ordinary rule is annulled, the body must not be left without one.
    with_ordinary = {version.body_id for version in in_force if _is_for(version, "ordinary")}
    for version in latest.values():
        if version.body_id not in with_ordinary and _is_for(version, "ordinary"):
            in_force.add(version)
    return [version for version in adopted if version in in_force]


def find_displaced_rule(ordinary: RuleProfile, day: date) -> RuleProfile | None:
    """Return the rule that would be its body's ordinary one on ``day`` without this one, unless it was retired."""
    of_body = [version for version in list_adopted() if version.body_id == ordinary.body_id]
    left_out = {ordinary.code} | {version.code for version in of_body if version.retires}
    others = [version for version in of_body if version.code not in left_out]
    return choose_for("ordinary", filter_in_force(others, day))


def find_last_wording(code: str, day: date) -> RuleProfile | None:
    """Return the version in force on ``day`` or, if the rule has ended, the one that was in force last."""
    wordings = [version for version in list_adopted() if version.code == code and not version.retires]
    return next(iter(filter_in_force(wordings, day)), None)


def terms_of(stored: HasTerms) -> Terms:
    return _read_terms(stored.terms)


@lru_cache(maxsize=64)  # each ballot of a hall asks several times
def _read_terms(text: str) -> Terms:
    return parse_terms(loads(text))


@lru_cache(maxsize=64)
def read_rule(text: str) -> Rule:
    return parse_rule(loads(text))


def noun_of(kind: BodyKind) -> str:
    return "members" if kind == BodyKind.ASSEMBLY else "seats"


def bylaw_of(profile: RuleProfile) -> Bylaw:
    return Bylaw(
        rule=read_rule(profile.rule),
        terms=terms_of(profile),
        counting=profile.counting,
        body=profile.body.name,
        noun=noun_of(profile.body.kind),
        opening_days=profile.opening_days,
        review_days=profile.review_days,
        mandate_days=profile.mandate_days,
    )


def as_shown(bylaw: Bylaw) -> Bylaw:
    """Return the by-law for a page or certificate, which mentions no review in a cluster without departments."""
    if bylaw.review_days and not uses(Extra.MINISTRIES):
        return replace(bylaw, review_days=0)
    return bylaw


def find_draft(motion_id: int) -> RuleDraft | None:
    """The draft of the version of a rule that the motion would bring into force."""
    statement = select(RuleDraft).options(joinedload(RuleDraft.profile)).where(RuleDraft.motion_id == motion_id)
    return db.session.scalar(statement)


def text_of_version(profile: RuleProfile) -> str:
    """Write what a version says, in the cluster's language, with its first day as a fact."""
    begins = _("This rule is in force from %(day)s:", day=profile.in_force_from)
    if profile.retires:
        begins = _("From %(day)s:", day=profile.in_force_from)
    return f"{in_cluster_language(begins)}\n\n{sentences_of_version(profile)}"


def motion_for_version(profile: RuleProfile) -> str:
    """Write the words on which members vote. They stay true however late the vote is held."""
    begins = _(
        "This rule comes into force when it is adopted or on %(day)s, whichever is later:", day=profile.in_force_from
    )
    if profile.retires:
        begins = _("From the date of this decision or from %(day)s, whichever is later:", day=profile.in_force_from)
    return f"{in_cluster_language(begins)}\n\n{sentences_of_version(profile)}"


def retirement_words(profile: RuleProfile) -> str:
    return _("The rule “%(name)s” (%(body)s) is retired.", name=profile.name, body=profile.body.name)


def sentences_for_pages(profile: RuleProfile) -> list[str]:
    if profile.retires:
        return [retirement_words(profile)]
    return sentences_alone(as_shown(bylaw_of(profile)))


def sentences_of_version(profile: RuleProfile) -> str:
    if profile.retires:
        return in_cluster_language(retirement_words(profile))
    return "\n\n".join(map(in_cluster_language, sentences(bylaw_of(profile))))


def list_versions(code: str) -> Sequence[RuleProfile]:
    """Return every version of a rule with its body and its draft, newest first."""
    statement = select(RuleProfile).options(joinedload(RuleProfile.body), joinedload(RuleProfile.draft))
    statement = statement.where(RuleProfile.code == code).order_by(RuleProfile.version.desc())
    return db.session.scalars(statement.execution_options(populate_existing=True)).all()


def list_adopted_by(decision_number: str) -> Sequence[RuleProfile]:
    statement = (
        select(RuleProfile)
        .join(RuleDraft, RuleDraft.profile_id == RuleProfile.id)
        .where(RuleDraft.number == decision_number, RuleProfile.status == ProfileStatus.ADOPTED)
        .order_by(RuleProfile.id)
    )
    return db.session.scalars(statement).all()
