"""The wording of an issued document, how it is stored, and what is added to it later."""

import json
import re
import zlib
from base64 import b64decode, b64encode
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from datetime import date
from html import unescape
from typing import NamedTuple

from govern.kernel.catalogues import SOURCE
from govern.kernel.texts import as_file_name

MAIN = "main"


class EmbeddedFile(NamedTuple):
    """A file inside the PDF. ``relationship`` as PDF names it: Data, Source, Alternative, Supplement."""

    name: str
    content: bytes
    description: str = ""
    relationship: str = "Data"


class UploadedPdf(NamedTuple):
    """A stored PDF whose pages take the place of a ``part`` in the document's PDF. ``about`` heads each of them.

    The part itself holds pictures of the pages: for the page to print, and for a file that cannot be joined.
    """

    part: str
    sha256: str
    about: str


@dataclass(frozen=True, slots=True)
class Wording:
    """All that a document says. ``title``, ``to``, ``facts``, ``foot`` and ``parts`` are HTML from our templates.

    ``file_name`` has no ending. ``parts``: the text, by name and in order; most documents have only ``MAIN``.
    ``xmp``: further RDF descriptions for the metadata of the PDF. ``disproved``: the record that it was drafted from
    fails its own check, so it is not fixed until that is restored. ``country``: the one that the cluster had chosen,
    which decides the paper and how the dates of additions are written.
    """

    file_name: str
    language: str
    sender_name: str
    sender_address: str
    title: str
    to: str
    facts: str
    foot: str
    parts: Mapping[str, str]
    files: Sequence[EmbeddedFile] = ()
    xmp: Sequence[str] = ()
    disproved: bool = False
    country: str = ""
    uploads: Sequence[UploadedPdf] = ()

    @property
    def enclosure_name(self) -> str:
        """What its PDF is called in an email. Downloads keep ``file_name``, by which programs find them."""
        if self.language == SOURCE:
            return f"{self.file_name}.pdf"
        title = unescape(re.sub(r"<[^<>]*>", " ", self.title))
        return f"{as_file_name(title)}.pdf"


@dataclass(frozen=True, slots=True)
class Addition:
    """What happened after the issue. ``text`` is plain text, or a message that is put into the document's language.

    ``corrects``: nobody may rely on the document without knowing this, so it stands above the text and not below.
    ``passage``: Markdown that follows the text of a correction.
    """

    day: date
    text: str
    corrects: bool = False
    passage: str = ""


@dataclass(frozen=True, slots=True)
class Issued:
    """A wording with the logo of its day. ``key`` is None for a document that is not fixed."""

    key: int | None
    wording: Wording
    logo: bytes | None


@dataclass(frozen=True, slots=True)
class Copy:
    """A document as it is handed out today. ``files``: what goes into its PDF beside the files of the wording.

    ``selection``: which of its parts an extract holds, such as "3,4". ``incomplete``: parts are withheld from this
    reader, so it is not the document itself and carries no seal or signature.
    """

    issued: Issued
    additions: Sequence[Addition] = ()
    files: Sequence[EmbeddedFile] = ()
    selection: str = ""
    incomplete: bool = False

    @property
    def corrections(self) -> int:
        """Return how many additions nobody may miss. A file that was signed when there were fewer is out of date."""
        return sum(addition.corrects for addition in self.additions)


def with_parts(issued: Issued, parts: Mapping[str, str]) -> Issued:
    """Return the document with these parts in the place of its own."""
    return replace(issued, wording=replace(issued.wording, parts=parts))


def pack_wording(wording: Wording) -> bytes:
    """Return the wording as it is stored: compressed JSON."""
    stored = asdict(wording)
    if not wording.country:  # as earlier releases stored it
        del stored["country"]
    if not wording.uploads:
        del stored["uploads"]
    stored["files"] = [file._asdict() | {"content": b64encode(file.content).decode()} for file in wording.files]
    return zlib.compress(json.dumps(stored).encode())


def unpack_wording(content: bytes) -> Wording:
    """Return the wording that ``pack_wording`` stored."""
    stored = json.loads(zlib.decompress(content))
    files = []
    for file in stored.pop("files"):
        file["content"] = b64decode(file["content"])
        files.append(EmbeddedFile(**file))
    uploads = tuple(UploadedPdf(*upload) for upload in stored.pop("uploads", ()))
    return Wording(**stored, files=files, uploads=uploads)
