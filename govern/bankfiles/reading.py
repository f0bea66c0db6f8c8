"""Which format a file is, and the reader for it."""

import re
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from govern.bankfiles.archive import Part, is_archive, read_archive, unpacked
from govern.bankfiles.model import BankFile, Question, Statement
from govern.bankfiles.text import LARGEST, TOO_MANY
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.tables.sheet import MOST_ROWS
lazy from govern.bankfiles.camt import read_camt
lazy from govern.bankfiles.csvfile import read_csv
lazy from govern.bankfiles.mt940 import read_mt940
lazy from govern.bankfiles.ofx import read_ofx

MOST_ENTRIES = 100_000
MOST_LINES = 2_000_000
"""Of all files that are read together."""
_ENTRY = re.compile(rb":61:|<STMTTRN>", re.IGNORECASE)
_SWIFT = re.compile(rb"(^|[\r\n]|@@)[^\S\r\n]*:(20|25|28C?|60[FM]|61|86|62[FM]):")
_BINARY = {
    b"%PDF": _("This is a PDF. Ask the bank for camt.053, MT940, OFX or CSV."),
}


def read_bank_file(content: bytes, given: Mapping[str, Any] | None = None) -> BankFile:
    """Return the statements of a bank file of any format. ``given`` names the columns of a table (see ``csvfile``).

    Raise InputError with the line or element when the file, or any one in a ZIP, cannot be trusted.
    """
    parts = read_each(content, lambda _part: given or {})
    faults = [f"{part.name}: {' '.join(map(str, part.faults))}" for part in parts if part.faults]
    if faults:
        raise InputError(faults)
    files = [part.file for part in parts if part.file]
    formats = dict.fromkeys(file.format for file in files)
    statements: list[Statement] = []
    questions: list[Question] = []
    for file in files:
        statements += file.statements
        questions += file.questions
    return BankFile(", ".join(formats), tuple(statements), tuple(questions))


def read_each(content: bytes, given: Callable[[bytes], Mapping[str, Any]]) -> list[Part]:
    """Return the files in a ZIP, oldest first, each read or refused on its own; any other file as the only one.

    ``given``: the map of columns of a file. InputError when nothing at all can be trusted.
    """
    if len(content) > LARGEST:
        raise InputError(_("The file is too large for a bank statement (over 32 MB)."))
    if is_archive(content):
        _check_amount([part for _name, part in unpacked(content)])
        return read_archive(content, lambda part: _read(part, given(part)))
    _check_amount([content])
    return [Part("", _read(content, given(content)))]


def _check_amount(files: Sequence[bytes]) -> None:
    """Refuse files that hold more than memory should, by counting bytes. XML counts its elements as it is read."""
    entries = 0
    lines = 0
    for file in files:
        line_ends = max(file.count(b"\n"), file.count(b"\r"), file.count(b"@@"))
        lines += line_ends
        if format_of(file) == "table":
            # A longer table is refused by its reader, with a message of its own.
            entries += min(line_ends, MOST_ROWS)
        else:
            entries += sum(1 for _entry in _ENTRY.finditer(file))
    if entries > MOST_ENTRIES or lines > MOST_LINES:
        raise InputError(TOO_MANY)


def _read(content: bytes, given: Mapping[str, Any]) -> BankFile:
    """Read one file with the reader of its format."""
    if not content.strip():
        raise InputError(_("The file is empty."))
    for mark, what in _BINARY.items():
        if content.startswith(mark):
            raise InputError(what)
    format_name = format_of(content)
    if format_name == "table":
        return read_csv(content, given)
    if format_name == "camt":
        return read_camt(content)
    reader = read_ofx if format_name == "ofx" else read_mt940
    return reader(content, given.get("account_currency"), given.get("country", ""))


def is_table(content: bytes) -> bool:
    """Return whether a file is a single table, so that a person can say what its columns hold."""
    return not is_archive(content) and format_of(content) == "table"


def format_of(content: bytes) -> str:
    """Return the format of one file: "ofx", "camt" or "mt940", and "table" for all others."""
    # Without its zero bytes, UTF-16 can be searched like any other text.
    head = content[:4000].replace(b"\x00", b"").lstrip(b"\xef\xbb\xbf\xff\xfe \r\n\t")
    if re.search(rb"<OFX\b|^OFXHEADER", head, re.IGNORECASE):
        return "ofx"
    if head.startswith(b"<"):
        return "camt"
    if _SWIFT.search(content[:20_000].replace(b"\x00", b"")):
        return "mt940"
    return "table"
