"""Who names witnesses, who is told of them, and what their answers mean. Pure."""

from datetime import timedelta
from enum import StrEnum
from http import HTTPStatus

from govern.kernel.actor import Actor, Role
from govern.kernel.messages import gettext as _

NOTIFIED_ROLES = (Role.AUDITOR, Role.CHAIR, Role.ADMIN)


class Fault(StrEnum):
    """Why a witness has not signed. All but ``AWAY`` are refusals."""

    AWAY = "away"
    UNKNOWN = "unknown"
    OTHER_KEY = "other_key"
    OTHER_PAST = "other_past"


MEANINGS = {
    Fault.AWAY: _("The witness is not responding at its address."),
    Fault.UNKNOWN: _("The witness does not recognise this log's name and key, or the witness's address is wrong."),
    Fault.OTHER_KEY: _("The response is not signed with this witness's key."),
    Fault.OTHER_PAST: _(
        "The witness has a different version of the log. The records have either been changed or restored from an "
        "older backup."
    ),
}


def fault_in(status: int, answer: str, *, signed_size: int) -> Fault:
    """Return what an answer without a signature means. ``signed_size``: where our proof began.

    Only a proof that does not hold shows another past. Whatever a proxy may have said counts as being away.
    """
    if status in {HTTPStatus.FORBIDDEN, HTTPStatus.NOT_FOUND}:
        return Fault.UNKNOWN
    if answer.lstrip().startswith("<"):  # no witness answers with a web page
        return Fault.AWAY
    if status == HTTPStatus.OK:
        return Fault.OTHER_KEY
    if status == HTTPStatus.UNPROCESSABLE_ENTITY and signed_size > 0:
        return Fault.OTHER_PAST
    return Fault.AWAY


def pause_after(fault: Fault) -> timedelta:
    """Return how long a witness is left alone after this fault."""
    if fault is Fault.OTHER_PAST:  # it may keep every such request as evidence, so it gets few of them
        return timedelta(minutes=60)
    return timedelta(minutes=1)


def may_name_witnesses(actor: Actor, *_objects: object) -> bool:
    """The secretariat's administrator may name and remove the witnesses of the log."""
    return actor.has(Role.ADMIN)
