"""Make a paper look in the pack as it looks alone. A program of its own, started by ``renderer``.

PDFium, which shows PDF files in Chrome, draws each page alone and as it would be merged. A page goes in as a picture
where the two differ, and where something may lie hidden in it: under a stamp, a box or a field, or in a layer that is
switched off. What PDFium would not draw either is refused.
"""

import pickle
import resource
import signal
import sys
from contextlib import suppress
from io import BytesIO
from typing import Any

from PIL import Image, ImageChops, ImageOps
from pypdf import PageObject, PdfReader, PdfWriter
from pypdf.errors import PyPdfError
from pypdf.generic import BooleanObject
from pypdfium2 import PdfDocument, PdfPage
from pypdfium2.raw import FPDF_PAGEOBJ_IMAGE

from govern.kernel.writing import MEGABYTE
from govern.services.viewer.rules.merging import draw, links_of, notes_of, open_pdf
from govern.services.viewer.rules.renderer import Joined

MEMORY = 512 * MEGABYTE
PICTURE_SIDE = 2340
"""Pixels of the longer side of a page that goes in as a picture: A4 at 200 dots an inch."""

COMPARED_SIDE = 842
"""The same for pages that are only compared: A4 at 72 dots an inch."""
MOST_PIXELS = 80_000_000
"""Of a picture in a page; PDFium leaves out without a word what it has no memory for."""
SAME = 64
"""By how much, of 255, a pixel may differ: edges are smoothed differently."""
NOT_SHOWN = 2 | 32
"""Flags of an annotation: Hidden, NoView."""
DRAWN_UNAIDED = {"/Circle", "/Highlight", "/Ink", "/Square", "/Squiggly", "/StrikeOut", "/Text", "/Underline"}
"""Annotations that PDFium draws where the file does not say how they look."""


class NotDrawableError(Exception):
    """Readers see something in this paper that the renderer would leave out."""


def prepare(content: bytes) -> Joined:
    """Return a PDF, PNG or JPEG ready to be joined. Any error means that it cannot be."""
    if not content.startswith(b"%PDF"):
        picture = _read_picture(content)
        return Joined(_as_pdf(picture), [picture.width > picture.height], {})
    reader = open_pdf(content)
    if "/Collection" in reader.root_object or reader.root_object.get("/NeedsRendering") == BooleanObject(value=True):
        raise NotDrawableError  # a form or a portfolio that Acrobat alone shows; the pages only say so
    wide = []
    pictures = {}
    with PdfDocument(content) as alone:
        alone.init_forms()
        trial, failed = _merged(reader, alone)
        with PdfDocument(trial) as merged:
            for number, page in enumerate(reader.pages):
                original = alone[number]
                copy = merged[number]
                wide.append(original.get_width() > original.get_height())
                # Merging would lay bare what a stamp covers or a layer hides. A picture has only what is seen.
                needs_picture = (
                    number in failed or _has_layers_off(reader) or _marks_of(page) or not _look_alike(original, copy)
                )
                if needs_picture:
                    _check_drawable(page, original)
                    pictures[number] = _as_pdf(_render(original, PICTURE_SIDE))
                original.close()
                copy.close()
    return Joined(content, wide, pictures)


def _merged(reader: PdfReader, alone: PdfDocument) -> tuple[bytes, set[int]]:
    """Try the joining: draw each page onto an empty one of its size. Return that PDF, and the pages that failed."""
    writer = PdfWriter()
    failed = set()
    for page, number in zip(reader.pages, range(len(alone)), strict=True):  # both readers must count alike
        onto = writer.add_blank_page(*alone.get_page_size(number))
        links_of(page, onto.mediabox)  # a damaged link raises here, and not later in the worker
        try:
            draw(writer, onto, page, onto.mediabox)
        except PyPdfError, ValueError, KeyError, TypeError, AttributeError, NotImplementedError, ZeroDivisionError:
            failed.add(number)
    out = BytesIO()
    writer.write(out)
    return out.getvalue(), failed


def _has_layers_off(reader: PdfReader) -> bool:
    """Tell whether some layer is off when the file is opened, or off on the screen. In the pack all would be on."""
    root: Any = reader.root_object
    if "/OCProperties" not in root:
        return False
    defaults = root["/OCProperties"]["/D"]
    return any(name in defaults and defaults[name] not in ([], "/ON") for name in ("/OFF", "/AS", "/BaseState"))


def _marks_of(page: PageObject) -> list[Any]:
    """Return the annotations that a reader sees on the page."""
    marks = []
    for note in notes_of(page):
        if "/F" in note and note["/F"] & NOT_SHOWN:
            continue
        # Links and pop-ups show nothing unless they have an appearance (/AP) of their own.
        if "/AP" in note or note["/Subtype"] not in {"/Link", "/Popup"}:
            marks.append(note)
    return marks


def _check_drawable(page: PageObject, rendered: PdfPage) -> None:
    """Raise NotDrawableError if a picture of the page would silently lack an annotation or an image."""
    drawable = set(DRAWN_UNAIDED)
    if rendered.formenv:
        drawable.add("/Widget")
    for note in _marks_of(page):
        if "/AP" not in note and note["/Subtype"] not in drawable:
            raise NotDrawableError
    sizes = [image.get_px_size() for image in rendered.get_objects([FPDF_PAGEOBJ_IMAGE])]
    if sum(width * height for width, height in sizes) > MOST_PIXELS:
        raise NotDrawableError


def _look_alike(page: PdfPage, other: PdfPage) -> bool:
    """Tell whether two pages have the same size, and no pixel that differs by ``SAME`` or more in any colour."""
    first = _render(page, COMPARED_SIDE)
    second = _render(other, COMPARED_SIDE)
    if first.size != second.size:
        return False
    for colour in ImageChops.difference(first, second).split():
        if any(colour.histogram()[SAME:]):
            return False
    return True


def _render(page: PdfPage, side: int) -> Image.Image:
    picture: Image.Image = page.render(scale=side / max(page.get_size())).to_pil()
    return picture


def _read_picture(content: bytes) -> Image.Image:
    """Return a photo or scan upright as the camera meant it, on white, and no larger than a page can show."""
    picture: Image.Image = Image.open(BytesIO(content), formats=["PNG", "JPEG"])
    picture.draft("RGB", (PICTURE_SIDE, PICTURE_SIDE))
    if picture.mode == "I;16":  # converting would cut all greys off to white
        picture = picture.point(lambda grey: grey / 256)
    if picture.mode not in {"RGB", "RGBA", "L"} or "transparency" in picture.info:
        picture = picture.convert("RGBA")
    picture.thumbnail((PICTURE_SIDE, PICTURE_SIDE))
    picture = ImageOps.exif_transpose(picture).convert("RGBA")
    return Image.alpha_composite(Image.new("RGBA", picture.size, "white"), picture)


def _as_pdf(picture: Image.Image) -> bytes:
    out = BytesIO()
    picture.convert("RGB").save(out, "PDF", resolution=96, quality=85)
    return out.getvalue()


def main() -> None:
    """Answer each (paper, seconds) on standard input; a paper that takes longer ends the program."""
    with suppress(ValueError):  # macOS knows no such limit
        resource.setrlimit(resource.RLIMIT_AS, (MEMORY, MEMORY))
    while True:
        content, seconds = pickle.load(sys.stdin.buffer)  # noqa: S301 - from the process that started this one
        signal.alarm(seconds)
        answer: Joined | str
        try:
            answer = prepare(content)
        except Exception as error:  # its kind alone: its words may be the paper's
            answer = type(error).__name__
        pickle.dump(answer, sys.stdout.buffer)
        sys.stdout.buffer.flush()
        signal.alarm(0)


if __name__ == "__main__":
    main()
