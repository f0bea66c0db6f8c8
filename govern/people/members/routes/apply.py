"""The applicant's own pages: apply, follow the application, appeal. No sign-in; the link is the key."""

from datetime import timedelta

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.people.accounts.actions.guards import count_attempt
from govern.people.accounts.rules import Limit
from govern.people.members.actions import applications as deeds
from govern.people.members.forms import STATE_NAMES, AppealForm, ApplicationForm, ask
from govern.people.members.models import Application, Category, Criterion
from govern.people.members.queries.applications import list_criteria
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.queries.register import get_category, get_category_by_id, list_categories
from govern.people.members.routes import bp
from govern.people.members.routes.links import application_behind, status_address
from govern.people.members.rules.admission import ApplicationState, appeal_by, state_of
from govern.services.cluster.queries import today_here
from govern.services.jobs.rules import submission_key
from govern.web.access import public
from govern.web.forms import accepted, attempt, flash_message, text_value
from govern.web.pages import page

BY_ADDRESS = Limit("application-address", 10, timedelta(hours=1))
"""An office applies once; ten an hour from one address are a machine."""


def _applicant(name: str) -> Actor:
    return Actor(user_id=0, name=name, label="applicant")


@bp.get("/apply")
@public("Anybody may apply for membership")
def apply_form() -> Response:
    """Choose the category, then answer its questions."""
    code, closed = request.args.get("category", ""), not get_by_laws().open_to_public
    if not code or closed:
        categories = [] if closed else list_categories()
        return page("members/apply_category.html", categories=categories, office=False, closed=closed)
    category = get_category(code)
    criteria = list_criteria(category.id)
    return page("members/apply.html", form=ask(criteria, blank=True), category=category, criteria=criteria)


@bp.post("/apply")
@public("Anybody may apply for membership")
def apply_create() -> Response:
    """Receive the application and go to its own page."""
    count_attempt((BY_ADDRESS, request.remote_addr or ""))
    if not get_by_laws().open_to_public:
        raise NotFoundError
    category = get_category(request.args.get("category", ""))
    criteria = list_criteria(category.id)
    form = ask(criteria, blank=False)
    if form.validate_on_submit() and (made := attempt(form, lambda: _receive(form, category, list(criteria)))):
        return redirect(status_address(made.number), code=303)
    return page("members/apply.html", form=form, category=category, criteria=criteria)


def _receive(form: ApplicationForm, category: Category, criteria: list[Criterion]) -> Application:
    values, answers = form.values(), form.answers(criteria)
    who, today = _applicant(values["contact"]), today_here()
    # Who presses twice applies once: nothing that was typed differs.
    typed_in = {name: str(value) for name, value in values.items()} | {str(key): said for key, said in answers.items()}
    sent = submission_key(today.isoformat(), "application", 0, category.code, typed_in)
    return deeds.submit_application(who, category=category, answers=answers, link=status_address, sent=sent, **values)


@bp.get("/apply/status/<token>")
@public("Whoever holds the link of an application may follow it, and appeal")
def application_status(token: str) -> Response:
    """Where the application stands, by when there is an answer, and what can be done."""
    return _status(token, AppealForm(formdata=None))


def _status(token: str, form: AppealForm) -> Response:
    found, laws = application_behind(token), get_by_laws()
    today, state = today_here(), state_of(found)
    appeal_on = appeal_by(found.told_on, laws.appeal_days) if found.told_on else None
    told = found.told_on is not None or state in {ApplicationState.APPEALED, ApplicationState.DECIDED}
    return page(
        "members/application_status.html",
        form=form,
        token=token,
        application=found,
        state=state,
        states=STATE_NAMES,
        told=told,
        category=get_category_by_id(found.category_id),
        answer_on=found.answer_on,
        appeal_on=appeal_on,
        may_appeal=state is ApplicationState.REFUSED and appeal_on is not None and today <= appeal_on,
    )


@bp.post("/apply/status/<token>/appeal")
@public("Whoever holds the link of an application may follow it, and appeal")
def appeal_by_link(token: str) -> Response:
    """Appeal against a refusal."""
    form, found = AppealForm(), application_behind(token)
    who = _applicant(found.contact)
    if form.validate_on_submit() and accepted(form, lambda: deeds.appeal(who, found, grounds=text_value(form.grounds))):
        flash_message(_("Your appeal is received. The assembly decides on it."))
        return redirect(url_for("members.application_status", token=token), code=303)
    return _status(token, form)
