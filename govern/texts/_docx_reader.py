"""The one reader of Word files: their layout, pictures and asides, with tracked changes accepted. Pure."""

import posixpath
import re
import unicodedata
from collections import defaultdict
from dataclasses import dataclass, field, replace
from itertools import groupby
from pathlib import PurePosixPath

from govern.texts._docx_drawings import DRAWINGS, describe, find_placing, is_equation, list_parts, mark_covers
from govern.texts._pictures import Album
from govern.texts._signs import LOWERED, RAISED, is_figure, read_signs
from govern.texts.asides import Aside, Why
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
from govern.texts.layout import BULLET, UNKNOWN, Block, Cell, Row, Run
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
from govern.texts.limits import NO_LIMIT
from govern.texts.reading import Reading

STEP = 360
"""Twentieths of a point in one step of indent."""
_PARTS = re.compile(
    r"word/(document|styles|numbering|footnotes|endnotes|comments|header|footer|settings|_rels)(?:\d*\.xml|/\w+\.xml\.rels)"
)
_SIGNS = {"tab": "\t", "ptab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-"}
_EQUATIONS = {"oMath", "oMathPara"}
_WRAPPERS = {"sdt", "sdtContent", "smartTag", "customXml", "ins", "moveTo", "conflictIns", "dir", "bdo"}
_WRAPPERS |= {"AlternateContent", "Choice"}
"""The elements whose words stand in the line like any others."""
_DRAWN_FIELD = re.compile(r"\s*(EQ|SYMBOL)\s", re.IGNORECASE)
"""Fields for which the file holds no result: Word draws them from their code."""
_CONTENTS_STYLE = re.compile(r"(toc|contents|index) \d")
_LINK = re.compile(r'\s*HYPERLINK\s+"?([^"\\\s][^"\s]*)')


def read_word(content: bytes, longest: int, album: Album | None = None) -> Reading:
    """Read a Word file. Without an ``album``, every picture is a placeholder."""
    try:
        return _Document(read_parts(content, longest, _PARTS), longest, album).read()
    except (*DAMAGE, OverflowError):
        raise damaged() from None


@dataclass
class _Field:
    """A field that has begun. Word shows only its result, which follows its code."""

    code: list[str] = field(default_factory=list)
    result: list[Run] = field(default_factory=list)


class _Document:
    def __init__(self, parts: dict[str, list[Element]], longest: int, album: Album | None) -> None:
        self.parts = defaultdict(list, parts)
        self.album = album
        self.asides: list[Aside] = []
        self.is_limited = longest != NO_LIMIT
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

    def read(self) -> Reading:
        roots = [root for of_kind in self.parts.values() for root in of_kind]
        if self.is_limited:
            check_paragraphs(sum(int(root.xpath("count(//p | //tc[not(p)])")) for root in roots))
        # The asides of the text come first, wherever it lies in the archive.
        for root in sorted(roots, key=lambda root: root not in self.parts["document"]):
            self.has_unseen |= remove_unseen(root, self.looks, self.asides)
            strip_copies(root)
            mark_covers(root)
        had_unseen = self.has_unseen
        body = self._blocks(self.parts["document"][0])
        blocks = [*self._margin("header"), *body, *self._notes(), *self._margin("footer")]
        layout = make_layout(blocks, has_unseen=self.has_unseen)
        pictures = self.album.pictures if self.album else ()
        return Reading(layout, pictures, tuple(self.asides), only_margins_unseen=self.has_unseen and not had_unseen)

    def _margin(self, role: str) -> list[Block]:
        switched_off = self._switched_off(role)
        blocks = []
        for root in self.parts[role]:
            if PurePosixPath(root.base).name not in switched_off:
                blocks += self._blocks(root)
                continue
            words = "".join(root.itertext("t")).strip()
            if any(map(str.isalpha, words)):
                self.has_unseen = True
                self.asides.append(Aside(Why.MARGIN, words))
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

    def _target(self, element: Element, link: str = "") -> str:
        """Return where a link of the element's part leads: the one that is named, or else the element's own."""
        return self.targets.get((element.base, link or read_attribute(element, name="id")), "")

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
                runs += self._runs(child, {}, boxes)
                if _end_is_deleted(child):
                    continue
                if self._is_hidden(child, runs):
                    # Word counts it all the same, and itself puts in such paragraphs for "Set Numbering Value".
                    self._paragraph(child, runs)
                    continue
                blocks += self._paragraph(child, runs) + boxes
            else:
                inner = self._other_block(child)
                if not inner:
                    continue
                blocks += make_paragraph(runs) + boxes + inner
            runs = []
            boxes = []
        return blocks + make_paragraph(runs) + boxes

    def _other_block(self, element: Element) -> list[Block]:
        if element.tag == "tbl":
            return self._table(element)
        # Words that stand in no paragraph belong to something that this reader does not know.
        if element.tag in _EQUATIONS or (element.text or "").strip():
            return make_paragraph([Run(UNKNOWN)] if _has_words(element) else [])
        if element.tag.endswith("Pr"):
            return []
        return self._blocks(element)

    def _is_hidden(self, paragraph: Element, runs: list[Run]) -> bool:
        """Return whether all of a paragraph is hidden, with its end and thereby its number."""
        end = paragraph.find("pPr")
        if end is None or runs:
            return False
        return bool(self.looks.of_run(end).get("hidden"))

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
        align = look.get("align", "")
        blocks = make_paragraph(runs, marker, _indent(look, depth), heading_rank(look), align, depth=depth)
        if _CONTENTS_STYLE.fullmatch(look.get("name", "")):
            return make_box("contents", blocks)
        return blocks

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

    def _runs(self, parent: Element, look: Look, boxes: list[Block]) -> list[Run]:
        """Return the words within an element of a paragraph, and add its text boxes to ``boxes``."""
        runs = []
        for child in parent:
            if child.tag == "r":
                runs += self._run(child, boxes)
            elif child.tag in {"hyperlink", "fldSimple"}:
                words = self._runs(child, look, boxes)
                runs += words + self._after_field(words, read_attribute(child, name="instr"), self._target(child))
            elif child.tag in {"fldChar", "instrText"}:
                runs += self._follow_field(child)
            elif child.tag in DRAWINGS and not is_equation(child):
                runs += self._drawing(child, boxes)
            elif child.tag.endswith("Pr"):
                continue
            elif text := self._text(child, look):
                runs += self._counted([Run(text, tuple(mark for mark in MARKS if look.get(mark)))])
                if self.fields:
                    self.fields[-1].result.append(runs[-1])
            else:
                runs += self._runs(child, look, boxes)
        return runs

    def _run(self, run: Element, boxes: list[Block]) -> list[Run]:
        look = self.looks.of_run(run)
        if look.get("double"):
            look["strike"] = "on"
        runs = self._runs(run, look, boxes)
        if is_figure("".join(part.text for part in runs)):
            shift = shift_of(run)
            return [replace(part, text=part.text.translate(shift)) for part in runs]
        return runs

    def _drawing(self, drawing: Element, boxes: list[Block]) -> list[Run]:
        """Return the pictures of a drawing, and add its text boxes to ``boxes``."""
        description = describe(drawing)
        runs = []
        for part in list_parts(drawing):
            if part.tag == "txbxContent":
                boxes += make_box("frame", self._blocks(part))
            else:
                runs.append(self._picture(part, description))
        if runs:
            self.asides.append(Aside(Why.PICTURE, description))
        return runs

    def _picture(self, part: Element, description: str) -> Run:
        placed = find_placing(part)
        if self.album is None or placed is None:
            return PICTURE
        name = posixpath.normpath(posixpath.join("/word", self._target(part, placed.name)))
        return self.album.add(placed._replace(name=name.lstrip("/")), description)

    def _text(self, element: Element, look: Look) -> str:
        """Return what an element shows by itself, or "" for one that may only hold others."""
        if element.tag == "t":
            return _in_its_fonts(element.text or "", look)
        if element.tag == "sym":
            sign = chr(int(read_attribute(element, name="char") or "FFFD", 16))
            return read_signs(sign, read_attribute(element, name="font")) if _is_sign(sign) else UNKNOWN
        if element.tag == "symEx":
            emoji = chr(int(read_attribute(element, name="char"), 16))
            return emoji if emoji.isprintable() else UNKNOWN
        if element.tag in {"footnoteReference", "endnoteReference"}:
            key = (element.tag.removesuffix("Reference"), read_attribute(element, name="id"))
            return self.notes.setdefault(key, f"[{len(self.notes) + 1}]")
        if element.tag in _SIGNS:
            return _SIGNS[element.tag]
        if element.tag in _WRAPPERS:
            return ""
        # Joining the words of anything else could make other words of them: the equation ½ would become 12.
        if element.tag in DRAWINGS or _has_words(element):
            return UNKNOWN
        return ""

    def _follow_field(self, element: Element) -> list[Run]:
        """Return what a field shows besides its result: a tick box, the choice from a list, or a link's address."""
        bound = read_attribute(element, name="fldCharType")
        if bound == "begin":
            self.fields.append(_Field())
            return self._counted([Run(_form_value(element))])
        if self.fields and bound == "end":
            ended = self.fields.pop()
            return self._after_field(ended.result, "".join(ended.code))
        if self.fields:
            self.fields[-1].code.append(element.text or "")
        return []

    def _after_field(self, result: list[Run], code: str, target: str = "") -> list[Run]:
        if not result and _DRAWN_FIELD.match(code):
            return self._counted([Run(UNKNOWN)])
        return self._counted(address_after(result, target or _address_in(code)))

    def _counted(self, runs: list[Run]) -> list[Run]:
        """Refuse too long a text. Notes and addresses add to what was counted on unpacking."""
        self.signs += sum(len(run.text) for run in runs)
        check_signs(self.signs, self.longest)
        return runs


def _end_is_deleted(paragraph: Element) -> bool:
    """Return whether a paragraph runs on into the next one. Then it gets no number."""
    return is_on(paragraph, "pPr/rPr/del") or is_on(paragraph, "pPr/rPr/moveFrom")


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


def _has_words(element: Element) -> bool:
    return any(text.strip() for text in element.itertext())


def _is_sign(character: str) -> bool:
    return unicodedata.category(character) not in {"Cc", "Cs"}


def _in_its_fonts(text: str, look: Look) -> str:
    font = look.get("font", "")
    other_font = look.get("other font", font)
    if font == other_font:
        return read_signs(text, font)
    stretches = groupby(text, key=str.isascii)
    return "".join(read_signs("".join(signs), font if is_ascii else other_font) for is_ascii, signs in stretches)


def shift_of(run: Element) -> dict[int, int]:
    """Return the table that raises or lowers the digits of a run, so that ten to the power of three is not 103."""
    align = read_attribute(run, "rPr/vertAlign")
    position = read_attribute(run, "rPr/position").strip("0")
    if align == "subscript" or position.startswith("-"):
        return LOWERED
    if align == "superscript" or position:
        return RAISED
    return {}


def _indent(look: Look, depth: int) -> int:
    """Return the steps by which a paragraph or its marker is set in. A deeper level of a list is never flush."""
    try:
        start = float(look.get("left", 0)) + float(look.get("first line", 0))
    except ValueError:
        # Strict files may give lengths with units.
        return depth
    return max(round(start / STEP), depth)
