"""A decision on paper puts a version of a voting rule in force."""

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.paper_decisions.signals import DraftKind, Wording
from govern.services.cluster.queries import in_cluster_language
from govern.voting.bylaws.actions.paper_votes import check_latest
from govern.voting.bylaws.actions.versions import carry_version, drop_adopted_by, settle_draft
from govern.voting.bylaws.models import PaperVote, RuleDraft
from govern.voting.bylaws.queries.paper_votes import list_voted_rules
from govern.voting.bylaws.queries.profiles import get_profile, terms_of, text_of_version
from govern.voting.bylaws.rules.choices import ProfileStatus
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.models import Decision, Motion, PaperDecision, Vote
from govern.voting.votes.queries.decisions import check_not_older


def _describe(profile_id: int) -> Wording:
    profile = get_profile(profile_id)
    has_motion = db.session.get(RuleDraft, profile_id) is not None
    has_paper_vote = db.session.scalar(select(PaperVote.id).where(PaperVote.profile_id == profile_id)) is not None
    if profile.status is not ProfileStatus.DRAFT or has_motion or has_paper_vote:
        raise RuleBrokenError(_("This draft is closed."))
    return Wording(in_cluster_language(_("Voting rule: %(name)s", name=profile.name)), text_of_version(profile))


def _check(entry: PaperDecision) -> None:
    profile = get_profile(entry.draft_id)
    check_latest(profile)
    if profile.in_force_from < entry.decided_on:
        raise RuleBrokenError(_("The rule cannot come into force before the date of the decision. Check both dates."))
    replaced = list_voted_rules(profile.code, profile.body_id, terms_of(profile).purpose)
    decisions = select(Decision).join(RuleDraft, RuleDraft.number == Decision.number)
    for decision in db.session.scalars(decisions.where(RuleDraft.profile_id.in_(rule.id for rule in replaced))):
        check_not_older(entry.decided_on, decision)


def _adopt(actor: Actor, entry: PaperDecision) -> Motion:
    motion = draft_motion(actor, title=entry.title, text=entry.text, mover="", subjects=[])
    carry_version(get_profile(entry.draft_id), motion.id)
    settle_draft(motion.id, entry.number, adopted_on=entry.decided_on)
    return motion


def _check_undo(entry: PaperDecision) -> None:
    if db.session.scalar(select(Vote.id).where(Vote.profile_id == entry.draft_id, ~Vote.recorded).limit(1)):
        raise RuleBrokenError(_("This cannot be undone: a vote has used this rule."))


def _undo(_actor: Actor, entry: PaperDecision) -> None:
    drop_adopted_by(entry.number)
    # The number is free again, and the next decision to have it did not adopt this version.
    db.session.get_one(RuleDraft, entry.draft_id).number = ""


VOTING_RULE = DraftKind(
    purpose="statutes", describe=_describe, check=_check, adopt=_adopt, check_undo=_check_undo, undo=_undo
)
