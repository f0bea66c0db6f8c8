"""The signs that say whether the installation is in order, each in one sentence."""

from dataclasses import dataclass
from datetime import date, datetime, timedelta
from urllib.parse import urlsplit

from govern.kernel import pango
from govern.kernel.messages import gettext as _
from govern.people.installation.rules.addresses import HERE

OK = "ok"
WARN = "warn"
BAD = "bad"
BACKUP_AGE = timedelta(days=7)
ROUND_AGE = timedelta(minutes=15)
"""The worker does a round every few seconds, or every ten minutes where a timer starts it."""
ROUND_NOTED = timedelta(minutes=1)
"""Rounds are noted no more often: each note is a write to the disk."""
START_AGE = timedelta(minutes=2)
"""How long a worker that is starting may take to finish its first round."""
FREE_MEGABYTES = 500
MOST_NAMED = 5


@dataclass(frozen=True, slots=True)
class Sign:
    """One thing that was checked. ``level``: ok, warn or bad. ``text``: what was found, and what to do if need be."""

    level: str
    about: str
    text: str
    for_secretariat: bool = False
    """The secretariat mends it, and nothing is wrong with the server."""


def wakes_monitor(sign: Sign) -> bool:
    """Tell whether a monitor is alerted. It is not for single addresses that do not work."""
    return sign.level != OK and not sign.for_secretariat


def address_sign(origin: str, *, https: bool, proxies: int) -> Sign:
    """Judge whether people reach the installation over HTTPS, through a proxy that Govern knows of."""
    if (urlsplit(origin).hostname or "") in HERE:
        return Sign(OK, "address", _("%(address)s can only be opened on this computer.", address=origin))
    if not https:
        text = _("The address does not use HTTPS, so passwords can be read in transit. Use a proxy with HTTPS.")
        return Sign(WARN, "address", text)
    if not proxies:
        text = _(
            "GOVERN_PROXIES is set to 0, so all users share the same limit on sign-in attempts. "
            "If Govern runs behind a proxy, set the variable to 1."
        )
        return Sign(WARN, "address", text)
    return Sign(OK, "address", _("%(address)s uses HTTPS.", address=origin))


def disk_sign(free: int) -> Sign:
    """Judge the ``free`` megabytes on the disk."""
    if free < FREE_MEGABYTES:
        text = _("The disk has only %(free)s MB free. If it fills up, nobody will be able to vote.", free=free)
        return Sign(WARN, "disk", text)
    return Sign(OK, "disk", _("The disk has %(free)s MB free.", free=free))


def zone_sign(here: str, packaged: str, today: date) -> Sign:
    """Judge the age of the time-zone rules, from the releases (such as 2026f) of the system and of Govern's package."""
    newest = max(here, packaged)
    if int(newest[:4]) < today.year - 1:
        text = _(
            "The time zone data is out of date (version %(release)s), so deadlines may be wrong. Upgrade Govern.",
            release=newest,
        )
        return Sign(WARN, "time zones", text)
    return Sign(OK, "time zones", _("The time zone data is version %(release)s.", release=newest))


def paper_sign(*, able: bool) -> Sign:
    if not able:
        return Sign(WARN, "PDF", pango.installation_advice())
    return Sign(OK, "PDF", _("PDF files can be created."))


def unsealed_sign(reason: str) -> Sign:
    return Sign(WARN, "seal", _("Documents are waiting to be sealed. %(reason)s", reason=reason))


def old_database_sign(file: str) -> Sign:
    text = _(
        "%(file)s is left over from the move to PostgreSQL. Personal data that you erase in Govern stays in this "
        "file, so delete the file once everything is working.",
        file=file,
    )
    return Sign(WARN, "old database", text)


def backup_sign(last: datetime | None, now: datetime) -> Sign:
    if last is None:
        return Sign(WARN, "backup", _("There is no backup. Create one under Settings > System."))
    if now - last > BACKUP_AGE:
        text = _(
            "The last backup was made %(days)s days ago. Back up now, and check again tomorrow.", days=(now - last).days
        )
        return Sign(WARN, "backup", text)
    return Sign(OK, "backup", _("The last backup was made on %(time)s.", time=last))


def worker_sign(round_at: datetime | None, started_at: datetime | None, now: datetime) -> Sign:
    """Judge whether the worker runs, from its last round and from when it was started."""
    if round_at is not None and now - round_at <= ROUND_AGE:
        return Sign(OK, "worker", _("The background service is running."))
    if started_at is not None and abs(now - started_at) <= START_AGE:
        return Sign(OK, "worker", _("The background service is starting."))
    text = _(
        "The background service is not running, so no emails are being sent. "
        "Run this command on the server: govern work"
    )
    return Sign(WARN, "worker", text)


def mail_sign(server: str, *, demo: bool) -> Sign:
    """Judge whether mail can go out at all. ``server``: its host, "" without one."""
    if demo:
        return Sign(OK, "mail", _("In this demonstration, emails are saved as files instead of being sent."))
    if not server:
        return Sign(
            WARN,
            "mail",
            _("No mail server has been set up, so no emails are being sent. Set one up under Settings > Email."),
        )
    return Sign(OK, "mail", _("Emails are sent through %(server)s.", server=server))


def waiting_sign(since: datetime, reason: str) -> Sign:
    text = _("Emails have been waiting since %(time)s. The mail server says: %(reason)s", time=since, reason=reason)
    return Sign(BAD, "mail", text)


def paused_sign(since: datetime, remedy: str, reason: str) -> Sign:
    text = _(
        "No email has been sent since %(time)s. %(remedy)s Reason given: %(reason)s",
        time=since,
        remedy=remedy,
        reason=reason,
    )
    return Sign(BAD, "mail", text)


def refused_sign(addresses: list[str]) -> Sign:
    named = addresses[:MOST_NAMED]
    if len(addresses) > MOST_NAMED:
        named.append(_("%(number)s more", number=len(addresses) - MOST_NAMED))
    text = _("Emails to %(addresses)s are not being delivered. See the to-do list on the Home page.", addresses=named)
    return Sign(WARN, "mail", text, for_secretariat=True)
