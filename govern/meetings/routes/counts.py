"""The page on which a slip in a count is corrected."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from flask import request
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions import counts
from govern.meetings.forms.voting import HAND, NO_HAND, NumbersForm, SlipForm, hands_form
from govern.meetings.models import AgendaItem
from govern.meetings.queries.counts import read_entered
from govern.meetings.queries.item_lines import get_item_line
from govern.meetings.queries.meetings import get_item
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.vote_block import find_chosen_vote
from govern.meetings.routes.writing import back_to_item
from govern.meetings.rules.access import may_manage_meetings
from govern.meetings.rules.voting import may_correct_count
from govern.voting.elections.forms import count_form
from govern.voting.elections.queries.contests import get_contest
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.room import Voice
from govern.voting.votes.queries.typed_counts import list_typed_hands
from govern.voting.votes.rules.lifecycle import Room, VoteKind
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import prefilled, sent_or, submitted, text_value
from govern.web.pages import page

FormAndReader = tuple[FlaskForm, Callable[[], counts.Count]]


@bp.route("/items/<int:agenda_item_id>/ballot/correction", methods=["GET", "POST"])
@allow(may_manage_meetings, agenda_item=get_item)
def correct_count(agenda_item: AgendaItem) -> Response:
    """Correct the hands or totals of the declared ``vote``, in the form in which they were typed."""
    chosen = find_chosen_vote(get_item_line(actor(), agenda_item))
    if chosen is None:
        return back_to_item(agenda_item)
    decision = chosen.detail.decision
    if decision is None or not may_correct_count(agenda_item.meeting, chosen.vote):
        raise RuleBrokenError(counts.TOO_LATE)
    entered = read_entered(chosen.detail)
    if not entered:
        raise RuleBrokenError(_("All votes were cast on phones, so there is no recorded tally to correct."))
    figures, read = _make_form(chosen.vote, entered)
    known = str(len(decision.count_corrections))
    form = SlipForm()

    def act() -> None:
        if form.seen.data != known:
            raise RuleBrokenError(_("Somebody has just corrected this count. Read their correction, then save again."))
        counts.correct_count(actor(), agenda_item, chosen.vote, read(), reason=text_value(form.reason))

    if figures.validate_on_submit() and submitted(form, act, _("Saved.")):
        return back_to_item(agenda_item)
    form.seen.data = known
    refused = figures if figures.errors else form
    return page("meetings/correct_count.html", form=refused, slip=form, figures=figures, item=agenda_item, line=chosen)


def _make_form(vote: Vote, entered: dict[str, Any]) -> FormAndReader:
    if vote.kind is VoteKind.OPTIONS:
        return _election_form(vote, entered)
    if vote.room is Room.NUMBERS:
        totals = prefilled(NumbersForm, **entered)
        return totals, lambda: totals.numbers
    electors = list_typed_hands(vote)
    stored = {f"{HAND}{elector.id}": entered[elector.code] or NO_HAND for elector in electors}
    hands = hands_form(
        [Voice(elector, voted=False) for elector in electors],
        phones=False,
        **sent_or(None if request.method == "POST" else stored),
    )
    codes = {elector.id: elector.code for elector in electors}
    return hands, lambda: {codes[key]: answer for key, answer in hands.hands.items()}


def _election_form(vote: Vote, entered: dict[str, Any]) -> FormAndReader:
    contest = get_contest(vote.id)
    marks = {f"marks{number}": entered["marks"].get(label, 0) for number, label in enumerate(contest.paper.labels, 1)}
    stored = entered | marks | {"against": entered["valid"] - sum(marks.values())}
    form = count_form(
        contest, on_paper=vote.room is Room.PAPER, **sent_or(None if request.method == "POST" else stored)
    )
    if vote.room is Room.PAPER:
        del form["teller"], form["second_teller"]
    return form, lambda: replace(form.count, tellers=entered["tellers"])
