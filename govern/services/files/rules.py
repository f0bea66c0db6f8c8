"""Which files are taken, what they are called, and who sees what is being made. Pure."""

import re
import unicodedata
import zipfile
import zlib
from collections.abc import Collection
from dataclasses import dataclass
from datetime import timedelta
from enum import StrEnum
from io import BytesIO

from govern.kernel.actor import Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import MEGABYTE

LARGEST = 8 * MEGABYTE
"""Bytes of an uploaded file; what Govern makes itself may be larger."""
LONGEST_NAME = 120
KEPT_MADE = timedelta(days=30)
PDF, PNG, JPEG = "application/pdf", "image/png", "image/jpeg"
ZIP, TEXT, CSV = "application/zip", "text/plain", "text/csv"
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
_OLD_OFFICE, _PHONE = b"\xd0\xcf\x11\xe0", re.compile(rb"(?s)....ftyp(heic|heix|mif1|msf1)")
_FORBIDDEN = re.compile(r'[\x00-\x1f\x7f<>:"/\\|?*\u200b-\u200f\u202a-\u202e\u2066-\u2069]')


class ExportState(StrEnum):
    """State of an export, derived."""

    WAITING = "waiting"
    RUNNING = "running"
    FINISHED = "finished"
    CANCELLED = "cancelled"
    FAILED = "failed"


@dataclass(frozen=True, slots=True)
class Checked:
    """An upload that was looked at: a clean name, the type its bytes have, the bytes."""

    name: str
    media_type: str
    content: bytes


def clean_name(name: str, media_type: str) -> str:
    """A file name that every system takes: no folder, no control or direction sign, the suffix of what it is."""
    last = re.split(r"[/\\]", unicodedata.normalize("NFC", name))[-1]
    plain = " ".join(_FORBIDDEN.sub("", last).split()).strip(". ")
    stem = plain.rpartition(".")[0] or plain or "file"
    suffix = SUFFIXES[media_type]
    return stem[: LONGEST_NAME - len(suffix)].strip(". ") + suffix


def type_of(content: bytes, name: str = "") -> str | None:
    """The media type by what the bytes are, or None for what Govern does not know. ``name`` tells CSV from text."""
    for magic, media_type in _MAGIC:
        if content.startswith(magic):
            return media_type
    if content.startswith(b"PK\x03\x04"):
        return _type_of_zip(content)
    return _type_of_text(content, name.casefold()[-4:])


def _type_of_text(content: bytes, suffix: str) -> str | None:
    """Text in UTF-8; in the letters of an older Windows, or as a sheet's "Unicode text", where the name says so too."""
    if content.removeprefix(b"\xef\xbb\xbf").lstrip().startswith(b"<"):
        return None
    if suffix in _TEXTS and content.startswith((b"\xff\xfe", b"\xfe\xff")):
        return _TEXTS[suffix]
    try:
        content.decode("utf-8")
    except UnicodeDecodeError:
        return None if _NOT_TEXT.search(content) else _TEXTS.get(suffix)
    return None if b"\0" in content else _TEXTS.get(suffix, TEXT)


def _type_of_zip(content: bytes) -> str | None:
    try:
        with zipfile.ZipFile(BytesIO(content)) as archive:
            names = set(archive.namelist())
            with archive.open("mimetype") if "mimetype" in names else BytesIO() as said:
                kind = said.read(100).decode("ascii", "replace")
    except (zipfile.BadZipFile, zlib.error, EOFError, OSError, RuntimeError, NotImplementedError):
        return None
    if kind in {ODT, ODS}:
        return kind
    return next((found for inner, found in _OFFICE.items() if inner in names), ZIP)


def check_upload(name: str, content: bytes, *, allowed: Collection[str] = DOCUMENTS, largest: int = LARGEST) -> Checked:
    """What may be stored of an upload; InputError saying which limit it breaks. The given type is never believed."""
    if not content:
        raise InputError(_("%(name)s is empty.", name=name) if name else _("The file is empty."))
    if len(content) > largest:
        raise InputError(_("%(name)s is larger than %(value)s MB.", name=name, value=largest // MEGABYTE))
    media_type = type_of(content, name)
    if media_type is None or media_type not in allowed:
        if content.startswith(_OLD_OFFICE):
            raise InputError(
                _("%(name)s is of an old Office, or has a password. Save it as DOCX, XLSX, PPTX or PDF.", name=name)
            )
        if _PHONE.match(content):
            raise InputError(_("%(name)s is a photo in the form of an iPhone. Save or send it as JPEG.", name=name))
        known = ", ".join(sorted(SUFFIXES[one].removeprefix(".").upper() for one in allowed))
        raise InputError(
            _("%(name)s is not a file of a kind that is taken here. Use one of: %(known)s.", name=name, known=known)
        )
    return Checked(clean_name(name, media_type), media_type, content)


def may_read_export(actor: Actor, export: object) -> bool:
    """Whoever asked for a file, and the secretariat for its own work, may follow, stop and fetch what is made."""
    own = actor.user_id == getattr(export, "user_id", None) and actor.capacity_key == getattr(export, "hat_key", None)
    return own or (bool(getattr(export, "for_staff", False)) and actor.is_staff)
