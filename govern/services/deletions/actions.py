"""Delete a row with its parts. The caller records that in the log."""

from collections.abc import Sequence
from typing import Any

from sqlalchemy import ColumnElement, Table, delete, func, select

from govern.extensions import Model, db
from govern.kernel.errors import NotFoundError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.services.deletions.models import DeletedKey
from govern.services.deletions.queries import Deletion, list_rows, list_uses, next_key, table_named
from govern.services.deletions.rules import LASTING_KEYS


def check_unused(deletion: Deletion) -> None:
    """Lock the row, so that nothing comes to rest on it, and refuse if something does already."""
    table, picked = list_rows(deletion)[-1]
    if db.session.execute(select(*table.primary_key).where(picked).with_for_update()).first() is None:
        raise NotFoundError
    if list_uses(deletion):
        raise RuleBrokenError(_("%(name)s is in use and cannot be deleted.", name=deletion.name))


def delete_unused(deletion: Deletion) -> None:
    """Delete the row and its parts, or raise RuleBrokenError. The object keeps its values, for the log."""
    db.session.flush()
    check_unused(deletion)
    for table, picked in list_rows(deletion):
        if table.name in LASTING_KEYS:
            retire_keys(table, picked)
        db.session.execute(delete(table).where(picked))
    db.session.expunge(deletion.row)


def retire_keys(table: Table, picked: ColumnElement[bool]) -> None:
    highest = db.session.scalar(select(func.max(table.c.id)).where(picked))
    if highest is None:
        return
    retired = db.session.get(DeletedKey, table.name) or DeletedKey(table_name=table.name, highest=0)
    retired.highest = max(retired.highest, highest)
    db.session.add(retired)
    db.session.flush()


def with_new_keys(model: type[Model], rows: Sequence[dict[str, Any]]) -> Sequence[dict[str, Any]]:
    """Return the rows of a bulk INSERT, which the session does not see, with ids that no deleted row had."""
    if db.engine.dialect.name != "sqlite":
        return rows
    first = db.session.scalars(select(next_key(table_named(model.__tablename__)))).one()
    return [row | {"id": key} for key, row in enumerate(rows, first)]
