"""One's own account: profile, password, sessions, and the capacity to act in."""

from datetime import datetime

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.catalogues import languages
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.people.accounts import keys
from govern.people.accounts.actions import login
from govern.people.accounts.actions.auth_methods import change_password, save_profile
from govern.people.accounts.actions.login import end_session, end_sessions
from govern.people.accounts.actions.proofs import check_password
from govern.people.accounts.forms import EndSessionForm, PasswordForm, ProfileForm, secret
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.questions import list_asked
from govern.people.accounts.queries.sessions import count_recovery_codes, get_session, list_sessions
from govern.people.accounts.routes.blueprint import bp
from govern.people.accounts.routes.devices import visitor
from govern.people.accounts.routes.session import onward
from govern.people.accounts.rules import sign_in
from govern.people.accounts.rules.access import is_signed_in
from govern.people.accounts.rules.sign_in import SHORTEST_PASSWORD, asks_present_password
from govern.services.cluster.queries import translated_for
from govern.web import acting
from govern.web.access import actor, allow
from govern.web.forms import flash_message, text_value
from govern.web.pages import page
from govern.web.transaction import release


def _profile(*, sent: bool = True) -> ProfileForm:
    """Return the form as it was ``sent``, where a field that is left out keeps its value; or as it is stored."""
    user = get_user(actor().user_id)
    if sent:
        form = ProfileForm(obj=user)
    else:
        form = ProfileForm(formdata=None, obj=user)
    form.guard(ProfileForm(formdata=None, obj=user))
    return form.offer({"": _("Cluster default")} | languages())


def _account(form: ProfileForm) -> Response:
    me = actor()
    codes_left = 0
    if current_user.has_second_step:
        codes_left = count_recovery_codes(me.user_id)
    return page(
        "accounts/account.html",
        form=form,
        user=get_user(me.user_id),
        capacities=current_user.capacities,
        asked=list_asked(me.user_id),
        sessions=list_sessions(me),
        this_session=current_user.session_id,
        codes_left=codes_left,
    )


@bp.route("/account", methods=["GET", "POST"])
@allow(is_signed_in)
def account() -> Response:
    """Show everything about the own account, and save name, colours and language."""
    form = _profile()
    if not form.validate_on_submit():
        return _account(form)
    user = get_user(actor().user_id)
    given = {field: text_value(form[field]) for field in ("name", "phone", "theme", "locale")}
    save_profile(actor(), user, **given)
    with translated_for(user):  # the next page has the language that was chosen
        flash_message(_("Saved."))
    return redirect(url_for("accounts.account"), code=303)


@bp.post("/switch-hat")
@allow(is_signed_in)
def switch_capacity() -> Response:
    own = frozenset(capacity.key for capacity in current_user.capacities)
    login.switch_capacity(actor(), current_user.session_id, request.form.get("hat", ""), own)
    acting.stop_naming_in_links()
    return onward(request.form.get("next"))


@bp.route("/account/password", methods=["GET", "POST"])
@allow(is_signed_in)
def password() -> Response:
    """Change the password, or choose the first one; compare and hash while no lock is held."""
    form = PasswordForm()
    me = actor()
    if form.validate_on_submit() and (hashed := _new_hash(form)):
        user = get_user(me.user_id)
        change_password(me, user, hashed, keep=current_user.session_id)
        flash_message(_("Your password has been changed. All other devices have been signed out."))
        return redirect(url_for("accounts.account"), code=303)
    return page(
        "accounts/password.html",
        form=form,
        user=get_user(actor().user_id),
        fresh=sign_in.is_fresh(*describe_sign_in()),
        asks_present=sign_in.asks_present_password(*describe_sign_in()),
        shortest=SHORTEST_PASSWORD,
    )


def describe_sign_in() -> tuple[str, datetime, datetime]:
    """Return how and when the person signed in, and the present time, as the rules on a fresh sign-in take them."""
    return current_user.method, current_user.signed_in_at, clock.now()


def _new_hash(form: PasswordForm) -> str:
    """Check the present and the new password. Return the hash of the new one, or "" with the reason on the form."""
    user = get_user(actor().user_id)
    key = user.id
    email = user.email
    name = user.name
    has_one = user.password_hash is not None
    # Hashing is slow, so the database is released first. What is needed of the person was read above.
    release()
    asked = has_one and asks_present_password(*describe_sign_in())
    if asked and not check_password(email, secret(form.current), visitor=visitor(), only=key):
        form.current.errors = [_("The current password you entered is incorrect.")]
        return ""
    if not has_one and not sign_in.is_fresh(*describe_sign_in()):
        raise NotAllowedError(
            _(
                "To set your first password, sign in again using an email link. "
                "You will then have half an hour to set it."
            )
        )
    try:
        sign_in.check_password(secret(form.password), email=email, name=name)
    except RuleBrokenError as broken:
        form.password.errors = [str(broken)]
        return ""
    return keys.hash_password(secret(form.password))


@bp.post("/account/sessions/end")
@allow(is_signed_in)
def session_end() -> Response:
    form = EndSessionForm()
    me = actor()
    if not form.validate_on_submit():
        profile = _profile(sent=False)
        profile.form_errors.extend(str(error) for error in form.session.errors)
        return _account(profile)
    if text_value(form.session) == "others":
        end_sessions(me, me.user_id, keep=current_user.session_id)
        flash_message(_("You have been signed out on all other devices."))
    else:
        chosen = get_session(me, int(text_value(form.session)))
        end_session(me, chosen)
        flash_message(_("%(browser)s has been signed out.", browser=chosen.browser or _("The device")))
    return redirect(url_for("accounts.account", _anchor="sessions"), code=303)
