"""The text of a PDF, without the lines that stand at the top or foot of its pages."""

import json
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.texts.asides import Aside, Brought, Why
from govern.texts.markers import read_marker

MOST_PAGES = 200
MOST_SECONDS = 10
MARGIN = 4
"""Lines at either end of a page that may be its header or footer."""
_RAISED = re.compile(r"(?<=\d)\s?\r\n([oaºª])\r\n|(?<=\d)([oa])\r\n(?=[:.])")
"""The raised letter of "2º" comes as a line of its own."""


def read_pdf(content: bytes) -> Brought:
    """Return the text of a PDF; InputError for one that is damaged, too long, or only pictures."""
    pages = [
        [line.strip() for line in _RAISED.sub(r"\1\2", page).replace("\ufffe", "-").splitlines() if line.strip()]
        for page in _pages(content)
    ]
    if not any(pages):
        raise InputError(_("This PDF holds only pictures of pages. Use the file from which it was made."))
    ends = [_ends(lines, number) for number, lines in enumerate(pages, 1)]
    seen = Counter(shape for end in ends for shape in set(end.values()))
    kept: list[str] = []
    asides = [Aside(Why.PICTURE, str(number)) for number, lines in enumerate(pages, 1) if not lines]
    for lines, end in zip(pages, ends, strict=True):
        for at, line in enumerate(lines):
            if at in end and seen[end[at]] > max(1, len(pages) / 2):
                asides.append(Aside(Why.MARGIN, line))
            else:
                kept.append(line)
    return Brought("\n".join(kept), tuple(dict.fromkeys(asides)))


def _ends(lines: list[str], number: int) -> dict[int, str]:
    """The first and last lines of a page by their places, without its number."""
    return {
        at: re.sub(rf"\b{number}\b", "#", line, count=1)
        for at, line in enumerate(lines)
        if not MARGIN <= at < len(lines) - MARGIN and read_marker(line) is None and not line.endswith((".", ";", ":"))
    }


def _pages(content: bytes) -> list[str]:
    command = [sys.executable, "-P", str(Path(__file__).with_name("pdf_child.py")), str(MOST_PAGES)]
    try:
        done = subprocess.run(command, input=content, capture_output=True, timeout=MOST_SECONDS, check=True)  # noqa: S603 - our own file
    except subprocess.SubprocessError:
        raise InputError(_("This PDF is damaged or needs a password. Save it again and try again.")) from None
    pages: list[str] | None = json.loads(done.stdout)
    if pages is None:
        raise InputError(_("A PDF can have at most %(most)s pages. Split it into chapters.", most=MOST_PAGES))
    return pages
