"""Who may open the overview's pages. Pure."""

from typing import Protocol

from govern.kernel.actor import Actor, Capacity
from govern.people.accounts.rules import holds
from govern.voting.votes.rules.access import VoteHead, keeps_record, may_see


def may_open_home(_actor: Actor) -> bool:
    """Everybody who can sign in may see on one page what waits for them."""
    return True


def may_read_register(actor: Actor, *_objects: object) -> bool:
    """Everybody may read the register of decisions, and search in what they may open."""
    return actor.capacity is not Capacity.NONE


class Decided(Protocol):
    """A decision."""

    @property
    def sheet(self) -> VoteHead:
        """The vote that led to it."""


def may_read_dossier(actor: Actor, decision: Decided) -> bool:
    """Everybody may print a decision and its certificate (one that is closed to others only its body, the secretariat
    and auditors)."""
    return may_see(actor, decision.sheet)


def may_export(actor: Actor, *_objects: object) -> bool:
    """The secretariat and auditors may take a decision out as one file, with every paper and every named ballot."""
    return keeps_record(actor)


def may_see_undelivered(actor: Actor, *_objects: object) -> bool:
    """The secretariat may see which addresses take no mail."""
    return actor.is_staff


def may_read_handover(actor: Actor, post: object) -> bool:
    """Whoever has an office, while it lasts, and the secretariat may read what the next one takes over."""
    return actor.is_staff or holds(actor, post)


SOON_DAYS = 3
"""A need due within so many days is shown in warning colour."""


OLD_DAYS = 60
"""One that is late by more days is folded: what is due now comes first."""
