"""Who names witnesses, who is told of them, and what their answers mean. Pure."""

from datetime import timedelta
from enum import StrEnum

from govern.kernel.actor import Actor, Role
from govern.kernel.messages import gettext as _

TOLD = (Role.AUDITOR, Role.CHAIR, Role.ADMIN)


class Fault(StrEnum):
    """Why a witness has not signed. All but ``AWAY`` are refusals."""

    AWAY = "away"
    UNKNOWN = "unknown"
    OTHER_KEY = "other_key"
    OTHER_PAST = "other_past"


BY_STATUS = {200: Fault.OTHER_KEY, 403: Fault.UNKNOWN, 404: Fault.UNKNOWN} | dict.fromkeys(
    (400, 409, 422), Fault.OTHER_PAST
)
MEANINGS = {
    Fault.AWAY: _("The witness does not answer at its address."),
    Fault.UNKNOWN: _("The witness does not know the name and the key of this log, or its address is wrong."),
    Fault.OTHER_KEY: _("The answer is not signed with the key of this witness."),
    Fault.OTHER_PAST: _("The witness saw another past: the record was changed, or restored from an older backup."),
}


def pause_after(fault: Fault) -> timedelta:
    """A witness may keep every request that shows another past, as evidence: it gets few of them."""
    return timedelta(minutes=60 if fault is Fault.OTHER_PAST else 1)


def may_name_witnesses(actor: Actor, *_objects: object) -> bool:
    """The secretariat's administrator may name and remove the witnesses of the log."""
    return actor.has(Role.ADMIN)
