"""Read from the audit log how backups leave the server."""

from sqlalchemy import Executable, func, select

from govern.database.statements import build_once, fetch_rows
from govern.kernel import clock
from govern.people.installation.rules.signs import Sign
from govern.services.audit.models import AuditEntry
from govern.system.rules.copies import Copies, copy_sign

_ACTIONS = (
    "backup.made",
    "backup.downloaded",
    "backup.restored",
    "backup.other_way_stated",
    "backup.other_way_ended",
    "recovery_key.made",
)


def get_copies() -> Copies:
    has_backup = has_newer_key = False
    downloaded_at = other_way_since = None
    for action, at in fetch_rows(_select_last_of_each_action()):
        match action:
            case "backup.made":
                has_backup = True
            case "backup.downloaded":
                downloaded_at = at
            case "recovery_key.made":
                has_newer_key = downloaded_at is not None
            case "backup.other_way_stated":
                other_way_since = at
            case "backup.other_way_ended" | "backup.restored":
                # After a restore, whatever sent the copies away may have been lost with the old server.
                other_way_since = None
    return Copies(has_backup, downloaded_at, has_newer_key, other_way_since)


@build_once
def _select_last_of_each_action() -> Executable:
    last_ids = select(func.max(AuditEntry.id)).where(AuditEntry.action.in_(_ACTIONS)).group_by(AuditEntry.action)
    return select(AuditEntry.action, AuditEntry.at).where(AuditEntry.id.in_(last_ids)).order_by(AuditEntry.id)


def get_copy_sign() -> Sign:
    return copy_sign(get_copies(), clock.now())
