"""Kinds of organs, and who may change them. Pure."""

import re
from collections.abc import Collection, Sequence
from datetime import timedelta
from enum import StrEnum
from itertools import count

from govern.kernel.actor import Actor, Capacity
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext


class BodyKind(StrEnum):
    """What an organ is. Electors of the assembly are members, of every other body its voting seats."""

    ASSEMBLY = "assembly"
    BOARD = "board"
    COMMITTEE = "committee"
    PANEL = "panel"
    APPEAL = "appeal"


SOON = timedelta(weeks=8)
"""How long before a term of office ends its holder and the secretariat are reminded."""


_OFFICE = re.compile(
    r"\b(chair(man|woman|person)?|president[ea]?|vice|treasurer|tesoureir[oa]|secretary|secretári[oa])\b", re.IGNORECASE
)


def is_office(label: str, *, is_chair: bool) -> bool:
    """Return whether a seat is an office by its name, so that only an election which names it fills it."""
    return is_chair or _OFFICE.search(label) is not None


def free_number(taken: Collection[int]) -> int:
    return next(number for number in count(1) if number not in taken)


def check_seat(kind: BodyKind, *, votes: bool, is_chair: bool, has_chair: bool) -> None:
    """Refuse seats where members vote themselves, a second chair, and a chair without a vote."""
    if kind is BodyKind.ASSEMBLY:
        raise RuleBrokenError(
            _("The assembly has no seats, because every member votes directly. Add the seat to a board.")
        )
    if is_chair and has_chair:
        raise RuleBrokenError(_("This body already has a chair. Add the seat without marking it as the chair."))
    if is_chair and not votes:
        raise RuleBrokenError(
            _("The chair's seat must have a vote. Mark the seat as voting, or do not mark it as the chair.")
        )


def check_share(most: int, member: str, held: Sequence[str], who: str = "") -> None:
    """Refuse one more seat for a member that has the ``most`` allowed already; 0 allows any number.

    ``held``: the names of its seats. ``who``: the name of the person who would take the new one, if there is one.
    """
    if not most or len(held) < most:
        return
    reason = ngettext(
        "%(member)s already has %(held)s. An organisation can have at most %(num)s seat on this body.",
        "%(member)s already has %(held)s. An organisation can have at most %(num)s seats on this body.",
        most,
        member=member,
        held=held,
    )
    if who:
        raise RuleBrokenError(_("%(name)s cannot take this seat. %(why)s", name=who, why=reason))
    raise RuleBrokenError(reason)


def may_read_bodies(actor: Actor, *_objects: object) -> bool:
    """Everybody may read which bodies there are, and who sits where."""
    return actor.capacity is not Capacity.NONE


def may_change_bodies(actor: Actor, *_objects: object) -> bool:
    """The secretariat may add and change bodies and seats."""
    return actor.is_staff
