"""A ZIP of bank files, as banks hand out one for each day."""

import io
import zlib
from collections import Counter
from collections.abc import Callable, Sequence
from datetime import date
from typing import NamedTuple
from zipfile import ZIP_DEFLATED, BadZipFile, ZipFile, ZipInfo

from govern.bankfiles.model import BankFile, UnclearTableError
from govern.bankfiles.text import LARGEST
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.packing import unpack
from govern.tables.sheet import ZIP

MOST_FILES = 1000


class Part(NamedTuple):
    """A file among several: its statements, or why it cannot be trusted."""

    name: str
    file: BankFile | None
    faults: tuple[str, ...] = ()

    @property
    def last_day(self) -> date:
        """The newest day its statements speak of."""
        statements = self.file.statements if self.file else ()
        return max((one.last_day for one in statements if one.last_day), default=date.min)


def read_archive(content: bytes, read: Callable[[bytes], BankFile]) -> list[Part]:
    """The files in a ZIP, oldest first; InputError when it is broken, or holds none.

    What else banks put beside them, the same statement as a PDF, is left out.
    """
    found = [_read(name, part, read) for name, part in unpacked(content)]
    if not found:
        raise InputError(_("There is no bank file in the ZIP file."))
    return sorted(found, key=lambda part: part.last_day)


def pack(files: Sequence[tuple[str, bytes]]) -> bytes:
    """One ZIP of several files, those in ZIPs among them beside the others."""
    out, names = io.BytesIO(), Counter[str]()
    with ZipFile(out, "w", ZIP_DEFLATED) as archive:
        for name, content in files:
            inside = unpacked(content) if is_archive(content) else [("", content)]
            for path, part in inside:
                full = f"{name}/{path}" if path else name
                names[full] += 1
                # The same files make the same ZIP, whenever they come.
                archive.writestr(ZipInfo(f"{names[full]}-{full}" if names[full] > 1 else full), part, ZIP_DEFLATED)
            _check_size(archive.infolist())
    return out.getvalue()


def unpacked(content: bytes) -> list[tuple[str, bytes]]:
    """The bank files in a ZIP with their names; InputError when it is broken or too large."""
    try:
        with ZipFile(io.BytesIO(content)) as archive:
            found = [(part.filename, unpack(archive, part)) for part in _parts(archive)]
            _check_size(archive.infolist(), sum(inner.file_size for _name, part in found for inner in _inside(part)))
            return found
    except (BadZipFile, zlib.error, EOFError, NotImplementedError, OSError):
        raise InputError(_("The ZIP file is broken. Download it again, or unpack it and read its files.")) from None


def is_archive(content: bytes) -> bool:
    """Whether it is a ZIP of files, and no Excel file."""
    return content.startswith(ZIP) and not any(part.filename == "xl/workbook.xml" for part in _inside(content))


def _inside(content: bytes) -> list[ZipInfo]:
    """The parts of a ZIP or an Excel file; any other file has none."""
    try:
        with ZipFile(io.BytesIO(content)) as archive:
            return archive.infolist()
    except (BadZipFile, OSError):
        return []


def _check_size(parts: Sequence[ZipInfo], more: int = 0) -> None:
    """``more``: bytes of Excel files among them, which are packed once more."""
    if len(parts) > MOST_FILES or sum(part.file_size for part in parts) + more > LARGEST:
        raise InputError(
            _(
                "The ZIP file has more than %(most_files)s files or 32 MB. Unpack it and import fewer files at once.",
                most_files=MOST_FILES,
            )
        )


def _parts(archive: ZipFile) -> list[ZipInfo]:
    """The bank files in it by name; InputError before anything is unpacked when they are too many or too large."""
    parts = archive.infolist()
    _check_size(parts)
    if any(part.flag_bits & 1 for part in parts):
        raise InputError(_("The ZIP file has a password. Unpack it and read its files."))
    found = [part for part in parts if not part.is_dir() and not part.filename.startswith(("__MACOSX/", "."))]
    return sorted((p for p in found if not p.filename.lower().endswith(".pdf")), key=lambda part: part.filename)


def _read(name: str, content: bytes, read: Callable[[bytes], BankFile]) -> Part:
    try:
        return Part(name, read(content))
    except UnclearTableError as error:
        return Part(name, None, (*error.faults, _("Read it alone to say what its columns hold.")))
    except InputError as error:
        return Part(name, None, tuple(error.faults))
