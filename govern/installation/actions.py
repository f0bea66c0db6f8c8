"""Choose the mail server and try it; note that the worker runs."""

import os
from dataclasses import replace
from email.errors import MessageError
from pathlib import Path

from govern import config
from govern.audit.actions import record
from govern.config import Settings, SettingsError
from govern.installation.queries import ROUND, find_server
from govern.installation.rules import explain
from govern.kernel import clock
from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.notifications.actions import end_pause
from govern.notifications.actions.composing import SenderError
from govern.notifications.actions.sending import guess_server, send_now, told
from govern.notifications.rules import Server


def note_round(folder: Path) -> None:
    """The worker has done a round."""
    seen = clock.now().timestamp()
    (folder / ROUND).touch(mode=0o600)
    os.utime(folder / ROUND, (seen, seen))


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
    if not password and kept and replace(kept, password="") == server:
        password = kept.password
    if user and not password:
        raise InputError(_("Type the client secret.") if tenant else _("Type the password of %(user)s.", user=user))
    return replace(server, password=password)


def try_server(settings: Settings, to: str, subject: str, text: str, *, language: str) -> None:
    """Send a mail while somebody waits; InputError says in plain words why the server did not take it.

    Must be called while no transaction is open: the server may take its time. A mail that is taken ends a pause.
    """
    try:
        send_now(settings, to, subject, text, language=language)
    except SenderError:
        raise InputError(
            _(
                "Mail servers do not take %(sender)s as a sender. Use an address without accents before the @.",
                sender=settings.mail_from,
            )
        ) from None
    except (OSError, SettingsError, MessageError, ValueError) as error:
        raise InputError(explain(error, told(error))) from None
    end_pause()


def set_mail(actor: Actor, settings: Settings) -> None:
    """Send mails through this server from now on, the worker too. The log names it, without the password."""
    config.store(settings.instance, {"GOVERN_MAIL_URL": settings.mail_url, "GOVERN_MAIL_FROM": settings.mail_from})
    server = find_server()
    place = f"{server.host}:{server.port}" if server else ""
    record(actor, "mail.set", "cluster", 1, after={"server": place, "sender": settings.mail_from})
