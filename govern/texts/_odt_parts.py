"""The XML parts of an OpenDocument text, unpacked within the limits of a Word file. Pure."""

import io
import re
from collections.abc import Iterator
from contextlib import contextmanager
from zipfile import BadZipFile, ZipFile

from lxml import etree

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.zips import open_part
from govern.tables.packing import unpack
from govern.texts.docx_parts import DAMAGE, DEEPEST, LARGEST_UNPACKED, MOST_TAGS, Element, strip_namespaces
from govern.texts.limits import too_long

_FORMULA = re.compile(rb"<(\w+:)?math[\s>]")


def is_odt(content: bytes) -> bool:
    try:
        with ZipFile(io.BytesIO(content)) as archive:
            return "content.xml" in archive.namelist()
    except BadZipFile, OSError, RuntimeError, ValueError:
        return False


@contextmanager
def opened(content: bytes, longest: int) -> Iterator[tuple[list[Element], Element]]:
    """Yield the parts and the body of a file. Damage that shows only as they are read is refused too."""
    try:
        roots = _read_parts(content)
        body = roots[0].find("body/text")
        if body is None:
            raise InputError(_("This is not a Word file. Save it as .docx, PDF or plain text and try again."))
        if sum(map(len, body.itertext())) > longest:
            raise InputError(too_long(longest))
        yield roots, body
    except DAMAGE:
        raise InputError(_("This file is damaged or password-protected. Save it again without a password.")) from None


def _read_parts(content: bytes) -> list[Element]:
    """Return the content and the styles. Each size is checked before the step that would pay for it."""
    too_large = InputError(_("This file is too large to read. Paste its text instead."))
    with ZipFile(io.BytesIO(content)) as archive:
        parts = [archive.getinfo(name) for name in ("content.xml", "styles.xml") if name in archive.namelist()]
        if sum(part.file_size for part in parts) > LARGEST_UNPACKED:
            raise too_large
        unpacked = [unpack(archive, part) for part in parts]
    if sum(xml.count(b"<") for xml in unpacked) > MOST_TAGS:
        raise too_large
    parser = etree.XMLParser(resolve_entities=False, remove_comments=True, remove_pis=True)
    roots = [etree.fromstring(xml, parser) for xml in unpacked]
    if any(root.xpath("boolean(" + "/*" * DEEPEST + ")") for root in roots):
        raise too_large
    return [strip_namespaces(root) for root in roots]


def is_formula(archive: ZipFile, folder: str) -> bool:
    """Return whether the object that is embedded in this folder is a formula, and not a chart or a sheet."""
    try:
        part = archive.getinfo(f"{folder.removeprefix('./').rstrip('/')}/content.xml")
    except KeyError:
        return False
    with open_part(archive, part) as file:
        return _FORMULA.search(file.read(1000)) is not None


def collapse(text: str | None) -> str:
    return re.sub(r"[ \t\r\n]+", " ", text or "")
