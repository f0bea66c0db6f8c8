"""A person leaves, or has lost a device."""

from datetime import date
from textwrap import shorten
from typing import Any

from flask import redirect, request, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel.actor import Role
from govern.kernel.messages import shown
from govern.people.accounts.actions import closing
from govern.people.accounts.actions.consent import describe_outcome
from govern.people.accounts.actions.leaving import Handover, see_off
from govern.people.accounts.actions.mails import appointment_text, with_role
from govern.people.accounts.forms import LeavingForm, OtherRolesForm, knows_whose
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import is_covered
from govern.people.accounts.queries.leaving import (
    Person,
    count_devices,
    get_person,
    group_by_office,
    is_last_one,
    list_belongings,
    list_duties,
)
from govern.people.accounts.queries.mailboxes import list_people_at
from govern.people.accounts.queries.people import get_appointment_label, list_representatives
from govern.people.accounts.routes.blueprint import people_bp
from govern.people.accounts.rules.access import may_end_all_appointments, may_sign_out_person
from govern.people.accounts.rules.appointments import Awaits, roles_to_give
from govern.people.accounts.signals import declinable_seats
from govern.people.bodies.models import Seat
from govern.services.cluster.queries import today_here
from govern.web.access import actor, allow
from govern.web.choices import SelectChoice
from govern.web.forms import attempt, date_value, flash_message, prefilled, text_value
from govern.web.pages import page


@people_bp.route("/people/<int:user_id>/leaving", methods=["GET", "POST"])
@allow(may_end_all_appointments, user=get_person)
def leaving(user: Person) -> Response:
    """End what a person holds, or pass it to a successor. ``?appointment=`` says where the reader came from."""
    user_id = user.id
    form = prefilled(LeavingForm, last_day=today_here(), **_first_ticks(user))
    other_roles = ask_about_other_roles(user, request.args.get("appointment", type=int))

    def act() -> Handover:
        return see_off(actor(), user, other_roles.add_to(form.departure))

    _name_known_successor(form)
    is_ready = form.validate_on_submit() and knows_whose(form, actor(), actor().member_id or 0)
    is_answered = form.is_submitted() and other_roles.is_answered(beside=form)
    if is_ready and is_answered and (handover := attempt(form, act)):
        _say_what_was_done(user.user, handover, date_value(form.last_day))
        return redirect(_next_page(user.user, handover), code=303)
    if form.errors:  # a refusal has rolled back what was loaded
        user = get_person(user_id)
    return _leaving_page(user, form, other_roles)


def ask_about_other_roles(person: Person, origin_id: int | None) -> OtherRolesForm:
    """Return the questions about what the person holds beside the appointment ``origin_id``; without one, none."""
    labels = dict(person.ended_by(actor()))
    asked = {}
    for office in group_by_office(labels):
        first = office[0]
        if origin_id is not None and all(appointment.id != origin_id for appointment in office):
            asked[first.id] = with_role(labels[first], first)
    return OtherRolesForm(asked, offers_successor=bool(roles_to_give(actor())))


def _first_ticks(person: Person) -> dict[str, Any]:
    """Tick the appointment from which the reader came and its belongings, or everything from the person's page."""
    offices = group_by_office(appointment for appointment, _label in person.ended_by(actor()))
    firsts = {appointment.id: office[0] for office in offices for appointment in office}
    ticked = [office[0] for office in offices]
    belongings = list_belongings(actor(), person.user)
    if "appointment" in request.args:
        origin = firsts.get(request.args.get("appointment", 0, type=int))
        if origin is None:  # it has ended since
            return {"ends": [], "passes": [], "closes": False}
        if origin.role not in {Role.DELEGATE, Role.SECRETARIAT, Role.LIAISON}:
            # People often give up a seat, or a side role, and nothing else.
            return {"ends": [origin.id], "passes": [], "closes": False}
        ticked = [origin]
        belongings = [each for each in belongings if each.member_id == origin.member_id and each.body_id is None]
    return {
        "ends": [appointment.id for appointment in ticked],
        "passes": [belonging.key for belonging in belongings],
        "closes": len(ticked) == len(offices),
    }


def _name_known_successor(form: LeavingForm) -> None:
    """Spare the secretariat typing the name of the one person who has this address."""
    if actor().is_staff and text_value(form.email) and not text_value(form.name):
        people = list_people_at(text_value(form.email))
        if len(people) == 1:
            form.name.data = people[0].name


def _say_what_was_done(user: User, handover: Handover, last_day: date) -> None:
    sentences = [_("The change has been recorded. Votes already cast remain valid.")]
    if last_day > today_here():
        sentences.append(_("The last day is %(day)s.", day=shown(last_day)))
    if handover.is_closed:
        sentences.append(_("The account for %(name)s has been closed.", name=user.name))
    if handover.began:
        taken = "; ".join(map(appointment_text, handover.began))
        sentences.append(
            _("%(name)s is taking over the following: %(what)s.", name=handover.began[0].user.name, what=taken)
        )
    for appointment in handover.began:
        if appointment.awaits is Awaits.PERSON and is_covered(appointment):
            sentences.append(_("This person already has an invitation, which now covers this role too."))
        elif appointment.awaits is Awaits.PERSON:
            sentences.append(
                _(
                    "%(name)s will get an email and can take up the role once they have accepted.",
                    name=appointment.user.name,
                )
            )
        elif appointment.awaits is not None:
            sentences.append(describe_outcome(appointment, ""))
    flash_message(" ".join(dict.fromkeys(sentences)))
    warn_of_what_is_left(handover)


def warn_of_what_is_left(handover: Handover) -> None:
    warnings = []
    for appointment in handover.kept:
        if appointment.ended_at is None:
            warnings.append(
                _("%(name)s will stay in post until their successor has accepted.", name=appointment.user.name)
            )
    for appointment in handover.given_up:
        label = get_appointment_label(appointment)
        warnings.append(_("%(name)s is giving up the seat “%(seat)s”.", name=appointment.user.name, seat=label))
    if handover.asks_second_person:
        warnings.append(
            _(
                "This person was elected, so their term of office has been ended as of today. "
                "The earlier end date that you entered needs a second person's approval."
            )
        )
    warnings += handover.warnings
    for warning in dict.fromkeys(warnings):
        flash_message(warning, kind="warn")
    if handover.left_over:
        user = handover.ended[0].user
        text = _(
            "%(name)s is still responsible for the following: %(what)s.",
            name=user.name,
            what=shorten("; ".join(handover.left_over), 300),
        )
        flash_message(
            text, kind="warn", href=url_for("people.leaving", user_id=user.id), href_text=_("Hand over or end roles")
        )


def _next_page(user: User, handover: Handover) -> str:
    """Return the page that shows the result, if the actor can still open it."""
    if user.id == actor().user_id:
        return url_for("accounts.sign_in" if handover.is_closed else "accounts.account")
    first = next(iter(handover.ended), None)
    if first is None or not actor().is_staff:
        return url_for("people.index")
    if first.member_id is not None:
        return url_for("members.show", member_id=first.member_id, _anchor="people")
    if first.seat_id is not None:
        return url_for("bodies.show", body_id=db.session.get_one(Seat, first.seat_id).body_id)
    return url_for("people.index")


def _leaving_page(person: Person, form: LeavingForm, other_roles: OtherRolesForm) -> Response:
    labels = dict(person.ended_by(actor()))
    offices = group_by_office(labels)
    belongings = list_belongings(actor(), person.user)
    firsts = [office[0] for office in offices if office[0].id not in other_roles.appointment_ids]
    form.ends.choices = [SelectChoice(first.id, with_role(labels[first], first)) for first in firsts]
    form.passes.offer({belonging.key: belonging.label for belonging in belongings})
    may_sign_out = may_sign_out_person(actor(), person)
    return page(
        "accounts/leaving.html",
        form=form,
        other_roles=other_roles,
        person=person.user,
        own=person.id == actor().user_id,
        consequences={office[0].id: _describe_consequence(office[-1]) for office in offices},
        details={belonging.key: belonging.detail for belonging in belongings},
        duties=list_duties(person.id),
        declining_pages=declinable_seats.get()(person.appointments) if actor().is_staff else [],
        may_close=may_sign_out and person.user.active,
        may_name_successor=bool(offices and roles_to_give(actor())),
        has_invitation=any(appointment.awaits for appointment in labels),
        has_seat=any(appointment.seat_id for appointment in labels),
        devices=count_devices(person.id) if may_sign_out else 0,
    )


def _describe_consequence(appointment: Appointment) -> Any:
    """Return what it means for the member or the body if this appointment ends, or "" if nothing needs saying."""
    if appointment.seat_id and (term_ends_on := appointment.valid_to or appointment.term_to):
        return _("The current term ends on %(day)s.", day=shown(term_ends_on))
    if is_last_one(appointment):
        return _("%(name)s will stay in post until their successor has accepted.", name=appointment.user.name)
    if appointment.department_id and not appointment.rank:
        return _(
            "The department's deputies will stay in post, so that somebody can respond. End their appointments"
            " separately if they are leaving too."
        )
    if appointment.role is not Role.DELEGATE:
        return ""
    others = [
        user.name
        for other, user in list_representatives(appointment.member_id or 0, today_here())
        if other.role is Role.ALTERNATE and other.valid_to is None and user.id != appointment.user_id
    ]
    if others:
        return _("%(names)s can vote until a new voting representative is appointed.", names=", ".join(others))
    return _("Without a successor, nobody can vote on this member's behalf.")


@people_bp.post("/people/<int:user_id>/sign-out")
@allow(may_sign_out_person, user=get_person)
def sign_out_everywhere(user: Person) -> Response:
    """End all sessions of a person who has lost a device, so that its finder is out at the next click."""
    ended = closing.sign_out_everywhere(actor(), user.user)
    flash_message(_("Devices signed out: %(count)d. The person will get an email.", count=ended))
    return redirect(url_for("people.leaving", user_id=user.id), code=303)
