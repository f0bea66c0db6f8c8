"""What may be published, and by whom. Pure."""

from collections.abc import Sequence
from enum import StrEnum, auto

from govern.kernel.actor import Actor
from govern.kernel.messages import gettext as _


class Published(StrEnum):
    """What a publication is of."""

    FACE = auto()
    DECISION = auto()
    CONSENT = auto()
    PATIENTS = auto()


ABOUT_ONE = frozenset({"admission", "sanction"})
"""Purposes of rules, and kinds of subjects, that concern one member."""


def why_not_public(*, closed: bool, held: bool, personal: bool, members: Sequence[str], people: Sequence[str]) -> str:
    """Why a decision cannot be published; "" where it can. ``members``, ``people``: those that its words name."""
    if closed:
        return _("This decision is confidential, so it cannot be published.")
    if held:
        return _("You cannot publish this decision yet, because it is on hold or a department has not cleared it.")
    if personal or len(members) == 1:
        return _("A motion can be published only if it does not concern an individual member.")
    return _("This decision mentions %(names)s by name, so it cannot be published.", names=people) if people else ""


def may_publish(actor: Actor, *_objects: object) -> bool:
    """The secretariat may switch the public pages on and off, and publish decisions and patient figures."""
    return actor.is_staff
