"""Setting up the second step, and taking it away."""

from flask import abort, current_app, redirect, request, session, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.kernel.errors import NotAllowedError
from govern.people.accounts import keys
from govern.people.accounts.actions.auth_methods import renew_recovery_codes, start_second_step, stop_second_step
from govern.people.accounts.actions.proofs import check_code
from govern.people.accounts.forms import CodeForm
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.sessions import count_recovery_codes
from govern.people.accounts.routes.account import describe_sign_in
from govern.people.accounts.routes.blueprint import bp
from govern.people.accounts.routes.devices import visitor
from govern.people.accounts.rules import sign_in
from govern.people.accounts.rules.access import is_signed_in
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt, flash_message, text_value
from govern.web.pages import page
from govern.web.transaction import release

WAITING = "authenticator_waiting"


@bp.before_app_request
def ask_for_second_step() -> Response | None:
    """Keep all other pages closed until a second step is set up, where the installation requires one."""
    wanted_of = current_app.config["GOVERN"].second_step
    area = (request.endpoint or "").partition(".")[0]
    if not wanted_of or area in {"accounts", "static"}:  # the account stays open, or nobody could set it up
        return None
    if not current_user.is_authenticated:
        return None
    if not sign_in.owes_second_step(actor(), wanted_of, has_one=current_user.has_second_step):
        return None
    flash_message(_("Set up two-step verification first. Your role requires it."), kind="warn")
    return redirect(url_for("accounts.account", _anchor="ways-in"), code=303)


@bp.post("/account/second-step/start")
@allow(is_signed_in)
def second_step_start() -> Response:
    """Make a secret; it waits in this browser's cookie until a first code proves that it arrived."""
    if not sign_in.is_fresh(*describe_sign_in()):
        raise NotAllowedError(
            _("Sign out and sign in again first. You can only make this change within half an hour of signing in.")
        )
    if PlainForm().validate_on_submit() and not current_user.has_second_step:
        session[WAITING] = keys.new_totp_secret()
        return redirect(url_for("accounts.second_step_new"), code=303)
    return redirect(url_for("accounts.account"), code=303)


@bp.get("/account/second-step/new")
@allow(is_signed_in)
def second_step_new() -> Response:
    """Show the code to scan and ask for the first code."""
    if WAITING not in session:
        return redirect(url_for("accounts.account"), code=303)
    return page("accounts/second_step_new.html", form=CodeForm(formdata=None), secret=session[WAITING])


@bp.get("/account/second-step/qr.svg")
@allow(is_signed_in)
def second_step_qr() -> Response:
    """Send the code to scan as a file, because the content security policy allows no inline images."""
    if WAITING not in session:
        abort(404)
    shown = keys.totp_address(session[WAITING], email=get_user(actor().user_id).email, issuer=current_user.cluster.name)
    return current_app.response_class(keys.qr_svg(shown), mimetype="image/svg+xml")


@bp.post("/account/second-step")
@allow(is_signed_in)
def second_step_save() -> Response:
    """Switch it on and show the recovery codes, this once."""
    form = CodeForm()
    secret = session.get(WAITING)
    if secret is None or current_user.has_second_step:
        return redirect(url_for("accounts.account"), code=303)
    if form.validate_on_submit():
        user = get_user(actor().user_id)
        codes = attempt(form, lambda: start_second_step(actor(), user, secret=secret, code=text_value(form.code)))
        if codes is not None:
            session.pop(WAITING)
            return page("accounts/recovery_codes.html", codes=codes)
    return page("accounts/second_step_new.html", form=form, secret=secret)


@bp.get("/account/second-step/change")
@allow(is_signed_in)
def second_step_edit() -> Response:
    """New recovery codes, or no second step any more; both ask for one more code."""
    if not current_user.has_second_step:
        return redirect(url_for("accounts.account"), code=303)
    return _change_page(CodeForm(formdata=None))


def _change_page(form: CodeForm) -> Response:
    left = count_recovery_codes(actor().user_id)
    return page("accounts/second_step_edit.html", form=form, codes_left=left)


def _code_is_right(form: CodeForm) -> bool:
    if not form.validate_on_submit():
        return False
    user_id = actor().user_id
    release()
    if check_code(user_id, text_value(form.code), visitor=visitor()):
        return True
    form.code.errors = [
        _("This code is incorrect or has already been used. Enter the current code from your authenticator.")
    ]
    return False


@bp.post("/account/second-step/codes")
@allow(is_signed_in)
def second_step_codes() -> Response:
    form = CodeForm()
    if not _code_is_right(form):
        return _change_page(form)
    codes = renew_recovery_codes(actor(), get_user(actor().user_id))
    return page("accounts/recovery_codes.html", codes=codes)


@bp.post("/account/second-step/stop")
@allow(is_signed_in)
def second_step_stop() -> Response:
    form = CodeForm()
    if not _code_is_right(form):
        return _change_page(form)
    stop_second_step(actor(), get_user(actor().user_id))
    flash_message(_("You no longer need a code from your authenticator to sign in."), kind="warn")
    return redirect(url_for("accounts.account"), code=303)
