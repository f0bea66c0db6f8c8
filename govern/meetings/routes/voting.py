"""A decision in the room: the words, the hands, the result; each step in the place of the one before."""

from flask import Response, redirect, request, url_for
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response as Redirect

from govern.kernel import clock
from govern.meetings.actions import voting
from govern.meetings.forms import HandsForm, MotionForm, NumbersForm, hands_form
from govern.meetings.models import AgendaItem
from govern.meetings.queries.attendance import people_here, rules_of
from govern.meetings.queries.meetings import ItemLine, get_item, get_item_line
from govern.meetings.routes import bp, words
from govern.meetings.rules.access import may_manage
from govern.meetings.rules.lifecycle import runs
from govern.voting.bylaws.queries import get_profile
from govern.voting.votes.forms import RecusingForm
from govern.voting.votes.queries.roll import get_recusals
from govern.voting.votes.queries.room import Voice, list_voices
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.rules.lifecycle import Room, VoteState
from govern.voting.votes.rules.room import counts_heads
from govern.web.access import actor, allow
from govern.web.forms import attempt, flash_message
from govern.web.pages import page, wants_fragment

RUNNING = {VoteState.OPEN, VoteState.CLOSED}


@bp.route("/items/<int:agenda_item_id>/ballot", methods=["GET", "POST"])
@allow(may_manage, agenda_item=get_item)
def ballot(agenda_item: AgendaItem) -> Response | Redirect:
    """Show where the vote on the item stands, or open it: by a show of hands or on phones."""
    if request.method != "POST":
        return _show(agenda_item)
    waiting = _vote_of(agenda_item)
    room = Room.PHONES if request.form.get("room") == Room.PHONES else Room.HANDS
    form = _motion_form(agenda_item) if waiting is None else RecusingForm(prefix=_prefix(agenda_item))
    if form.validate_on_submit():
        attempt(form, lambda: _open(agenda_item, form, room))
    return _after(agenda_item, form)


@bp.post("/items/<int:agenda_item_id>/ballot/close")
@allow(may_manage, agenda_item=get_item)
def close_ballot(agenda_item: AgendaItem) -> Response | Redirect:
    """Close and count: the hands name by name, or by numbers alone. "Everybody else: For" only fills the list in."""
    prefix, vote = _prefix(agenda_item), _vote_of(agenda_item)
    numbers = NumbersForm(prefix=prefix) if f"{prefix}yes" in request.form else None
    form = numbers or hands_form(_voices(agenda_item, vote), phones=_on_phones(vote))
    if isinstance(form, HandsForm) and "others" in request.form:
        form.mark_others()
        return _show(agenda_item, form)
    if form.validate_on_submit():
        attempt(form, lambda: _close(agenda_item, form))
    return _after(agenda_item, form, closed=True)


def _open(agenda_item: AgendaItem, form: RecusingForm, room: Room) -> object:
    proposal = None
    if isinstance(form, MotionForm):
        proposal = voting.Proposal(
            form.title.data or "", form.text.data or "", get_profile(form.rule.data), form.confidential.data
        )
    return voting.put_to_vote(actor(), agenda_item, room, proposal, form.recused())


def _close(agenda_item: AgendaItem, form: FlaskForm) -> object:
    if isinstance(form, NumbersForm):
        return voting.close_vote(actor(), agenda_item, numbers=form.numbers)
    return voting.close_vote(actor(), agenda_item, hands=form.hands if isinstance(form, HandsForm) else None)


def _after(agenda_item: AgendaItem, form: FlaskForm, *, closed: bool = False) -> Response | Redirect:
    """The next step in the place of this one; a refused one again with what was typed. ``closed``: the result."""
    agenda_item = get_item(agenda_item.id)
    if form.errors or wants_fragment():
        return _show(agenda_item, form if form.errors else None, closed=closed)
    item, vote = agenda_item, _vote_of(agenda_item)
    if vote is not None and vote.state in RUNNING:
        return redirect(url_for(".ballot", agenda_item_id=item.id), code=303)
    flash_message(_("The vote is closed. The decision is shown in the item."))
    return redirect(url_for(".edit_minutes", meeting_id=item.meeting_id, _anchor=f"item-{item.id}"), code=303)


def _show(agenda_item: AgendaItem, tried: FlaskForm | None = None, *, closed: bool = False) -> Response:
    line, meeting = get_item_line(actor(), agenda_item), agenda_item.meeting
    vote = _alive(line)
    running = vote is not None and vote.state in RUNNING and vote.vote.room is not None
    voices = _voices(agenda_item, vote) if running else []
    return page(
        "meetings/voting.html",
        fragment="ballot",
        form=tried,
        line=line,
        ballot=words.ballot_of(line),
        meeting=meeting,
        vote=vote,
        asking=None if closed else _asking(agenda_item, vote, tried),
        voices=voices,
        hands=_hands(vote, voices, tried) if running else None,
        numbers=_numbers(agenda_item, vote, tried) if running else None,
        words=words,
    )


def _asking(agenda_item: AgendaItem, vote: VoteDetail | None, tried: FlaskForm | None) -> RecusingForm | None:
    """The form that opens the vote: with the words, unless they stand in a vote that was prepared."""
    if not runs(agenda_item.meeting, clock.now()) or (vote and vote.state is not VoteState.PREPARED):
        return None
    if isinstance(tried, RecusingForm):
        return tried
    return RecusingForm(formdata=None, prefix=_prefix(agenda_item)) if vote else _motion_form(agenda_item)


def _hands(vote: VoteDetail | None, voices: list[Voice], tried: FlaskForm | None) -> HandsForm:
    if isinstance(tried, HandsForm):
        return tried
    form = hands_form(voices, phones=_on_phones(vote))
    form.process(formdata=None)
    return form


def _on_phones(vote: VoteDetail | None) -> bool:
    return vote is not None and vote.vote.room is Room.PHONES


def _numbers(agenda_item: AgendaItem, vote: VoteDetail | None, tried: FlaskForm | None) -> NumbersForm | None:
    """The form for hands counted without names, where the rule allows it."""
    if vote is None or not counts_heads(vote.rule, vote.vote.counting):
        return None
    return tried if isinstance(tried, NumbersForm) else NumbersForm(formdata=None, prefix=_prefix(agenda_item))


def _vote_of(agenda_item: AgendaItem) -> VoteDetail | None:
    """The vote of the item; None where none was prepared, or it was withdrawn."""
    return _alive(get_item_line(actor(), agenda_item))


def _alive(line: ItemLine) -> VoteDetail | None:
    """The next call where there is one to open."""
    if line.notes.further:
        return get_vote_detail(line.notes.further)
    return None if line.vote is None or line.vote.state is VoteState.WITHDRAWN else line.vote


def _voices(agenda_item: AgendaItem, vote: VoteDetail | None) -> list[Voice]:
    return list_voices(vote.vote, people_here(agenda_item.meeting)) if vote else []


def _prefix(agenda_item: AgendaItem) -> str:
    """Several items may be open on one page."""
    return f"b{agenda_item.id}-"


def _motion_form(agenda_item: AgendaItem) -> MotionForm:
    item = agenda_item
    given = {"title": item.title, "text": item.purpose or item.title, "recusals": _recused_before(item)}
    form = MotionForm(prefix=_prefix(agenda_item), data=given)
    form.offer([(rule.id, rule.name) for rule in rules_of(agenda_item.body_id)])
    return form


def _recused_before(item: AgendaItem) -> str:
    """Who was recused from a vote on the item that was withdrawn, as lines of the form: one of them may be why."""
    earlier = item.vote_id or item.earlier_vote_id
    if earlier is None or get_vote_detail(earlier).state is not VoteState.WITHDRAWN:
        return ""
    return "\n".join(f"{each.label}: {each.ground}" for each in get_recusals(earlier).proposals)
