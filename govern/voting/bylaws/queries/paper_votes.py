"""Votes that were held on paper, and whether a change of a rule needs a vote at all."""

from collections.abc import Iterator, Sequence
from datetime import date

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.accounts.queries.invited import list_invited_voters
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import PaperVote, RuleDraft, RuleProfile
from govern.voting.bylaws.queries.profiles import find_profile_in_force, purpose_of, terms_of
from govern.voting.bylaws.rules.choices import OF_WHOLE_CLUSTER, ProfileStatus


def get_paper_vote(paper_vote_id: int) -> PaperVote:
    """Return it, or raise NotFoundError."""
    return fetch(PaperVote, paper_vote_id)


def lock_paper_vote(paper_vote_id: int) -> PaperVote:
    """Return it as it is now, kept from other writers until the commit."""
    return db.session.get_one(PaperVote, paper_vote_id, with_for_update=True, populate_existing=True)


def list_paper_votes() -> Sequence[PaperVote]:
    """Return those without a place in the register that wait or were confirmed, the newest first."""
    stands = PaperVote.settled_at.is_(None) | PaperVote.confirmed
    unnumbered = PaperVote.profile_id.is_not(None) | PaperVote.tariff_draft_id.is_not(None)
    return db.session.scalars(select(PaperVote).where(stands, unnumbered).order_by(PaperVote.id.desc())).all()


def find_voted_rule(code: str, body_id: int, purpose: str) -> RuleProfile | None:
    """Return a version that a vote adopted and that this rule would replace, or None."""
    return next(list_voted_rules(code, body_id, purpose), None)


def list_voted_rules(code: str, body_id: int, purpose: str) -> Iterator[RuleProfile]:
    """Yield the versions that a vote adopted, and from which this rule would take any matter."""
    current = find_profile_in_force(code, today_here())
    has_purpose = current is not None and current.body_id == body_id and purpose_of(current) == purpose
    # A rule for other matters can be chosen for any vote, so it has no matter of its own.
    keeps_own_matter = has_purpose and purpose != "other"
    voted = select(RuleProfile).join(RuleDraft, RuleDraft.profile_id == RuleProfile.id)
    for profile in db.session.scalars(voted.where(RuleProfile.status == ProfileStatus.ADOPTED)):
        # A rule for statutes says how all others are changed, so it touches each of them.
        if profile.code == code or purpose == "statutes":
            yield profile
        elif _has_same_purpose(profile, body_id, purpose):
            yield profile
        elif not keeps_own_matter and _covers_as_ordinary(profile, body_id, purpose):
            yield profile


def _has_same_purpose(profile: RuleProfile, body_id: int, purpose: str) -> bool:
    is_rival = profile.body_id == body_id or purpose in OF_WHOLE_CLUSTER
    return is_rival and purpose in {terms_of(profile).purpose, purpose_of(profile)}


def _covers_as_ordinary(profile: RuleProfile, body_id: int, purpose: str) -> bool:
    """Return whether it is an ordinary rule that decides these matters for as long as they have none of their own."""
    if not terms_of(profile).is_ordinary:
        return False
    if profile.body_id == body_id:
        return True
    return profile.body.kind is BodyKind.ASSEMBLY and purpose in OF_WHOLE_CLUSTER


def list_unreached_members(day: date) -> list[str]:
    """Name the members that nobody can be emailed for about a vote: they have no delegate, not even an invited one."""
    members = list_roll(day)
    ids = [member.id for member in members]
    reached = {appointment.member_id for appointment, _user in list_voting_appointments(ids, [], day)}
    reached |= {appointment.member_id for appointment, _user in list_invited_voters(ids, [], day)}
    return [member.name for member in members if member.id not in reached]
