"""What entries say, for areas that compare their tables with the log."""

from collections.abc import Collection, Iterator, Mapping
from json import loads
from typing import Any

from sqlalchemy import select

from govern.extensions import db
from govern.services.audit.models import AuditEntry

AT_ONCE = 1000


def read_afterwards(actions: Collection[str]) -> Iterator[tuple[str, dict[str, Any]]]:
    """(object's key, values after the deed) of all entries with one of ``actions``, oldest first, read as asked for."""
    for said in read_payloads(actions):
        yield said["object"][1], said["with"]["after"]


def compare_with_entries(noun: str, stored: Mapping[int, Mapping[str, object]], *actions: str) -> list[str]:
    """Name each object of these entries that is gone, or whose ``stored`` values are not those of its last entry.

    This reaches back before the certified facts, which know older rows only as an upgrade found them.
    """
    faults = []
    for key, said in {int(key): after for key, after in read_afterwards(actions)}.items():
        if key not in stored:
            faults.append(f"{noun} {key} is in the audit log and no longer in the record.")
        elif any(said.get(name, value) != value for name, value in stored[key].items()):
            faults.append(f"{noun} {key} is not what the audit log recorded.")
    return faults


def find_objects(action: str, name: str, values: Collection[object]) -> set[str]:
    """Keys of the objects whose entry of ``action`` holds one of ``values`` under ``name``, also of those now gone."""
    return {key for key, after in read_afterwards((action,)) if after[name] in values}


def read_payloads(actions: Collection[str]) -> Iterator[dict[str, Any]]:
    """All that these entries say (rules.entries), oldest first, read as asked for."""
    statement = select(AuditEntry.payload).where(AuditEntry.action.in_(actions)).order_by(AuditEntry.id)
    for payload in db.session.scalars(statement.execution_options(yield_per=AT_ONCE)):
        yield loads(payload)
