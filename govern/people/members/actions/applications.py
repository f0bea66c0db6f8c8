"""From an application to a member, or to a refusal with reasons and an appeal."""

from collections.abc import Callable, Mapping

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.people.members.actions.application_mails import send_answer, send_duplicate_warning, send_receipt
from govern.people.members.models import Application, ApplicationAnswer, Category
from govern.people.members.queries.applications import (
    REFUSAL_TOPIC,
    find_appeal_period,
    is_for_assembly,
    list_answers,
    list_criteria,
)
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.rules.admission import (
    ApplicationState,
    Finding,
    appeal_by,
    check_appeal,
    check_reasons,
    check_state,
    state_of,
)
from govern.people.members.rules.units import check_units
from govern.services.audit.actions import record
from govern.services.cluster.actions import draw_number
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.submissions import find_made, note_made
from govern.services.notifications.actions.notices import begin_notice
from govern.tariffs.years import add_months

SERIES = "application"


def submit_application(  # noqa: PLR0913 - the fields of an application
    actor: Actor,
    *,
    name: str,
    category: Category,
    contact: str,
    email: str,
    street: str = "",
    postcode: str = "",
    town: str = "",
    country: str = "",
    tax_number: str = "",
    website: str = "",
    licence: str = "",
    units: int | None = None,
    inside_territory: bool = True,
    statement: str = "",
    answers: Mapping[int, str] | None = None,
    link: Callable[[str], str] | None = None,
    sent: str | None = None,
) -> Application:
    """Receive an application today; RuleBrokenError if the secretariat enters a second open one of an organisation.

    ``answers``: the evidence by criterion. ``link`` turns the application's number into the address at which the
    applicant follows it; without it no mail is sent. ``sent``: the submission key of a visitor's form, so that the same
    form makes one application; None for the secretariat.
    """
    earlier = _open_applications(name)
    # A visitor must not learn who has applied, so is never refused. The earlier applicant gets a letter instead.
    if sent is None and earlier:
        raise RuleBrokenError(
            _("%(name)s already has an open application, %(number)s.", name=name.strip(), number=earlier[0].number)
        )
    if sent is not None:
        existing_id = find_made(sent)
        if existing_id is not None:
            return db.session.get_one(Application, existing_id)

    today = today_here()
    if units is not None:
        check_units(units, today.year, category.unit)
    application = Application(
        number=f"A-{today.year}-{draw_number(SERIES, today.year):03}",
        name=name.strip(),
        category_id=category.id,
        contact=contact.strip(),
        email=email.strip(),
        street=street.strip(),
        postcode=postcode.strip(),
        town=town.strip(),
        country=country.strip(),
        tax_number=tax_number.strip(),
        website=website.strip(),
        licence=licence.strip(),
        units=units,
        inside_territory=inside_territory,
        statement=statement.strip(),
        received_on=today,
        answer_on=add_months(today, get_by_laws().decision_months),
    )
    db.session.add(application)
    db.session.flush()
    answers = answers or {}
    for criterion in list_criteria(category.id):
        evidence = answers.get(criterion.id, "").strip()
        db.session.add(ApplicationAnswer(application_id=application.id, criterion_id=criterion.id, evidence=evidence))
    db.session.flush()
    after = {
        "number": application.number,
        "name": application.name,
        "category": category.code,
        "units": units,
        "licence": licence,
    }
    record(actor, "application.received", "application", application.id, after=after)
    note_made(sent or "", application.id)
    if link is not None:
        send_receipt(application, link(application.number))
        for other in earlier:
            send_duplicate_warning(other, application, link(other.number))
    return application


def _open_applications(name: str) -> list[Application]:
    """Return the undecided applications of the organisation with this name, the oldest first."""
    wanted = fold(name.strip())
    undecided = select(Application).where(Application.withdrawn_on.is_(None), Application.outcome == "")
    applications = db.session.scalars(undecided.order_by(Application.id))
    return [application for application in applications if fold(application.name) == wanted]


def examine(actor: Actor, application: Application, findings: Mapping[int, tuple[Finding, str]]) -> None:
    """Write down what the secretariat found. ``findings``: (finding, reason) by the id of the criterion."""
    check_state(state_of(application), ApplicationState.RECEIVED, ApplicationState.COMPLETE)
    by_question = {}
    for answer in list_answers(application.id):
        if answer.criterion.id not in findings:
            continue
        finding, reason = findings[answer.criterion.id]
        answer.finding = finding
        answer.reason = reason.strip()
        by_question[answer.criterion.question] = [finding.value, answer.reason]
    db.session.flush()
    record(actor, "application.examined", "application", application.id, after={"findings": by_question})


def complete(actor: Actor, application: Application) -> None:
    """Note that the application has everything needed to decide on it."""
    check_state(state_of(application), ApplicationState.RECEIVED)
    application.completed_on = today_here()
    db.session.flush()
    record(actor, "application.completed", "application", application.id, after={"on": application.completed_on})


def change_applicant(actor: Actor, application: Application, *, name: str, contact: str, email: str) -> None:
    """Put right who applies, until the board is asked. The log gets no contact details, which must stay erasable."""
    check_state(state_of(application), ApplicationState.RECEIVED, ApplicationState.COMPLETE)
    before = {"name": application.name}
    application.name = name
    application.contact = contact
    application.email = email
    db.session.flush()
    record(actor, "application.changed", "application", application.id, before=before, after={"name": name})


def tell_applicant(actor: Actor, application: Application, *, reasons: str, link: str) -> None:
    """Send the answer in writing, with reasons when it is a refusal. The time to appeal runs once it has left."""
    check_state(state_of(application), ApplicationState.ADMITTED, ApplicationState.REFUSED)
    check_reasons(application.outcome, reasons)
    if application.told_on is not None:
        raise RuleBrokenError(_("A reply has already been written, dated %(day)s.", day=application.told_on))
    application.reasons = reasons.strip()
    application.told_on = today_here()
    if not is_for_assembly(application):
        # The deadline is stored, so that a later change of the by-laws does not move what the applicant was told.
        application.appeal_on = appeal_by(application.told_on, get_by_laws().appeal_days)
    db.session.flush()
    send_answer(application, link, application.appeal_on)
    record(actor, "application.answered", "application", application.id, after={"reasons": application.reasons})


def note_refusal_posted(actor: Actor, application: Application) -> None:
    """Start the days to appeal today, on the secretariat's word that it has sent the refusal by letter."""
    check_state(state_of(application), ApplicationState.REFUSED)
    if application.told_on is None or application.appeal_on is None or find_appeal_period(application):
        raise RuleBrokenError(_("You cannot take this step at the application's current stage."))
    today = today_here()
    application.appeal_on += today - application.told_on
    application.told_on = today
    # What becomes of the email no longer matters.
    begin_notice(f"{REFUSAL_TOPIC}{application.id}", {})
    db.session.flush()
    record(actor, "application.answer_posted", "application", application.id, after={"on": today})


def appeal(actor: Actor, application: Application, *, grounds: str) -> None:
    """Record the applicant's appeal to the assembly against a refusal; RuleBrokenError when it comes too late."""
    check_state(state_of(application), ApplicationState.REFUSED)
    if is_for_assembly(application):
        raise RuleBrokenError(_("The assembly's decision is final."))
    today = today_here()
    period = find_appeal_period(application)
    check_appeal(period.last_day if period else None, today)
    if not grounds.strip():
        raise RuleBrokenError(_("Explain what the assembly should reconsider."))
    application.appealed_on = today
    application.appeal_grounds = grounds.strip()
    db.session.flush()
    record(actor, "application.appealed", "application", application.id, after={"grounds": application.appeal_grounds})


def withdraw(actor: Actor, application: Application) -> None:
    """Record that the applicant has taken the application back. That is possible until it is put to the vote."""
    check_state(state_of(application), ApplicationState.RECEIVED, ApplicationState.COMPLETE)
    application.withdrawn_on = today_here()
    db.session.flush()
    record(actor, "application.withdrawn", "application", application.id)
