"""An OpenDocument text as a layout, with tracked changes accepted. Pure."""

from collections.abc import Iterable

from govern.texts.docx import FIGURES, LOWERED, RAISED
from govern.texts.docx_parts import Element, read_attribute
from govern.texts.docx_styles import Look
from govern.texts.layout import BULLET, Block, Cell, Layout, Row, Run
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
from govern.texts.odt import collapse, opened
from govern.texts.odt_numbers import Numbering
from govern.texts.odt_styles import Styles, points_in, remove_unseen

STEP = 18
"""Points in one step of indent."""
LEVELS = 10
_SIGNS = {"s": " ", "tab": "\t", "line-break": "\n"}
_PICTURES = {"image", "object", "object-ole"}
_BLOCKS = {"p", "h", "list", "table", "section"}
_SHAPES = {"frame", "custom-shape", "g", "rect", "line", "ellipse"}


def read_odt_layout(content: bytes, longest: int) -> Layout:
    with opened(content, longest) as (roots, body):
        check_paragraphs(sum(int(root.xpath("count(//p | //h | //table-cell[not(p)])")) for root in roots))
        text = _Part(roots[::-1], longest)
        pages = _Part(roots, longest)
        has_unseen = remove_unseen(body, text.styles)
        margins: dict[str, list[Block]] = {"header": [], "footer": []}
        for page in roots[-1].findall("master-styles/master-page"):
            has_unseen |= remove_unseen(page, pages.styles)
            for role, blocks in margins.items():
                blocks.extend(pages.blocks(margin for margin in page if margin.tag.startswith(role)))
        blocks = make_margin("header", margins["header"]) + text.blocks(body)
        blocks += make_box("notes", text.notes) + make_margin("footer", margins["footer"])
        return make_layout(blocks, has_unseen=has_unseen)


class _Part:
    """Reads the last of ``roots``: the content, or the styles with their headers and footers."""

    def __init__(self, roots: list[Element], longest: int) -> None:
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
            elif element.tag in _PICTURES:
                blocks += make_paragraph([PICTURE])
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
                    blocks += self._paragraph(child, BULLET if marker == "-" else marker, self._indent(style, depth))
                else:
                    blocks += self._paragraph(child, "", self._indent(style, depth) + 1)
        return blocks

    def _indent(self, style: str, depth: int) -> int:
        level = self.numbering.levels.get(style, {}).get(depth)
        path = "list-level-properties/list-level-label-alignment"
        look = {name: read_attribute(level, path, name) for name in ("margin-left", "text-indent")}
        return max(_steps(look), depth - 1)

    def _paragraph(self, element: Element, marker: str, indent: int = 0) -> list[Block]:
        look = self.styles.look_of(element)
        rank = 0
        if look.get("title"):
            rank = 1
        elif element.tag == "h":
            rank = _level_of(element) + 1
        boxes: list[Block] = []
        runs = self._runs(element, look, boxes)
        self.signs += sum(len(run.text) for run in runs)
        check_signs(self.signs, self.longest)
        return make_paragraph(runs, marker, max(indent, _steps(look)), rank, look.get("text-align", "")) + boxes

    def _runs(self, element: Element, look: Look, boxes: list[Block]) -> list[Run]:
        """Return the words within an element of a paragraph, and add its text boxes to ``boxes``."""
        runs = [_run(_SIGNS.get(element.tag, "") + collapse(element.text), look)]
        for child in element:
            is_description = element.tag in _SHAPES and child.tag in {"title", "desc"}
            if child.tag == "note":
                label = f"[{child.findtext('note-citation', '').strip()}]"
                self.notes += make_note(label, self.blocks(child.iterfind("note-body")))
                runs.append(Run(label))
            elif child.tag in _PICTURES:
                runs.append(PICTURE)
            elif any(inner.tag in _BLOCKS for inner in child):
                boxes += make_box("frame", self.blocks(child))
            elif not is_description and child.tag not in {"number", "script"}:
                runs += self._runs(child, look | self.styles.look_of(child), boxes)
            runs.append(_run(collapse(child.tail), look))
        if element.tag == "a":
            runs += address_after(runs, read_attribute(element, name="href"))
        return [run for run in runs if run.text or run.is_picture]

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


def _level_of(heading: Element) -> int:
    return max(1, min(int(read_attribute(heading, name="outline-level") or 1), LEVELS))


def _steps(look: Look) -> int:
    first_line = points_in(look.get("text-indent", ""))
    return round((points_in(look.get("margin-left", "")) + first_line) / STEP)


def _run(text: str, look: Look) -> Run:
    position = look.get("position", "0")
    if not position.startswith("0") and not text.strip().strip(FIGURES):
        text = text.translate(LOWERED if position.startswith(("sub", "-")) else RAISED)
    return Run(text, tuple(mark for mark in MARKS if look.get(mark)))
