"""Who sends and reads circulars. Pure."""

from typing import Any

from govern.kernel.actor import Actor, Capacity
from govern.voting.votes.rules.access import belongs_to, keeps_record

LONGEST_SUBJECT, LONGEST_TEXT = 200, 20_000


def may_send(actor: Actor) -> bool:
    """The secretariat may send a message to all members or to a body."""
    return actor.is_staff


def may_list(actor: Actor) -> bool:
    """Representatives, holders of seats, the secretariat and auditors may list the messages that they may read."""
    return keeps_record(actor) or actor.capacity in {Capacity.MEMBER, Capacity.SEAT}


def may_read(actor: Actor, circular: Any) -> bool:
    """The people of the body to which a message went, the secretariat and auditors may read it."""
    return keeps_record(actor) or belongs_to(actor, circular.body_id, circular.body.kind)
