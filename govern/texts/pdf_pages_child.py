"""Print the named pages of the PDF on standard input, each as a line with a JPEG in Base64.

It runs as a process of its own, so that a file that hangs or breaks the library costs nothing else.
"""

import io
import resource
import sys
from base64 import b64encode
from contextlib import suppress

from PIL import ImageDraw
from pypdfium2 import PdfDocument, PdfPage, raw

MOST_BYTES = 1 << 30
SHORT_SIDE = 1240
"""Pixels: 150 to the inch on A4, whether it stands or lies."""
LONGEST_SIDE = 2480
QUALITY = 60
PINNED = {raw.FPDF_ANNOT_TEXT, raw.FPDF_ANNOT_POPUP, raw.FPDF_ANNOT_CARET, raw.FPDF_ANNOT_FILEATTACHMENT}
"""Annotations that only show where a comment or a file is, which a picture cannot open."""


def main(numbers: list[int]) -> None:
    with suppress(ValueError, OSError):  # not every system limits memory
        resource.setrlimit(resource.RLIMIT_AS, (MOST_BYTES, MOST_BYTES))
    with PdfDocument(sys.stdin.buffer.read()) as document:
        # Without this, filled fields and visible signatures would be missing.
        document.init_forms()
        for number in numbers:
            page = document[number - 1]
            sys.stdout.buffer.write(b64encode(_draw(page)) + b"\n")
            page.close()


def _draw(page: PdfPage) -> bytes:
    short, long = sorted(page.get_size())
    # The library rounds up, which half a pixel less makes up for.
    scale = min((SHORT_SIDE - 0.5) / short, (LONGEST_SIDE - 0.5) / long)
    redactions = _prepare_notes(page)
    bitmap = page.render(scale=scale)
    picture = bitmap.to_pil().convert("RGB")
    to_pixel = bitmap.get_posconv(page).to_bitmap
    for rect in redactions:
        across, down = zip(to_pixel(rect.left, rect.top), to_pixel(rect.right, rect.bottom), strict=True)
        ImageDraw.Draw(picture).rectangle((min(across), min(down), max(across), max(down)), fill="black")
    saved = io.BytesIO()
    picture.save(saved, "JPEG", quality=QUALITY, optimize=True)
    return saved.getvalue()


def _prepare_notes(page: PdfPage) -> list[raw.FS_RECTF]:
    """Hide the pins of comments, and return the places that were marked for redaction and still show their words."""
    redactions = []
    for index in range(raw.FPDFPage_GetAnnotCount(page)):
        note = raw.FPDFPage_GetAnnot(page, index)
        kind = raw.FPDFAnnot_GetSubtype(note)
        if kind in PINNED:
            raw.FPDFAnnot_SetFlags(note, raw.FPDF_ANNOT_FLAG_HIDDEN)
        elif kind == raw.FPDF_ANNOT_REDACT:
            rect = raw.FS_RECTF()
            raw.FPDFAnnot_GetRect(note, rect)
            redactions.append(rect)
        raw.FPDFPage_CloseAnnot(note)
    return redactions


if __name__ == "__main__":
    main([int(number) for number in sys.argv[1:]])
