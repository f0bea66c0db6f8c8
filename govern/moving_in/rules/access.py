"""Who may import what."""

from collections.abc import Callable
from typing import Protocol

from govern.kernel.actor import Actor


class Guarded(Protocol):
    """A kind of table, or a file of that kind."""

    @property
    def may_import(self) -> Callable[[Actor], bool]:
        """The rule of the kind."""


def may_move_in(actor: Actor, *_objects: object) -> bool:
    """The secretariat may see what can be imported from before Govern, and what has been."""
    return actor.is_staff


def may_import_table(actor: Actor, table: Guarded) -> bool:
    """The secretariat may import members, past payments and other tables, and undo an import."""
    return table.may_import(actor)
