"""The applicant's own pages: apply, follow the application, appeal. A signed link replaces signing in."""

from collections.abc import Sequence
from datetime import timedelta

from flask import current_app, redirect, request, url_for
from flask_babel import gettext as _
from itsdangerous import BadSignature, URLSafeSerializer
from werkzeug.wrappers import Response

from govern.kernel.actor import Actor
from govern.kernel.errors import NotFoundError
from govern.people.accounts.actions.attempts import count_attempt
from govern.people.accounts.routes.devices import remote_network
from govern.people.accounts.rules.limits import Limit
from govern.people.members.actions import applications as actions
from govern.people.members.forms.applications import AppealForm, ApplicationForm, application_form_for
from govern.people.members.models import Application, Category, Criterion
from govern.people.members.queries.applications import (
    find_appeal_period,
    find_application,
    is_for_assembly,
    list_criteria,
)
from govern.people.members.queries.categories import get_category, list_categories
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.routes.blueprint import bp
from govern.people.members.rules.admission import ApplicationState, state_of
from govern.services.cluster.queries import today_here
from govern.services.jobs.rules import submission_key
from govern.services.notifications.keys import check_made_before, find_logged_at, issue_stamp
from govern.web.access import public
from govern.web.forms import attempt, submitted, text_value
from govern.web.pages import page


def _signer() -> URLSafeSerializer:
    return URLSafeSerializer(current_app.config["SECRET_KEY"], salt="application")


def status_address(number: str) -> str:
    """Return the signed address at which the holder, and nobody else, may see this application."""
    token = _signer().dumps([number, issue_stamp()])
    return url_for("members.application_status", token=token, _external=True)


def application_behind(token: str) -> Application:
    """Return the application for which this link was signed; NotFoundError for any other text."""
    try:
        signed = _signer().loads(token)
    except BadSignature:
        raise NotFoundError from None
    # Links of earlier releases hold the number alone.
    number, *stamp = signed if isinstance(signed, list) else [signed]
    application = find_application(str(number))
    if application is None:
        raise NotFoundError
    check_made_before(find_logged_at("application.received", "application", application.id), *stamp)
    return application


BY_ADDRESS = Limit("application-address", 10, timedelta(hours=1))
"""An office applies once; ten an hour from one address are a machine."""


def _applicant(name: str) -> Actor:
    return Actor(user_id=0, name=name, label="applicant")


@bp.route("/apply", methods=["GET", "POST"])
@public("Anybody may apply for membership")
def apply_form() -> Response:
    """Let a visitor choose a category, and then apply with the criteria of that category."""
    if request.method == "POST":
        count_attempt((BY_ADDRESS, remote_network()))
    code = request.args.get("category", "")
    closed = not get_by_laws().open_to_public
    if not code or closed:
        if request.method == "POST":
            raise NotFoundError
        categories = [] if closed else list_categories()
        return page("members/apply_category.html", categories=categories, office=False, closed=closed)
    category = get_category(code)
    criteria = list_criteria(category.id)
    form = application_form_for(criteria)

    def act() -> Application:
        return _receive(form, category, criteria)

    if form.validate_on_submit() and (application := attempt(form, act)):
        return redirect(status_address(application.number), code=303)
    return page("members/apply.html", form=form, category=category, criteria=criteria)


def _receive(form: ApplicationForm, category: Category, criteria: Sequence[Criterion]) -> Application:
    values = form.values()
    answers = form.answers(criteria)
    # The key is made of the day and of everything typed, so a visitor who presses twice applies once.
    typed = {name: str(value) for name, value in values.items()}
    for criterion_id, answer in answers.items():
        typed[str(criterion_id)] = answer
    key = submission_key(today_here().isoformat(), "application", 0, category.code, typed)
    applicant = _applicant(values["contact"])
    return actions.submit_application(
        applicant, category=category, answers=answers, link=status_address, sent=key, **values
    )


@bp.get("/apply/status/<token>")
@public("Whoever holds the link of an application may follow it, and appeal")
def application_status(token: str) -> Response:
    """Show the applicant how far the application is, by when it is answered, and whether to appeal."""
    return _status(token, AppealForm(formdata=None))


def _status(token: str, form: AppealForm) -> Response:
    application = application_behind(token)
    state = state_of(application)
    # The page shows the board's decision only once the secretariat has sent it with its reasons.
    knows_decision = application.told_on is not None or state in {ApplicationState.APPEALED, ApplicationState.DECIDED}
    period = find_appeal_period(application)
    in_time = period is None or today_here() <= period.last_day
    return page(
        "members/application_status.html",
        form=form,
        token=token,
        application=application,
        state=state,
        told=knows_decision,
        period=period,
        may_appeal=state is ApplicationState.REFUSED
        and knows_decision
        and in_time
        and not is_for_assembly(application),
    )


@bp.post("/apply/status/<token>/appeal")
@public("Whoever holds the link of an application may follow it, and appeal")
def appeal_by_link(token: str) -> Response:
    form = AppealForm()
    application = application_behind(token)

    def act() -> None:
        actions.appeal(_applicant(application.contact), application, grounds=text_value(form.grounds))

    if submitted(form, act, _("We have received your appeal. The assembly will decide on it.")):
        return redirect(url_for("members.application_status", token=token), code=303)
    return _status(token, form)
