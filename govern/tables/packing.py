"""What is packed is measured before it is read: a few kilobytes can hold a million empty cells, or gigabytes."""

import io
import re
from collections.abc import Callable
from zipfile import ZipFile, ZipInfo

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.zips import open_part

MOST_TAGS = 6_000_000
"""Of a spreadsheet, without its empty cells: 50,000 rows of 20 columns."""
MOST_TAGS_AT_ONCE = 300_000
"""Of one row, one text or all the styles: openpyxl makes objects of these before it lets go of any."""
TAGS_OF_A_VALUE = 4
_END_OF_VALUE = re.compile(rb"</(?<!></)(?:\w+:)?[vt]>")
"""The end of a number or a text that is not empty."""
_NEVER_READ = ("xl/calcChain", "xl/pivotCache/")
_FORMULA = rb"<f(?:\s[^<>]*)?(?:/>|>[^<]*</f>)"
_EMPTY_CELL = rb"<c\s[^<>]*(?:/>|>(?:" + _FORMULA + rb")?(?:<v\s*/>|<v></v>)?</c>)"
"""A cell with a format alone, or with a formula that gives nothing."""
_EMPTY_ROW = rb"<row\s[^<>]*(?:/>|>(?:\s|" + _EMPTY_CELL + rb")*+</row>)"
_EMPTY = re.compile(re.sub(rb"(</?)(?=[a-z])", rb"\1(?:\\w+:)?", rb"(?:%b|%b)++" % (_EMPTY_ROW, _EMPTY_CELL)))
"""Any number of both; some programs write a prefix before every name."""
_UNPLACED = re.compile(rb"<(?:\w+:)?(?:c|row)(?![^<>]*\sr=)[\s/>]")
"""A cell or row that does not say where it stands: it follows the one before, so even empty ones count."""


def unpack(archive: ZipFile, part: ZipInfo) -> bytes:
    """Return a file of a ZIP at no more cost than the size it states. ``ZipFile.read`` would unpack all first."""
    with open_part(archive, part) as file:
        return file.read(part.file_size + 1)


def _too_large() -> InputError:
    return InputError(_("The spreadsheet is too large when unpacked. Save it as CSV, or split it into several files."))


def check_unpacked_size(archive: ZipFile, largest: int) -> None:
    """Refuse a spreadsheet of more than ``largest`` bytes, by the sizes that it states."""
    if sum(part.file_size for part in archive.infolist()) > largest:
        raise _too_large()


def trim_workbook(content: bytes, largest: int, check_rows: Callable[[int], None]) -> io.BytesIO:
    """Return an XLSX file without its empty cells and rows. Refuse one of more than ``largest`` bytes unpacked.

    ``check_rows`` is told of each row of a sheet that holds something, long before it could be read.
    """
    with ZipFile(io.BytesIO(content)) as archive:
        check_unpacked_size(archive, largest)
        names = [name for name in archive.namelist() if not name.startswith(_NEVER_READ)]
        parts = {name: unpack(archive, archive.getinfo(name)) for name in dict.fromkeys(names)}
    sheets = [name for name in parts if "worksheets/" in name]
    # Counting is quick and trimming is not, so every sheet is counted before the first is trimmed.
    for name in sheets:
        _count_rows(parts[name], check_rows)
    values = sum(parts[name].count(b"</v>") - parts[name].count(b"></v>") for name in sheets)
    if values * TAGS_OF_A_VALUE > MOST_TAGS:
        raise _too_large()
    out = io.BytesIO()
    tags = 0
    with ZipFile(out, "w") as trimmed:
        for name, whole in parts.items():
            text = whole
            if name in sheets and not _UNPLACED.search(whole):
                text = _EMPTY.sub(b"", whole)
            tags += text.count(b"<")
            if tags > MOST_TAGS or _most_at_once(text) > MOST_TAGS_AT_ONCE:
                raise _too_large()
            trimmed.writestr(name, text)
    return out


def _count_rows(sheet: bytes, check_rows: Callable[[int], None]) -> None:
    """Tell ``check_rows`` of each row that has a value."""
    rows = 0
    place = 0
    while value := _END_OF_VALUE.search(sheet, place):
        end_of_row = sheet.find(b"row>", value.end())
        if end_of_row < 0:
            break
        place = end_of_row + len(b"row>")
        rows += 1
        check_rows(rows)


def _most_at_once(text: bytes) -> int:
    """Return the largest number of tags between two ends of a row or of a shared text."""
    most = start = 0
    for found in re.finditer(rb"row>|si>|\Z", text):
        most = max(most, text.count(b"<", start, found.end()))
        start = found.end()
    return most
