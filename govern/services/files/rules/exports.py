"""The states of an export, how one is made, and who may follow it."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum
from typing import Any

from govern.kernel.actor import Actor

KEPT_MADE = timedelta(days=30)


class ExportState(StrEnum):
    """State of an export, derived."""

    WAITING = "waiting"
    RUNNING = "running"
    FINISHED = "finished"
    CANCELLED = "cancelled"
    FAILED = "failed"


def may_read_export(actor: Actor, export: Any) -> bool:
    """Whoever asked for a file, and the secretariat for its own work, may follow, stop and download it."""
    # The role matters too: the file holds what the person could read in the role in which it was asked for.
    is_own = actor.user_id == export.user_id and actor.capacity_key == export.hat_key
    return bool(is_own or (export.for_staff and actor.is_staff))


@dataclass(frozen=True, slots=True)
class ExportFile:
    name: str
    content: bytes


@dataclass(frozen=True, slots=True)
class ExportProgress:
    """What a maker is told of an export: its arguments, how much is done, and who asked for it."""

    arguments: Mapping[str, Any]
    done: int
    total: int
    actor: Actor


@dataclass(frozen=True, slots=True)
class Maker:
    """How a kind of export is made, some units at a time.

    ``make``: files of the next units, outside the write transaction. ``write``: what is written instead of files,
    inside it; returns how many units that were (0 ends the export). ``alone``: it makes one PDF, kept without a zip.
    """

    make: Callable[[ExportProgress], Sequence[ExportFile]] | None = None
    write: Callable[[ExportProgress], int] | None = None
    alone: bool = False
