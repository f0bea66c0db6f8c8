"""Parts of a document: its beginning for a ballot, and its lines for a comparison. Pure."""

from collections.abc import Iterable, Iterator

from govern.texts.layout import BETWEEN_CELLS, Block, Box, Layout, Paragraph, Table

LONGEST_OPENING = 1500
"""Characters, which fill the screen of a phone."""
MOST_BLOCKS = 30
MOST_ROWS = 8
EMPTY_CELL = "—"


def cut_opening(layout: Layout) -> Layout:
    """Return the first paragraphs, and the first rows of a table among them."""
    blocks: list[Block] = []
    length = 0
    for block in layout.blocks[:MOST_BLOCKS]:
        shown = Table(block.rows[:MOST_ROWS]) if isinstance(block, Table) else block
        blocks.append(shown)
        length += sum(len(line) for line in list_lines([shown]))
        if length > LONGEST_OPENING or shown != block:
            break
    return Layout(tuple(blocks))


def list_lines(blocks: Iterable[Block]) -> Iterator[str]:
    """Yield a line for each paragraph or row. Empty cells are named, or a tick could change its column unseen."""
    for block in blocks:
        if isinstance(block, Paragraph):
            yield f"{block.marker} {block.words}"
        elif isinstance(block, Box):
            yield from list_lines(block.blocks)
        else:
            for row in block.rows:
                yield BETWEEN_CELLS.join(text or EMPTY_CELL for text in row.texts)
