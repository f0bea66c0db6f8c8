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
from govern.kernel.zips import READABLE
from govern.tables.packing import unpack
from govern.tables.sheet import ZIP, is_open_document

MOST_FILES = 1000
_ENCRYPTED = 0x1
"""The flag of a file with a password."""


class Part(NamedTuple):
    """A file among several: its statements, or why it cannot be trusted."""

    name: str
    file: BankFile | None
    faults: tuple[str, ...] = ()

    @property
    def last_day(self) -> date:
        """Return the newest day that its statements speak of."""
        statements = self.file.statements if self.file else ()
        return max((statement.last_day for statement in statements if statement.last_day), default=date.min)


def read_archive(content: bytes, read: Callable[[bytes], BankFile]) -> list[Part]:
    """Return the files in a ZIP, oldest first. Raise InputError when it is broken, or holds none.

    What else banks put beside them, the same statement as a PDF, is left out.
    """
    found = [_read(name, part, read) for name, part in unpacked(content)]
    if not found:
        raise InputError(_("There is no bank file in the ZIP file."))
    return sorted(found, key=lambda part: part.last_day)


def pack(files: Sequence[tuple[str, bytes]]) -> bytes:
    """Return one ZIP of several files. Those that are ZIPs themselves are unpacked into it."""
    out = io.BytesIO()
    uses_of_name = Counter[str]()
    with ZipFile(out, "w", ZIP_DEFLATED) as archive:
        for name, content in files:
            parts = [(name, content)]
            if is_archive(content):
                parts = [(f"{name}/{path}", part) for path, part in unpacked(content)]
            for path, part in parts:
                uses_of_name[path] += 1
                unique_path = path
                if uses_of_name[path] > 1:
                    unique_path = f"{uses_of_name[path]}-{path}"
                # A bare ZipInfo has no time, so the same files make the same ZIP whenever they come.
                archive.writestr(ZipInfo(unique_path), part, ZIP_DEFLATED)
            _check_size(archive.infolist())
    return out.getvalue()


def unpacked(content: bytes) -> list[tuple[str, bytes]]:
    """Return the bank files in a ZIP with their names. Raise InputError when it is broken or too large."""
    try:
        with ZipFile(io.BytesIO(content)) as archive:
            files = [(part.filename, unpack(archive, part)) for part in _parts(archive)]
            # An Excel file is a ZIP too, and grows once more when it is read.
            nested_size = 0
            for _name, file in files:
                nested_size += sum(part.file_size for part in _inside(file))
            _check_size(archive.infolist(), nested_size)
            return files
    except BadZipFile, zlib.error, EOFError, NotImplementedError, OSError:
        raise InputError(_("The ZIP file is damaged. Download it again, or unzip it and import its files.")) from None


def is_archive(content: bytes) -> bool:
    """Return whether a file is a ZIP of files. An Excel or ODS file is a ZIP too, but does not count."""
    if not content.startswith(ZIP) or is_open_document(content):
        return False
    return not any(part.filename == "xl/workbook.xml" for part in _inside(content))


def _inside(content: bytes) -> list[ZipInfo]:
    """Return the parts of a ZIP or an Excel file; any other file has none."""
    try:
        with ZipFile(io.BytesIO(content)) as archive:
            return archive.infolist()
    except BadZipFile, OSError:
        return []


def _check_size(parts: Sequence[ZipInfo], more: int = 0) -> None:
    """Refuse too many or too large files. ``more`` is the unpacked size of the Excel files among them."""
    if len(parts) > MOST_FILES or sum(part.file_size for part in parts) + more > LARGEST:
        raise InputError(
            _(
                "The ZIP file contains more than %(most_files)s files or 32 MB. Unzip it and import fewer"
                " files at a time.",
                most_files=MOST_FILES,
            )
        )


def _parts(archive: ZipFile) -> list[ZipInfo]:
    """Return the bank files in an archive by name. Refuse too many or too large ones before any is unpacked."""
    parts = archive.infolist()
    _check_size(parts)
    if any(part.flag_bits & _ENCRYPTED for part in parts):
        raise InputError(_("The ZIP file is password-protected. Unzip it and import its files."))
    bank_files = []
    for part in parts:
        is_hidden = part.filename.startswith(("__MACOSX/", "."))
        # Banks put the same statement as a PDF beside it.
        is_pdf = part.filename.lower().endswith(".pdf")
        if not (part.is_dir() or is_hidden or is_pdf):
            bank_files.append(part)
    if any(part.compress_type not in READABLE for part in bank_files):
        raise InputError(
            _("The ZIP file is compressed in a way that Govern cannot read. Unzip it and import its files.")
        )
    return sorted(bank_files, key=lambda part: part.filename)


def _read(name: str, content: bytes, read: Callable[[bytes], BankFile]) -> Part:
    try:
        return Part(name, read(content))
    except UnclearTableError as error:
        return Part(name, None, (*error.faults, _("Import it on its own to say what its columns contain.")))
    except InputError as error:
        return Part(name, None, tuple(error.faults))
