"""Who may read the audit log."""

from govern.kernel.actor import Actor, Role

READERS = (Role.SEAT, Role.CHAIR, Role.SECRETARIAT, Role.ADMIN, Role.AUDITOR)
HASH_READERS = (Role.LIAISON, Role.OBSERVER)


def may_read_log(actor: Actor, *_objects: object) -> bool:
    """Holders of seats, the secretariat and auditors may read who did what to the things that they may open."""
    return actor.has(*READERS)


def may_read_logged_values(actor: Actor) -> bool:
    """The secretariat and auditors may read all entries, with the values that changed."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def may_see_hashes(actor: Actor) -> bool:
    """Holders of seats, the secretariat, auditors, liaisons and observers may check that nothing in the log was
    changed."""
    return may_read_log(actor) or actor.has(*HASH_READERS)


def may_see_system(actor: Actor) -> bool:
    """The secretariat, auditors and chairs may see the state of backups and checks, and start a check."""
    return actor.is_staff or actor.has(Role.AUDITOR, Role.CHAIR)
