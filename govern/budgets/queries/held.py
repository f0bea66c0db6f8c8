"""Payments on lines that were not free, and who is told of them."""

from collections.abc import Collection
from typing import Any, NamedTuple

from sqlalchemy import Date, Row, Select, String, cast, literal, null, select

from govern.budgets.models import Booking, Notice
from govern.budgets.queries.spending import get_cost
from govern.database import Instant
from govern.extensions import db
from govern.finance.ledger.queries.uses import COSTS
from govern.kernel.actor import Actor, Role
from govern.kernel.errors import NotFoundError

TREASURER = 0
"""In the place of a department."""


class Held(NamedTuple):
    """A payment on a held line; ``told``: the departments that are told of it."""

    cost: Row[*tuple[Any, ...]]
    told: Collection[int]


def get_held(leg_id: int) -> Held:
    """The payment, or NotFoundError."""
    told = db.session.scalars(select(Notice.department_id).where(Notice.leg_id == leg_id)).all()
    if not told:
        raise NotFoundError
    return Held(get_cost(leg_id), told)


def _reads_as(actor: Actor) -> Any:
    """Whose notices wait for this role: a department's, the treasurer's, nobody's."""
    if actor.has(Role.LIAISON):
        return actor.department_id
    return TREASURER if actor.has(Role.TREASURER) else None


def find_notice(actor: Actor, leg_id: int) -> Notice | None:
    """What this role is asked to note, or None where nothing waits for it."""
    receiver = _reads_as(actor)
    notice = db.session.get(Notice, (leg_id, receiver)) if receiver is not None else None
    return notice if notice and not notice.noted_by else None


def pending_items(actor: Actor) -> Select[*tuple[Any, ...]] | None:
    """Payments on held lines ("held_cost") that the treasurer or the department has not noted yet."""
    receiver = _reads_as(actor)
    if receiver is None:
        return None
    columns: list[Any] = [
        cast(literal("held_cost"), String).label("kind"),
        Notice.leg_id.label("object_id"),
        Booking.line.label("title"),
        COSTS.c.text.label("detail"),
        cast(null(), Instant).label("due_at"),
        cast(null(), Date).label("due_on"),
    ]
    return (
        select(*columns)
        .join(Booking, Booking.leg_id == Notice.leg_id)
        .join(COSTS, COSTS.c.id == Notice.leg_id)
        .where(Notice.department_id == receiver, Notice.noted_by == "")
    )
