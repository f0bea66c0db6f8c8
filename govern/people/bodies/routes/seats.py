"""Add, rename and delete a seat."""

from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.queries.terms import list_terms
from govern.people.bodies import queries, rules
from govern.people.bodies.actions import seats as actions
from govern.people.bodies.forms.bodies import NewSeatForm, SeatForm
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.routes.blueprint import bp
from govern.people.bodies.rules import SeatKind
from govern.people.members.queries.categories import list_colleges
from govern.people.members.queries.register import get_member, list_roll
from govern.services.cluster.queries import today_here
from govern.services.deletions.routes import deletion_page
from govern.web.access import actor, allow
from govern.web.forms import editing, prefilled, submitted, text_value
from govern.web.pages import page


@bp.route("/<int:body_id>/seats/new", methods=["GET", "POST"])
@allow(rules.may_change_bodies, body=queries.get_body_by_id)
def new_seat(body: Body) -> Response:
    taken = {seat.position for seat in queries.list_seats(body.id)}
    form = prefilled(NewSeatForm, position=rules.free_number(taken), votes=True, kind=SeatKind.ORDINARY)
    _offer_owners(form)
    if form.validate_on_submit() and _propose(form, body):
        return page("bodies/new_seat.html", form=form, body=body, is_proposal=True)

    def act() -> None:
        kind = SeatKind(form.kind.data)
        actions.add_seat(
            actor(),
            body,
            position=form.position.data or 0,
            label=text_value(form.label),
            **_owners(form),
            votes=form.votes.data,
            is_chair=kind is SeatKind.CHAIR,
            is_office=kind is SeatKind.OFFICE,
            carries_treasurer=form.carries_treasurer.data,
        )

    if submitted(form, act, _("The seat has been added. Now invite somebody to fill it.")):
        return redirect(url_for(".show", body_id=body.id), code=303)
    return page("bodies/new_seat.html", form=form, body=body, is_proposal=False)


def _propose(form: NewSeatForm, body: Body) -> bool:
    """Fill in what the name suggests, once, if kind and vote were left as they came. Return whether that was done."""
    label = text_value(form.label)
    is_untouched = form.kind.data == SeatKind.ORDINARY and form.votes.data
    if not is_untouched or form.proposed_for.data == label:
        return False
    proposed = rules.propose_facts(label, has_chair=queries.has_chair_from(body.id, today_here()))
    if proposed == rules.ORDINARY_SEAT:
        return False
    form.kind.data = proposed.kind
    form.votes.data = proposed.votes
    form.proposed_for.data = label
    return True


@bp.route("/seats/<int:seat_id>", methods=["GET", "POST"])
@allow(rules.may_change_bodies, seat=queries.get_seat)
def edit_seat(seat: Seat) -> Response:
    form = editing(SeatForm, label=seat.label, member=seat.member_id or 0, college=seat.college_id or 0)
    _offer_owners(form, seat)

    def act() -> None:
        actions.change_seat(actor(), seat, label=form.label.data or "", **_owners(form))

    if submitted(form, act, _("The seat has been changed. Votes that are already open are not affected.")):
        return redirect(url_for(".show", body_id=seat.body_id), code=303)
    today = today_here()
    return page(
        "bodies/edit_seat.html",
        form=form,
        seat=seat,
        body=seat.body,
        holders=[term for term in list_terms(seat_id=seat.id, day=today) if term.is_held],
        corrections=[version for version in queries.list_versions(seat.id) if version.begins_at],
        doubts=queries.list_seat_doubts(today).get(seat) if seat.unchecked else None,
        has_request=queries.find_seat_request(seat.id) is not None,
    )


@bp.route("/seats/<int:seat_id>/delete", methods=["GET", "POST"])
@allow(rules.may_change_bodies, seat=queries.get_seat)
def delete_seat(seat: Seat) -> Response:
    return deletion_page(
        actions.deletion_of_seat(seat),
        lambda: actions.delete_seat(actor(), seat),
        back=url_for(".show", body_id=seat.body_id),
        ways_on=[
            (_("Edit"), url_for(".edit_seat", seat_id=seat.id)),
            (_("Abolish the seat"), url_for(".abolish_seat", seat_id=seat.id)),
        ],
    )


def _owners(form: SeatForm) -> dict[str, Any]:
    """Return the chosen ``member`` and ``college`` of a seat, each None where the choice is "none"."""
    member = get_member(form.member.data) if form.member.data else None
    colleges = {college.id: college for college in list_colleges()}
    return {"member": member, "college": colleges.get(form.college.data)}


def _offer_owners(form: SeatForm, seat: Seat | None = None) -> None:
    """Fill the form's lists with today's members and the colleges."""
    members = {member.id: f"{member.code} {member.name}" for member in list_roll(today_here())}
    # A member that has left is still offered for its own seat, or saving the form would take the seat from it.
    if seat is not None and seat.member_id and seat.member_id not in members:
        former = get_member(seat.member_id)
        members[former.id] = f"{former.code} {former.name}"
    colleges = [(college.id, f"{college.code} {college.name}") for college in list_colleges()]
    form.offer(list(members.items()), colleges)
