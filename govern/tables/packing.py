"""What is packed is measured before it is read: a few kilobytes can hold a million empty cells, or gigabytes."""

import io
import re
from collections.abc import Callable
from zipfile import ZipFile, ZipInfo

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _

MOST_TAGS = 6_000_000
"""Of a spreadsheet, without its empty cells: 50,000 rows of 20 columns."""
MOST_TAGS_AT_ONCE = 300_000
"""Of one row, one text or all the styles: openpyxl makes objects of these before it lets go of any."""
_NEVER_READ = ("xl/calcChain", "xl/pivotCache/")
_FORMULA = rb"<f(?:\s[^<>]*)?(?:/>|>[^<]*</f>)"
_EMPTY_CELL = rb"<c\s[^<>]*(?:/>|>(?:" + _FORMULA + rb")?(?:<v\s*/>|<v></v>)?</c>)"
"""A cell with a format alone, or with a formula that gives nothing."""
_EMPTY_ROW = rb"<row\s[^<>]*(?:/>|>(?>\s|" + _EMPTY_CELL + rb")*+</row>)"
_EMPTY = re.compile(re.sub(rb"(</?)(?=[a-z])", rb"\1(?:\\w+:)?", rb"(?>%b|%b)++" % (_EMPTY_ROW, _EMPTY_CELL)))
"""Any number of both; some programs write a prefix before every name.

The repeated groups are atomic: before Python 3.11.5 a possessive repeat keeps what its last, failed round has read.
"""
_UNPLACED = re.compile(rb"<(?:\w+:)?(?:c|row)(?![^<>]*\sr=)[\s/>]")
"""A cell or row that does not say where it stands: it follows the one before, so even empty ones count."""


def unpack(archive: ZipFile, part: ZipInfo) -> bytes:
    """A file of a ZIP, at no more cost than the size it states; ``ZipFile.read`` would unpack all and then cut."""
    with archive.open(part) as file:
        return file.read(part.file_size + 1)


def trim_workbook(content: bytes, largest: int, check_rows: Callable[[int], None]) -> io.BytesIO:
    """An XLSX file without its empty cells and rows; InputError when it is too large, ``largest`` bytes unpacked.

    ``check_rows`` is told how many rows are left in each sheet, long before they could be read.
    """
    too_large = InputError(_("The spreadsheet is too large when unpacked. Save it as CSV, or cut it in several files."))
    out, tags = io.BytesIO(), 0
    with ZipFile(io.BytesIO(content)) as archive, ZipFile(out, "w") as trimmed:
        if sum(part.file_size for part in archive.infolist()) > largest:
            raise too_large
        for name in dict.fromkeys(archive.namelist()):
            if name.startswith(_NEVER_READ):
                continue
            text = unpack(archive, archive.getinfo(name))
            if "worksheets/" in name and not _UNPLACED.search(text):
                text = _EMPTY.sub(b"", text)
                check_rows(text.count(b"row>"))
            tags += text.count(b"<")
            if tags > MOST_TAGS or _most_at_once(text) > MOST_TAGS_AT_ONCE:
                raise too_large
            trimmed.writestr(name, text)
    return out


def _most_at_once(text: bytes) -> int:
    """The largest number of tags between two ends of a row or of a shared text."""
    most = start = 0
    for found in re.finditer(rb"row>|si>|\Z", text):
        most, start = max(most, text.count(b"<", start, found.end())), found.end()
    return most
