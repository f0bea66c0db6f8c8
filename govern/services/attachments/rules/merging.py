"""Put pages of papers onto the pages that were made for them. Pure.

A page is drawn as a whole, as PDF calls it a form: its content is copied without being read, which costs a few
milliseconds, whatever is on it. Which pages would look different so, and go in as pictures, ``rendering`` finds out.
"""

from collections.abc import Mapping
from io import BytesIO
from typing import Any

from pypdf import PageObject, PdfReader, PdfWriter, Transformation
from pypdf.annotations import Link
from pypdf.generic import (
    ArrayObject,
    DecodedStreamObject,
    DictionaryObject,
    FloatObject,
    IndirectObject,
    NameObject,
    RectangleObject,
    StreamObject,
)

from govern.services.attachments.rules.renderer import Joined

MILLIMETRE = 72 / 25.4
TOP, SIDE, BOTTOM = (15 * MILLIMETRE, 7 * MILLIMETRE, 11 * MILLIMETRE)
"""What a page keeps free around a paper: above it stands whose it is, below it the number of the page."""
MOST_ENLARGED = 1.5


def join(frame: bytes, papers: Mapping[int, Joined]) -> bytes:
    """``frame`` with every page of each paper drawn onto it, from the page on by whose number it is named."""
    writer, out = PdfWriter(clone_from=BytesIO(frame)), BytesIO()
    # The frame alone was archival and tagged; what is drawn onto it was made by others.
    for claim in ("/Metadata", "/OutputIntents"):
        writer.root_object.pop(claim, None)
    # All stay open until the end: what two pages share is copied once, and known by the reader it came from.
    readers = []
    for first, paper in papers.items():
        reader = open_pdf(paper.content)
        pictures = {number: open_pdf(picture) for number, picture in paper.pictures.items()}
        readers += [reader, *pictures.values()]
        for number, page in enumerate(reader.pages):
            onto, shown = writer.pages[first + number], pictures[number].pages[0] if number in pictures else page
            room = RectangleObject((SIDE, BOTTOM, onto.mediabox.width - SIDE, onto.mediabox.height - TOP))
            draw(writer, onto, shown, room)
            for link in links_of(page, room):
                writer.add_annotation(first + number, link)
    writer.write(out)
    return out.getvalue()


def open_pdf(content: bytes) -> PdfReader:
    """A PDF that asks for no password."""
    reader = PdfReader(BytesIO(content))
    if reader.is_encrypted:
        reader.decrypt("")
    return reader


def notes_of(page: PageObject) -> list[Any]:
    """What lies above a page, not in it: links, fields, stamps, boxes, signatures."""
    found = (note.get_object() for note in page.annotations or ())
    return [note for note in found if isinstance(note, DictionaryObject)]


def _place(page: PageObject, room: RectangleObject) -> Transformation:
    """Where the page stands upright in the middle of the room, as large as it fits."""
    box, turn = page.cropbox, page.rotation % 360
    wide, high = float(box.width), float(box.height)
    back = {0: (0.0, 0.0), 90: (0.0, wide), 180: (wide, high), 270: (high, 0.0)}[turn]
    if turn % 180:
        wide, high = high, wide
    scale = min(room.width / wide, room.height / high, MOST_ENLARGED)
    upright = Transformation().translate(-float(box.left), -float(box.bottom)).rotate(-turn).translate(*back)
    corner = room.left + (room.width - wide * scale) / 2, room.bottom + (room.height - high * scale) / 2
    return upright.scale(scale).translate(*corner)


def draw(writer: PdfWriter, onto: PageObject, page: PageObject, room: RectangleObject) -> None:
    """Draw the content of ``page`` into ``room`` of a page of ``writer``."""
    contents = page.get_contents()
    drawn: Any = page.get("/Resources", DictionaryObject()).get_object()
    form, before, after = DecodedStreamObject(), DecodedStreamObject(), DecodedStreamObject()
    form.set_data(contents.get_data() if contents is not None else b"")
    form.update(
        {
            NameObject("/Type"): NameObject("/XObject"),
            NameObject("/Subtype"): NameObject("/Form"),
            NameObject("/BBox"): ArrayObject(FloatObject(edge) for edge in page.cropbox),
            NameObject("/Matrix"): ArrayObject(FloatObject(part) for part in _place(page, room).ctm),
            NameObject("/Resources"): drawn.clone(writer),
        }
    )
    own: Any = onto["/Resources"].get_object()
    resources = own.clone(writer, force_duplicate=True)
    forms = DictionaryObject(resources.get("/XObject", DictionaryObject()).get_object())
    forms[NameObject("/Paper")] = _store(writer, form.flate_encode())
    resources[NameObject("/XObject")], onto[NameObject("/Resources")] = forms, resources
    before.set_data(b"q\n")
    after.set_data(b"\nQ q /Paper Do Q\n")
    between = [onto.raw_get("/Contents")] if "/Contents" in onto else []
    onto[NameObject("/Contents")] = ArrayObject([_store(writer, before), *between, _store(writer, after)])


def _store(writer: PdfWriter, stream: StreamObject) -> IndirectObject | None:
    """Put a new stream into the file and return its reference: ``clone`` numbers what has this attribute."""
    stream.indirect_reference = None
    return stream.clone(writer).indirect_reference


def links_of(page: PageObject, room: RectangleObject) -> list[Link]:
    """The page's links to the web, where they stand once it is drawn into ``room``."""
    links = []
    for note in notes_of(page):
        if "/A" in note and "/URI" in note["/A"]:
            place, edges = _place(page, room), [float(edge.get_object()) for edge in note["/Rect"]]
            across, up = map(sorted, zip(place.apply_on(edges[:2]), place.apply_on(edges[2:]), strict=True))
            links.append(Link(rect=(across[0], up[0], across[1], up[1]), url=str(note["/A"]["/URI"])))
    return links
