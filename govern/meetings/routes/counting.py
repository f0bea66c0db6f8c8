"""The step in which a vote in the room is counted and closed."""

from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_babel import ngettext
from werkzeug.wrappers import Response

from govern.meetings.actions import voting
from govern.meetings.forms.voting import HAND, HandsForm, NumbersForm, hands_form
from govern.meetings.models import AgendaItem
from govern.meetings.queries.item_lines import ItemLine, VoteLine, get_item_line
from govern.meetings.queries.meetings import get_item
from govern.meetings.queries.presence import quorum_of_vote
from govern.meetings.routes.vote_block import find_vote_in_room, finish_step, form_prefix, list_candidates, show_block
from govern.voting.elections.forms import CountForm, count_form
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.rules.room_counts import is_added_up
from govern.voting.secret_ballots.forms import CeremonyForm
from govern.voting.secret_ballots.queries.boxes import key_ring_of
from govern.voting.secret_ballots.routes.keys import give_passphrase
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.headcount import count_room
from govern.voting.votes.queries.room import Voice, list_voices, list_without_ballot, waits_for_key
from govern.voting.votes.rules.lifecycle import Room, VoteKind
from govern.voting.votes.rules.room import counts_heads
from govern.web.access import actor
from govern.web.base_form import FlaskForm
from govern.web.forms import PlainForm, attempt
from govern.web.shell import wants_fragment


def show_counting(line: ItemLine, chosen: VoteLine, tried: FlaskForm | None = None) -> Response:
    """Show the forms in which an open vote is counted. ``tried`` is one that was sent, and keeps its input."""
    vote = chosen.vote
    if is_counted_without_names(vote):
        return _show_counting_without_names(line, chosen, tried)
    voices = list_voices(vote)
    on_phones = vote.room is Room.PHONES

    hands = None
    if isinstance(tried, HandsForm):
        hands = tried
    elif not on_phones or "hands" in request.args:
        # On phones the list is drawn only on request, because a full hall has a thousand names.
        hands = hands_form(voices, phones=on_phones)
        # Whatever this request sent was another form, and must not fill the list.
        hands.process(formdata=None)

    # Bare numbers are enough only where every hand counts the same.
    numbers = None
    if counts_heads(chosen.detail.rule, vote.counting):
        if isinstance(tried, NumbersForm):
            numbers = tried
        else:
            numbers = NumbersForm(formdata=None, prefix=form_prefix(line.item))
    return show_block(
        line,
        tried,
        counting=True,
        vote=chosen.detail,
        item=line.item,
        voices=voices,
        hands=hands,
        numbers=numbers,
        missing=_count_warned_of(vote, voices, tried),
        **describe_turnout(vote, voices),
    )


def _count_warned_of(vote: Vote, voices: list[Voice], tried: FlaskForm | None) -> int:
    """Return how many ballots are missing on phones after a closing was refused (``tried``), and otherwise 0.

    The page sends that number back with the next press, which then closes the vote without warning again.
    """
    if tried is None or vote.room is not Room.PHONES:
        return 0
    return _count_silent(voices, tried)


def describe_turnout(vote: Vote, voices: list[Voice]) -> dict[str, Any]:
    """Return the values of turnout.html. Of ``voices`` it needs only those that have some trouble."""
    room = count_room(vote)
    troubled = sum(1 for voice in voices if voice.trouble and not voice.voted)
    return {
        "voted": room.voted,
        "to_vote": room.present - room.voted - troubled,
        "quorums": quorum_of_vote(vote, room),
        "on_paper": vote.room is Room.PAPER,
        "without_ballot": list_without_ballot(vote, voices),
    }


def read_hands_form(vote: Vote, voices: list[Voice]) -> FlaskForm:
    """Return the list of hands as it was sent, or an empty form where the vote can be closed without one."""
    on_phones = vote.room is Room.PHONES
    # "Everybody else: For" was pressed, which fills in the list and so always needs it.
    if "others" in request.form:
        return hands_form(voices, phones=on_phones)
    # Without a quorum nothing is decided, so nobody has to mark every hand first.
    if not _has_quorum(vote):
        return PlainForm()
    has_hands = any(name.startswith(HAND) for name in request.form)
    # On phones the page has the list only if the secretary asked for it.
    if on_phones and not has_hands:
        return PlainForm()
    return hands_form(voices, phones=on_phones)


def _has_quorum(vote: Vote) -> bool:
    return all(needed.holds for needed in quorum_of_vote(vote, count_room(vote)))


def _count_silent(voices: list[Voice], form: FlaskForm) -> int:
    """Count the voters in the room who have neither voted on their phone nor have a hand marked in the form."""
    marked = set()
    if isinstance(form, HandsForm):
        marked = {elector_id for elector_id, choice in form.hands.items() if choice}
    return sum(1 for voice in voices if not voice.voted and voice.elector.id not in marked)


def ask_about_missing_ballots(vote: Vote, voices: list[Voice], form: FlaskForm) -> bool:
    """Put a warning on the form, and return True, if a vote on phones is about to close with ballots missing.

    The page sends back as ``missing`` how many it has warned of, so a second press closes unless more are missing.
    """
    # No warning is needed where the rest were entered as numbers, or where nothing is decided for lack of a quorum.
    if vote.room is not Room.PHONES or isinstance(form, NumbersForm | CountForm) or not _has_quorum(vote):
        return False
    silent = _count_silent(voices, form)
    if silent <= request.form.get("missing", 0, type=int):
        return False
    form.form_errors.append(
        ngettext(
            "%(num)s of %(all)s voters has not voted yet. Wait, or select the button again to count the votes "
            "without this voter.",
            "%(num)s of %(all)s voters have not voted yet. Wait, or select the button again to count the votes "
            "without these voters.",
            silent,
            all=len(voices),
        )
    )
    return True


def is_counted_without_names(vote: Vote) -> bool:
    """Return whether the vote has no list of hands: elections and secret votes have none."""
    return vote.kind is VoteKind.OPTIONS or vote.secret


def close_without_names(line: ItemLine, chosen: VoteLine) -> Response:
    """Close an election or a secret vote, or take a key holder's passphrase for one that is closed already."""
    item = line.item
    if waits_for_key(chosen.vote):
        form = _submit_passphrase(item, chosen.vote)
    else:
        form = _submit_count(item, chosen.vote)

    line = get_item_line(actor(), get_item(item.id))
    # A secret vote stays in the room until enough key holders have opened its ballots.
    running = find_vote_in_room(line)
    if running is None:
        return finish_step(line.item, _("Vote closed"))
    if form.errors:
        return _show_counting_without_names(line, running, form)
    if wants_fragment():
        return _show_counting_without_names(line, running, None)
    return redirect(url_for(".ballot", agenda_item_id=line.item.id), code=303)


def _submit_passphrase(item: AgendaItem, vote: Vote) -> FlaskForm:
    """Hand in a key holder's passphrase for opening a secret vote's ballots, and return its form with any refusal."""
    form = CeremonyForm(prefix=form_prefix(item))
    if form.validate_on_submit():
        attempt(form, lambda: give_passphrase(form, vote.id))
    return form


def _submit_count(item: AgendaItem, vote: Vote) -> FlaskForm:
    """Close the vote with the numbers that were sent, and return their form with any refusal."""
    voices = list_voices(vote)
    # On phones, numbers are sent only for people who have no phone. Without a quorum none are needed.
    has_numbers = vote.room is not Room.PHONES or f"{form_prefix(item)}blank" in request.form
    form = PlainForm()
    if has_numbers and _has_quorum(vote):
        form = _count_form(item, vote)
    if form.validate_on_submit() and not ask_about_missing_ballots(vote, voices, form):
        counted = form.count if isinstance(form, CountForm) else None
        attempt(form, lambda: voting.close_vote(actor(), item, vote, counted=counted))
    return form


def _count_form(item: AgendaItem, vote: Vote, **given: Any) -> CountForm:
    return count_form(get_contest(vote.id), on_paper=vote.room is Room.PAPER, prefix=form_prefix(item), **given)


def _show_counting_without_names(line: ItemLine, chosen: VoteLine, tried: FlaskForm | None) -> Response:
    """Show the counting of an election or secret vote: the form for its numbers, or the wait for its key holders.

    ``tried`` is a form that was sent and refused, and keeps its input.
    """
    item = line.item
    vote = chosen.vote
    step: dict[str, Any] = {"counting": True, "vote": chosen.detail, "item": item}
    if waits_for_key(vote):
        ring = key_ring_of(chosen.detail)
        owes_passphrase = any(holder.user_id == actor().user_id and not holder.given_at for holder in ring.holders)
        ceremony = None
        if owes_passphrase:
            ceremony = (
                tried if isinstance(tried, CeremonyForm) else CeremonyForm(formdata=None, prefix=form_prefix(item))
            )
        return show_block(line, tried, ring=ring, ceremony=ceremony, **step)

    voices = list_voices(vote)
    numbers = None
    # Totals from the room can be entered only if the vote is not secret and its method adds up marks.
    if not vote.secret and is_added_up(get_contest(vote.id).frozen):
        numbers = tried if isinstance(tried, CountForm) else _count_form(item, vote, formdata=None)
    step["missing"] = _count_warned_of(vote, voices, tried)
    step["candidates"] = list_candidates(chosen)
    return show_block(line, tried, numbers=numbers, **step, **describe_turnout(vote, voices))
