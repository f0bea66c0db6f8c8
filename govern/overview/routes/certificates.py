"""The certificate of a decision on paper and as PDF, with the signed document inside, so that anybody can check it."""

import json
from typing import Any

from flask import Response, make_response, url_for
from werkzeug.wrappers import Response as Answer

from govern.finance.invoices.queries.billing import sender_on
from govern.kernel.errors import NotFoundError
from govern.overview import rules
from govern.overview.queries.dossier import Declared, decision_of, get_declared
from govern.overview.routes import bp
from govern.overview.routes.words import OUTCOMES
from govern.services.cluster.queries import get_cluster, today_here, translated_for
from govern.services.files.routes import send_pdf, why_no_pdf
from govern.voting.elections.routes import words as contest_words
from govern.voting.votes.queries.certificates import in_words
from govern.voting.votes.queries.life import find_annulment, find_certificate
from govern.voting.votes.queries.records import VoteDetail
from govern.web.access import allow
from govern.web.documents import render_document, render_print
from govern.web.pdf import Attachment, Document

TEMPLATE = "overview/certificate.html"


def _context(sheet: VoteDetail) -> dict[str, Any]:
    """What the template wants; NotFoundError for a decision that was never certified."""
    decision = decision_of(sheet)
    if (found := find_certificate(decision.id)) is None:
        raise NotFoundError
    document, cluster = json.loads(found.document), get_cluster()
    with translated_for():
        document |= {part: in_words(sheet, document[part]) for part in ("sentences", "steps") if part in document}
    return {
        "found": found,
        "document": document,
        "sheet": sheet,
        "outcome": OUTCOMES[decision.outcome][1],
        "annulment": find_annulment(decision.id) if sheet.vote.annulled_at else None,
        "sender": sender_on(today_here()),
        "language": cluster.locale,
        "say": contest_words,
        "currency": cluster.currency,
    }


@bp.get("/decisions/<string:decision_id>/certificate")
@allow(rules.may_read_dossier, decision=get_declared)
def certificate(decision: Declared) -> Response:
    """The certificate as a page to be printed."""
    return make_response(render_print(TEMPLATE, notice=why_no_pdf(), **_context(decision.sheet)))


@bp.get("/decisions/<string:decision_id>/certificate.pdf")
@allow(rules.may_read_dossier, decision=get_declared)
def certificate_pdf(decision: Declared) -> Answer:
    """The same as PDF; the signed document, its signature and key are attached."""
    context = _context(decision.sheet)
    found, number = context["found"], context["document"]["number"]
    kept = {name: getattr(found, name) for name in ("document", "document_hash", "public_key", "signature")}
    signed = Attachment("certificate.json", json.dumps(kept).encode(), "The signed certificate", "Source")
    instead = url_for("overview.certificate", decision_id=number)
    return send_pdf(Document(render_document(TEMPLATE, **context), [signed]), f"certificate-{number}", instead)
