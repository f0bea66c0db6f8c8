"""Print the words of the PDF on standard input that its pages do not show, as JSON.

"covered" has the page, start, end and text of each run of words, and "deleted" the words of earlier revisions alone.
Each page is drawn, and a word counts as shown if it leaves a trace there. That tells a black bar from a shaded table,
whichever way a program draws them. It runs as a process of its own, like ``pdf_child``, and counts signs as that does.
"""

import ctypes
import json
import re
import resource
import sys
from collections.abc import Iterator
from contextlib import suppress
from itertools import groupby
from typing import Any, NamedTuple

from PIL import Image, ImageChops
from pypdfium2 import PdfDocument, PdfiumError, PdfPage, raw

MOST_BYTES = 1 << 30
LONGER_SIDE = 1100
"""Pixels of a drawn page."""
SAME = 8
"""By how much, of 255, the pixels of a blank spot may differ."""
DARK = 70
"""The lightest pixel of a black bar, also in a scan."""
FEWEST_FAINT_WORDS = 4
"""Fewer in a row that are only white or invisible are a placeholder, such as the anchor for a signature."""
THIN = 3
OPAQUE = 255
MOST_COVERS = 500
"""A page with more filled shapes is a map or a chart. Only its last ones can have been put there to cover words."""
COVERING_NOTES = {raw.FPDF_ANNOT_SQUARE, raw.FPDF_ANNOT_CIRCLE, raw.FPDF_ANNOT_POLYGON, raw.FPDF_ANNOT_FREETEXT}
_WORD = re.compile(r"[^\W_]+")
_MEANING = re.compile(r"\d|\w{3}|\b\w\w\b")
"""Less tells nothing: it is the label of a drawing, or the edge of a word under an icon."""
MARGIN = 0.1
"""The share of a page, at each edge, in which printers leave notes in white."""
Box = tuple[float, float, float, float]
"""Left, bottom, right and top, in the units of the page."""


class Word(NamedTuple):
    start: int
    end: int
    box: Box
    source: int
    """The address of the object that draws it."""


class Shape(NamedTuple):
    """Something that is drawn on a page. What has a higher ``order`` is drawn later."""

    order: int
    box: Box


class Page:
    """One page with what is drawn on it."""

    def __init__(self, page: PdfPage) -> None:
        self.page = page
        self.text_page = page.get_textpage()
        self.text: str = self.text_page.get_text_range()
        self.order_of_text: dict[int, int] = {}
        self.objects: dict[int, Any] = {}
        self.covers: list[Shape] = []
        self.pictures: list[Shape] = []
        self.redactions: list[Box] = []

    def find_unseen(self) -> Iterator[tuple[int, int]]:
        """Yield the start and end of each run of words that cannot be seen."""
        if not self.text.strip():
            return
        self._read_shapes()
        self._read_notes()
        words = list(self._list_words())
        self.drawn = self._draw()
        covered = self._find_overdrawn(words)
        dark = set()
        faint = set()
        is_scan = self._is_scan()
        for word in words:
            if any(_holds_middle(box, word.box) for box in self.redactions):
                covered.add(word)
            elif (lightest := self._blank_colour(word)) is not None:
                # A scanner often puts the words that it has recognised beside their place, or reads them into specks.
                if lightest <= DARK:
                    dark.add(word)
                elif not is_scan and self._is_under(self.pictures, word):
                    covered.add(word)
                elif not is_scan and self._is_faint(word, lightest):
                    faint.add(word)
        covered |= dark
        for run in _runs(words, covered | faint):
            start = run[0].start
            end = run[-1].end
            is_hidden = not covered.isdisjoint(run) or len(run) >= FEWEST_FAINT_WORDS
            is_black_bar = len(run) > 1 and not dark.isdisjoint(run)
            if is_black_bar or (is_hidden and self._has_meaning(start, end)):
                yield start, end

    def _has_meaning(self, start: int, end: int) -> bool:
        # The sign after the run says whether its last word is whole.
        found = _MEANING.search(self.text, start, end + 1)
        return found is not None and found.end() <= end

    def _list_words(self) -> Iterator[Word]:
        bars = [shape.box for shape in self.covers] + self.redactions
        for found in _WORD.finditer(self.text):
            word = self._read_word(*found.span())
            if word is None:
                continue
            if self._may_be_half_covered(word, bars):
                letters = (self._read_word(place, place + 1) for place in range(*found.span()))
                yield from filter(None, letters)
            else:
                yield word

    def _may_be_half_covered(self, word: Word, bars: list[Box]) -> bool:
        # A bar often leaves the first letter of a name.
        if any(_ends_within(bar, word.box) for bar in bars):
            return True
        # A figure that was typed over another one reads as one word with it.
        last = self._read_word(word.end - 1, word.end)
        return last is not None and last.source != word.source and self._is_under(self.covers, word)

    def _read_word(self, start: int, end: int) -> Word | None:
        first = raw.FPDFText_GetCharIndexFromTextIndex(self.text_page, start)
        last = raw.FPDFText_GetCharIndexFromTextIndex(self.text_page, end - 1)
        if min(first, last) < 0:
            return None
        lefts, bottoms, rights, tops = zip(*map(self.text_page.get_charbox, {first, last}), strict=True)
        box = (min(lefts), min(bottoms), max(rights), max(tops))
        return Word(start, end, box, _address(raw.FPDFText_GetTextObject(self.text_page, first)))

    def _read_shapes(self) -> None:
        for order, (thing, box) in enumerate(_list_objects(self.page)):
            if thing.type == raw.FPDF_PAGEOBJ_TEXT:
                self.order_of_text[_address(thing.raw)] = order
                self.objects[_address(thing.raw)] = thing
            elif thing.type == raw.FPDF_PAGEOBJ_IMAGE:
                self.pictures.append(Shape(order, box))
            elif thing.type == raw.FPDF_PAGEOBJ_PATH and _is_filled(thing):
                self.covers.append(Shape(order, box))
        self.covers = self.covers[-MOST_COVERS:]

    def _read_notes(self) -> None:
        for index in range(raw.FPDFPage_GetAnnotCount(self.page)):
            note = raw.FPDFPage_GetAnnot(self.page, index)
            kind = raw.FPDFAnnot_GetSubtype(note)
            rect = raw.FS_RECTF()
            raw.FPDFAnnot_GetRect(note, rect)
            box = _box_around([(rect.left, rect.bottom), (rect.right, rect.top)])
            if kind == raw.FPDF_ANNOT_WIDGET:
                # A signature or a field may stand on the printed name that it belongs to.
                raw.FPDFAnnot_SetFlags(note, raw.FPDF_ANNOT_FLAG_HIDDEN)
            elif kind == raw.FPDF_ANNOT_REDACT:
                self.redactions.append(box)
            elif kind == raw.FPDF_ANNOT_STAMP:
                self.pictures.append(Shape(sys.maxsize, box))
            elif kind in COVERING_NOTES:
                self.covers.append(Shape(sys.maxsize, box))
            raw.FPDFPage_CloseAnnot(note)

    def _is_scan(self) -> bool:
        width, height = self.page.get_size()
        pictured = sum((right - left) * (top - bottom) for _order, (left, bottom, right, top) in self.pictures)
        return bool(pictured > width * height / 2)

    def _draw(self) -> Image.Image:
        bitmap = self.page.render(scale=LONGER_SIDE / max(self.page.get_size()), rev_byteorder=True)
        self.to_pixel = bitmap.get_posconv(self.page).to_bitmap
        picture: Image.Image = bitmap.to_pil().convert("RGB")
        return picture

    def _find_overdrawn(self, words: list[Word]) -> set[Word]:
        """Return the words under a shape or in a layer that change nothing on the page, even under other words."""
        layered = {source for source, thing in self.objects.items() if _is_in_layer(thing)}
        suspects = [word for word in words if word.source in layered or self._is_under(self.covers, word)]
        suspects = [word for word in suspects if not self._is_invisible(word)]
        if not suspects:
            return set()
        for source in {word.source for word in suspects}:
            raw.FPDFPageObj_SetIsActive(self.objects[source], 0)
        change = ImageChops.difference(self.drawn, self._draw())
        remaining = self.page.get_textpage()
        overdrawn = set()
        for word in suspects:
            colours = self._colours(change, word)
            if colours and max(most for _least, most in colours) <= SAME:
                # Some programs draw a line twice, and a shade between.
                if self.text[word.start : word.end] not in remaining.get_text_bounded(*word.box):
                    overdrawn.add(word)
        return overdrawn

    def _is_invisible(self, word: Word) -> bool:
        thing = self.objects.get(word.source)
        return thing is None or raw.FPDFTextObj_GetTextRenderMode(thing) == raw.FPDF_TEXTRENDERMODE_INVISIBLE

    def _is_faint(self, word: Word, lightest: int) -> bool:
        """Return whether a word on a blank spot has its colour or none, and is not just cut off by its cell."""
        left, bottom, right, top = self.page.get_cropbox()
        across = MARGIN * (right - left)
        up = MARGIN * (top - bottom)
        if not _holds_middle((left + across, bottom + up, right - across, top - up), word.box):
            return False
        if self._is_invisible(word):
            return True
        *colour, alpha = _fill_of(self.objects[word.source])
        return alpha == 0 or abs(max(colour) - lightest) <= SAME

    def _is_under(self, shapes: list[Shape], word: Word) -> bool:
        order = self.order_of_text.get(word.source, 0)
        return any(shape.order > order and _holds_middle(shape.box, word.box) for shape in shapes)

    def _blank_colour(self, word: Word) -> int | None:
        """Return how light the spot of a word is, if nothing stands out there."""
        colours = self._colours(self.drawn, word)
        if not colours:
            return None
        lightest = max(most for _least, most in colours)
        spread = max(most - least for least, most in colours)
        is_blank = spread <= SAME or (lightest <= DARK and self._is_invisible(word))
        return lightest if is_blank else None

    def _colours(self, picture: Image.Image, word: Word) -> list[tuple[int, int]]:
        """Return the least and the most of each colour where a word stands; nothing for one outside the page."""
        left, bottom, right, top = word.box
        x1, y1, x2, y2 = map(int, _box_around([self.to_pixel(left, bottom), self.to_pixel(right, top)]))
        # One pixel more around a thin or tiny word, so that its strokes have something to stand out from.
        if min(x2 - x1, y2 - y1) <= THIN:
            x1, y1, x2, y2 = x1 - 1, y1 - 1, x2 + 1, y2 + 1
        if min(x1, y1) < 0 or x2 > picture.width or y2 > picture.height:
            return []
        colours: Any = picture.crop((x1, y1, x2, y2)).getextrema()
        return list(colours)


def _list_objects(page: PdfPage) -> Iterator[tuple[Any, Box]]:
    """Yield what a page draws, in its order, each with its place on the page."""
    matrices: list[Any] = []
    for thing in page.get_objects():
        del matrices[thing.level :]
        if thing.type == raw.FPDF_PAGEOBJ_FORM:
            matrices.append(thing.get_matrix())
            continue
        box = thing.get_bounds()
        for matrix in reversed(matrices):
            box = matrix.on_rect(*box)
        yield thing, box


def _is_filled(path: Any) -> bool:
    fill = ctypes.c_int()
    raw.FPDFPath_GetDrawMode(path, fill, ctypes.c_int())
    *_colour, alpha = _fill_of(path)
    return bool(fill.value) and alpha == OPAQUE


def _fill_of(thing: Any) -> list[int]:
    """Return red, green, blue and opacity."""
    parts = [ctypes.c_uint() for _part in range(4)]
    raw.FPDFPageObj_GetFillColor(thing, *parts)
    return [part.value for part in parts]


def _is_in_layer(thing: Any) -> bool:
    for index in range(raw.FPDFPageObj_CountMarks(thing)):
        name = (raw.FPDF_WCHAR * 4)()
        raw.FPDFPageObjMark_GetName(raw.FPDFPageObj_GetMark(thing, index), name, ctypes.sizeof(name), ctypes.c_ulong())
        if bytes(name).decode("utf-16-le", "replace").rstrip("\0") == "OC":
            return True
    return False


def _address(pointer: Any) -> int:
    return ctypes.cast(pointer, ctypes.c_void_p).value or 0


def _box_around(corners: list[tuple[float, float]]) -> Box:
    across, up = zip(*corners, strict=True)
    return min(across), min(up), max(across), max(up)


def _holds_middle(outer: Box, inner: Box) -> bool:
    across = (inner[0] + inner[2]) / 2
    up = (inner[1] + inner[3]) / 2
    return outer[0] <= across <= outer[2] and outer[1] <= up <= outer[3]


def _ends_within(bar: Box, word: Box) -> bool:
    """Return whether a shape, which is higher than a line is thick, begins or ends in the middle of a word."""
    left, bottom, right, top = word
    if not (bar[1] <= (3 * bottom + top) / 4 and (bottom + 3 * top) / 4 <= bar[3]):
        return False
    return left < bar[0] < right or left < bar[2] < right


def _runs(words: list[Word], chosen: set[Word]) -> Iterator[list[Word]]:
    for is_chosen, run in groupby(words, key=lambda word: word in chosen):
        if is_chosen:
            yield list(run)


def _find_deleted(document: PdfDocument, content: bytes) -> list[str]:
    """Return the words that an editor has deleted. It saves by adding to the end of the file, so they are still there.

    Signing and filling in a form add revisions too, but take no word away.
    """
    count = raw.FPDF_GetTrailerEnds(document, None, 0)
    ends = (ctypes.c_uint * count)()
    raw.FPDF_GetTrailerEnds(document, ends, count)
    earlier: list[str] = []
    for end in ends[:-1]:
        # The first part of a file that is arranged for the web ends like a revision, and is none.
        with suppress(PdfiumError), PdfDocument(content[:end]) as revision:
            earlier += _read_all_words(revision)
    if not earlier:
        return []
    present = set(_read_all_words(document))
    return [word for word in dict.fromkeys(earlier) if word not in present]


def _read_all_words(document: PdfDocument) -> list[str]:
    words = []
    for page in document:
        # A page that has only been turned would be read in another order.
        page.set_rotation(0)
        words += _WORD.findall(page.get_textpage().get_text_range())
        page.close()
    return words


def main() -> None:
    with suppress(ValueError, OSError):  # not every system limits memory
        resource.setrlimit(resource.RLIMIT_AS, (MOST_BYTES, MOST_BYTES))
    content = sys.stdin.buffer.read()
    covered = []
    with PdfDocument(content) as document:
        for number, pdf_page in enumerate(document, 1):
            page = Page(pdf_page)
            covered += [(number, start, end, page.text[start:end]) for start, end in page.find_unseen()]
            pdf_page.close()
        deleted = _find_deleted(document, content)
    json.dump({"covered": covered, "deleted": deleted}, sys.stdout)


if __name__ == "__main__":
    main()
