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
from govern.texts.layout import Layout
from govern.web.pdf import Document

JOINED_ID = "authors-document"


class PrintedDocument(NamedTuple):
    """``pictures``: the address of each page or embedded picture. ``joined``: the pages of a PDF, in their place."""

    title: str
    layout: Layout
    pictures: list[str]
    joined: Joined | None = None
    joined_id: str = JOINED_ID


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
    files = [] if joined else list_pictures(paper.rendering)
    pictures = [as_data_url(content_of(file)) for file in files]
    return PrintedDocument(paper.title, layout_of(paper.rendering), pictures, joined)


def render_with_document(paper: Attachment | None, write_html: Callable[[PrintedDocument | None], str]) -> bytes:
    """Return a PDF that ends in this document. The pages of an author's PDF keep their text."""
    files = {}
    if paper and paper.rendering and paper.rendering.pages:
        files[JOINED_ID] = read_paper(paper).content

    def make_frame(joinable: Mapping[str, Joined]) -> Document:
        return Document(write_html(for_pdf(paper, joinable.get(JOINED_ID))))

    return render_joined(files, make_frame)
