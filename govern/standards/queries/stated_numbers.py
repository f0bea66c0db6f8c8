"""The number that an uploaded file gave its edition. It often stands in the file's properties, so the log keeps it."""

from json import loads
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.services.audit.models import AuditEntry
from govern.standards.models import Edition
from govern.standards.queries.editions import is_free_label


class StatedNumbers(NamedTuple):
    """Each is "" where the file named none. They differ only while a revised file waits to be confirmed."""

    confirmed: str = ""
    latest: str = ""


def read_stated_numbers(edition: Edition) -> StatedNumbers:
    statement = select(AuditEntry.payload).where(
        AuditEntry.action == "edition.number_read",
        AuditEntry.object_kind == "edition",
        AuditEntry.object_id == str(edition.id),
        # A deleted draft may have had the same key.
        AuditEntry.at >= edition.made_at,
    )
    payload = db.session.scalar(statement.order_by(AuditEntry.id.desc()).limit(1))
    if payload is None:
        return StatedNumbers()
    logged = loads(payload)["with"]["after"]
    return StatedNumbers(logged["confirmed"], logged["latest"])


def follows_file(edition: Edition, stated: StatedNumbers) -> bool:
    """Return whether the edition has its number from the earlier file, and can take another from the revised one."""
    if edition.label != stated.confirmed or stated.latest == stated.confirmed:
        return False
    return is_free_label(edition.standard_id, stated.latest)
