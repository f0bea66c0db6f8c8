"""The parts of an export, and their names in the ZIP."""

import re
import unicodedata
from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import PurePosixPath
from typing import Any

from govern.full_export.rules.access import Scope
from govern.kernel.messages import gettext as _

SECTIONS = {
    "lists": _("Lists"),
    "decisions": _("Decisions"),
    "minutes": _("Minutes"),
    "standards": _("Standards"),
    "books": _("Bookkeeping"),
    "invoices": _("Invoices"),
    "attachments": _("Attachments"),
    "cases": _("Complaints"),
    "move-in": _("Tables to import into another cluster"),
    "tables": _("Raw data tables"),
}
"""The folders of the ZIP, with their headings in the index."""
LONGEST_STEM = 200
"""In bytes. File systems take 255 for a whole name."""
LONGEST_PART = 60
_FORBIDDEN = re.compile(r'[\x00-\x1f\x7f<>:"/\\|?*\u202a-\u202e\u2066-\u2069]')
_WINDOWS_DEVICE = re.compile(r"(con|prn|aux|nul|com\d|lpt\d)(\.|$)", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Download:
    """What a view sends for these values of its address. It keeps the view's file name unless it has a ``stem``.

    ``is_optional``: the view may find none, and nothing is missing then (an open review has no certificate).
    """

    folder: str
    title: str
    endpoint: str
    values: Mapping[str, Any]
    stem: str = ""
    is_optional: bool = False


@dataclass(frozen=True, slots=True)
class Sheet:
    """A table. ``read_rows`` is called once for each file format, so that the rows need not be kept."""

    folder: str
    title: str
    stem: str
    head: Sequence[str]
    read_rows: Callable[[], Iterable[Sequence[Any]]]


@dataclass(frozen=True, slots=True)
class KeptFile:
    """A stored file that is read without a view."""

    folder: str
    title: str
    name: str
    read: Callable[[], bytes]


Part = Download | Sheet | KeptFile


def safe_name(name: str) -> str:
    """Return a name for one file or folder that Windows, macOS and Linux all unpack."""
    plain = _FORBIDDEN.sub("-", unicodedata.normalize("NFC", name))
    plain = plain.encode()[:LONGEST_STEM].decode(errors="ignore")
    plain = plain.strip(". ")
    if not plain or _WINDOWS_DEVICE.match(plain):
        return f"_{plain}"
    return plain


def short_name(name: str) -> str:
    """Return a safe name for a part of a deep path. Windows unpacks none that is longer than 260 characters in all."""
    return safe_name(name[:LONGEST_PART])


class Paths:
    """Gives each file a path of its own, also on systems that do not tell capitals from small letters."""

    def __init__(self) -> None:
        self._uses: Counter[str] = Counter()

    def take(self, folder: str, name: str) -> str:
        suffix = PurePosixPath(name).suffix
        stem = safe_name(name.removesuffix(suffix))
        path = f"{folder}/{stem}{suffix}"
        wanted = path.casefold()
        while path.casefold() in self._uses:
            self._uses[wanted] += 1
            path = f"{folder}/{stem} ({self._uses[wanted]}){suffix}"
        self._uses[path.casefold()] = 1
        return path


def title_of(scope: Scope) -> str:
    if scope.year is None:
        return _("Full export")
    return _("Finances for %(year)s", year=str(scope.year))
