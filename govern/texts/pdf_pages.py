"""The pages of a PDF as pictures, in which nothing can run or be fetched."""

from base64 import b64decode
from collections.abc import Iterable

from govern.texts.pdf import MOST_SECONDS, run_child

PAGES_A_SECOND = 4
"""Many pages are given more time, at this rate."""


def draw_pages(content: bytes, numbers: Iterable[int]) -> list[bytes]:
    """Return a JPEG of each of these pages, from 1. InputError if the file is damaged, too slow, or lacks one."""
    wanted = list(numbers)
    if not wanted:
        return []
    seconds = MOST_SECONDS + len(wanted) // PAGES_A_SECOND
    drawn = run_child("pdf_pages_child.py", content, wanted, seconds)
    return [b64decode(line) for line in drawn.splitlines()]
