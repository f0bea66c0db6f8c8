"""Reads of by-laws, and of the roll they give."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from fractions import Fraction
from functools import lru_cache
from json import loads
from typing import Any, Protocol

from sqlalchemy import Select, select
from sqlalchemy.orm import joinedload

from govern.counting.errors import CountingError
from govern.counting.rule import Rule, parse_rule
from govern.database import Folded, fetch
from govern.extensions import db
from govern.finance.dues.queries.accounts import list_standing
from govern.finance.dues.queries.tariffs import category_cap, weights
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.pending import select_item
from govern.people.bodies.models import Body
from govern.people.bodies.queries import list_seat_lines
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_colleges, list_roll
from govern.services.cluster.queries import in_cluster_language, today_here, uses
from govern.services.cluster.rules import Extra
from govern.voting.bylaws.models import PaperVote, RuleDraft, RuleProfile
from govern.voting.bylaws.rules import roll as roll_rules
from govern.voting.bylaws.rules.roll import BY_WEIGHT, RollLine, check_alike, groups, member_line, restrict, seat_line
from govern.voting.bylaws.rules.sentences import Bylaw, sentences
from govern.voting.bylaws.rules.simulation import Simulation, category_shares, simulate, voices_of
from govern.voting.bylaws.rules.terms import ProfileStatus, Terms, may_confirm, parse_terms

# --- Versions of by-laws: which are in force, drafted, next.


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


def choose_for(purpose: str, profiles: Sequence[RuleProfile]) -> RuleProfile | None:
    fitting = [profile for profile in profiles if _is_for(profile, purpose)]
    return max(fitting, key=lambda each: (each.code.startswith(purpose), each.id), default=None)


def list_motion_rules(body_id: int, day: date) -> list[RuleProfile]:
    """The rules by which a body decides motions on ``day`` with named ballots, by name."""
    found = list_in_force(day)
    return [each for each in found if each.body_id == body_id and _names_ballots(terms_of(each))]


def _names_ballots(terms: Terms) -> bool:
    return terms.method == "motion" and terms.purpose != "election" and terms.secrecy == "named"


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
    statement = select(RuleProfile).options(joinedload(RuleProfile.body))
    return db.session.scalars(
        statement.order_by(Folded(RuleProfile.name), RuleProfile.code, RuleProfile.version.desc())
    ).all()


def list_in_force(day: date) -> list[RuleProfile]:
    """Return the version of each rule that is in force on ``day``, by name."""
    begun = [each for each in list_profiles() if each.status is ProfileStatus.ADOPTED and each.in_force_from <= day]
    latest = {each.code: each for each in sorted(begun, key=lambda each: (each.in_force_from, each.version))}
    return [each for each in begun if latest[each.code] is each]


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
    """The by-law for a page, which speaks of no review where no department reviews. Records keep all of it."""
    return bylaw if not bylaw.review_days or uses(Extra.MINISTRIES) else replace(bylaw, review_days=0)


def find_draft(motion_id: int) -> RuleDraft | None:
    """The draft of the version of a rule that the motion would bring into force."""
    statement = select(RuleDraft).options(joinedload(RuleDraft.profile)).where(RuleDraft.motion_id == motion_id)
    return db.session.scalar(statement)


def text_of_version(profile: RuleProfile) -> str:
    """Write what a version says, in the cluster's language: the words on which members vote."""
    begins = _("This rule is in force from %(day)s:", day=profile.in_force_from)
    return "\n\n".join(map(in_cluster_language, [begins, *sentences(bylaw_of(profile))]))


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


# --- Votes that were held on paper, and whether a change of a rule needs a vote at all.


def get_paper_vote(paper_vote_id: int) -> PaperVote:
    """Return it, or raise NotFoundError."""
    return fetch(PaperVote, paper_vote_id)


def lock_paper_vote(paper_vote_id: int) -> PaperVote:
    """Return it as it is now, kept from other writers until the commit."""
    return db.session.get_one(PaperVote, paper_vote_id, with_for_update=True, populate_existing=True)


def list_paper_votes() -> Sequence[PaperVote]:
    """Return those that wait or were confirmed, the newest first."""
    stands = PaperVote.settled_at.is_(None) | PaperVote.confirmed
    return db.session.scalars(select(PaperVote).where(stands).order_by(PaperVote.id.desc())).all()


def find_voted_rule(code: str, body_id: int, purpose: str) -> RuleProfile | None:
    """Return a version that a vote adopted and that this rule would replace, or None.

    Another rule of the same body for the same purpose replaces it too: votes would be prepared under the newer one.
    A rule for statutes says how all others are changed, so it touches each of them.
    """
    voted = select(RuleProfile).join(RuleDraft, RuleDraft.profile_id == RuleProfile.id)
    for profile in db.session.scalars(voted.where(RuleProfile.status == ProfileStatus.ADOPTED)):
        same_use = (terms_of(profile).purpose, profile.body_id) == (purpose, body_id)
        if profile.code == code or same_use or purpose == "statutes":
            return profile
    return None


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "paper_vote": one that waits for its second person."""
    if not may_confirm(actor):
        return None
    return select_item("paper_vote", PaperVote.id, PaperVote.title, PaperVote.entered_by).where(
        PaperVote.settled_at.is_(None), PaperVote.entered_by_id != actor.user_id
    )


# --- Who would stand on the roll of a body on a day.


def draw_up_roll(body: Body, counting: str, terms: Terms, day: date) -> list[RollLine]:
    """Members with standing and votes by code, or the seats of the body by position, as ``terms`` let them vote."""
    if body.kind is BodyKind.ASSEMBLY:
        roll = members_on(day, by_weight=counting == BY_WEIGHT)
    else:
        roll = seats_on(body.id, day)
    named = terms.electorate.startswith("class:")
    classes = {member.code: member.rights.name for member in list_roll(day)} if named else {}
    return restrict(roll, terms.electorate, classes)


def members_on(day: date, *, by_weight: bool) -> list[RollLine]:
    """The members by code with the standing and the votes of ``day``."""
    standing = list_standing(day)
    votes = weights(day.year) if by_weight else {}
    return [
        member_line(member, standing[member.id], votes.get(member.id, 0) if by_weight else 1)
        for member in list_roll(day)
    ]


def seats_on(body_id: int, day: date) -> list[RollLine]:
    """The seats of a body by position, with who holds them on ``day``."""
    colleges = {college.id: college.code for college in list_colleges()}
    return [
        seat_line(
            line.seat.id,
            line.label,
            college=colleges.get(line.seat.college_id or 0),
            member_id=line.member_id,
            votes=line.seat.votes,
            held=bool(line.holders),
            is_chair=line.seat.is_chair,
        )
        for line in list_seat_lines(body_id, day)
    ]


# --- A by-law tried on the roll of today.

MOST_SIMULATED = 2000
"""On a longer roll the exact search would take longer than anybody waits while typing."""


def simulate_today(body: Body, rule: Rule, counting: str, terms: Terms) -> Simulation | None:
    """What the rule takes on the roll of today; None on a roll too long to try."""
    voices = voices_of(groups(draw_up_roll(body, counting, terms, today_here())))
    if len(voices) > MOST_SIMULATED:
        return None
    if terms.method != "motion":
        rule = replace(rule, criteria=())  # they are for motions; an election has the quorum alone
    return simulate(rule, voices, noun=noun_of(body.kind), limit=_limit(counting))


def check_shares(body: Body, rule: dict[str, Any], counting: str, terms: Terms) -> None:
    """RuleBrokenError when no vote could open under this rule today.

    Because a category, or a member, would hold more than its limit, or secret ballots would not
    count alike.
    """
    try:
        parsed = parse_rule(rule)
    except CountingError:
        return  # said in full where the rule is stored
    roll = draw_up_roll(body, counting, terms, today_here())
    if terms.secrecy == "secret":
        # What else must be alike matters to motions alone, and an election may be held under this rule too.
        check_alike(roll, parsed, between_options=True)
    shares = category_shares(voices_of(groups(roll)), parsed.category_cap, _limit(counting))
    over = [share for share in shares if share.over]
    if over:
        raise RuleBrokenError(_("No vote could open by this rule today."), *(share.sentence for share in over))
    roll_rules.check_member_cap(roll, terms)


def _limit(counting: str) -> Fraction | None:
    return category_cap(today_here().year) if counting == BY_WEIGHT else None
