"""Signing in by password and second step, asking for a link, and signing out."""

from flask import current_app, g, redirect, request, session, url_for
from flask_babel import gettext as _
from flask_login import current_user, logout_user
from werkzeug.wrappers import Response

from govern.extensions import login_manager
from govern.kernel import clock
from govern.kernel.errors import NotFoundError, TooManyError
from govern.people.accounts.actions.login import ask_for_link, end_session
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.actions.proofs import check_code, check_password, count_link
from govern.people.accounts.forms import CodeForm, LinkForm, SignInForm, secret
from govern.people.accounts.queries.demo import list_demo_appointments, list_demo_people
from govern.people.accounts.queries.people import get_appointment, get_user
from govern.people.accounts.queries.sessions import get_session
from govern.people.accounts.queries.signed_in import SignedIn, capacity_of, load_signed_in
from govern.people.accounts.routes.blueprint import bp
from govern.people.accounts.routes.devices import remote_address, visitor
from govern.people.accounts.routes.session import (
    first_step_done,
    half_way,
    has_lost_vote,
    is_limited,
    let_in,
    onward,
    permitted_role,
    reaches,
    still_sealed,
)
from govern.people.accounts.rules.browsers import is_this_machine, local_path
from govern.people.accounts.rules.sign_in import LINK_LIFETIME, PASSWORD_PAGE
from govern.services.cluster.queries import find_cluster
from govern.web import acting
from govern.web.access import public
from govern.web.forms import PlainForm, flash_message, prefilled, text_value
from govern.web.pages import page
from govern.web.transaction import release


def _demo_here() -> bool:
    here = is_this_machine(remote_address(), request.host)
    return bool(current_app.config["GOVERN"].is_demo and here)


def _sign_in_page(form: SignInForm, *, status: int = 200) -> Response:
    people = []
    others = []
    if _demo_here() and (cluster := find_cluster()):
        people = list_demo_people(clock.today(cluster.zone))
        shown = {person.appointment_id for person in people}
        everybody = list_demo_appointments(clock.today(cluster.zone))
        others = [person for person in everybody if person.appointment_id not in shown]
    return page(
        "accounts/sign_in.html",
        status=status,
        form=form,
        people=people,
        others=others,
        role_names=ROLE_NAMES,
        came_by_link=is_limited(),
    )


@bp.route("/sign-in", methods=["GET", "POST"])
@public("Anybody may sign in")
def sign_in() -> Response:
    next_url = local_path(request.args.get("next"))
    form = prefilled(SignInForm, next=next_url)
    if not form.is_submitted() and current_user.is_authenticated:
        return onward(next_url)
    if not form.validate_on_submit():
        return _sign_in_page(form)
    release()
    try:
        found = check_password(text_value(form.email), secret(form.password), visitor=visitor())
    except TooManyError as locked:  # on the page with the other way in
        form.form_errors.append(str(locked))
        answer = _sign_in_page(form, status=429)
        answer.headers["Retry-After"] = str(locked.seconds)
        return answer
    if len(found) > 1:
        form.form_errors.append(
            _("More than one person uses this email address and password. Ask for a sign-in link by email instead.")
        )
    elif not found:
        form.form_errors.append(_("The email address or password is incorrect. Try again, or ask for a link by email."))
    else:
        return first_step_done(found[0], method="password", next_url=form.next.data)
    return _sign_in_page(form)


@bp.post("/sign-in/link")
@public("Anybody may sign in")
def link_create() -> Response:
    """Send a link. Known and unknown addresses get the same answer after the same work."""
    form = LinkForm()
    if not form.validate_on_submit():
        filled = SignInForm(formdata=None, email=text_value(form.email), next=text_value(form.next))
        filled.email.errors = form.email.errors
        return _sign_in_page(filled)
    return _send_link(text_value(form.email), local_path(form.next.data))


@bp.route("/sign-in/forgotten", methods=["GET", "POST"])
@public("Anybody may sign in")
def forgotten() -> Response:
    """Send a link that signs in, with the second step if there is one, and leads on to a new password."""
    form = LinkForm()
    if form.validate_on_submit():
        return _send_link(text_value(form.email), PASSWORD_PAGE)
    return page("accounts/forgotten.html", form=form)


def _send_link(email: str, next_url: str) -> Response:
    release()
    count_link(email, visitor=visitor())
    base = current_app.config["GOVERN"].origin + url_for("accounts.link", token="")
    ask_for_link(email, address_of_links=base, next_url=next_url)
    return redirect(url_for("accounts.link_sent"), code=303)


@bp.get("/sign-in/link-sent")
@public("Anybody may sign in")
def link_sent() -> Response:
    minutes = int(LINK_LIFETIME.total_seconds() // 60)
    return page("accounts/link_sent.html", minutes=minutes, to_ballot=request.args.get("to") == "ballot")


@bp.route("/sign-in/second-step", methods=["GET", "POST"])
@public("Anybody may sign in")
def second_step() -> Response:
    form = CodeForm()
    state = half_way()
    if state is None:
        if form.is_submitted():
            flash_message(_("Your sign-in attempt has timed out. Start again."), kind="warn")
        return redirect(url_for("accounts.sign_in"), code=303)
    if form.validate_on_submit():
        release()
        if check_code(state["user"], text_value(form.code), visitor=visitor()):
            user = get_user(state["user"])
            if still_sealed(user, state):
                method = f"{state['method']}+code"
                return let_in(
                    user,
                    method=method,
                    next_url=state["next"],
                    capacity_key=state.get("hat", ""),
                    accepts=state.get("accepted", ()),
                )
        form.code.errors = [
            _("This code is incorrect or has already been used. Enter the current code from your authenticator.")
        ]
    return page("accounts/second_step.html", form=form)


@bp.post("/sign-out")
@public("Anybody may sign out")
def sign_out() -> Response:
    if PlainForm().validate_on_submit() and current_user.is_authenticated:
        me = current_user.actor
        end_session(me, get_session(me, current_user.session_id))
        logout_user()
        session.clear()
        flash_message(_("Signed out"))
    return redirect(url_for("accounts.sign_in"), code=303)


def _demo_let_in(appointment_id: int) -> Response:
    if not _demo_here():
        raise NotFoundError
    appointment = get_appointment(appointment_id)
    next_url = request.form.get("next")
    return let_in(appointment.user, method="demo", next_url=next_url, capacity_key=capacity_of(appointment))


@bp.post("/demo-sign-in/<int:appointment_id>")
@public("Anybody may try the demonstration, on its own machine only")
def demo_sign_in(appointment_id: int) -> Response:
    return _demo_let_in(appointment_id)


@bp.post("/demo-sign-in")
@public("Anybody may try the demonstration, on its own machine only")
def demo_sign_in_other() -> Response:
    return _demo_let_in(request.form.get("appointment", 0, type=int))


def load_person(token: str) -> SignedIn | None:
    if g.get("database_failed") or not reaches(request.path):
        return None
    found = load_signed_in(token, permitted_role(acting.requested_role()))
    if found is None:
        return None
    if is_limited():
        if has_lost_vote(found):
            return None
        found.roles = (found.actor,)
    if found.actor.capacity_key != found.chosen:
        acting.name_in_links(found.actor.capacity_key)
    return found


login_manager.user_loader(load_person)
