"""The cells of ODS and XLS files, which calamine reads in a process of its own."""

import io
import json
import re
import signal
import subprocess
import sys
import zlib
from datetime import date
from pathlib import Path
from tempfile import NamedTemporaryFile
from zipfile import BadZipFile, ZipFile

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.packing import check_unpacked_size

PROGRAM = Path(__file__).with_name("book_process.py")
LOCKED = 3
"""The program's exit code for a file with a password."""
PATIENCE = 60
"""Seconds on the clock. The program limits its processor time itself."""

_NO_ROOM = re.compile(rb"memory allocation|MemoryError|cell limit|too many cells", re.IGNORECASE)
Values = list[tuple[int, list[object]]]
"""The rows of a sheet that hold something, each with its number."""


def read_values(content: bytes, largest: int, most_rows: int, most_cells: int) -> dict[str, Values]:
    """Return the rows of each sheet, up to the first one beyond a limit. Refuse a file that cannot be read."""
    is_packed = content.startswith(b"PK")
    if is_packed:
        _measure(content, largest)
    too_slow = InputError(_("Reading the spreadsheet took too long. Save it as CSV, or split it into several files."))
    # Only of a file whose name tells its format does calamine say why it cannot be read.
    with NamedTemporaryFile(suffix=".ods" if is_packed else ".xls") as file:
        file.write(content)
        file.flush()
        # With -P the folder of the program is not searched for modules, where ours would hide those of Python.
        command = [sys.executable, "-P", str(PROGRAM), file.name, str(most_rows), str(most_cells)]
        try:
            done = subprocess.run(command, capture_output=True, timeout=PATIENCE, check=False)  # noqa: S603 - our own program
        except subprocess.TimeoutExpired:
            raise too_slow from None
    if done.returncode == -signal.SIGXCPU:
        raise too_slow
    if done.returncode == LOCKED:
        raise InputError(_("The spreadsheet is password-protected. Save it without a password."))
    if done.returncode and _NO_ROOM.search(done.stderr):
        raise InputError(_("The spreadsheet has too many cells. Delete any stray cells below or beside the table."))
    if done.returncode:
        raise _unreadable()
    sheets: dict[str, Values] = json.loads(done.stdout)
    return sheets


def restore_day(value: object) -> object:
    """Return a value as the spreadsheet holds it. The program writes a day as a list of three numbers."""
    return date(*value) if isinstance(value, list) else value


def _measure(content: bytes, largest: int) -> None:
    try:
        with ZipFile(io.BytesIO(content)) as archive:
            check_unpacked_size(archive, largest)
    except BadZipFile, zlib.error, NotImplementedError, ValueError, OSError:
        raise _unreadable() from None


def _unreadable() -> InputError:
    return InputError(_("The file cannot be read as an ODS or XLS spreadsheet. Save it again, or save it as CSV."))
