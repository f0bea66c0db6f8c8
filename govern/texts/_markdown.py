"""The text of a Word or OpenDocument file as Markdown, derived from its layout. Pure."""

import re
from collections.abc import Iterable, Iterator

from govern.texts.asides import Aside, Brought, Why
from govern.texts.layout import BETWEEN_CELLS, BULLET, Block, Box, Cell, Paragraph, Table, paragraphs_in
from govern.texts.reading import Reading
from govern.texts.words import plain, table_lines

DEEPEST_HEADING = 6
_LEFT_OUT = {"header": Why.MARGIN, "footer": Why.MARGIN, "contents": Why.CONTENTS}
"""The boxes that a reader of the document sees, but that are no part of its text."""
_NOTE_LABEL = re.compile(r"\[[^\[\]]{0,20}\]")


def derive_text(reading: Reading) -> Brought:
    """Return the running text, with the reader's asides and those for what the layout shows and the text lacks."""
    writer = _Writer(reading.layout.blocks)
    text = "\n\n".join(writer.write(reading.layout.blocks))
    return Brought(text, (*reading.asides, *writer.struck, *dict.fromkeys(writer.left_out)))


def escape_markup(words: str) -> str:
    """Escape the signs that Markdown would take for its own, so that no word is lost."""
    if plain(words) == words:
        return words
    return re.sub(r"[\\*_\[#<]", r"\\\g<0>", words)


class _Writer:
    def __init__(self, blocks: Iterable[Block]) -> None:
        self.struck: list[Aside] = []
        self.left_out: list[Aside] = []
        notes = [block for block in blocks if isinstance(block, Box) and block.role == "notes"]
        self.note_labels = {note.marker for note in paragraphs_in(notes) if _NOTE_LABEL.fullmatch(note.marker)}

    def write(self, blocks: Iterable[Block]) -> Iterator[str]:
        """Yield the paragraphs and tables that say something."""
        for block in blocks:
            if isinstance(block, Paragraph):
                yield from filter(None, [self._paragraph(block)])
            elif isinstance(block, Table):
                yield from self._table(block)
            elif block.role in _LEFT_OUT:
                self._leave_out(block)
            elif block.role == "notes":
                yield from self._notes(block)
            else:
                yield from self.write(block.blocks)

    def _leave_out(self, box: Box) -> None:
        for paragraph in paragraphs_in(box.blocks):
            if paragraph.words:
                self.left_out.append(Aside(_LEFT_OUT[box.role], paragraph.words))

    def _paragraph(self, paragraph: Paragraph) -> str:
        words = self._words(paragraph)
        marker = _marker_of(paragraph)
        # A marker without words is kept only if it is a name, such as "Article 3".
        if not words and not marker[:1].isalpha():
            return ""
        text = f"{marker} {words}".strip()
        if paragraph.rank:
            return f"{'#' * min(paragraph.rank, DEEPEST_HEADING)} {' '.join(text.split())}"
        # A number such as 3.1 shows its depth by itself.
        if re.match(r"\d+\.\d", marker):
            return text
        return "    " * paragraph.depth + text

    def _words(self, paragraph: Paragraph) -> str:
        said = []
        for run in paragraph.runs:
            if "strike" not in run.marks:
                said.append(run.text)
            elif run.text.strip():
                self.struck.append(Aside(Why.DELETED, run.text.strip()))
        words = _NOTE_LABEL.sub(self._set_off, "".join(said))
        return escape_markup(words.replace("\t", " ").strip())

    def _set_off(self, label: re.Match[str]) -> str:
        """Put a space before the label of a note, so that it is no part of the word that it follows."""
        sign_before = label.string[label.start() - 1 : label.start()]
        if label[0] in self.note_labels and sign_before.strip():
            return f" {label[0]}"
        return label[0]

    def _notes(self, box: Box) -> list[str]:
        """Return a line for each note, however many paragraphs it has."""
        notes: list[list[Block]] = []
        for block in box.blocks:
            if not notes or (isinstance(block, Paragraph) and block.marker in self.note_labels):
                notes.append([])
            notes[-1].append(block)
        return [self._one_line(note) for note in notes]

    def _table(self, table: Table) -> Iterator[str]:
        # A table of one column is only a frame around paragraphs.
        if all(len(row.cells) == 1 for row in table.rows):
            for row in table.rows:
                yield from self.write(row.cells[0].blocks)
            return
        rows = []
        for row in table.rows:
            texts = [text for cell in row.cells for text in self._columns(cell)]
            if any(texts):
                rows.append(texts)
        if rows:
            yield "\n".join(table_lines(rows))

    def _columns(self, cell: Cell) -> list[str]:
        """Markdown has no merged cells, so empty ones keep the columns in line."""
        text = self._one_line(cell.blocks).replace("|", "\\|")
        return [text] + [""] * (cell.across - 1)

    def _one_line(self, blocks: Iterable[Block]) -> str:
        parts = []
        for block in blocks:
            if isinstance(block, Paragraph):
                parts += [_marker_of(block), self._words(block)]
            elif isinstance(block, Table):
                for row in block.rows:
                    texts = [self._one_line(cell.blocks) for cell in row.cells]
                    parts.append(BETWEEN_CELLS.join(filter(None, texts)))
            elif block.role in _LEFT_OUT:
                self._leave_out(block)
            else:
                parts.append(self._one_line(block.blocks))
        return " ".join(" ".join(parts).split())


def _marker_of(paragraph: Paragraph) -> str:
    if paragraph.marker == BULLET:
        return "-"
    # Without the dot, "1 The clinic" would not be read as a numbered point.
    if paragraph.marker.isdecimal():
        return f"{paragraph.marker}."
    return paragraph.marker
