"""Sign the addresses that work without signing in, and end them when a person's email address is corrected."""

from datetime import datetime

from itsdangerous import URLSafeSerializer
from sqlalchemy import func, select

from govern.config import secret
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.services.audit.models import AuditEntry


def address_signer(what: str) -> URLSafeSerializer:
    return URLSafeSerializer(secret(), salt=what)


def find_address_corrected_at(user_id: int) -> datetime | None:
    """Return when the secretariat last corrected this person's email address, or None."""
    statement = select(func.max(AuditEntry.at)).where(
        AuditEntry.object_kind == "user",
        AuditEntry.object_id == str(user_id),
        AuditEntry.action == "user.address_corrected",
    )
    return db.session.scalar(statement)


def issue_stamp() -> int:
    """Return the time to sign into a personal link, for ``check_stamp``."""
    return int(clock.now().timestamp())


def check_stamp(user_id: int, stamp: int = 0) -> None:
    """Raise NotFoundError for a link that went to an address which was corrected since. Old links have no stamp."""
    corrected_at = find_address_corrected_at(user_id)
    if corrected_at is not None and stamp < int(corrected_at.timestamp()):
        raise NotFoundError
