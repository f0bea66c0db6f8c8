"""Votes that were held on paper, and whether a change of a rule needs a vote at all."""

from collections.abc import Iterator, Sequence
from datetime import date

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.people.accounts.queries.acting import list_voting_appointments
from govern.people.accounts.queries.invited import list_invited_voters
from govern.people.members.queries.register import list_roll
from govern.voting.bylaws.models import PaperVote, RuleDraft, RuleProfile
from govern.voting.bylaws.queries.profiles import purpose_of, terms_of
from govern.voting.bylaws.rules.choices import ProfileStatus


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
    """Yield the versions that a vote adopted and that this rule would replace.

    Another rule of the same body for the same purpose replaces it too: votes would be prepared under the newer one.
    A rule for statutes says how all others are changed, so it touches each of them.
    """
    voted = select(RuleProfile).join(RuleDraft, RuleDraft.profile_id == RuleProfile.id)
    for profile in db.session.scalars(voted.where(RuleProfile.status == ProfileStatus.ADOPTED)):
        same_use = profile.body_id == body_id and purpose in {terms_of(profile).purpose, purpose_of(profile)}
        if profile.code == code or same_use or purpose == "statutes":
            yield profile


def list_unreached_members(day: date) -> list[str]:
    """Name the members that nobody can be emailed for about a vote: they have no delegate, not even an invited one."""
    members = list_roll(day)
    ids = [member.id for member in members]
    reached = {appointment.member_id for appointment, _user in list_voting_appointments(ids, [], day)}
    reached |= {appointment.member_id for appointment, _user in list_invited_voters(ids, [], day)}
    return [member.name for member in members if member.id not in reached]
