"""The objections that people raised under agenda items."""

from collections.abc import Collection

from sqlalchemy import Select, bindparam, select

from govern.database import fetch
from govern.database.statements import build_once
from govern.extensions import db
from govern.meetings.models import Objection


def get_objection(objection_id: int) -> Objection:
    """Return the objection, or raise NotFoundError."""
    return fetch(Objection, objection_id)


@build_once
def _select_objections() -> Select[Objection]:
    return select(Objection).where(Objection.item_id.in_(bindparam("item_ids", expanding=True))).order_by(Objection.id)


def objections_of(item_ids: Collection[int]) -> dict[int, list[Objection]]:
    """Return the objections under each item, the earliest first."""
    found: dict[int, list[Objection]] = {}
    if item_ids:
        for row in db.session.scalars(_select_objections(), {"item_ids": list(item_ids)}):
            found.setdefault(row.item_id, []).append(row)
    return found
