"""Sign the addresses that work without signing in, and end those that would reach the wrong person."""

from datetime import datetime

from itsdangerous import URLSafeSerializer
from sqlalchemy import func, select

from govern.config import secret
from govern.extensions import db
from govern.kernel import clock
from govern.kernel.errors import NotFoundError
from govern.services.audit.models import AuditEntry
from govern.services.audit.queries.gaps import list_gaps


def address_signer(what: str) -> URLSafeSerializer:
    return URLSafeSerializer(secret(), salt=what)


def find_logged_at(action: str, kind: str, key: int) -> datetime | None:
    """Return when the log last recorded this action for an object, or None."""
    statement = select(func.max(AuditEntry.at)).where(
        AuditEntry.object_kind == kind, AuditEntry.object_id == str(key), AuditEntry.action == action
    )
    return db.session.scalar(statement)


def find_address_corrected_at(user_id: int) -> datetime | None:
    """Return when this person's email address was last replaced without confirmation from it, or None."""
    return find_logged_at("user.address_corrected", "user", user_id)


def issue_stamp() -> int:
    """Return the time to sign into a personal link, for ``check_stamp``."""
    return int(clock.now().timestamp())


def check_stamp(user_id: int, stamp: int = 0) -> None:
    """Raise NotFoundError for a link that went to an address which was corrected since, or to somebody else who had
    this key. Old links have no stamp.
    """
    corrected_at = find_address_corrected_at(user_id)
    if corrected_at is not None and stamp < int(corrected_at.timestamp()):
        raise NotFoundError
    check_made_before(find_logged_at("user.added", "user", user_id), stamp)


def check_made_before(made_at: datetime | None, stamp: int = 0) -> None:
    """Raise NotFoundError for a link that is older than its object.

    After a restore, the keys of what was lost are given again, and the links to that are still in people's mailboxes.
    """
    if made_at is None:
        return
    if stamp:
        is_older = stamp < int(made_at.timestamp())
    else:
        # An old link has no stamp, so it counts only for what was there before any restore.
        is_older = any(gap.until <= made_at for gap in list_gaps())
    if is_older:
        raise NotFoundError
