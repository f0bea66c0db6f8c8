"""Texts as people save them: Word, PDF, or text from any editor in any encoding."""

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import printable
from govern.kernel.writing import MEGABYTE
from govern.tables.decoding import one_byte, two_bytes
from govern.texts.asides import Brought

LARGEST = 4 * MEGABYTE
"""Bytes of a file that is read as a text."""
LARGEST_DOCUMENT = 20 * MEGABYTE
"""Bytes of a Word file or PDF, with its pictures."""


def read_file(content: bytes) -> Brought:
    """Return the text of a file of any of these kinds; InputError that says what to do with one that has none."""
    from govern.texts.docx import read_docx  # noqa: PLC0415 - lxml is slow to load
    from govern.texts.pdf import read_pdf  # noqa: PLC0415 - as above

    if content.startswith((b"\xd0\xcf\x11\xe0", b"{\\rtf")):
        raise InputError(_("This is an old Word file, or one with a password. Save it as .docx without a password."))
    if not content.startswith((b"PK\x03\x04", b"%PDF")):
        return Brought(decode(content))
    if len(content) > LARGEST_DOCUMENT:
        most = LARGEST_DOCUMENT // MEGABYTE
        raise InputError(_("A text can have at most %(most)s MB. Split it into chapters.", most=most))
    text, asides = read_pdf(content) if content.startswith(b"%PDF") else read_docx(content)
    if not text.strip():
        raise InputError(_("The file is empty."))
    return Brought(printable(text), tuple(each._replace(words=printable(each.words)) for each in asides))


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
