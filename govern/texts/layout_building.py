"""The steps that all readers take to build a layout. Pure."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from itertools import groupby

from govern.kernel.errors import InputError
from govern.kernel.texts import printable
from govern.texts.layout import UNKNOWN, Block, Box, Cell, Layout, Paragraph, Row, Run, Table, paragraphs_in
from govern.texts.limits import MOST_PARAGRAPHS, too_long, too_many_paragraphs

MARKS = ("bold", "italic", "underline", "strike")
DEEPEST_INDENT = 8
STEPS_IN_TAB = 2
MOST_COLUMNS = 64
LONGEST_ADDRESS = 2000
PICTURE = Run(is_picture=True)
_ALIGNMENTS = {"center": "centre", "right": "end", "end": "end"}


def check_paragraphs(count: int) -> None:
    if count > MOST_PARAGRAPHS:
        raise InputError(too_many_paragraphs(MOST_PARAGRAPHS))


def check_signs(count: int, longest: int) -> None:
    if count > longest:
        raise InputError(too_long(longest))


def make_paragraph(  # noqa: PLR0913 - each is a property of the paragraph
    runs: Iterable[Run], marker: str = "", indent: int = 0, rank: int = 0, align: str = "", *, depth: int = 0
) -> list[Block]:
    """Return a paragraph with neighbours of one format joined, or nothing if it shows nothing."""
    joined: list[Run] = []
    for (marks, is_picture), alike in groupby(runs, key=lambda run: (run.marks, run.is_picture)):
        if is_picture:
            joined += _without_repeated_placeholders(alike)
        elif text := printable("".join(run.text for run in alike)):
            joined.append(Run(text, marks))
    seen = [place for place, run in enumerate(joined) if run.is_picture or run.text.strip()]
    if seen:
        # Many authors set a line in with the tab key.
        opening = "".join(run.text for run in joined[: seen[0] + 1])
        if not marker:
            indent += STEPS_IN_TAB * opening.removesuffix(opening.lstrip()).count("\t")
        joined = joined[seen[0] : seen[-1] + 1]
        joined[0] = replace(joined[0], text=joined[0].text.lstrip())
        joined[-1] = replace(joined[-1], text=joined[-1].text.rstrip())
    elif any(map(str.isalnum, marker)):
        # The first column of a table often holds only an automatic number.
        joined = []
    else:
        return []
    indent = max(0, min(indent, DEEPEST_INDENT))
    return [Paragraph(tuple(joined), printable(marker).strip(), indent, rank, _ALIGNMENTS.get(align, ""), depth=depth)]


def _without_repeated_placeholders(pictures: Iterable[Run]) -> list[Run]:
    """A drawing may consist of a hundred shapes, and one placeholder stands for all."""
    kept: list[Run] = []
    for picture in pictures:
        if picture.picture or kept[-1:] != [picture]:
            kept.append(picture)
    return kept


def address_after(runs: Iterable[Run], address: str) -> list[Run]:
    """Return the address to print after the words of a link, unless they are hidden or are that address."""
    words = "".join(run.text for run in runs).strip()
    address = address[:LONGEST_ADDRESS].removeprefix("mailto:")
    bare = address.removeprefix("https://").removeprefix("http://").rstrip("/")
    if not words or address.startswith("#") or bare in words:
        return []
    return [Run(f" ({address})")]


def span_of(stated: str) -> int:
    return max(1, min(int(stated or 1), MOST_COLUMNS))


def make_table(rows: Sequence[Row]) -> list[Block]:
    """Return a table without its empty rows, or nothing. A cell with ``down`` 0 is merged into the one above it."""
    rows = [row for row in rows if any(cell.blocks for cell in row.cells)]
    if not rows:
        return []
    grid = [list(row.cells) for row in rows]
    _merge_down(grid)
    width = min(max(sum(cell.across for cell in cells) for cells in grid), MOST_COLUMNS)
    finished = []
    for row, cells in zip(rows, grid, strict=True):
        missing = width - sum(cell.across for cell in cells)
        if missing > 0:
            cells.append(Cell(across=missing))
        finished.append(replace(row, cells=tuple(cells)))
    if len(rows) > 1 and _names_columns(rows[0]):
        finished[0] = replace(finished[0], is_head=True)
    return [Table(tuple(finished))]


def _merge_down(grid: list[list[Cell]]) -> None:
    # By first column and width: the row and the place in it of each cell that reaches the row above.
    above: dict[tuple[int, int], tuple[list[Cell], int]] = {}
    for cells in grid:
        reaching = {}
        column = 0
        for place, cell in enumerate(cells):
            key = (column, cell.across)
            column += cell.across
            if not cell.down and not cell.blocks and key in above:
                top_row, top = above[key]
                top_row[top] = replace(top_row[top], down=top_row[top].down + 1)
                reaching[key] = above[key]
            else:
                cells[place] = replace(cell, down=1)
                reaching[key] = (cells, place)
        above = reaching


def _names_columns(row: Row) -> bool:
    named = [cell for cell in row.cells if any(map(str.isalpha, cell.words))]
    paragraphs = paragraphs_in(block for cell in named for block in cell.blocks)
    return len(named) > 1 and all(paragraph.reads_as_heading for paragraph in paragraphs)


def make_box(role: str, blocks: Iterable[Block]) -> list[Block]:
    content = tuple(blocks)
    return [Box(role, content)] if content else []


def make_margin(role: str, blocks: Iterable[Block]) -> list[Block]:
    """Return all headers or all footers as one box, in which nothing is repeated."""
    return make_box(role, dict.fromkeys(blocks))


def make_note(label: str, blocks: list[Block]) -> list[Block]:
    if blocks and isinstance(blocks[0], Paragraph) and not blocks[0].marker:
        return [replace(blocks[0], marker=label, indent=0), *blocks[1:]]
    return [Paragraph(marker=label), *blocks]


def make_layout(blocks: Sequence[Block], *, has_unseen: bool = False) -> Layout:
    has_pictures = False
    has_unknown = False
    for paragraph in paragraphs_in(blocks):
        has_pictures |= any(run.is_picture for run in paragraph.runs)
        has_unknown |= UNKNOWN in paragraph.marker or any(UNKNOWN in run.text for run in paragraph.runs)
    return Layout(tuple(blocks), has_unseen=has_unseen, has_pictures=has_pictures, has_unknown=has_unknown)
