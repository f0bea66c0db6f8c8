"""Who may read the books, and who may write in them. Pure."""

from govern.kernel.actor import Actor, Role


def may_read_promises(actor: Actor, *_objects: object) -> bool:
    """Holders of seats, liaisons, the secretariat, the treasurer and auditors may read what departments promised and
    paid."""
    return may_read_books(actor) or actor.has(Role.SEAT, Role.CHAIR, Role.LIAISON)


def may_read_only_promises(actor: Actor, *_objects: object) -> bool:
    """Holders of seats and liaisons may read what departments promised, but not the rest of the accounts."""
    return may_read_promises(actor) and not may_read_books(actor)


def may_read_books(actor: Actor, *_objects: object) -> bool:
    """The secretariat, the treasurer and auditors may read the accounts."""
    return actor.is_staff or actor.has(Role.TREASURER, Role.AUDITOR)


def may_manage_books(actor: Actor, *_objects: object) -> bool:
    """The secretariat and the treasurer may write entries by hand, keep accounts and funds, and close periods. The
    treasurer never records a cost or a payment to themselves or their member."""
    return actor.is_staff or actor.has(Role.TREASURER)
