"""The certificate of a review: how the department was told, what it wrote, and where each line stood."""

from collections.abc import Sequence

from flask import url_for
from sqlalchemy import select
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.finance.invoices.queries.papers import letterhead_on
from govern.kernel.errors import NotFoundError
from govern.kernel.messages import gettext as _
from govern.reviews.actions.outcomes import CERTIFICATE, LINE_CERTIFICATE
from govern.reviews.models import Letter, Review
from govern.reviews.queries.letters import list_letters, list_reservations
from govern.reviews.queries.reviews import Correspondence, ReviewLine, get_correspondence, get_line
from govern.reviews.queries.wording import list_states, write_out
from govern.reviews.routes.blueprint import bp
from govern.reviews.routes.reviews import check_papers, describe_letters
from govern.reviews.rules.access import may_read_reviews
from govern.reviews.rules.clock import ReviewState
from govern.reviews.rules.letters import ANSWERS, LETTER_PLACE
from govern.services.attachments.queries import list_papers
from govern.services.cluster.queries import day_at_the_time, get_cluster, today_here
from govern.services.documents.handlers.rendering import as_issued, draft_wording
from govern.services.documents.models import IssuedDocument
from govern.services.documents.queries.issued import get_issued
from govern.services.documents.routes.copies import send_copy, send_print
from govern.services.documents.rules.wording import Addition, Copy, Issued, Wording
from govern.services.documents.signals import DocumentKind
from govern.voting.votes.queries.votes import get_vote
from govern.voting.votes.routes.certificates import tell_annulment
from govern.web.access import allow


def draft_certificates(review_ids: Sequence[int]) -> dict[int, Wording]:
    return {key: _draft(get_correspondence(key), list_letters(key), "review") for key in review_ids}


def draft_line_certificates(line_ids: Sequence[int]) -> dict[int, Wording]:
    """Word those that a release before 0.6.0 owed for one line, and had not stored by the upgrade."""
    return {key: _draft(Correspondence([get_line(key)]), _letters_on(key), "no-objection") for key in line_ids}


def _letters_on(line_id: int) -> list[Letter]:
    letters = list_letters(get_correspondence(line_id).id)
    return [letter for letter in letters if any(part.review_id == line_id for part in letter.parts)]


def _draft(review: Correspondence, letters: Sequence[Letter], name: str) -> Wording:
    with as_issued():
        return draft_wording(
            "reviews/certificate_paper.html",
            file_name=f"{name}-{review.first.number}-{review.id}",
            sender=letterhead_on(today_here()),
            today=today_here(),
            currency=get_cluster().currency,
            reservations=list_reservations([review.first.number]),
            **describe_letters(review, letters),
        )


def get_copy(review_id: int) -> Copy:
    """Return the certificate of a review with what has happened since, or raise NotFoundError until it is issued."""
    review = get_correspondence(review_id)
    last_printed = review.first.review.certified_up_to
    if last_printed is None:
        raise NotFoundError
    issued = get_issued(CERTIFICATE, review.id)
    issued_at = db.session.scalar(select(IssuedDocument.fixed_at).filter_by(kind=CERTIFICATE, subject_id=review.id))
    later = []
    for letter in list_letters(review.id):
        is_undone_since = letter.undone_at and issued_at and letter.undone_at >= issued_at
        if letter.id > last_printed or is_undone_since:
            later.append(letter)
    return _with_additions(issued, later, review.lines)


def get_line_copy(line_id: int) -> Copy:
    later = [letter for letter in _letters_on(line_id) if letter.by_id is not None]
    return _with_additions(get_issued(LINE_CERTIFICATE, line_id), later, [get_line(line_id)])


def _with_additions(issued: Issued, later: Sequence[Letter], lines: Sequence[ReviewLine]) -> Copy:
    additions = []
    scans = list_papers(LETTER_PLACE, [letter.id for letter in later])
    with as_issued(issued.wording):
        for letter in later:
            day = day_at_the_time(letter.undone_at or letter.checked_at or letter.at)
            rows = write_out(letter, lines)
            rows += [f"{scan.paper.name} · SHA-256 {scan.paper.sha256}" for scan in scans.get(letter.id, ())]
            additions.append(Addition(day, "\n".join(rows), corrects=letter.kind in ANSWERS))
        if any(addition.corrects for addition in additions):
            # The issued table keeps the first outcome.
            days = [addition.day for addition in additions if addition.corrects]
            days += [line.last_day for line in lines if line.state is ReviewState.DEEMED and line.last_day]
            rows = [str(_("Current status")), *list_states(lines)]
            additions.append(Addition(max(days), "\n".join(rows), corrects=True))
    return Copy(issued, [*additions, *tell_annulment(lines[0].review.decision_id, with_reason=True)])


KINDS = {
    CERTIFICATE: DocumentKind(
        draft_certificates, select(Review.id).where(Review.certified_up_to.is_not(None)), to_seal=get_copy
    ),
    LINE_CERTIFICATE: DocumentKind(
        draft_line_certificates, select(Review.id).where(Review.has_own_certificate), to_seal=get_line_copy
    ),
}


def _copy_for_reader(line: ReviewLine) -> Copy:
    check_papers(get_vote(line.vote_id))
    return get_line_copy(line.id) if line.review.has_own_certificate else get_copy(line.id)


@bp.get("/<int:review_id>/certificate")
@bp.get("/<int:review_id>/certificate/print")
@allow(may_read_reviews, review=get_line)
def print_certificate(review: ReviewLine) -> Response:
    return send_print(_copy_for_reader(review))


@bp.get("/<int:review_id>/certificate.pdf")
@allow(may_read_reviews, review=get_line)
def certificate_pdf(review: ReviewLine) -> Response:
    return send_copy(_copy_for_reader(review), url_for("reviews.print_certificate", review_id=review.id))
