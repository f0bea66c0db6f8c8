"""What a PDF holds beyond its pages: comments, covered or deleted words, layers that are off, and other files."""

import json
from collections.abc import Iterator
from io import BytesIO
from typing import Any

from pypdf import PdfReader
from pypdf.generic import DictionaryObject

from govern.kernel.errors import InputError
from govern.texts._findings import Kind, Unseen
from govern.texts.pdf import run_child

MOST_SECONDS = 30
_ALWAYS = {
    "/Text": Kind.COMMENT,
    "/Caret": Kind.COMMENT,
    "/StrikeOut": Kind.COMMENT,
    "/Sound": Kind.COMMENT,
    "/FreeText": Kind.TEXT_BOX,
    "/Redact": Kind.REDACTION,
    "/FileAttachment": Kind.FILE,
}
"""Any other annotation, such as a highlight or a signature drawn by hand, is a comment only if it has words."""
_DESCRIBED = {"/Link", "/Widget", "/Popup", "/Watermark", "/PrinterMark"}
"""Annotations whose words only describe them to a screen reader."""
_WORDS_OF_STAMP = 3
"""Programs write the name of a stamp or a pasted signature where its comment would be."""
_PART_OF_DOCUMENT = {"/Data", "/Alternative", "/Supplement", "/C2PA_Manifest"}
"""How an archival PDF declares a file that belongs to it, such as an e-invoice or the record of a vote."""
_SOURCE_DATA = (".json", ".xml")
"""A file that is declared as the source passes only as data. Otherwise it is the document with its changes."""
_PRINT_SETTINGS = ".joboptions"


def find_in_pdf(content: bytes) -> list[Unseen]:
    findings: list[Unseen] = []
    try:
        # A file that is encrypted with an empty password opens by itself.
        reader = PdfReader(BytesIO(content))
        findings += _find_notes(reader)
        findings += _find_layers(reader)
        findings += _find_files(reader)
    except Exception:  # pypdf raises errors of every kind for a damaged file
        findings.append(Unseen(Kind.UNCHECKED))
    try:
        words = json.loads(run_child("_pdf_covered_child.py", content, [], MOST_SECONDS))
    except InputError:
        return [*findings, Unseen(Kind.UNCHECKED)]
    findings += [Unseen(Kind.COVERED, text, page, (start, end)) for page, start, end, text in words["covered"]]
    if words["deleted"]:
        findings.append(Unseen(Kind.DELETED, " ".join(words["deleted"])))
    return findings


def _find_notes(reader: PdfReader) -> Iterator[Unseen]:
    for number, page in enumerate(reader.pages, 1):
        for note in _dictionaries(page, "/Annots"):
            subtype = _value(note, "/Subtype")
            words = _text(note, "/Contents") or _text(note, "/RC")
            if subtype == "/Stamp" and len(words.split()) <= _WORDS_OF_STAMP:
                continue
            if subtype in _ALWAYS:
                yield Unseen(_ALWAYS[subtype], words, number)
            elif words and subtype not in _DESCRIBED:
                yield Unseen(Kind.COMMENT, words, number)


def _find_layers(reader: PdfReader) -> Iterator[Unseen]:
    layers = _value(reader.root_object, "/OCProperties")
    at_opening = _value(layers, "/D")
    switched_on = _dictionaries(at_opening, "/ON")
    switched_off = _dictionaries(at_opening, "/OFF")
    for layer in _dictionaries(layers, "/OCGs"):
        is_off = layer in switched_off or (_value(at_opening, "/BaseState") == "/OFF" and layer not in switched_on)
        if is_off or _value(layer, "/Usage", "/View", "/ViewState") == "/OFF":
            yield Unseen(Kind.LAYER, _text(layer, "/Name"))


def _find_files(reader: PdfReader) -> Iterator[Unseen]:
    # LibreOffice's "hybrid PDF" keeps the whole document, with its comments and changes, in the second place.
    if "/Collection" in reader.root_object or "/AdditionalStreams" in reader.trailer:
        yield Unseen(Kind.FILE)
    for file in reader.attachment_list:
        name = file.alternative_name or file.name
        relationship = file.associated_file_relationship
        is_part = relationship in _PART_OF_DOCUMENT or (relationship == "/Source" and name.endswith(_SOURCE_DATA))
        if not is_part and not name.endswith(_PRINT_SETTINGS):
            yield Unseen(Kind.FILE, name)


def _value(found: Any, *path: str) -> Any:
    """Return what these keys lead to, or None."""
    for key in path:
        if not isinstance(found, DictionaryObject) or key not in found:
            return None
        found = found[key]
    return found


def _text(parent: Any, key: str) -> str:
    text = _value(parent, key)
    if isinstance(text, bytes):
        return text.decode("latin-1").strip()
    return text.strip() if isinstance(text, str) else ""


def _dictionaries(parent: Any, key: str) -> list[Any]:
    listed = _value(parent, key)
    if not isinstance(listed, list):
        return []
    found = (each.get_object() for each in listed)
    return [each for each in found if isinstance(each, DictionaryObject)]
