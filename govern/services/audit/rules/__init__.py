"""Who may read the log. Pure; the tree lies in ``merkle``, signed heads in ``heads``."""

from govern.kernel.actor import Actor, Role

READERS = (Role.SEAT, Role.CHAIR, Role.SECRETARIAT, Role.ADMIN, Role.AUDITOR)
HASH_READERS = (Role.LIAISON, Role.OBSERVER)


def may_read_log(actor: Actor, *_objects: object) -> bool:
    """Holders of seats, the secretariat and auditors may read who did what to the things that they may open."""
    return actor.has(*READERS)


def reads_values(actor: Actor) -> bool:
    """All entries, with the values that changed: those who keep the record and who check it."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def may_see_hashes(actor: Actor) -> bool:
    """Holders of seats, the secretariat, auditors, liaisons and observers may check that nothing in the log was
    changed."""
    return may_read_log(actor) or actor.has(*HASH_READERS)
