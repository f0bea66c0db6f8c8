"""Choose the mail server, and try it."""

from dataclasses import replace

from flask import current_app, redirect, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern import config
from govern.config import Settings
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.queries.people import get_user
from govern.people.installation import actions, queries
from govern.people.installation.forms import MailForm, MicrosoftForm, TrialForm
from govern.people.installation.routes.blueprint import bp
from govern.people.installation.rules.mail_server import may_set_mail, why_fixed
from govern.services.notifications.actions import smtp_login
from govern.services.notifications.actions.server_url import server_url
from govern.services.notifications.queries import find_pause
from govern.services.notifications.rules.server import Server
from govern.web.access import actor, allow
from govern.web.forms import accepted, editing, flash_message, text_value
from govern.web.pages import page
from govern.web.transaction import release


def _email() -> str:
    return get_user(actor().user_id).email


def _settings() -> Settings:
    settings: Settings = current_app.config["GOVERN"]
    return settings


@bp.route("/settings/mail", methods=["GET", "POST"])
@allow(may_set_mail)
def mail() -> Response:
    """Choose the mail server. It is saved only once it has taken a test mail to the administrator."""
    if request.method == "POST":
        _check_changeable()
    form = editing(MailForm, data=_stored())

    def act() -> None:
        place = f"{text_value(form.host)}:{form.port.data}"
        server = actions.choose_server(place, text_value(form.user), form.password.data or "")
        _try_and_save(server, text_value(form.sender))

    is_first = queries.find_server() is None
    if form.validate_on_submit() and accepted(form, act):
        return _sent(_email(), is_first=is_first)
    return _mail(form)


def _check_changeable() -> None:
    reason = _fixed()
    if reason:
        raise RuleBrokenError(reason)


def _stored() -> dict[str, object]:
    server = queries.find_server()
    if server is None or server.tenant:
        return {}
    return {"host": server.host, "port": server.port, "user": server.user, "sender": config.sender()}


def _mail(form: MailForm, refused_trial: TrialForm | None = None) -> Response:
    return page(
        "installation/mail.html",
        form=refused_trial or form,
        account=form,
        trial=refused_trial or TrialForm(formdata=None, to=_email()),
        server=queries.find_server(),
        sender=config.sender(),
        fixed=_fixed(),
        pause=find_pause(),
    )


def _fixed() -> str:
    settings = _settings()
    return why_fixed(settings.mail_url, demo=settings.is_demo)


@bp.route("/settings/mail/microsoft", methods=["GET", "POST"])
@allow(may_set_mail)
def microsoft() -> Response:
    """Send through Microsoft 365, which takes no passwords. It is saved only once it has taken a test mail."""
    _check_changeable()
    server = queries.find_server()
    stored = {}
    if server is not None and server.tenant:
        stored = {
            "tenant": server.tenant,
            "client": server.client,
            "mailbox": server.user,
            "expires_on": server.expires_on,
        }
    form = editing(MicrosoftForm, data=stored)
    if form.validate_on_submit() and accepted(form, lambda: _set_microsoft(form)):
        return _sent(_email(), is_first=server is None)
    return page("installation/microsoft.html", form=form, has_secret=bool(stored))


def _set_microsoft(form: MicrosoftForm) -> None:
    mailbox = text_value(form.mailbox)
    server = actions.choose_server(
        smtp_login.MICROSOFT_SERVER,
        mailbox,
        text_value(form.secret),
        tenant=text_value(form.tenant),
        client=text_value(form.client),
    )
    _try_and_save(replace(server, expires_on=form.expires_on.data), mailbox)


def _try_and_save(server: Server, sender: str) -> None:
    wanted = replace(config.current(), mail_url=server_url(server), mail_from=sender)
    working = _try(wanted, _email(), upgrade=True)
    actions.set_mail(actor(), working)


def _try(settings: Settings, to: str, *, upgrade: bool = False) -> Settings:
    """Send a test mail, and return the settings that worked."""
    language = str(get_locale())
    release()  # the server may take its time, and others want to write
    return actions.try_server(settings, to, language=language, upgrade=upgrade)


def _sent(to: str, *, is_first: bool = False) -> Response:
    flash_message(_("A test email has been sent to %(email)s. Check your inbox.", email=to))
    if is_first:
        # Home has the next step of setting up.
        return redirect(url_for("overview.home"), code=303)
    return redirect(url_for("installation.mail"), code=303)


@bp.post("/settings/mail/test")
@allow(may_set_mail)
def try_mail() -> Response:
    trial = TrialForm()
    to = text_value(trial.to) or _email()
    if trial.validate_on_submit() and accepted(trial, lambda: _try(config.current(), to)):
        return _sent(to)
    return _mail(MailForm(formdata=None, data=_stored()), trial)
