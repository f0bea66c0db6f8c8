"""The text of a PDF, without the lines that stand at the top or foot of its pages."""

import json
import subprocess
import sys
from collections.abc import Iterable
from pathlib import Path

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.texts._findings import Unseen
from govern.texts.asides import Aside, Brought, Why
from govern.texts.hyphens import Hyphens
from govern.texts.limits import NO_LIMIT, too_long
from govern.texts.pdf_lines import (
    Line,
    cut_footnotes,
    in_reading_order,
    usual_size,
    with_note_marks,
    with_raised_signs,
    write_pages,
)
from govern.texts.pdf_margins import without_margins

MOST_PAGES = 200
MOST_SECONDS = 10


def read_pdf(content: bytes, longest: int = NO_LIMIT) -> Brought:
    """Return the text of a PDF. Refuse one that is damaged, only pictures, or has more than ``longest`` signs."""
    pages = read_lines(content, longest)
    if not any(pages):
        raise InputError(_("This PDF contains only images of pages. Use the file it was created from."))
    asides = [Aside(Why.PICTURE, str(number)) for number, lines in enumerate(pages, 1) if not lines]
    size = usual_size(pages)
    bodies = []
    footnotes = []
    pages, margins = without_margins([in_reading_order(lines) for lines in pages])
    asides += margins
    for lines in pages:
        body, notes = cut_footnotes(lines, size)
        bodies.append([with_note_marks(line, notes) for line in with_raised_signs(body, notes)])
        footnotes += [f"[{number}] {words}" for number, words in notes.items()]
    # Footnotes follow the text, as those of a Word file do.
    text = "\n\n".join([write_pages(bodies, size), *footnotes])
    hyphens = Hyphens(text)
    text = hyphens.mend(text)
    asides = [Aside(why, hyphens.mend(words)) for why, words in asides]
    return Brought(text, tuple(dict.fromkeys(asides + hyphens.asides)))


def read_lines(content: bytes, longest: int, without: Iterable[Unseen] = ()) -> list[list[Line]]:
    """Return the lines of each page, ``without`` the words that the check of the file has found covered."""
    spans = [number for found in without if found.span for number in (found.page, *found.span)]
    pages = json.loads(run_child("pdf_child.py", content, [MOST_PAGES, longest, *spans], MOST_SECONDS))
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
    except subprocess.SubprocessError, OSError:  # the second for more arguments than the system takes
        raise InputError(
            _("This PDF is damaged or password-protected. Save a new copy without a password and try again.")
        ) from None
    return done.stdout
