"""Delete the draft of a motion, an election, a budget or a rule."""

from sqlalchemy import exists, or_, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _
from govern.people.members.models import Application
from govern.services.attachments.actions import forget_place
from govern.services.audit.actions import record
from govern.services.deletions.actions import delete_unused
from govern.services.deletions.queries import Deletion, table_named
from govern.voting.bylaws.models import RuleDraft, RuleProfile
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.votes import lock_vote

OF_MOTION = ("vote", "subject", "subject_share", "text_version", "discussion", "budget", "rule_draft")
OF_ELECTION = ("contest", "contest_office", "contest_option", "contest_reserve")


def deletion_of_draft(vote: Vote) -> Deletion:
    motion = db.session.get_one(Motion, vote.motion_id)
    is_known = or_(Vote.opens_at.is_not(None), Vote.announced_at.is_not(None), Vote.lapsed_notice_at.is_not(None))
    decides_application = or_(Application.vote_id == vote.id, Application.appeal_vote_id == vote.id)
    option = table_named("contest_option").c
    uses = [
        (_("Notice already given"), exists().where(Vote.motion_id == motion.id, is_known)),
        (_("Applications"), exists().where(decides_application)),
        (_("Candidates"), exists().where(option.vote_id == vote.id, option.user_id.is_not(None))),
        (_("An earlier vote"), exists().where(Vote.id == vote.id, Vote.follows_id.is_not(None))),
    ]
    return Deletion(motion, motion.title, (*OF_MOTION, *OF_ELECTION), uses)


def delete_draft(actor: Actor, vote: Vote) -> None:
    """Delete a vote that nobody has had notice of, with its motion and the version of a rule that it proposed."""
    vote = lock_vote(vote.id)
    deletion = deletion_of_draft(vote)
    drafted_rules = db.session.scalars(
        select(RuleProfile).join(RuleDraft).where(RuleDraft.motion_id == vote.motion_id)
    ).all()
    delete_unused(deletion)
    forget_place("motion", vote.motion_id)
    for rule in drafted_rules:
        delete_unused(Deletion(rule, rule.name))
    # Once the vote is gone, nothing says who may read the title of a confidential one.
    before = {} if vote.confidential else {"title": deletion.name}
    record(actor, "vote.deleted", "vote", vote.id, before=before, after={"rules": [rule.id for rule in drafted_rules]})
