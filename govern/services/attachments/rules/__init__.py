"""What is taken as a paper, and what decides who reads it. Pure."""

from collections.abc import Callable
from dataclasses import dataclass
from io import BytesIO
from typing import Any

from govern.kernel.actor import Actor
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import MEGABYTE
from govern.services.files.rules import PDF, Checked, check_upload

LARGEST = 25 * MEGABYTE
"""Bytes of one paper."""
MOST_AT_ONCE = 50 * MEGABYTE
"""Bytes of all files that one form may send."""
LONGEST_TITLE = 200
SEARCHED = ("agenda_item", "motion", "body")
"""The places whose papers the search finds."""
PACK = "papers.pack"
"""The kind of exports that join the papers of a meeting."""


@dataclass(frozen=True, slots=True)
class Holder:
    """How an area lets papers hang on its things; all but ``find`` take what that found.

    ``find``: the thing by its key, or NotFoundError; ``lock``: the same, kept from others until we are done. ``fixed``:
    why its papers do not change any more, "" while they may. ``name`` and ``href``: its title, and its page.
    ``readers``: who reads them, as a circle of the macro ``ui.read_by``; "" where the page says nothing.
    """

    find: Callable[[int], Any]
    lock: Callable[[int], Any]
    reads: Callable[[Actor, Any], bool]
    adds: Callable[[Actor, Any], bool]
    fixed: Callable[[Any], str]
    name: Callable[[Any], str]
    href: Callable[[Any], str]
    readers: Callable[[Any], str] = lambda _thing: ""


@dataclass(frozen=True, slots=True)
class Place:
    """What papers hang on: ``kind`` and ``key`` name it, ``thing`` is what its area found.

    ``paper``: the one of its papers that an address names.
    """

    kind: str
    key: int
    thing: Any
    holder: Holder
    paper: Any = None

    @property
    def id(self) -> str:
        return f"{self.kind}-{self.key}"

    @property
    def name(self) -> str:
        return self.holder.name(self.thing)

    @property
    def href(self) -> str:
        return self.holder.href(self.thing)

    @property
    def fixed(self) -> str:
        """Why its papers do not change any more, or ""."""
        return self.holder.fixed(self.thing)


def may_read(actor: Actor, place: Place) -> bool:
    """Everybody may read the papers of what they may read (of an item with a vote only those not recused from it)."""
    return place.holder.reads(actor, place.thing)


def may_add(actor: Actor, place: Place) -> bool:
    """Whoever prepares an item, a motion or a task may add, replace and take away its papers."""
    return may_read(actor, place) and place.holder.adds(actor, place.thing)


def check_changing(place: Place) -> None:
    """RuleBrokenError once the papers of the place are fixed."""
    if place.fixed:
        raise RuleBrokenError(place.fixed)


def check_paper(name: str, content: bytes) -> Checked:
    """What may be kept as a paper; InputError saying what is wrong with the file and what to do."""
    checked = check_upload(name, content, largest=LARGEST)
    if checked.media_type == PDF:
        _check_pdf(name, content)
    return checked


def _check_pdf(name: str, content: bytes) -> None:
    from pypdf import PdfReader  # noqa: PLC0415 - for uploads alone
    from pypdf.errors import PyPdfError  # noqa: PLC0415

    try:
        reader = PdfReader(BytesIO(content))
        open_to_all = not reader.is_encrypted or bool(reader.decrypt(""))
        pages = len(reader.pages) if open_to_all else 0
    except (PyPdfError, ValueError, KeyError, TypeError, AttributeError, RecursionError, NotImplementedError):
        raise InputError(
            _("%(name)s is damaged: it cannot be opened as a PDF. Save or scan it again.", name=name)
        ) from None
    if not open_to_all:
        raise InputError(_("%(name)s needs a password. Save it as a PDF without a password and add that.", name=name))
    if not pages:
        raise InputError(_("%(name)s has no pages.", name=name))


def title_of(file_name: str) -> str:
    """The title of a paper that was given none: the name of its file without the ending."""
    return (file_name.rpartition(".")[0] or file_name).replace("_", " ")[:LONGEST_TITLE]
