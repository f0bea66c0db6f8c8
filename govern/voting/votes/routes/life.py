"""What may happen to a vote beside opening: notice, extension, certification, annulment; and the certificate."""

from datetime import datetime
from json import loads

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response as Redirect

from govern.kernel.errors import NotFoundError
from govern.voting.bylaws.queries import terms_of
from govern.voting.votes import signals
from govern.voting.votes.actions import lifetime
from govern.voting.votes.actions.annulling import annul_decision
from govern.voting.votes.actions.lifetime import announce_vote, extend_vote
from govern.voting.votes.forms import ExtensionForm, NoticeForm, ReasonForm
from govern.voting.votes.queries.certificates import hash_of, in_words
from govern.voting.votes.queries.life import (
    find_annulment,
    find_certificate,
    list_appeal_bodies,
    list_recused,
    sheet_terms,
)
from govern.voting.votes.queries.records import VoteDetail, get_sheet
from govern.voting.votes.queries.verdicts import verdict_of
from govern.voting.votes.queries.wording import faults_of
from govern.voting.votes.routes import bp, words
from govern.voting.votes.routes.closing import remarks
from govern.voting.votes.rules.access import (
    annuls,
    may_certify,
    may_extend,
    may_manage_prepared,
    may_propose_annulling,
    may_read_certificate,
    reads_grounds,
)
from govern.voting.votes.rules.results import steps_of
from govern.web.access import actor, allow
from govern.web.forms import attempt, submitted
from govern.web.pages import page


@bp.route("/<int:vote_id>/notice", methods=["GET", "POST"])
@allow(may_manage_prepared, vote=get_sheet)
def notice(vote: VoteDetail) -> Response | Redirect:
    """Give notice and open the discussion."""
    form = NoticeForm()
    if submitted(
        form,
        lambda: announce_vote(actor(), vote.vote, expires_at=form.expiry(current_user.cluster.zone)),
        _("Notice is given. All voters are told by e-mail."),
    ):
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return page("votes/notice.html", vote=vote, form=form, terms=terms_of(vote.profile), faults=faults_of(vote.motion))


@bp.route("/<int:vote_id>/extension", methods=["GET", "POST"])
@allow(may_extend, vote=get_sheet)
def extension(vote: VoteDetail) -> Response | Redirect:
    """Close later, and tell everybody."""
    form = ExtensionForm()

    def act() -> None:
        closes_at = form.closing(current_user.cluster.zone)
        extend_vote(actor(), vote.vote, closes_at=closes_at, reason=form.reason.data or "")

    if submitted(form, act, _("The vote closes later. All voters are told by e-mail.")):
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return page("votes/extension.html", vote=vote, form=form, words=words)


@bp.post("/<int:vote_id>/extension/check")
@allow(may_extend, vote=get_sheet)
def check_extension(vote: VoteDetail) -> Response:
    """The later closing as it would be; nothing is written, nobody is told."""
    form = ExtensionForm()
    wanted = attempt(form, lambda: _plan_extension(form, vote)) if form.validate_on_submit() else None
    if wanted is None or "again" in request.form:
        return page("votes/extension.html", vote=vote, form=form, words=words)
    warned = remarks(wanted, vote.profile.opening_days)
    return page("votes/extension_check.html", vote=vote, form=form, words=words, closes_at=wanted, remarks=warned)


def _plan_extension(form: ExtensionForm, vote: VoteDetail) -> datetime:
    closes_at = form.closing(current_user.cluster.zone)
    lifetime.check_extension(vote.vote, closes_at=closes_at, reason=form.reason.data or "")
    return closes_at


@bp.get("/<int:vote_id>/certification")
@allow(may_certify, vote=get_sheet)
def certification(vote: VoteDetail) -> Response:
    """The computed verdict with its arithmetic, for the officer who certifies it."""
    verdict = verdict_of(vote.vote)
    return page(
        "votes/certification.html",
        vote=vote,
        steps=steps_of(verdict.to_dict()),
        outcome=words.OUTCOMES[verdict.outcome],
        seen=hash_of(verdict),
        officer=actor().signature,
    )


@bp.get("/<int:vote_id>/certificate")
@allow(may_read_certificate, vote=get_sheet)
def certificate(vote: VoteDetail) -> Response:
    """What was certified, to read and to print."""
    found = find_certificate(vote.decision.id) if vote.decision else None
    document, other = loads(found.document) if found else {}, signals.kind_pages.find(vote.vote.kind)
    document |= {part: in_words(vote, document[part]) for part in ("sentences", "steps") if part in document}
    return page(
        "votes/certificate.html",
        vote=vote,
        found=found,
        document=document,
        grounds=list_recused(vote.vote.id) if reads_grounds(actor()) else {},
        paper_href=words.certificate_href(document["number"]) if document else None,
        part=other.certificate if other else None,
        **(other.certified(document) if other and document else {}),
        outcome=words.OUTCOMES.get(vote.decision.outcome if vote.decision else "", ("plain", "", "stamp")),
        annulment=find_annulment(vote.decision.id) if vote.decision and vote.vote.annulled_at else None,
        currency=current_user.cluster.currency,
    )


@bp.route("/<int:vote_id>/annulment", methods=["GET", "POST"])
@allow(may_propose_annulling, vote=get_sheet)
def annul(vote: VoteDetail) -> Response | Redirect:
    """Annul a declared result, or tell why this person cannot."""
    form = ReasonForm()

    def act() -> None:
        if vote.decision is None:
            raise NotFoundError
        annul_decision(actor(), vote.decision, reason=form.reason.data or "")

    if submitted(form, act, _("The result is annulled. Its number stays in the register.")):
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    annulling = sheet_terms(vote).annulling
    may = vote.vote.annulled_at is None and annuls(actor(), annulling, vote, list_appeal_bodies())
    return page("votes/annulment.html", vote=vote, form=form, may=may)
