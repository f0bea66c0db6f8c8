"""Choose the mail server and try it; note that the worker runs; raise and end alarms."""

from dataclasses import replace
from email.errors import MessageError

from sqlalchemy import delete

from govern import config, database
from govern.config import Settings, SettingsError
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.queries.people import list_holders
from govern.people.installation.models import ServerEvent
from govern.people.installation.queries import awaits_confirmation, find_instant, find_server
from govern.people.installation.rules import ALARMS, ROUND_NOTED, Event, alarm_sign, asks_for_tls, explain
from govern.services.audit.actions import record
from govern.services.cluster.queries import find_cluster, today_here, translated_for
from govern.services.notifications.actions.queue import end_pause, link, queue_mail
from govern.services.notifications.actions.sending import PLAIN, STARTTLS, SenderError, guess_server, send_now, told
from govern.services.notifications.rules import Server


def note_round() -> None:
    last = find_instant(Event.ROUND)
    if last is None or abs(clock.now() - last) > ROUND_NOTED:
        _note(Event.ROUND)


def raise_alarm(event: Event, reason: str = "") -> None:
    """Put a failure on the administrators' Home, and mail it to them, once a day at most.

    Where nobody is administrator, the secretariat gets the mail and reads the alarm under Settings.
    """
    _note(event, reason)
    if find_cluster() is None:
        return
    (happened, todo), today = ALARMS[event], today_here()
    administrators = list_holders({Role.ADMIN}, today)
    path = "/settings/alarms" if administrators else "/settings/"
    for user in administrators or list_holders({Role.SECRETARIAT}, today):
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
    """This database is a restored copy: its mails wait, and what the original noted of its server is void."""
    end_alarms(*Event)
    _note(Event.RESTORED)


def confirm_restore(actor: Actor) -> None:
    """The restored copy replaces the original, so its mails go out."""
    if find_instant(Event.RESTORED) is None:
        raise RuleBrokenError(_("No restored copy waits for a confirmation. Mails go out as usual."))
    end_alarms(Event.RESTORED)
    record(actor, "backup.confirmed", "cluster", 1)


def _note(event: Event, reason: str = "") -> None:
    values = {"at": clock.now(), "reason": reason}
    statement = database.upsert_into(ServerEvent).values(event=event, **values)
    db.session.execute(statement.on_conflict_do_update(index_elements=["event"], set_=values))


def choose_server(place: str, user: str, password: str, *, tenant: str = "", client: str = "") -> Server:
    """The server at HOST:PORT. InputError for an account without its password, or of a tenant without its secret.

    Left empty, the password that is set is kept, but only for the same account of the same server: nobody gets it sent
    to another one.
    """
    try:
        server = replace(guess_server(place), user=user, tenant=tenant, client=client)
    except SettingsError:
        raise InputError(_("%(place)s is no mail server. Type a name such as mail.example.org.", place=place)) from None
    kept = find_server()
    if not password and kept and replace(kept, password="", scheme=server.scheme) == server:
        password = kept.password
    if user and not password:
        raise InputError(_("Type the client secret.") if tenant else _("Type the password of %(user)s.", user=user))
    return replace(server, password=password)


def try_server(settings: Settings, to: str, *, language: str, upgrade: bool = False) -> Settings:
    """Send a test mail while somebody waits, and return the settings that worked; InputError says why none did.

    With ``upgrade``, a server on this machine that refuses plain text is tried again with STARTTLS. Must be called
    while no transaction is open: the server may take its time. A mail that is taken ends a pause.
    """
    if awaits_confirmation():
        raise RuleBrokenError(alarm_sign(Event.RESTORED, "").text)
    subject, text = _("Test mail"), _("Mails from Govern reach you. There is nothing to do.")
    try:
        send_now(settings, to, str(subject), str(text), language=language)
    except SenderError:
        raise InputError(
            _(
                "Mail servers do not take %(sender)s as a sender. Use an address without accents before the @.",
                sender=settings.mail_from,
            )
        ) from None
    except (OSError, SettingsError, MessageError, ValueError) as error:
        if upgrade and settings.mail_url.startswith(f"{PLAIN}:") and asks_for_tls(error, told(error)):
            encrypted = replace(settings, mail_url=STARTTLS + settings.mail_url.removeprefix(PLAIN))
            return try_server(encrypted, to, language=language)
        raise InputError(explain(error, told(error))) from None
    end_pause()
    return settings


def set_mail(actor: Actor, settings: Settings) -> None:
    """Send mails through this server from now on, the worker too. The log names it, without the password."""
    config.store(settings.instance, {"GOVERN_MAIL_URL": settings.mail_url, "GOVERN_MAIL_FROM": settings.mail_from})
    server = find_server()
    place = f"{server.host}:{server.port}" if server else ""
    record(actor, "mail.set", "cluster", 1, after={"server": place, "sender": settings.mail_from})
