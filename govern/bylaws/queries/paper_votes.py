"""Votes that were held on paper, and whether a change of a rule needs a vote at all."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import Date, Select, String, cast, literal, null, select

from govern.bylaws.models import PaperVote, RuleDraft, RuleProfile
from govern.bylaws.queries.profiles import terms_of
from govern.bylaws.rules import ProfileStatus
from govern.bylaws.rules.access import may_confirm
from govern.database import Instant, fetch
from govern.extensions import db
from govern.kernel.actor import Actor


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


def needs_you(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Kind "paper_vote": one that waits for its second person."""
    if not may_confirm(actor):
        return None
    return select(
        cast(literal("paper_vote"), String).label("kind"),
        PaperVote.id.label("object_id"),
        PaperVote.title.label("title"),
        cast(PaperVote.entered_by, String).label("detail"),
        cast(null(), Instant).label("due_at"),
        cast(null(), Date).label("due_on"),
    ).where(PaperVote.settled_at.is_(None), PaperVote.entered_by_id != actor.user_id)
