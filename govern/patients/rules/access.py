"""Who may ask for patient figures, give them, and read the results."""

from govern.kernel.actor import Actor, Capacity
from govern.tasks.rules import answers_for


def may_read_patient_results(actor: Actor, *_: object) -> bool:
    """Everybody with a role may read the sums of patients from abroad."""
    return actor.capacity is not Capacity.NONE


def may_manage_patient_rounds(actor: Actor, *_: object) -> bool:
    """The secretariat may ask members for their patient figures, see who has answered, and release the results."""
    return actor.is_staff


def may_answer_patient_round(actor: Actor, *_: object) -> bool:
    """Voting representatives, deputies and administrators of a member may give and read its own patient figures, unless
    they also
    work in the secretariat."""
    return answers_for(actor).member_id is not None
