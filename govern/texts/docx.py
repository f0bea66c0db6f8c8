"""A Word file as Markdown, with the numbers that Word counts by itself and tracked changes accepted. Pure."""

import io
import re
import zlib
from collections.abc import Iterator
from typing import Any
from zipfile import ZIP_DEFLATED, ZIP_STORED, BadZipFile, ZipFile

from lxml import etree

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import MEGABYTE
from govern.tables.packing import unpack
from govern.texts.asides import Aside, Brought, Why
from govern.texts.words import plain

LARGEST_UNPACKED = 16 * MEGABYTE
"""Bytes of the XML that is read; pictures are never unpacked."""
MOST_TAGS = 500_000
DEEPEST = 60
"""Elements within elements, and styles based on styles."""
LEVELS = 9
_PART = re.compile(r"word/(document|styles|numbering|footnotes|endnotes|comments|header|footer)\d*\.xml")
_SIGNS = {"tab": " ", "ptab": " ", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_SYMBOLS = {"F0A3": "≤", "F0B3": "≥", "F0B1": "±", "F0B0": "°", "F06D": "µ", "F0B4": "\u00d7"}
"""Of the font Symbol, those that change what a figure means."""
_FIGURES = "0123456789+-\u2212"
_RAISED, _LOWERED = str.maketrans(_FIGURES, "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻"), str.maketrans(_FIGURES, "₀₁₂₃₄₅₆₇₈₉₊₋₋")
_ROMAN = ((100, "c"), (90, "xc"), (50, "l"), (40, "xl"), (10, "x"), (9, "ix"), (5, "v"), (4, "iv"), (1, "i"))
_OFF = {"0", "false", "off"}
Element = Any


def read_docx(content: bytes) -> Brought:
    """Return the text of a Word file; InputError for one that is damaged or too large."""
    try:
        return _Document(_parts(content)).read()
    except (BadZipFile, zlib.error, etree.XMLSyntaxError, EOFError, OSError, RuntimeError, ValueError):
        raise InputError(_("This Word file is damaged. Open it, save it again as .docx, and try again.")) from None


def _parts(content: bytes) -> dict[str, list[Element]]:
    """The XML parts by their kind."""
    too_large = InputError(_("The Word file is too large or too deeply nested. Split it into chapters."))
    with ZipFile(io.BytesIO(content)) as archive:
        wanted = [(found[1], part) for part in archive.infolist() if (found := _PART.fullmatch(part.filename))]
        if not any(kind == "document" for kind, _part in wanted):
            raise InputError(_("This is not a Word file. Save it as .docx, PDF or plain text and try again."))
        if any(part.compress_type not in {ZIP_STORED, ZIP_DEFLATED} for _kind, part in wanted):
            raise BadZipFile
        if sum(part.file_size for _kind, part in wanted) > LARGEST_UNPACKED:
            raise too_large
        unpacked = [(kind, unpack(archive, part)) for kind, part in wanted]
    if sum(xml.count(b"<") for _kind, xml in unpacked) > MOST_TAGS:
        raise too_large
    parts: dict[str, list[Element]] = {}
    for kind, xml in unpacked:
        root = etree.fromstring(xml, etree.XMLParser(resolve_entities=False, remove_comments=True, remove_pis=True))
        if root.xpath("boolean(" + "/*" * DEEPEST + ")"):
            raise too_large
        parts.setdefault(kind, []).append(_bare(root))
    return parts


def _bare(root: Element) -> Element:
    """Without namespaces, in which alone strict and transitional files differ."""
    if root.getroottree().docinfo.doctype:
        raise BadZipFile
    for element in root.iter():
        element.tag = element.tag.rpartition("}")[2]
    etree.strip_elements(root, "Fallback", "pPrChange", "rPrChange")  # second copies, and formats of the past
    return root


def _get(element: Element, path: str = ".", name: str = "val") -> str:
    """An attribute of the element at this path; "" where either is missing."""
    found = None if element is None else element.find(path)
    values = () if found is None else (value for key, value in found.items() if key.rpartition("}")[2] == name)
    return str(next(iter(values), ""))


def _label(number: int, form: str) -> str:
    """The number as a list of this format writes it."""
    if not 0 < number < 400 or not form.endswith(("Letter", "Roman")):  # noqa: PLR2004 - beyond the signs of _ROMAN
        return "" if form == "none" else f"{number:02}" if form == "decimalZero" else str(number)
    label = chr(ord("a") + (number - 1) % 26) * ((number + 25) // 26)
    if form.endswith("Roman"):
        label = ""
        for value, sign in _ROMAN:
            times, number = divmod(number, value)
            label += sign * times
    return label.upper() if form.startswith("upper") else label


def _marker(levels: dict[int, Element], counts: dict[int, int], at: int) -> str:
    """The pattern of a level, such as "%1.%2", with the numbers that are reached."""

    def written(found: re.Match[str]) -> str:
        place = int(found[1]) - 1
        form = "decimal" if _is_on(levels[at], "isLgl") else _get(levels.get(place), "numFmt")
        return _label(counts.get(place, 1), form)

    return re.sub(r"%([1-9])", written, _get(levels[at], "lvlText")[:80])


class _Numbering:
    """Counts paragraphs as Word does: lists with one definition share their count, unless one begins anew."""

    def __init__(self, roots: list[Element]) -> None:
        self.lists = {_get(each, name="numId"): each for root in roots for each in root.iterfind("num")}
        shapes = [each for root in roots for each in root.iterfind("abstractNum")]
        linked = {_get(each, "styleLink"): each for each in shapes if _get(each, "styleLink")}
        self.shapes = {
            _get(each, name="abstractNumId"): linked.get(_get(each, "numStyleLink"), each) for each in shapes
        }
        self.counts: dict[Element, dict[int, int]] = {}
        self.levels: dict[str, dict[int, Element]] = {}

    def count(self, key: str, depth: str, style: str) -> tuple[int, str]:
        """Depth and marker of the next paragraph of a list; without a depth, the one that belongs to its style."""
        shape = self.shapes.get(_get(self.lists[key], "abstractNumId")) if key and key in self.lists else None
        if shape is None:
            return 0, ""
        counts = self.counts.setdefault(shape, {})
        if key not in self.levels:
            self._begin(key, shape)
        levels = self.levels[key]
        of_style = (at for at, each in levels.items() if style and _get(each, "pStyle") == style)
        at = int(depth) if depth else next(of_style, 0)
        if at not in levels:
            return 0, ""
        for above in range(at):
            counts.setdefault(above, int(_get(levels.get(above), "start") or 1))
        counts[at] = counts.get(at, int(_get(levels[at], "start") or 1) - 1) + 1
        for below in range(at + 1, LEVELS):
            if at < int(_get(levels.get(below), "lvlRestart") or below):
                counts.pop(below, None)
        return at, "-" if _get(levels[at], "numFmt") == "bullet" else _marker(levels, counts, at)

    def _begin(self, key: str, shape: Element) -> None:
        every = [*shape.findall("lvl")[:LEVELS], *self.lists[key].findall("lvlOverride/lvl")[:LEVELS]]
        levels = {int(_get(each, name="ilvl") or 0): each for each in every}
        self.levels[key] = {at: each for at, each in levels.items() if 0 <= at < LEVELS}
        for override in self.lists[key].iterfind("lvlOverride"):
            if start := _get(override, "startOverride"):
                self.counts[shape][int(_get(override, name="ilvl") or 0)] = int(start) - 1


class _Document:
    def __init__(self, parts: dict[str, list[Element]]) -> None:
        self.parts = parts
        self.styles = {_get(each, name="styleId"): each for each in self._all("styles", "style")}
        self.looks: dict[str, dict[str, str]] = {}
        self.numbering = _Numbering(parts.get("numbering", []))
        self.asides: list[Aside] = []
        self.notes: dict[tuple[str, str], int] = {}

    def _all(self, kind: str, tag: str) -> list[Element]:
        return [each for root in self.parts.get(kind, []) for each in root.iter(tag)]

    def read(self) -> Brought:
        blocks = list(self._blocks(self.parts["document"][0]))
        for kind in ("footnote", "endnote"):
            for note in self._all(f"{kind}s", kind):
                if number := self.notes.get((kind, _get(note, name="id"))):
                    blocks.append(f"[{number}] {self._flat(note)}")
        for why, kind in ((Why.COMMENT, "comments"), (Why.MARGIN, "header"), (Why.MARGIN, "footer")):
            said = (self._words(each).strip() for each in self._all(kind, "p"))
            self.asides += [Aside(why, words) for words in dict.fromkeys(said) if words]
        return Brought("\n\n".join(filter(None, blocks)), tuple(self.asides))

    def _blocks(self, parent: Element) -> Iterator[str]:
        begun = ""
        for child in parent:
            if child.tag == "tbl":
                yield from (begun, self._table(child))
                begun = ""
            elif child.tag != "p":
                yield from self._blocks(child)
            elif any(child.find(f"pPr/rPr/{gone}") is not None for gone in ("del", "moveFrom")):
                begun += self._words(child)  # its end was deleted, so it goes on in the next paragraph
            else:
                yield self._paragraph(child, begun)
                begun = ""
                for box in child.xpath(".//txbxContent[not(ancestor::del)]"):
                    if next(box.iterancestors("p")) is child:
                        yield from self._blocks(box)
        yield begun

    def _flat(self, parent: Element) -> str:
        return " ".join(" ".join(block.lstrip("# ") for block in self._blocks(parent)).split())

    def _table(self, table: Element) -> str:
        rows = []
        for row in table.xpath("tr | sdt/sdtContent/tr"):
            cells = []
            for cell in row.xpath("tc | sdt/sdtContent/tc"):
                spanned = min(int(_get(cell, "tcPr/gridSpan") or 1), DEEPEST) - 1
                cells += [self._flat(cell).replace("|", "\\|"), *[""] * spanned]
            if any(cells):
                rows.append(cells)
        if not rows:
            return ""
        width = max(map(len, rows))
        rows[:1] = [rows[0] + [""] * (width - len(rows[0])), ["---"] * width]
        return "\n".join(f"| {' | '.join(cells)} |" for cells in rows)

    def _look(self, style: str, steps: int = DEEPEST) -> dict[str, str]:
        """What a style says of numbers and headings, with what it inherits."""
        if style not in self.looks and style in self.styles and steps:
            found = self.styles[style]
            inherited = self._look(_get(found, "basedOn"), steps - 1)
            self.looks[style] = inherited | _properties(found) | {"name": _get(found, "name").lower()}
        return self.looks.get(style, {})

    def _paragraph(self, paragraph: Element, begun: str) -> str:
        style, words = _get(paragraph, "pPr/pStyle"), (begun + self._words(paragraph)).strip()
        look = self._look(style) | _properties(paragraph)
        depth, marker = self.numbering.count(look.get("list", ""), look.get("depth", ""), style)
        name = look.get("name", "")
        if words and re.fullmatch(r"(toc|contents|index) \d", name):
            self.asides.append(Aside(Why.CONTENTS, words))
            return ""
        if plain(words) != words:
            words = re.sub(r"[\\*_\[#<]", r"\\\g<0>", words)
        marker += "." if marker.isdecimal() else ""  # "1 The clinic" would be no number
        said = f"{marker} {words}".strip() if words or marker[:1].isalpha() else ""
        named = re.fullmatch(r"heading (\d)", name)
        outline = int(named[1]) if named else int(look.get("outline", LEVELS)) + 1
        if said and (name == "title" or outline <= LEVELS):
            return f"{'#' * (1 if name == 'title' else min(max(outline, 1) + 1, 6))} {' '.join(said.split())}"
        says_its_depth = re.match(r"\d+\.\d", marker)
        return said and ("" if says_its_depth else "    " * depth) + said

    def _words(self, element: Element) -> str:
        return "".join(map(self._piece, element))

    def _piece(self, element: Element) -> str:
        tag = element.tag
        if tag in {"t", "delText"}:
            return element.text or ""
        if tag in {"ins", "moveTo", "del", "moveFrom"}:
            words, stays = self._words(element), tag in {"ins", "moveTo"}
            if words.strip():
                self.asides.append(Aside(Why.INSERTED if stays else Why.DELETED, words.strip()))
            return words if stays else ""
        if tag in {"footnoteReference", "endnoteReference"}:
            key = tag.removesuffix("Reference"), _get(element, name="id")
            return f" [{self.notes.setdefault(key, len(self.notes) + 1)}]"
        if tag in {"drawing", "pict", "object", "altChunk"} and element.find(".//txbxContent") is None:
            self.asides.append(Aside(Why.PICTURE, _get(element, ".//docPr", "descr")))
        if tag == "r" and any(_is_on(element, f"rPr/{gone}") for gone in ("strike", "dstrike", "vanish")):
            self.asides.append(Aside(Why.DELETED, self._words(element).strip()))
            return ""
        inner = "" if tag in {"pPr", "rPr", "txbxContent"} else self._words(element)
        if tag == "r" and not inner.strip().strip(_FIGURES):
            inner = inner.translate(_shift_of(element))
        return _SYMBOLS.get(_get(element, name="char").upper(), "\ufffd") if tag == "sym" else _SIGNS.get(tag, inner)


def _shift_of(run: Element) -> dict[int, int]:
    """Ten to the power of three is not 103."""
    align, position = _get(run, "rPr/vertAlign"), _get(run, "rPr/position").strip("0")
    if align == "subscript" or position.startswith("-"):
        return _LOWERED
    return _RAISED if align == "superscript" or position else {}


def _is_on(element: Element, path: str) -> bool:
    return element.find(path) is not None and _get(element, path) not in _OFF


def _properties(element: Element) -> dict[str, str]:
    paths = {"list": "pPr/numPr/numId", "depth": "pPr/numPr/ilvl", "outline": "pPr/outlineLvl"}
    return {name: value for name, path in paths.items() if (value := _get(element, path))}
