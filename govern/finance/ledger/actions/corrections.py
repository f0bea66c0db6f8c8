"""Store that an entry was a mistake, and which one replaces it."""

from govern.extensions import db
from govern.finance.ledger import signals
from govern.finance.ledger.actions.scans import attach_scan
from govern.finance.ledger.models import EntryCorrection
from govern.finance.ledger.queries.entries import find_reversal, get_entry
from govern.finance.ledger.queries.scans import find_scan_id
from govern.kernel.actor import Actor
from govern.services.audit.actions import record


def note_mistake(entry_id: int, reversal_id: int) -> None:
    """Note that an entry is cancelled by one that is not simply its opposite. The caller logs the reversal."""
    db.session.add(EntryCorrection(entry_id=entry_id, reversal_id=reversal_id))


def note_replacement(actor: Actor, entry_id: int, replacement_id: int) -> None:
    """Note which entry takes the place of a reversed one, and hand it the papers."""
    correction = db.session.get(EntryCorrection, entry_id)
    if correction is None:
        correction = EntryCorrection(entry_id=entry_id, reversal_id=find_reversal(get_entry(entry_id)))
        db.session.add(correction)
    correction.replacement_id = replacement_id
    db.session.flush()
    record(actor, "entry.corrected", "entry", entry_id, after={"replacement": replacement_id})
    hand_over_papers(actor, entry_id, replacement_id)


def hand_over_papers(actor: Actor, entry_id: int, replacement_id: int) -> None:
    """Give a replacement the proofs of an entry's costs, and its scan unless it has its own."""
    signals.entry_replaced.send(actor, entry_id, replacement_id)
    scan_id = find_scan_id(entry_id)
    if scan_id is not None and find_scan_id(replacement_id) is None:
        attach_scan(actor, replacement_id, scan_id)
