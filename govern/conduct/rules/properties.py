"""Copies of PDF and Office files without their properties, which name the author, the computer and its folders."""

import re
import zipfile
from collections.abc import Callable
from io import BytesIO
from typing import Any

lazy from lxml import etree
lazy from PIL import Image
lazy from pypdf import PdfReader, PdfWriter
lazy from pypdf.generic import StreamObject

from govern.conduct.rules.metadata import strip_picture
from govern.kernel.writing import MEGABYTE
from govern.services.files.rules.uploads import DOCX, ODS, ODT, PDF, PPTX, XLSX, CheckedUpload
from govern.tables.packing import unpack
from govern.texts._unseen import find_unseen
from govern.texts.pdf_pages import draw_pages

LARGEST_UNPACKED = 64 * MEGABYTE
MOST_DRAWN_PAGES = 50
_OFFICE = {DOCX, XLSX, PPTX, ODT, ODS}
_PDF_ROOT = {"/Type", "/Pages", "/AcroForm", "/OCProperties", "/Lang", "/MarkInfo", "/StructTreeRoot"}
"""What a PDF needs to look and read the same."""
_PDF_PROPERTIES = ("/Metadata", "/PieceInfo", "/PTEX.InfoDict", "/PTEX.FileName", "/XFA", "/AF", "/SigFlags")
_PROPERTY_PARTS = re.compile(r"docProps/\w+\.xml|meta\.xml|settings\.xml|word/people\.xml|customXml/item\d+\.xml")
_PERSON_ELEMENTS = {"creator", "creator-initials", "sender-initials", "initial-creator", "author"}
_PERSON_ATTRIBUTES = {"author", "initials", "userId", "userName"}
_PERSON_ENTRIES = {"cmAuthor": "name", "author": "name", "person": "displayName", "absPath": "url"}
"""Elements of slides and sheets, each with its attribute that names a person or her folder."""


def copy_for_others(file: CheckedUpload) -> CheckedUpload | None:
    """Return a complainant's document as the other side gets it; None if no safe copy can be made. This is slow."""
    if file.media_type == PDF and _has_objects(file.content) and find_unseen(file.content):
        # She may have drawn a bar over her name. Pictures of the pages hold only what she saw.
        return _copy(file, _draw_pdf)
    return _without_properties(file)


def _without_properties(file: CheckedUpload) -> CheckedUpload | None:
    """Return a PDF or Office file without its properties, and any other as it is; None if it cannot be read."""
    if file.media_type == PDF and _has_objects(file.content):
        return _copy(file, _strip_pdf)
    if file.media_type in _OFFICE:
        return _copy(file, _strip_office)
    return file


def _has_objects(pdf: bytes) -> bool:
    """Return whether there is anything in a PDF that could be a property."""
    return b"<<" in pdf


def _copy(file: CheckedUpload, make: Callable[[bytes], bytes]) -> CheckedUpload | None:
    try:
        return CheckedUpload(file.name, file.media_type, make(file.content))
    except Exception:  # the libraries raise errors of every kind for a damaged file
        return None


def _draw_pdf(content: bytes) -> bytes:
    count = len(PdfReader(BytesIO(content)).pages)
    if count > MOST_DRAWN_PAGES:
        raise ValueError("too many pages to draw while somebody waits")
    writer = PdfWriter()
    for picture in draw_pages(content, range(1, count + 1)):
        page = BytesIO()
        Image.open(BytesIO(picture)).save(page, "PDF", resolution=150)
        writer.append(page)
    copy = BytesIO()
    writer.write(copy)
    return copy.getvalue()


def _strip_pdf(content: bytes) -> bytes:
    """Write the PDF anew, which also leaves its earlier versions behind."""
    reader = PdfReader(BytesIO(content))
    for key in set(reader.root_object) - _PDF_ROOT:
        del reader.root_object[key]
    reader.trailer.pop("/Info", None)
    _strip_objects(reader.root_object)
    copy = BytesIO()
    PdfWriter(clone_from=reader).write(copy)
    return copy.getvalue()


def _strip_objects(root: Any) -> None:
    """Go through all that the pages use: a picture or a page that was placed there has properties of its own."""
    waiting = [root]
    seen = set()
    while waiting:
        thing = waiting.pop().get_object()
        if id(thing) in seen:
            continue
        if isinstance(thing, dict):
            seen.add(id(thing))
            _strip_object(thing)
            waiting += thing.values()
        elif isinstance(thing, list):
            seen.add(id(thing))
            waiting += thing


def _strip_object(thing: Any) -> None:
    for key in _PDF_PROPERTIES:
        thing.pop(key, None)
    if "/Rect" in thing and thing.get("/Subtype") != "/Widget":
        thing.pop("/T", None)  # the author of a highlight or a stamp
    if "/V" in thing and isinstance(thing["/V"], dict) and "/ByteRange" in thing["/V"]:
        del thing["/V"]  # a signature, whose certificate names the signer
    if thing.get("/Subtype") == "/Image" and thing.get("/Filter") in ("/DCTDecode", ["/DCTDecode"]):
        # A photo is put into a PDF as it is, with its camera and place. The plain setter does not code it again.
        photo = StreamObject.get_data(thing)
        StreamObject.set_data(thing, strip_picture(photo) or photo)


def _strip_office(content: bytes) -> bytes:
    copy = BytesIO()
    with zipfile.ZipFile(BytesIO(content)) as archive, zipfile.ZipFile(copy, "w") as stripped:
        if sum(part.file_size for part in archive.infolist()) > LARGEST_UNPACKED:
            raise ValueError("too large to unpack")
        for part in archive.infolist():
            data = unpack(archive, part)
            if part.filename.endswith((".xml", ".rels")) and data:
                data = _strip_xml(part.filename, data)
            else:
                data = strip_picture(data) or data
            stripped.writestr(zipfile.ZipInfo(part.filename), data, part.compress_type)
    return copy.getvalue()


def _strip_xml(name: str, xml: bytes) -> bytes:
    root: Any = etree.fromstring(xml, etree.XMLParser(resolve_entities=False))
    # The part itself stays, because others refer to it.
    if _PROPERTY_PARTS.fullmatch(name):
        del root[:]
    for element in root.iter("{*}*"):
        tag = etree.QName(element).localname
        if tag in _PERSON_ELEMENTS and len(element) == 0:
            element.text = None
        for key in element.attrib:
            attribute = etree.QName(key).localname
            if attribute in _PERSON_ATTRIBUTES or attribute == _PERSON_ENTRIES.get(tag):
                element.set(key, "")
        # The path of a template or a linked picture has the name of the user's folder in it.
        if element.get("TargetMode") == "External" and not element.get("Target", "").startswith("http"):
            element.set("Target", "removed")
    stripped: bytes = etree.tostring(root, xml_declaration=True, encoding="UTF-8", standalone=True)
    return stripped
