"""Which files are accepted as papers, and what they are called."""

from io import BytesIO

lazy from pypdf import PdfReader
lazy from pypdf.errors import PyPdfError

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import MEGABYTE
from govern.services.files.rules.uploads import PDF, CheckedUpload, check_upload

LARGEST = 25 * MEGABYTE
"""Bytes of one paper."""
MOST_AT_ONCE = 50 * MEGABYTE
"""Bytes of all files that one form may send."""
LONGEST_TITLE = 200


def check_paper(name: str, content: bytes) -> CheckedUpload:
    """Return a file as it can be stored as a paper; InputError says what is wrong with it and what to do."""
    checked = check_upload(name, content, largest=LARGEST)
    if checked.media_type == PDF:
        _check_pdf(name, content)
    return checked


def _check_pdf(name: str, content: bytes) -> None:
    """Refuse a PDF that its readers could not open: one that is damaged, needs a password, or has no pages."""
    try:
        reader = PdfReader(BytesIO(content))
        # A PDF that only forbids printing or copying is encrypted too, with an empty password.
        needs_password = reader.is_encrypted and not reader.decrypt("")
        pages = 0 if needs_password else len(reader.pages)
    except PyPdfError, ValueError, KeyError, TypeError, AttributeError, RecursionError, NotImplementedError:
        raise InputError(
            _("%(name)s is damaged: it cannot be opened as a PDF. Save or scan it again.", name=name)
        ) from None
    if needs_password:
        raise InputError(
            _("%(name)s is password-protected. Save a copy as a PDF without a password, then add the copy.", name=name)
        )
    if not pages:
        raise InputError(_("%(name)s has no pages.", name=name))


def title_of(file_name: str) -> str:
    """Return the title of a paper that was given none: the name of its file without the ending."""
    stem, _dot, _ending = file_name.rpartition(".")
    return (stem or file_name).replace("_", " ")[:LONGEST_TITLE]
