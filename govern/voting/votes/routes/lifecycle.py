"""Announce, open, extend, certify and annul a vote; object to a recusal."""

from datetime import datetime

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.kernel.errors import NotFoundError
from govern.services.deletions.routes import deletion_page
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.bylaws.routes.statutes import ask_for_statutes
from govern.voting.votes import signals
from govern.voting.votes.actions import closing, declaring
from govern.voting.votes.actions.annulling import annul_decision
from govern.voting.votes.actions.closing import extend_vote, withdraw_vote
from govern.voting.votes.actions.deleting import delete_draft, deletion_of_draft
from govern.voting.votes.actions.preparing import announce_vote
from govern.voting.votes.actions.proposals import copy_to_correct
from govern.voting.votes.forms.lifecycle import ExtensionForm, NoticeForm, ReasonForm, WithdrawalForm
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.advice import is_advice
from govern.voting.votes.queries.certificates import hash_verdict
from govern.voting.votes.queries.counting import verdict_of
from govern.voting.votes.queries.proposals import has_fixed_words
from govern.voting.votes.queries.room import check_not_left_open
from govern.voting.votes.queries.rule_choice import first_vote_lacks_statutes
from govern.voting.votes.queries.unreached import list_unreached
from govern.voting.votes.queries.votes import VoteDetail, get_motion, get_vote_detail, list_appeal_bodies, terms_of_vote
from govern.voting.votes.queries.wording import faults_of
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.routes.remarks import list_closing_remarks
from govern.voting.votes.routes.wording import find_editor
from govern.voting.votes.rules.access import (
    may_annul_result,
    may_certify_result,
    may_declare_result,
    may_extend_vote,
    may_manage_prepared_vote,
    may_propose_annulling,
    may_withdraw_vote,
)
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.voting.votes.rules.results import steps_of
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message, submitted
from govern.web.pages import page


@bp.app_template_filter()
def notice_label(vote: Vote) -> str:
    """Name the step that gives notice. Only a motion can be commented on, and only where Govern has discussions."""
    if vote.kind is VoteKind.MOTION and vote.amends_id is None and signals.amendments.find():
        return str(_("Ask for comments"))
    return str(_("Give notice"))


@bp.route("/<int:vote_id>/notice", methods=["GET", "POST"])
@allow(may_manage_prepared_vote, vote=get_vote_detail)
def notice(vote: VoteDetail) -> Response:
    """Give notice of a prepared vote, which opens its discussion. The page lists faults of the text that prevent it."""
    if first_vote_lacks_statutes() and (to_statutes := ask_for_statutes()):
        return to_statutes
    form = NoticeForm()
    if submitted(
        form,
        lambda: announce_vote(actor(), vote.vote, expires_at=form.expiry(current_user.cluster.zone)),
        _("Notice has been given. All voters will be notified by email."),
    ):
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return page(
        "votes/notice.html",
        vote=vote,
        form=form,
        terms=terms_of(vote.profile),
        faults=faults_of(vote.motion),
        unreached=list_unreached(vote.vote.body_id),
    )


@bp.route("/<int:vote_id>/extension", methods=["GET", "POST"])
@allow(may_extend_vote, vote=get_vote_detail)
def extension(vote: VoteDetail) -> Response:
    """Let an open vote close later, for a reason that all voters get by mail."""
    form = ExtensionForm()

    def act() -> None:
        closes_at = form.closing(current_user.cluster.zone)
        extend_vote(actor(), vote.vote, closes_at=closes_at, reason=form.reason.data or "")

    if submitted(form, act, _("The vote has been extended. All voters will be notified by email.")):
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return page("votes/extension.html", vote=vote, form=form, vote_labels=labels)


@bp.post("/<int:vote_id>/extension/check")
@allow(may_extend_vote, vote=get_vote_detail)
def check_extension(vote: VoteDetail) -> Response:
    """Show a later closing for confirmation, with warnings of likely slips. Nothing is written, and nobody is told."""
    form = ExtensionForm()
    closes_at = None
    if form.validate_on_submit():
        closes_at = attempt(form, lambda: _plan_extension(form, vote))
    # "again" is the button that leads back from the confirmation to the form.
    if closes_at is None or "again" in request.form:
        return page("votes/extension.html", vote=vote, form=form, vote_labels=labels)
    remarks = list_closing_remarks(closes_at, vote.profile.opening_days)
    return page(
        "votes/extension_check.html", vote=vote, form=form, vote_labels=labels, closes_at=closes_at, remarks=remarks
    )


def _plan_extension(form: ExtensionForm, vote: VoteDetail) -> datetime:
    closes_at = form.closing(current_user.cluster.zone)
    closing.check_extension(vote.vote, closes_at=closes_at, reason=form.reason.data or "")
    return closes_at


@bp.get("/<int:vote_id>/certification")
@allow(may_certify_result, vote=get_vote_detail)
def certification(vote: VoteDetail) -> Response:
    """The computed verdict with its arithmetic, for the officer who certifies it."""
    check_not_left_open(vote.vote)
    verdict = verdict_of(vote.vote)
    return page(
        "votes/certification.html",
        vote=vote,
        steps=steps_of(verdict.to_dict()),
        outcome=labels.outcome_tag(verdict.outcome, advisory=is_advice(vote.vote)),
        # The page sends this hash back, so that nobody certifies another result than the one they read.
        seen=hash_verdict(verdict),
        officer=actor().signature,
    )


@bp.route("/<int:vote_id>/annulment", methods=["GET", "POST"])
@allow(may_propose_annulling, vote=get_vote_detail)
def annul(vote: VoteDetail) -> Response:
    """Annul a declared result, or tell why this person cannot."""
    form = ReasonForm()

    def act() -> None:
        if vote.decision is None:
            raise NotFoundError
        annul_decision(actor(), vote.decision, reason=form.reason.data or "")

    if submitted(form, act, _("The result has been annulled. The decision number will stay in the register.")):
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    annulling = terms_of_vote(vote).annulling
    may = vote.vote.annulled_at is None and may_annul_result(actor(), annulling, vote, list_appeal_bodies())
    return page("votes/annulment.html", vote=vote, form=form, may=may)


@bp.route("/<int:vote_id>/withdraw", methods=["GET", "POST"])
@allow(may_withdraw_vote, vote=get_vote_detail)
def withdraw(vote: VoteDetail) -> Response:
    """Withdraw a vote, with a reason for those who had notice of it. Its ballots are never counted."""
    form = WithdrawalForm()
    may_correct = _has_words_to_correct(vote)
    if not form.validate_on_submit():
        return page("votes/withdraw.html", form=form, vote=vote, may_correct=may_correct)
    to_correct = may_correct and form.again.data
    withdraw_vote(actor(), vote.vote, reason=form.reason.data or "", to_correct=to_correct)
    flash_message(closing.say_withdrawn(vote.vote))
    if not to_correct:
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    copy = copy_to_correct(actor(), get_vote_detail(vote.vote.id))
    editor = find_editor(get_motion(copy.motion_id))
    return redirect(editor or url_for("votes.edit", vote_id=copy.id), code=303)


def _has_words_to_correct(vote: VoteDetail) -> bool:
    """Return whether only a copy can be corrected: the motion is fixed by its opening, and its words were typed."""
    is_motion = vote.vote.kind is VoteKind.MOTION
    # A vote in a meeting is held again from its agenda item.
    is_open_online = vote.opened and vote.vote.room is None
    return is_motion and is_open_online and not has_fixed_words(vote.motion, [vote.vote])


@bp.post("/<int:vote_id>/declare")
@allow(may_declare_result, vote=get_vote_detail)
def declare(vote: VoteDetail) -> Response:
    """Declare the result, which has been computed and shown since the closing."""
    decision = declaring.declare(actor(), vote.vote, seen=request.form.get("seen", ""))
    if decision.numbered:
        flash_message(_("Decision %(number)s is in the register.", number=decision.number))
    return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)


@bp.route("/<int:vote_id>/delete", methods=["GET", "POST"])
@allow(may_withdraw_vote, vote=get_vote_detail)
def delete(vote: VoteDetail) -> Response:
    return deletion_page(
        deletion_of_draft(vote.vote),
        lambda: delete_draft(actor(), vote.vote),
        back=url_for(".show", vote_id=vote.vote.id),
        after=url_for(".index"),
        ways_on=[(_("Withdraw the vote"), url_for(".withdraw", vote_id=vote.vote.id))],
    )
