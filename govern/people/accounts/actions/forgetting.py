"""Take an erased person's name out of the rows that hold it as text."""

import json
import re
from collections.abc import Sequence
from typing import Any

from sqlalchemy import or_, select

from govern.extensions import Model, db
from govern.people.accounts.models import User
from govern.people.accounts.rules.names import NO_ADDRESS
from govern.services.audit.models import AuditEntry
from govern.services.notifications.models import Mail

SIGNED_COLUMNS = {
    "comment": ("author", "disposed_by"),
    "amendment": ("author", "settled_by"),
    "text_version": ("made_by",),
    "task_event": ("by",),
    "paper": ("by", "taken_by"),
    "interest": ("declared_by",),
    "standard_answer": ("given_by", "checked_by"),
    "standard_letter": ("entered_by",),
    "evidence": ("added_by", "checked_by", "ended_by"),
    "item_proposal": ("by",),
    "demand": ("by",),
    "minute_version": ("by",),
}
"""By table, the columns that hold a name or "Name, role" and lose it. What stays is listed in the manual."""
MINUTED_COLUMNS = {"attendance": ("name",), "correction": ("by", "answered_by")}
"""Columns that the minutes print. They lose the name only while the minutes of their meeting are not approved."""
KEYED_COLUMNS = {("comment", "author"), ("amendment", "author"), ("attendance", "name"), ("correction", "by")}
"""Columns whose row also says in ``user_id`` which person of that name is meant."""


def forget_name(user: User, new_name: str) -> None:
    """Put ``new_name`` wherever the person's present or an earlier name is to be erased.

    Where somebody else has the same name, only the rows that point to this very person are changed.
    """
    worn = select(AuditEntry.actor_name).where(AuditEntry.user_id == user.id).distinct()
    names = sorted({user.name, *db.session.scalars(worn)} - {""}, key=len, reverse=True)
    # An earlier holder of an office who never had an account has written nothing.
    namesakes = select(User.name).where(User.name.in_(names), User.id != user.id, User.email != NO_ADDRESS)
    of_others = set(db.session.scalars(namesakes))
    own_names = [name for name in names if name not in of_others]
    # The tables are found by name, because their packages stand above this one and some may be left out.
    for mapper in Model.registry.mappers:
        model = mapper.class_
        table = model.__tablename__
        for column in (*SIGNED_COLUMNS.get(table, ()), *MINUTED_COLUMNS.get(table, ())):
            is_keyed = (table, column) in KEYED_COLUMNS
            for row in _find_rows(model, column, names):
                keyed_to = row.user_id if is_keyed else None
                if keyed_to in {None, user.id}:
                    _sign_anew(row, column, names if keyed_to else own_names, new_name)
    for name in own_names:
        _forget_in_mails(name, new_name)
        _forget_in_task_edits(name, new_name)


def _find_rows(model: Any, column: str, names: Sequence[str]) -> Sequence[Any]:
    """Return the rows whose column begins with one of the names, but none that approved minutes rest on."""
    beginnings = [getattr(model, column).startswith(name, autoescape=True) for name in names]
    statement = select(model).where(or_(*beginnings))
    if model.__tablename__ in MINUTED_COLUMNS:
        meeting = Model.metadata.tables["meeting"]
        statement = statement.where(model.meeting_id.in_(select(meeting.c.id).where(meeting.c.approved_at.is_(None))))
    return db.session.scalars(statement).all()


def _sign_anew(row: Any, column: str, names: Sequence[str], new_name: str) -> None:
    """Exchange the name and keep the role behind it. Going through the session lets the log certify the change."""
    signature = getattr(row, column)
    for name in names:
        if signature == name or signature.startswith(f"{name}, "):
            setattr(row, column, new_name + signature.removeprefix(name))
            return


def _forget_in_mails(name: str, new_name: str) -> None:
    """Take the name out of the mails that went, or will go, to other people."""
    naming = or_(Mail.text.contains(name, autoescape=True), Mail.subject.contains(name, autoescape=True))
    for mail in db.session.scalars(select(Mail).where(naming)):
        mail.subject = _exchange(mail.subject, name, new_name)
        mail.text = _exchange(mail.text, name, new_name)
        if mail.layout:
            mail.layout = json.dumps(_exchange(json.loads(mail.layout), name, new_name), ensure_ascii=False)


def _forget_in_task_edits(name: str, new_name: str) -> None:
    """Take the name out of the notes in which Govern says who had a task. Notes that people typed stay."""
    model = next(mapper.class_ for mapper in Model.registry.mappers if mapper.class_.__tablename__ == "task_event")
    edits = select(model).where(model.what.in_(("edited", "reassigned")), model.note.contains(name, autoescape=True))
    for event in db.session.scalars(edits):
        event.note = _exchange(event.note, name, new_name)


def _exchange(value: Any, name: str, new_name: str) -> Any:
    """Return a text, or JSON data, with ``new_name`` wherever the name stands as whole words."""
    if isinstance(value, str):
        return re.sub(rf"(?<!\w){re.escape(name)}(?!\w)", lambda _found: new_name, value)
    if isinstance(value, list):
        return [_exchange(part, name, new_name) for part in value]
    if isinstance(value, dict):
        return {key: _exchange(part, name, new_name) for key, part in value.items()}
    return value
