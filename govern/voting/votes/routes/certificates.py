"""The page of a certificate, and what it shares with the certificate on paper."""

from json import loads
from typing import Any

from flask import url_for
from werkzeug.wrappers import Response

from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.services.audit.queries.checkpoints import list_cosignatures
from govern.services.cluster.queries import day_here, get_cluster
from govern.services.documents.queries.signatures import list_signed_files
from govern.services.documents.rules import Addition
from govern.voting.votes import signals
from govern.voting.votes.models import Certificate, Decision
from govern.voting.votes.queries.access import barred_for
from govern.voting.votes.queries.decisions import in_words
from govern.voting.votes.queries.votes import (
    VoteDetail,
    find_annulment,
    find_certificate,
    get_vote_detail,
    list_recused,
    list_subject_lines,
)
from govern.voting.votes.routes import bp, labels
from govern.voting.votes.routes.figures import figures_in_words, turnout_in_words
from govern.voting.votes.rules.access import may_read_certificate, reads_grounds
from govern.voting.votes.rules.decisions import CERTIFICATE_DOCUMENT, read_motion_result
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.web.access import actor, allow
from govern.web.pages import page


def describe_certificate(sheet: VoteDetail, decision: Decision, certificate: Certificate) -> dict[str, Any]:
    """Return what a certificate says, in the language now in force: the decision first, then what it rests on."""
    document = loads(certificate.document)
    for part in ("sentences", "steps"):
        if part in document:
            document[part] = in_words(sheet, document[part])
    stored = loads(decision.result)
    headline = labels.result_words(stored)
    figures = []
    if sheet.vote.kind is VoteKind.MOTION:
        result = read_motion_result(sheet.rule, stored)
        headline = labels.headline(sheet.rule, result)
        figures = figures_in_words(sheet.rule, result)
    return {
        "found": certificate,
        "document": document,
        "headline": headline,
        "figures": figures,
        "turnout": turnout_in_words(stored),
        "subjects": sheet.beside(list_subject_lines(sheet.motion.id)),
        "currency": get_cluster().currency,
    }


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
    return [Addition(day_here(annulment.annulled_at), text, corrects=True)]


@bp.get("/<int:vote_id>/certificate")
@allow(may_read_certificate, vote=get_vote_detail)
def certificate(vote: VoteDetail) -> Response:
    """What was certified, to read and to print."""
    decision = vote.decision
    if decision is None:
        raise NotFoundError
    shown: dict[str, Any] = {
        "vote": vote,
        "outcome": labels.OUTCOMES[decision.outcome],
        "annulment": find_annulment(decision.id) if vote.vote.annulled_at else None,
        "hidden": barred_for(actor(), vote.vote).hides(vote.vote.id),
    }
    found = find_certificate(decision.id)
    if found is None:
        return page("votes/certificate.html", found=None, **shown)

    shown |= describe_certificate(vote, decision, found)
    kind_pages = signals.kind_pages.find(vote.vote.kind)
    if kind_pages is not None:
        shown |= kind_pages.certified(shown["document"])
        shown["part"] = kind_pages.certificate
    # The PDF of an annulled certificate is a new file with the annulment on it, which no seal covers.
    has_whole_file = not shown["hidden"] and not shown["annulment"]
    return page(
        "votes/certificate.html",
        cosignatures=list_cosignatures(decision.id),
        grounds=list_recused(vote.vote.id) if reads_grounds(actor()) else {},
        paper_href=url_for("overview.certificate_pdf", decision_id=decision.number),
        signed_files=list_signed_files(CERTIFICATE_DOCUMENT, decision.id) if has_whole_file else [],
        **shown,
    )
