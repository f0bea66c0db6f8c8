"""My account: profile, password, sessions, and for whom I act."""

from datetime import datetime

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.catalogues import languages
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.people.accounts import keys, rules
from govern.people.accounts.actions import sessions
from govern.people.accounts.actions.auth_methods import change_password, save_profile
from govern.people.accounts.actions.guards import check_password
from govern.people.accounts.actions.sessions import end_session, end_sessions
from govern.people.accounts.forms import EndSessionForm, PasswordForm, ProfileForm, secret
from govern.people.accounts.queries.asked import list_asked
from govern.people.accounts.queries.auth_methods import count_recovery_codes, get_session, list_sessions
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.routes import bp
from govern.people.accounts.routes.device import visitor
from govern.people.accounts.routes.login import onward
from govern.services.cluster.queries import translated_for
from govern.web import acting
from govern.web.access import actor, allow
from govern.web.forms import flash_message, text_value
from govern.web.pages import page
from govern.web.transaction import release


def _languages() -> dict[str, str]:
    return {"": _("As the cluster")} | languages()


def _profile(*, sent: bool) -> ProfileForm:
    user = get_user(actor().user_id)
    form = ProfileForm(obj=user) if sent else ProfileForm(formdata=None, obj=user)
    return form.offer(_languages())


def _account(form: ProfileForm) -> Response:
    me = actor()
    return page(
        "accounts/account.html",
        form=form,
        user=get_user(me.user_id),
        capacities=current_user.capacities,
        asked=list_asked(me.user_id),
        sessions=list_sessions(me),
        this_session=current_user.session_id,
        codes_left=count_recovery_codes(me.user_id) if current_user.has_second_step else 0,
    )


@bp.get("/account")
@allow(rules.is_signed_in)
def account() -> Response:
    """Everything about the own account on one page."""
    return _account(_profile(sent=False))


@bp.post("/account")
@allow(rules.is_signed_in)
def account_update() -> Response:
    """Save name, colours and language."""
    form = _profile(sent=True)
    if not form.validate_on_submit():
        return _account(form)
    user = get_user(actor().user_id)
    given = {field: text_value(form[field]) for field in ("name", "phone", "theme", "locale")}
    save_profile(actor(), user, **given)
    with translated_for(user):  # the next page has the language that was chosen
        flash_message(_("Your account is saved."))
    return redirect(url_for("accounts.account"), code=303)


@bp.post("/switch-hat")
@allow(rules.is_signed_in)
def switch_capacity() -> Response:
    """Act for somebody else from the next page on."""
    own = frozenset(capacity.key for capacity in current_user.capacities)
    sessions.switch_capacity(actor(), current_user.session_id, request.form.get("hat", ""), own)
    acting.forget()
    return onward(request.form.get("next"))


@bp.route("/account/password", methods=["GET", "POST"])
@allow(rules.is_signed_in)
def password() -> Response:
    """Change the password, or choose the first one; compare and hash while no lock is held."""
    form, me = PasswordForm(), actor()
    if form.validate_on_submit() and (hashed := _new_hash(form)):
        user = get_user(me.user_id)
        ended = change_password(me, user, hashed, keep=current_user.session_id)
        flash_message(_("Your password is changed. Other devices signed out: %(count)d.", count=ended))
        return redirect(url_for("accounts.account"), code=303)
    return page(
        "accounts/password.html",
        form=form,
        user=get_user(actor().user_id),
        fresh=rules.is_fresh(*_came()),
        asks_present=rules.asks_present_password(*_came()),
        shortest=rules.SHORTEST_PASSWORD,
    )


def _came() -> tuple[str, datetime, datetime]:
    """How and when the person signed in, and now."""
    return current_user.method, current_user.signed_in_at, clock.now()


def _new_hash(form: PasswordForm) -> str:
    """The hash of the new password, or "" with the reason on the form."""
    user = get_user(actor().user_id)
    key, email, name, has_one = user.id, user.email, user.name, user.password_hash is not None
    release()
    asked = has_one and rules.asks_present_password(*_came())
    if asked and not check_password(email, secret(form.current), visitor=visitor(), only=key):
        form.current.errors = [_("This is not your current password.")]
        return ""
    if not has_one and not rules.is_fresh(*_came()):
        raise NotAllowedError(
            _("Sign in again by a link first. You can set your first password within half an hour of signing in.")
        )
    try:
        rules.check_password(secret(form.password), email=email, name=name)
    except RuleBrokenError as broken:
        form.password.errors = [str(broken)]
        return ""
    return keys.hash_password(secret(form.password))


@bp.post("/account/sessions/end")
@allow(rules.is_signed_in)
def session_end() -> Response:
    """Sign one device out, or all others."""
    form, me = EndSessionForm(), actor()
    if not form.validate_on_submit():
        profile = _profile(sent=False)
        profile.form_errors.extend(str(error) for error in form.session.errors)
        return _account(profile)
    if text_value(form.session) == "others":
        ended = end_sessions(me, me.user_id, keep=current_user.session_id)
        flash_message(_("Other devices signed out: %(count)d.", count=ended))
    else:
        chosen = get_session(me, int(text_value(form.session)))
        end_session(me, chosen)
        flash_message(_("%(browser)s is signed out.", browser=chosen.browser or _("The device")))
    return redirect(url_for("accounts.account", _anchor="sessions"), code=303)
