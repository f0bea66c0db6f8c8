"""A decision in the room: the words, the hands, the result; and the page for the wall."""

from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_wtf import FlaskForm
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.kernel.canonical import digest
from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions import voting
from govern.meetings.forms import HAND, HandsForm, MotionForm, NumbersForm, OpeningForm, hands_form
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.meetings import ItemLine, VoteLine, get_item, get_item_line, get_meeting, list_items
from govern.meetings.queries.presence import count_here, quorum_of_vote
from govern.meetings.queries.votes import find_open_vote, find_undecided, is_for_all, rules_of
from govern.meetings.routes import bp, labels
from govern.meetings.routes.ballots import ballot_of, steps_of, waits_again
from govern.meetings.routes.writing import back_to_item
from govern.meetings.rules.access import may_approve, may_manage
from govern.meetings.rules.competition import held_sentences, sensitive_words
from govern.meetings.rules.lifecycle import MeetingState, next_words, purpose_named, runs
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries import find_profile_for, get_profile
from govern.voting.elections.forms import CountForm, count_form
from govern.voting.elections.models import ContestOption
from govern.voting.elections.queries import get_contest
from govern.voting.elections.rules import Asked, is_added_up
from govern.voting.secret_ballots.forms import CeremonyForm
from govern.voting.secret_ballots.queries import key_ring_of
from govern.voting.secret_ballots.routes import give_passphrase
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.roll import get_recusals, list_told
from govern.voting.votes.queries.room import Voice, has_conflicted_listener, list_voices, waits_for_key
from govern.voting.votes.queries.votes import get_vote, terms_of_vote
from govern.voting.votes.rules.lifecycle import Room, VoteKind, VoteState
from govern.voting.votes.rules.recusals import ProposedRecusal
from govern.voting.votes.rules.room import counts_heads
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt, flash_message, text_value
from govern.web.pages import page, wants_fragment

NEW = "new"
"""In the place of the key of a vote: words that are typed now."""


@bp.route("/items/<int:agenda_item_id>/ballot", methods=["GET", "POST"])
@allow(may_manage, agenda_item=get_item)
def ballot(agenda_item: AgendaItem) -> Response:
    """Show where a ``vote`` of the item stands, or open it: by a show of hands, on phones or on paper."""
    line = get_item_line(actor(), agenda_item)
    chosen = _chosen(line)
    if request.method != "POST":
        if "waiting" in request.args:  # the page asks whether key holders are done, or after an amendment
            return Response(status=204) if chosen and chosen.in_room else _page(line)
        return _counting(line, chosen) if chosen and chosen.in_room else _opening(line, chosen)
    form = _opening_form(line, chosen)
    if form.validate_on_submit() and not _doubts_rule(agenda_item, form):
        attempt(form, lambda: _open(agenda_item, chosen, form))
    if form.errors:
        return _opening(get_item_line(actor(), agenda_item), chosen, form)
    if not wants_fragment():
        return redirect(url_for(".ballot", agenda_item_id=agenda_item.id), code=303)
    line = get_item_line(actor(), agenda_item)
    opened = next((each for each in line.held if each.in_room), None)
    return _counting(line, opened) if opened else _page(line)


@bp.post("/items/<int:agenda_item_id>/ballot/amendment")
@allow(may_manage, agenda_item=get_item)
def prepare_amendment(agenda_item: AgendaItem) -> Response:
    """Prepare the vote on the amendment ``number`` to the motion of ``vote``, and show its words."""
    form, (key, number) = PlainForm(), (request.form.get(name, 0, type=int) for name in ("vote", "number"))
    made = form.validate_on_submit() and attempt(
        form, lambda: voting.prepare_amendment(actor(), agenda_item, get_vote(key), number)
    )
    if made and not wants_fragment():
        return redirect(url_for(".ballot", agenda_item_id=agenda_item.id, vote=made.id), code=303)
    line = get_item_line(actor(), agenda_item)
    return _opening(line, next(each for each in line.held if each.vote is made)) if made else _page(line, form)


@bp.post("/items/<int:agenda_item_id>/ballot/close")
@allow(may_manage, agenda_item=get_item)
def close_ballot(agenda_item: AgendaItem) -> Response:
    """Close and count: the hands name by name, or by numbers alone. "Everybody else: For" only fills the list in."""
    line, prefix = get_item_line(actor(), agenda_item), _prefix(agenda_item)
    chosen = _chosen(line)
    if chosen is None or not chosen.in_room:
        raise RuleBrokenError(_("This vote is already closed. Reload the page to see its result."))
    if _has_no_names(chosen.vote):
        return _close_unnamed(line, chosen)
    voices = list_voices(chosen.vote)
    form = NumbersForm(prefix=prefix) if f"{prefix}yes" in request.form else _sent_hands(chosen.vote, voices)
    if isinstance(form, HandsForm) and "others" in request.form:
        form.mark_others()
        return _counting(line, chosen, form)
    if form.validate_on_submit() and not _misses_ballots(chosen.vote, voices, form):
        hands = form.hands if isinstance(form, HandsForm) else None
        numbers = form.numbers if isinstance(form, NumbersForm) else None
        attempt(form, lambda: voting.close_vote(actor(), agenda_item, chosen.vote, hands=hands, numbers=numbers))
    return _counting(line, chosen, form) if form.errors else _done(agenda_item, _("Vote closed"))


@bp.post("/items/<int:agenda_item_id>/ballot/withdraw")
@allow(may_manage, agenda_item=get_item)
def withdraw_ballot(agenda_item: AgendaItem) -> Response:
    """Stop the open ``vote`` without counting it; the item then offers the same vote again."""
    voting.stop_vote(actor(), agenda_item, get_vote(request.form.get("vote", 0, type=int)))
    return _done(agenda_item, _("The vote is withdrawn. Its ballots are not counted."))


@bp.post("/items/<int:agenda_item_id>/ballot/candidates")
@allow(may_manage, agenda_item=get_item)
def withdraw_candidate(agenda_item: AgendaItem) -> Response:
    """The candidate ``option`` leaves the election ``vote``, which then shows where it stood."""
    chosen = _chosen(get_item_line(actor(), agenda_item))
    option = next((each for each in _candidates(chosen) if each.id == request.form.get("option", type=int)), None)
    if option is None:
        raise RuleBrokenError(_("Choose the candidate who withdraws."))
    voting.stand_down(actor(), option)
    return redirect(url_for(".ballot", agenda_item_id=agenda_item.id, vote=option.vote_id), code=303)


@bp.get("/items/<int:agenda_item_id>/ballot/count")
@allow(may_manage, agenda_item=get_item)
def count_ballots(agenda_item: AgendaItem) -> Response:
    if not wants_fragment():
        return redirect(url_for(".ballot", agenda_item_id=agenda_item.id), code=303)
    running = find_open_vote(agenda_item.meeting_id)
    if running is None or running.AgendaItem is not agenda_item:
        return Response(status=204)
    shown = _turnout(running.Vote, list_voices(running.Vote, with_people=False))
    return page("meetings/turnout.html", fragment="turnout", item=agenda_item, words=labels, **shown)


@bp.post("/items/<int:agenda_item_id>/take-up")
@allow(may_manage, agenda_item=get_item)
def take_up(agenda_item: AgendaItem) -> Response:
    voting.take_up(agenda_item)
    return back_to_item(agenda_item)


@bp.post("/<int:meeting_id>/second-call")
@allow(may_manage, meeting=get_meeting)
def second_call(meeting: Meeting) -> Response:
    voting.open_second_call(actor(), meeting)
    flash_message(_("The meeting is open on second call. Votes whose rule has none today keep their quorum."))
    return redirect(url_for(".edit_minutes", meeting_id=meeting.id), code=303)


def _chosen(line: ItemLine) -> VoteLine | None:
    """The vote that the request names; else the open one or the next that waits. None for new words."""
    asked = request.values.get("vote", "")
    if asked == NEW:
        return None
    if not asked:
        waiting = (each for each in line.held if each.sheet.state is VoteState.PREPARED or waits_again(line, each))
        return next((each for each in line.held if each.in_room), None) or next(waiting, None)
    found = next((each for each in line.held if str(each.vote.id) == asked), None)
    if found is None:
        raise RuleBrokenError(voting.CHANGED)
    return found


def _prefix(item: AgendaItem) -> str:
    """Several items may be open on one page."""
    return f"b{item.id}-"


def _done(item: AgendaItem, said: str) -> Response:
    if wants_fragment():
        return _page(get_item_line(actor(), item))
    flash_message(said)
    return back_to_item(item)


def _page(line: ItemLine, form: FlaskForm | None = None, **step: Any) -> Response:
    """One step of a vote; without one, all votes of the item."""
    meeting = line.item.meeting
    steps = {} if step else steps_of(meeting, [line], in_room=True)
    shown: dict[str, Any] = {"line": line, "meeting": meeting, "steps": steps, "words": labels}
    return page("meetings/voting.html", fragment="ballot", form=form, in_room=True, **shown, **step)


# --- Opening.


def _opening(line: ItemLine, chosen: VoteLine | None, tried: OpeningForm | None = None) -> Response:
    if not runs(line.item.meeting, clock.now()):
        return _page(line, tried)
    form = tried or _opening_form(line, chosen)
    if isinstance(form, MotionForm):
        texts = text_value(form.title), text_value(form.text)
    else:
        texts = (chosen.sheet.motion.title, chosen.sheet.text) if chosen else ("", "")
    held = sensitive_words(*held_sentences(line.item, *texts))
    secret = chosen is not None and terms_of_vote(chosen.sheet).secrecy == "secret"
    shown: dict[str, Any] = {
        "options": chosen.options if chosen else (),
        "held": held,
        "candidates": _candidates(chosen),
    }
    ring = key_ring_of(chosen.sheet) if chosen and secret else None
    return _page(line, tried, asking=form, vote=chosen.sheet if chosen else None, ring=ring, **shown)


def _opening_form(line: ItemLine, chosen: VoteLine | None) -> OpeningForm:
    """The form that opens a vote: with the words, unless they stand in one that the item holds."""
    item = line.item
    given: dict[str, Any] = {"prefix": _prefix(item), "recusals": _recused_before(item, chosen)}
    if request.endpoint != "meetings.ballot":  # what was sent is another form
        given["formdata"] = None
    if chosen is not None:
        return OpeningForm(**given)
    decided = sum(each.vote.declared_at is not None and each.vote.annulled_at is None for each in line.held)
    title, text = next_words(item.title, item.purpose, decided)
    form = MotionForm(title=title, text=text, **given)
    form.offer([(rule.id, rule.name) for rule in rules_of(item.body_id)])
    return form


def _recused_before(item: AgendaItem, chosen: VoteLine | None) -> str:
    """The lines of the form: who was recused from the vote that was withdrawn, and who was told so for this one."""
    recused = _recused_from_withdrawn(item, chosen)
    if chosen is not None:
        recused += list_told(chosen.vote)
    grounds = {each.label: each.ground for each in recused}
    return "\n".join(f"{label}: {ground}" for label, ground in grounds.items())


def _recused_from_withdrawn(item: AgendaItem, chosen: VoteLine | None) -> list[ProposedRecusal]:
    """One of them may be why it was withdrawn."""
    if chosen is None:
        earlier = find_undecided(item)
    else:
        follows_id = None if chosen.sheet.opened else chosen.vote.follows_id
        earlier = get_vote(follows_id) if follows_id else chosen.vote
    if earlier is None or earlier.opens_at is None or earlier.withdrawn_at is None or earlier.inquorate:
        return []
    return get_recusals(earlier.id).proposals


def _doubts_rule(item: AgendaItem, form: OpeningForm) -> bool:
    """Ask once where the title speaks of statutes or a budget, and the body has another rule for that."""
    if not isinstance(form, MotionForm) or (purpose := purpose_named(text_value(form.title))) is None:
        return False
    meant = find_profile_for(purpose, today_here(), body_id=item.body_id)
    if meant is None or meant.id == form.rule.data or form.doubted.data == str(form.rule.data):
        return False
    form.doubted.data = str(form.rule.data)
    form.form_errors.append(
        _("This looks like a matter for the rule “%(rule)s”. Choose it, or press again to keep yours.", rule=meant.name)
    )
    return True


def _open(item: AgendaItem, chosen: VoteLine | None, form: OpeningForm) -> Vote:
    question: voting.FloorMotion | Vote
    if isinstance(form, MotionForm):
        rule = get_profile(form.rule.data)
        question = voting.FloorMotion(text_value(form.title), text_value(form.text), rule, form.confidential.data)
    elif chosen is not None:
        question = chosen.vote
    room = next((each for each in (Room.PHONES, Room.PAPER) if each == request.form.get("room")), Room.HANDS)
    reasons = {"release": text_value(form.release), "miscount": text_value(form.miscount)}
    return voting.put_to_vote(actor(), item, room, question, form.recused(), **reasons)


# --- Counting.


def _counting(line: ItemLine, chosen: VoteLine, tried: FlaskForm | None = None) -> Response:
    """On phones the list of hands is drawn only when it is asked for: a full hall has a thousand names."""
    if _has_no_names(chosen.vote):
        return _counting_unnamed(line, chosen, tried)
    vote, voices = chosen.vote, list_voices(chosen.vote)
    hands = tried if isinstance(tried, HandsForm) else None
    if hands is None and (vote.room is not Room.PHONES or "hands" in request.args):
        hands = hands_form(voices, phones=vote.room is Room.PHONES)
        hands.process(formdata=None)
    numbers = None
    if counts_heads(chosen.sheet.rule, vote.counting):
        numbers = tried if isinstance(tried, NumbersForm) else NumbersForm(formdata=None, prefix=_prefix(line.item))
    missing = _count_silent(voices, tried) if tried and vote.room is Room.PHONES else 0
    shown = {"hands": hands, "numbers": numbers, "missing": missing} | _turnout(vote, voices)
    return _page(line, tried, counting=True, vote=chosen.sheet, item=line.item, **shown)


def _turnout(vote: Vote, voices: list[Voice]) -> dict[str, Any]:
    return {"voices": voices, "quorums": quorum_of_vote(vote, voices), "on_paper": vote.room is Room.PAPER}


def _sent_hands(vote: Vote, voices: list[Voice]) -> FlaskForm:
    """No list is needed where all vote on their phones, or where too few are there to decide."""
    listed = any(name.startswith(HAND) for name in request.form)
    if "others" in request.form or (_has_quorum(vote, voices) and (listed or vote.room is not Room.PHONES)):
        return hands_form(voices, phones=vote.room is Room.PHONES)
    return PlainForm()


def _has_quorum(vote: Vote, voices: list[Voice]) -> bool:
    return all(needed.holds for needed in quorum_of_vote(vote, voices))


def _count_silent(voices: list[Voice], form: FlaskForm) -> int:
    marked = {key for key, choice in form.hands.items() if choice} if isinstance(form, HandsForm) else set()
    return sum(not voice.voted and voice.elector.id not in marked for voice in voices)


def _misses_ballots(vote: Vote, voices: list[Voice], form: FlaskForm) -> bool:
    """Ask before a vote on phones closes with ballots missing; ``missing``: of so many the page has asked."""
    if vote.room is not Room.PHONES or isinstance(form, NumbersForm | CountForm) or not _has_quorum(vote, voices):
        return False
    silent = _count_silent(voices, form)
    if silent <= request.form.get("missing", 0, type=int):
        return False
    form.form_errors.append(
        _(
            "%(silent)s of %(all)s have not voted. Wait, or press again to count without them.",
            silent=silent,
            all=len(voices),
        )
    )
    return True


# --- Elections and secret motions.


def _has_no_names(vote: Vote) -> bool:
    """Whether it is closed without a list of hands."""
    return vote.kind is VoteKind.OPTIONS or vote.secret


def _candidates(chosen: VoteLine | None) -> list[ContestOption]:
    sheet = get_contest(chosen.vote.id) if chosen and chosen.vote.kind is VoteKind.OPTIONS else None
    return sheet.standing if sheet and sheet.contest.asked is Asked.PERSONS else []


def _close_unnamed(line: ItemLine, chosen: VoteLine) -> Response:
    """Close with what was counted; a secret one stays in sight until its key holders have opened the ballots."""
    item, vote = line.item, chosen.vote
    form: FlaskForm
    if waits_for_key(vote):
        form = ceremony = CeremonyForm(prefix=_prefix(item))
        if form.validate_on_submit():
            attempt(form, lambda: give_passphrase(ceremony, vote.id))
    else:
        voices = list_voices(vote)
        by_numbers = f"{_prefix(item)}blank" in request.form or vote.room is not Room.PHONES
        form = _count_form(item, vote) if by_numbers and _has_quorum(vote, voices) else PlainForm()
        if form.validate_on_submit() and not _misses_ballots(vote, voices, form):
            counted = form.count if isinstance(form, CountForm) else None
            attempt(form, lambda: voting.close_vote(actor(), item, vote, counted=counted))
    line = get_item_line(actor(), get_item(item.id))
    running = next((each for each in line.held if each.in_room), None)
    if running is None:
        return _done(line.item, _("Vote closed"))
    if form.errors or wants_fragment():
        return _counting_unnamed(line, running, form if form.errors else None)
    return redirect(url_for(".ballot", agenda_item_id=line.item.id), code=303)


def _count_form(item: AgendaItem, vote: Vote, **given: Any) -> CountForm:
    return count_form(get_contest(vote.id), on_paper=vote.room is Room.PAPER, prefix=_prefix(item), **given)


def _counting_unnamed(line: ItemLine, chosen: VoteLine, tried: FlaskForm | None) -> Response:
    item, vote = line.item, chosen.vote
    shown: dict[str, Any] = {"counting": True, "vote": chosen.sheet, "item": item}
    if waits_for_key(vote):
        ring = key_ring_of(chosen.sheet)
        holds = any(each.user_id == actor().user_id and not each.given_at for each in ring.holders)
        ceremony = tried if isinstance(tried, CeremonyForm) else CeremonyForm(formdata=None, prefix=_prefix(item))
        return _page(line, tried, ring=ring, ceremony=ceremony if holds else None, **shown)
    voices, numbers = list_voices(vote), None
    if not vote.secret and is_added_up(get_contest(vote.id).frozen):
        numbers = tried if isinstance(tried, CountForm) else _count_form(item, vote, formdata=None)
    missing = _count_silent(voices, tried) if tried and vote.room is Room.PHONES else 0
    shown["candidates"] = _candidates(chosen)
    return _page(line, tried, numbers=numbers, missing=missing, **shown, **_turnout(vote, voices))


@bp.get("/<int:meeting_id>/projector")
@allow(may_approve, meeting=get_meeting)
def projector(meeting: Meeting) -> Response:
    """Show only what everybody in the room may read; nothing when the page has ``seen`` it already."""
    items = list_items(meeting.id) if meeting.state is MeetingState.HELD else ()
    item = next((each for each in items if each.id == meeting.current_item_id), next(iter(items), None))
    line, count = get_item_line(actor(), item) if item else None, count_here(meeting)
    shown = _votes(line) if line and not line.confidential else {}
    told = [each and [each.line.vote.id, each.headline] for each in (shown.get("last"), shown.get("worded"))]
    mark = digest([meeting.changes, meeting.state, count.mark, told, shown.get("text"), list(count.voted)])[:12]
    if wants_fragment() and request.args.get("seen") == mark:
        return Response(status=204)
    return page(
        "meetings/projector.html",
        fragment="screen",
        meeting=meeting,
        line=line,
        count=count,
        words=labels,
        mark=mark,
        **shown,
    )


def _votes(line: ItemLine) -> dict[str, Any]:
    """``last``: the vote that is open or was held last; ``worded``: the one whose words the room needs now.

    ``text``: those words, None where somebody in the room may not read them. An election may have none.
    """
    last = next((each for each in reversed(line.held) if each.sheet.opened), None)
    coming = next((each for each in line.held if each.sheet.state is VoteState.PREPARED), None)
    worded = last if last and (last.in_room or coming is None) else coming
    is_shown = worded is not None and _is_for_the_room(worded)
    return {
        "last": last and ballot_of(last),
        "worded": worded and ballot_of(worded),
        "text": worded.sheet.text if worded and is_shown else None,
    }


def _is_for_the_room(line: VoteLine) -> bool:
    return not line.hidden and (not has_conflicted_listener(line.vote) if line.sheet.opened else is_for_all(line.sheet))
