"""Who may open the pages of the overview. Pure."""

from typing import Protocol

from govern.kernel.actor import Actor, Capacity
from govern.people.accounts.rules.appointments import holds_appointment
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.rules.access import VoteHead, belongs_to_body, is_record_keeper, may_see_vote


def may_open_home(_actor: Actor) -> bool:
    """Everybody who can sign in may see their to-do list."""
    return True


def may_read_register(actor: Actor, *_objects: object) -> bool:
    """Everybody may read the register of decisions, and search in what they may open."""
    return actor.capacity is not Capacity.NONE


class Decided(Protocol):
    @property
    def detail(self) -> VoteHead:
        """The vote that led to it."""


def may_read_dossier(actor: Actor, decision: Decided) -> bool:
    """Everybody may print a decision and its certificate. If it is closed to others, only its body, the secretariat
    and auditors may."""
    return may_see_vote(actor, decision.detail)


def may_export_decision(actor: Actor, *_objects: object) -> bool:
    """The secretariat and auditors may export a decision as one file, with every document and every named ballot."""
    return is_record_keeper(actor)


def may_see_undelivered(actor: Actor, *_objects: object) -> bool:
    """The secretariat may see which email addresses do not work."""
    return actor.is_staff


def may_read_handover(actor: Actor, post: object) -> bool:
    """The holder of an office and the secretariat may read what the next holder takes over."""
    return actor.is_staff or holds_appointment(actor, post)


def may_open_shelf(actor: Actor) -> bool:
    """Everybody may see the statutes and contracts that they may read."""
    return actor.capacity is not Capacity.NONE


def may_read_shelf_of(actor: Actor, body_id: int, kind: BodyKind) -> bool:
    """Everybody may read the assembly's papers. Those of another body are for its seats, the secretariat and
    auditors."""
    if kind is BodyKind.ASSEMBLY and may_open_shelf(actor):
        return True
    return is_record_keeper(actor) or belongs_to_body(actor, body_id, kind)


def may_correct_title(actor: Actor, *_objects: object) -> bool:
    """The secretariat may correct the title of a meeting, an agenda item, a vote or a decision. The original stays."""
    return actor.is_staff
