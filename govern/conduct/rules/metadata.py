"""What a file tells beside what it shows: pictures lose it, and the words of other files are searched for a name."""

import re
import struct
import warnings
import zipfile
import zlib
from contextlib import suppress
from io import BytesIO

from PIL import ExifTags, Image

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.zips import open_part
from govern.services.files.rules.uploads import JPEG, PNG, CheckedUpload

SEARCHED = 200_000
"""Bytes at each end of a file in which a name is looked for."""
_MARKER = re.compile(rb"\xff[^\x00\xd0-\xd7\xff]")
_SCAN, _END, _EXIF = 0xDA, 0xD9, 0xE1
_ADOBE = 0xEE
"""This segment says how the colours are coded, and nothing else."""
_JPEG_NOTES = frozenset({*range(0xE0, 0xF0), 0xFE}) - {_ADOBE}
_PNG_PICTURE = frozenset({b"IHDR", b"PLTE", b"IDAT", b"tRNS", b"gAMA", b"cHRM", b"sRGB", b"IEND"})


def strip_metadata(upload: CheckedUpload) -> CheckedUpload:
    """Return a picture without author, place, device and preview, and any other file as it is.

    A picture is evidence, so its pixels are copied and not coded anew. InputError if it is damaged.
    """
    if upload.media_type not in {JPEG, PNG}:
        return upload
    content = strip_picture(upload.content)
    if content is None:
        raise InputError(
            _("The image %(name)s is damaged. Save it again, or send a screenshot instead.", name=upload.name)
        )
    return CheckedUpload(upload.name, upload.media_type, content)


def strip_picture(content: bytes) -> bytes | None:
    """Return a JPEG or PNG without its metadata; None for a damaged one, and for any other file."""
    if content.startswith(b"\xff\xd8\xff"):
        return _strip_jpeg(content)
    if content.startswith(b"\x89PNG"):
        return _strip_png(content)
    return None


def _strip_jpeg(content: bytes) -> bytes | None:
    kept = bytearray(content[:2])
    place = 2
    in_scan = False
    while marker := _MARKER.search(content, place):
        start = marker.start()
        kind = content[start + 1]
        if in_scan:
            kept += content[place:start]
        if kind == _END:
            # Phones put further pictures and a film behind the end.
            return bytes(kept + marker[0])
        place = start + 2 + int.from_bytes(content[start + 2 : start + 4])
        if kind == _EXIF:
            kept += _orientation_only(content[start + 4 : place])
        elif kind not in _JPEG_NOTES:
            kept += content[start:place]
        in_scan = kind == _SCAN
    return None


def _orientation_only(segment: bytes) -> bytes:
    """Return a segment that says only which way is up. Without it, a phone's photo would lie on its side."""
    orientation = None
    with suppress(SyntaxError, ValueError, OSError, struct.error), warnings.catch_warnings(action="ignore"):
        found = Image.Exif()
        found.load(segment)
        orientation = found.get(ExifTags.Base.Orientation)
    if not isinstance(orientation, int) or orientation not in range(2, 9):
        return b""
    kept = Image.Exif()
    kept[ExifTags.Base.Orientation] = orientation
    body = kept.tobytes()
    return b"\xff\xe1" + (len(body) + 2).to_bytes(2) + body


def _strip_png(content: bytes) -> bytes | None:
    kept = bytearray(content[:8])
    place = 8
    while place < len(content):
        # A chunk has its length, kind and checksum, of four bytes each, around its data.
        end = place + 12 + int.from_bytes(content[place : place + 4])
        kind = content[place + 4 : place + 8]
        if kind in _PNG_PICTURE:
            kept += content[place:end]
        if kind == b"IEND":
            return bytes(kept)
        place = end
    return None


def read_plain_words(content: bytes) -> str:
    """Return what can be read of a file without drawing it: plain text, and the text of an Office file."""
    if content.startswith(b"PK"):
        content = _unpack(content)
    if len(content) > 2 * SEARCHED:
        content = content[:SEARCHED] + content[-SEARCHED:]
    # Without its zero bytes, a Latin name in UTF-16 can be read too.
    return content.replace(b"\0", b"").decode(errors="replace")


def _unpack(content: bytes) -> bytes:
    wanted = {"word/document.xml", "xl/sharedStrings.xml", "content.xml"}
    parts = []
    damaged = zipfile.BadZipFile, zlib.error, EOFError, OSError, RuntimeError
    with suppress(*damaged), zipfile.ZipFile(BytesIO(content)) as archive:
        for name in sorted(wanted.intersection(archive.namelist())):
            with open_part(archive, archive.getinfo(name)) as part:
                parts.append(part.read(SEARCHED))
    return b" ".join(parts)
