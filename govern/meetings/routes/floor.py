"""Nominating, answering a nomination and asking for a secret ballot, without leaving the meeting's page."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import NotAllowedError, NotFoundError, RuleBrokenError
from govern.meetings.actions import floor as floor_actions
from govern.meetings.actions.voting import CHANGED
from govern.meetings.forms.floor import NomineeForm
from govern.meetings.models import AgendaItem
from govern.meetings.queries.item_lines import VoteLine, get_item_line
from govern.meetings.queries.meetings import get_item
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.floor_block import describe_floor, make_nominee_form
from govern.meetings.rules.access import may_act_from_floor, may_manage_meetings
from govern.voting.elections.actions.nominations import answer_nomination
from govern.voting.elections.queries.contests import get_contest, list_options
from govern.voting.elections.rules.contests import Standing
from govern.voting.votes.actions.preparing import set_secret
from govern.voting.votes.rules.access import may_answer_nomination
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.web.access import actor, allow
from govern.web.base_form import FlaskForm
from govern.web.forms import PlainForm, accepted, flash_message
from govern.web.pages import page
from govern.web.shell import wants_fragment


@bp.route("/items/<int:agenda_item_id>/floor", methods=["GET", "POST"])
@allow(may_act_from_floor, agenda_item=get_item)
def floor(agenda_item: AgendaItem) -> Response:
    """Show who stands in the ``vote`` and who wants it secret, and take a nomination."""
    chosen = _find_vote(agenda_item)
    if chosen is None:
        return redirect(url_for(".show", meeting_id=agenda_item.meeting_id), code=303)
    if request.method != "POST" or chosen.vote.kind is not VoteKind.OPTIONS:
        return _show(agenda_item, chosen, None)
    form = make_nominee_form(agenda_item, get_contest(chosen.vote.id), request.form)

    def act() -> None:
        floor_actions.nominate(actor(), agenda_item, chosen.vote, form.nominee(actor()), accepts=form.accepts.data)

    if form.validate_on_submit() and accepted(form, act):
        return _finish(agenda_item, chosen, _("Saved."))
    return _show(agenda_item, chosen, form)


@bp.post("/items/<int:agenda_item_id>/floor/answer")
@allow(may_act_from_floor, agenda_item=get_item)
def answer_from_floor(agenda_item: AgendaItem) -> Response:
    """Accept or decline a nomination. ``answer`` is the key of the option and the standing: "17 accepted"."""
    chosen = _get_vote(agenda_item)
    key, _space, pressed = request.form.get("answer", "").partition(" ")
    option = next((option for option in list_options(chosen.vote.id) if str(option.id) == key), None)
    if option is None or pressed not in {Standing.ACCEPTED, Standing.DECLINED}:
        raise RuleBrokenError(CHANGED)
    if not may_answer_nomination(actor(), option):
        raise NotAllowedError
    form = PlainForm()
    if form.validate_on_submit() and accepted(form, lambda: answer_nomination(actor(), option, Standing(pressed))):
        return _finish(agenda_item, chosen, _("Saved."))
    return _show(agenda_item, chosen, form)


@bp.post("/items/<int:agenda_item_id>/floor/secrecy")
@allow(may_act_from_floor, agenda_item=get_item)
def demand_secrecy(agenda_item: AgendaItem) -> Response:
    """Ask for a secret ballot or, with ``secret`` "no", take the request back."""
    chosen = _get_vote(agenda_item)
    demands = request.form.get("secret") != "no"
    form = PlainForm()

    def act() -> None:
        floor_actions.demand_secrecy(actor(), agenda_item, chosen.vote, demands=demands)

    if form.validate_on_submit() and accepted(form, act):
        return _finish(agenda_item, chosen, _("Saved."))
    return _show(agenda_item, chosen, form)


@bp.post("/items/<int:agenda_item_id>/ballot/secrecy")
@allow(may_manage_meetings, agenda_item=get_item)
def order_secrecy(agenda_item: AgendaItem) -> Response:
    """Make the prepared ``vote`` a secret ballot or, with ``secret`` "no", an open one again."""
    chosen = _get_vote(agenda_item)
    set_secret(actor(), chosen.vote, secret=request.form.get("secret") != "no")
    return redirect(url_for(".ballot", agenda_item_id=agenda_item.id, vote=chosen.vote.id), code=303)


def _find_vote(item: AgendaItem) -> VoteLine | None:
    """Return the vote that the request names. Whoever may not read its words gets NotFoundError."""
    line = get_item_line(actor(), item)
    chosen = next((vote for vote in line.held if vote.vote.id == request.values.get("vote", type=int)), None)
    if chosen is not None and (line.hidden or chosen.hidden):
        raise NotFoundError
    return chosen


def _get_vote(item: AgendaItem) -> VoteLine:
    chosen = _find_vote(item)
    if chosen is None:
        raise RuleBrokenError(CHANGED)
    return chosen


def _finish(item: AgendaItem, chosen: VoteLine, said: str) -> Response:
    if wants_fragment():
        return _show(item, chosen, None, said)
    flash_message(said)
    endpoint = ".ballot" if actor().is_staff else ".floor"
    return redirect(url_for(endpoint, agenda_item_id=item.id, vote=chosen.vote.id), code=303)


def _show(item: AgendaItem, chosen: VoteLine, tried: FlaskForm | None, said: str = "") -> Response:
    """Render the block. ``tried`` is a form that was sent, and keeps its input."""
    nominee = tried if isinstance(tried, NomineeForm) else None
    block = describe_floor(item, chosen, nominee)
    return page("meetings/floor.html", fragment="floor_block", form=tried, meeting=item.meeting, floor=block, said=said)
