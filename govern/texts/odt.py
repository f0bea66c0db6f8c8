"""An OpenDocument text as Markdown, with the numbers of its lists and tracked changes accepted. Pure."""

import io
import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from zipfile import ZIP_DEFLATED, ZIP_STORED, BadZipFile, ZipFile

from lxml import etree

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.packing import unpack
from govern.texts.asides import Aside, Brought, Why
from govern.texts.docx import escape_markup
from govern.texts.docx_parts import (
    DAMAGE,
    DEEPEST,
    LARGEST_UNPACKED,
    MOST_TAGS,
    Element,
    read_attribute,
    strip_namespaces,
)
from govern.texts.limits import NO_LIMIT, too_long
from govern.texts.odt_numbers import Numbering
from govern.texts.words import table_lines

_SIGNS = {"s": " ", "tab": " ", "line-break": "\n"}
_SET_ASIDE = {"annotation": Why.COMMENT, "tracked-changes": Why.DELETED, "table-of-content": Why.CONTENTS}


def is_odt(content: bytes) -> bool:
    try:
        with ZipFile(io.BytesIO(content)) as archive:
            return "content.xml" in archive.namelist()
    except (BadZipFile, OSError, RuntimeError, ValueError):
        return False


def read_odt(content: bytes, longest: int = NO_LIMIT) -> Brought:
    """Return the text of an ODT file; InputError for one that is damaged, or has more than ``longest`` signs."""
    with opened(content, longest) as (roots, body):
        return _Document(roots).read(body)


@contextmanager
def opened(content: bytes, longest: int) -> Iterator[tuple[list[Element], Element]]:
    """Yield the parts and the body of a file. Damage that shows only as they are read is refused too."""
    try:
        roots = _read_parts(content)
        body = roots[0].find("body/text")
        if body is None:
            raise InputError(_("This is not a Word file. Save it as .docx, PDF or plain text and try again."))
        if sum(map(len, body.itertext())) > longest:
            raise InputError(too_long(longest))
        yield roots, body
    except DAMAGE:
        raise InputError(_("This file is damaged or password-protected. Save it again without a password.")) from None


def _read_parts(content: bytes) -> list[Element]:
    """Return the content and the styles. Each size is checked before the step that would pay for it."""
    too_large = InputError(_("This file is too large to read. Paste its text instead."))
    with ZipFile(io.BytesIO(content)) as archive:
        parts = [archive.getinfo(name) for name in ("content.xml", "styles.xml") if name in archive.namelist()]
        if any(part.compress_type not in {ZIP_STORED, ZIP_DEFLATED} for part in parts):
            raise BadZipFile
        if sum(part.file_size for part in parts) > LARGEST_UNPACKED:
            raise too_large
        unpacked = [unpack(archive, part) for part in parts]
    if sum(xml.count(b"<") for xml in unpacked) > MOST_TAGS:
        raise too_large
    parser = etree.XMLParser(resolve_entities=False, remove_comments=True, remove_pis=True)
    roots = [etree.fromstring(xml, parser) for xml in unpacked]
    if any(root.xpath("boolean(" + "/*" * DEEPEST + ")") for root in roots):
        raise too_large
    return [strip_namespaces(root) for root in roots]


class _Document:
    def __init__(self, roots: list[Element]) -> None:
        self.numbering = Numbering(roots)
        self.struck_styles: set[str] = set()
        self.asides: list[Aside] = []
        for root in roots:
            for style in root.iter("style"):
                is_struck = read_attribute(style, "text-properties", "text-line-through-style") not in {"", "none"}
                if is_struck or read_attribute(style, "text-properties", "display") == "none":
                    self.struck_styles.add(read_attribute(style, name="name"))
            for margin in root.iter("header", "footer"):
                self._set_aside(margin, Why.MARGIN)

    def read(self, body: Element) -> Brought:
        text = "\n\n".join(filter(None, self._blocks(body)))
        return Brought(text, tuple(self.asides))

    def _set_aside(self, element: Element, why: Why) -> None:
        paragraphs = element.findall(".//p") or [element]
        if words := " ".join("".join(paragraph.itertext()) for paragraph in paragraphs).strip():
            self.asides.append(Aside(why, words))

    def _blocks(self, elements: Iterable[Element]) -> Iterator[str]:
        for element in elements:
            if element.tag in _SET_ASIDE:
                self._set_aside(element, _SET_ASIDE[element.tag])
            elif element.tag in {"p", "h"}:
                yield self._paragraph(element, marker="", depth=1)
            elif element.tag == "list":
                yield from self._list(element, style="", depth=1)
            elif element.tag == "table":
                yield self._table(element)
            else:
                yield from self._blocks(element)

    def _list(self, element: Element, style: str, depth: int) -> Iterator[str]:
        style = read_attribute(element, name="style-name") or style
        self.numbering.begin_list(element, style, depth)
        for point in element:
            self.numbering.begin_point(point, style, depth)
            for place, child in enumerate(point):
                if child.tag == "list":
                    yield from self._list(child, style, depth + 1)
                elif place == 0 and point.tag == "list-item":
                    yield self._paragraph(child, self._count(style, depth), depth)
                else:
                    yield from self._blocks([child])

    def _count(self, style: str, depth: int) -> str:
        marker = self.numbering.count(style, depth)
        return f"{marker}." if marker.isdecimal() else marker

    def _paragraph(self, element: Element, marker: str, depth: int) -> str:
        words = escape_markup(self._words(element).strip())
        if not words:
            return ""
        if element.tag != "h":
            return "    " * (depth - 1) + f"{marker} {words}".strip()
        rank = max(min(int(read_attribute(element, name="outline-level") or 1), 5), 1)
        marker = marker or self._count("Outline", rank).strip("-")
        # One "#" is kept for the title, as in a Word file.
        return " ".join(["#" * (rank + 1), *marker.split(), *words.split()])

    def _table(self, table: Element) -> str:
        # A table of one column is only a frame around paragraphs.
        if not table.xpath("(table-row | */table-row)[count(table-cell) > 1]"):
            return "\n\n".join(filter(None, self._blocks(table)))
        rows = []
        for row in table.xpath("table-row | */table-row"):
            cells = [self._flat(cell).replace("|", "\\|") for cell in row]
            if any(cells):
                rows.append(cells)
        return "\n".join(table_lines(rows)) if rows else ""

    def _flat(self, element: Element) -> str:
        return " ".join(" ".join(block.lstrip("# ") for block in self._blocks(element)).split())

    def _words(self, element: Element) -> str:
        if element.tag in _SET_ASIDE or read_attribute(element, name="style-name") in self.struck_styles:
            self._set_aside(element, _SET_ASIDE.get(element.tag, Why.DELETED))
            return ""
        if element.tag in {"note", "text-box"}:
            return f" ({self._flat(element)})"
        if element.tag == "image":
            self.asides.append(Aside(Why.PICTURE, ""))
            return ""
        pieces = [_SIGNS.get(element.tag, ""), collapse(element.text)]
        for child in element:
            pieces += [self._words(child), collapse(child.tail)]
        return "".join(pieces)


def collapse(text: str | None) -> str:
    return re.sub(r"[ \t\r\n]+", " ", text or "")
