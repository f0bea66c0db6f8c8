"""Applications: the applicant's own pages, and their examination in the secretariat."""

from datetime import timedelta
from typing import Any

from flask import current_app, redirect, request, url_for
from flask_babel import gettext as _
from itsdangerous import BadSignature, URLSafeSerializer
from werkzeug.wrappers import Response

from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.people.accounts.actions.login import count_attempt
from govern.people.accounts.routes.login import remote_network
from govern.people.accounts.rules import Limit
from govern.people.members import rules
from govern.people.members.actions import applications as actions
from govern.people.members.forms import (
    FINDING_NAMES,
    STATE_NAMES,
    AnswerForm,
    AppealForm,
    ApplicationForm,
    CriterionForm,
    ask,
    examination,
)
from govern.people.members.models import Application, Category, Criterion
from govern.people.members.queries.applications import (
    find_application,
    get_criterion,
    list_answers,
    list_applications,
    list_criteria,
    list_rivals,
)
from govern.people.members.queries.applications import get_application as load
from govern.people.members.queries.composition import share_inside
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.queries.register import get_category, list_categories
from govern.people.members.routes import bp
from govern.people.members.rules.admission import ApplicationState, state_of
from govern.services.cluster.queries import today_here
from govern.services.jobs.rules import submission_key
from govern.web.access import actor, allow, public
from govern.web.forms import PlainForm, attempt, flash_message, run_and_flash, submitted, text_value
from govern.web.pages import page

# --- Signed addresses for applicants: whoever has one may see that application, and nobody else.


def _signer() -> URLSafeSerializer:
    return URLSafeSerializer(current_app.config["SECRET_KEY"], salt="application")


def status_address(number: str) -> str:
    return url_for("members.application_status", token=_signer().dumps(number), _external=True)


def application_behind(token: str) -> Application:
    """The application the link was made for; NotFoundError for any other text."""
    try:
        number = _signer().loads(token)
    except BadSignature:
        raise NotFoundError from None
    if (found := find_application(str(number))) is None:
        raise NotFoundError
    return found


# --- Applications in the secretariat: the list, one application from examination to the answer, the criteria.


@bp.get("/applications")
@allow(rules.may_manage_members)
def applications() -> Response:
    everything = request.args.get("show") == "all"
    return page(
        "members/applications.html",
        rows=list_applications(open_only=not everything),
        state_of=state_of,
        everything=everything,
        states=STATE_NAMES,
        today=today_here(),
    )


@bp.get("/applications/<int:application_id>")
@allow(rules.may_manage_members, application=load)
def application(application: Application) -> Response:
    """One application: what is asked, what was found, whom it touches, what comes next."""
    return _page(application)


def _page(found: Application, form: Any = None) -> Response:
    today, laws, answers = today_here(), get_by_laws(), list_answers(found.id)
    shown = examination(answers, blank=True)
    if form is not None and hasattr(form, "findings"):
        shown = form
    elif form is not None:
        shown.form_errors = form.form_errors
    share = share_inside(today)
    return page(
        "members/application.html",
        form=shown,
        application=found,
        state=state_of(found),
        states=STATE_NAMES,
        findings=FINDING_NAMES,
        answers=answers,
        rivals=list_rivals(found, today),
        share=share,
        after=share.with_applicant(inside=found.inside_territory),
        laws=laws,
        today=today,
        link=status_address(found.number),
    )


@bp.route("/applications/new", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def new_application() -> Response:
    """Choose the category, then enter the application that came on paper."""
    code = request.args.get("category", "")
    if not code and request.method != "POST":
        return page("members/apply_category.html", categories=list_categories(), office=True, closed=False)
    category = get_category(code)
    criteria = list_criteria(category.id)
    form = ask(criteria)

    def act() -> Application:
        values, answers = form.values(), form.answers(criteria)
        return actions.submit_application(actor(), category=category, answers=answers, link=status_address, **values)

    if form.validate_on_submit() and (made := attempt(form, act)):
        flash_message(_("The application %(number)s is received.", number=made.number))
        return _at(made.id)
    return page("members/new_application.html", form=form, category=category, criteria=criteria)


def _at(application_id: int) -> Response:
    return redirect(url_for("members.application", application_id=application_id), code=303)


@bp.post("/applications/<int:application_id>/examine")
@allow(rules.may_manage_members, application=load)
def examine(application: Application) -> Response:
    answers = list_answers(application.id)
    form = examination(answers, blank=False)
    if submitted(form, lambda: actions.examine(actor(), application, form.findings(answers)), _("Saved.")):
        return _at(application.id)
    return _page(application, form)


def _step(application: Application, action: Any, said: str) -> Response:
    form = PlainForm()
    if submitted(form, lambda: action(actor(), application), said):
        return _at(application.id)
    return _page(application, form)


@bp.post("/applications/<int:application_id>/complete")
@allow(rules.may_manage_members, application=load)
def complete_application(application: Application) -> Response:
    return _step(application, actions.complete, _("Application completed"))


@bp.post("/applications/<int:application_id>/propose")
@allow(rules.may_manage_members, application=load)
def propose_application(application: Application) -> Response:
    return _step(application, actions.propose, _("The motion is drafted and its vote prepared."))


@bp.post("/applications/<int:application_id>/propose-appeal")
@allow(rules.may_manage_members, application=load)
def propose_appeal(application: Application) -> Response:
    return _step(application, actions.propose_appeal, _("The appeal is put to the assembly."))


@bp.post("/applications/<int:application_id>/withdraw")
@allow(rules.may_manage_members, application=load)
def withdraw_application(application: Application) -> Response:
    return _step(application, actions.withdraw, _("Application withdrawn"))


@bp.route("/applications/<int:application_id>/answer", methods=["GET", "POST"])
@allow(rules.may_manage_members, application=load)
def answer_application(application: Application) -> Response:
    form = AnswerForm()
    if not form.is_submitted():
        form.reasons.data = "\n".join(
            f"{answer.criterion.question}: {answer.reason}"
            for answer in list_answers(application.id)
            if answer.finding.value == "not_met"
        )

    def act() -> None:
        actions.tell_applicant(
            actor(), application, reasons=text_value(form.reasons), link=status_address(application.number)
        )

    if submitted(form, act, _("The answer is sent.")):
        return _at(application.id)
    return page("members/answer_application.html", form=form, application=application)


@bp.route("/applications/<int:application_id>/appeal", methods=["GET", "POST"])
@allow(rules.may_manage_members, application=load)
def appeal_application(application: Application) -> Response:
    form = AppealForm()
    if submitted(
        form,
        lambda: actions.appeal(actor(), application, grounds=text_value(form.grounds)),
        _("Appeal received"),
    ):
        return _at(application.id)
    return page("members/appeal_application.html", form=form, application=application)


@bp.route("/criteria", methods=["GET", "POST"])
@allow(rules.may_manage_members)
def criteria() -> Response:
    categories = list_categories()
    form = CriterionForm().offer(categories)
    names = {category.id: category.name for category in categories}

    def act() -> None:
        category = get_category(text_value(form.category)) if text_value(form.category) else None
        actions.add_criterion(
            actor(), question=text_value(form.question), evidence=text_value(form.evidence), category=category
        )

    if submitted(form, act, _("Saved.")):
        return redirect(url_for("members.criteria"), code=303)
    return page("members/criteria.html", form=form, criteria=list_criteria(), names=names)


@bp.post("/criteria/<int:criterion_id>/retire")
@allow(rules.may_manage_members, criterion=get_criterion)
def retire_criterion(criterion: Criterion) -> Response:
    run_and_flash(lambda: actions.retire_criterion(actor(), criterion), _("Removed."))
    return redirect(url_for("members.criteria"), code=303)


# --- The applicant's own pages: apply, follow the application, appeal. No sign-in; the link is the key.

BY_ADDRESS = Limit("application-address", 10, timedelta(hours=1))
"""An office applies once; ten an hour from one address are a machine."""


def _applicant(name: str) -> Actor:
    return Actor(user_id=0, name=name, label="applicant")


@bp.route("/apply", methods=["GET", "POST"])
@public("Anybody may apply for membership")
def apply_form() -> Response:
    if request.method == "POST":
        count_attempt((BY_ADDRESS, remote_network()))
    code, closed = request.args.get("category", ""), not get_by_laws().open_to_public
    if not code or closed:
        if request.method == "POST":
            raise NotFoundError
        categories = [] if closed else list_categories()
        return page("members/apply_category.html", categories=categories, office=False, closed=closed)
    category = get_category(code)
    criteria = list_criteria(category.id)
    form = ask(criteria)
    if form.validate_on_submit() and (made := attempt(form, lambda: _receive(form, category, list(criteria)))):
        return redirect(status_address(made.number), code=303)
    return page("members/apply.html", form=form, category=category, criteria=criteria)


def _receive(form: ApplicationForm, category: Category, criteria: list[Criterion]) -> Application:
    values, answers = form.values(), form.answers(criteria)
    who, today = _applicant(values["contact"]), today_here()
    # Who presses twice applies once: nothing that was typed differs.
    typed_in = {name: str(value) for name, value in values.items()} | {str(key): said for key, said in answers.items()}
    sent = submission_key(today.isoformat(), "application", 0, category.code, typed_in)
    return actions.submit_application(who, category=category, answers=answers, link=status_address, sent=sent, **values)


@bp.get("/apply/status/<token>")
@public("Whoever holds the link of an application may follow it, and appeal")
def application_status(token: str) -> Response:
    """Where the application stands, by when there is an answer, and what can be done."""
    return _status(token, AppealForm(formdata=None))


def _status(token: str, form: AppealForm) -> Response:
    found = application_behind(token)
    today, state = today_here(), state_of(found)
    told = found.told_on is not None or state in {ApplicationState.APPEALED, ApplicationState.DECIDED}
    return page(
        "members/application_status.html",
        form=form,
        token=token,
        application=found,
        state=state,
        told=told,
        may_appeal=state is ApplicationState.REFUSED and found.appeal_on is not None and today <= found.appeal_on,
    )


@bp.post("/apply/status/<token>/appeal")
@public("Whoever holds the link of an application may follow it, and appeal")
def appeal_by_link(token: str) -> Response:
    form, found = AppealForm(), application_behind(token)
    who = _applicant(found.contact)
    if submitted(
        form,
        lambda: actions.appeal(who, found, grounds=text_value(form.grounds)),
        _("Your appeal is received. The assembly decides on it."),
    ):
        return redirect(url_for("members.application_status", token=token), code=303)
    return _status(token, form)
