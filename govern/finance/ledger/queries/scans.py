"""Which file shows the document behind an entry."""

from sqlalchemy import ColumnElement, func, select

from govern.extensions import db
from govern.finance.ledger.models import Entry, Scan, Voucher


def scan_id_of_entry() -> ColumnElement[int | None]:
    """Return the id of the stored file, as a column for a statement that selects from ``Entry``."""
    added = select(Scan.file_id).where(Scan.entry_id == Entry.id).order_by(Scan.id.desc()).limit(1)
    original = select(Voucher.file_id).where(Voucher.entry_id == Entry.id)
    return func.coalesce(added.correlate(Entry).scalar_subquery(), original.correlate(Entry).scalar_subquery())


def find_scan_id(entry_id: int) -> int | None:
    """Return the id of the stored file that is the entry's scan today."""
    return db.session.scalar(select(scan_id_of_entry()).select_from(Entry).where(Entry.id == entry_id))
