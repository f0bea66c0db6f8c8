"""Applications as the secretariat sees them: from their examination to the answer and the appeal."""

from collections.abc import Callable
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.config import address
from govern.kernel.actor import Actor
from govern.people.members.actions import admitting
from govern.people.members.actions import applications as actions
from govern.people.members.forms.applications import (
    FINDING_NAMES,
    STATE_NAMES,
    AnswerForm,
    AppealForm,
    ApplicantForm,
    ExamineForm,
    application_form_for,
    examination_form_for,
)
from govern.people.members.forms.fields import texts_of
from govern.people.members.models import Application
from govern.people.members.queries.applications import (
    find_appeal_period,
    is_for_assembly,
    list_answers,
    list_applications,
    list_criteria,
    list_rivals,
)
from govern.people.members.queries.applications import get_application as load
from govern.people.members.queries.categories import get_category, list_categories
from govern.people.members.queries.composition import share_inside
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.routes.applying import status_address
from govern.people.members.routes.blueprint import bp
from govern.people.members.rules.access import may_manage_members
from govern.people.members.rules.admission import Finding, state_of
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt, editing, flash_message, submitted, text_value
from govern.web.pages import page


@bp.get("/applications")
@allow(may_manage_members)
def applications() -> Response:
    everything = request.args.get("show") == "all"
    return page(
        "members/applications.html",
        rows=list_applications(open_only=not everything),
        state_of=state_of,
        everything=everything,
        public_form=address("/members/apply") if get_by_laws().open_to_public else "",
        states=STATE_NAMES,
        today=today_here(),
    )


@bp.get("/applications/<int:application_id>")
@allow(may_manage_members, application=load)
def application(application: Application) -> Response:
    """Show one application: its answers and findings, its competitors, and the next step."""
    return _page(application)


def _page(application: Application, sent_form: Any = None) -> Response:
    """Render the page of an application. ``sent_form``: whichever of its forms was just refused."""
    today = today_here()
    answers = list_answers(application.id)
    if isinstance(sent_form, ExamineForm):
        form = sent_form
    else:
        form = examination_form_for(answers, blank=True)
        # The buttons of the other steps have no fields, so their refusals appear above the examination.
        if sent_form is not None:
            form.form_errors = sent_form.form_errors
    share = share_inside(today)
    return page(
        "members/application.html",
        form=form,
        application=application,
        state=state_of(application),
        states=STATE_NAMES,
        findings=FINDING_NAMES,
        answers=answers,
        rivals=list_rivals(application, today),
        share=share,
        after=share.with_applicant(inside=application.inside_territory),
        laws=get_by_laws(),
        today=today,
        period=find_appeal_period(application),
        is_final=is_for_assembly(application),
        link=status_address(application.number),
    )


@bp.route("/applications/new", methods=["GET", "POST"])
@allow(may_manage_members)
def new_application() -> Response:
    """Choose the category, then enter an application that came on paper."""
    code = request.args.get("category", "")
    if not code and request.method != "POST":
        return page("members/apply_category.html", categories=list_categories(), office=True, closed=False)
    category = get_category(code)
    criteria = list_criteria(category.id)
    form = application_form_for(criteria)

    def act() -> Application:
        answers = form.answers(criteria)
        return actions.submit_application(
            actor(), category=category, answers=answers, link=status_address, **form.values()
        )

    if form.validate_on_submit() and (application := attempt(form, act)):
        flash_message(_("Application %(number)s has been received.", number=application.number))
        return _at(application.id)
    return page("members/new_application.html", form=form, category=category, criteria=criteria)


def _at(application_id: int) -> Response:
    return redirect(url_for("members.application", application_id=application_id), code=303)


@bp.post("/applications/<int:application_id>/examine")
@allow(may_manage_members, application=load)
def examine(application: Application) -> Response:
    answers = list_answers(application.id)
    form = examination_form_for(answers, blank=False)
    if submitted(form, lambda: actions.examine(actor(), application, form.findings(answers)), _("Saved.")):
        return _at(application.id)
    return _page(application, form)


def _step(application: Application, action: Callable[[Actor, Application], object], message: str) -> Response:
    """Take a step that needs no input, and go back to the application with ``message``."""
    form = PlainForm()
    if submitted(form, lambda: action(actor(), application), message):
        return _at(application.id)
    return _page(application, form)


@bp.post("/applications/<int:application_id>/complete")
@allow(may_manage_members, application=load)
def complete_application(application: Application) -> Response:
    return _step(application, actions.complete, _("Application marked as complete"))


@bp.post("/applications/<int:application_id>/propose")
@allow(may_manage_members, application=load)
def propose_application(application: Application) -> Response:
    return _step(application, admitting.propose, _("The motion and the vote have been drafted."))


@bp.post("/applications/<int:application_id>/propose-appeal")
@allow(may_manage_members, application=load)
def propose_appeal(application: Application) -> Response:
    return _step(application, admitting.propose_appeal, _("The appeal has been put to the assembly."))


@bp.post("/applications/<int:application_id>/withdraw")
@allow(may_manage_members, application=load)
def withdraw_application(application: Application) -> Response:
    return _step(application, actions.withdraw, _("Application withdrawn"))


@bp.route("/applications/<int:application_id>/answer", methods=["GET", "POST"])
@allow(may_manage_members, application=load)
def answer_application(application: Application) -> Response:
    """Send the decision to the applicant. The criteria that were not met are offered as its reasons."""
    form = AnswerForm()
    if not form.is_submitted():
        not_met = [answer for answer in list_answers(application.id) if answer.finding is Finding.NOT_MET]
        form.reasons.data = "\n".join(f"{answer.criterion.question}: {answer.reason}" for answer in not_met)

    def act() -> None:
        link = status_address(application.number)
        actions.tell_applicant(actor(), application, reasons=text_value(form.reasons), link=link)

    if submitted(form, act, _("Reply to the applicant issued")):
        return _at(application.id)
    return page("members/answer_application.html", form=form, application=application)


@bp.post("/applications/<int:application_id>/posted")
@allow(may_manage_members, application=load)
def refusal_posted(application: Application) -> Response:
    return _step(application, actions.note_refusal_posted, _("Saved."))


@bp.route("/applications/<int:application_id>/appeal", methods=["GET", "POST"])
@allow(may_manage_members, application=load)
def appeal_application(application: Application) -> Response:
    """Enter an appeal that reached the secretariat, such as by letter."""
    form = AppealForm()

    def act() -> None:
        actions.appeal(actor(), application, grounds=text_value(form.grounds))

    if submitted(form, act, _("Appeal received")):
        return _at(application.id)
    return page("members/appeal_application.html", form=form, application=application)


@bp.route("/applications/<int:application_id>/edit", methods=["GET", "POST"])
@allow(may_manage_members, application=load)
def edit_application(application: Application) -> Response:
    form = editing(ApplicantForm, obj=application)
    back = url_for(".application", application_id=application.id)

    def act() -> None:
        actions.change_applicant(actor(), application, **texts_of(form, "name", "contact", "email"))

    if submitted(form, act, _("Saved.")):
        return redirect(back, code=303)
    return page("layouts/edit.html", form=form, name=application.name, back=back)
