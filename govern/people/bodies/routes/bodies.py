"""URLs of bodies."""

from collections.abc import Sequence
from typing import Any

from flask import redirect, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.kernel.errors import InputError
from govern.kernel.texts import fold
from govern.people.accounts.actions.consent import AWAITED
from govern.people.accounts.queries.former_members import warn_of_former_members
from govern.people.accounts.queries.terms import list_terms
from govern.people.accounts.routes.terms import day_asked
from govern.people.accounts.rules.access import may_read_person
from govern.people.accounts.rules.term_dates import may_correct_term
from govern.people.bodies import queries, rules
from govern.people.bodies.actions import bodies as actions
from govern.people.bodies.actions.terms import renew_terms
from govern.people.bodies.forms.bodies import KINDS, BodyForm, CallingForm, NameForm, RenewalForm, RulesForm
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.routes.blueprint import bp
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.categories import list_colleges
from govern.services.cluster.queries import today_here
from govern.services.deletions.routes import deletion_page
from govern.web.access import actor, allow
from govern.web.forms import Required, attempt, editing, flash_message, prefilled, submitted, text_value
from govern.web.pages import page


@bp.get("/")
@allow(rules.may_read_bodies)
def index() -> Response:
    may_change = rules.may_change_bodies(actor())
    return page(
        "bodies/index.html",
        offers_board=may_change and _lacks_holders(queries.find_board()),
        bodies=queries.list_bodies(),
        seats=queries.count_seats(),
        kinds=KINDS,
        may_change=may_change,
    )


def _lacks_holders(board: Body | None) -> bool:
    return board is None or not queries.list_seats(board.id) or bool(queries.list_vacant_seats(board.id))


@bp.route("/new", methods=["GET", "POST"])
@allow(rules.may_change_bodies)
def new() -> Response:
    has_assembly = any(body.kind is BodyKind.ASSEMBLY for body in queries.list_bodies())
    form = prefilled(BodyForm, kind=BodyKind.COMMITTEE if has_assembly else BodyKind.ASSEMBLY)

    def act() -> Body:
        kind = BodyKind(form.kind.data)
        # Without a code to collide, a second press would add the body twice.
        if any(fold(body.name) == fold(text_value(form.name)) for body in queries.list_bodies()):
            raise InputError(_("A governing body with this name already exists."))
        return actions.add_body(actor(), name=form.name.data or "", kind=kind)

    if form.validate_on_submit() and (body := attempt(form, act)):
        flash_message(_("Governing body added"))
        return redirect(url_for(".show", body_id=body.id), code=303)
    return page("bodies/new.html", form=form)


@bp.get("/<int:body_id>")
@allow(rules.may_read_bodies, body=queries.get_body_by_id)
def show(body: Body) -> Response:
    """Show a body's seats with their holders, today or on the day in the address, and earlier holders below."""
    return _show(body, RenewalForm(formdata=None))


@bp.route("/<int:body_id>/edit", methods=["GET", "POST"])
@allow(rules.may_change_bodies, body=queries.get_body_by_id)
def edit(body: Body) -> Response:
    form = editing(NameForm, obj=body)
    back = url_for(".show", body_id=body.id)
    if submitted(form, lambda: actions.rename_body(actor(), body, name=text_value(form.name)), _("Saved.")):
        return redirect(back, code=303)
    delete_href = url_for(".delete", body_id=body.id)
    return page("layouts/edit.html", form=form, name=body.name, back=back, delete_href=delete_href)


@bp.route("/<int:body_id>/delete", methods=["GET", "POST"])
@allow(rules.may_change_bodies, body=queries.get_body_by_id)
def delete(body: Body) -> Response:
    return deletion_page(
        actions.deletion_of_body(body),
        lambda: actions.delete_body(actor(), body),
        back=url_for(".show", body_id=body.id),
        after=url_for(".index"),
        note=_("This governing body's seats and voting rules will also be deleted."),
        ways_on=[(_("Edit"), url_for(".edit", body_id=body.id)), (_("People"), url_for("people.index"))],
    )


@bp.post("/<int:body_id>/limit")
@allow(rules.may_change_bodies, body=queries.get_body_by_id)
def limit(body: Body) -> Response:
    """Change how long a term lasts and how many seats one organisation may have."""
    form = RulesForm().guard(_limits(body))
    if not form.validate_on_submit():
        return _show(body, form)
    actions.change_rules(
        actor(), body, most_seats=form.most.data or 0, term_months=form.term_months.data or 0, stays=form.stays.data
    )
    flash_message(_("Saved. Everybody keeps their current seat."))
    return redirect(url_for(".show", body_id=body.id), code=303)


@bp.route("/<int:body_id>/notice", methods=["GET", "POST"])
@allow(rules.may_change_bodies, body=queries.get_body_by_id)
def notice(body: Body) -> Response:
    """Change the days of notice, and for the assembly how many members can demand one."""
    form = editing(CallingForm, obj=body)

    def act() -> None:
        actions.change_calling(
            actor(), body, notice_days=form.notice_days.data or 0, demand_percent=form.demand_percent.data or 0
        )

    if submitted(form, act, _("Saved.")):
        return redirect(url_for(".show", body_id=body.id), code=303)
    return page("bodies/notice.html", form=form, body=body)


@bp.post("/<int:body_id>/terms")
@allow(rules.may_change_bodies, body=queries.get_body_by_id)
def renew(body: Body) -> Response:
    """Give another term to those who are ticked."""
    form = RenewalForm()
    if not body.term_months:
        form.last_day.validators = [Required()]

    def act() -> list[str]:
        return renew_terms(
            actor(), body, document=text_value(form.document), user_ids=form.people.data or [], until=form.last_day.data
        )

    if form.validate_on_submit() and (names := attempt(form, act)):
        flash_message(
            _(
                "A new term of office has been recorded for %(names)s. "
                "Those who have already accepted their seat will get an email.",
                names=", ".join(names),
            )
        )
        return redirect(url_for(".show", body_id=body.id), code=303)
    return _show(body, form)


def _limits(body: Body) -> RulesForm:
    form = RulesForm(formdata=None, most=body.most_seats, term_months=body.term_months, stays=body.stays)
    return form.guard(form)


def _show(body: Body, form: RulesForm | RenewalForm) -> Response:
    """Render a body's page with both its forms. ``form``: the one that was sent, which keeps its input and errors."""
    if isinstance(form, RulesForm):
        limits_form = form
        renewal_form = RenewalForm(formdata=None)
    else:
        limits_form = _limits(body)
        renewal_form = form
    chosen_day = day_asked()
    today = today_here()
    day = chosen_day or today
    terms = list_terms(body_id=body.id, day=day)
    # The assembly has no seats, and so no terms or limits to change.
    may_change = rules.may_change_bodies(actor()) and body.kind is not BodyKind.ASSEMBLY
    ending: Sequence[Any] = ()
    seat_warnings = []
    if may_change and chosen_day is None:
        seat_warnings = warn_of_former_members([term.appointment.id for term in terms], today)
        ending = queries.list_ending(body.id, today)
        renewal_form.people.offer({str(user.id): user.name for _appointment, user, _last_day in ending})
        if not (renewal_form is form and form.is_submitted()):
            renewal_form.people.data = queries.list_still_in_office(ending)
    return page(
        "bodies/show.html",
        form=form,
        renewal=renewal_form,
        limits=limits_form,
        ending=ending,
        seat_warnings=seat_warnings,
        body=body,
        on=chosen_day,
        seats=queries.list_seats_on(Seat.body_id == body.id, day),
        abolished=[seat for seat in queries.list_seats(body.id) if seat.abolished],
        held=[term for term in terms if term.is_held],
        terms=[term for term in terms if term.first <= day and not term.is_held],
        to_come=[term for term in terms if term.first > today],
        may_change_notice=rules.may_change_bodies(actor()),
        awaited=AWAITED,
        corrects_terms=may_correct_term(actor()),
        links=may_read_person(actor()),
        colleges={college.id: college for college in list_colleges()},
        kinds=KINDS,
        may_change=may_change,
        offers_board=may_change and body == queries.find_board() and _lacks_holders(body),
    )
