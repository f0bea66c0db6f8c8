"""Preparing votes between options, nominations, and seats for the elected."""

from dataclasses import replace
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from flask_login import current_user
from werkzeug.wrappers import Response

from govern.kernel.errors import NotFoundError
from govern.people.bodies.queries import list_all_seats, list_bodies
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.categories import list_colleges
from govern.services.cluster.queries import today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries.profiles import list_in_force
from govern.voting.bylaws.routes.statutes import ask_for_statutes
from govern.voting.elections.actions.preparing import prepare_contest, revise_contest
from govern.voting.elections.forms import ContestForm, contest_data, contest_form, seats_key
from govern.voting.elections.queries.candidates import list_nominable
from govern.voting.elections.queries.contests import get_contest
from govern.voting.elections.routes.blueprint import bp
from govern.voting.elections.routes.labels import vacancies
from govern.voting.elections.rules.contests import ContestDraft, OptionKind, surely_vacant
from govern.voting.votes.actions.motions import draft_motion, revise_motion
from govern.voting.votes.actions.preparing import change_profile
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.rule_choice import (
    check_rule_for,
    first_vote_lacks_statutes,
    keeps_its_rule,
    propose_rule,
)
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.routes.drafting import chosen_rule, offered_rules, say_saved
from govern.voting.votes.rules.access import may_manage_prepared_vote, may_manage_votes
from govern.voting.votes.rules.lifecycle import VoteKind
from govern.web.access import actor, allow
from govern.web.forms import accepted, attempt, flash_message
from govern.web.pages import page

MORE_ROWS = 8


@bp.route("/options/new", methods=["GET", "POST"])
@allow(may_manage_votes)
def new() -> Response:
    """Prepare a vote between options, prefilled from the one that ``?follows=`` names."""
    if first_vote_lacks_statutes() and (to_statutes := ask_for_statutes()):
        return to_statutes
    stored = None
    earlier_id = request.args.get("follows", type=int)
    if earlier_id and request.method != "POST":
        stored = _stored_values(get_vote_detail(earlier_id))
    form = build_form(stored)
    if is_ready_to_save(form):
        vote = attempt(form, lambda: prepare_from_form(form))
        if vote:
            flash_message(_("The vote has been saved as a draft. Record which nominees accept, then open the vote."))
            warn_of_vacant_seats(vote.id)
            return redirect(url_for("votes.show", vote_id=vote.id), code=303)
    return form_page(form, None)


@bp.route("/<int:vote_id>/options", methods=["GET", "POST"])
@allow(may_manage_prepared_vote, vote=get_vote_detail)
def edit(vote: VoteDetail) -> Response:
    """Change a vote between options that has not opened."""
    check_is_contest(vote)
    stored_form = build_form(_stored_values(vote), vote)
    # Revising may take the notice back, and the message afterwards says so.
    was_announced = vote.announced
    form = build_form(vote=vote) if request.method == "POST" else stored_form
    form = form.guard(stored_form)
    if is_ready_to_save(form) and accepted(form, lambda: _revise(form, vote)):
        say_saved(vote, announced=was_announced)
        warn_of_vacant_seats(vote.vote.id)
        return redirect(url_for("votes.show", vote_id=vote.vote.id), code=303)
    return form_page(form, vote)


def is_ready_to_save(form: ContestForm) -> bool:
    """Return whether a valid form was sent to be saved. The button "more" sends it only to get more rows."""
    return "more" not in request.form and form.validate_on_submit()


def _stored_values(vote: VoteDetail) -> dict[str, Any]:
    """Return the stored motion and contest as the values of their form."""
    check_is_contest(vote)
    detail = get_contest(vote.vote.id)
    # A by-election does not propose those who have declined the seat.
    detail = replace(detail, options=[option for option in detail.options if option.declined_at is None])
    return {
        **contest_data(detail, current_user.cluster.currency),
        "title": vote.motion.title,
        "text": vote.motion.text,
        "mover": vote.motion.mover,
        "profile": vote.profile.code,
    }


def warn_of_vacant_seats(vote_id: int) -> None:
    """Warn of seats that have no candidate, while there is still time to nominate one."""
    if vacant := surely_vacant(get_contest(vote_id).draft):
        left = " ".join(vacancies(vacant))
        flash_message(
            _(
                "There are not enough options to fill the seats. %(left)s Add options, or change the number of seats.",
                left=left,
            ),
            kind="warn",
        )


def check_is_contest(vote: VoteDetail) -> None:
    if vote.vote.kind is not VoteKind.OPTIONS:
        raise NotFoundError


def build_form(
    data: dict[str, Any] | None = None, vote: VoteDetail | None = None, *, body_id: int | None = None
) -> ContestForm:
    """Build the form with ``data``, or with what was sent. ``body_id``: offer only the rules of this body."""
    profiles = offered_rules(vote=vote, elections=True)
    if body_id is not None:
        own_codes = {rule.code for rule in list_in_force(today_here()) if rule.body_id == body_id}
        profiles = [(code, name) for code, name in profiles if code in own_codes]
    rows = len([name for name in request.form if name.endswith("-label")])
    if "more" in request.form:
        rows += MORE_ROWS
    form = contest_form(
        profiles=profiles,
        colleges=[(college.code, f"{college.code} {college.name}") for college in list_colleges()],
        bodies=_list_fillable(),
        people=list_nominable(),
        data=data,
        rows=rows,
    )
    if not form.is_submitted() and not form.profile.data and (usual := propose_rule("election", today_here(), body_id)):
        form.profile.data = usual.code
    return form


def _list_fillable() -> list[tuple[str, str]]:
    """Return (value, name) of the ordinary seats of each body, and of each single seat."""
    all_seats = list_all_seats()
    choices = []
    for body in list_bodies():
        if body.kind is BodyKind.ASSEMBLY:
            continue
        choices.append((seats_key(body.id), _("%(body)s: ordinary seats", body=body.name)))
        seats = [seat for seat in all_seats if seat.body_id == body.id]
        labels = [seat.label for seat in seats]
        for seat in seats:
            name = f"{body.name}: {seat.label.removeprefix(f'{body.name}: ')}"
            if labels.count(seat.label) > 1:
                name = f"{name} ({seat.position})"
            choices.append((seats_key(body.id, seat.id), name))
    return choices


def _motion_fields(form: ContestForm) -> dict[str, Any]:
    return {
        "title": form.title.data or "",
        "text": form.text.data or "",
        "mover": form.mover.data or "",
        "subjects": [],
    }


def _chosen_rule(form: ContestForm, draft: ContestDraft, vote: VoteDetail | None = None) -> RuleProfile:
    """Return the chosen rule. The form offers all, because it also serves for choices between things."""
    rule = chosen_rule(form.profile.data, vote)
    is_kept = vote is not None and vote.profile.code == rule.code and keeps_its_rule(vote.vote)
    if draft.asked is OptionKind.PERSONS and not is_kept:
        check_rule_for({"election"}, rule, form.title.data or "", today_here())
    return rule


def prepare_from_form(form: ContestForm) -> Vote:
    draft = form.draft(current_user.cluster.currency, list_nominable())
    return prepare_contest(actor(), draft_motion(actor(), **_motion_fields(form)), _chosen_rule(form, draft), draft)


def _revise(form: ContestForm, vote: VoteDetail) -> None:
    draft = form.draft(current_user.cluster.currency, list_nominable())
    revise_motion(actor(), vote.motion, **_motion_fields(form))
    change_profile(actor(), vote.vote, _chosen_rule(form, draft, vote))
    revise_contest(actor(), vote.vote, draft)


def form_page(form: ContestForm, vote: VoteDetail | None, *, agenda_item: object = None) -> Response:
    """Show the form. ``agenda_item``: the one from which it was opened, and to which it leads back."""
    currency = current_user.cluster.currency
    return page("elections/edit.html", form=form, vote=vote, agenda_item=agenda_item, currency=currency)
