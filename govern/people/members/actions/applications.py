"""From an application to a member, or to a refusal with reasons and an appeal."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import date

from sqlalchemy import func, select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.people.members import signals
from govern.people.members.actions import mails
from govern.people.members.actions.register import add_licence, add_member, add_site, report_units
from govern.people.members.models import Application, ApplicationAnswer, Category, Criterion, Member
from govern.people.members.queries.applications import find_application, list_answers, list_criteria
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.queries.register import next_code
from govern.people.members.rules import MemberStatus
from govern.people.members.rules.admission import (
    ADMITTED,
    REFUSED,
    ApplicationState,
    Finding,
    appeal_by,
    check_appeal,
    check_findings,
    check_reasons,
    check_state,
    motion_text,
    state_of,
)
from govern.services.audit.actions import record
from govern.services.cluster.actions import draw_number
from govern.services.cluster.queries import in_cluster_language, today_here, translated_for
from govern.services.jobs.actions import find_made, note_made
from govern.tariffs.years import add_months

SERIES = "application"


@dataclass(frozen=True, slots=True)
class AdmissionMotion:
    """What the area of votes needs to put an application to a body. ``appeal``: to the assembly, after a refusal."""

    number: str
    name: str
    title: str
    text: str
    appeal: bool


def add_criterion(actor: Actor, *, question: str, evidence: str = "", category: Category | None = None) -> None:
    """One more question every applicant (of ``category``) answers with evidence."""
    if not question.strip():
        raise RuleBrokenError(_("Type the question as the applicant will read it."))
    position = db.session.scalars(select(func.count()).select_from(Criterion)).one() + 1
    made = Criterion(
        category_id=category.id if category else None,
        position=position,
        question=question.strip(),
        evidence=evidence.strip(),
    )
    db.session.add(made)
    db.session.flush()
    after = {"question": made.question, "evidence": made.evidence, "category": category.code if category else None}
    record(actor, "criterion.added", "criterion", made.id, after=after)


def retire_criterion(actor: Actor, criterion: Criterion) -> None:
    """Ask it no longer; applications that answered it keep their answer."""
    if criterion.retired_on is not None:
        raise RuleBrokenError(_("This criterion was removed already."))
    criterion.retired_on = today_here()
    db.session.flush()
    record(actor, "criterion.retired", "criterion", criterion.id, before={"question": criterion.question})


def submit_application(  # noqa: PLR0913 - the fields of an application
    actor: Actor,
    *,
    name: str,
    category: Category,
    contact: str,
    email: str,
    address: str = "",
    country: str = "",
    website: str = "",
    licence: str = "",
    units: int | None = None,
    inside_territory: bool = True,
    statement: str = "",
    answers: Mapping[int, str] | None = None,
    link: Callable[[str], str] | None = None,
    sent: str | None = None,
) -> Application:
    """Receive an application today; the applicant is told how to follow it when ``link`` (number -> address) is given.

    ``answers``: criterion -> what proves it. ``sent``: what tells a form that a visitor sent from another one (the same
    form makes one application). RuleBrokenError when the same organisation has an open application; no visitor learns
    that: whoever made the other one gets a letter instead.
    """
    before = _open_applications(name)
    if sent is None and before:
        raise RuleBrokenError(
            _("%(name)s has an open application already, %(number)s.", name=name.strip(), number=before[0].number)
        )
    if sent is not None and (known := find_made(sent)) is not None:
        return db.session.get_one(Application, known)
    today = today_here()
    made = Application(
        number=f"A-{today.year}-{draw_number(SERIES, today.year):03}",
        name=name.strip(),
        category_id=category.id,
        contact=contact.strip(),
        email=email.strip(),
        address=address.strip(),
        country=country.strip(),
        website=website.strip(),
        licence=licence.strip(),
        units=units,
        inside_territory=inside_territory,
        statement=statement.strip(),
        received_on=today,
        answer_on=add_months(today, get_by_laws().decision_months),
    )
    db.session.add(made)
    db.session.flush()
    for criterion in list_criteria(category.id):
        said = (answers or {}).get(criterion.id, "").strip()
        db.session.add(ApplicationAnswer(application_id=made.id, criterion_id=criterion.id, evidence=said))
    db.session.flush()
    after = {"number": made.number, "name": made.name, "category": category.code, "units": units, "licence": licence}
    record(actor, "application.received", "application", made.id, after=after)
    note_made(sent or "", made.id)
    if link is not None:
        mails.received(made, link(made.number))
        for other in before:
            mails.another(other, made, link(other.number))
    return made


def _open_applications(name: str) -> list[Application]:
    """Those of the same organisation that wait for an answer, the oldest first."""
    wanted = fold(name.strip())
    waiting = select(Application).where(Application.withdrawn_on.is_(None), Application.outcome == "")
    rows = db.session.scalars(waiting.order_by(Application.id))
    return [row for row in rows if fold(row.name) == wanted]


def examine(actor: Actor, application: Application, findings: Mapping[int, tuple[Finding, str]]) -> None:
    """Write down what was found about each criterion; ``findings``: criterion -> (finding, reason)."""
    check_state(state_of(application), ApplicationState.RECEIVED, ApplicationState.COMPLETE)
    told = {}
    for answer in list_answers(application.id):
        criterion = answer.criterion
        if criterion.id in findings:
            answer.finding, answer.reason = findings[criterion.id][0], findings[criterion.id][1].strip()
            told[criterion.question] = [answer.finding.value, answer.reason]
    db.session.flush()
    record(actor, "application.examined", "application", application.id, after={"findings": told})


def complete(actor: Actor, application: Application) -> None:
    check_state(state_of(application), ApplicationState.RECEIVED)
    application.completed_on = today_here()
    db.session.flush()
    record(actor, "application.completed", "application", application.id, after={"on": application.completed_on})


def propose(actor: Actor, application: Application, *, text: str = "", title: str = "") -> int:
    """Put a complete, examined application to the vote of the body that admits; returns the key of the vote."""
    check_state(state_of(application), ApplicationState.COMPLETE)
    findings = [(answer.criterion.question, answer.finding, answer.reason) for answer in list_answers(application.id)]
    check_findings(findings)
    number, category = application.number, application.category
    with translated_for():
        said = text or motion_text(
            application.name,
            category.name,
            application.licence,
            findings,
            number=number,
            answer_on=application.answer_on,
        )
    title = title or in_cluster_language(_("Admission of %(name)s", name=application.name))
    proposal = AdmissionMotion(number, application.name, title, said, appeal=False)
    application.vote_id = signals.admission_proposer.get()(actor, proposal)
    application.proposed_on = today_here()
    db.session.flush()
    record(actor, "application.proposed", "application", application.id, after={"vote": application.vote_id})
    return application.vote_id


def conclude(  # noqa: PLR0913 - the facts of a declared result
    actor: Actor, application: Application, *, outcome: str, decision: str, on: date, appeal: bool
) -> None:
    """A declared result decides: ``adopted`` admits, ``rejected`` refuses, anything else leaves the question open.

    ``appeal``: it was the assembly's vote on an appeal.
    """
    if outcome not in {"adopted", "rejected"}:
        if appeal:
            application.appeal_vote_id = None
        else:
            application.vote_id, application.proposed_on = None, None
        db.session.flush()
        record(actor, "application.undecided", "application", application.id, after={"decision": decision})
        return
    ends = ADMITTED if outcome == "adopted" else REFUSED
    if appeal:
        application.appeal_outcome, application.appeal_decision, application.appeal_decided_on = ends, decision, on
    else:
        application.outcome, application.decision, application.decided_on = ends, decision, on
    if ends == ADMITTED:
        application.member_id = _admit(actor, application, on).id
    db.session.flush()
    if appeal:
        mails.decided_on_appeal(application)
    after = {"outcome": ends, "decision": decision, "on": on, "appeal": appeal, "member": application.member_id}
    record(actor, "application.decided", "application", application.id, after=after)


def _admit(actor: Actor, application: Application, on: date) -> Member:
    """The member the applicant becomes: admitted, active once its first dues are paid."""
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
        country=application.country,
    )
    add_site(
        actor, member, name=application.name, address=application.address, inside_territory=application.inside_territory
    )
    if application.licence:
        add_licence(actor, member, number=application.licence)
    if application.units is not None:
        evidence = in_cluster_language(_("Application %(number)s", number=application.number))
        report_units(actor, member, year=on.year, units=application.units, evidence=evidence, reported_on=on)
    return member


def tell_applicant(actor: Actor, application: Application, *, reasons: str, link: str) -> None:
    """Send the answer in writing, with reasons when it is a refusal; the time to appeal runs from today."""
    check_state(state_of(application), ApplicationState.ADMITTED, ApplicationState.REFUSED)
    check_reasons(application.outcome, reasons)
    if application.told_on is not None:
        raise RuleBrokenError(_("The applicant was told on %(day)s.", day=application.told_on))
    application.reasons, application.told_on = reasons.strip(), today_here()
    application.appeal_on = appeal_by(application.told_on, get_by_laws().appeal_days)
    db.session.flush()
    mails.answered(application, link, application.appeal_on)
    record(actor, "application.answered", "application", application.id, after={"reasons": application.reasons})


def appeal(actor: Actor, application: Application, *, grounds: str) -> None:
    """The applicant turns to the assembly against a refusal; RuleBrokenError when the time is over."""
    check_state(state_of(application), ApplicationState.REFUSED)
    today = today_here()
    check_appeal(application.appeal_on, today)
    if not grounds.strip():
        raise RuleBrokenError(_("Say what the assembly should look at again."))
    application.appealed_on, application.appeal_grounds = today, grounds.strip()
    db.session.flush()
    record(actor, "application.appealed", "application", application.id, after={"grounds": application.appeal_grounds})


def propose_appeal(actor: Actor, application: Application) -> int:
    """Put the appeal to the assembly; returns the key of the vote."""
    check_state(state_of(application), ApplicationState.APPEALED)
    if application.appeal_vote_id is not None:
        raise RuleBrokenError(_("The assembly has this appeal already."))
    text = in_cluster_language(
        _(
            "The assembly admits %(name)s against the board's refusal of %(day)s.\n\n"
            "The board's reasons: %(reasons)s\n\nThe applicant's grounds: %(grounds)s",
            name=application.name,
            day=application.decided_on,
            reasons=application.reasons,
            grounds=application.appeal_grounds,
        )
    )
    title = in_cluster_language(_("Appeal of %(name)s", name=application.name))
    proposal = AdmissionMotion(application.number, application.name, title, text, appeal=True)
    application.appeal_vote_id = signals.admission_proposer.get()(actor, proposal)
    db.session.flush()
    record(
        actor, "application.appeal_proposed", "application", application.id, after={"vote": application.appeal_vote_id}
    )
    return application.appeal_vote_id


def withdraw(actor: Actor, application: Application) -> None:
    """The applicant takes the application back before anybody decided."""
    check_state(state_of(application), ApplicationState.RECEIVED, ApplicationState.COMPLETE)
    application.withdrawn_on = today_here()
    db.session.flush()
    record(actor, "application.withdrawn", "application", application.id)


def hand_on_application(vote_id: int, further_id: int) -> None:
    """Let the application that waited for a vote wait for the one that repeats it."""
    for column in (Application.vote_id, Application.appeal_vote_id):
        db.session.execute(db.update(Application).where(column == vote_id).values({column: further_id}))


def conclude_by_vote(  # noqa: PLR0913 - the facts of a declared vote
    actor: Actor, number: str, *, vote_id: int, outcome: str, decision: str, on: date
) -> None:
    """What a declared vote on the subject ``number`` decides; nothing when that is no open application."""
    application = find_application(number)
    if application is None:
        return
    state = state_of(application)
    if state is ApplicationState.APPEALED and application.appeal_vote_id == vote_id:
        conclude(actor, application, outcome=outcome, decision=decision, on=on, appeal=True)
    elif state is ApplicationState.PROPOSED and application.vote_id == vote_id:
        conclude(actor, application, outcome=outcome, decision=decision, on=on, appeal=False)
