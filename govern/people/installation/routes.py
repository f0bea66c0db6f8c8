"""The pages of the mail server and of alarms, and two addresses for monitoring."""

from dataclasses import replace

from flask import Blueprint, current_app, redirect, request, url_for
from flask_babel import get_locale
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern import config
from govern.config import Settings
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.queries.people import get_user
from govern.people.installation import actions, queries, rules
from govern.people.installation.forms import MailForm, MicrosoftForm
from govern.services.notifications.actions import sending
from govern.services.notifications.actions.sending import server_url
from govern.services.notifications.queries import find_pause
from govern.services.notifications.rules import Server
from govern.web.access import actor, allow, public
from govern.web.forms import PlainForm, accepted, editing, flash_message, submitted, text_value
from govern.web.pages import page
from govern.web.transaction import release

bp = Blueprint("installation", __name__)
UNAVAILABLE = 503


@bp.get("/health")
@public("Anybody may ask whether the server and its worker run")
def health() -> Response:
    """For monitoring: 200 when all is well, else 503 with the reason."""
    faults = ["The worker is not running."] if queries.is_idle() else []
    if queries.free_megabytes(_settings().instance) < rules.FREE_MEGABYTES:
        faults.append("The disk is almost full.")
    return _answer(faults)


@bp.get("/health/all")
@public("Anybody may ask whether backups, checks and mail are in order too")
def health_all() -> Response:
    """For monitoring: 503 with one word for each thing that is not well; why, only the administrator reads."""
    signs = queries.list_watched_signs(_settings())
    return _answer(sorted({f"Not in order: {sign.about}" for sign in signs if rules.wakes_monitor(sign)}))


def _answer(faults: list[str]) -> Response:
    return Response("\n".join(faults or ["ok"]) + "\n", UNAVAILABLE if faults else 200, mimetype="text/plain")


@bp.get("/settings/alarms")
@allow(rules.may_answer_alarms)
def alarms() -> Response:
    return _alarms(PlainForm(formdata=None))


def _alarms(form: PlainForm) -> Response:
    return page("installation/alarms.html", form=form, alarms=queries.list_alarms(), words=rules.ALARMS)


@bp.post("/settings/alarms/restore")
@allow(rules.may_answer_alarms)
def confirm_restore() -> Response:
    form = PlainForm()
    if submitted(form, lambda: actions.confirm_restore(actor()), _("Confirmed. Mails go out again.")):
        return redirect(url_for("cluster.index"), code=303)
    return _alarms(form)


def _email() -> str:
    return get_user(actor().user_id).email


def _settings() -> Settings:
    settings: Settings = current_app.config["GOVERN"]
    return settings


@bp.route("/settings/mail", methods=["GET", "POST"])
@allow(rules.may_set_mail)
def mail() -> Response:
    """Choose the mail server; it is kept if it takes a mail to whoever sets it."""
    if request.method == "POST" and (fixed := _fixed()):
        raise RuleBrokenError(fixed)
    form = editing(MailForm, data=_stored())

    def act() -> None:
        place = f"{text_value(form.host)}:{form.port.data}"
        _use(actions.choose_server(place, text_value(form.user), form.password.data or ""), text_value(form.sender))

    return _sent() if form.validate_on_submit() and accepted(form, act) else _mail(form)


def _stored() -> dict[str, object]:
    server = queries.find_server()
    if server is None or server.tenant:
        return {}
    return {"host": server.host, "port": server.port, "user": server.user, "sender": config.sender()}


def _mail(form: MailForm) -> Response:
    return page(
        "installation/mail.html",
        form=form,
        server=queries.find_server(),
        sender=config.sender(),
        fixed=_fixed(),
        pause=find_pause(),
    )


def _fixed() -> str:
    settings = _settings()
    return rules.why_fixed(settings.mail_url, demo=settings.is_demo)


@bp.route("/settings/mail/microsoft", methods=["GET", "POST"])
@allow(rules.may_set_mail)
def microsoft() -> Response:
    """Send through Microsoft 365, which takes no passwords; kept if it takes a mail to whoever sets it."""
    if fixed := _fixed():
        raise RuleBrokenError(fixed)
    server = queries.find_server()
    kept = (
        {"tenant": server.tenant, "client": server.client, "mailbox": server.user} if server and server.tenant else {}
    )
    form = editing(MicrosoftForm, data=kept)
    if form.validate_on_submit() and accepted(form, lambda: _set_microsoft(form)):
        return _sent()
    return page("installation/microsoft.html", form=form, has_secret=bool(kept))


def _set_microsoft(form: MicrosoftForm) -> None:
    mailbox, tenant, client = text_value(form.mailbox), text_value(form.tenant), text_value(form.client)
    place = sending.MICROSOFT_SERVER
    _use(actions.choose_server(place, mailbox, text_value(form.secret), tenant=tenant, client=client), mailbox)


def _use(server: Server, sender: str) -> None:
    settings = replace(config.current(), mail_url=server_url(server), mail_from=sender)
    actions.set_mail(actor(), _try(settings, upgrade=True))


def _try(settings: Settings, *, upgrade: bool = False) -> Settings:
    to, language = _email(), str(get_locale())
    release()  # the server may take its time, and others want to write
    return actions.try_server(settings, to, language=language, upgrade=upgrade)


def _sent() -> Response:
    flash_message(_("The mail server took a test mail to %(email)s. Look into your inbox.", email=_email()))
    return redirect(url_for("installation.mail"), code=303)


@bp.post("/settings/mail/test")
@allow(rules.may_set_mail)
def try_mail() -> Response:
    form = MailForm(formdata=None, data=_stored())
    if accepted(form, lambda: _try(config.current())):
        return _sent()
    return _mail(form)
