"""Who sends and reads circulars. Pure."""

from collections.abc import Iterable
from typing import Any

from govern.kernel.actor import Actor, Capacity
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import MEGABYTE
from govern.people.bodies.rules import BodyKind
from govern.voting.votes.rules.access import belongs_to_body, is_record_keeper

LONGEST_SUBJECT = 200
LONGEST_TEXT = 20_000
PLACE = "message"
"""The kind of place to which the files of a circular are attached."""
MOST_ENCLOSED = 7 * MEGABYTE
"""Encoded for an email this is just under 10 MB, above which many mail servers refuse one."""


def may_send_circular(actor: Actor) -> bool:
    """The secretariat may send a message to all members, to categories of members or to a body."""
    return actor.is_staff


def may_list_circulars(actor: Actor) -> bool:
    """Representatives, holders of seats, the secretariat and auditors may list the messages that they may read."""
    return is_record_keeper(actor) or actor.capacity in {Capacity.MEMBER, Capacity.SEAT}


def may_read_circular(actor: Actor, circular: Any) -> bool:
    """The members or the people of the body to which a message went, the secretariat and auditors may read it."""
    if is_record_keeper(actor):
        return True
    if circular.category_names is not None:
        return actor.capacity is Capacity.MEMBER and actor.member_id in circular.member_ids
    return belongs_to_body(actor, circular.body_id, circular.body.kind)


def check_categories(body_kind: BodyKind, categories: int) -> None:
    """Refuse categories together with a body, whose seats belong to none."""
    if categories and body_kind is not BodyKind.ASSEMBLY:
        raise InputError(
            _(
                "You can send a message to a governing body or to categories, but not both. Choose “All "
                "members”, or untick the categories."
            )
        )


def fit_an_email(sizes: Iterable[int]) -> bool:
    """Tell whether files of these sizes, in bytes, can be attached to one email."""
    return sum(sizes) <= MOST_ENCLOSED
