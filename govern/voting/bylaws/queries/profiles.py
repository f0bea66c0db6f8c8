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
from govern.kernel.messages import gettext as _
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import in_cluster_language, uses
from govern.services.cluster.rules.settings import Extra
from govern.voting.bylaws.models import RuleDraft, RuleProfile
from govern.voting.bylaws.rules.choices import ProfileStatus
from govern.voting.bylaws.rules.sentences import Bylaw, sentences
from govern.voting.bylaws.rules.terms import Terms, parse_terms


class HasTerms(Protocol):
    """A rule profile, or a vote that froze one; ``terms``: the stored document."""

    terms: str


def get_profile(profile_id: int) -> RuleProfile:
    """The rule profile, or NotFoundError."""
    return fetch(RuleProfile, profile_id)


def find_profile_in_force(code: str, day: date) -> RuleProfile | None:
    """The version of the rule that is in force on ``day``, or None before the first."""
    statement = (
        select(RuleProfile)
        .where(
            RuleProfile.code == code,
            RuleProfile.in_force_from <= day,
            RuleProfile.status == ProfileStatus.ADOPTED,
        )
        .order_by(RuleProfile.in_force_from.desc(), RuleProfile.version.desc())
        .limit(1)
    )
    return db.session.scalar(statement)


def find_profile_for(purpose: str, day: date, *, body_id: int | None = None) -> RuleProfile | None:
    """The rule for motions in force on ``day`` whose terms name this purpose; None without one.

    A rule whose code begins with the purpose ("ordinary-board") goes before others, then the one adopted last.
    ``body_id``: only rules by which that body decides.
    """
    return choose_for(purpose, [profile for profile in list_in_force(day) if body_id in {None, profile.body_id}])


def find_assembly_profile(purpose: str, day: date) -> RuleProfile | None:
    """The rule by which the assembly decides motions of this purpose on ``day``; None without one."""
    return choose_for(purpose, [profile for profile in list_in_force(day) if profile.body.kind is BodyKind.ASSEMBLY])


def choose_for(purpose: str, profiles: Sequence[RuleProfile]) -> RuleProfile | None:
    """Choose the rule for a purpose: one whose code begins with the purpose, then the one adopted last."""
    fitting = [profile for profile in profiles if _is_for(profile, purpose)]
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
    return terms.purpose == purpose and terms.method == "motion"


def find_newest_profile(code: str) -> RuleProfile | None:
    statement = select(RuleProfile).where(RuleProfile.code == code).order_by(RuleProfile.version.desc()).limit(1)
    return db.session.scalar(statement)


def rule_data(profile: RuleProfile) -> dict[str, Any]:
    found: dict[str, Any] = loads(profile.rule)
    return found


def list_profiles() -> Sequence[RuleProfile]:
    """Return every version of every rule with its body: by name, newest version first."""
    return db.session.scalars(_select_profiles()).all()


@build_once
def _select_profiles() -> Select[RuleProfile]:
    statement = select(RuleProfile).options(joinedload(RuleProfile.body))
    return statement.order_by(Folded(RuleProfile.name), RuleProfile.code, RuleProfile.version.desc())


def list_in_force(day: date) -> list[RuleProfile]:
    """Return the version of each rule that is in force on ``day``, by name."""
    begun = [
        version
        for version in list_profiles()
        if version.status is ProfileStatus.ADOPTED and version.in_force_from <= day
    ]
    latest = {
        version.code: version for version in sorted(begun, key=lambda version: (version.in_force_from, version.version))
    }
    return [version for version in begun if latest[version.code] is version]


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
    """Return the by-law for a page, which mentions no review in a cluster without departments. Records keep it."""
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
    return f"{in_cluster_language(begins)}\n\n{sentences_of_version(profile)}"


def motion_for_version(profile: RuleProfile) -> str:
    """Write the words on which members vote. They stay true however late the vote is held."""
    begins = _(
        "This rule is in force from its adoption or from %(day)s, whichever is later:", day=profile.in_force_from
    )
    return f"{in_cluster_language(begins)}\n\n{sentences_of_version(profile)}"


def sentences_of_version(profile: RuleProfile) -> str:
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
