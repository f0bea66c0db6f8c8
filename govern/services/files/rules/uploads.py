"""Which files are accepted, judged by their bytes, and what they are called."""

import re
import unicodedata
import zipfile
import zlib
from codecs import BOM_UTF8, BOM_UTF16_BE, BOM_UTF16_LE
from collections.abc import Collection
from dataclasses import dataclass
from io import BytesIO

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import MEGABYTE
from govern.kernel.zips import open_part

LARGEST = 8 * MEGABYTE
"""Bytes of an uploaded file; what Govern makes itself may be larger."""
LONGEST_NAME = 120
PDF = "application/pdf"

PNG = "image/png"

JPEG = "image/jpeg"
ZIP = "application/zip"

TEXT = "text/plain"

CSV = "text/csv"
XML = "application/xml"
DOCX = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
XLSX = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
PPTX = "application/vnd.openxmlformats-officedocument.presentationml.presentation"
ODT = "application/vnd.oasis.opendocument.text"
ODS = "application/vnd.oasis.opendocument.spreadsheet"
DOCUMENTS = frozenset({PDF, PNG, JPEG, DOCX, XLSX, PPTX, ODT, ODS, TEXT, CSV})
"""What people hand in as evidence."""
SHOWN_INLINE = frozenset({PDF, PNG, JPEG})
"""What a browser may show by itself; everything else is saved, never opened in our origin."""
SUFFIXES = {
    PDF: ".pdf",
    PNG: ".png",
    JPEG: ".jpg",
    ZIP: ".zip",
    TEXT: ".txt",
    CSV: ".csv",
    XML: ".xml",
    DOCX: ".docx",
    XLSX: ".xlsx",
    PPTX: ".pptx",
    ODT: ".odt",
    ODS: ".ods",
}
_MAGIC = ((b"%PDF-", PDF), (b"\x89PNG\r\n\x1a\n", PNG), (b"\xff\xd8\xff", JPEG))
_OFFICE = {"word/document.xml": DOCX, "xl/workbook.xml": XLSX, "ppt/presentation.xml": PPTX}
_TEXTS = {".csv": CSV, ".txt": TEXT}
_NOT_TEXT = re.compile(rb"[\x00-\x08\x0e-\x1a\x1c-\x1f\x7f]")
_OLD_OFFICE = b"\xd0\xcf\x11\xe0"

_PHONE = re.compile(rb"(?s)....ftyp(heic|heix|mif1|msf1)")
_FORBIDDEN = re.compile(r'[\x00-\x1f\x7f<>:"/\\|?*\u200b-\u200f\u202a-\u202e\u2066-\u2069]')


@dataclass(frozen=True, slots=True)
class CheckedUpload:
    """An upload that has passed the checks: a clean name, the type that its bytes have, and the bytes."""

    name: str
    media_type: str
    content: bytes


def clean_name(name: str, media_type: str) -> str:
    """Return a file name that every system accepts: no folder, no control or direction sign, and the true suffix."""
    without_folder = re.split(r"[/\\]", unicodedata.normalize("NFC", name))[-1]
    plain = " ".join(_FORBIDDEN.sub("", without_folder).split()).strip(". ")
    stem, _dot, _old_suffix = plain.rpartition(".")
    stem = stem or plain or "file"
    suffix = SUFFIXES[media_type]
    return stem[: LONGEST_NAME - len(suffix)].strip(". ") + suffix


def type_of(content: bytes, name: str = "") -> str | None:
    """Return the media type that the bytes have; None for an unknown one. ``name`` only tells CSV from other text."""
    for magic, media_type in _MAGIC:
        if content.startswith(magic):
            return media_type
    if content.startswith(b"PK\x03\x04"):
        return _type_of_zip(content)
    return _type_of_text(content, name.casefold()[-4:])


def _type_of_text(content: bytes, suffix: str) -> str | None:
    """Return the type of a file that is plain text or CSV; None for anything else."""
    if content.removeprefix(BOM_UTF8).lstrip().startswith(b"<"):  # HTML or SVG, which can hold scripts
        return None
    # Text that is not UTF-8 looks much like any other bytes, so it counts only where the name says so too.
    if suffix in _TEXTS and content.startswith((BOM_UTF16_LE, BOM_UTF16_BE)):  # a spreadsheet's "Unicode text"
        return _TEXTS[suffix]
    try:
        content.decode("utf-8")
    except UnicodeDecodeError:  # perhaps the letters of an older Windows
        if _NOT_TEXT.search(content):
            return None
        return _TEXTS.get(suffix)
    if b"\0" in content:
        return None
    return _TEXTS.get(suffix, TEXT)


def _type_of_zip(content: bytes) -> str | None:
    """Tell the documents of office programs, which are zip files, from each other and from a plain zip."""
    declared_type = ""
    try:
        with zipfile.ZipFile(BytesIO(content)) as archive:
            names = set(archive.namelist())
            if "mimetype" in names:  # OpenDocument says what it is
                with open_part(archive, archive.getinfo("mimetype")) as file:
                    declared_type = file.read(100).decode("ascii", "replace")
    except zipfile.BadZipFile, zlib.error, EOFError, OSError, RuntimeError, NotImplementedError:
        return None
    # LibreOffice keeps this mark on a text that began as a web page.
    declared_type = declared_type.removesuffix("-web")
    if declared_type in {ODT, ODS}:
        return declared_type
    for main_part, media_type in _OFFICE.items():
        if main_part in names:
            return media_type
    return ZIP


def check_upload(
    name: str, content: bytes, *, allowed: Collection[str] = DOCUMENTS, largest: int = LARGEST
) -> CheckedUpload:
    """Return an upload as it can be stored; InputError says why it cannot. The sender's type is never believed."""
    if not content and name:
        raise InputError(_("%(name)s is empty.", name=name))
    if not content:
        raise InputError(_("The file is empty."))
    if len(content) > largest:
        raise InputError(_("%(name)s is larger than %(value)s MB.", name=name, value=largest // MEGABYTE))
    media_type = type_of(content, name)
    if media_type is None or media_type not in allowed:
        # Two formats that people often send get their own advice.
        if content.startswith(_OLD_OFFICE):
            raise InputError(
                _(
                    "%(name)s is in an old Office format, or is password-protected. Save it as DOCX, XLSX, "
                    "PPTX or PDF.",
                    name=name,
                )
            )
        if _PHONE.match(content):
            raise InputError(_("%(name)s is in the iPhone photo format. Save or send it as a JPEG.", name=name))
        known = ", ".join(sorted(SUFFIXES[kind].removeprefix(".").upper() for kind in allowed))
        raise InputError(
            _(
                "You cannot upload %(name)s here because of its file type. Use one of these types: %(known)s.",
                name=name,
                known=known,
            )
        )
    return CheckedUpload(clean_name(name, media_type), media_type, content)
