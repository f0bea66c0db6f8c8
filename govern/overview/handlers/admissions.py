"""Puts an application for membership to the vote. The register is below voting and cannot do that itself."""

from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.bodies.queries import get_body_by_id
from govern.people.bodies.rules import BodyKind
from govern.people.members.rules.admission import SUBJECT, AdmissionMotion
from govern.services.cluster.queries import in_cluster_language, today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import choose_for, find_profile_in_force, list_in_force
from govern.voting.bylaws.queries.statutes import ADMISSION
from govern.voting.bylaws.rules.roll import BY_HEADS
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.subjects import SubjectDraft

APPEAL = "admission-appeal"
"""The code of the voting rule for an appeal against a refusal."""


def propose_admission(actor: Actor, proposal: AdmissionMotion) -> int:
    """Draft the motion to admit the applicant and prepare the vote on it. Return the id of the vote."""
    profile = _rule_for(proposal)
    # An appeal is the applicant's own motion. An application is put forward by the secretariat.
    mover = proposal.name if proposal.appeal else in_cluster_language(_("Secretariat"))
    application = SubjectDraft(SUBJECT, proposal.number, proposal.name)
    motion = draft_motion(actor, title=proposal.title, text=proposal.text, mover=mover, subjects=[application])
    return prepare_vote(actor, motion, profile).id


def is_admitted_by_assembly(vote_id: int | None) -> bool:
    if vote_id is not None:
        return get_body_by_id(get_vote(vote_id).body_id).kind is BodyKind.ASSEMBLY
    rule = find_profile_in_force(ADMISSION, today_here())
    return rule is not None and rule.body.kind is BodyKind.ASSEMBLY


def _rule_for(proposal: AdmissionMotion) -> RuleProfile:
    """Return the cluster's own rule for this decision, or else the ordinary rule of the body that decides.

    Unless the statutes say otherwise, the board admits members and the assembly hears appeals.
    """
    today = today_here()
    own_rule = find_profile_in_force(APPEAL if proposal.appeal else ADMISSION, today)
    if own_rule is not None:
        return own_rule
    deciding_body = BodyKind.ASSEMBLY if proposal.appeal else BodyKind.BOARD
    of_body = [rule for rule in list_in_force(today) if rule.body.kind is deciding_body]
    if entered := choose_for("admission", of_body):
        return entered
    fitting = [rule for rule in of_body if rule.counting == BY_HEADS]
    if not fitting:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    return choose_for("ordinary", fitting) or min(fitting, key=lambda rule: rule.code)
