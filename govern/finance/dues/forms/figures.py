"""Read what is typed about members for their dues: a figure like any amount, and a fact as it is."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from govern import tariffs as engine
from govern.finance.dues.queries.declarations import find_document_asking
from govern.finance.dues.queries.grid import Cell
from govern.kernel.errors import InputError
from govern.people.members.forms.figures import read_figure

CELLS_SHOWN = 200


def read_declared(text: str, name: str, year: int) -> str:
    key = engine.slug(name)
    document = find_document_asking(key, year)
    return text if document and key in engine.facts_read(document) else read_figure(text)


@dataclass(frozen=True, slots=True)
class Grid:
    """The figures of ``year`` that are offered for typing, and what was ``sent`` for them to the address ``action``."""

    cells: Sequence[Cell]
    year: int
    action: str
    sent: Mapping[str, str]
    first: int = 0

    @property
    def shown(self) -> Sequence[Cell]:
        return self.cells[self.first : self.first + CELLS_SHOWN]

    def text_of(self, cell: Cell) -> str:
        """Return what a field holds. The last known figure is proposed only where the dues wait for one."""
        if cell.earlier:
            # It has several values. The field stays empty, so that any of them can be typed with another day.
            return self.sent.get(cell.field, "")
        return self.sent.get(cell.field, cell.shown(cell.last if cell.fault else cell.present))

    def opened_with(self, cell: Cell) -> str:
        """Return the figure that the page showed. Left as it was, it must not overwrite a later correction."""
        return self.sent.get(f"was-{cell.field}", "" if cell.earlier else cell.shown(cell.present))

    def read(self) -> list[tuple[Cell, str]]:
        """Return the cells that were changed, with their values. One InputError names each that is unclear."""
        changed = []
        faults = []
        for cell in self.cells:
            text = self.sent.get(cell.field, "").strip()
            if not text or text == self.opened_with(cell):
                continue
            try:
                value = _read_cell(cell, text)
            except InputError as unclear:
                faults.append(f"{cell.payer.who}: {unclear}")
                continue
            if value != cell.present or cell.earlier:
                changed.append((cell, value))
        if faults:
            raise InputError(faults)
        return changed


def _read_cell(cell: Cell, text: str) -> str:
    # A figure that was left as proposed is never unclear, though "760.000" would be if it were typed.
    if cell.fault and text in (cell.last, cell.shown(cell.last)):
        return cell.last
    return text if cell.is_fact else read_figure(text)
