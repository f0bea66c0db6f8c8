"""Print the text of each page of the PDF on standard input, as JSON.

It runs as a process of its own, so that a file that hangs or breaks the library costs nothing else.
"""

import json
import resource
import sys
from contextlib import suppress

from pypdfium2 import PdfDocument

MOST_BYTES = 1 << 30


def main(most_pages: int) -> None:
    with suppress(ValueError, OSError):  # not every system limits memory
        resource.setrlimit(resource.RLIMIT_AS, (MOST_BYTES, MOST_BYTES))
    with PdfDocument(sys.stdin.buffer.read()) as document:
        pages = None if len(document) > most_pages else [page.get_textpage().get_text_range() for page in document]
    json.dump(pages, sys.stdout)


if __name__ == "__main__":
    main(int(sys.argv[1]))
