"""What the next holder of an office takes over. It is read from the record, so nobody has to write it."""

from dataclasses import replace

from flask import current_app, url_for
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.finance.dues.rules.access import may_read_totals
from govern.kernel.actor import Actor, Capacity
from govern.meetings.queries.lists import MeetingFilter, View, list_meetings
from govern.overview.queries.todo import list_todo
from govern.overview.routes.blueprint import bp
from govern.overview.routes.todo import TodoRow, todo_row
from govern.overview.rules.access import may_read_handover
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_appointment, get_appointment_label, get_user
from govern.people.accounts.queries.terms import Term, list_terms
from govern.people.accounts.rules.access import may_read_person
from govern.people.bodies.queries import get_seat
from govern.web.access import actor, allow
from govern.web.pages import page


@bp.get("/appointments/<int:appointment_id>/hand-over")
@allow(may_read_handover, appointment=get_appointment)
def hand_over(appointment: Appointment) -> Response:
    """Show what waits in the office, which meetings are coming, and who held it before."""
    terms = _terms_of_office(appointment)
    own_term = next((term for term in terms if term.user.id == appointment.user_id), None)
    if own_term is not None:
        user = own_term.user
        label = own_term.label
    else:
        user = get_user(appointment.user_id)
        label = get_appointment_label(appointment)
    holder = replace(acting_in(appointment, actor()), name=user.name, label=label)
    leaving = ""
    if actor().is_staff and appointment.ended_at is None:
        leaving = url_for("people.leaving", user_id=user.id, appointment=appointment.id)
    return page(
        "overview/handover.html",
        person=user,
        leaving=leaving,
        label=label,
        role=ROLE_NAMES[appointment.role],
        needs=_todo_rows_of(holder),
        meetings=list_meetings(holder, chosen=MeetingFilter(View.COMING)),
        terms=terms,
        links=may_read_person(actor()),
        role_names=ROLE_NAMES,
        promises=_links_to_promises(appointment),
        opens_year=may_read_totals(actor()),
    )


def _todo_rows_of(holder: Actor) -> list[TodoRow]:
    """Return every item that waits for the holder of the office, apart from confidential ones."""
    rows = []
    for line in list_todo([holder]):
        if line.kind.confidential:
            continue
        # A line for many would lead to the reader's own items, not the holder's, so each item is listed.
        rows += [todo_row(replace(line, items=[item])) for item in line.items]
    return rows


def _links_to_promises(appointment: Appointment) -> list[tuple[str, str]]:
    """Return the label and address of each page that shows what was promised in this office."""
    links = []
    has_standards = "standards.commitments" in current_app.view_functions  # an installation can leave them out
    if appointment.member_id and has_standards:
        links.append(
            (
                _("The member's answers to the standards"),
                url_for("standards.commitments", member_id=appointment.member_id),
            )
        )
    if appointment.department_id or appointment.kind is Capacity.STAFF:
        links.append((_("Government grants"), url_for("ledger.promises")))
    return links


def _terms_of_office(appointment: Appointment) -> list[Term]:
    """Return the terms of everybody who has or had the same office, the newest first."""
    if appointment.kind is Capacity.SEAT:
        return list_terms(seat_id=appointment.seat_id)
    return list_terms(member_id=appointment.member_id, department_id=appointment.department_id, role=appointment.role)


def acting_in(appointment: Appointment, reader: Actor) -> Actor:
    """Return the holder of the appointment as an actor, with the conflicts of interest of ``reader``."""
    return Actor(
        user_id=appointment.user_id,
        name="",
        capacity=appointment.kind,
        roles=frozenset({appointment.role}),
        member_id=appointment.member_id,
        department_id=appointment.department_id,
        seat_id=appointment.seat_id,
        body_id=get_seat(appointment.seat_id).body_id if appointment.seat_id else None,
        members=reader.members,
        seats=reader.seats,
    )
