"""A Word file as Markdown, with the numbers that Word counts by itself and tracked changes accepted. Pure."""

import re
from collections.abc import Iterator

from govern.texts.asides import Aside, Brought, Why
from govern.texts.docx_numbers import Numbering, list_label
from govern.texts.docx_parts import (
    DAMAGE,
    DEEPEST,
    Element,
    damaged,
    is_on,
    read_attribute,
    read_parts,
    strip_copies,
    strip_namespaces,
)
from govern.texts.docx_styles import Styles, heading_rank, paragraph_properties
from govern.texts.limits import NO_LIMIT
from govern.texts.words import plain, table_lines

# Programs import the last three from here, where a released version had them.
__all__ = ["escape_markup", "read_docx"]
__all__ += ["list_label", "read_attribute", "strip_namespaces"]

SIGNS = {"tab": " ", "ptab": " ", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
SYMBOLS = {"F0A3": "≤", "F0B3": "≥", "F0B1": "±", "F0B0": "°", "F06D": "µ", "F0B4": "\u00d7"}
"""Of the font Symbol, those that change what a figure means."""
FIGURES = "0123456789+-\u2212"
RAISED = str.maketrans(FIGURES, "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻")
LOWERED = str.maketrans(FIGURES, "₀₁₂₃₄₅₆₇₈₉₊₋₋")


def read_docx(content: bytes, longest: int = NO_LIMIT) -> Brought:
    """Return the text of a Word file; InputError for one that is damaged, or has more than ``longest`` signs."""
    try:
        parts = read_parts(content, longest)
        for roots in parts.values():
            for root in roots:
                strip_copies(root)
        return _Document(parts).read()
    except DAMAGE:
        raise damaged() from None


class _Document:
    """Turns the XML parts of a Word file into Markdown, and collects what it leaves out."""

    def __init__(self, parts: dict[str, list[Element]]) -> None:
        self.parts = parts
        self.styles = Styles(parts.get("styles", []), paragraph_properties)
        self.numbering = Numbering(parts.get("numbering", []))
        self.asides: list[Aside] = []
        self.notes: dict[tuple[str, str], int] = {}

    def _all(self, kind: str, tag: str) -> list[Element]:
        """Return the elements with this tag in all parts of this kind."""
        elements: list[Element] = []
        for root in self.parts.get(kind, []):
            elements += root.iter(tag)
        return elements

    def read(self) -> Brought:
        blocks = list(self._blocks(self.parts["document"][0]))
        for kind in ("footnote", "endnote"):
            for note in self._all(f"{kind}s", kind):
                if number := self.notes.get((kind, read_attribute(note, name="id"))):
                    blocks.append(f"[{number}] {self._flat(note)}")
        for why, kind in ((Why.COMMENT, "comments"), (Why.MARGIN, "header"), (Why.MARGIN, "footer")):
            lines = (self._words(paragraph).strip() for paragraph in self._all(kind, "p"))
            self.asides += [Aside(why, words) for words in dict.fromkeys(lines) if words]
        return Brought("\n\n".join(filter(None, blocks)), tuple(self.asides))

    def _blocks(self, parent: Element) -> Iterator[str]:
        """Yield the paragraphs and tables in an element as Markdown. Some of them may be empty."""
        carried_over = ""
        for child in parent:
            if child.tag == "tbl":
                table = self._table(child)
                yield carried_over
                yield table
                carried_over = ""
            elif child.tag != "p":
                yield from self._blocks(child)
            elif any(child.find(f"pPr/rPr/{change}") is not None for change in ("del", "moveFrom")):
                # The end of this paragraph was deleted, so its words go on in the next one.
                carried_over += self._words(child)
            else:
                yield self._paragraph(child, carried_over)
                carried_over = ""
                # A text box follows the paragraph it is anchored in. One within another box is left to that box.
                for box in child.xpath(".//txbxContent[not(ancestor::del)]"):
                    if next(box.iterancestors("p")) is child:
                        yield from self._blocks(box)
        yield carried_over

    def _flat(self, parent: Element) -> str:
        """Return all the words in an element as one line, for a cell or a footnote."""
        return " ".join(" ".join(block.lstrip("# ") for block in self._blocks(parent)).split())

    def _table(self, table: Element) -> str:
        """Return a table as Markdown, without its empty rows. The first row becomes the head."""
        # A table of one column is only a frame around paragraphs.
        if not table.xpath("(tr | sdt/sdtContent/tr)[count(tc | sdt/sdtContent/tc) > 1]"):
            return "\n\n".join(filter(None, self._blocks(table)))
        rows = []
        for row in table.xpath("tr | sdt/sdtContent/tr"):
            cells = []
            for cell in row.xpath("tc | sdt/sdtContent/tc"):
                # Markdown has no merged cells, so empty ones keep the columns in line.
                columns = min(int(read_attribute(cell, "tcPr/gridSpan") or 1), DEEPEST)
                cells.append(self._flat(cell).replace("|", "\\|"))
                cells += [""] * (columns - 1)
            if any(cells):
                rows.append(cells)
        if not rows:
            return ""
        return "\n".join(table_lines(rows))

    def _paragraph(self, paragraph: Element, carried_over: str) -> str:
        """Return a paragraph as Markdown, with its number, and as a heading if its style says so."""
        style = read_attribute(paragraph, "pPr/pStyle")
        words = (carried_over + self._words(paragraph)).strip()
        look = self.styles.look(style) | paragraph_properties(paragraph)
        # Word counts an empty paragraph too.
        depth, marker = self.numbering.count(look.get("list", ""), look.get("depth", ""), style)
        if words and re.fullmatch(r"(toc|contents|index) \d", look.get("name", "")):
            self.asides.append(Aside(Why.CONTENTS, words))
            return ""
        words = escape_markup(words)
        # Without the dot, "1 The clinic" would not be read as a numbered point.
        if marker.isdecimal():
            marker += "."
        rank = heading_rank(look)
        # A marker without words is kept only if it is a name, such as "Article 3".
        if not words and not marker[:1].isalpha():
            return ""
        text = f"{marker} {words}".strip()
        if rank:
            return f"{'#' * rank} {' '.join(text.split())}"
        # A number such as 3.1 shows its depth by itself.
        if re.match(r"\d+\.\d", marker):
            return text
        return "    " * depth + text

    def _words(self, element: Element) -> str:
        return "".join(map(self._piece, element))

    def _piece(self, element: Element) -> str:
        """Return the words of an element within a paragraph, and note as asides what is left out or was tracked."""
        tag = element.tag
        if tag in {"t", "delText"}:
            return element.text or ""
        if tag in {"ins", "moveTo"}:
            return self._tracked(element, Why.INSERTED)
        if tag in {"del", "moveFrom"}:
            self._tracked(element, Why.DELETED)
            return ""
        if tag in {"footnoteReference", "endnoteReference"}:
            # Footnotes and endnotes are numbered together, in the order in which the text refers to them.
            key = (tag.removesuffix("Reference"), read_attribute(element, name="id"))
            number = self.notes.setdefault(key, len(self.notes) + 1)
            return f" [{number}]"
        if tag in {"drawing", "pict", "object", "altChunk"} and element.find(".//txbxContent") is None:
            self.asides.append(Aside(Why.PICTURE, read_attribute(element, ".//docPr", "descr")))
        if tag == "r":
            return self._run(element)
        # Properties have no words, and _blocks reads the text boxes.
        if tag in {"pPr", "rPr", "txbxContent"}:
            return ""
        words = self._words(element)
        if tag == "sym":
            return SYMBOLS.get(read_attribute(element, name="char").upper(), "\ufffd")
        return SIGNS.get(tag, words)

    def _tracked(self, change: Element, why: Why) -> str:
        """Return the words of a tracked change, and note them as an aside."""
        words = self._words(change)
        if words.strip():
            self.asides.append(Aside(why, words.strip()))
        return words

    def _run(self, run: Element) -> str:
        """Return the words of a run, which is a stretch in one format. Those struck through or hidden are set aside."""
        words = self._words(run)
        if any(is_on(run, f"rPr/{effect}") for effect in ("strike", "dstrike", "vanish")):
            self.asides.append(Aside(Why.DELETED, words.strip()))
            return ""
        is_figure = not words.strip().strip(FIGURES)
        if is_figure:
            return words.translate(shift_of(run))
        return words


def escape_markup(words: str) -> str:
    """Escape the signs that Markdown would take for its own, so that no word is lost."""
    if plain(words) == words:
        return words
    return re.sub(r"[\\*_\[#<]", r"\\\g<0>", words)


def shift_of(run: Element) -> dict[int, int]:
    """Return the table that raises or lowers the digits of a run, so that ten to the power of three is not 103."""
    align = read_attribute(run, "rPr/vertAlign")
    position = read_attribute(run, "rPr/position").strip("0")
    if align == "subscript" or position.startswith("-"):
        return LOWERED
    if align == "superscript" or position:
        return RAISED
    return {}
