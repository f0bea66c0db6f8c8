"""Who may read and change the register of members."""

from govern.kernel.actor import Actor, Capacity, Role


def may_read_members(actor: Actor, *_objects: object) -> bool:
    """Everybody may read the register of members (but only the member itself, the secretariat and auditors may read
    why its status changed)."""
    return actor.capacity is not Capacity.NONE


def may_manage_members(actor: Actor, *_objects: object) -> bool:
    """The secretariat may edit the register of members, examine applications, and name who acts for a member."""
    return actor.is_staff


def may_see_standing(actor: Actor) -> bool:
    """Members, holders of seats, the secretariat, the treasurer and auditors may see whose vote is suspended.

    Liaisons of departments may not.
    """
    is_insider = actor.capacity in {Capacity.MEMBER, Capacity.SEAT, Capacity.STAFF}
    return is_insider or actor.has(Role.AUDITOR, Role.TREASURER)


def may_see_money(actor: Actor, member_id: int) -> bool:
    """A member's own people, the secretariat, the treasurer and auditors may see what that member owes."""
    return actor.member_id == member_id or actor.is_staff or actor.has(Role.AUDITOR, Role.TREASURER)


def may_see_reasons(actor: Actor, member_id: int) -> bool:
    """A member's own people, the secretariat and auditors may read why its status, class or right to vote changed.

    The other members are its competitors, and see only what applies since when. Those who decide on the change read
    the reason in the papers of the vote.
    """
    return actor.member_id == member_id or actor.is_staff or actor.has(Role.AUDITOR)
