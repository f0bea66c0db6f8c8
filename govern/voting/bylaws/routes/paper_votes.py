"""Votes that were held on paper: their page, with the minutes and the buttons of the second person."""

from flask import Blueprint, redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.forms import DecisionForm
from govern.finance.dues.models import TariffDraft
from govern.finance.dues.queries.declarations import get_draft
from govern.kernel import messages
from govern.kernel.errors import InputError
from govern.services.attachments.queries import papers_of
from govern.services.attachments.rules import Holder
from govern.voting.bylaws import actions
from govern.voting.bylaws.actions import minutes_mark
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.queries import get_paper_vote, lock_paper_vote
from govern.voting.bylaws.rules.terms import may_confirm, may_read, may_write
from govern.web.access import actor, allow
from govern.web.forms import run_and_flash, text_value
from govern.web.pages import page

bp = Blueprint("paper_votes", __name__, url_prefix="/votes/on-paper")

MINUTES = Holder(
    find=get_paper_vote,
    lock=lock_paper_vote,
    reads=lambda who, vote: may_read(who) if vote.confirmed else may_confirm(who),
    adds=lambda who, _vote: may_write(who),
    fixed=lambda vote: messages.gettext("This request is decided already.") if vote.settled_at else "",
    name=lambda vote: str(vote.title),
    href=lambda vote: url_for("paper_votes.show", paper_vote_id=vote.id),
)


@bp.post("/tariffs/<int:draft_id>")
@allow(may_write, draft=get_draft)
def enter_tariff(draft: TariffDraft) -> Response:
    form = DecisionForm()
    if not form.validate_on_submit():
        raise InputError([str(fault) for fault in form.adopted_by.errors])
    vote = actions.enter_tariff(actor(), draft, source=text_value(form.adopted_by))
    return redirect(url_for(".show", paper_vote_id=vote.id), code=303)


@bp.get("/<int:paper_vote_id>")
@allow(may_read, paper_vote=get_paper_vote)
def show(paper_vote: PaperVote) -> Response:
    waits = paper_vote.settled_at is None
    return page(
        "bylaws/paper_vote.html",
        vote=paper_vote,
        reads_minutes=MINUTES.reads(actor(), paper_vote),
        has_minutes=bool(papers_of(actions.MINUTES, paper_vote.id)),
        seen=minutes_mark(paper_vote),
        adds=waits and may_write(actor()),
        settles=waits and may_confirm(actor()),
        own=paper_vote.entered_by_id == actor().user_id,
    )


@bp.post("/<int:paper_vote_id>/confirm")
@allow(may_confirm, paper_vote=get_paper_vote)
def confirm(paper_vote: PaperVote) -> Response:
    run_and_flash(
        lambda: actions.confirm(actor(), paper_vote, seen=request.form.get("seen", "")),
        _("It is adopted. The members get an e-mail."),
    )
    return redirect(url_for(".show", paper_vote_id=paper_vote.id), code=303)


@bp.post("/<int:paper_vote_id>/refuse")
@allow(may_confirm, paper_vote=get_paper_vote)
def refuse(paper_vote: PaperVote) -> Response:
    run_and_flash(lambda: actions.refuse(actor(), paper_vote), _("It is not adopted. Nothing has changed."))
    return redirect(url_for(".show", paper_vote_id=paper_vote.id), code=303)
