"""Texts as people save them: any editor, any encoding. Pure."""

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import printable
from govern.kernel.writing import MEGABYTE
from govern.tables.decoding import one_byte, two_bytes

LARGEST = 4 * MEGABYTE
"""Bytes of a file that is read as a text."""


def decode(content: bytes) -> str:
    """The text of a file; InputError for one that is none."""
    if len(content) > LARGEST:
        raise InputError(_("A text can have at most %(most)s MB. Split it into chapters.", most=LARGEST // MEGABYTE))
    wide = two_bytes(content)
    try:
        text = content.decode(wide) if wide else _narrow(content)
    except UnicodeDecodeError:
        text = "\0"
    if "\0" in text or content.startswith((b"PK\x03\x04", b"%PDF", b"{\\rtf")):
        raise InputError(_("This is not a text file. Save it as Markdown or plain text (UTF-8) and try again."))
    if not text.strip():
        raise InputError(_("The file is empty."))
    return printable(text.removeprefix("\ufeff"))


def _narrow(content: bytes) -> str:
    try:
        return content.decode("utf-8-sig")
    except UnicodeDecodeError:
        return one_byte(content)
