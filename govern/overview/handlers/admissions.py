"""What a decision on an application for membership does. The register is below voting, and cannot say so itself."""

from collections.abc import Sequence

from sqlalchemy import case, or_, select

from govern.extensions import db
from govern.kernel.actor import SYSTEM, Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.overview.handlers.deadline import WEEKS_TO_ACT
from govern.people.bodies.queries import get_body_by_id
from govern.people.bodies.rules import BodyKind
from govern.people.members.actions.admitting import await_vote, conclude, forget_vote, reopen, word_motion
from govern.people.members.models import Application
from govern.people.members.queries.applications import NEEDS_VOTE, find_application, get_application
from govern.people.members.rules.admission import SUBJECT, AdmissionMotion, ApplicationState, state_of
from govern.services.cluster.queries import day_here, in_cluster_language, today_here
from govern.tasks.actions.tasks import assign_task
from govern.voting.bylaws.queries.profiles import find_profile_in_force, list_in_force
from govern.voting.bylaws.queries.statutes import ADMISSION
from govern.voting.votes.actions.motions import draft_motion
from govern.voting.votes.actions.preparing import prepare_vote
from govern.voting.votes.models import Decision, Motion, Vote
from govern.voting.votes.queries.matters import Drafts, MatterKind, Settlement, Wording, has_subject, select_waiting
from govern.voting.votes.queries.rule_choice import APPEAL, find_admission_rule
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.rules.subjects import SubjectDraft


def propose_admission(actor: Actor, proposal: AdmissionMotion) -> int:
    """Draft the motion to admit the applicant and prepare the vote on it. Return the id of the vote."""
    rule = find_admission_rule(APPEAL if proposal.appeal else ADMISSION, list_in_force(today_here()))
    if rule is None:
        raise RuleBrokenError(_("No voting rule for this decision is in force. Adopt one first."))
    return prepare_vote(actor, _draft_motion(actor, proposal), rule).id


def _draft_motion(actor: Actor, proposal: AdmissionMotion) -> Motion:
    # An appeal is the applicant's own motion. An application is put forward by the secretariat.
    mover = proposal.name if proposal.appeal else in_cluster_language(_("Secretariat"))
    application = SubjectDraft(SUBJECT, proposal.number, proposal.name)
    return draft_motion(actor, title=proposal.title, text=proposal.text, mover=mover, subjects=[application])


def is_admitted_by_assembly(vote_id: int | None) -> bool:
    if vote_id is not None:
        return get_body_by_id(get_vote(vote_id).body_id).kind is BodyKind.ASSEMBLY
    rule = find_profile_in_force(ADMISSION, today_here())
    return rule is not None and rule.body.kind is BodyKind.ASSEMBLY


def _list_applications(vote: Vote, subjects: Sequence[SubjectDraft]) -> list[Application]:
    """Return the applications for which this is the deciding vote. A typed motion that names one decides nothing."""
    named = [find_application(subject.code) for subject in subjects if subject.kind == SUBJECT]
    return [each for each in named if each is not None and vote.id in {each.vote_id, each.appeal_vote_id}]


def _carry_out(settlement: Settlement) -> None:
    _conclude(settlement.decision, settlement.vote, settlement.subjects, settlement.decision.outcome)


def release_application(decision: Decision, vote: Vote, subjects: Sequence[SubjectDraft]) -> None:
    """Let an application on which a body has only advised be put to the vote again."""
    _conclude(decision, vote, subjects, "advice")


def _conclude(decision: Decision, vote: Vote, subjects: Sequence[SubjectDraft], outcome: str) -> None:
    for application in _list_applications(vote, subjects):
        is_appeal = vote.id == application.appeal_vote_id
        # A vote may be repeated after the application has been decided.
        if state_of(application) is not (ApplicationState.APPEALED if is_appeal else ApplicationState.PROPOSED):
            continue
        conclude(
            SYSTEM,
            application,
            outcome=outcome,
            decision=decision.number,
            on=day_here(decision.decided_at),
            appeal=is_appeal,
        )


def _undo(actor: Actor, decision: Decision) -> list[str]:
    """Reopen a refused application. A membership does not end so: the secretariat gets a task instead."""
    decided = or_(Application.decision == decision.number, Application.appeal_decision == decision.number)
    sentences: list[str] = []
    for application in db.session.scalars(select(Application).where(decided)).all():
        named = {"name": application.name, "number": application.number}
        if decision.takes_effect:
            sentence = _(
                "%(name)s was admitted by that decision. The board must reconsider application %(number)s.", **named
            )
            _ask_to_reconsider(actor, decision, sentence)
            sentences.append(sentence)
        elif reopen(actor, application, refused_by=decision.number):
            sentences.append(_("Application %(number)s is waiting for a decision again.", number=application.number))
    return sentences


def _ask_to_reconsider(actor: Actor, decision: Decision, why: str) -> None:
    assign_task(
        actor,
        title=_("Deal with the consequences of annulled decision %(number)s", number=decision.number),
        due_on=today_here() + WEEKS_TO_ACT,
        detail=in_cluster_language(why),
        source_kind="decision",
        source_id=decision.id,
        source_label=_("Decision %(number)s", number=decision.number),
    )


def _find(vote: Vote, subjects: Sequence[SubjectDraft]) -> int | None:
    return next((application.id for application in _list_applications(vote, subjects)), None)


def _describe(application_id: int) -> Wording:
    proposal = word_motion(get_application(application_id))
    return Wording(proposal.title, proposal.text)


_PURPOSE = case((Application.appealed_on.is_(None), ADMISSION), else_=APPEAL)

ADMISSION_OF_MEMBER = MatterKind(
    is_about=has_subject(SUBJECT),
    carry_out=_carry_out,
    undo=_undo,
    is_personal=True,
    drafts=Drafts(
        purpose=lambda application_id: APPEAL if get_application(application_id).appealed_on else ADMISSION,
        describe=_describe,
        move=lambda actor, application_id: _draft_motion(actor, word_motion(get_application(application_id))),
        find=_find,
        # An application without a vote has a to-do item of its own.
        waiting=select_waiting(Application.id, Application.name, _PURPOSE).where(NEEDS_VOTE),
        title=lambda name: _("Admission of %(name)s", name=name),
        note_vote=lambda actor, application_id, vote: await_vote(actor, get_application(application_id), vote.id),
        take_back=lambda actor, application_id: forget_vote(actor, get_application(application_id)),
    ),
)
