"""Versions of by-laws: which are in force, drafted, next."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from json import loads
from typing import Any, Protocol

from sqlalchemy import Row, select

from govern.bodies.models import Body
from govern.bodies.queries import get_body_by_id
from govern.bodies.rules import BodyKind
from govern.bylaws.models import RuleDraft, RuleProfile
from govern.bylaws.rules import Bylaw, ProfileStatus, Terms, parse_terms, sentences
from govern.cluster.queries import as_stored
from govern.counting.rule import parse_rule
from govern.database import fetch
from govern.extensions import db
from govern.kernel.messages import gettext as _


class HasTerms(Protocol):
    """A rule profile, or a vote that froze one."""

    @property
    def terms(self) -> str:
        """The stored document."""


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
    found = [line.profile for line in in_force(list_profiles(), day).values()]
    fitting = [profile for profile in found if body_id in {None, profile.body_id} and _is_for(profile, purpose)]
    return max(fitting, key=lambda each: (each.code.startswith(purpose), each.id), default=None)


def list_motion_rules(body_id: int, day: date) -> list[RuleProfile]:
    """The rules by which a body decides motions on ``day`` with named ballots, by name."""
    found = [line.profile for line in in_force(list_profiles(), day).values()]
    return [each for each in found if each.body_id == body_id and _names_ballots(terms_of(each))]


def _names_ballots(terms: Terms) -> bool:
    return terms.method == "motion" and terms.purpose != "election" and terms.secrecy == "named"


def _is_for(profile: RuleProfile, purpose: str) -> bool:
    terms = terms_of(profile)
    return terms.purpose == purpose and terms.method == "motion"


def find_newest_profile(code: str) -> RuleProfile | None:
    """The highest version of a rule, or None when there is none."""
    statement = select(RuleProfile).where(RuleProfile.code == code).order_by(RuleProfile.version.desc()).limit(1)
    return db.session.scalar(statement)


def rule_data(profile: RuleProfile) -> dict[str, Any]:
    """The rule as the object of a motion file."""
    found: dict[str, Any] = loads(profile.rule)
    return found


@dataclass(frozen=True, slots=True)
class ProfileLine:
    """A version of a rule with the body that decides by it."""

    profile: RuleProfile
    body_name: str
    body_kind: BodyKind


def list_profiles() -> list[ProfileLine]:
    """Every version of every rule: by name, newest version first."""
    statement = (
        select(RuleProfile, Body.name, Body.kind)
        .join(Body, Body.id == RuleProfile.body_id)
        .order_by(RuleProfile.name, RuleProfile.code, RuleProfile.version.desc())
    )
    return [ProfileLine(*row) for row in db.session.execute(statement)]


def in_force(lines: Sequence[ProfileLine], day: date) -> dict[str, ProfileLine]:
    """The version of each rule, by its code, that is in force on ``day``, out of ``list_profiles``."""
    found: dict[str, ProfileLine] = {}
    for line in lines:
        profile, here = line.profile, found.get(line.profile.code)
        reached = (profile.in_force_from, profile.version)
        adopted = profile.status is ProfileStatus.ADOPTED
        if (
            adopted
            and profile.in_force_from <= day
            and (here is None or reached > (here.profile.in_force_from, here.profile.version))
        ):
            found[profile.code] = line
    return found


def terms_of(stored: HasTerms) -> Terms:
    """The terms of a profile, or those a vote froze at its opening."""
    return parse_terms(loads(stored.terms))


def noun_of(kind: BodyKind) -> str:
    """What the electors of a body are called."""
    return "members" if kind == BodyKind.ASSEMBLY else "seats"


def bylaw_of(profile: RuleProfile, body_name: str, body_kind: BodyKind) -> Bylaw:
    """A rule profile as the sentences read it."""
    return Bylaw(
        rule=parse_rule(loads(profile.rule)),
        terms=terms_of(profile),
        counting=profile.counting,
        body=body_name,
        noun=noun_of(body_kind),
        opening_days=profile.opening_days,
        review_days=profile.review_days,
        mandate_days=profile.mandate_days,
    )


def find_draft(motion_id: int) -> Row[RuleDraft, RuleProfile] | None:
    """The drafted version of a rule that the motion would bring into force."""
    statement = (
        select(RuleDraft, RuleProfile)
        .join(RuleProfile, RuleProfile.id == RuleDraft.profile_id)
        .where(RuleDraft.motion_id == motion_id)
    )
    return db.session.execute(statement).one_or_none()


def text_of_version(profile: RuleProfile) -> str:
    """Write what a version says, in the cluster's language: the words on which members vote."""
    body = get_body_by_id(profile.body_id)
    begins = _("This rule is in force from %(day)s:", day=profile.in_force_from)
    return "\n\n".join(map(as_stored, [begins, *sentences(bylaw_of(profile, body.name, body.kind))]))


def list_versions(code: str) -> Sequence[Row[*tuple[Any, ...]]]:
    """Every version of a rule, newest first: RuleProfile, name and kind of its body, its RuleDraft or None."""
    statement = (
        select(RuleProfile, Body.name, Body.kind, RuleDraft)
        .join(Body, Body.id == RuleProfile.body_id)
        .outerjoin(RuleDraft, RuleDraft.profile_id == RuleProfile.id)
        .where(RuleProfile.code == code)
        .order_by(RuleProfile.version.desc())
    )
    return db.session.execute(statement).all()


def list_adopted_by(decision_number: str) -> Sequence[RuleProfile]:
    """Versions of rules that a decision brought into force."""
    statement = (
        select(RuleProfile)
        .join(RuleDraft, RuleDraft.profile_id == RuleProfile.id)
        .where(RuleDraft.number == decision_number, RuleProfile.status == ProfileStatus.ADOPTED)
        .order_by(RuleProfile.id)
    )
    return db.session.scalars(statement).all()
