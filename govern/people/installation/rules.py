"""What is well and what is not. Pure."""

import re
import smtplib
import socket
import ssl
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from enum import StrEnum
from urllib.parse import urlsplit

from govern.kernel.actor import Actor, Role
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.services.notifications.rules import Cause, TokenError, TokenRefusedError, cause_in

OK, WARN, BAD = "ok", "warn", "bad"
BACKUP_AGE = timedelta(days=7)
ROUND_AGE = timedelta(minutes=15)
"""The worker does a round every few seconds, or every ten minutes where a timer starts it."""
ROUND_NOTED = timedelta(minutes=1)
"""Rounds are noted no more often: each note is a write to the disk."""
FREE_MEGABYTES = 500
MOST_NAMED = 5
HERE = frozenset({"127.0.0.1", "localhost", "::1"})


@dataclass(frozen=True, slots=True)
class Sign:
    """One thing looked at: ``level`` ok, warn or bad; ``text`` says what is so, and what to do when it is not well."""

    level: str
    about: str
    text: str


class Event(StrEnum):
    """What is noted of the server; all but the worker's round are alarms."""

    ROUND = "round"
    BACKUP_FAILED = "backup"
    BACKUP_FLAWED = "flawed-backup"
    CHECK_FAILED = "check"
    WITNESS_FAILED = "witness"
    RESTORED = "restore"


ALARMS = {
    Event.BACKUP_FAILED: (_("The last backup failed"), _("On the server, remove the cause and make a backup again.")),
    Event.BACKUP_FLAWED: (
        _("The last backup has errors"),
        _("Keep the older backups. On the server, run govern check, correct the errors and make a backup again."),
    ),
    Event.CHECK_FAILED: (
        _("The check found errors in the record"),
        _("Keep all backups. To see the errors, run on the server: govern check"),
    ),
    Event.WITNESS_FAILED: (
        _("The check with a saved head found errors"),
        _("Keep all backups. To see the errors, run on the server: govern check --witness FILE"),
    ),
    Event.RESTORED: (
        _("This restored copy sends no mail"),
        _("If it replaces the original, confirm this on Home, or run on the server: govern confirm-restore"),
    ),
}
"""What happened, and what to do."""


def alarm_sign(event: Event, reason: str) -> Sign:
    happened, todo = ALARMS[event]
    text = _("%(happened)s. %(todo)s", happened=happened, todo=todo)
    return Sign(BAD, event.value, _("%(advice)s It says: %(answer)s", advice=text, answer=reason) if reason else text)


def wakes_monitor(sign: Sign) -> bool:
    """Whether a monitor is told: not of single addresses that take no mail, which the secretariat mends."""
    return sign.level == BAD or (sign.level == WARN and sign.about != "mail")


def may_answer_alarms(actor: Actor) -> bool:
    """The secretariat's administrator may read what failed on the server, and confirm a restored copy."""
    return actor.has(Role.ADMIN)


def may_set_mail(actor: Actor) -> bool:
    """The secretariat's administrator may choose the mail server and try it."""
    return actor.has(Role.ADMIN)


def why_fixed(variable: str, *, demo: bool) -> str:
    """Why the page cannot choose the mail server, or "": what it chose would not be used.

    The demonstration has people that are made up; ``variable``: GOVERN_MAIL_URL goes before the page.
    """
    if demo:
        return _("The demonstration writes its mails into files.")
    return _("The mail server is set by GOVERN_MAIL_URL on the server. Remove that variable first.") if variable else ""


def check_address(address: str) -> str:
    """Return the address of another service; InputError unless it has HTTPS, or is on this machine."""
    parts = re.fullmatch(r"(https?)://(?:([A-Za-z0-9.-]+)|\[([0-9a-f:]+)\])(:[0-9]{1,5})?(/[!-~]*)?", address)
    if not parts or (parts[1] == "http" and (parts[2] or parts[3]) not in HERE):
        raise InputError(_("%(address)s cannot be used. Type an address that begins with https://.", address=address))
    return address


def address_sign(origin: str, *, https: bool, proxies: int) -> Sign:
    """Whether people reach it through a proxy with HTTPS that is reckoned with."""
    if (urlsplit(origin).hostname or "") in HERE:
        return Sign(OK, "address", _("Only this machine can open %(address)s.", address=origin))
    if not https:
        text = _("The address has no HTTPS, so passwords can be read on their way. Use a proxy with HTTPS.")
        return Sign(WARN, "address", text)
    if not proxies:
        text = _("GOVERN_PROXIES is 0: everybody shares one limit on signing in. Behind a proxy, set it to 1.")
        return Sign(WARN, "address", text)
    return Sign(OK, "address", _("%(address)s has HTTPS.", address=origin))


def disk_sign(free: int) -> Sign:
    """``free``: megabytes."""
    if free < FREE_MEGABYTES:
        text = _("Only %(free)s MB are free on the disk. When it is full, nobody can vote.", free=free)
        return Sign(WARN, "disk", text)
    return Sign(OK, "disk", _("%(free)s MB are free on the disk.", free=free))


def zone_sign(here: str, packaged: str, today: date) -> Sign:
    """Which release of the time-zone rules deadlines follow, such as 2026f."""
    newest = max(here, packaged)
    if int(newest[:4]) < today.year - 1:
        text = _("The time-zone rules are of %(release)s: deadlines may be wrong. Upgrade Govern.", release=newest)
        return Sign(WARN, "time zones", text)
    return Sign(OK, "time zones", _("The time-zone rules are of %(release)s.", release=newest))


def paper_sign(*, able: bool) -> Sign:
    if not able:
        text = _(
            "PDF files cannot be made. On Debian, run: apt install libpango-1.0-0 libpangoft2-1.0-0 libharfbuzz-subset0"
        )
        return Sign(WARN, "PDF", text)
    return Sign(OK, "PDF", _("PDF files can be made."))


def unsealed_sign(reason: str) -> Sign:
    return Sign(WARN, "seal", _("Documents are waiting for the seal. %(reason)s", reason=reason))


def backup_sign(last: datetime | None, now: datetime) -> Sign:
    if last is None:
        return Sign(WARN, "backup", _("There is no backup. On the server, run: govern backup FOLDER"))
    if now - last > BACKUP_AGE:
        text = _("The last backup was made %(days)s days ago. Start the daily backup again.", days=(now - last).days)
        return Sign(WARN, "backup", text)
    return Sign(OK, "backup", _("The last backup was made on %(time)s.", time=last))


def worker_sign(last: datetime | None, now: datetime) -> Sign:
    """Whether the worker runs; ``last``: when it was last seen."""
    if last is None or now - last > ROUND_AGE:
        text = _("The worker is not running, so no mail goes out. On the server, run: govern work")
        return Sign(WARN, "worker", text)
    return Sign(OK, "worker", _("The worker is running."))


def mail_sign(server: str, *, demo: bool) -> Sign:
    """Whether mail can go out at all; ``server``: its host, "" without one."""
    if demo:
        return Sign(OK, "mail", _("The demonstration writes its mails into files."))
    if not server:
        return Sign(WARN, "mail", _("No mail server is set, so no mail goes out. Set it under Settings > Mail."))
    return Sign(OK, "mail", _("Mails go out through %(server)s.", server=server))


def waiting_sign(since: datetime, reason: str) -> Sign:
    text = _("Mails have been waiting since %(time)s. The mail server says: %(reason)s", time=since, reason=reason)
    return Sign(BAD, "mail", text)


def paused_sign(since: datetime, remedy: str, reason: str) -> Sign:
    text = _(
        "No mail has gone out since %(time)s. %(remedy)s The reason given: %(reason)s",
        time=since,
        remedy=remedy,
        reason=reason,
    )
    return Sign(BAD, "mail", text)


def refused_sign(addresses: list[str]) -> Sign:
    named, more = addresses[:MOST_NAMED], len(addresses) - MOST_NAMED
    if more > 0:
        named.append(_("%(number)s more", number=more))
    text = _("Mails to %(addresses)s do not arrive. The secretariat finds on Home what to do.", addresses=named)
    return Sign(WARN, "mail", text)


def asks_for_tls(error: Exception, answer: str) -> bool:
    """Tell whether a server that was spoken to in plain text takes an account or a mail only after STARTTLS."""
    return isinstance(error, smtplib.SMTPNotSupportedError) or "STARTTLS" in answer.upper()


def explain(error: Exception, answer: str) -> str:
    """What a mail server's refusal means and what to do; ``answer``: its own words, or the error's."""
    return _("%(advice)s It says: %(answer)s", advice=_advice(error, answer), answer=answer)


def _advice(error: Exception, answer: str) -> str:
    if "5.7.139" in answer:
        return _("Microsoft refuses this way to sign in. Choose “Use Microsoft 365” and follow the manual.")
    if "5.7.3 " in answer:
        return _("Microsoft does not let this application use the mailbox. Check its permissions as the manual says.")
    if "5.7.9 " in answer:
        return _("Google needs an app password here, not the password of the account.")
    if cause_in(answer) is Cause.LIMIT:
        return _("The mail account has reached the limit of its provider. Try again later.")
    kind = smtplib.SMTPSenderRefused if cause_in(answer) is Cause.SENDER else type(error)
    return next(
        (text for kinds, text in ADVICE if issubclass(kind, kinds)), _("The mail server did not take the mail.")
    )


ADVICE: tuple[tuple[type[Exception], str], ...] = (
    (TokenRefusedError, _("Microsoft refuses this tenant, application or secret. A secret may have expired.")),
    (TokenError, _("Microsoft's sign-in service does not answer. Try again later.")),
    (smtplib.SMTPAuthenticationError, _("The mail server refuses this user name or password.")),
    (smtplib.SMTPSenderRefused, _("The mail server sends no mails from this sender. Use the address of the account.")),
    (smtplib.SMTPRecipientsRefused, _("The mail server takes no mails to your address.")),
    (smtplib.SMTPNotSupportedError, _("The mail server does not encrypt on this port. Try port 465.")),
    (
        ssl.SSLCertVerificationError,
        _("Its certificate is not valid for this name. Type the name your provider states."),
    ),
    (ssl.SSLError, _("The mail server does not encrypt as expected on this port. Try port 587 or 465.")),
    (socket.gaierror, _("There is no mail server of this name. Check its spelling.")),
    (smtplib.SMTPException, _("The mail server did not take the mail.")),
    (OSError, _("The mail server does not answer. Check name and port; some providers open the port only on request.")),
)
"""The first that fits counts."""
