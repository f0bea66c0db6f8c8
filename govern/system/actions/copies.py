"""Say that backups leave the server another way than by download, and take that back."""

from govern.kernel.actor import Actor
from govern.services.audit.actions import record
from govern.system.queries.copies import get_copies


def state_other_way(actor: Actor) -> None:
    if get_copies().other_way_since is None:
        record(actor, "backup.other_way_stated", "backup", "copies")


def end_other_way(actor: Actor) -> None:
    if get_copies().other_way_since is not None:
        record(actor, "backup.other_way_ended", "backup", "copies")
