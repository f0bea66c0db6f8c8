"""A Word file as a layout, with tracked changes accepted. Pure."""

import re
from collections import defaultdict
from dataclasses import dataclass, field
from pathlib import PurePosixPath

from govern.texts.docx import FIGURES, SIGNS, SYMBOLS, shift_of
from govern.texts.docx_numbers import Numbering
from govern.texts.docx_parts import (
    DAMAGE,
    LARGEST_UNPACKED,
    Element,
    damaged,
    is_on,
    read_attribute,
    read_parts,
    strip_copies,
)
from govern.texts.docx_styles import Look, Looks, children, heading_rank, paragraph_properties, placing
from govern.texts.docx_unseen import remove_unseen
from govern.texts.layout import BULLET, Block, Cell, Layout, Row, Run
from govern.texts.layout_building import (
    MARKS,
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

STEP = 360
"""Twentieths of a point in one step of indent."""
_PARTS = re.compile(
    r"word/(document|styles|numbering|footnotes|endnotes|comments|header|footer|settings|_rels)(?:\d*\.xml|/\w+\.xml\.rels)"
)
_SIGNS = SIGNS | {"tab": "\t", "ptab": "\t"}
_WINGDINGS = {
    "F0FC": "✓",
    "F0FB": "✗",
    "F0FE": "☑",
    "F0FD": "☒",
    "F0A8": "☐",
    "F06F": "☐",
    "F0E0": "→",
    "F0E8": "→",
    "F04A": "☺",
}
_SYMBOLS = SYMBOLS | {"F0B7": BULLET, "F0AE": "→", "F02D": "-"}
_LINK = re.compile(r'\s*HYPERLINK\s+"?([^"\\\s][^"\s]*)')


def read_docx_layout(content: bytes, longest: int) -> Layout:
    try:
        return _Document(read_parts(content, longest, _PARTS), longest).read()
    except (*DAMAGE, OverflowError):
        raise damaged() from None


@dataclass
class _Field:
    """A field that has begun. Word shows only its result, which follows its code."""

    code: list[str] = field(default_factory=list)
    result: list[Run] = field(default_factory=list)


class _Document:
    def __init__(self, parts: dict[str, list[Element]], longest: int) -> None:
        self.parts = defaultdict(list, parts)
        self.longest = min(longest, LARGEST_UNPACKED)
        self.signs = 0
        self.looks = Looks(self.parts["styles"])
        self.numbering = Numbering(self.parts["numbering"])
        self.has_unseen = False
        self.notes: dict[tuple[str, str], str] = {}
        self.fields: list[_Field] = []
        self.targets: dict[tuple[str, str], str] = {}
        for root in self.parts["_rels"]:
            part = f"word/{PurePosixPath(root.base).stem}"
            self.targets |= {(part, link.get("Id")): link.get("Target", "") for link in root}

    def read(self) -> Layout:
        roots = [root for of_kind in self.parts.values() for root in of_kind]
        check_paragraphs(sum(int(root.xpath("count(//p | //tc[not(p)])")) for root in roots))
        for root in roots:
            self.has_unseen |= remove_unseen(root, self.looks)
            strip_copies(root)
        body = self._blocks(self.parts["document"][0])
        blocks = [*self._margin("header"), *body, *self._notes(), *self._margin("footer")]
        return make_layout(blocks, has_unseen=self.has_unseen)

    def _margin(self, role: str) -> list[Block]:
        switched_off = self._switched_off(role)
        blocks = []
        for root in self.parts[role]:
            if PurePosixPath(root.base).name not in switched_off:
                blocks += self._blocks(root)
            elif any(map(str.isalpha, "".join(root.itertext("t")))):
                self.has_unseen = True
        return make_margin(role, blocks)

    def _switched_off(self, role: str) -> set[str]:
        """Return the names of the headers or footers for first and even pages that Word keeps but does not show."""
        document = self.parts["document"][0]
        is_shown = {
            "first": any(is_on(section, "titlePg") for section in document.iter("sectPr")),
            "even": any(is_on(settings, "evenAndOddHeaders") for settings in self.parts["settings"]),
        }
        shown = set()
        named = set()
        for reference in document.iter(f"{role}Reference"):
            named.add(self._target(reference))
            if is_shown.get(read_attribute(reference, name="type"), True):
                shown.add(self._target(reference))
        return {PurePosixPath(target).name for target in named - shown}

    def _target(self, element: Element) -> str:
        return self.targets.get((element.base, read_attribute(element, name="id")), "")

    def _notes(self) -> list[Block]:
        notes: dict[tuple[str, str], Element] = {}
        for root in self.parts["footnotes"] + self.parts["endnotes"]:
            notes |= {(note.tag, read_attribute(note, name="id")): note for note in root}
        blocks = []
        for key, label in list(self.notes.items()):
            if key in notes:
                blocks += make_note(label, self._blocks(notes[key]))
        return make_box("notes", blocks)

    def _blocks(self, parent: Element) -> list[Block]:
        blocks: list[Block] = []
        runs: list[Run] = []
        boxes: list[Block] = []
        for child in parent:
            if child.tag == "altChunk":
                # This is a file within the file, which saving in Word turns into paragraphs.
                raise damaged()
            if child.tag == "p":
                runs += self._runs(child, (), boxes)
                if self._runs_on(child, runs):
                    continue
                blocks += self._paragraph(child, runs) + boxes
            else:
                inner = self._table(child) if child.tag == "tbl" else self._blocks(child)
                if not inner:
                    continue
                blocks += make_paragraph(runs) + boxes + inner
            runs = []
            boxes = []
        return blocks + make_paragraph(runs) + boxes

    def _runs_on(self, paragraph: Element, runs: list[Run]) -> bool:
        """Return whether the end of a paragraph is deleted, or all of it is hidden. Then it gets no number."""
        end = paragraph.find("pPr")
        if end is None:
            return False
        if is_on(end, "rPr/del") or is_on(end, "rPr/moveFrom"):
            return True
        return not runs and bool(self.looks.of_run(end).get("hidden"))

    def _paragraph(self, paragraph: Element, runs: list[Run]) -> list[Block]:
        own = paragraph_properties(paragraph) | placing(paragraph)
        look = self.looks.of_paragraph(paragraph) | own
        list_id = look.get("list", "")
        depth, marker = self.numbering.count(list_id, look.get("depth", ""), read_attribute(paragraph, "pPr/pStyle"))
        if marker:
            level = self.numbering.levels[list_id][depth]
            # The indent of a list goes before that of the style, unless the style itself names the list.
            if "list" in own:
                look |= placing(level) | own
            else:
                look = placing(level) | look
        if marker == "-":
            marker = BULLET
        return make_paragraph(runs, marker, _indent(look, depth), heading_rank(look), look.get("align", ""))

    def _table(self, table: Element) -> list[Block]:
        rows: list[Row] = []
        for row in children(table, "tr"):
            cells = []
            skipped = read_attribute(row, "trPr/gridBefore")
            if int(skipped or 0):
                cells.append(Cell(across=span_of(skipped)))
            for cell in children(row, "tc"):
                across = span_of(read_attribute(cell, "tcPr/gridSpan"))
                is_covered = is_on(cell, "tcPr/vMerge") and read_attribute(cell, "tcPr/vMerge") != "restart"
                cells.append(Cell(tuple(self._blocks(cell)), across, 0 if is_covered else 1))
            rows.append(Row(tuple(cells), is_head=not rows and is_on(row, "trPr/tblHeader")))
        return make_table(rows)

    def _runs(self, parent: Element, marks: tuple[str, ...], boxes: list[Block]) -> list[Run]:
        """Return the words within an element of a paragraph, and add its text boxes to ``boxes``."""
        runs = []
        for child in parent:
            if child.tag == "r":
                runs += self._run(child, boxes)
            elif child.tag == "txbxContent":
                boxes += make_box("frame", self._blocks(child))
            elif child.tag in {"hyperlink", "fldSimple"}:
                words = self._runs(child, marks, boxes)
                address = self._target(child) or _address_in(read_attribute(child, name="instr"))
                runs += words + self._counted(address_after(words, address))
            elif child.tag in {"fldChar", "instrText"}:
                runs += self._follow_field(child)
            elif _is_picture(child):
                runs.append(PICTURE)
            elif text := self._text(child):
                runs += self._counted([Run(text, marks)])
                if self.fields:
                    self.fields[-1].result.append(runs[-1])
            elif not child.tag.endswith("Pr"):
                runs += self._runs(child, marks, boxes)
        return runs

    def _run(self, run: Element, boxes: list[Block]) -> list[Run]:
        look = self.looks.of_run(run)
        if look.get("double"):
            look["strike"] = "on"
        marks = tuple(mark for mark in MARKS if look.get(mark))
        runs = self._runs(run, marks, boxes)
        text = "".join(part.text for part in runs)
        if text.strip() and not text.strip().strip(FIGURES):
            return [Run(text.translate(shift_of(run)), marks)]
        return runs

    def _text(self, element: Element) -> str:
        if element.tag == "t":
            return element.text or ""
        if element.tag == "sym":
            signs = _WINGDINGS if read_attribute(element, name="font") == "Wingdings" else _SYMBOLS
            return signs.get(read_attribute(element, name="char").upper(), "\ufffd")
        if element.tag == "symEx":
            emoji = chr(int(read_attribute(element, name="char"), 16))
            return emoji if emoji.isprintable() else "\ufffd"
        if element.tag in {"footnoteReference", "endnoteReference"}:
            key = (element.tag.removesuffix("Reference"), read_attribute(element, name="id"))
            return self.notes.setdefault(key, f"[{len(self.notes) + 1}]")
        return _SIGNS.get(element.tag, "")

    def _follow_field(self, element: Element) -> list[Run]:
        """Return what a field shows besides its result: a tick box, the choice from a list, or a link's address."""
        bound = read_attribute(element, name="fldCharType")
        if bound == "begin":
            self.fields.append(_Field())
            return self._counted([Run(_form_value(element))])
        if self.fields and bound == "end":
            ended = self.fields.pop()
            return self._counted(address_after(ended.result, _address_in("".join(ended.code))))
        if self.fields:
            self.fields[-1].code.append(element.text or "")
        return []

    def _counted(self, runs: list[Run]) -> list[Run]:
        """Refuse too long a text. Notes and addresses add to what was counted on unpacking."""
        self.signs += sum(len(run.text) for run in runs)
        check_signs(self.signs, self.longest)
        return runs


def _form_value(beginning: Element) -> str:
    box = beginning.find("ffData/checkBox")
    if box is not None:
        state = "default" if box.find("checked") is None else "checked"
        return "☒" if is_on(box, state) else "☐"
    choices = dict(enumerate(beginning.iterfind("ffData/ddList/listEntry")))
    chosen = int(read_attribute(beginning, "ffData/ddList/result") or 0)
    return read_attribute(choices.get(chosen))


def _address_in(code: str) -> str:
    found = _LINK.match(code)
    return found[1] if found else ""


def _is_picture(element: Element) -> bool:
    if element.tag in {"drawing", "pict", "object"}:
        # A shape is looked into: it may hold words or pictures, or be just a line.
        return next(element.iter("txbxContent", "wsp", "rect", "line"), None) is None
    return element.tag in {"pic", "imagedata"}


def _indent(look: Look, depth: int) -> int:
    """Return the steps by which a paragraph or its marker is set in. A deeper level of a list is never flush."""
    try:
        start = float(look.get("left", 0)) + float(look.get("first line", 0))
    except ValueError:
        # Strict files may give lengths with units.
        return depth
    return max(round(start / STEP), depth)
