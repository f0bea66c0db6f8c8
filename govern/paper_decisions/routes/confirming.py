"""Votes that were held on paper: their page, with the minutes and the buttons of the second person."""

from collections.abc import Sequence

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel import messages
from govern.kernel.actor import Actor
from govern.meetings.queries.decided import find_decided
from govern.meetings.rules.competition import sensitive_words
from govern.meetings.rules.lifecycle import MinutesState
from govern.paper_decisions.actions import confirming, undoing
from govern.paper_decisions.actions.entering import ask_with_minutes
from govern.paper_decisions.forms import UndoForm
from govern.paper_decisions.queries import find_keeping_body, get_entry, list_closed_entries, list_entries, list_waiting
from govern.paper_decisions.routes.blueprint import bp
from govern.paper_decisions.second_person import describe_paper_request
from govern.people.accounts.queries.answerers import Answerers
from govern.people.accounts.queries.signed_in import find_actor
from govern.second_person import describe_ending
from govern.services.attachments.queries import papers_of
from govern.services.attachments.rules.places import Holder
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.actions import paper_votes
from govern.voting.bylaws.actions.paper_votes import minutes_mark
from govern.voting.bylaws.models import PaperVote
from govern.voting.bylaws.queries.paper_votes import get_paper_vote, list_unreached_members, lock_paper_vote
from govern.voting.bylaws.rules.access import (
    may_confirm_paper_vote,
    may_read_bylaws,
    may_read_paper_vote,
    may_write_bylaws,
)
from govern.voting.votes.models import PaperDecision
from govern.voting.votes.routes.labels import OUTCOMES
from govern.voting.votes.rules.decisions import TAKES_EFFECT
from govern.web import acting
from govern.web.access import actor, allow
from govern.web.forms import run_and_flash, text_value
from govern.web.pages import page


def _reads_minutes(reader: Actor, vote: PaperVote) -> bool:
    may_read = may_read_bylaws(reader) if vote.stands else may_confirm_paper_vote(reader)
    if not may_read and vote.settled_at is None:
        may_read = Answerers().stands_in(reader, describe_paper_request(vote))
    return may_read and not list_closed_entries(reader, vote)


MINUTES = Holder(
    find=get_paper_vote,
    lock=lock_paper_vote,
    may_read=_reads_minutes,
    may_add=lambda who, _vote: may_write_bylaws(who),
    why_fixed=lambda vote: messages.gettext("This request has already been decided.") if vote.settled_at else "",
    name=lambda vote: str(vote.title),
    href=lambda vote: url_for("paper_votes.show", paper_vote_id=vote.id),
    on_first_paper=ask_with_minutes,
)


@bp.app_template_global()
def list_sensitive_words(entries: Sequence[PaperDecision]) -> tuple[str, ...]:
    """Return the words in adopted decisions that suggest a matter which competitors must decide independently."""
    texts = []
    for entry in entries:
        if entry.outcome in TAKES_EFFECT:
            texts += [entry.title, entry.text]
    return sensitive_words(*texts)


@bp.get("/<int:paper_vote_id>")
@allow(may_read_paper_vote, paper_vote=get_paper_vote)
def show(paper_vote: PaperVote) -> Response:
    return _show(paper_vote, UndoForm())


def _show(paper_vote: PaperVote, form: UndoForm) -> Response:
    waits = paper_vote.settled_at is None
    kept_by = find_keeping_body(paper_vote)
    tells_members = waits and not paper_vote.earlier and kept_by is None
    next_to_confirm = []
    if not waits and may_confirm_paper_vote(actor()):
        next_to_confirm = [other for other in list_waiting() if other.entered_by_id != actor().user_id]
    entries = list_entries(paper_vote)
    return page(
        "paper_decisions/show.html",
        form=form,
        vote=paper_vote,
        entries=entries,
        closed=list_closed_entries(actor(), paper_vote),
        waiting=next_to_confirm,
        unreached=list_unreached_members(today_here()) if tells_members else [],
        kept_by=kept_by,
        outcomes=OUTCOMES,
        undoes=paper_vote.stands and may_confirm_paper_vote(actor()) and not _is_in_approved_minutes(entries),
        asked=describe_paper_request(paper_vote, open_to_all=not any(entry.confidential for entry in entries)),
        reads_minutes=MINUTES.may_read(actor(), paper_vote),
        has_minutes=bool(papers_of(paper_votes.MINUTES, paper_vote.id)),
        seen=minutes_mark(paper_vote),
        adds=waits and may_write_bylaws(actor()),
        settles=waits and may_confirm_paper_vote(actor()),
        own=paper_vote.entered_by_id == actor().user_id,
    )


def _is_in_approved_minutes(entries: Sequence[PaperDecision]) -> bool:
    decided = find_decided(entries[0].decision_id) if len(entries) == 1 else None
    return decided is not None and decided.item.minutes_state is MinutesState.APPROVED


@bp.post("/<int:paper_vote_id>/confirm")
@allow(may_confirm_paper_vote, paper_vote=get_paper_vote)
def confirm(paper_vote: PaperVote) -> Response:
    if paper_vote.earlier:
        done = _("This is now in the register. The members will not get an email.")
    elif body := find_keeping_body(paper_vote):
        done = _("This has been recorded. Only those who sit on %(body)s will get an email.", body=body.name)
    else:
        done = _("This has been recorded. The voting representatives will get an email.")
    run_and_flash(lambda: confirming.confirm(actor(), paper_vote, seen=request.form.get("seen", "")), done)
    return go_on_in_office(url_for(".show", paper_vote_id=paper_vote.id))


def go_on_in_office(address: str) -> Response:
    """Lead to ``address``, or to Home if confirming or undoing an election has just ended the actor's own seat."""
    if find_actor(actor().user_id, actor().capacity_key) is None:
        acting.stop_naming_in_links()
        return redirect(url_for("overview.home"), code=303)
    return redirect(address, code=303)


@bp.post("/<int:paper_vote_id>/refuse")
@allow(may_confirm_paper_vote, paper_vote=get_paper_vote)
def refuse(paper_vote: PaperVote) -> Response:
    run_and_flash(lambda: confirming.drop(actor(), paper_vote), describe_ending(actor(), paper_vote.entered_by_id))
    return redirect(url_for(".show", paper_vote_id=paper_vote.id), code=303)


@bp.post("/<int:paper_vote_id>/undo-request")
@allow(may_confirm_paper_vote, paper_vote=get_paper_vote)
def ask_to_undo(paper_vote: PaperVote) -> Response:
    form = UndoForm()
    if not form.validate_on_submit():
        return _show(paper_vote, form)
    done = _("A second person must now agree. They will see the request on their home page.")
    run_and_flash(lambda: undoing.ask_to_undo(actor(), paper_vote, reason=text_value(form.reason)), done)
    return redirect(url_for(".show", paper_vote_id=paper_vote.id), code=303)


@bp.post("/<int:paper_vote_id>/undo")
@allow(may_confirm_paper_vote, paper_vote=get_paper_vote)
def undo(paper_vote: PaperVote) -> Response:
    done = _("Record of a paper vote undone")
    run_and_flash(lambda: undoing.undo(actor(), paper_vote), done)
    return go_on_in_office(url_for(".show", paper_vote_id=paper_vote.id))


@bp.post("/<int:paper_vote_id>/keep")
@allow(may_confirm_paper_vote, paper_vote=get_paper_vote)
def keep(paper_vote: PaperVote) -> Response:
    done = describe_ending(actor(), paper_vote.undo_asked_by_id)
    run_and_flash(lambda: undoing.keep(actor(), paper_vote), done)
    return redirect(url_for(".show", paper_vote_id=paper_vote.id), code=303)


@bp.post("/decisions/<int:entry_id>/undo-request")
@allow(may_confirm_paper_vote, entry=get_entry)
def ask_to_undo_row(entry: PaperDecision) -> Response:
    done = _("A second person must now agree. They will see the request on their home page.")
    run_and_flash(lambda: undoing.ask_to_undo_row(actor(), entry), done)
    return redirect(url_for(".show", paper_vote_id=entry.paper_vote_id), code=303)
