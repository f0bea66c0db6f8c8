"""A Word file as Markdown, with the numbers that Word counts by itself and tracked changes accepted. Pure."""

import io
import re
import zlib
from collections.abc import Iterator
from string import ascii_lowercase
from typing import Any
from zipfile import ZIP_DEFLATED, ZIP_STORED, BadZipFile, ZipFile

from lxml import etree

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import MEGABYTE
from govern.tables.packing import unpack
from govern.texts.asides import Aside, Brought, Why
from govern.texts.limits import NO_LIMIT, too_long, too_many_paragraphs
from govern.texts.words import plain, table_lines

LARGEST_UNPACKED = 16 * MEGABYTE
"""Bytes of the XML that is read; pictures are never unpacked."""
MOST_TAGS = 500_000
MOST_PARAGRAPHS = 10_000
"""With empty ones and the cells of tables, where the length of the text is limited."""
DEEPEST = 60
"""Elements within elements, and styles based on styles."""
LEVELS = 9
_PART = re.compile(r"word/(document|styles|numbering|footnotes|endnotes|comments|header|footer)\d*\.xml")
_SIGNS = {"tab": " ", "ptab": " ", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_SYMBOLS = {"F0A3": "≤", "F0B3": "≥", "F0B1": "±", "F0B0": "°", "F06D": "µ", "F0B4": "\u00d7"}
"""Of the font Symbol, those that change what a figure means."""
_FIGURES = "0123456789+-\u2212"
_RAISED = str.maketrans(_FIGURES, "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻")
_LOWERED = str.maketrans(_FIGURES, "₀₁₂₃₄₅₆₇₈₉₊₋₋")
_ROMAN = ((100, "c"), (90, "xc"), (50, "l"), (40, "xl"), (10, "x"), (9, "ix"), (5, "v"), (4, "iv"), (1, "i"))
_OFF = {"0", "false", "off"}
Element = Any


def read_docx(content: bytes, longest: int = NO_LIMIT) -> Brought:
    """Return the text of a Word file; InputError for one that is damaged, or has more than ``longest`` signs."""
    try:
        return _Document(_parts(content, longest)).read()
    except (BadZipFile, zlib.error, etree.XMLSyntaxError, EOFError, OSError, RuntimeError, ValueError):
        raise InputError(_("This Word file is damaged. Open it, save it again as .docx, and try again.")) from None


def _parts(content: bytes, longest: int) -> dict[str, list[Element]]:
    """Return the XML parts of a Word file by their kind, such as "document" or "header". Refuse an oversized file."""
    too_large = InputError(_("The Word file is too large. Split it into chapters."))
    with ZipFile(io.BytesIO(content)) as archive:
        wanted = []
        for part in archive.infolist():
            if name := _PART.fullmatch(part.filename):
                wanted.append((name[1], part))
        if not any(kind == "document" for kind, _part in wanted):
            raise InputError(_("This is not a Word file. Save it as .docx, PDF or plain text and try again."))
        # Word uses no other compression.
        if any(part.compress_type not in {ZIP_STORED, ZIP_DEFLATED} for _kind, part in wanted):
            raise BadZipFile
        # A small file can unpack to a huge one, so each size is checked before the step that would pay for it.
        if sum(part.file_size for _kind, part in wanted) > LARGEST_UNPACKED:
            raise too_large
        unpacked = [(kind, unpack(archive, part)) for kind, part in wanted]
    if sum(xml.count(b"<") for _kind, xml in unpacked) > MOST_TAGS:
        raise too_large
    parts: dict[str, list[Element]] = {}
    for kind, xml in unpacked:
        root = etree.fromstring(xml, etree.XMLParser(resolve_entities=False, remove_comments=True, remove_pis=True))
        # The reader is recursive, so it must not meet elements nested this deep.
        if root.xpath("boolean(" + "/*" * DEEPEST + ")"):
            raise InputError(_("The tables or boxes in this Word file are too deeply nested. Paste its text instead."))
        if kind == "document":
            _check_length(root, longest)
        parts.setdefault(kind, []).append(strip_namespaces(root))
    return parts


def _check_length(document: Element, longest: int) -> None:
    """Refuse a text that is too long. Counting takes a moment, where reading it would take seconds."""
    signs = 0
    for words in document.iter("{*}t"):
        signs += len(words.text or "")
        if signs > longest:
            raise InputError(too_long(longest))
    if longest != NO_LIMIT and sum(1 for _paragraph in document.iter("{*}p")) > MOST_PARAGRAPHS:
        raise InputError(too_many_paragraphs(MOST_PARAGRAPHS))


def strip_namespaces(root: Element) -> Element:
    """Strip the namespaces, in which alone strict and transitional files differ, and what must not be read twice."""
    if root.getroottree().docinfo.doctype:
        raise BadZipFile
    for element in root.iter():
        element.tag = _local_name(element.tag)
    # A fallback is a second copy for older programs, and the other two are formats from before a tracked change.
    etree.strip_elements(root, "Fallback", "pPrChange", "rPrChange")
    return root


def _local_name(name: str) -> str:
    """Return a tag or the name of an attribute without its ``{namespace}``."""
    _namespace, _brace, local = name.rpartition("}")
    return local


def read_attribute(element: Element, path: str = ".", name: str = "val") -> str:
    """Return an attribute of the element at this path, or "" if the element or the attribute is missing."""
    if element is None:
        return ""
    found = element.find(path)
    if found is None:
        return ""
    for key, value in found.items():
        if _local_name(key) == name:
            return str(value)
    return ""


def list_label(number: int, form: str) -> str:
    """Return the number as a list of this format writes it, such as "03", "c" or "III"."""
    if form == "none":
        return ""
    if form == "decimalZero":
        return f"{number:02}"
    if not 0 < number < 400 or not form.endswith(("Letter", "Roman")):  # noqa: PLR2004 - beyond the signs of _ROMAN
        return str(number)
    if form.endswith("Roman"):
        label = ""
        for value, sign in _ROMAN:
            times, number = divmod(number, value)
            label += sign * times
    else:
        # After z, Word goes on with aa, bb, cc.
        rounds, position = divmod(number - 1, len(ascii_lowercase))
        label = ascii_lowercase[position] * (rounds + 1)
    return label.upper() if form.startswith("upper") else label


def _marker(levels: dict[int, Element], counts: dict[int, int], depth: int) -> str:
    """Return the pattern of the level at ``depth``, such as "%1.%2", filled with the numbers that are reached."""

    def fill(placeholder: re.Match[str]) -> str:
        level = int(placeholder[1]) - 1
        # In "legal" numbering, every level is written in digits.
        if _is_on(levels[depth], "isLgl"):
            form = "decimal"
        else:
            form = read_attribute(levels.get(level), "numFmt")
        return list_label(counts.get(level, 1), form)

    return re.sub(r"%([1-9])", fill, read_attribute(levels[depth], "lvlText")[:80])


class _Numbering:
    """Counts paragraphs as Word does: lists with one definition share their count, unless one begins anew."""

    def __init__(self, roots: list[Element]) -> None:
        self.lists: dict[str, Element] = {}
        definitions = []
        for root in roots:
            self.lists |= {read_attribute(element, name="numId"): element for element in root.iterfind("num")}
            definitions += root.findall("abstractNum")
        # A definition may only point, through a style, to the one that has the levels.
        by_style = {
            read_attribute(element, "styleLink"): element
            for element in definitions
            if read_attribute(element, "styleLink")
        }
        self.definitions: dict[str, Element] = {}
        for element in definitions:
            self.definitions[read_attribute(element, name="abstractNumId")] = by_style.get(
                read_attribute(element, "numStyleLink"), element
            )
        self.counts: dict[Element, dict[int, int]] = {}
        self.levels: dict[str, dict[int, Element]] = {}

    def count(self, list_id: str, given_depth: str, style: str) -> tuple[int, str]:
        """Count the next paragraph of a list, and return its depth and marker: (0, "") if it is in no list."""
        if not list_id or list_id not in self.lists:
            return 0, ""
        definition = self.definitions.get(read_attribute(self.lists[list_id], "abstractNumId"))
        if definition is None:
            return 0, ""
        counts = self.counts.setdefault(definition, {})
        if list_id not in self.levels:
            self._begin(list_id, definition)
        levels = self.levels[list_id]
        depth = int(given_depth) if given_depth else _depth_of_style(levels, style)
        if depth not in levels:
            return 0, ""
        # A list may begin with 1.1, without a paragraph 1 before it.
        for above in range(depth):
            counts.setdefault(above, _start_of(levels.get(above)))
        counts[depth] = counts.get(depth, _start_of(levels[depth]) - 1) + 1
        # The levels below begin again, unless they say that only a higher one restarts them.
        for below in range(depth + 1, LEVELS):
            if depth < int(read_attribute(levels.get(below), "lvlRestart") or below):
                counts.pop(below, None)
        if read_attribute(levels[depth], "numFmt") == "bullet":
            return depth, "-"
        return depth, _marker(levels, counts, depth)

    def _begin(self, list_id: str, definition: Element) -> None:
        """Read the levels of a list when it is first used, and restart the counts that it overrides."""
        own = self.lists[list_id]
        levels = {}
        for level in (*definition.findall("lvl")[:LEVELS], *own.findall("lvlOverride/lvl")[:LEVELS]):
            depth = _depth_of(level)
            if 0 <= depth < LEVELS:
                levels[depth] = level
        self.levels[list_id] = levels
        for override in own.iterfind("lvlOverride"):
            if start := read_attribute(override, "startOverride"):
                self.counts[definition][_depth_of(override)] = int(start) - 1


def _depth_of(level: Element) -> int:
    return int(read_attribute(level, name="ilvl") or 0)


def _start_of(level: Element) -> int:
    return int(read_attribute(level, "start") or 1)


def _depth_of_style(levels: dict[int, Element], style: str) -> int:
    """Return the depth of the level that belongs to a paragraph style, or 0 if none does."""
    for depth, level in levels.items():
        if style and read_attribute(level, "pStyle") == style:
            return depth
    return 0


def _heading_rank(look: dict[str, str]) -> int:
    """Return how many "#" a paragraph with these properties gets as a heading, or 0 if it is none."""
    name = look.get("name", "")
    if numbered := re.fullmatch(r"heading (\d)", name):
        outline = int(numbered[1])
    else:
        outline = int(look.get("outline", LEVELS)) + 1
    if name == "title":
        return 1
    if outline > LEVELS:
        return 0
    # One "#" is kept for the title, and Markdown has six.
    return min(max(outline, 1) + 1, 6)


class _Document:
    """Turns the XML parts of a Word file into Markdown, and collects what it leaves out."""

    def __init__(self, parts: dict[str, list[Element]]) -> None:
        self.parts = parts
        self.styles = {read_attribute(style, name="styleId"): style for style in self._all("styles", "style")}
        self.looks: dict[str, dict[str, str]] = {}
        self.numbering = _Numbering(parts.get("numbering", []))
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

    def _look(self, style: str, steps: int = DEEPEST) -> dict[str, str]:
        """Return what a style says of numbers and headings, with what it inherits. ``steps`` ends a circle."""
        if style not in self.looks and style in self.styles and steps:
            found = self.styles[style]
            inherited = self._look(read_attribute(found, "basedOn"), steps - 1)
            self.looks[style] = inherited | _properties(found) | {"name": read_attribute(found, "name").lower()}
        return self.looks.get(style, {})

    def _paragraph(self, paragraph: Element, carried_over: str) -> str:
        """Return a paragraph as Markdown, with its number, and as a heading if its style says so."""
        style = read_attribute(paragraph, "pPr/pStyle")
        words = (carried_over + self._words(paragraph)).strip()
        look = self._look(style) | _properties(paragraph)
        # Word counts an empty paragraph too.
        depth, marker = self.numbering.count(look.get("list", ""), look.get("depth", ""), style)
        if words and re.fullmatch(r"(toc|contents|index) \d", look.get("name", "")):
            self.asides.append(Aside(Why.CONTENTS, words))
            return ""
        words = escape_markup(words)
        # Without the dot, "1 The clinic" would not be read as a numbered point.
        if marker.isdecimal():
            marker += "."
        rank = _heading_rank(look)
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
            return _SYMBOLS.get(read_attribute(element, name="char").upper(), "\ufffd")
        return _SIGNS.get(tag, words)

    def _tracked(self, change: Element, why: Why) -> str:
        """Return the words of a tracked change, and note them as an aside."""
        words = self._words(change)
        if words.strip():
            self.asides.append(Aside(why, words.strip()))
        return words

    def _run(self, run: Element) -> str:
        """Return the words of a run, which is a stretch in one format. Those struck through or hidden are set aside."""
        words = self._words(run)
        if any(_is_on(run, f"rPr/{effect}") for effect in ("strike", "dstrike", "vanish")):
            self.asides.append(Aside(Why.DELETED, words.strip()))
            return ""
        is_figure = not words.strip().strip(_FIGURES)
        if is_figure:
            return words.translate(_shift_of(run))
        return words


def escape_markup(words: str) -> str:
    """Escape the signs that Markdown would take for its own, so that no word is lost."""
    if plain(words) == words:
        return words
    return re.sub(r"[\\*_\[#<]", r"\\\g<0>", words)


def _shift_of(run: Element) -> dict[int, int]:
    """Return the table that raises or lowers the digits of a run, so that ten to the power of three is not 103."""
    align = read_attribute(run, "rPr/vertAlign")
    position = read_attribute(run, "rPr/position").strip("0")
    if align == "subscript" or position.startswith("-"):
        return _LOWERED
    if align == "superscript" or position:
        return _RAISED
    return {}


def _is_on(element: Element, path: str) -> bool:
    """Return whether a switch of Word's is set. Being there sets it, unless its value says otherwise."""
    return element.find(path) is not None and read_attribute(element, path) not in _OFF


def _properties(element: Element) -> dict[str, str]:
    paths = {"list": "pPr/numPr/numId", "depth": "pPr/numPr/ilvl", "outline": "pPr/outlineLvl"}
    return {name: value for name, path in paths.items() if (value := read_attribute(element, path))}
