"""Put a version of a rule or a tariff to the vote, and repeat a vote that did not bring its proposal into force."""

from datetime import date

from govern.extensions import db
from govern.finance.dues.actions.documents import fix_draft
from govern.finance.dues.handlers import TARIFF
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.words import text_of_draft
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.applications import hand_on_application
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.actions import ProfileDraft, carry_version, draft_version, renew_draft
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_profile_for, text_of_version
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.opening import prepare_vote
from govern.voting.votes.models import Motion, Subject, Vote
from govern.voting.votes.queries.proposals import rule_for_bylaws
from govern.voting.votes.queries.records import VoteDetail, get_sheet, lock_motion, subjects_of
from govern.voting.votes.rules.course import SubjectDraft, VoteState

ENDED = {VoteState.WITHDRAWN, VoteState.DECLARED}


def draft_with_motion(actor: Actor, draft: ProfileDraft, day: date) -> RuleProfile:
    """Draft a version, the motion that brings it into force, and the vote on it under ``rule_for_bylaws``."""
    rule = rule_for_bylaws(draft.code, day)
    profile = draft_version(actor, draft)
    title = in_cluster_language(_("By-laws: %(name)s", name=profile.name))
    motion = draft_motion(actor, title=title, text=text_of_version(profile), mover="", subjects=[])
    carry_version(profile, motion.id)
    prepare_vote(actor, motion, rule)
    return profile


def propose_tariff(actor: Actor, draft: TariffDraft) -> Vote:
    """Prepare the assembly's vote on a drafted tariff, which then stays as it is; or return the one under way."""
    fix_draft(actor, draft)
    if running := _find_running(draft):
        return running
    day = today_here()
    assemblies = [body.id for body in list_bodies() if body.kind is BodyKind.ASSEMBLY]
    rules = (find_profile_for(purpose, day, body_id=key) for purpose in ("budget", "ordinary") for key in assemblies)
    rule = next(filter(None, rules), None)
    if rule is None:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    motion = draft_motion(
        actor,
        title=in_cluster_language(_("Adoption of %(name)s", name=draft.name)),
        text=text_of_draft(draft),
        mover="",
        subjects=[SubjectDraft(TARIFF, str(draft.id), draft.name)],
    )
    return prepare_vote(actor, motion, rule)


def _find_running(draft: TariffDraft) -> Vote | None:
    motions = db.select(Subject.motion_id).where(Subject.kind == TARIFF, Subject.code == str(draft.id))
    votes = db.session.scalars(db.select(Vote).where(Vote.motion_id.in_(motions)))
    return next((vote for vote in votes if get_sheet(vote.id).state not in ENDED), None)


def repeat_proposal(
    actor: Actor, earlier: VoteDetail, profile: RuleProfile, *, mover: str, follows: Vote | None
) -> Vote:
    """Prepare a new vote with the words and the proposal of one that has ended; RuleBrokenError while it has not."""
    motion = lock_motion(earlier.motion.id)
    later = db.select(Vote.id).where(Vote.motion_id.in_(db.select(Motion.id).where(Motion.follows_id == motion.id)))
    if any(get_sheet(key).state not in ENDED for key in (earlier.vote.id, *db.session.scalars(later))):
        raise RuleBrokenError(_("There is already a vote on this motion."))
    subjects = subjects_of(motion.id)
    again = draft_motion(actor, title=motion.title, text=motion.text, mover=mover, subjects=subjects, follows=motion)
    renew_draft(actor, motion.id, again.id)
    vote = prepare_vote(actor, again, profile, follows=follows)
    hand_on_application(earlier.vote.id, vote.id)
    return vote
