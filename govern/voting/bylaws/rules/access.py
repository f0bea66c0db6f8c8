"""Who reads by-laws, and who writes them. Pure."""

from govern.kernel.actor import Actor, Capacity, Role


def may_read(actor: Actor, *_objects: object) -> bool:
    """Everybody may read the by-laws, with every version."""
    return actor.capacity is not Capacity.NONE


def may_write(actor: Actor, *_objects: object) -> bool:
    """The secretariat may record by-laws that were adopted, and draft new versions with a motion."""
    return actor.is_staff


def may_confirm(actor: Actor, *_objects: object) -> bool:
    """The secretariat and chairs may confirm a vote on paper that somebody else entered, or drop it."""
    return actor.is_staff or actor.has(Role.CHAIR)
