"""Who may complain, set the rules for complaints, and read their figures."""

from govern.kernel.actor import Actor, Capacity
from govern.tasks.rules import answers_for


def may_complain(actor: Actor) -> bool:
    """The secretariat, and a member's voting representatives, deputies and administrators, may complain for it."""
    return actor.is_staff or answers_for(actor).member_id is not None


def may_manage_cases(actor: Actor) -> bool:
    """The secretariat may enter a patient's letter, and what the statutes say about complaints."""
    return actor.is_staff


def may_read_figures(actor: Actor) -> bool:
    """Everybody who acts for somebody may read the yearly figures of complaints, and the published reports."""
    return actor.capacity is not Capacity.NONE
