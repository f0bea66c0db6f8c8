"""Choose the mail server and try it; note that the worker runs; raise and end alarms."""

from collections.abc import Mapping
from dataclasses import replace
from email.errors import MessageError
from typing import Any

from sqlalchemy import delete

from govern import config, database
from govern.config import Settings, SettingsError
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import STAFF_ROLES, Actor, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import list_holders
from govern.people.installation.models import ServerEvent
from govern.people.installation.queries import awaits_confirmation, find_instant, find_near_expiry, find_server
from govern.people.installation.rules.alarms import ALARMS, SHOWN_IN_SYSTEM, Event, alarm_sign
from govern.people.installation.rules.expiry import HEADLINE, expiry_advice, warning_stage
from govern.people.installation.rules.mail_server import asks_for_tls, explain
from govern.people.installation.rules.signs import ROUND_NOTED
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, today_here, translated_for
from govern.services.notifications.actions.claiming import end_pause
from govern.services.notifications.actions.composing import SenderError
from govern.services.notifications.actions.formats import link
from govern.services.notifications.actions.queue import queue_mail
from govern.services.notifications.actions.sending import describe_failure, send_now
from govern.services.notifications.actions.server_url import PLAIN, STARTTLS, guess_server
from govern.services.notifications.rules.server import Server


def note_start() -> None:
    """Note that a worker is starting. Until a round only the first start counts, or restarts would hide a failure."""
    if find_instant(Event.START) is None:
        _note(Event.START)


def note_round() -> None:
    """Note that the worker is running, but not at every round: each note is a write to the disk."""
    last = find_instant(Event.ROUND)
    if last is None or abs(clock.now() - last) > ROUND_NOTED:
        _note(Event.ROUND)
    if find_instant(Event.START) is not None:
        end_alarms(Event.START)


def raise_alarm(event: Event, reason: str = "") -> None:
    """Put a failure on the administrators' Home, and mail it to them, once a day at most."""
    _note(event, reason)
    if find_cluster() is None:  # not founded yet, so there is nobody to tell
        return
    happened, todo = ALARMS[event]
    today = today_here()
    readers = list_holders({Role.ADMIN}, today)
    path = "/settings/alarms"
    if not readers:
        # The secretariat may not open the page of alarms, but finds the alarm among the signs under Settings.
        readers = list_holders({Role.SECRETARIAT}, today)
        path = "/settings/"
    if event in SHOWN_IN_SYSTEM:
        path = "/settings/system"
    for user in readers:
        with translated_for(user):
            queue_mail(
                key=f"alarm:{event}:{today}:{user.id}",
                to=user.email,
                subject=str(happened),
                text=_("%(happened)s. %(todo)s", happened=happened, todo=todo),
                button=(_("See what to do"), link(path, "staff")),
                small=reason,
                user_id=user.id,
            )


def end_alarms(*events: Event) -> None:
    db.session.execute(delete(ServerEvent).where(ServerEvent.event.in_(events)))


def note_restored() -> None:
    """Note that this database is a restored copy: its mails wait, and the original server's alarms are void."""
    end_alarms(*Event)
    _note(Event.RESTORED)


def _note(event: Event, reason: str = "") -> None:
    values = {"at": clock.now(), "reason": reason}
    statement = database.upsert_into(ServerEvent).values(event=event, **values)
    db.session.execute(statement.on_conflict_do_update(index_elements=["event"], set_=values))


def choose_server(place: str, user: str, password: str, *, tenant: str = "", client: str = "") -> Server:
    """Return the server at HOST:PORT with this account; InputError if the password or the client secret is missing.

    An empty ``password`` means the one that is set already.
    """
    try:
        server = replace(guess_server(place), user=user, tenant=tenant, client=client)
    except SettingsError:
        raise InputError(
            _("%(place)s is not a valid mail server name. Enter a name such as mail.example.org.", place=place)
        ) from None
    current = find_server()
    if not password and current is not None:
        # Only for the same account at the same server. Otherwise one could have it sent to a server of one's own.
        is_same_account = replace(current, password="", scheme=server.scheme) == server
        if is_same_account:
            password = current.password
    if user and not password:
        if tenant:
            raise InputError(_("Enter the client secret."))
        raise InputError(_("Enter the password for %(user)s.", user=user))
    return replace(server, password=password)


def try_server(settings: Settings, to: str, *, language: str, upgrade: bool = False) -> Settings:
    """Send a test mail while somebody waits, and return the settings that worked; InputError says why none did.

    With ``upgrade``, a server on this machine that refuses plain text is tried again with STARTTLS. Call this while no
    transaction is open, because the server may take its time. A mail that is taken ends a pause of the queue.
    """
    if awaits_confirmation():
        raise RuleBrokenError(alarm_sign(Event.RESTORED, "").text)
    subject = str(_("Test email"))
    text = str(_("Emails from Govern are reaching you. You do not need to do anything."))
    try:
        send_now(settings, to, subject, text, language=language)
    except SenderError:
        raise InputError(
            _(
                "Mail servers do not accept %(sender)s as a sender. Use an address without accents before the @.",
                sender=settings.mail_from,
            )
        ) from None
    except (OSError, SettingsError, MessageError, ValueError) as error:
        answer = describe_failure(error)
        was_plain = settings.mail_url.startswith(f"{PLAIN}:")
        if upgrade and was_plain and asks_for_tls(error, answer):
            encrypted = replace(settings, mail_url=STARTTLS + settings.mail_url.removeprefix(PLAIN))
            return try_server(encrypted, to, language=language)
        has_account = "@" in settings.mail_url
        advice = explain(error, answer, server=find_server(settings), may_be_relay=was_plain or not has_account)
        raise InputError(advice) from None
    end_pause()
    return settings


def set_mail(actor: Actor, settings: Settings) -> None:
    """Send mails through this server from now on, the worker too. The log names it, without the password."""
    config.store(settings.instance, {"GOVERN_MAIL_URL": settings.mail_url, "GOVERN_MAIL_FROM": settings.mail_from})
    server = find_server()
    place = f"{server.host}:{server.port}" if server else ""
    record(actor, "mail.set", "cluster", 1, after={"server": place, "sender": settings.mail_from})


def warn_of_expiry(_arguments: Mapping[str, Any]) -> None:
    """Daily job: tell the secretariat and the administrators that the secret for Microsoft 365 is running out."""
    if find_cluster() is None:
        return
    today = today_here()
    expires_on = find_near_expiry(today)
    # A later warning would arrive only once it is no longer needed.
    if expires_on is None or expires_on <= today:
        return
    stage = warning_stage(expires_on, today)
    for user in list_holders(STAFF_ROLES, today):
        with translated_for(user):
            queue_mail(
                key=f"secret-expires:{expires_on}:{stage}:{user.id}",
                to=user.email,
                subject=str(HEADLINE),
                text=expiry_advice(expires_on),
                button=(_("See what to do"), link("/settings/", "staff")),
                user_id=user.id,
            )
