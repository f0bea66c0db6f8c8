"""The page of a certificate, and what it shares with the certificate on paper."""

from json import loads
from typing import Any

from flask import url_for
from werkzeug.wrappers import Response

from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.services.audit.queries.checkpoints import list_cosignatures
from govern.services.cluster.queries import day_at_the_time, get_cluster
from govern.services.documents.queries.signatures import list_signed_files
from govern.services.documents.rules.wording import Addition
from govern.voting.votes import signals
from govern.voting.votes.models import Certificate, Decision
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.advice import stricter_words
from govern.voting.votes.queries.certificates import translate_sentences
from govern.voting.votes.queries.documents import list_documents
from govern.voting.votes.queries.reach import describe_certified_counts
from govern.voting.votes.queries.subjects import list_subject_lines
from govern.voting.votes.queries.votes import (
    VoteDetail,
    find_annulment,
    find_certificate,
    get_vote_detail,
    list_recused,
)
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.routes.figures import figures_in_words, turnout_in_words
from govern.voting.votes.rules.access import may_read_certificate, may_read_recusal_grounds
from govern.voting.votes.rules.decisions import CERTIFICATE_DOCUMENT, ONLY_ADVICE
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.voting.votes.rules.results import read_motion_result
from govern.voting.votes.rules.ties import describe_ties
from govern.web.access import actor, allow
from govern.web.pages import page


def describe_certificate(detail: VoteDetail, decision: Decision, certificate: Certificate) -> dict[str, Any]:
    """Return what a certificate says, in the language now in force: the decision first, then what it rests on."""
    document = loads(certificate.document)
    for part in ("sentences", "steps"):
        if part in document:
            document[part] = [_reword(sentence) for sentence in translate_sentences(detail, document[part])]
    stored = loads(decision.result)
    headline = labels.result_words(stored)
    figures = []
    if detail.vote.kind is VoteKind.MOTION:
        result = read_motion_result(detail.rule, stored)
        headline = labels.headline(detail.rule, result)
        figures = figures_in_words(detail.rule, result)
    return {
        "found": certificate,
        "document": document,
        "headline": headline,
        "tie_words": describe_ties(stored),
        "missed": describe_certified_counts(document.get("missed", {})),
        "footing": ONLY_ADVICE if decision.advisory else stricter_words(detail.vote),
        "tallies": figures,
        "turnout": turnout_in_words(stored, in_room=detail.vote.room is not None),
        "subjects": detail.beside(list_subject_lines(detail.motion.id)),
        "documents": list_documents(detail.motion.id),
        "currency": get_cluster().currency,
    }


def _reword(sentence: str) -> str:
    # The counting engine's sentence is part of every stored result, but a reader takes it for a quorum that was missed.
    if sentence == "There is no quorum.":
        return _("No quorum is needed.")
    return sentence


def tell_annulment(decision_id: int, *, with_reason: bool) -> list[Addition]:
    """Return what every certificate about an annulled decision must say; nothing for any other decision."""
    annulment = find_annulment(decision_id)
    if annulment is None:
        return []
    name = annulment.annulled_by
    if with_reason:
        text = _("This decision was annulled by %(name)s. Reason: %(reason)s", name=name, reason=annulment.reason)
    else:
        text = _("This decision was annulled by %(name)s.", name=name)
    return [Addition(day_at_the_time(annulment.annulled_at), text, corrects=True)]


@bp.get("/<int:vote_id>/certificate")
@allow(may_read_certificate, vote=get_vote_detail)
def certificate(vote: VoteDetail) -> Response:
    """Show the signed certificate of a declared decision, to read and to print."""
    decision = vote.decision
    if decision is None or not decision.numbered:
        raise NotFoundError
    values: dict[str, Any] = {
        "vote": vote,
        "outcome": labels.outcome_tag(decision.outcome, advisory=decision.advisory),
        "annulment": find_annulment(decision.id) if vote.vote.annulled_at else None,
        "hidden": barred_for(actor(), vote.vote).hides(vote.vote.id),
    }
    found = find_certificate(decision.id)
    # The decision is older than certificates.
    if found is None:
        return page("votes/certificate.html", found=None, **values)

    values |= describe_certificate(vote, decision, found)
    kind_pages = signals.kind_pages.find(vote.vote.kind)
    # An election adds a part of its own.
    if kind_pages is not None:
        values |= kind_pages.certified(values["document"])
        values["part"] = kind_pages.certificate
    # After an annulment, a declined seat or a corrected count the PDF is a new file that says so, which no seal covers.
    is_corrected = values["annulment"] or values.get("declined") or decision.corrected_counts
    has_whole_file = not values["hidden"] and not is_corrected
    return page(
        "votes/certificate.html",
        cosignatures=list_cosignatures(decision.id),
        grounds=list_recused(vote.vote.id) if may_read_recusal_grounds(actor()) else {},
        paper_href=url_for("overview.certificate_pdf", decision_id=decision.number),
        signed_files=list_signed_files(CERTIFICATE_DOCUMENT, decision.id) if has_whole_file else [],
        **values,
    )
