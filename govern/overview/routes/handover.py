"""What the next one in an office takes over: read from the record, nobody has to write it."""

from dataclasses import replace

from flask import Response, current_app, url_for
from flask_babel import gettext as _

from govern.finance.dues.rules import may_read_totals
from govern.kernel.actor import Actor, Capacity
from govern.meetings.queries.lists import MeetingFilter, View, list_meetings
from govern.overview import rules
from govern.overview.queries.needs import list_pending
from govern.overview.routes import bp
from govern.overview.routes.home import lines_of
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import get_appointment, get_appointment_label, get_user
from govern.people.accounts.queries.terms import Term, list_terms
from govern.people.accounts.rules import may_read_person
from govern.people.bodies.queries import get_seat
from govern.web.access import actor, allow
from govern.web.pages import page


@bp.get("/appointments/<int:appointment_id>/hand-over")
@allow(rules.may_read_handover, appointment=get_appointment)
def hand_over(appointment: Appointment) -> Response:
    """What waits in the office, which meetings come, and who had it before."""
    terms = _holders(appointment)
    known = next((term for term in terms if term.user.id == appointment.user_id), None)
    user = known.user if known else get_user(appointment.user_id)
    label = known.label if known else get_appointment_label(appointment)
    like = _acting(appointment, user.name, label)
    return page(
        "overview/handover.html",
        person=user,
        label=label,
        role=ROLE_NAMES[appointment.role],
        needs=lines_of(list_pending(like), like),
        meetings=list_meetings(like, chosen=MeetingFilter(View.COMING)),
        terms=terms,
        links=may_read_person(actor()),
        role_names=ROLE_NAMES,
        promises=_promises(appointment),
        opens_year=may_read_totals(actor()),
    )


def _promises(post: Appointment) -> list[tuple[str, str]]:
    """(what, address) of the pages with what was promised in this office."""
    found = []
    if post.member_id and "standards.commitments" in current_app.view_functions:  # standards can be left out
        found.append((_("Answers to our standards"), url_for("standards.commitments", member_id=post.member_id)))
    if post.department_id or post.kind is Capacity.STAFF:
        found.append((_("Funds of departments"), url_for("ledger.promises")))
    return found


def _acting(post: Appointment, name: str, label: str) -> Actor:
    """Whoever has the office, as its pages see it."""
    seat = get_seat(post.seat_id) if post.seat_id else None
    like = Actor(user_id=post.user_id, name=name, capacity=post.kind, label=label, roles=frozenset({post.role}))
    return replace(
        like,
        member_id=post.member_id,
        department_id=post.department_id,
        seat_id=post.seat_id,
        body_id=seat.body_id if seat else None,
        members=actor().members,
        seats=actor().seats,
    )


def _holders(post: Appointment) -> list[Term]:
    """Everybody who has or had the same office, the newest first."""
    if post.kind is Capacity.SEAT:
        seat = get_seat(post.seat_id or 0)
        return [term for term in list_terms(body_id=seat.body_id) if term.post.seat_id == seat.id]
    return list_terms(member_id=post.member_id, department_id=post.department_id, role=post.role)
