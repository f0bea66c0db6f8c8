"""What can fail on the server, and what the administrator is told to do about it."""

from enum import StrEnum

from govern.kernel.actor import Actor, Role
from govern.kernel.messages import gettext as _
from govern.people.installation.rules.signs import BAD, Sign


class Event(StrEnum):
    """What is noted of the server; all but the worker's start and round are alarms."""

    START = "start"
    ROUND = "round"
    BACKUP_FAILED = "backup"
    BACKUP_FLAWED = "flawed-backup"
    CHECK_FAILED = "check"
    WITNESS_FAILED = "witness"
    RESTORED = "restore"


ALARMS = {
    Event.BACKUP_FAILED: (
        _("The last backup failed"),
        _("Fix the problem, then make a new backup under Settings > System."),
    ),
    Event.BACKUP_FLAWED: (
        _("The last backup contains errors"),
        _("Keep the older backups. Fix the errors shown under Settings > System, then make a new backup."),
    ),
    Event.CHECK_FAILED: (
        _("The check found errors in the records"),
        _("Keep all backups. The errors are listed under Settings > System."),
    ),
    Event.WITNESS_FAILED: (
        _("The check against a saved checkpoint found errors"),
        _("Keep all backups. To see the errors, run this command on the server: govern check --witness FILE"),
    ),
    Event.RESTORED: (
        _("This restored copy does not send emails"),
        _(
            "If this copy replaces the original installation, confirm this on the Home page, or run this command "
            "on the server: govern confirm-restore"
        ),
    ),
}
"""What happened, and what to do."""
SHOWN_IN_SYSTEM = (Event.BACKUP_FAILED, Event.BACKUP_FLAWED, Event.CHECK_FAILED)
"""The alarms that are dealt with on the page System."""


def alarm_sign(event: Event, reason: str) -> Sign:
    """Return the sign of an alarm: what happened, what to do, and the program's own ``reason`` if it gave one."""
    happened, todo = ALARMS[event]
    text = _("%(happened)s. %(todo)s", happened=happened, todo=todo)
    if reason:
        text = _("%(advice)s The error message was: %(answer)s", advice=text, answer=reason)
    return Sign(BAD, event.value, text)


def may_answer_alarms(actor: Actor) -> bool:
    """The secretariat's administrator may read what failed on the server, and confirm a restored copy."""
    return actor.has(Role.ADMIN)
