"""Who may do what on the page System."""

from govern.kernel.actor import Actor, Role

OVERSEERS = (Role.AUDITOR, Role.CHAIR)
"""Those who watch over the secretariat."""


def may_back_up(actor: Actor) -> bool:
    """The secretariat may start a backup, and download one that is encrypted."""
    return actor.is_staff


def may_say_how_copies_leave(actor: Actor) -> bool:
    """The secretariat's administrator may say that backups leave the server another way, and take that back."""
    return actor.has(Role.ADMIN)


def may_make_recovery_key(actor: Actor) -> bool:
    """Auditors and chairs may make the key that opens downloaded backups."""
    return actor.has(*OVERSEERS)


def may_propose_acceptance(actor: Actor) -> bool:
    """The secretariat's administrator may propose to accept what the check has found."""
    return actor.has(Role.ADMIN)


def may_answer_proposal(actor: Actor) -> bool:
    """Auditors and chairs may agree to accept what the check has found, or refuse."""
    return actor.has(*OVERSEERS)
