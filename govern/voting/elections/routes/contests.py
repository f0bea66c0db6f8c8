"""Preparing votes between options, nominations, and seats for the elected."""

from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.kernel.errors import NotFoundError
from govern.people.bodies.queries import list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_colleges
from govern.services.cluster.queries import today_here
from govern.voting.elections.actions import (
    answer_nomination,
    decline_seat,
    prepare_contest,
    revise_contest,
    seat_elected,
    withdraw_candidate,
)
from govern.voting.elections.forms import ContestForm, contest_data, contest_form
from govern.voting.elections.models import ContestOption
from govern.voting.elections.queries import get_contest, get_nomination, list_barred, list_nominable, plan_seats
from govern.voting.elections.routes import bp
from govern.voting.elections.routes.labels import STANDINGS, vacancies
from govern.voting.elections.rules import Standing, surely_vacant
from govern.voting.votes.actions.lifecycle import change_profile
from govern.voting.votes.actions.motions import draft_motion, revise_motion
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.routes.votes import chosen_rule, offered_rules, say_saved
from govern.voting.votes.rules.access import may_answer_nomination, may_declare, may_manage, may_manage_prepared
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, flash_message
from govern.web.pages import page

MORE_ROWS = 8


@bp.route("/options/new", methods=["GET", "POST"])
@allow(may_manage)
def new() -> Response:
    """Prepare a vote between options, prefilled from the one that ``?follows=`` names."""
    earlier = None if request.method == "POST" else request.args.get("follows", type=int)
    form = _form(_kept(get_vote_detail(earlier)) if earlier else None)
    if "more" not in request.form and form.validate_on_submit() and (vote := attempt(form, lambda: _prepare(form))):
        flash_message(_("The vote is prepared. Record who accepts the nomination, then open it."))
        _tell_vacant(vote.id)
        return redirect(url_for("votes.show", vote_id=vote.id), code=303)
    return _form_page(form, None)


@bp.route("/<int:vote_id>/options", methods=["GET", "POST"])
@allow(may_manage_prepared, vote=get_vote_detail)
def edit(vote: VoteDetail) -> Response:
    _only_options(vote)
    stored, announced = _form(_kept(vote)), vote.announced
    form = (_form() if request.method == "POST" else stored).guard(stored)
    if "more" not in request.form and form.validate_on_submit() and accepted(form, lambda: _revise(form, vote)):
        say_saved(vote, announced=announced)
        _tell_vacant(vote.vote.id)
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return _form_page(form, vote)


def _kept(vote: VoteDetail) -> dict[str, Any]:
    """What is stored, as the form holds it."""
    _only_options(vote)
    kept = contest_data(get_contest(vote.vote.id), current_user.cluster.currency)
    head = {"title": vote.motion.title, "text": vote.motion.text, "mover": vote.motion.mover}
    return kept | head | {"profile": vote.profile.code}


@bp.route("/nominations/<int:option_id>", methods=["GET", "POST"])
@allow(may_answer_nomination, option=get_nomination)
def nomination(option: ContestOption) -> Response:
    """Ask somebody who is nominated to accept or decline; while the vote is open, a candidate can withdraw."""
    if request.method == "POST":
        given = request.form.get("standing", "")
        standing = Standing(given) if given in set(Standing) else Standing.NOMINATED
        if standing is Standing.WITHDRAWN:
            withdraw_candidate(actor(), option)
        else:
            answer_nomination(actor(), option, standing, note=request.form.get("note", "")[:200])
        flash_message(_("Saved."))
        target = url_for("votes.show", vote_id=option.vote_id) if may_manage(actor()) else url_for("votes.index")
        return redirect(target, code=303)
    vote = get_vote_detail(option.vote_id)
    barred = option.barred or list_barred([option], vote.profile).get(option.id)
    shown = {"own": option.user_id == actor().user_id, "answered": STANDINGS[option.standing][1]}
    return page("elections/nomination.html", option=option, vote=vote, barred=barred, Standing=Standing, **shown)


@bp.route("/<int:vote_id>/seats", methods=["GET", "POST"])
@allow(may_declare, vote=get_vote_detail)
def seats(vote: VoteDetail) -> Response:
    """Show which seat each person elected takes, and give them: from today or when the last terms end."""
    _only_options(vote)
    if vote.decision is None:
        raise NotFoundError
    if request.method == "POST":
        if "declines" not in request.form:
            seat_elected(actor(), vote.decision, on=today_here())
            flash_message(_("The seats are assigned."))
        elif name := decline_seat(actor(), vote.decision, request.form["declines"], move_up="move_up" in request.form):
            flash_message(_("%(name)s moves up.", name=name))
        else:
            flash_message(_("Nobody moves up. Prepare a by-election for this seat."), kind="warn")
        return redirect(url_for(".seats", vote_id=vote.vote.id), code=303)
    sheet = get_contest(vote.vote.id)
    today = today_here()
    places = plan_seats(vote.decision, sheet, today)
    shown: dict[str, Any] = {"body_id": sheet.contest.body_id, "declined": sheet.declined}
    return page("elections/seats.html", vote=vote, places=places, today=today, **shown)


def _tell_vacant(vote_id: int) -> None:
    """Say now which seats have nobody to take them, not only after the vote."""
    if vacant := surely_vacant(get_contest(vote_id).draft):
        left = " ".join(vacancies(vacant))
        flash_message(
            _("There are too few options for the seats. %(left)s Add options, or change the seats.", left=left),
            kind="warn",
        )


def _only_options(vote: VoteDetail) -> None:
    if vote.vote.kind is not VoteKind.OPTIONS:
        raise NotFoundError


def _form(data: dict[str, Any] | None = None) -> ContestForm:
    rows = sum(name.endswith("-label") for name in request.form)
    return contest_form(
        profiles=offered_rules(elections=True),
        colleges=[(college.code, f"{college.code} {college.name}") for college in list_colleges()],
        bodies=[(str(body.id), body.name) for body in list_bodies() if body.kind is not BodyKind.ASSEMBLY],
        people=list_nominable(),
        data=data,
        rows=rows + (MORE_ROWS if "more" in request.form else 0),
    )


def _motion(form: ContestForm) -> dict[str, Any]:
    texts = {"title": form.title.data or "", "text": form.text.data or "", "mover": form.mover.data or ""}
    return texts | {"subjects": []}


def _prepare(form: ContestForm) -> Vote:
    draft = form.draft(current_user.cluster.currency, list_nominable())
    return prepare_contest(actor(), draft_motion(actor(), **_motion(form)), chosen_rule(form.profile.data), draft)


def _revise(form: ContestForm, vote: VoteDetail) -> None:
    draft = form.draft(current_user.cluster.currency, list_nominable())
    revise_motion(actor(), vote.motion, **_motion(form))
    change_profile(actor(), vote.vote, chosen_rule(form.profile.data))
    revise_contest(actor(), vote.vote, draft)


def _form_page(form: ContestForm, vote: VoteDetail | None) -> Response:
    return page("elections/edit.html", form=form, vote=vote, currency=current_user.cluster.currency)
