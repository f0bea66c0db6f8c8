"""The certificate of a decision on paper and as PDF, with the signed document inside, so that anybody can check it."""

import json
from collections.abc import Sequence
from dataclasses import replace

from flask import url_for
from sqlalchemy import select
from werkzeug.wrappers import Response

from govern.finance.invoices.queries.papers import letterhead_on
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import in_fours
from govern.overview import rules
from govern.overview.queries.dossier import Declared, decision_of, get_declared
from govern.overview.routes import bp
from govern.overview.routes.register import OUTCOMES
from govern.reviews.queries import reviews_of
from govern.services.audit.queries.checkpoints import list_cosignatures, prove_witnessed
from govern.services.cluster.queries import day_here
from govern.services.documents.actions import fix_documents
from govern.services.documents.handlers import as_issued, draft_block, draft_wording
from govern.services.documents.queries import get_issued
from govern.services.documents.routes import send_copy, send_print
from govern.services.documents.rules import Addition, Copy, EmbeddedFile, Wording, with_parts
from govern.services.documents.signals import DocumentKind
from govern.voting.elections.routes import labels as contest_words
from govern.voting.votes.models import Certificate, Decision
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.decisions import get_decision
from govern.voting.votes.queries.votes import find_certificate, get_vote_detail
from govern.voting.votes.routes.certificates import describe_certificate, tell_annulment
from govern.voting.votes.rules.decisions import CERTIFICATE_DOCUMENT
from govern.web.access import actor, allow

TEMPLATE = "overview/certificate.html"
WORDS = "words"
PARTS = ("result", WORDS, "certified", "annex")
"""Blocks of the template. ``WORDS`` is withheld from whoever had a conflict of interest."""


def fix_certificate(decision: Decision, *_declared: object) -> None:
    fix_documents(CERTIFICATE_DOCUMENT, [decision.id])


def draft_certificates(decision_ids: Sequence[int]) -> dict[int, Wording]:
    with as_issued():
        return {decision_id: _draft(get_decision(decision_id)) for decision_id in decision_ids}


def _draft(decision: Decision) -> Wording:
    """NotFoundError for a decision that was never certified."""
    certificate = find_certificate(decision.id)
    if certificate is None:
        raise NotFoundError
    sheet = get_vote_detail(decision.vote_id)
    context = describe_certificate(sheet, decision, certificate) | {
        "sheet": sheet,
        "outcome": OUTCOMES[decision.outcome][1],
        "sender": letterhead_on(day_here(certificate.certified_at)),
        "say": contest_words,
        "awaits_review": bool(reviews_of(decision.id)),
    }
    kept = {name: getattr(certificate, name) for name in ("document", "document_hash", "public_key", "signature")}
    signed = EmbeddedFile("certificate.json", json.dumps(kept).encode(), "The signed certificate", "Source")
    wording = draft_wording(TEMPLATE, file_name=f"certificate-{decision.number}", files=[signed], **context)
    return replace(wording, parts={part: draft_block(TEMPLATE, part, **context) for part in PARTS})


def get_copy(decision_id: int, *, hidden: bool = False) -> Copy:
    """Return the certificate with its annulment and its witnesses. ``hidden``: without the words of the matter."""
    issued = get_issued(CERTIFICATE_DOCUMENT, decision_id)
    if hidden:
        issued = with_parts(issued, {**issued.wording.parts, WORDS: ""})
    additions = tell_annulment(decision_id, with_reason=not hidden) + _witnesses(decision_id)
    proofs = [EmbeddedFile(name, content) for name, content in prove_witnessed(decision_id).items()]
    return Copy(issued, additions, proofs, incomplete=hidden)


def _witnesses(decision_id: int) -> list[Addition]:
    additions = []
    for cosignature in list_cosignatures(decision_id):
        text = _(
            "Seen by the witness %(name)s.\nKey: %(key)s\nSignature: %(signature)s",
            name=cosignature.name,
            key=cosignature.key,
            signature=in_fours(cosignature.line.split()[-1]),
        )
        additions.append(Addition(day_here(cosignature.signed_at), text))
    return additions


KIND = DocumentKind(draft_certificates, select(Certificate.decision_id), to_seal=get_copy)


def _copy_for_reader(declared: Declared) -> Copy:
    vote = declared.sheet.vote
    hidden = barred_for(actor(), vote).hides(vote.id)
    return get_copy(decision_of(declared.sheet).id, hidden=hidden)


@bp.get("/decisions/<string:decision_id>/certificate")
@allow(rules.may_read_dossier, decision=get_declared)
def certificate(decision: Declared) -> Response:
    return send_print(_copy_for_reader(decision))


@bp.get("/decisions/<string:decision_id>/certificate.pdf")
@allow(rules.may_read_dossier, decision=get_declared)
def certificate_pdf(decision: Declared) -> Response:
    instead = url_for("overview.certificate", decision_id=decision_of(decision.sheet).number)
    return send_copy(_copy_for_reader(decision), instead)
