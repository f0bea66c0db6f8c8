"""Answering a nomination, and giving seats to those who were elected."""

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import NotAllowedError, NotFoundError
from govern.people.accounts.queries.former_members import warn_of_former_members
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.queries.profiles import terms_of
from govern.voting.elections.actions.declining import decline_seat
from govern.voting.elections.actions.nominations import answer_nomination, withdraw_candidate
from govern.voting.elections.actions.seats import seat_elected, seat_one
from govern.voting.elections.models import ContestOption
from govern.voting.elections.queries.candidates import get_nomination, list_barred, list_nominations_of
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.queries.counting import find_successor
from govern.voting.elections.queries.seats import elected_of, find_account, list_given, list_left_open, plan_seats
from govern.voting.elections.queries.tenures import get_bench
from govern.voting.elections.routes.blueprint import bp
from govern.voting.elections.routes.contests import check_is_contest
from govern.voting.elections.routes.labels import STANDINGS
from govern.voting.elections.rules.contests import Standing
from govern.voting.votes.models import Decision
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.rules.access import may_answer_nomination, may_declare_result, may_list_votes, may_manage_votes
from govern.web.access import actor, allow
from govern.web.forms import flash_message
from govern.web.pages import page


@bp.route("/nominations/<int:option_id>", methods=["GET", "POST"])
@allow(may_answer_nomination, option=get_nomination)
def nomination(option: ContestOption) -> Response:
    """Ask a nominee to accept or decline. Later a candidate can withdraw here, and a winner decline the seat."""
    if request.method == "POST":
        _save_answer(option)
        flash_message(_("Saved."))
        if may_manage_votes(actor()):
            return redirect(url_for("votes.show", vote_id=option.vote_id), code=303)
        return redirect(url_for("votes.index"), code=303)
    vote = get_vote_detail(option.vote_id)
    return page(
        "elections/nomination.html",
        option=option,
        vote=vote,
        barred=option.barred or list_barred([option], vote.profile).get(option.id),
        voters_stand=terms_of(vote.profile).voters_stand,
        is_elected=_is_elected(vote, option),
        Standing=Standing,
        own=option.user_id == actor().user_id,
        answered=STANDINGS[option.standing].word,
    )


@bp.get("/nominations")
@allow(may_list_votes)
def own_nomination() -> Response:
    """Lead from an email to the reader's nomination in ``?vote=``, which gets a new id with each edit of the vote."""
    vote_id = request.args.get("vote", type=int)
    for option in list_nominations_of(actor().user_id):
        if option.vote_id == vote_id:
            return redirect(url_for(".nomination", option_id=option.id))
    return redirect(url_for("votes.index"))


def _is_elected(vote: VoteDetail, option: ContestOption) -> bool:
    if vote.decision is None or vote.vote.annulled_at is not None:
        return False
    return option.label in elected_of(vote.decision, get_contest(vote.vote.id))


def _save_answer(option: ContestOption) -> None:
    decision = get_vote_detail(option.vote_id).decision
    if decision is not None and "declines_seat" in request.form:
        decline_seat(actor(), decision, option.label, move_up=False)
        return
    try:
        standing = Standing(request.form.get("standing", ""))
    except ValueError:
        # The action refuses this one, and asks the reader to accept or decline.
        standing = Standing.NOMINATED
    if standing is Standing.WITHDRAWN:
        withdraw_candidate(actor(), option)
    else:
        answer_nomination(actor(), option, standing, note=request.form.get("note", "")[:200])


@bp.route("/<int:vote_id>/seats", methods=["GET", "POST"])
@allow(may_declare_result, vote=get_vote_detail)
def seats(vote: VoteDetail) -> Response:
    """Show which seat each person elected has, seat those who wait, and record who declines."""
    check_is_contest(vote)
    if vote.decision is None:
        raise NotFoundError
    if request.method == "POST":
        _change_seats(vote.decision)
        return redirect(url_for(".seats", vote_id=vote.vote.id), code=303)
    detail = get_contest(vote.vote.id)
    today = today_here()
    places = []
    if vote.vote.annulled_at is None:
        places = plan_seats(vote.decision, detail, today)
    left_open = list_left_open(vote.vote.id)
    has_runner_up = False
    if left_open:
        elected = elected_of(vote.decision, detail)
        has_runner_up = bool(find_successor(vote.vote, vote.decision, detail, left_open[0].label, elected))
    return page(
        "elections/seats.html",
        vote=vote,
        places=places,
        seat_warnings=warn_of_former_members([place.appointment.id for place in places if place.appointment], today),
        today=today,
        bench=get_bench(detail.contest.body_id, today) if detail.contest.body_id else None,
        without_account=[
            place.label for place in places if not place.appointment and find_account(place.option) is None
        ],
        names_office=detail.office_id is not None,
        may_choose=may_manage_votes(actor()),
        declined=detail.declined,
        left_open=left_open,
        has_runner_up=has_runner_up,
    )


def _change_seats(decision: Decision) -> None:
    sent = request.form
    if "declines" in sent:
        _decline(decision, sent["declines"], move_up="move_up" in sent)
        return
    if "name" not in sent:
        seat_elected(actor(), decision, on=today_here())
    elif may_manage_votes(actor()):
        seat_one(actor(), decision, sent["name"], seat_id=sent.get("seat", type=int), email=sent.get("email", ""))
    else:
        # Choosing a seat or an address is appointing somebody, which a chair may not.
        raise NotAllowedError
    flash_message(_("The seats have been assigned."))


def _decline(decision: Decision, label: str, *, move_up: bool) -> None:
    """Record that a winner declines, and say who has the seat now."""
    places = list_given(decision, get_contest(decision.vote_id)).values()
    seat = next((place.seat for place in places if place.label == label), None)
    if name := decline_seat(actor(), decision, label, move_up=move_up):
        flash_message(_("%(name)s will take the seat instead.", name=name))
        return
    flash_message(_("%(name)s was elected, but has declined the seat.", name=label))
    if seat is not None and (holder := get_bench(seat.body_id, today_here()).latest(seat)):
        kept = _("%(name)s keeps the seat %(seat)s.", name=holder.appointment.user.name, seat=seat.label)
        flash_message(kept, kind="info")
