"""A document as its author laid it out, and the pieces of it that can be marked. Pure.

A layout is stored and sealed for good: never rename a field or change its default. Fields at their default are not
stored, so a new field leaves the stored texts as they are.
"""

import json
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, fields
from functools import cached_property
from typing import Any, ClassVar

from govern.kernel.canonical import canonical_text

BULLET = "•"
LONGEST_BOLD_HEADING = 120
BETWEEN_CELLS = " · "
UNKNOWN = "⟦?⟧"
"""Stands for what a reader does not know. It is stored, so it is in no language, and no author types it."""


@dataclass(frozen=True)
class Run:
    """Words in one format, or the place of a picture. ``marks``: of "bold", "italic", "underline" and "strike".

    ``picture``: its number, from 1, if it can be shown. Then it has a ``width`` and a ``height`` in pixels of a page,
    and perhaps its author's ``description``.
    """

    kind: ClassVar[str] = "run"
    text: str = ""
    marks: tuple[str, ...] = ()
    is_picture: bool = False
    picture: int = 0
    width: int = 0
    height: int = 0
    description: str = ""


@dataclass(frozen=True)
class Paragraph:
    """``marker``: its number or bullet. ``indent``: in steps. ``rank``: from 1 for a heading. ``page``: in a PDF.

    ``depth``: the level of its automatic list, from 0. The author may indent a level as she likes.
    """

    kind: ClassVar[str] = "paragraph"
    runs: tuple[Run, ...] = ()
    marker: str = ""
    indent: int = 0
    rank: int = 0
    align: str = ""
    page: int = 0
    depth: int = 0

    @cached_property
    def words(self) -> str:
        """What it says. Words that are struck through are shown, but no longer said."""
        return " ".join("".join(run.text for run in self.runs if "strike" not in run.marks).split())

    @property
    def is_point(self) -> bool:
        return bool(self.marker) and not self.rank

    @property
    def is_bold(self) -> bool:
        return all("bold" in run.marks for run in self.runs if run.text.strip())

    @property
    def reads_as_heading(self) -> bool:
        return bool(self.rank) or (self.is_bold and len(self.words) <= LONGEST_BOLD_HEADING)


@dataclass(frozen=True)
class Cell:
    """``across`` and ``down``: the columns and rows that it spans. ``down`` is 0 where a cell above covers it."""

    kind: ClassVar[str] = "cell"
    blocks: tuple[Block, ...] = ()
    across: int = 1
    down: int = 1

    @cached_property
    def words(self) -> str:
        return " ".join(_lines(self.blocks))


@dataclass(frozen=True)
class Row:
    kind: ClassVar[str] = "row"
    cells: tuple[Cell, ...] = ()
    is_head: bool = False

    @property
    def texts(self) -> tuple[str, ...]:
        """A text for each column, empty where a merged cell covers it, so that all rows are in line."""
        texts = []
        for cell in self.cells:
            texts.append(cell.words)
            texts += [""] * (cell.across - 1)
        return tuple(texts)

    @property
    def words(self) -> str:
        return BETWEEN_CELLS.join(cell.words for cell in self.cells if cell.words)


@dataclass(frozen=True)
class Table:
    kind: ClassVar[str] = "table"
    rows: tuple[Row, ...] = ()


@dataclass(frozen=True)
class Box:
    """What stands apart from the running text.

    ``role``: "header", "footer", "notes", "contents" for a table of contents, or "frame" for a text box.
    """

    kind: ClassVar[str] = "box"
    role: str
    blocks: tuple[Block, ...] = ()


Block = Paragraph | Table | Box


@dataclass(frozen=True)
class Piece:
    """A paragraph or row that can be marked. A row has ``cells``, and in ``columns`` those of its table's first row."""

    index: int
    words: str
    cells: tuple[str, ...] = ()
    columns: tuple[str, ...] = ()
    heading: str = ""
    page: int = 0


@dataclass(frozen=True)
class Layout:
    """``pages``: of a PDF. ``has_unseen``: whether the file holds more than this, such as comments or hidden text.

    ``has_unknown``: whether ``UNKNOWN`` stands for something that the reader does not know, such as an equation.
    """

    kind: ClassVar[str] = "layout"
    UNKNOWN: ClassVar[str] = UNKNOWN
    blocks: tuple[Block, ...] = ()
    pages: int = 0
    has_unseen: bool = False
    has_pictures: bool = False
    has_unknown: bool = False

    def to_text(self) -> str:
        return canonical_text(_stored(self))

    @staticmethod
    def from_text(text: str) -> Layout:
        layout: Layout = json.loads(text, object_hook=_restored)
        return layout

    @cached_property
    def words(self) -> str:
        """All the plain text with its numbers, a line for each paragraph or row."""
        return "\n".join(_lines(self.blocks))

    @cached_property
    def lacks_pictures(self) -> bool:
        """Whether a placeholder stands for one of its pictures."""
        runs = (run for paragraph in paragraphs_in(self.blocks) for run in paragraph.runs)
        return any(run.is_picture and not run.picture for run in runs)

    @cached_property
    def pieces(self) -> tuple[Piece, ...]:
        return tuple(self._pieces.values())

    def piece_of(self, part: Paragraph | Row) -> Piece | None:
        return self._pieces.get(id(part))

    @cached_property
    def ranks(self) -> list[int]:
        """The ranks that its headings have, from the highest."""
        return sorted({paragraph.rank for paragraph in paragraphs_in(self.blocks) if paragraph.rank})

    @cached_property
    def _pieces(self) -> dict[int, Piece]:
        finder = _PieceFinder()
        finder.visit(self.blocks)
        return finder.pieces


class _PieceFinder:
    def __init__(self) -> None:
        # They are kept by identity, since two paragraphs may be equal.
        self.pieces: dict[int, Piece] = {}
        self.heading = ""

    def visit(self, blocks: Iterable[Block]) -> None:
        for block in blocks:
            if isinstance(block, Table):
                self._visit_table(block)
            elif isinstance(block, Box):
                if block.role not in {"header", "footer"}:
                    self.visit(block.blocks)
            elif block.words:
                self.pieces[id(block)] = Piece(len(self.pieces), block.words, heading=self.heading, page=block.page)
                self._note_heading(block)

    def _visit_table(self, table: Table) -> None:
        columns = table.rows[0].texts
        for row in table.rows:
            if not row.words:
                continue
            # The name of a column is no heading, and nor is a bold owner or date after the row's first words.
            leading = None if row.is_head else _first_with_letters(row)
            if leading is not None:
                # A row that begins with a title belongs to that item, not to the one in the row above.
                self._note_heading(_filled_paragraphs(leading)[0])
            self.pieces[id(row)] = Piece(len(self.pieces), row.words, row.texts, columns, self.heading)
            for cell in row.cells:
                before = self.heading
                if len(_filled_paragraphs(cell)) > 1:
                    self.visit(cell.blocks)
                if cell is not leading:
                    self.heading = before

    def _note_heading(self, paragraph: Paragraph) -> None:
        if paragraph.reads_as_heading:
            self.heading = paragraph.words


def _filled_paragraphs(cell: Cell) -> list[Paragraph]:
    return [paragraph for paragraph in paragraphs_in(cell.blocks) if paragraph.words]


def _first_with_letters(row: Row) -> Cell | None:
    for cell in row.cells:
        if _filled_paragraphs(cell) and any(map(str.isalpha, cell.words)):
            return cell
    return None


def paragraphs_in(blocks: Iterable[Block]) -> Iterator[Paragraph]:
    for block in blocks:
        if isinstance(block, Paragraph):
            yield block
        elif isinstance(block, Box):
            yield from paragraphs_in(block.blocks)
        else:
            for row in block.rows:
                for cell in row.cells:
                    yield from paragraphs_in(cell.blocks)


def _lines(blocks: Iterable[Block]) -> Iterator[str]:
    for block in blocks:
        if isinstance(block, Box):
            yield from _lines(block.blocks)
        elif isinstance(block, Table):
            yield from filter(None, (row.words for row in block.rows))
        elif line := f"{block.marker.strip(BULLET)} {block.words}".strip():
            yield line


_KINDS: dict[str, type] = {part.kind: part for part in (Run, Paragraph, Cell, Row, Table, Box, Layout)}


def _stored(value: Any) -> object:
    if isinstance(value, tuple):
        return [_stored(part) for part in value]
    if isinstance(value, str | int):
        return value
    stored = {"kind": value.kind}
    for field in fields(value):
        content = getattr(value, field.name)
        if content != field.default:
            stored[field.name] = _stored(content)
    return stored


def _restored(stored: dict[str, Any]) -> object:
    part = _KINDS[stored.pop("kind")]
    values = {name: tuple(value) if isinstance(value, list) else value for name, value in stored.items()}
    return part(**values)
