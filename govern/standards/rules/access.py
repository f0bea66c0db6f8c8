"""Who may draft standards, answer their clauses, and read the answers."""

from typing import Protocol

from govern.kernel.actor import Actor, Capacity, Role
from govern.standards.rules.commitments import Proof
from govern.tasks.rules import answers_for


class Drafted(Protocol):
    """A standard, or a draft of it."""

    @property
    def body_id(self) -> int | None:
        """The committee that drafts it."""


def may_read_standards(actor: Actor, *_: object) -> bool:
    """Everybody who acts for somebody may read the standards, what they come from and who keeps them."""
    return actor.capacity is not Capacity.NONE


def may_manage_standards(actor: Actor, *_: object) -> bool:
    """The secretariat may add and change standards and laws."""
    return actor.is_staff


def may_record_law_change(actor: Actor) -> bool:
    """The secretariat, and liaisons of departments that review standards, may record that a law changes."""
    return actor.is_staff or actor.has(Role.LIAISON)


def may_draft_standard(actor: Actor, standard: Drafted) -> bool:
    """The secretariat, and whoever holds a seat in the standard's committee, may draft it."""
    return actor.is_staff or (
        actor.capacity is Capacity.SEAT and actor.body_id is not None and actor.body_id == standard.body_id
    )


def may_answer_clauses(actor: Actor, member: object) -> bool:
    """Voting representatives, deputies and administrators of a member may say what it keeps, and prove it."""
    return answers_for(actor).member_id == getattr(member, "id", 0)


def may_read_all_answers(actor: Actor) -> bool:
    """The secretariat and auditors may read all answers, with their reasons and proofs."""
    return actor.is_staff or actor.has(Role.AUDITOR)


def may_read_answers(actor: Actor, member: object) -> bool:
    """Voting representatives, deputies and administrators of a member, the secretariat and auditors may read what it
    answered to
    the clauses, with its reasons and proofs."""
    return may_read_all_answers(actor) or may_answer_clauses(actor, member)


def may_confirm_agreement(actor: Actor, proof: Proof) -> bool:
    """Voting representatives, deputies and administrators of the other member may confirm an agreement."""
    return proof.partner_id is not None and answers_for(actor).member_id == proof.partner_id


def may_end_evidence(actor: Actor, proof: Proof) -> bool:
    """Voting representatives, deputies and administrators of both sides may end an agreement, and those of a member its
    proofs.
    """
    return answers_for(actor).member_id == proof.member_id or may_confirm_agreement(actor, proof)


def may_compare_members(actor: Actor, *_: object) -> bool:
    """Everybody but observers may see which members keep a clause, and which lack an agreement; only the secretariat
    and auditors see why."""
    return actor.capacity is not Capacity.NONE and not actor.has(Role.OBSERVER)


def may_see_partners(actor: Actor, *_: object) -> bool:
    """Representatives of members, holders of seats, the secretariat, the treasurer and auditors may see who has an
    agreement with whom."""
    return may_compare_members(actor) and actor.capacity is not Capacity.LIAISON
