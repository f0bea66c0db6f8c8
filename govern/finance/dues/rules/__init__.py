"""What dues are, what standing follows from them, and who may see which. Pure."""

from collections.abc import Mapping
from enum import IntFlag

from govern.finance.dues.rules.declarations import may_declare_units
from govern.kernel.actor import Actor, Capacity, Role


def may_manage_dues(actor: Actor, *_objects: object) -> bool:
    """The secretariat may draft tariffs, issue and cancel invoices, collect debits and record payments."""
    return actor.is_staff


def may_read_ledger(actor: Actor, *_objects: object) -> bool:
    """The secretariat, the treasurer and auditors may read what every member owes and pays."""
    return actor.is_staff or actor.has(Role.TREASURER, Role.AUDITOR)


def may_read_totals(actor: Actor) -> bool:
    """Holders of seats, the secretariat, the treasurer and auditors may read sums over all members."""
    return actor.capacity is Capacity.SEAT or may_read_ledger(actor)


def may_read_only_totals(actor: Actor) -> bool:
    """Whose way to the dues are the totals alone."""
    return may_read_totals(actor) and not may_read_ledger(actor)


def may_read_units(actor: Actor) -> bool:
    """Delegates, dues contacts, the secretariat, the treasurer and auditors may read the figures that dues rest on."""
    return may_declare_units(actor) or may_read_ledger(actor)


def may_read_tariffs(actor: Actor) -> bool:
    """Everybody may read the tariff."""
    return actor.capacity is not Capacity.NONE


def may_read_own_dues(actor: Actor) -> bool:
    """Representatives of a member may read what it owes and why, also after it has left."""
    return actor.pays_for is not None


def may_restore_vote(actor: Actor) -> bool:
    """Representatives of a member may read how it gets a suspended vote back."""
    return actor.capacity is Capacity.MEMBER


def may_read_dues_of(actor: Actor, card: object) -> bool:
    """Representatives of a member or of its successor, the secretariat, the treasurer and auditors may read the
    statement of its account."""
    if may_read_ledger(actor):
        return True
    member_id = getattr(getattr(card, "member", None), "id", None)
    successor_id, _name = getattr(card, "successor", None) or (None, "")
    return may_read_own_dues(actor) and actor.pays_for in (member_id, successor_id)


FEWEST = 3
"""A sum over fewer members would tell what one of them owes: each of two knows its own part."""


class Part(IntFlag):
    """What became of the dues that were invoiced. Forgone are discounts and write-offs."""

    RECEIVED = 1
    FORGONE = 2
    COMING = 4
    OVERDUE = 8


SUMS = {
    "open": Part.COMING | Part.OVERDUE,
    "received": Part.RECEIVED,
    "overdue": Part.OVERDUE,
}
"""The sums that are told beside what was invoiced, the most important first: name -> the parts it adds up."""


def tellable(members: Mapping[int, int], fewest: int = FEWEST) -> frozenset[str]:
    """Which of ``SUMS`` can be told: no sum, and no difference of two, is of too few members.

    ``members``: how many members have something in exactly these parts (``Part`` as a number).
    """
    told: tuple[str, ...] = ()
    for name in SUMS:
        if all(count == 0 or count >= fewest for count in _derivable((*told, name), members)):
            told = (*told, name)
    return frozenset(told)


def _derivable(told: tuple[str, ...], members: Mapping[int, int]) -> list[int]:
    """How many members make up each sum that follows: parts that stand in the same sums cannot be told apart."""
    groups: dict[tuple[bool, ...], int] = {}
    for part in Part:
        key = tuple(part in SUMS[name] for name in told)
        groups[key] = groups.get(key, 0) | part
    return [sum(count for parts, count in members.items() if parts & group) for group in groups.values()]
