"""What a kind of table declares, and where the kinds are handed in."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from govern.hooks import KeyedSlot
from govern.kernel.actor import Actor
from govern.moving_in.models import TableImport
from govern.moving_in.rules.plans import Plan
from govern.moving_in.rules.rows import Column, Row

Made = Mapping[str, Sequence[int]]
"""The ids of what an import stored, under names of the kind's choice. ``TableImport.ids_of`` gives them back."""
Options = Mapping[str, Any]
"""What was entered on the preview, by the name of the field."""
Cells = Sequence[str | int | date | Decimal]


@dataclass(frozen=True, slots=True, kw_only=True)
class TableKind[Item]:
    """A kind of table that can be imported. Its texts are messages of ``govern.kernel.messages``."""

    key: str
    """Its name in addresses, and its table in ``govern.words``."""
    title: str
    lead: str
    columns: Sequence[Column]
    may_import: Callable[[Actor], bool]
    plan: Callable[[Actor, Sequence[Row]], Plan[Item]]
    """Only reads. It skips the rows that are in Govern already, so that a file can be imported twice."""
    store: Callable[[Actor, TableImport, Sequence[Item], Options], Made]
    undo: Callable[[Actor, TableImport], None]
    """Raises RuleBrokenError once anything rests on what was imported."""
    list_rows: Callable[[Actor], Iterable[Cells]]
    """Today's data, as far as the actor may read it, under ``head``. It imports into another cluster."""
    list_page: str
    """The endpoint of the page that shows what was imported."""
    clarify_headings: Callable[[Sequence[str]], list[str]] = list
    """Renames a heading whose meaning depends on its neighbours."""
    unread_advice: str = ""
    """Where a column that is left out could turn a row's meaning round: what to check before going on without it."""
    undo_text: str = ""
    """What undoing does, where that is more than removing the rows."""
    form: type[Any] | None = None
    """A subclass of ``forms.ImportForm`` with more fields for the preview. ``store`` gets their values."""
    next_address: Callable[[TableImport], str | None] | None = None
    """Where to go after the import, instead of its own page."""
    undo_address: Callable[[TableImport], str | None] | None = None
    """A page that undoes this import in the place of ``undo``, and ends with ``actions.mark_undone``."""
    is_offered: Callable[[], bool] = lambda: True

    @property
    def head(self) -> list[str]:
        """The headings of the template, in the reader's language."""
        return [str(column.label) for column in self.columns]

    @property
    def labels(self) -> dict[str, str]:
        return {column.key: column.label for column in self.columns}


table_kinds: KeyedSlot[str, TableKind[Any]] = KeyedSlot()
