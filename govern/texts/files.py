"""Texts as people save them: Word, OpenDocument, PDF, or text from any editor."""

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import printable
from govern.kernel.writing import MEGABYTE
from govern.tables.decoding import decode
from govern.texts.asides import Brought
from govern.texts.layout import Layout
from govern.texts.limits import NO_LIMIT, too_long
from govern.texts.reading import Reading
from govern.texts.text_layout import read_text_layout
lazy from govern.texts._docx_reader import read_word
lazy from govern.texts._odt_parts import is_odt
lazy from govern.texts._odt_reader import read_open_document
lazy from govern.texts._pictures import Album
lazy from govern.texts.docx import read_docx
lazy from govern.texts.odt import read_odt
lazy from govern.texts.pdf import read_pdf
lazy from govern.texts.pdf_layout import read_pdf_layout

LARGEST = 4 * MEGABYTE
"""Bytes of a file that is read as a text."""
LARGEST_DOCUMENT = 20 * MEGABYTE
"""Bytes of a Word file or PDF, with its pictures."""
# These are the first bytes of each kind of file. A .docx file is a ZIP archive.
_OLD_WORD = b"\xd0\xcf\x11\xe0"
_RTF = b"{\\rtf"
_ZIP = b"PK\x03\x04"
_PDF = b"%PDF"


def read_file(content: bytes, longest: int = NO_LIMIT, country: str = "") -> Brought:
    """Return the text of a Word or ODT file, a PDF or a text file. Refuse any other with advice on what to do.

    A Word file or PDF is refused as soon as it is found to have more than ``longest`` signs.
    ``country`` is where the file was probably saved, which helps with a text file that is not UTF-8.
    """
    if not _check_document(content):
        return Brought(read_text_file(content, country))
    if content.startswith(_PDF):
        text, asides = read_pdf(content, longest)
    elif is_odt(content):
        text, asides = read_odt(content, longest)
    else:
        text, asides = read_docx(content, longest)
    if not text.strip():
        raise InputError(_("The file is empty."))
    return Brought(printable(text), tuple(aside._replace(words=printable(aside.words)) for aside in asides))


def read_document(content: bytes, longest: int = NO_LIMIT, country: str = "") -> Reading:
    """Return a file whole, with its embedded pictures. The pages of a PDF are left to ``pdf_pages.draw_pages``."""
    return _read_whole(content, longest, country, with_pictures=True)


def read_layout(content: bytes, longest: int = NO_LIMIT, country: str = "") -> Layout:
    """Return a file whole, with a placeholder for each picture. It is refused as by ``read_file``, unless a scan."""
    return _read_whole(content, longest, country, with_pictures=False).layout


def _read_whole(content: bytes, longest: int, country: str, *, with_pictures: bool) -> Reading:
    if not _check_document(content):
        return Reading(layout_of_text(read_text_file(content, country), longest))
    album = Album(content) if with_pictures else None
    if content.startswith(_PDF):
        reading = Reading(read_pdf_layout(content, longest))
    elif is_odt(content):
        reading = read_open_document(content, longest, album)
    else:
        reading = read_word(content, longest, album)
    if not reading.layout.blocks and not reading.layout.pages:
        raise InputError(_("The file is empty."))
    return reading


def layout_of_text(text: str, longest: int = NO_LIMIT) -> Layout:
    """Return pasted text or Markdown as it was written. Refuse more than ``longest`` signs."""
    if len(text) > longest:
        raise InputError(too_long(longest))
    return read_text_layout(text)


def _check_document(content: bytes) -> bool:
    """Return whether a file is a document and not plain text. Refuse one that is too old or too large."""
    # Word keeps a file with a password in its old binary format too.
    if content.startswith((_OLD_WORD, _RTF)):
        raise InputError(
            _("This Word file is in an old format or is password-protected. Save it as .docx without a password.")
        )
    if not content.startswith((_ZIP, _PDF)):
        return False
    if len(content) > LARGEST_DOCUMENT:
        most = LARGEST_DOCUMENT // MEGABYTE
        raise InputError(_("The text must be no larger than %(most)s MB. Split it into chapters.", most=most))
    return True


def read_text_file(content: bytes, country: str = "") -> str:
    """Return the text of a plain file. Refuse one that is too large, is not text, or is empty."""
    if len(content) > LARGEST:
        raise InputError(
            _("The text must be no larger than %(most)s MB. Split it into chapters.", most=LARGEST // MEGABYTE)
        )
    text = decode(content, country=country)
    if "\0" in text or content.startswith((_ZIP, _PDF, _RTF)):
        raise InputError(_("This is not a text file. Save it as Markdown or plain text (UTF-8) and try again."))
    if not text.strip():
        raise InputError(_("The file is empty."))
    return printable(text)
