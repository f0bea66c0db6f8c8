"""Accessible, archival PDF from an HTML page, made by a process beside this one.

``render`` makes one document, ``render_all`` many at once. The same HTML gives the same bytes. Where
WeasyPrint's libraries are missing PdfMissingError says so; every document also has a page that the browser can print.
``can_make_pdf`` tells beforehand.

Templates extend ``documents/paper.html`` and are rendered in the cluster's language, whoever reads them, so that the
same record gives the same document.
"""

import os
import subprocess
import sys
import time
from collections.abc import Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from dataclasses import asdict, dataclass
from functools import lru_cache
from multiprocessing import Pipe
from multiprocessing.connection import Connection
from queue import Empty, LifoQueue
from threading import Lock, Timer
from typing import Any

from flask import current_app
from flask_babel import force_locale

from govern.config import ROOT
from govern.kernel import pango
from govern.kernel.conventions import LETTER_PAPER
from govern.kernel.errors import GovernError, TemporaryError
from govern.kernel.local_country import chosen_country
from govern.web import pdf_child
from govern.web.assets import asset

STYLESHEET = ROOT / "static" / "css" / "document.css"
LONGEST_SECONDS = 60
IDLE_SECONDS = 20
TEST_PAGE_SECONDS = 30


class PdfMissingError(GovernError):
    """The libraries that make a PDF are not installed; the message says what to do."""


class PdfFailedError(TemporaryError):
    """A document could not be made; the message says why."""


@dataclass(frozen=True, slots=True)
class Attachment:
    """A file inside a PDF. ``relationship`` as PDF names it: Data, Source, Alternative, Supplement."""

    name: str
    content: bytes
    description: str = ""
    relationship: str = "Data"


@dataclass(frozen=True, slots=True)
class Document:
    """What becomes one PDF. ``xmp``: further RDF descriptions for the file's metadata.

    ``seconds``: how long it may take, more than usual for a long one made in the background.
    ``signable``: people may sign it, and Govern must then be able to tell what they added.
    """

    html: str
    attachments: Sequence[Attachment] = ()
    xmp: Sequence[str] = ()
    seconds: int | None = None
    signable: bool = False


class Printer:
    """A process that makes one PDF after the other, until ``close``; it ends with this one."""

    def __init__(self) -> None:
        self._started: tuple[subprocess.Popen[bytes], Connection] | None = None

    def close(self) -> None:
        """End the process; another document would start a new one."""
        started = self._started
        self._started = None
        if started is not None:
            process, line = started
            process.kill()
            process.wait()
            line.close()

    def render(self, document: Document) -> bytes:
        """The PDF; PdfMissingError without the libraries, PdfFailedError for a document that fails."""
        answer = self._ask(document)
        # The first byte says what follows: P a PDF, M that libraries are missing, E an error in words.
        kind = answer[:1]
        body = answer[1:]
        if kind == b"P":
            return body
        if kind == b"M":
            raise PdfMissingError(pango.installation_advice())
        raise PdfFailedError(body.decode(errors="replace"))

    def prints_test_page(self) -> bool:
        test_page = Document("<title>Test</title>Test", seconds=TEST_PAGE_SECONDS)
        return self._ask(test_page).startswith(b"P")

    def _ask(self, document: Document) -> bytes:
        try:
            line = self._line()
            line.send(asdict(document))
            seconds = LONGEST_SECONDS if document.seconds is None else document.seconds
            if line.poll(seconds):
                return line.recv_bytes()
            fault = f"it was not ready after {seconds} seconds"
        except OSError, EOFError:
            fault = "the process that makes PDF files ended"
        self.close()
        return b"E" + fault.encode()

    def _line(self) -> Connection:
        if self._started is None or self._started[0].poll() is not None:
            self.close()
            line, its_end = Pipe()
            with its_end:
                # -P: the folder of the program holds modules of ours whose names the standard library has too.
                command = [sys.executable, "-P", pdf_child.__file__, str(STYLESHEET), str(its_end.fileno())]
                quiet = subprocess.DEVNULL
                process = subprocess.Popen(  # noqa: S603 - a program of ours with a path of ours
                    command, stdin=quiet, stdout=quiet, stderr=quiet, pass_fds=[its_end.fileno()]
                )
            self._started = process, line
        return self._started[1]


class Printers:
    """As many printers as there are processors, shared by all threads of this process.

    Starting one costs ten times a document, so they wait for more; when nobody has asked for a while they end.
    """

    def __init__(self) -> None:
        self._count = os.process_cpu_count() or 1
        self._free: LifoQueue[Printer] = LifoQueue()  # the one that runs already is taken first
        for _nth in range(self._count):
            self._free.put(Printer())
        self._timer = Timer(IDLE_SECONDS, self.close)

    def render(self, document: Document) -> bytes:
        """The PDF; errors as in ``Printer.render``."""
        printer = self._free.get()
        try:
            return printer.render(document)
        finally:
            self._free.put(printer)
            self._timer.cancel()
            self._timer = Timer(IDLE_SECONDS, self.close)
            self._timer.daemon = True
            self._timer.start()

    def render_all(self, documents: Iterable[Document]) -> list[bytes]:
        """The PDFs in the order of ``documents``; some are printed while the next are made."""
        with ThreadPoolExecutor(self._count) as threads:
            asked = [threads.submit(self.render, document) for document in documents]
        return [one.result() for one in asked]

    def close(self) -> None:
        """End those that wait; the next document starts a new one."""
        idle = []
        with suppress(Empty):
            while True:
                idle.append(self._free.get_nowait())
        for printer in idle:
            printer.close()
            self._free.put(printer)


printers = Printers()
"""Those of this process, which end with it."""
render = printers.render
render_all = printers.render_all


KEPT_SECONDS = 60
"""So soon a font or a library that was installed meanwhile counts."""
FONT_SECONDS = 10


class PrinterCheck:
    """A test page takes a second, so a success is kept for good, and a failure for ``KEPT_SECONDS``."""

    def __init__(self) -> None:
        self._lock = Lock()
        self._has_passed = False
        self._next_try_at = time.monotonic()

    def passes(self) -> bool:
        with self._lock:
            if not self._has_passed and time.monotonic() >= self._next_try_at:
                with closing(Printer()) as printer:
                    self._has_passed = printer.prints_test_page()
                self._next_try_at = time.monotonic() + KEPT_SECONDS
            return self._has_passed


printer_check = PrinterCheck()


def can_make_pdf() -> bool:
    """Tell whether this machine makes PDF files, by making one: only WeasyPrint knows which libraries it needs."""
    return printer_check.passes()


def list_unprintable(texts: Iterable[str]) -> list[str]:
    """Those of ``texts`` with a letter that no installed font has; none where the fonts cannot be asked."""
    foreign = [text for text in dict.fromkeys(texts) if not text.isascii()]
    covered = _covered(int(time.monotonic()) // KEPT_SECONDS) if foreign else ()
    if not covered:
        return []
    letters = {letter for text in foreign for letter in text if letter.isprintable()}
    missing = {letter for letter in letters if not any(ord(letter) in each for each in covered)}
    return [text for text in foreign if not missing.isdisjoint(text)]


@lru_cache(maxsize=1)
def _covered(_period: int) -> frozenset[range]:
    """The code points of all fonts, as Fontconfig tells them to Pango too."""
    try:
        told = subprocess.run(
            ["fc-list", "--format", "%{charset} "],  # noqa: S607 - wherever the system has it
            capture_output=True,
            text=True,
            check=True,
            timeout=FONT_SECONDS,
        )
    except OSError, subprocess.SubprocessError:
        return frozenset()
    spans = (span.split("-") for span in set(told.stdout.split()))
    return frozenset(range(int(span[0], 16), int(span[-1], 16) + 1) for span in spans)


def render_document(template: str, *, language: str, **context: Any) -> str:
    return _render(template, language, stylesheet="", **context)


def render_print(template: str, *, language: str, notice: str = "", **context: Any) -> str:
    """The same document as a page with its style sheet; ``notice`` stands above it on the screen only."""
    return _render(template, language, stylesheet=asset("css/document.css"), notice=notice, **context)


def _render(template: str, language: str, **context: Any) -> str:
    on_letter = chosen_country() in LETTER_PAPER
    with force_locale(language):
        return current_app.jinja_env.get_template(template).render(language=language, on_letter=on_letter, **context)
