"""Enter providers; connect an account; sign in with it. It starts with a link: forms may not lead elsewhere."""

from collections.abc import Callable

from flask import Blueprint, redirect, request, session, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern import config
from govern.kernel import clock
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.accounts.routes.session import candidate_of, first_step_done
from govern.people.accounts.rules.access import is_signed_in
from govern.people.accounts.rules.browsers import local_path
from govern.people.accounts.rules.sign_in import is_fresh
from govern.people.providers import actions, handlers, queries, rules
from govern.people.providers.forms import ProviderForm
from govern.people.providers.models import Provider
from govern.web.access import actor, allow, public
from govern.web.forms import editing, flash_message, run_and_flash, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import release

bp = Blueprint("providers", __name__)
FLOW = "provider_flow"
"""In the cookie: the provider that was asked, where to go then, and the session that connects (None: signing in)."""


@bp.get("/settings/sign-in")
@allow(rules.may_set_providers)
def index() -> Response:
    missing = "" if queries.is_installed() else handlers.NOT_INSTALLED
    return page("providers/index.html", missing=missing, presets=rules.PRESETS, return_address=queries.return_address)


@bp.route("/settings/sign-in/provider", methods=["GET", "POST"])
@allow(rules.may_set_providers)
def edit() -> Response:
    """Enter or change a provider. ``?issuer=`` names a stored one or a preset, whose issuer cannot be changed."""
    administrator = actor()
    fixed_issuer = request.args.get("issuer", "")
    stored = queries.find_provider(fixed_issuer)
    if stored is not None:
        form = editing(ProviderForm, name=stored.name, issuer=fixed_issuer, client_id=stored.client_id)
    else:
        if fixed_issuer not in rules.PRESETS:
            fixed_issuer = ""
        form = editing(ProviderForm, name=rules.PRESETS.get(fixed_issuer, ""), issuer=fixed_issuer, client_id="")

    def act() -> None:
        secret = text_value(form.secret)
        if not secret and stored is not None:  # the stored secret is never shown, so an empty field keeps it
            secret = stored.client_secret
        if not secret:
            raise InputError(_("Enter the client secret."))
        entered = Provider(
            name=text_value(form.name),
            issuer=fixed_issuer or text_value(form.issuer),
            client_id=text_value(form.client_id),
            client_secret=secret,
        )
        if not fixed_issuer and queries.find_provider(entered.issuer):
            raise InputError(_("This issuer is already in the list. Edit the existing entry."))
        handlers.check_provider(entered)
        actions.save_provider(administrator, entered)

    if submitted(form, act, _("The provider has been saved. To test it, connect your own account under My account.")):
        return redirect(url_for("providers.index"), code=303)
    if fixed_issuer:
        return_address = queries.return_address(fixed_issuer)
    else:
        return_address = config.address("/sign-in/return/HOST")
    return page("providers/edit.html", form=form, issuer=fixed_issuer, stored=stored, return_address=return_address)


@bp.post("/settings/sign-in/<int:provider_id>/remove")
@allow(rules.may_set_providers, provider=queries.get_provider)
def remove(provider: Provider) -> Response:
    run_and_flash(lambda: actions.remove_provider(actor(), provider), _("Removed."))
    return redirect(url_for("providers.index"), code=303)


def _or_say_why(step: Callable[[], Response]) -> Response:
    """Take a step of the flow. After a refusal, lead back to where the flow began and show the reason there."""
    try:
        return step()
    except RuleBrokenError as refusal:
        release()
        flash_message(str(refusal), kind="warn")
        endpoint = "accounts.account" if current_user.is_authenticated else "accounts.sign_in"
        return redirect(url_for(endpoint), code=303)


def may_connect_now() -> bool:
    return bool(current_user.is_authenticated) and is_fresh(current_user.method, current_user.signed_in_at, clock.now())


def _check_fresh(session_id: int) -> None:
    if not may_connect_now() or current_user.session_id != session_id:
        raise RuleBrokenError(
            _("Sign out and sign in again first. You can only make this change within half an hour of signing in.")
        )


def _start(provider: Provider, session_id: int | None) -> Response:
    if session_id:
        _check_fresh(session_id)
    session[FLOW] = [provider.id, local_path(request.args.get("next")), session_id]
    return handlers.send_to(provider, connecting=bool(session_id))


@bp.get("/sign-in/with/<int:provider_id>")
@public("Anybody may sign in")
def sign_in(provider_id: int) -> Response:
    return _or_say_why(lambda: _start(queries.get_provider(min(provider_id, 2**31 - 1)), None))


@bp.get("/account/providers/<int:provider_id>/connect")
@allow(is_signed_in, provider=queries.get_provider)
def connect(provider: Provider) -> Response:
    return _or_say_why(lambda: _start(provider, current_user.session_id))


@bp.post("/account/providers/<int:provider_id>/disconnect")
@allow(is_signed_in, provider=queries.get_provider)
def disconnect(provider: Provider) -> Response:
    run_and_flash(
        lambda: actions.disconnect(actor(), actor().user_id, provider),
        _("Account disconnected from a sign-in provider"),
    )
    return redirect(url_for("accounts.account"), code=303)


@bp.route("/sign-in/return/<host>", methods=["GET", "POST"])
@public("Anybody may sign in")
def finish(host: str) -> Response:
    """Receive the browser back from the provider. A button then finishes the flow, because a GET never writes."""
    if request.method == "POST":
        return _or_say_why(_finish)
    answer = {name: request.args[name] for name in ("code", "state", "iss", "error") if name in request.args}
    return page("providers/finish.html", host=host, answer=answer)


def _finish() -> Response:
    """Check the provider's answer, and then connect the account or sign its owner in, whichever was begun."""
    # Taken out of the cookie, so that an answer counts once, and only in the browser that asked for it.
    provider_id, next_url, session_id = session.pop(FLOW, (0, "", None))
    providers = {provider.id: provider for provider in queries.list_providers()}
    provider = providers.get(provider_id)
    if provider is None or queries.return_address(provider.issuer) != config.address(request.path):
        raise RuleBrokenError(
            _("This sign-in request has already been used, or was started in another browser. Try signing in again.")
        )
    issuer, subject = handlers.read_answer(provider)
    if session_id:  # a signed-in person is connecting an account
        _check_fresh(session_id)
        actions.connect(actor(), provider, issuer, subject)
        flash_message(_("You can now sign in with your %(name)s account.", name=provider.name))
        return redirect(url_for("accounts.account"), code=303)
    user = queries.find_owner(issuer, subject)
    if user is None:
        raise RuleBrokenError(
            _(
                "This account is not connected to Govern. Sign in with a password or a sign-in link, then connect "
                "the account under My account."
            )
        )
    return first_step_done(candidate_of(user), method="provider", next_url=next_url)
