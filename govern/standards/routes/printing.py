"""An adopted edition as a PDF, or as a page to print."""

from collections.abc import Mapping
from typing import Any

from flask import make_response, url_for
from werkzeug.wrappers import Response

from govern.finance.invoices.queries.papers import sender_on
from govern.kernel.errors import NotFoundError
from govern.services.attachments.queries import read_paper
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.queries import content_of
from govern.services.files.routes import send_made_pdf, why_no_pdf
from govern.services.viewer.handlers import render_joined
from govern.services.viewer.queries import count_pictures, layout_of, list_pictures
from govern.services.viewer.rules.pictures import as_data_url
from govern.services.viewer.rules.renderer import Joined
from govern.standards.queries.documents import find_edition_paper, list_annexes
from govern.standards.queries.editions import AdoptedEdition, in_force, list_courses
from govern.standards.routes.blueprint import bp
from govern.standards.rules.access import may_read_standards
from govern.web.access import allow
from govern.web.pdf import Document, render_document, render_print

TEMPLATE = "standards/edition_paper.html"
JOINED = "authors-document"


def _get_adopted(edition_id: int) -> AdoptedEdition:
    for course in list_courses(today_here()):
        if course.edition.id == edition_id and course.adoptions:
            return course.adoptions[-1]
    raise NotFoundError


def _context(adopted: AdoptedEdition) -> dict[str, Any]:
    today = today_here()
    paper = find_edition_paper(adopted.edition, adopted.text)
    rendering = paper.rendering if paper else None
    return {
        "paper": paper,
        "layout": layout_of(rendering) if rendering else None,
        "drawn": count_pictures(rendering) if rendering else 0,
        "annexes": list_annexes(adopted),
        "joined_id": JOINED,
        "language": get_cluster().locale,
        "sender": sender_on(today),
        "adopted": adopted,
        "today": today,
        "is_in_force": any(current.edition.id == adopted.edition.id for current in in_force(today)),
    }


@bp.get("/editions/<int:adopted_id>/print")
@allow(may_read_standards, adopted=_get_adopted)
def print_edition(adopted: AdoptedEdition) -> Response:
    paper = find_edition_paper(adopted.edition, adopted.text)

    def picture_url(number: int) -> str:
        return url_for("attachments.picture", paper_id=paper and paper.id, number=number)

    return make_response(render_print(TEMPLATE, notice=why_no_pdf(), picture_url=picture_url, **_context(adopted)))


@bp.get("/editions/<int:adopted_id>/pdf")
@allow(may_read_standards, adopted=_get_adopted)
def edition_pdf(adopted: AdoptedEdition) -> Response:
    name = f"{adopted.standard.code}-{adopted.edition.label}"
    return send_made_pdf(lambda: _make_pdf(adopted), name, url_for(".print_edition", adopted_id=adopted.edition.id))


def _make_pdf(adopted: AdoptedEdition) -> bytes:
    """Make the PDF, with the pages of the author's PDF behind it, or her Word file as it is shown."""
    paper = find_edition_paper(adopted.edition, adopted.text)
    rendering = paper.rendering if paper else None
    files = {}
    if paper and rendering and rendering.pages:
        files[JOINED] = read_paper(paper).content

    def make_frame(joinable: Mapping[str, Joined]) -> Document:
        pictures = list_pictures(rendering) if rendering and not joinable else []

        def picture_url(number: int) -> str:
            return as_data_url(content_of(pictures[number - 1]))

        joined = joinable.get(JOINED)
        return Document(render_document(TEMPLATE, joined=joined, picture_url=picture_url, **_context(adopted)))

    return render_joined(files, make_frame)
