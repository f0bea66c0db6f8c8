"""Put an application, or an appeal, before a body, and apply its decision."""

from datetime import date

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members import signals
from govern.people.members.actions.application_mails import send_appeal_outcome
from govern.people.members.actions.licences import add_licence
from govern.people.members.actions.register import add_member, add_site, report_units
from govern.people.members.models import Application, Member
from govern.people.members.queries.applications import REFUSAL_TOPIC, is_for_assembly, list_answers
from govern.people.members.queries.register import next_code
from govern.people.members.rules.admission import (
    ADMITTED,
    REFUSED,
    AdmissionMotion,
    ApplicationState,
    Finding,
    check_findings,
    check_state,
    motion_text,
    state_of,
)
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language, today_here, translated_for
from govern.services.notifications.actions.notices import begin_notice


def propose(actor: Actor, application: Application) -> int:
    """Put a complete, examined application to the vote of the body that admits, and return the id of that vote."""
    check_state(state_of(application), ApplicationState.COMPLETE)
    check_findings(_list_findings(application))
    return _put_to_vote(actor, application)


def propose_appeal(actor: Actor, application: Application) -> int:
    """Put the appeal to the vote of the assembly, and return the id of that vote."""
    check_state(state_of(application), ApplicationState.APPEALED)
    return _put_to_vote(actor, application)


def _put_to_vote(actor: Actor, application: Application) -> int:
    vote_id = signals.admission_proposer.get()(actor, word_motion(application, with_deadline=True))
    await_vote(actor, application, vote_id)
    return vote_id


def _list_findings(application: Application) -> list[tuple[str, Finding, str]]:
    return [(answer.criterion.question, answer.finding, answer.reason) for answer in list_answers(application.id)]


def word_motion(application: Application, *, with_deadline: bool = False) -> AdmissionMotion:
    """Word the motion that admits the applicant, on appeal or not. Refuse if it has a vote, or is closed.

    ``with_deadline``: for those who are still to vote, say by when the applicant must have its answer.
    """
    state = state_of(application)
    check_state(state, ApplicationState.RECEIVED, ApplicationState.COMPLETE, ApplicationState.APPEALED)
    if state is ApplicationState.APPEALED:
        return _word_appeal(application)
    # A board that has met already may have decided before every finding was entered.
    findings = [each for each in _list_findings(application) if each[1] is not Finding.OPEN]
    # The motion becomes part of the record, so it is in the cluster's language and not in that of the person acting.
    with translated_for():
        text = motion_text(
            application.name,
            application.category.name,
            application.licence,
            findings,
            number=application.number,
            answer_on=application.answer_on if with_deadline else None,
            by_assembly=is_for_assembly(application),
        )
    title = in_cluster_language(_("Admission of %(name)s", name=application.name))
    return AdmissionMotion(application.number, application.name, title, text, appeal=False)


def _word_appeal(application: Application) -> AdmissionMotion:
    if application.appeal_vote_id is not None:
        raise RuleBrokenError(_("This appeal is already before the assembly."))
    text = in_cluster_language(
        _(
            "The assembly admits %(name)s, overturning the board's refusal of %(day)s.\n\nThe board's reasons: "
            "%(reasons)s\n\nThe applicant's grounds: %(grounds)s",
            name=application.name,
            day=application.decided_on,
            reasons=application.reasons,
            grounds=application.appeal_grounds,
        )
    )
    title = in_cluster_language(_("Appeal by %(name)s", name=application.name))
    return AdmissionMotion(application.number, application.name, title, text, appeal=True)


def await_vote(actor: Actor, application: Application, vote_id: int) -> None:
    """Note the vote that decides the application, or its appeal."""
    if state_of(application) is ApplicationState.APPEALED:
        application.appeal_vote_id = vote_id
        action = "application.appeal_proposed"
    else:
        application.vote_id = vote_id
        application.proposed_on = today_here()
        application.completed_on = application.completed_on or application.proposed_on
        action = "application.proposed"
    db.session.flush()
    record(actor, action, "application", application.id, after={"vote": vote_id})


def forget_vote(actor: Actor, application: Application) -> None:
    """Let an application wait again whose vote was prepared by mistake."""
    if state_of(application) is ApplicationState.APPEALED:
        application.appeal_vote_id = None
    else:
        application.vote_id = None
        application.proposed_on = None
    db.session.flush()
    record(actor, "application.undecided", "application", application.id)


def hand_on_application(vote_id: int, further_id: int) -> None:
    """Let the application that waited for a vote wait for the one that repeats it."""
    for column in (Application.vote_id, Application.appeal_vote_id):
        db.session.execute(db.update(Application).where(column == vote_id).values({column: further_id}))


def conclude(  # noqa: PLR0913 - the facts of a declared result
    actor: Actor, application: Application, *, outcome: str, decision: str, on: date, appeal: bool
) -> None:
    """Apply the declared result of a vote: "adopted" admits, "rejected" refuses, anything else decides nothing.

    ``decision``: the number of the decision. ``appeal``: it was the assembly's vote on an appeal.
    """
    if outcome not in {"adopted", "rejected"}:
        # Without its vote the application can be proposed again, as after a missed quorum.
        if appeal:
            application.appeal_vote_id = None
        else:
            application.vote_id = None
            application.proposed_on = None
        db.session.flush()
        record(actor, "application.undecided", "application", application.id, after={"decision": decision})
        return

    result = ADMITTED if outcome == "adopted" else REFUSED
    if appeal:
        application.appeal_outcome = result
        application.appeal_decision = decision
        application.appeal_decided_on = on
    else:
        application.outcome = result
        application.decision = decision
        application.decided_on = on
    if result == ADMITTED:
        application.member_id = _admit(actor, application, on).id
    db.session.flush()
    # The board's decision is not mailed here: the secretariat adds the reasons first, in ``tell_applicant``.
    if appeal:
        send_appeal_outcome(application)
    after = {"outcome": result, "decision": decision, "on": on, "appeal": appeal, "member": application.member_id}
    record(actor, "application.decided", "application", application.id, after=after)


def _admit(actor: Actor, application: Application, on: date) -> Member:
    """Create the member that the applicant becomes, with its site, licence and units.

    It is only admitted so far, and becomes active once its first dues are paid.
    """
    member = add_member(
        actor,
        code=next_code(),
        name=application.name,
        category=application.category,
        joined_on=None,
        status=MemberStatus.ADMITTED,
        website=application.website,
        email=application.email,
        address=application.address,
        street=application.street,
        postcode=application.postcode,
        town=application.town,
        country=application.country,
        tax_number=application.tax_number,
    )
    address = ", ".join(application.postal.lines)
    add_site(actor, member, name=application.name, address=address, inside_territory=application.inside_territory)
    if application.licence:
        add_licence(actor, member, number=application.licence)
    if application.units is not None:
        evidence = in_cluster_language(_("Application %(number)s", number=application.number))
        report_units(actor, member, year=on.year, units=application.units, evidence=evidence, reported_on=on)
    return member


def reopen(actor: Actor, application: Application, *, refused_by: str) -> bool:
    """Let an application wait again when the decision that refused it is undone. Return False if it has moved on."""
    state = state_of(application)
    if state is ApplicationState.DECIDED and application.appeal_decision == refused_by:
        application.appeal_vote_id = None
        application.appeal_outcome = ""
        application.appeal_decision = ""
        application.appeal_decided_on = None
    elif state is ApplicationState.REFUSED and application.decision == refused_by:
        application.vote_id = None
        application.proposed_on = None
        application.outcome = ""
        application.decision = ""
        application.decided_on = None
        # The next decision gets an answer of its own. The log keeps this one.
        application.reasons = ""
        application.told_on = None
        application.appeal_on = None
        begin_notice(f"{REFUSAL_TOPIC}{application.id}", {})
    else:
        return False
    db.session.flush()
    record(actor, "application.undecided", "application", application.id, after={"decision": refused_by})
    return True
