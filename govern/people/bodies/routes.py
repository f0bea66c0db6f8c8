"""URLs of bodies."""

from typing import Any

from flask import Blueprint, redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.routes.people import day_asked
from govern.people.accounts.rules import may_read_person
from govern.people.bodies import actions, queries, rules
from govern.people.bodies.forms import KINDS, BodyForm, CallingForm, NewSeatForm, RenewalForm, RulesForm, SeatForm
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import get_member, list_colleges, list_roll
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.forms import attempt, editing, flash_message, prefilled, submitted
from govern.web.pages import page

bp = Blueprint("bodies", __name__, url_prefix="/bodies")


@bp.get("/")
@allow(rules.may_read)
def index() -> Response:
    may_change = rules.may_change(actor())
    bodies, seats = queries.list_bodies(), queries.count_seats()
    return page("bodies/index.html", bodies=bodies, seats=seats, kinds=KINDS, may_change=may_change)


@bp.route("/new", methods=["GET", "POST"])
@allow(rules.may_change)
def new() -> Response:
    form = BodyForm()

    def act() -> Body:
        given = {"code": form.code.data or "", "name": form.name.data or ""}
        return actions.add_body(actor(), kind=BodyKind(form.kind.data), **given)

    if form.validate_on_submit() and (body := attempt(form, act)):
        flash_message(_("Body added"))
        return redirect(url_for(".show", body_id=body.id), code=303)
    return page("bodies/new.html", form=form)


@bp.get("/<int:body_id>")
@allow(rules.may_read, body=queries.get_body_by_id)
def show(body: Body) -> Response:
    """A body, its seats and who holds them, today or on the day in the address; earlier holders below."""
    return _show(body, RenewalForm(formdata=None))


@bp.post("/<int:body_id>/limit")
@allow(rules.may_change, body=queries.get_body_by_id)
def limit(body: Body) -> Response:
    """Change how long a term lasts and how many seats one organisation may have."""
    form = RulesForm().guard(_limits(body))
    if not form.validate_on_submit():
        return _show(body, form)
    most, months = form.most.data or 0, form.term_months.data or 0
    actions.change_rules(actor(), body, most_seats=most, term_months=months, stays=form.stays.data)
    flash_message(_("Saved. Everybody keeps the present seat."))
    return redirect(url_for(".show", body_id=body.id), code=303)


@bp.route("/<int:body_id>/notice", methods=["GET", "POST"])
@allow(rules.may_change, body=queries.get_body_by_id)
def notice(body: Body) -> Response:
    """Change the days of notice, and for the assembly how many members can demand one."""
    form = editing(CallingForm, obj=body)

    def act() -> None:
        days, percent = form.notice_days.data or 0, form.demand_percent.data or 0
        actions.change_calling(actor(), body, notice_days=days, demand_percent=percent)

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".show", body_id=body.id), code=303)
    return page("bodies/notice.html", form=form, body=body)


@bp.post("/<int:body_id>/terms")
@allow(rules.may_change, body=queries.get_body_by_id)
def renew(body: Body) -> Response:
    form = RenewalForm()
    renewed = form.validate_on_submit() and attempt(
        form, lambda: actions.renew_terms(actor(), body, document=form.document.data or "")
    )
    if not renewed:
        return _show(body, form)
    flash_message(_("Another term for %(names)s. They get an e-mail.", names=", ".join(renewed)))
    return redirect(url_for(".show", body_id=body.id), code=303)


def _limits(body: Body) -> RulesForm:
    form = RulesForm(formdata=None, most=body.most_seats, term_months=body.term_months, stays=body.stays)
    return form.guard(form)


def _show(body: Body, form: RulesForm | RenewalForm) -> Response:
    on, terms = day_asked(), list_terms(body_id=body.id)
    today = today_here()
    held = [term for term in terms if term.holds_on(on or today)]
    colleges = {college.id: college for college in list_colleges()}
    may_change = rules.may_change(actor()) and body.kind is not BodyKind.ASSEMBLY
    return page(
        "bodies/show.html",
        form=form,
        renewal=form if isinstance(form, RenewalForm) else RenewalForm(formdata=None),
        limits=form if isinstance(form, RulesForm) else _limits(body),
        ending=queries.list_ending(body.id, today) if may_change and on is None else (),
        body=body,
        on=on,
        seats=queries.list_seats(body.id),
        held=held,
        terms=[term for term in terms if term.first <= today and not term.holds_on(today)],
        links=may_read_person(actor()),
        colleges=colleges,
        kinds=KINDS,
        may_change=may_change,
    )


@bp.route("/<int:body_id>/seats/new", methods=["GET", "POST"])
@allow(rules.may_change, body=queries.get_body_by_id)
def new_seat(body: Body) -> Response:
    taken = {seat.position for seat in queries.list_seats(body.id)}
    form = prefilled(NewSeatForm, position=rules.free_number(taken), votes=True)
    _offered(form)

    def act() -> None:
        actions.add_seat(
            actor(),
            body,
            position=form.position.data or 0,
            label=form.label.data or "",
            **_owners(form),
            votes=form.votes.data,
            is_chair=form.is_chair.data,
        )

    if submitted(form, act, _("The seat is added. Now invite somebody to it.")):
        return redirect(url_for(".show", body_id=body.id), code=303)
    return page("bodies/new_seat.html", form=form, body=body)


@bp.route("/seats/<int:seat_id>", methods=["GET", "POST"])
@allow(rules.may_change, seat=queries.get_seat)
def edit_seat(seat: Seat) -> Response:
    form = _offered(editing(SeatForm, label=seat.label, member=seat.member_id or 0, college=seat.college_id or 0), seat)
    if submitted(
        form,
        lambda: actions.change_seat(actor(), seat, label=form.label.data or "", **_owners(form)),
        _("The seat is changed. Votes that are already open do not change."),
    ):
        return redirect(url_for(".show", body_id=seat.body_id), code=303)
    return page("bodies/edit_seat.html", form=form, seat=seat, body=seat.body)


def _owners(form: SeatForm) -> dict[str, Any]:
    return {
        "member": get_member(form.member.data) if form.member.data else None,
        "college": next((each for each in list_colleges() if each.id == form.college.data), None),
    }


def _offered(form: SeatForm, seat: Seat | None = None) -> SeatForm:
    """The form with its lists; the member a seat belongs to is offered even after it has left."""
    members = {member.id: f"{member.code} {member.name}" for member in list_roll(today_here())}
    if seat is not None and seat.member_id and seat.member_id not in members:
        gone = get_member(seat.member_id)
        members[gone.id] = f"{gone.code} {gone.name}"
    form.offer(list(members.items()), [(each.id, f"{each.code} {each.name}") for each in list_colleges()])
    return form
