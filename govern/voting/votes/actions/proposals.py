"""Put a version of a rule or a tariff to the vote, and repeat a vote that decided nothing."""

from datetime import date

from govern.extensions import db
from govern.finance.dues.actions.tariffs import fix_draft
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.tariff_corrections import list_corrected_years
from govern.finance.dues.queries.tariff_wording import text_of_correction, text_of_draft
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.admitting import hand_on_application
from govern.services.attachments.actions import carry_papers
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.actions.versions import ProfileDraft, carry_version, draft_version, renew_draft
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import find_profile_for, motion_for_version
from govern.voting.votes import signals
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Motion, Subject, Vote
from govern.voting.votes.queries.matters import Wording
from govern.voting.votes.queries.proposals import rule_for_bylaws
from govern.voting.votes.queries.subjects import subjects_of
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail, lock_motion
from govern.voting.votes.rules.figures import split
from govern.voting.votes.rules.lifecycle import VoteState
from govern.voting.votes.rules.subjects import TARIFF, SubjectDraft

ENDED = {VoteState.WITHDRAWN, VoteState.DECLARED}


def draft_with_motion(actor: Actor, draft: ProfileDraft, day: date) -> RuleProfile:
    """Draft a new version of a voting rule, with the motion that would bring it into force and the vote on that.

    The vote is held under the rule for changing the statutes that is in force on ``day``.
    """
    rule = rule_for_bylaws(draft.code, day)
    profile = draft_version(actor, draft)
    title = in_cluster_language(_("Voting rule: %(name)s", name=profile.name))
    motion = draft_motion(actor, title=title, text=motion_for_version(profile), mover="", subjects=[])
    # This ties the draft to the motion, whose adoption then brings it into force.
    carry_version(profile, motion.id)
    prepare_vote(actor, motion, rule)
    return profile


def propose_tariff(actor: Actor, draft: TariffDraft) -> Vote:
    """Prepare the assembly's vote on a drafted tariff, which then stays as it is; or return the one under way."""
    fix_draft(actor, draft)
    if running := find_running_vote(draft):
        return running
    rule = _get_rule_for_tariffs(today_here())
    return prepare_vote(actor, move_tariff(actor, draft), rule)


def describe_tariff(draft: TariffDraft) -> Wording:
    if list_corrected_years(draft.from_year):
        title = _("Correction of the fee scale for %(year)s", year=draft.from_year)
        return Wording(in_cluster_language(title), text_of_correction(draft))
    return Wording(in_cluster_language(_("Adoption of %(name)s", name=draft.name)), text_of_draft(draft))


def move_tariff(actor: Actor, draft: TariffDraft) -> Motion:
    """Draft the motion that adopts a tariff, which from now on stays as it is."""
    fix_draft(actor, draft)
    wording = describe_tariff(draft)
    subject = SubjectDraft(TARIFF, str(draft.id), draft.name)
    return draft_motion(actor, title=wording.title, text=wording.text, mover="", subjects=[subject])


def _get_rule_for_tariffs(day: date) -> RuleProfile:
    """Return the assembly's rule for budgets or, without one, its ordinary rule; RuleBrokenError if it has neither."""
    assembly_ids = [body.id for body in list_bodies() if body.kind is BodyKind.ASSEMBLY]
    for purpose in ("budget", "ordinary"):
        for body_id in assembly_ids:
            if rule := find_profile_for(purpose, day, body_id=body_id):
                return rule
    raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))


def find_running_vote(draft: TariffDraft) -> Vote | None:
    motions = db.select(Subject.motion_id).where(Subject.kind == TARIFF, Subject.code == str(draft.id))
    votes = db.session.scalars(db.select(Vote).where(Vote.motion_id.in_(motions), ~Vote.recorded))
    return next((vote for vote in votes if get_vote_detail(vote.id).state not in ENDED), None)


def repeat_proposal(
    actor: Actor, earlier: VoteDetail, profile: RuleProfile, *, mover: str, follows: Vote | None
) -> Vote:
    """Prepare a new vote with the words and the proposal of one that has ended; RuleBrokenError while it has not.

    ``follows`` is the vote whose conflicts of interest the new one inherits, if any.
    """
    if earlier.vote.amends_id is not None:
        raise RuleBrokenError(
            _("This vote was on an amendment. To put the amendment to the vote again, go to the motion's page.")
        )
    motion = lock_motion(earlier.motion.id)
    repeating_motions = db.select(Motion.id).where(Motion.follows_id == motion.id)
    repeating_ids = db.session.scalars(
        db.select(Vote.id).where(Vote.motion_id.in_(repeating_motions), ~Vote.recorded)
    ).all()
    for vote_id in (earlier.vote.id, *repeating_ids):
        if get_vote_detail(vote_id).state not in ENDED:
            raise RuleBrokenError(_("There is already a vote on this motion."))
    # Without the lines of figures, which are written anew from the subjects.
    words = split(motion.text).words
    subjects = subjects_of(motion.id)
    new_motion = draft_motion(
        actor, title=motion.shown_title, text=words, mover=mover, subjects=subjects, follows=motion
    )
    # A drafted by-law, or an application for membership, that the old vote was about now waits for the new one.
    renew_draft(actor, motion.id, new_motion.id)
    vote = prepare_vote(actor, new_motion, profile, follows=follows)
    hand_on_application(earlier.vote.id, vote.id)
    return vote


def copy_to_correct(actor: Actor, earlier: VoteDetail) -> Vote:
    """Prepare a withdrawn motion again, with its papers. The copy is to be changed, so the notice does not pass on."""
    vote = repeat_proposal(actor, earlier, earlier.profile, mover=earlier.motion.mover, follows=earlier.vote)
    carry_papers(actor, "motion", earlier.motion.id, vote.motion_id)
    return vote


def repeat_vote(actor: Actor, earlier: VoteDetail) -> Vote:
    """Prepare the same vote as one that has ended: its words, figures, papers, options and rule, and its notice."""
    vote = repeat_proposal(actor, earlier, earlier.profile, mover=earlier.motion.mover, follows=earlier.vote)
    vote.kind = earlier.vote.kind
    vote.electorate = earlier.vote.electorate
    vote.announced_at = earlier.vote.announced_at
    vote.made_secret = earlier.vote.made_secret
    db.session.flush()
    # An election also needs its options copied; a motion has no such kind.
    if kind := signals.vote_kinds.find(vote.kind):
        kind.copy(earlier.vote.id, vote.id)
    carry_papers(actor, "motion", earlier.motion.id, vote.motion_id)
    return vote
