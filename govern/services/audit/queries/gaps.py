"""The gaps that restores have left in the log, and the name that it has since."""

from datetime import datetime

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.findings import Finding
from govern.kernel.local_time import zone_here
from govern.services.audit import signals
from govern.services.audit.models import AuditEntry, AuditSeal
from govern.services.audit.queries.payloads import read_afterwards
from govern.services.audit.rules.checkpoints import origin_of
from govern.services.audit.rules.entries import details_of
from govern.services.audit.rules.gaps import RENAMED, Gap, describe_gap, name_after_restore, read_gap


def list_gaps() -> list[Gap]:
    """Return all gaps, the oldest first."""
    return [read_gap(logged) for _key, logged in read_afterwards((RENAMED,))]


def check_gaps() -> Finding:
    """Name each gap. One that the log admits is no fault, and is never forgotten."""
    gaps = list_gaps()
    return Finding("audit log: gaps after a restore", len(gaps), notes=[describe_gap(gap, zone_here()) for gap in gaps])


def find_unconfirmed_restore() -> datetime | None:
    """Return when this copy was restored, as long as nobody has confirmed it."""
    return db.session.scalar(select(signals.unconfirmed_restore.get()()))


def find_log_name(*, confirmed: bool = False) -> str | None:
    """Return the name under which checkpoints are signed; None before the first seal.

    A copy that is not confirmed may have lost entries, so it has its new name already, unless ``confirmed`` is asked.
    """
    first_leaf = select(AuditSeal.leaf_hash).where(AuditSeal.position == 0)
    last_gap = select(AuditEntry.payload).where(AuditEntry.action == RENAMED).order_by(AuditEntry.id.desc()).limit(1)
    statement = select(first_leaf.scalar_subquery(), last_gap.scalar_subquery(), signals.unconfirmed_restore.get()())
    leaf, payload, restored_at = db.session.execute(statement).one()
    if leaf is None:
        return None
    name = origin_of(leaf)
    if payload is not None:
        name = details_of(payload)["after"]["name"]
    if restored_at is None or confirmed:
        return name
    return name_after_restore(name, restored_at)
