"""Put the document that was voted on into one of Govern's PDFs, or onto its page to print.

The template includes ``votes/printed_document.html`` at its end, and gets a ``PrintedDocument`` as ``printed``.
"""

from collections.abc import Callable, Mapping
from typing import NamedTuple

from flask import url_for

from govern.services.attachments.models import Attachment
from govern.services.attachments.queries import read_paper
from govern.services.files.queries import content_of
from govern.services.viewer.handlers import render_joined
from govern.services.viewer.queries import count_pictures, layout_of, list_pictures
from govern.services.viewer.rules.pictures import as_data_url
from govern.services.viewer.rules.renderer import Joined
from govern.texts.layout import Layout, paragraphs_in
from govern.web import pdf

JOINED_ID = "authors-document"
MOST_PARAGRAPHS = 1000
"""Of a Word file that is laid out in a PDF, with the cells of its tables. Many more take longer than a PDF may."""


class PrintedDocument(NamedTuple):
    """``pictures``: the address of each page or embedded picture. ``joined``: the pages of a PDF, in their place.

    ``is_too_long``: it is not printed, and travels inside the PDF as a file.
    """

    title: str
    layout: Layout
    pictures: list[str]
    joined: Joined | None = None
    joined_id: str = JOINED_ID
    is_too_long: bool = False


def for_printing(paper: Attachment | None) -> PrintedDocument | None:
    """Return a document for a page to print, from which the browser fetches its pictures."""
    if paper is None or paper.rendering is None:
        return None
    numbers = range(1, count_pictures(paper.rendering) + 1)
    pictures = [url_for("attachments.picture", paper_id=paper.id, number=number) for number in numbers]
    return PrintedDocument(paper.title, layout_of(paper.rendering), pictures)


def for_pdf(paper: Attachment | None, joined: Joined | None = None) -> PrintedDocument | None:
    """Return a document for a PDF, which fetches nothing."""
    if paper is None or paper.rendering is None:
        return None
    layout = layout_of(paper.rendering)
    if not layout.pages and len(list(paragraphs_in(layout.blocks))) > MOST_PARAGRAPHS:
        return PrintedDocument(paper.title, layout, [], is_too_long=True)
    files = [] if joined else list_pictures(paper.rendering)
    pictures = [as_data_url(content_of(file)) for file in files]
    return PrintedDocument(paper.title, layout, pictures, joined)


def render_with_document(paper: Attachment | None, write_html: Callable[[PrintedDocument | None], str]) -> bytes:
    """Return a PDF that ends in this document. The pages of an author's PDF keep their text."""
    files = {}
    if paper and paper.rendering and paper.rendering.pages:
        files[JOINED_ID] = read_paper(paper).content

    def make_frame(joinable: Mapping[str, Joined]) -> pdf.Document:
        printed = for_pdf(paper, joinable.get(JOINED_ID))
        inside = []
        if paper and printed and printed.is_too_long:
            inside.append(pdf.Attachment(paper.name, read_paper(paper).content, paper.title, "Supplement"))
        return pdf.Document(write_html(printed), inside)

    return render_joined(files, make_frame)
