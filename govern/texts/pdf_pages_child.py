"""Print the named pages of the PDF on standard input, each as a line with a JPEG in Base64.

It runs as a process of its own, so that a file that hangs or breaks the library costs nothing else.
"""

import io
import resource
import sys
from base64 import b64encode
from contextlib import suppress

from pypdfium2 import PdfDocument, PdfPage

MOST_BYTES = 1 << 30
SHORT_SIDE = 1240
"""Pixels: 150 to the inch on A4, whether it stands or lies."""
LONGEST_SIDE = 2480
QUALITY = 60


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
    picture = page.render(scale=scale).to_pil().convert("RGB")
    saved = io.BytesIO()
    picture.save(saved, "JPEG", quality=QUALITY, optimize=True)
    return saved.getvalue()


if __name__ == "__main__":
    main([int(number) for number in sys.argv[1:]])
