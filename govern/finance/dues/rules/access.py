"""Who may read which dues, and who may change them. Pure."""

from govern.finance.dues.rules.declarations import may_declare_units
from govern.kernel.actor import Actor, Capacity, Role


def may_manage_dues(actor: Actor, *_objects: object) -> bool:
    """The secretariat may draft fee scales, issue and cancel invoices, collect debits and record payments."""
    return actor.is_staff


def may_read_ledger(actor: Actor, *_objects: object) -> bool:
    """The secretariat, the treasurer and auditors may read what every member owes and pays."""
    return actor.is_staff or actor.has(Role.TREASURER, Role.AUDITOR)


def may_read_totals(actor: Actor) -> bool:
    """Holders of seats, the secretariat, the treasurer and auditors may read sums over all members."""
    return actor.capacity is Capacity.SEAT or may_read_ledger(actor)


def may_read_only_totals(actor: Actor) -> bool:
    """Holders of seats may read sums over all members, but not the accounts of single members."""
    return may_read_totals(actor) and not may_read_ledger(actor)


def may_read_units(actor: Actor) -> bool:
    """Voting representatives, dues contacts, the secretariat, the treasurer and auditors may read the figures used for
    dues.
    """
    return may_declare_units(actor) or may_read_ledger(actor)


def may_read_tariffs(actor: Actor) -> bool:
    """Everybody may read the fee scale."""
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
    # After a merger the successor owes the debt, so it may see how that came about.
    successor_id, _name = getattr(card, "successor", None) or (None, "")
    return may_read_own_dues(actor) and actor.pays_for in (member_id, successor_id)


def may_answer_correction(actor: Actor, *_objects: object) -> bool:
    """The secretariat and the treasurer may agree to or refuse another person's correction of an invoiced fee scale."""
    return actor.is_staff or actor.has(Role.TREASURER)
