"""Draw the pages of papers onto the pages that were made for them.

A page is drawn as a whole, as what PDF calls a form: its content is copied without being read, which costs a few
milliseconds whatever is on it. ``rendering`` finds the pages that would look different that way, and makes pictures of
them.
"""

from collections.abc import Mapping, Sequence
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

from govern.services.viewer.rules.renderer import Joined

MILLIMETRE = 72 / 25.4
TOP = 15 * MILLIMETRE
"""The margin above a paper, where the page says which paper it is."""

SIDE = 7 * MILLIMETRE

BOTTOM = 11 * MILLIMETRE
"""The margin below a paper, for the number of the page."""
MOST_ENLARGED = 1.5


def join_at_end(frame: bytes, papers: Sequence[Joined | None]) -> bytes:
    """Draw the papers onto the last pages of ``frame``, however long its own text came out."""
    page_number = len(PdfReader(BytesIO(frame)).pages) - sum(_length(joined) for joined in papers)
    by_first_page = {}
    for joined in papers:
        if joined is not None:
            by_first_page[page_number] = joined
        page_number += _length(joined)
    return join(frame, by_first_page)


def join_at_ids(frame: bytes, papers: Mapping[str, Joined]) -> bytes:
    """Draw each paper onto the pages of ``frame`` that begin at the element with its id."""
    reader = PdfReader(BytesIO(frame))
    destinations = reader.named_destinations
    by_first_page = {}
    for name, joined in papers.items():
        first_page = reader.get_destination_page_number(destinations[name])
        if first_page is None:
            raise AssertionError("every element of the frame is on one of its pages")
        by_first_page[first_page] = joined
    return join(frame, by_first_page)


def _length(joined: Joined | None) -> int:
    """Return how many pages a paper takes in the pack. One that is only named takes one."""
    return len(joined.wide) if joined else 1


def join(frame: bytes, papers: Mapping[int, Joined]) -> bytes:
    """Draw the pages of the papers onto those of the PDF ``frame``. ``papers``: by the page on which each begins."""
    writer = PdfWriter(clone_from=BytesIO(frame))
    # The frame alone was archival and tagged; what is drawn onto it was made by others.
    for claim in ("/Metadata", "/OutputIntents"):
        writer.root_object.pop(claim, None)
    # All stay open until the end: what two pages share is copied once, and known by the reader it came from.
    readers = []
    for first_page, paper in papers.items():
        reader = open_pdf(paper.content)
        pictures = {number: open_pdf(picture) for number, picture in paper.pictures.items()}
        readers += [reader, *pictures.values()]
        for number, page in enumerate(reader.pages):
            onto = writer.pages[first_page + number]
            room = RectangleObject((SIDE, BOTTOM, onto.mediabox.width - SIDE, onto.mediabox.height - TOP))
            if number in pictures:
                draw(writer, onto, pictures[number].pages[0], room)
            else:
                draw(writer, onto, page, room)
            for link in links_of(page, room):
                writer.add_annotation(first_page + number, link)
    out = BytesIO()
    writer.write(out)
    return out.getvalue()


def open_pdf(content: bytes) -> PdfReader:
    """Open a PDF, which may be encrypted with an empty password."""
    reader = PdfReader(BytesIO(content))
    if reader.is_encrypted:
        reader.decrypt("")
    return reader


def notes_of(page: PageObject) -> list[Any]:
    """Return the annotations that lie above a page's content: links, fields, stamps, boxes, signatures."""
    found = (note.get_object() for note in page.annotations or ())
    return [note for note in found if isinstance(note, DictionaryObject)]


def _place(page: PageObject, room: RectangleObject) -> Transformation:
    """Return the transformation that puts the page upright in the middle of ``room``, as large as it fits."""
    box = page.cropbox
    rotation = page.rotation % 360
    width = float(box.width)
    height = float(box.height)
    # Turning about the origin swings the page out of view, and this shift brings its corner back there.
    shift = {0: (0.0, 0.0), 90: (0.0, width), 180: (width, height), 270: (height, 0.0)}[rotation]
    upright = Transformation().translate(-float(box.left), -float(box.bottom)).rotate(-rotation).translate(*shift)
    if rotation in {90, 270}:
        width = float(box.height)
        height = float(box.width)
    scale = min(room.width / width, room.height / height, MOST_ENLARGED)
    left = room.left + (room.width - width * scale) / 2
    bottom = room.bottom + (room.height - height * scale) / 2
    return upright.scale(scale).translate(left, bottom)


def draw(writer: PdfWriter, onto: PageObject, page: PageObject, room: RectangleObject) -> None:
    """Draw the content of ``page`` into ``room`` on the page ``onto`` of ``writer``."""
    form = _as_form(writer, page, room)
    # The frame's pages may share their resources, so this one gets its own copy before the paper is added.
    shared: Any = onto["/Resources"].get_object()
    resources = shared.clone(writer, force_duplicate=True)
    forms = DictionaryObject(resources.get("/XObject", DictionaryObject()).get_object())
    forms[NameObject("/Paper")] = _store(writer, form.flate_encode())
    resources[NameObject("/XObject")] = forms
    onto[NameObject("/Resources")] = resources

    # "q" and "Q" save and restore the graphics state, so that nothing the frame has set applies to the paper.
    before = DecodedStreamObject()
    before.set_data(b"q\n")
    after = DecodedStreamObject()
    after.set_data(b"\nQ q /Paper Do Q\n")
    contents = ArrayObject([_store(writer, before)])
    if "/Contents" in onto:
        contents.append(onto.raw_get("/Contents"))
    contents.append(_store(writer, after))
    onto[NameObject("/Contents")] = contents


def _as_form(writer: PdfWriter, page: PageObject, room: RectangleObject) -> DecodedStreamObject:
    """Return the page as a form XObject that appears in ``room`` when it is drawn."""
    contents = page.get_contents()
    resources: Any = page.get("/Resources", DictionaryObject()).get_object()
    form = DecodedStreamObject()
    form.set_data(b"" if contents is None else contents.get_data())
    form.update(
        {
            NameObject("/Type"): NameObject("/XObject"),
            NameObject("/Subtype"): NameObject("/Form"),
            NameObject("/BBox"): ArrayObject(FloatObject(edge) for edge in page.cropbox),
            NameObject("/Matrix"): ArrayObject(FloatObject(part) for part in _place(page, room).ctm),
            NameObject("/Resources"): resources.clone(writer),
        }
    )
    return form


def _store(writer: PdfWriter, stream: StreamObject) -> IndirectObject | None:
    """Put a new stream into the file and return its reference: ``clone`` numbers what has this attribute."""
    stream.indirect_reference = None
    return stream.clone(writer).indirect_reference


def links_of(page: PageObject, room: RectangleObject) -> list[Link]:
    """Return the page's links to the web, moved to where their text is once the page is drawn into ``room``."""
    links = []
    for note in notes_of(page):
        if "/A" not in note or "/URI" not in note["/A"]:
            continue
        placement = _place(page, room)
        edges = [float(edge.get_object()) for edge in note["/Rect"]]
        x1, y1 = placement.apply_on(edges[:2])
        x2, y2 = placement.apply_on(edges[2:])
        rect = (min(x1, x2), min(y1, y2), max(x1, x2), max(y1, y2))  # a rotation swaps the corners
        links.append(Link(rect=rect, url=str(note["/A"]["/URI"])))
    return links
