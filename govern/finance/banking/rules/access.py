"""Who may read the bank, who may match its transactions, and who may manage it."""

from govern.kernel.actor import Actor, Role


def may_manage_bank(actor: Actor, *_objects: object) -> bool:
    """The secretariat may keep bank accounts, say whose money a payment is, and undo imports and entries."""
    return actor.is_staff


def may_match_bank(actor: Actor, *_objects: object) -> bool:
    """The secretariat and the treasurer may import bank statements, and match costs and grants. The treasurer never
    matches a payment to themselves or their member."""
    return actor.is_staff or actor.has(Role.TREASURER)


def may_read_bank(actor: Actor, *_objects: object) -> bool:
    """The secretariat, the treasurer and auditors may read bank statements and their transactions."""
    return actor.is_staff or actor.has(Role.TREASURER, Role.AUDITOR)


def has_treasurers_limits(actor: Actor) -> bool:
    """Return whether some of the bank's work is kept from a person who may match. Govern itself has no limits."""
    return may_match_bank(actor) and not may_manage_bank(actor)
