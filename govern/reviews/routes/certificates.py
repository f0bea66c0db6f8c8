"""The certificate that a department did not object: its page, and the issued document."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from flask import url_for
from flask_babel import gettext as _
from sqlalchemy import BindParameter, and_, bindparam, or_, select
from werkzeug.wrappers import Response

from govern.database import Instant
from govern.finance.invoices.queries.papers import letterhead_on
from govern.kernel import clock
from govern.reviews.models import Review
from govern.reviews.queries.certificates import Certificate, get_certificate
from govern.reviews.queries.reviews import ReviewLine, get_line, get_review
from govern.reviews.routes.blueprint import bp
from govern.reviews.routes.reviews import check_papers
from govern.reviews.rules.access import may_read_reviews
from govern.reviews.rules.clock import CERTIFICATE_DOCUMENT, CORRECTION_PERIOD, Answer, ReviewState
from govern.services.cluster.queries import day_here, get_cluster
from govern.services.documents.handlers.rendering import as_issued, draft_wording
from govern.services.documents.queries.issued import get_issued
from govern.services.documents.routes.copies import send_copy, send_print
from govern.services.documents.rules.wording import Copy, Wording
from govern.services.documents.signals import DocumentKind
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.routes.certificates import tell_annulment
from govern.web import formats
from govern.web.access import allow
from govern.web.pages import page


def _describe(line: ReviewLine) -> dict[str, Any]:
    """Return the template values for a certificate, or raise NotFoundError if the review has none."""
    cluster = get_cluster()
    certificate = get_certificate(line, cluster.zone)
    return {"certificate": certificate, "line": line, "deadline": _deadline(certificate), "currency": cluster.currency}


def _deadline(certificate: Certificate) -> list[tuple[str, str]]:
    """Return how the deadline was worked out, as (label, value)."""
    review = certificate.line.review
    written = formats.current()
    rows = [
        (_("Department informed (day 0)"), written.moment_text(review.notified_at)),
        (_("Calendar days to respond"), written.number(review.days)),
    ]
    for pause in certificate.line.pauses:
        answered = _("none")
        if pause.answered_at:
            answered = written.moment_text(pause.answered_at)
        rows.append((_("Question asked, deadline paused"), written.moment_text(pause.asked_at)))
        rows.append((_("Question answered, clock resumed"), answered))
    rows.append((_("Days paused"), written.number(certificate.reading.moved)))
    rows.append((_("Days used"), written.number(certificate.reading.used)))
    rows.append((_("Last day to respond (by midnight)"), written.day(certificate.reading.last_day)))
    if certificate.line.state is ReviewState.DEEMED or review.answered_at is None:
        rows.append((_("Answers received by then"), _("none")))
    else:
        rows.append((_("No objection declared"), written.moment_text(review.answered_at)))
    return rows


def draft_certificates(review_ids: Sequence[int]) -> dict[int, Wording]:
    with as_issued():
        return {review_id: _draft(get_line(review_id)) for review_id in review_ids}


def _draft(line: ReviewLine) -> Wording:
    ended_on = day_here(line.review.answered_at or line.review.ends_at)
    return draft_wording(
        "reviews/certificate_paper.html",
        file_name=f"no-objection-{line.number}-{line.id}",
        sender=letterhead_on(ended_on),
        **_describe(line),
    )


def get_copy(review_id: int) -> Copy:
    issued = get_issued(CERTIFICATE_DOCUMENT, review_id)
    decision_id = get_review(review_id).decision_id
    return Copy(issued, tell_annulment(decision_id, with_reason=True))


def _ago(span: timedelta) -> BindParameter[datetime]:
    """Return the instant so long before the moment at which the statement runs."""
    return bindparam(None, callable_=lambda: clock.now() - span, type_=Instant)


_ANSWER_IS_FINAL = and_(Review.answer == Answer.NO_OBJECTION, Review.answered_at <= _ago(CORRECTION_PERIOD))
_IS_DEEMED = and_(Review.deeming_recorded_at.is_not(None), Review.ends_at <= _ago(timedelta()))
CERTIFIED = select(Review.id).where(or_(_ANSWER_IS_FINAL, _IS_DEEMED))
KIND = DocumentKind(draft_certificates, CERTIFIED, to_seal=get_copy)


@bp.get("/<int:review_id>/certificate")
@allow(may_read_reviews, review=get_line)
def certificate(review: ReviewLine) -> Response:
    """Show that the department did not object, and how its deadline was worked out."""
    check_papers(get_vote(review.vote_id))
    annulment = tell_annulment(review.review.decision_id, with_reason=True)
    return page("reviews/certificate.html", annulment=annulment, **_describe(review))


@bp.get("/<int:review_id>/certificate/print")
@allow(may_read_reviews, review=get_line)
def print_certificate(review: ReviewLine) -> Response:
    check_papers(get_vote(review.vote_id))
    return send_print(get_copy(review.id))


@bp.get("/<int:review_id>/certificate.pdf")
@allow(may_read_reviews, review=get_line)
def certificate_pdf(review: ReviewLine) -> Response:
    check_papers(get_vote(review.vote_id))
    return send_copy(get_copy(review.id), url_for("reviews.print_certificate", review_id=review.id))
