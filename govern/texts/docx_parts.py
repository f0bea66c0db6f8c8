"""The XML parts of a Word file, unpacked within limits that an OpenDocument text has too. Pure."""

import io
import re
import zlib
from typing import Any
from zipfile import BadZipFile, ZipFile

from lxml import etree

from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.writing import MEGABYTE
from govern.tables.packing import unpack
from govern.texts.limits import MOST_PARAGRAPHS, NO_LIMIT, too_long, too_many_paragraphs

LARGEST_UNPACKED = 16 * MEGABYTE
"""Bytes of the XML that is read. Pictures have limits of their own."""
MOST_TAGS = 500_000
DEEPEST = 60
"""Elements within elements, and styles based on styles."""
_PART = re.compile(r"word/(document|styles|numbering|footnotes|endnotes|comments|header|footer)\d*\.xml")
OFF = {"0", "false", "off"}
Element = Any
DAMAGE = (BadZipFile, zlib.error, etree.XMLSyntaxError, EOFError, OSError, RuntimeError, ValueError)
"""What reading a damaged file raises."""


def damaged() -> InputError:
    return InputError(_("This Word file is damaged. Open it, save it again as .docx, and try again."))


def read_parts(content: bytes, longest: int, names: re.Pattern[str] = _PART) -> dict[str, list[Element]]:
    """Return the XML parts of a Word file by their kind, such as "document" or "header". Refuse an oversized file.

    The kind is the first group of ``names``. The ``base`` of each part is its name in the archive.
    """
    too_large = InputError(_("The Word file is too large. Split it into chapters."))
    with ZipFile(io.BytesIO(content)) as archive:
        wanted = []
        for part in archive.infolist():
            if name := names.fullmatch(part.filename):
                wanted.append((name[1], part))
        if not any(kind == "document" for kind, _part in wanted):
            raise InputError(_("This is not a Word file. Save it as .docx, PDF or plain text and try again."))
        # A small file can unpack to a huge one, so each size is checked before the step that would pay for it.
        if sum(part.file_size for _kind, part in wanted) > LARGEST_UNPACKED:
            raise too_large
        unpacked = [(kind, part.filename, unpack(archive, part)) for kind, part in wanted]
    if sum(xml.count(b"<") for _kind, _filename, xml in unpacked) > MOST_TAGS:
        raise too_large
    parts: dict[str, list[Element]] = {}
    for kind, filename, xml in unpacked:
        parser = etree.XMLParser(resolve_entities=False, remove_comments=True, remove_pis=True)
        root = etree.fromstring(xml, parser, base_url=filename)
        # The reader is recursive, so it must not meet elements nested this deep.
        if root.xpath("boolean(" + "/*" * DEEPEST + ")"):
            raise InputError(
                _("This Word file has too many tables or boxes inside one another. Paste its text instead.")
            )
        if kind == "document":
            _check_length(root, longest)
        parts.setdefault(kind, []).append(_with_local_names(root))
    return parts


def _check_length(document: Element, longest: int) -> None:
    """Refuse a text that is too long. Counting takes a moment, where reading it would take seconds."""
    signs = 0
    for words in document.iter("{*}t"):
        signs += len(words.text or "")
        if signs > longest:
            raise InputError(too_long(longest))
    if longest != NO_LIMIT and sum(1 for _paragraph in document.iter("{*}p")) > MOST_PARAGRAPHS:
        raise InputError(too_many_paragraphs(MOST_PARAGRAPHS))


def strip_namespaces(root: Element) -> Element:
    """Strip the namespaces, in which alone strict and transitional files differ, and what must not be read twice."""
    return strip_copies(_with_local_names(root))


def _with_local_names(root: Element) -> Element:
    if root.getroottree().docinfo.doctype:
        raise BadZipFile
    for element in root.iter():
        element.tag = _local_name(element.tag)
    return root


def strip_copies(root: Element) -> Element:
    # A fallback is a second copy for older programs, and the other two are formats from before a tracked change.
    etree.strip_elements(root, "Fallback", "pPrChange", "rPrChange")
    return root


def _local_name(name: str) -> str:
    """Return a tag or the name of an attribute without its ``{namespace}``."""
    _namespace, _brace, local = name.rpartition("}")
    return local


def read_attribute(element: Element, path: str = ".", name: str = "val") -> str:
    """Return an attribute of the element at this path, or "" if the element or the attribute is missing."""
    if element is None:
        return ""
    found = element.find(path)
    if found is None:
        return ""
    for key, value in found.items():
        if _local_name(key) == name:
            return str(value)
    return ""


def is_on(element: Element, path: str) -> bool:
    """Return whether a switch of Word's is set. Being there sets it, unless its value says otherwise."""
    return element.find(path) is not None and read_attribute(element, path) not in OFF
