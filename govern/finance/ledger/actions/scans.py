"""Add the scan of a document to an entry that is posted already."""

from govern.extensions import db
from govern.finance.ledger.models import Scan
from govern.finance.ledger.queries.scans import find_scan_id
from govern.kernel.actor import Actor
from govern.services.audit.actions import record


def attach_scan(actor: Actor, entry_id: int, file_id: int) -> None:
    """Make a stored file the scan of an entry, also in a closed period: no amount changes.

    An earlier file is kept, because a statement for a department may have been issued with it.
    """
    before = {"file": find_scan_id(entry_id)}
    db.session.add(Scan(entry_id=entry_id, file_id=file_id))
    db.session.flush()
    record(actor, "entry.scan_added", "entry", entry_id, before=before, after={"file": file_id})
