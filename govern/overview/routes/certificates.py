"""The certificate of a decision on paper and as PDF, with the signed document inside, so that anybody can check it."""

import json
from collections.abc import Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from flask import url_for
from sqlalchemy import select
from werkzeug.wrappers import Response

from govern.finance.invoices.queries.papers import letterhead_on
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import in_fours
from govern.overview.queries.dossier import DeclaredVote, decision_of, get_counted_head
from govern.overview.routes.blueprint import bp
from govern.overview.rules.access import may_read_dossier
from govern.reviews.queries.reviews import reviews_of
from govern.services.audit.queries.checkpoints import list_cosignatures, prove_witnessed
from govern.services.cluster.queries import day_at_the_time, day_here, translated_for
from govern.services.documents.actions.fixing import fix_documents
from govern.services.documents.handlers.rendering import as_issued, draft_block, draft_wording
from govern.services.documents.queries.issued import get_issued
from govern.services.documents.routes.copies import send_copy, send_print
from govern.services.documents.rules.wording import Addition, Copy, EmbeddedFile, Wording, with_parts
from govern.services.documents.signals import DocumentKind
from govern.voting.elections.queries.particulars import describe_elections
from govern.voting.elections.routes import labels as contest_words
from govern.voting.elections.rules.particulars import Candidate, decline_words, term_words
from govern.voting.votes.models import Certificate, Decision
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.decisions import get_decision
from govern.voting.votes.queries.votes import find_certificate, get_vote_detail
from govern.voting.votes.routes.certificates import describe_certificate, tell_annulment
from govern.voting.votes.routes.figures import describe_corrections
from govern.voting.votes.routes.labels import outcome_tag
from govern.voting.votes.rules.decisions import CERTIFICATE_DOCUMENT
from govern.web.access import actor, allow

TEMPLATE = "overview/certificate.html"
WORDS = "words"
PARTS = ("result", WORDS, "certified", "annex")
"""Blocks of the template. ``WORDS`` is withheld from whoever had a conflict of interest."""


def fix_certificate(decision: Decision, *_declared: object) -> None:
    if not decision.recorded:
        fix_documents(CERTIFICATE_DOCUMENT, [decision.id])


def draft_certificates(decision_ids: Sequence[int]) -> dict[int, Wording]:
    with as_issued():
        return {decision_id: _draft(get_decision(decision_id)) for decision_id in decision_ids}


def _draft(decision: Decision) -> Wording:
    """Word the certificate of a decision, or raise NotFoundError for one that was never certified."""
    certificate = find_certificate(decision.id)
    if certificate is None:
        raise NotFoundError
    detail = get_vote_detail(decision.vote_id)
    context: dict[str, Any] = describe_certificate(detail, decision, certificate) | {
        "vote": detail,
        "outcome": outcome_tag(decision.outcome, advisory=decision.advisory).word,
        "sender": letterhead_on(day_here(certificate.certified_at)),
        "say": contest_words,
        "terms_of_office": [line for candidate in _list_candidates(decision) if (line := term_words(candidate))],
        "awaits_review": bool(reviews_of(decision.id)),
    }
    # The signed original travels inside the PDF, so that whoever holds the file can check it.
    original = {
        "document": certificate.document,
        "document_hash": certificate.document_hash,
        "public_key": certificate.public_key,
        "signature": certificate.signature,
    }
    embedded = EmbeddedFile("certificate.json", json.dumps(original).encode(), "The signed certificate", "Source")
    wording = draft_wording(TEMPLATE, file_name=f"certificate-{decision.number}", files=[embedded], **context)
    parts = {part: draft_block(TEMPLATE, part, **context) for part in PARTS}
    return replace(wording, parts=parts)


def get_copy(decision_id: int, *, hidden: bool = False) -> Copy:
    """Return the certificate with what happened since, and its witnesses. ``hidden``: without the matter's words."""
    issued = get_issued(CERTIFICATE_DOCUMENT, decision_id)
    if hidden:
        issued = with_parts(issued, {**issued.wording.parts, WORDS: ""})
    additions = _corrected_counts(decision_id, with_reason=not hidden)
    additions += _declined_seats(decision_id) + tell_annulment(decision_id, with_reason=not hidden)
    additions += _witnesses(decision_id)
    proofs = [EmbeddedFile(name, content) for name, content in prove_witnessed(decision_id).items()]
    return Copy(issued, additions, proofs, incomplete=hidden)


def _corrected_counts(decision_id: int, *, with_reason: bool) -> list[Addition]:
    additions = []
    with translated_for():
        for on, sentence, reason in describe_corrections(get_decision(decision_id)):
            text = f"{sentence!s} {_('Reason')!s}: {reason}" if with_reason else sentence
            additions.append(Addition(on, text, corrects=True))
    return additions


def _list_candidates(decision: Decision) -> list[Candidate]:
    election = describe_elections([decision.vote_id]).get(decision.vote_id)
    return election.candidates if election else []


def _declined_seats(decision_id: int) -> list[Addition]:
    additions = []
    for candidate in _list_candidates(get_decision(decision_id)):
        if candidate.declined_on:
            additions.append(
                Addition(date.fromisoformat(candidate.declined_on), decline_words(candidate), corrects=True)
            )
    return additions


def _witnesses(decision_id: int) -> list[Addition]:
    additions = []
    for cosignature in list_cosignatures(decision_id):
        text = _(
            "Seen by the witness %(name)s.\nKey: %(key)s\nSignature: %(signature)s",
            name=cosignature.name,
            key=cosignature.key,
            signature=in_fours(cosignature.line.split()[-1]),
        )
        additions.append(Addition(day_at_the_time(cosignature.signed_at), text))
    return additions


KIND = DocumentKind(draft_certificates, select(Certificate.decision_id), to_seal=get_copy)


def _copy_for_reader(declared: DeclaredVote) -> Copy:
    vote = declared.detail.vote
    hidden = barred_for(actor(), vote).hides(vote.id)
    return get_copy(decision_of(declared.detail).id, hidden=hidden)


@bp.get("/decisions/<number:decision_id>/certificate")
@allow(may_read_dossier, decision=get_counted_head)
def certificate(decision: DeclaredVote) -> Response:
    return send_print(_copy_for_reader(decision))


@bp.get("/decisions/<number:decision_id>/certificate.pdf")
@allow(may_read_dossier, decision=get_counted_head)
def certificate_pdf(decision: DeclaredVote) -> Response:
    instead = url_for("overview.certificate", decision_id=decision_of(decision.detail).number)
    return send_copy(_copy_for_reader(decision), instead)
