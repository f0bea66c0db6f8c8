"""The views for a vote in the room: opening, counting, closing and withdrawing it."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import RuleBrokenError
from govern.meetings.actions import voting
from govern.meetings.actions.second_call import open_second_call
from govern.meetings.forms.voting import HandsForm, NumbersForm
from govern.meetings.models import AgendaItem, Meeting
from govern.meetings.queries.item_lines import ItemLine, VoteLine, get_item_line
from govern.meetings.queries.meetings import get_item, get_meeting
from govern.meetings.queries.votes import find_open_vote
from govern.meetings.routes import labels
from govern.meetings.routes.blueprint import bp
from govern.meetings.routes.counting import (
    ask_about_missing_ballots,
    close_without_names,
    describe_turnout,
    is_counted_without_names,
    read_hands_form,
    show_counting,
)
from govern.meetings.routes.opening import ask_before_opening, make_opening_form, open_from_form, show_opening
from govern.meetings.routes.vote_block import find_chosen_vote, finish_step, form_prefix, list_candidates, show_block
from govern.meetings.routes.writing import back_to_item
from govern.meetings.rules.access import may_manage_meetings
from govern.voting.votes.queries.headcount import list_troubled
from govern.voting.votes.queries.room import list_voices
from govern.voting.votes.queries.votes import get_vote
from govern.web.access import actor, allow
from govern.web.forms import PlainForm, attempt, flash_message
from govern.web.pages import page
from govern.web.shell import wants_fragment


@bp.route("/items/<int:agenda_item_id>/ballot", methods=["GET", "POST"])
@allow(may_manage_meetings, agenda_item=get_item)
def ballot(agenda_item: AgendaItem) -> Response:
    """Show the present step of a ``vote`` under the item, or open it: by a show of hands, on phones or on paper."""
    line = get_item_line(actor(), agenda_item)
    chosen = find_chosen_vote(line)
    if request.method != "POST":
        return _show_step(line, chosen)

    form = make_opening_form(line, chosen)
    vote = None
    if form.validate_on_submit() and not ask_before_opening(agenda_item, chosen, form):
        vote = attempt(form, lambda: open_from_form(agenda_item, chosen, form))
    if vote is None:
        return show_opening(get_item_line(actor(), agenda_item), chosen, form)
    # A secret vote stays prepared until its key holders are ready.
    if vote.opens_at is None or not wants_fragment():
        return redirect(url_for(".ballot", agenda_item_id=agenda_item.id, vote=vote.id), code=303)

    line = get_item_line(actor(), agenda_item)
    return show_counting(line, next(held for held in line.held if held.vote is vote))


def _show_step(line: ItemLine, chosen: VoteLine | None) -> Response:
    """Show the counting of a vote that is open in the room, otherwise the form that opens it."""
    # The page asks with "waiting" whether the key holders are done, and after an amendment was proposed.
    is_polling = "waiting" in request.args
    if chosen is not None and chosen.in_room:
        if is_polling:
            # The vote is still running, so the page stays as it is.
            return Response(status=204)
        return show_counting(line, chosen)
    if is_polling:
        return show_block(line)
    return show_opening(line, chosen)


@bp.post("/items/<int:agenda_item_id>/ballot/amendment")
@allow(may_manage_meetings, agenda_item=get_item)
def prepare_amendment(agenda_item: AgendaItem) -> Response:
    """Prepare the vote on the amendment ``number`` to the motion of ``vote``, and show its words."""
    form = PlainForm()
    # Nothing has the key 0, so a missing field is refused like an unknown one.
    vote_id = request.form.get("vote", 0, type=int)
    number = request.form.get("number", 0, type=int)
    prepared = None
    if form.validate_on_submit():
        prepared = attempt(form, lambda: voting.prepare_amendment(actor(), agenda_item, get_vote(vote_id), number))
    if prepared and not wants_fragment():
        return redirect(url_for(".ballot", agenda_item_id=agenda_item.id, vote=prepared.id), code=303)
    line = get_item_line(actor(), agenda_item)
    if not prepared:
        return show_block(line, form)
    return show_opening(line, next(vote for vote in line.held if vote.vote is prepared))


@bp.post("/items/<int:agenda_item_id>/ballot/close")
@allow(may_manage_meetings, agenda_item=get_item)
def close_ballot(agenda_item: AgendaItem) -> Response:
    """Close the vote and count it, with the hands entered name by name or as numbers alone."""
    line = get_item_line(actor(), agenda_item)
    chosen = find_chosen_vote(line)
    if chosen is None or not chosen.in_room:
        raise RuleBrokenError(_("This vote is already closed. Reload the page to see its result."))
    if is_counted_without_names(chosen.vote):
        return close_without_names(line, chosen)

    voices = list_voices(chosen.vote)
    prefix = form_prefix(agenda_item)
    # The page has two forms, and only that for bare numbers has this field.
    if f"{prefix}yes" in request.form:
        form = NumbersForm(prefix=prefix)
    else:
        form = read_hands_form(chosen.vote, voices)
    if isinstance(form, HandsForm) and "others" in request.form:
        # "Everybody else: For" only fills in the list, so that the secretary sees it before closing.
        form.mark_others()
        return show_counting(line, chosen, form)

    if form.validate_on_submit() and not ask_about_missing_ballots(chosen.vote, voices, form):
        hands = form.hands if isinstance(form, HandsForm) else None
        numbers = form.numbers if isinstance(form, NumbersForm) else None
        attempt(form, lambda: voting.close_vote(actor(), agenda_item, chosen.vote, hands=hands, numbers=numbers))
    if form.errors:
        return show_counting(line, chosen, form)
    return finish_step(agenda_item, _("Vote closed"))


@bp.post("/items/<int:agenda_item_id>/ballot/withdraw")
@allow(may_manage_meetings, agenda_item=get_item)
def withdraw_ballot(agenda_item: AgendaItem) -> Response:
    """Stop the open ``vote`` without counting it; the item then offers the same vote again."""
    voting.stop_vote(actor(), agenda_item, get_vote(request.form.get("vote", 0, type=int)))
    return finish_step(agenda_item, _("The vote has been withdrawn. Its ballots will not be counted."))


@bp.post("/items/<int:agenda_item_id>/ballot/candidates")
@allow(may_manage_meetings, agenda_item=get_item)
def withdraw_candidate(agenda_item: AgendaItem) -> Response:
    """Take the candidate ``option`` out of the election ``vote``, and return to the step it was at."""
    chosen = find_chosen_vote(get_item_line(actor(), agenda_item))
    option = next(
        (candidate for candidate in list_candidates(chosen) if candidate.id == request.form.get("option", type=int)),
        None,
    )
    if option is None:
        raise RuleBrokenError(_("Choose the candidate who is withdrawing."))
    voting.stand_down(actor(), option)
    return redirect(url_for(".ballot", agenda_item_id=agenda_item.id, vote=option.vote_id), code=303)


@bp.get("/items/<int:agenda_item_id>/ballot/count")
@allow(may_manage_meetings, agenda_item=get_item)
def count_ballots(agenda_item: AgendaItem) -> Response:
    """Answer the page's polling with the turnout of the item's open vote, or with 204 once it is closed."""
    if not wants_fragment():
        return redirect(url_for(".ballot", agenda_item_id=agenda_item.id), code=303)
    running = find_open_vote(agenda_item.meeting_id)
    if running is None or running.AgendaItem is not agenda_item:
        return Response(status=204)
    shown = describe_turnout(running.Vote, list_troubled(running.Vote))
    return page("meetings/turnout.html", fragment="turnout", item=agenda_item, labels=labels, **shown)


@bp.post("/items/<int:agenda_item_id>/take-up")
@allow(may_manage_meetings, agenda_item=get_item)
def take_up(agenda_item: AgendaItem) -> Response:
    voting.take_up(agenda_item)
    return back_to_item(agenda_item)


@bp.post("/<int:meeting_id>/second-call")
@allow(may_manage_meetings, meeting=get_meeting)
def second_call(meeting: Meeting) -> Response:
    """Open the meeting on second call, which lets it decide with a lower quorum."""
    open_second_call(actor(), meeting)
    flash_message(
        _(
            "The meeting has been opened on second call. The usual quorum still applies to a vote if its voting "
            "rule does not allow a second call on the same day."
        )
    )
    return redirect(url_for(".edit_minutes", meeting_id=meeting.id), code=303)
