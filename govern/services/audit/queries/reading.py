"""What of the log somebody may read: it follows the objects, so that it never tells what their pages hide.

Who may open which object the areas say, with the conditions of their own lists; see ``signals.readable_objects``.
"""

from dataclasses import replace
from typing import Any

from sqlalchemy import ColumnElement, Row, Select, String, and_, cast, false, or_, select, true

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.services.audit import rules, signals
from govern.services.audit.models import AuditEntry, AuditSeal
from govern.services.audit.queries import Filters, list_entries


def list_for(actor: Actor, filters: Filters) -> Select[*tuple[Any, ...]]:
    """``list_entries`` with ``leaf_hash`` and ``open``: False where the actor sees number, day and hash alone.

    A filter finds open entries only: that there are others would be an answer too. So sign-ins are left out for those
    alone who may open everything.
    """
    may_open = _open_to(actor)
    if not rules.reads_values(actor):
        filters = replace(filters, sign_ins=True)
    statement = list_entries(filters).add_columns(AuditSeal.leaf_hash, may_open.label("open"))
    return statement if replace(filters, sign_ins=True) == Filters() else statement.where(may_open)


def is_open(actor: Actor, entry: Row[AuditEntry, int | None, bytes | None]) -> bool:
    """Whether the actor may read who did what in this entry."""
    return bool(db.session.scalar(select(_open_to(actor)).where(AuditEntry.id == entry[0].id)))


def _open_to(actor: Actor) -> ColumnElement[bool]:
    if rules.reads_values(actor):
        return true()
    kinds = [
        and_(AuditEntry.object_kind == kind, AuditEntry.object_id.in_(_as_text(keys)))
        for kind, keys in signals.readable_objects.get()(actor).items()
    ]
    return or_(false(), *kinds)


def _as_text(keys: Select[int]) -> Select[str]:
    found = keys.subquery()
    return select(cast(found.c[0], String))
