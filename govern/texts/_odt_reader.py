"""The one reader of OpenDocument texts: their layout, pictures and asides, with tracked changes accepted. Pure."""

import io
import math
import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from zipfile import ZipFile

from govern.texts._odt_parts import collapse, is_formula, opened
from govern.texts._pictures import PIXELS_IN_POINT, Album, Placed
from govern.texts._signs import LOWERED, RAISED, is_figure, read_signs
from govern.texts.asides import Aside, Why
from govern.texts.docx_parts import MOST_TAGS, Element, read_attribute
from govern.texts.docx_styles import Look
from govern.texts.layout import BULLET, UNKNOWN, Block, Cell, Row, Run
from govern.texts.layout_building import (
    MARKS,
    MOST_COLUMNS,
    PICTURE,
    address_after,
    check_paragraphs,
    check_signs,
    make_box,
    make_layout,
    make_margin,
    make_note,
    make_paragraph,
    make_table,
    span_of,
)
from govern.texts.limits import NO_LIMIT
from govern.texts.odt_numbers import Numbering
from govern.texts.odt_styles import Styles, points_in, remove_unseen
from govern.texts.reading import Reading

STEP = 18
"""Points in one step of indent."""
LEVELS = 10
_SIGNS = {"s": " ", "tab": "\t", "line-break": "\n"}
_PICTURES = {"image", "object", "object-ole"}
_BLOCKS = {"p", "h", "list", "table", "section"}
_DRAWN = {"custom-shape", "ellipse", "circle", "polygon", "polyline", "path", "connector"}
"""The shapes that may say something without words. A line or a rectangle is only decoration."""
_SHAPES = {"frame", "g", "rect", "line", *_DRAWN}
_WRAPPERS = {"span", "a", "meta", "meta-field", *_SHAPES}
"""The elements whose words stand in the line like any others."""
_NOT_SHOWN = ("number", "script", "forms", "-source", "-decls")
"""Endings of the elements that hold settings, or a copy of what is counted anew."""
_DESCRIPTIONS = ("desc", "title")


@dataclass
class _Beside:
    """What the parts of a file share: the archive, and all that is collected beside the layout."""

    archive: ZipFile
    album: Album | None
    asides: list[Aside] = field(default_factory=list)


def read_open_document(content: bytes, longest: int, album: Album | None = None) -> Reading:
    """Read an OpenDocument text. Without an ``album``, every picture is a placeholder."""
    with opened(content, longest) as (roots, body), ZipFile(io.BytesIO(content)) as archive:
        if longest != NO_LIMIT:
            check_paragraphs(sum(int(root.xpath("count(//p | //h | //table-cell[not(p)])")) for root in roots))
        beside = _Beside(archive, album)
        text = _Part(roots[::-1], longest, beside)
        pages = _Part(roots, longest, beside)
        has_unseen = remove_unseen(body, text.styles, beside.asides)
        margins: dict[str, list[Block]] = {"header": [], "footer": []}
        for page in roots[-1].findall("master-styles/master-page"):
            has_unseen |= remove_unseen(page, pages.styles, beside.asides)
            for role, blocks in margins.items():
                blocks.extend(pages.blocks(margin for margin in page if margin.tag.startswith(role)))
        _mark_covers(body)
        blocks = make_margin("header", margins["header"]) + text.blocks(body)
        blocks += make_box("notes", text.notes) + make_margin("footer", margins["footer"])
        layout = make_layout(blocks, has_unseen=has_unseen)
        return Reading(layout, album.pictures if album else (), tuple(beside.asides))


class _Part:
    """Reads the last of ``roots``: the content, or the styles with their headers and footers."""

    def __init__(self, roots: list[Element], longest: int, beside: _Beside) -> None:
        self.beside = beside
        self.styles = Styles(roots)
        self.numbering = Numbering(roots)
        self.longest = longest
        self.signs = 0
        self.cells = 0
        self.notes: list[Block] = []
        self.counts_by_list: dict[str, dict[int, int]] = {}

    def blocks(self, elements: Iterable[Element]) -> list[Block]:
        blocks: list[Block] = []
        for element in elements:
            if element.tag in {"p", "h"}:
                blocks += self._paragraph(element, self._heading_number(element))
            elif element.tag == "list":
                blocks += self._whole_list(element)
            elif element.tag == "table":
                blocks += self._table(element)
            elif element.tag == "text-box":
                blocks += make_box("frame", self.blocks(element))
            elif element.tag == "table-of-content":
                blocks += make_box("contents", self.blocks(element))
            elif _is_picture(element):
                blocks += make_paragraph([self._picture(element)])
            elif element.tag in _DESCRIPTIONS or element.tag.endswith(_NOT_SHOWN):
                continue
            elif element.tag == "control" or (element.text or "").strip():
                # Words that stand in no paragraph belong to something that this reader does not know.
                blocks += make_paragraph([Run(UNKNOWN)])
            else:
                blocks += self.blocks(element)
        return blocks

    def _heading_number(self, element: Element) -> str:
        if element.tag != "h" or read_attribute(element, name="is-list-header") == "true":
            return ""
        # An empty name of a list switches the number off.
        if self.styles.look_of(element).get("list") == "":
            return ""
        self.numbering.begin_point(element, "Outline", _level_of(element))
        return self.numbering.count("Outline", _level_of(element)).strip("-")

    def _whole_list(self, element: Element) -> list[Block]:
        style = read_attribute(element, name="style-name")
        first = next(element.iter("p", "h"), None)
        if not style and first is not None:
            style = self.styles.look_of(first).get("list", "")
        self.numbering.begin_list(element, style, 1)
        # A list may go on from an earlier one than the last of its style.
        continued = read_attribute(element, name="continue-list")
        if continued in self.counts_by_list:
            self.numbering.counts[style] = dict(self.counts_by_list[continued])
        blocks = self._list(element, style, 1)
        for name in filter(None, (continued, read_attribute(element, name="id"))):
            self.counts_by_list[name] = dict(self.numbering.counts.get(style, {}))
        return blocks

    def _list(self, element: Element, style: str, depth: int) -> list[Block]:
        blocks = []
        for point in element:
            self.numbering.begin_point(point, style, depth)
            children = [child for child in point if child.tag not in {"number", "soft-page-break"}]
            for place, child in enumerate(children):
                if child.tag == "list":
                    blocks += self._list(child, read_attribute(child, name="style-name") or style, depth + 1)
                elif child.tag not in {"p", "h"}:
                    blocks += self.blocks([child])
                elif place == 0 and point.tag == "list-item":
                    marker = self.numbering.count(style, depth)
                    if marker == "-":
                        marker = BULLET
                    blocks += self._paragraph(child, marker, self._indent(style, depth), depth - 1)
                else:
                    blocks += self._paragraph(child, "", self._indent(style, depth) + 1)
        return blocks

    def _indent(self, style: str, depth: int) -> int:
        level = self.numbering.levels.get(style, {}).get(depth)
        path = "list-level-properties/list-level-label-alignment"
        look = {name: read_attribute(level, path, name) for name in ("margin-left", "text-indent")}
        return max(_steps(look), depth - 1)

    def _paragraph(self, element: Element, marker: str, indent: int = 0, depth: int = 0) -> list[Block]:
        look = self.styles.look_of(element)
        if look.get("hidden"):
            return []
        rank = 0
        if look.get("title"):
            rank = 1
        elif element.tag == "h":
            rank = _level_of(element) + 1
        boxes: list[Block] = []
        runs = self._runs(element, look, boxes)
        self.signs += sum(len(run.text) for run in runs)
        check_signs(self.signs, self.longest)
        indent = max(indent, _steps(look))
        return make_paragraph(runs, marker, indent, rank, look.get("text-align", ""), depth=depth) + boxes

    def _runs(self, element: Element, look: Look, boxes: list[Block]) -> list[Run]:
        """Return the words within an element of a paragraph, and add its text boxes to ``boxes``."""
        runs = [_run(_SIGNS.get(element.tag, "") + collapse(element.text), look)]
        for child in element:
            is_description = element.tag in _SHAPES and child.tag in _DESCRIPTIONS
            if child.tag == "note":
                label = f"[{child.findtext('note-citation', '').strip()}]"
                self.notes += make_note(label, self.blocks(child.iterfind("note-body")))
                runs.append(Run(label))
            elif _is_picture(child):
                runs.append(self._picture(child))
            elif any(inner.tag in _BLOCKS for inner in child):
                boxes += make_box("frame", self.blocks(child))
            elif _is_unknown(child):
                runs.append(_run(UNKNOWN, look))
            elif not is_description and child.tag not in {"number", "script"}:
                runs += self._runs(child, look | self.styles.look_of(child), boxes)
            runs.append(_run(collapse(child.tail), look))
        if element.tag == "a":
            runs += address_after(runs, read_attribute(element, name="href"))
        return [run for run in runs if run.text or run.is_picture]

    def _picture(self, frame: Element) -> Run:
        """Return the run for a frame or a shape. A frame may hold its picture in several formats, the best first."""
        for embedded in frame.iterchildren("object"):
            folder = read_attribute(embedded, name="href")
            if embedded.find(".//math") is not None or is_formula(self.beside.archive, folder):
                return Run(UNKNOWN)
        description = frame.findtext("desc") or frame.findtext("title") or ""
        self.beside.asides.append(Aside(Why.PICTURE, description))
        look = self.styles.look_of(frame)
        # How much is cropped off depends on the resolution that the editor assumes, and what is cut must not be shown.
        is_cropped = re.search("[1-9]", look.get("clip", "")) is not None
        if self.beside.album is None or is_cropped:
            return PICTURE
        for image in frame.iterchildren("image"):
            run = self.beside.album.add(_place(frame, image, look), description)
            if run.picture:
                return run
        return PICTURE

    def _table(self, table: Element) -> list[Block]:
        rows: list[Row] = []
        widths: dict[int, int] = {}
        for row in table.iter("table-row"):
            if next(row.iterancestors("table")) is table:
                is_head = not rows and row.getparent().tag == "table-header-rows"
                rows.append(Row(self._cells(row, widths), is_head))
        return make_table(rows)

    def _cells(self, row: Element, widths: dict[int, int]) -> tuple[Cell, ...]:
        """Return the cells of a row. ``widths`` keeps, by column, how wide the last cell that began there was."""
        elements: list[Element] = []
        for element in row.iterchildren("table-cell", "covered-table-cell"):
            # Only empty cells are repeated, so that a small file cannot become a huge text.
            may_repeat = len(elements) < MOST_COLUMNS and not len(element)
            repeats = read_attribute(element, name="number-columns-repeated") if may_repeat else ""
            elements += [element] * span_of(repeats)
        self.cells += len(elements)
        # Without a limit, repeated cells may still be no more than a file can spell out.
        if self.longest != NO_LIMIT or self.cells > MOST_TAGS:
            check_paragraphs(self.cells)
        cells = []
        first_free = 0
        for column, element in enumerate(elements):
            if element.tag == "table-cell":
                widths[column] = span_of(read_attribute(element, name="number-columns-spanned"))
                cells.append(Cell(tuple(self.blocks(element)), widths[column]))
            elif column >= first_free:
                cells.append(Cell(across=widths.get(column, 1), down=0))
            else:
                continue
            first_free = column + cells[-1].across
        return tuple(cells)


def _mark_covers(body: Element) -> None:
    """Turn each rectangle in a picture's paragraph into a drawn shape, because it may cover part of the picture."""
    pictured = {next(picture.iterancestors("p"), None) for picture in body.iter("image")}
    for shape in list(body.iter("rect", "custom-shape")):
        paragraph = next(shape.iterancestors("p"), None)
        if paragraph is not None and paragraph in pictured:
            shape.tag = "polygon"


def _is_picture(element: Element) -> bool:
    if element.tag in _DRAWN:
        has_words = any("".join(paragraph.itertext()).strip() for paragraph in element.iter("p"))
        is_rectangle = read_attribute(element, "enhanced-geometry", "type") in {"rectangle", "ooxml-rect"}
        return not has_words and not (element.tag == "custom-shape" and is_rectangle)
    return element.tag in _PICTURES or (element.tag == "frame" and any(child.tag in _PICTURES for child in element))


def _is_unknown(element: Element) -> bool:
    """Return whether joining the words of an element within a paragraph could make other words of them.

    A field, of which there are a hundred kinds, holds just the words that it shows.
    """
    if element.tag in {"math", "control"}:
        return True
    if element.tag in _WRAPPERS or all(child.tag in _SIGNS for child in element):
        return False
    return bool("".join(element.itertext()).strip())


def _place(frame: Element, image: Element, look: Look) -> Placed:
    turned = re.search(r"rotate ?\((-?\d{1,3}(\.\d+)?)\)", read_attribute(frame, name="transform"))
    return Placed(
        read_attribute(image, name="href").removeprefix("./"),
        points_in(read_attribute(frame, name="width")) * PIXELS_IN_POINT,
        turn=-round(math.degrees(float(turned[1]))) if turned else 0,
        is_mirrored="horizontal" in look.get("mirror", ""),
        is_flipped="vertical" in look.get("mirror", ""),
    )


def _level_of(heading: Element) -> int:
    return max(1, min(int(read_attribute(heading, name="outline-level") or 1), LEVELS))


def _steps(look: Look) -> int:
    first_line = points_in(look.get("text-indent", ""))
    return round((points_in(look.get("margin-left", "")) + first_line) / STEP)


def _run(text: str, look: Look) -> Run:
    text = read_signs(text, look.get("font", ""))
    position = look.get("position", "0")
    if not position.startswith("0") and is_figure(text):
        text = text.translate(LOWERED if position.startswith(("sub", "-")) else RAISED)
    return Run(text, tuple(mark for mark in MARKS if look.get(mark)))
