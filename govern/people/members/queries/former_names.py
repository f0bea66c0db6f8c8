"""Find members by the names they used to have. The log keeps those that were edited, an import those it replaced."""

from collections.abc import Iterator
from json import loads

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.texts import fold
from govern.people.members.models import ImportChange, ImportRun
from govern.services.audit.queries.payloads import read_payloads


def list_formerly_named(text: str) -> set[int]:
    """Return the ids of the members that once had ``text`` in their name, whatever the capitals and accents."""
    wanted = fold(text)
    return {member_id for member_id, name in _read_former_names() if wanted in fold(name)}


def _read_former_names() -> Iterator[tuple[int, str]]:
    for payload in read_payloads(["member.changed"]):
        _kind, key = payload["object"]
        if name := payload["with"]["before"].get("name"):
            yield int(key), name
    renamings = (
        select(ImportChange.object_id, ImportChange.before)
        .join(ImportRun)
        .where(ImportChange.object_kind == "member", ImportChange.before.contains('"name":'))
        .where(ImportRun.undone_at.is_(None))
    )
    for member_id, before in db.session.execute(renamings):
        if name := loads(before).get("name"):
            yield member_id, name
