"""My account: profile, name and address, password, second step, sessions, and what to do when they are lost."""

from collections.abc import Callable
from datetime import datetime

from flask import abort, current_app, redirect, request, session, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.catalogues import languages
from govern.kernel.errors import NotAllowedError, RuleBrokenError
from govern.people.accounts import keys, rules
from govern.people.accounts.actions import auth_methods, identity, login
from govern.people.accounts.actions.auth_methods import (
    change_password,
    renew_recovery_codes,
    save_profile,
    start_second_step,
    stop_second_step,
)
from govern.people.accounts.actions.login import check_code, check_password, end_session, end_sessions
from govern.people.accounts.actions.mailboxes import send_password_link as password_link
from govern.people.accounts.forms import (
    AddressForm,
    CodeForm,
    EndSessionForm,
    PasswordForm,
    ProfileForm,
    RescueForm,
    secret,
)
from govern.people.accounts.models import Rescue, User
from govern.people.accounts.queries.people import (
    count_recovery_codes,
    find_rescue,
    get_rescue,
    get_session,
    get_user,
    has_two_rescuers,
    list_asked,
    list_sessions,
)
from govern.people.accounts.routes import bp, people_bp
from govern.people.accounts.routes.login import HALF_WAY, half_way, onward, visitor
from govern.services.cluster.queries import translated_for
from govern.web import acting
from govern.web.access import actor, allow, public
from govern.web.forms import PlainForm, attempt, flash_message, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import release

# --- My account: profile, password, sessions, and for whom I act.


def _profile(*, sent: bool = True) -> ProfileForm:
    """Return the form as it was ``sent``, where a field that is left out keeps its value; or as it is stored."""
    user = get_user(actor().user_id)
    form = ProfileForm(obj=user) if sent else ProfileForm(formdata=None, obj=user)
    form.guard(ProfileForm(formdata=None, obj=user))
    return form.offer({"": _("As the cluster")} | languages())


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


@bp.route("/account", methods=["GET", "POST"])
@allow(rules.is_signed_in)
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
@allow(rules.is_signed_in)
def switch_capacity() -> Response:
    own = frozenset(capacity.key for capacity in current_user.capacities)
    login.switch_capacity(actor(), current_user.session_id, request.form.get("hat", ""), own)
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


# --- Another name or another address.


@bp.route("/account/address", methods=["GET", "POST"])
@allow(rules.is_signed_in)
def address() -> Response:
    form, user = AddressForm(), get_user(actor().user_id)
    email = text_value(form.email)
    done = _("We have sent a link to %(email)s. Open it, then confirm from your old address.", email=email)
    if submitted(form, lambda: identity.ask_address(user, email), done):
        return redirect(url_for("accounts.account"), code=303)
    return page("accounts/address.html", form=form, user=user)


@bp.route("/address/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from a mail may do what it offers")
def confirm_address(token: str) -> Response:
    """Agree from this side; by a button, because mail programs open links by themselves."""
    if not PlainForm().validate_on_submit():
        user, new, _to = identity.find_change(token)
        return page("accounts/address_confirm.html", token=token, user=user, new=new)
    if identity.confirm_address(token):
        flash_message(_("Your address is changed. Mails go there from now on."))
    else:
        flash_message(_("Confirmed. Now open the link that we have sent to your old address."))
    return redirect(url_for("accounts.account"), code=303)


@people_bp.post("/people/<int:user_id>/name/confirm")
@allow(rules.may_erase, user=get_user)
def confirm_name(user: User) -> Response:
    return _answer(user, accept=True)


@people_bp.post("/people/<int:user_id>/name/refuse")
@allow(rules.may_erase, user=get_user)
def refuse_name(user: User) -> Response:
    return _answer(user, accept=False)


def _answer(user: User, *, accept: bool) -> Response:
    identity.answer_name(actor(), user, accept=accept)
    flash_message(_("The name is now %(name)s. The person gets an e-mail.", name=user.name))
    return redirect(url_for("people.privacy", user_id=user.id), code=303)


# --- Setting the second step up, and taking it away.

WAITING = "authenticator_waiting"


@bp.before_app_request
def ask_for_second_step() -> Response | None:
    """Where the installation demands a second step, nothing else opens before it is set up."""
    wanted_of = current_app.config["GOVERN"].second_step
    area = (request.endpoint or "").partition(".")[0]
    if not wanted_of or area in {"accounts", "static"}:  # the account stays open, or nobody could set it up
        return None
    if not current_user.is_authenticated:
        return None
    if not rules.owes_second_step(actor(), wanted_of, has_one=current_user.has_second_step):
        return None
    flash_message(_("Set up a second step first. Your role needs one."), kind="warn")
    return redirect(url_for("accounts.account", _anchor="ways-in"), code=303)


@bp.post("/account/second-step/start")
@allow(rules.is_signed_in)
def second_step_start() -> Response:
    """Make a secret; it waits in this browser's cookie until a first code proves that it arrived."""
    if not rules.is_fresh(*_came()):
        raise NotAllowedError(
            _("Sign out and sign in again first. This is possible within half an hour of signing in.")
        )
    if PlainForm().validate_on_submit() and not current_user.has_second_step:
        session[WAITING] = keys.new_totp_secret()
        return redirect(url_for("accounts.second_step_new"), code=303)
    return redirect(url_for("accounts.account"), code=303)


@bp.get("/account/second-step/new")
@allow(rules.is_signed_in)
def second_step_new() -> Response:
    """Show the code to scan and ask for the first code."""
    if WAITING not in session:
        return redirect(url_for("accounts.account"), code=303)
    return page("accounts/second_step_new.html", form=CodeForm(formdata=None), secret=session[WAITING])


@bp.get("/account/second-step/qr.svg")
@allow(rules.is_signed_in)
def second_step_qr() -> Response:
    """The code to scan, as a file: the content security policy allows no inline images."""
    if WAITING not in session:
        abort(404)
    shown = keys.totp_address(session[WAITING], email=get_user(actor().user_id).email, issuer=current_user.cluster.name)
    return current_app.response_class(keys.qr_svg(shown), mimetype="image/svg+xml")


@bp.post("/account/second-step")
@allow(rules.is_signed_in)
def second_step_save() -> Response:
    """Switch it on and show the recovery codes, this once."""
    form, secret = CodeForm(), session.get(WAITING)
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
@allow(rules.is_signed_in)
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
    form.code.errors = [_("This code is wrong or was used before. Type the one your authenticator shows now.")]
    return False


@bp.post("/account/second-step/codes")
@allow(rules.is_signed_in)
def second_step_codes() -> Response:
    form = CodeForm()
    if not _code_is_right(form):
        return _change_page(form)
    codes = renew_recovery_codes(actor(), get_user(actor().user_id))
    return page("accounts/recovery_codes.html", codes=codes)


@bp.post("/account/second-step/stop")
@allow(rules.is_signed_in)
def second_step_stop() -> Response:
    form = CodeForm()
    if not _code_is_right(form):
        return _change_page(form)
    stop_second_step(actor(), get_user(actor().user_id))
    flash_message(_("Signing in no longer asks for a code of your authenticator."), kind="warn")
    return redirect(url_for("accounts.account"), code=303)


# --- Phone, recovery codes or password are lost: saying so, agreeing on it in the secretariat, and stopping it.


@bp.post("/sign-in/second-step/lost")
@public("Anybody may sign in")
def second_step_lost() -> Response:
    """Tell the secretariat; whoever wants to say it again has to prove the first step again."""
    state = half_way()
    if state is not None and PlainForm().validate_on_submit():
        auth_methods.report_lost(get_user(state["user"]))
        session.pop(HALF_WAY)
        flash_message(
            _(
                "The secretariat is told and will call you. When two of its people have agreed, you sign in without a "
                "code a day later. You get an e-mail about each step."
            )
        )
    return redirect(url_for("accounts.sign_in"), code=303)


@people_bp.route("/people/<int:user_id>/second-step", methods=["GET", "POST"])
@allow(rules.may_erase, user=get_user)
def second_step(user: User) -> Response:
    """Ask that the second step be taken away; a second person confirms."""
    form = RescueForm()
    if submitted(
        form,
        lambda: auth_methods.ask_rescue(actor(), user, reason=text_value(form.reason)),
        _("Requested. A second person of the secretariat must confirm. Everybody concerned gets an e-mail."),
    ):
        return redirect(url_for("people.second_step", user_id=user.id), code=303)
    return _rescue_page(user, form)


def _rescue_page(user: User, form: RescueForm) -> Response:
    request = find_rescue(user.id)
    return page(
        "accounts/rescue.html",
        form=form,
        user=user,
        request=request,
        asker=get_user(request.asked_by).name if request else "",
        enough=has_two_rescuers(user.id),
        me=actor().user_id,
    )


@people_bp.post("/people/second-step/<int:rescue_id>/confirm")
@allow(rules.may_erase, rescue=get_rescue)
def confirm_rescue(rescue: Rescue) -> Response:
    return _decide(
        rescue, auth_methods.confirm_rescue, _("Confirmed. A day from now the person signs in without a code.")
    )


@people_bp.post("/people/second-step/<int:rescue_id>/stop")
@allow(rules.may_erase, rescue=get_rescue)
def refuse_rescue(rescue: Rescue) -> Response:
    return _decide(rescue, auth_methods.stop_rescue, _("The second step was not removed."))


def _decide(rescue: Rescue, action: Callable[[Actor, Rescue], None], done: str) -> Response:
    plain, user_id = PlainForm(), rescue.user_id
    if submitted(plain, lambda: action(actor(), rescue), done):
        return redirect(url_for("people.second_step", user_id=user_id), code=303)
    form = RescueForm(formdata=None)
    form.form_errors = plain.form_errors
    return _rescue_page(get_user(user_id), form)


@people_bp.post("/people/<int:user_id>/password-link")
@allow(rules.may_erase, user=get_user)
def send_password_link(user: User) -> Response:
    """For somebody who has forgotten the password and shares a mailbox: there a link to sign in is not enough."""
    password_link(actor(), user)
    flash_message(_("%(name)s gets a link to choose a new password.", name=user.name))
    return redirect(url_for("people.privacy", user_id=user.id), code=303)


@bp.route("/second-step/<token>", methods=["GET", "POST"])
@public("Whoever holds the link from a mail may do what it offers")
def stop_rescue(token: str) -> Response:
    """Keep the second step; by a button, because mail programs open links by themselves."""
    rescue = auth_methods.rescue_of(token)

    def act() -> None:
        owner = get_user(rescue.user_id)
        auth_methods.stop_rescue(Actor(user_id=owner.id, name=owner.name), rescue)

    done = _("Your second step stays. Did you not report the loss? Then choose a new password now.")
    if submitted(PlainForm(), act, done):
        return redirect(url_for("accounts.sign_in"), code=303)
    waits = rescue.done_at is None and rescue.refused_at is None
    return page("accounts/rescue_stop.html", status=200 if waits else 410, token=token, waits=waits)
