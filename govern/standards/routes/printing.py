"""An adopted edition as a PDF, or as a page to print."""

from typing import Any

from flask import make_response, url_for
from werkzeug.wrappers import Response

from govern.finance.invoices.queries.papers import sender_on
from govern.kernel.errors import NotFoundError
from govern.reviews.queries.letters import list_reservations
from govern.reviews.routes.reservations import show_reservations
from govern.services.attachments.models import Attachment
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.files.routes import send_made_pdf, why_no_pdf
from govern.standards.queries.documents import find_edition_paper, list_annexes
from govern.standards.queries.editions import AdoptedEdition, in_force, list_courses
from govern.standards.routes.blueprint import bp
from govern.standards.rules.access import may_read_standards
from govern.voting.votes.routes.printed_document import PrintedDocument, for_printing, render_with_document
from govern.web.access import allow
from govern.web.pdf import render_document, render_print

TEMPLATE = "standards/edition_paper.html"


def _get_adopted(edition_id: int) -> AdoptedEdition:
    for course in list_courses(today_here()):
        if course.edition.id == edition_id and course.adoptions:
            return course.adoptions[-1]
    raise NotFoundError


def _context(adopted: AdoptedEdition, paper: Attachment | None) -> dict[str, Any]:
    today = today_here()
    # The paper is in the cluster's language, whoever fetches it.
    with translated_for():
        reservations = show_reservations(list_reservations([adopted.number]))
    return {
        "language": get_cluster().locale,
        "sender": sender_on(today),
        "reservations": reservations,
        "adopted": adopted,
        "documents": [*filter(None, [paper]), *list_annexes(adopted)],
        "today": today,
        "is_in_force": any(current.edition.id == adopted.edition.id for current in in_force(today)),
    }


@bp.get("/editions/<int:adopted_id>/print")
@allow(may_read_standards, adopted=_get_adopted)
def print_edition(adopted: AdoptedEdition) -> Response:
    paper = find_edition_paper(adopted.edition, adopted.text)
    html = render_print(TEMPLATE, notice=why_no_pdf(), printed=for_printing(paper), **_context(adopted, paper))
    return make_response(html)


@bp.get("/editions/<int:adopted_id>/pdf")
@allow(may_read_standards, adopted=_get_adopted)
def edition_pdf(adopted: AdoptedEdition) -> Response:
    paper = find_edition_paper(adopted.edition, adopted.text)

    def write_html(printed: PrintedDocument | None) -> str:
        return render_document(TEMPLATE, printed=printed, **_context(adopted, paper))

    name = f"{adopted.standard.code}-{adopted.edition.label}"
    instead = url_for(".print_edition", adopted_id=adopted.edition.id)
    return send_made_pdf(lambda: render_with_document(paper, write_html), name, instead)
