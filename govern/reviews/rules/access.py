"""Who may read and answer reviews."""

from typing import Any, Protocol

from govern.kernel.actor import Actor, Capacity, Role


class Owned(Protocol):
    """Anything a department is answerable for."""

    @property
    def department_id(self) -> int: ...


def may_read_reviews(actor: Actor, *_: object) -> bool:
    """Everybody but observers may read reviews and their certificates."""
    return actor.capacity is not Capacity.NONE and not actor.has(Role.OBSERVER)


def acts_as_liaison(actor: Actor) -> bool:
    return actor.capacity is Capacity.LIAISON and actor.has(Role.LIAISON) and actor.department_id is not None


def may_answer_review(actor: Actor, review: Owned) -> bool:
    """Liaisons may answer the reviews of their department."""
    return acts_as_liaison(actor) and actor.department_id == review.department_id


def may_name_liaison(actor: Actor) -> bool:
    """Liaisons may name a deputy for their department, whom the secretariat confirms."""
    return acts_as_liaison(actor)


def may_end_liaison(actor: Actor, appointment: Any) -> bool:
    """Liaisons may withdraw a deputy of their department."""
    return acts_as_liaison(actor) and appointment.department_id == actor.department_id and appointment.rank > 0


def may_manage_reviews(actor: Actor, *_: object) -> bool:
    """The secretariat may write to a department, enter its letters and give it more time."""
    return actor.is_staff


def may_add_letter(actor: Actor, review: Owned) -> bool:
    """The secretariat and the liaisons of a department may add letters to its reviews."""
    return may_manage_reviews(actor) or may_answer_review(actor, review)


def may_see_decided_text(actor: Actor, *_: object) -> bool:
    """The secretariat, liaisons and auditors may read a text as it is put to a department."""
    return actor.is_staff or actor.has(Role.LIAISON, Role.AUDITOR)
