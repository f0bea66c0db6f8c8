"""Steps shared by the actions that edit the register."""

from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.members.models import Category, College, Member
from govern.services.audit.actions import record


def refuse_taken_code(model: type[College] | type[Category] | type[Member], code: str) -> None:
    if db.session.scalar(select(model.id).where(model.code == code)) is not None:
        raise RuleBrokenError(_("The code %(code)s is already in use. Choose another one.", code=code))


def change_and_record(
    actor: Actor, action: str, row: Any, changes: dict[str, Any], context: dict[str, Any] | None = None
) -> None:
    """Set those ``changes`` that differ from the row, and log them as ``action``; log nothing if none differs.

    ``context``: further values for the log that say which row this is.
    """
    differing = {name: value for name, value in changes.items() if getattr(row, name) != value}
    if not differing:
        return
    before = {name: getattr(row, name) for name in differing}
    for name, value in differing.items():
        setattr(row, name, value)
    db.session.flush()
    after = differing | (context or {})
    record(actor, action, row.__tablename__, row.id, before=before, after=after)
