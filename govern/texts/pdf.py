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
from govern.texts.hyphens import Hyphens
from govern.texts.limits import NO_LIMIT, too_long
from govern.texts.markers import read_marker
from govern.texts.pdf_lines import Line, cut_footnotes, usual_size, with_raised_signs, write_pages

MOST_PAGES = 200
MOST_SECONDS = 10
MARGIN = 4
"""Lines at either end of a page that may be its header or footer."""
_CONTENTS = re.compile(r"(?:\. ?){6}\s*\d{1,3}$")


def read_pdf(content: bytes, longest: int = NO_LIMIT) -> Brought:
    """Return the text of a PDF. Refuse one that is damaged, only pictures, or has more than ``longest`` signs."""
    pages = read_lines(content, longest)
    if not any(pages):
        raise InputError(_("This PDF contains only images of pages. Use the file it was created from."))
    asides = [Aside(Why.PICTURE, str(number)) for number, lines in enumerate(pages, 1) if not lines]
    size = usual_size(pages)
    bodies = []
    footnotes = []
    for lines in _without_margins(pages, asides):
        body, notes = cut_footnotes(lines, size)
        bodies.append(with_raised_signs(body, notes))
        footnotes += [f"[{number}] {words}" for number, words in notes.items()]
    # Footnotes follow the text, as those of a Word file do.
    text = "\n\n".join([write_pages(bodies, size), *footnotes])
    hyphens = Hyphens(text)
    text = hyphens.mend(text)
    asides = [Aside(why, hyphens.mend(words)) for why, words in asides]
    return Brought(text, tuple(dict.fromkeys(asides + hyphens.asides)))


def _without_margins(pages: list[list[Line]], asides: list[Aside]) -> list[list[Line]]:
    """Return the pages without headers, footers and the table of contents, which are added to ``asides``."""
    margins = [_ends(lines, number) for number, lines in enumerate(pages, 1)]
    pages_with: Counter[str] = Counter()
    for margin in margins:
        pages_with.update(set(margin.values()))
    # A header or footer is a line at the edge that more than half of the pages have, and at least two.
    repeated = {line for line, count in pages_with.items() if count > max(1, len(pages) / 2)}
    bodies = []
    for lines, margin in zip(pages, margins, strict=True):
        body = []
        for index, line in enumerate(lines):
            if margin.get(index) in repeated:
                asides.append(Aside(Why.MARGIN, line.words))
            elif line.role == "TOCI" or _CONTENTS.search(line.words[-40:]):
                asides.append(Aside(Why.CONTENTS, line.words))
            else:
                body.append(line)
        bodies.append(body)
    return bodies


def _ends(lines: list[Line], number: int) -> dict[int, str]:
    """Return, by index, the lines of page ``number`` that could be its header or footer, with "#" for that number."""
    candidates = {}
    for index, line in enumerate(lines):
        words = line.words
        is_at_edge = index < MARGIN or index >= len(lines) - MARGIN
        if words.isdecimal() and index in {0, len(lines) - 1}:
            # The count of pages may begin after the title page.
            candidates[index] = "#"
        # A point or a sentence belongs to the text, even if every page has it. So does the mark of a footnote.
        elif is_at_edge and read_marker(words) is None and not words.endswith((".", ";", ":")):
            if not words.isdecimal() or words == str(number):
                candidates[index] = re.sub(rf"\b{number}\b", "#", words, count=1)
    return candidates


def read_lines(content: bytes, longest: int) -> list[list[Line]]:
    """Return the lines of each page."""
    pages = json.loads(run_child("pdf_child.py", content, [MOST_PAGES, longest], MOST_SECONDS))
    if pages == "pages":
        raise InputError(_("A PDF can have at most %(most)s pages. Split it into chapters.", most=MOST_PAGES))
    if pages == "signs":
        raise InputError(too_long(longest))
    return [[Line(**line) for line in lines] for lines in pages]


def run_child(script: str, content: bytes, arguments: list[int], seconds: int) -> bytes:
    """Return what a script makes of a PDF. It runs as another process, so that a file that hangs it can be stopped."""
    command = [sys.executable, "-P", str(Path(__file__).with_name(script)), *map(str, arguments)]
    try:
        done = subprocess.run(command, input=content, capture_output=True, timeout=seconds, check=True)  # noqa: S603 - our own file
    except subprocess.TimeoutExpired:
        advice = _(
            "Reading this PDF took more than %(most)s seconds. Try again, split it, or use the Word file.",
            most=seconds,
        )
        raise InputError(advice) from None
    except subprocess.SubprocessError:
        raise InputError(_("This PDF is damaged or needs a password. Save it again and try again.")) from None
    return done.stdout
