"""Kinds of organs, and who may change them. Pure."""

from collections.abc import Collection, Sequence
from datetime import timedelta
from enum import StrEnum
from itertools import count
from typing import NamedTuple

from govern.kernel.actor import Actor, Capacity
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.tables.headings import key_of
from govern.words import words_of


class BodyKind(StrEnum):
    """What an organ is. Electors of the assembly are members, of every other body its voting seats."""

    ASSEMBLY = "assembly"
    BOARD = "board"
    COMMITTEE = "committee"
    PANEL = "panel"
    APPEAL = "appeal"


SOON = timedelta(weeks=8)
"""How long before a term of office ends its holder and the secretariat are reminded."""
RENEWABLE_FOR = timedelta(days=365)
"""How long after a term has run out it can still be renewed, if nobody has taken the seat."""


class SeatKind(StrEnum):
    """What a seat is. Only an election that names it fills the chair's seat or another office."""

    CHAIR = "chair"
    OFFICE = "office"
    ORDINARY = "ordinary"


SEAT_KINDS = {SeatKind.CHAIR: _("Chair"), SeatKind.OFFICE: _("Other office"), SeatKind.ORDINARY: _("Ordinary seat")}


class SeatFacts(NamedTuple):
    """What a seat is at one time."""

    kind: SeatKind
    votes: bool
    abolished: bool = False

    @property
    def is_chair(self) -> bool:
        return self.kind is SeatKind.CHAIR and not self.abolished

    @property
    def words(self) -> str:
        if self.abolished:
            return _("Abolished")
        if self.votes:
            return _("%(kind)s (voting)", kind=SEAT_KINDS[self.kind])
        return _("%(kind)s (non-voting)", kind=SEAT_KINDS[self.kind])


ABOLISHED_SEAT = SeatFacts(SeatKind.ORDINARY, votes=False, abolished=True)
ORDINARY_SEAT = SeatFacts(SeatKind.ORDINARY, votes=True)
ORDINARY_OFFICE = _("Board member")
USUAL_OFFICES: dict[str, SeatKind] = {
    _("President"): SeatKind.CHAIR,
    _("Vice-president"): SeatKind.OFFICE,
    _("Secretary"): SeatKind.OFFICE,
    _("Treasurer"): SeatKind.OFFICE,
    ORDINARY_OFFICE: SeatKind.ORDINARY,
}


def propose_facts(label: str, *, has_chair: bool) -> SeatFacts:
    """Return what a seat's name suggests, for a person to decide. ``has_chair``: another seat is the chair's."""
    words = set(key_of(label).split())
    known = words_of("seat_names") | words_of("officers")
    meanings = {meaning for meaning, names in known.items() if words & names}
    votes = meanings.isdisjoint({"substitute", "observer"})
    if meanings == {"chair"} and not has_chair:
        return SeatFacts(SeatKind.CHAIR, votes=True)
    if meanings & {"chair", "office", "treasurer"}:
        return SeatFacts(SeatKind.OFFICE, votes)
    return SeatFacts(SeatKind.ORDINARY, votes)


def free_number(taken: Collection[int]) -> int:
    return next(number for number in count(1) if number not in taken)


def check_seat(kind: BodyKind, *, votes: bool, is_chair: bool, has_chair: bool) -> None:
    """Refuse seats where members vote themselves, a second chair, and a chair without a vote."""
    if kind is BodyKind.ASSEMBLY:
        raise RuleBrokenError(
            _("The assembly has no seats, because every member votes directly. Add the seat to a board.")
        )
    if is_chair and has_chair:
        raise RuleBrokenError(
            _(
                "This governing body already has a chair. Choose another type of seat, or correct the chair's "
                "seat first."
            )
        )
    if is_chair and not votes:
        raise RuleBrokenError(
            _("The chair's seat must have a vote. Either give this seat a vote or do not mark it as the chair's seat.")
        )


def check_share(most: int, member: str, held: Sequence[str], who: str = "") -> None:
    """Refuse one more seat for a member that has the ``most`` allowed already; 0 allows any number.

    ``held``: the names of its seats. ``who``: the name of the person who would take the new one, if there is one.
    """
    if not most or len(held) < most:
        return
    reason = ngettext(
        "%(member)s already holds %(held)s. An organisation can hold no more than %(num)s seat on this governing body.",
        "%(member)s already holds %(held)s. An organisation can hold no more than %(num)s seats on this governing "
        "body.",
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


def describe_term_end(body_name: str, *, is_over: bool) -> str:
    if is_over:
        return _("Term of office has ended: %(title)s", title=body_name)
    return _("Term of office ends: %(title)s", title=body_name)
