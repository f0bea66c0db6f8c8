"""A gap: the time between a backup and its restore, whose entries the log lacks.

C2SP forbids a log to sign a checkpoint that contradicts an earlier one. So after a gap the same tree grows on under a
new name, and an entry says which name it continues.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, tzinfo
from hashlib import sha256
from typing import Any

from govern.kernel.canonical import canonical_bytes
from govern.services.audit.rules.checkpoints import origin_of

RENAMED = "log.renamed"
GAP_OBJECT = ("log", "name")
"""Kind and key of the object of all such entries."""


@dataclass(frozen=True, slots=True)
class Gap:
    """Whatever was done between ``since`` and ``until`` is lost. The log ``old_name`` goes on as ``name``."""

    since: datetime
    until: datetime
    old_name: str
    name: str


def read_gap(logged: Mapping[str, Any]) -> Gap:
    """Return the gap of which an entry holds these values."""
    return Gap(
        since=datetime.fromisoformat(logged["since"]),
        until=datetime.fromisoformat(logged["until"]),
        old_name=logged["old_name"],
        name=logged["name"],
    )


def name_after_restore(old_name: str, restored_at: datetime) -> str:
    """Name the log of a restored copy. Each restore of the same backup gives another name."""
    return origin_of(sha256(canonical_bytes([old_name, restored_at])).digest())


def describe_gap(gap: Gap, zone: tzinfo) -> str:
    """Say it as the commands print it."""
    since = gap.since.astimezone(zone)
    until = gap.until.astimezone(zone)
    return (
        f"A backup was restored: whatever was done between {since:%Y-%m-%d %H:%M} and {until:%Y-%m-%d %H:%M} "
        f"{zone} is missing. The log {gap.old_name} goes on as {gap.name}."
    )
