"""The dates of one term of office, and the request to correct them."""

from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.people.accounts import signals
from govern.people.accounts.models import Appointment, TermRequest
from govern.people.accounts.queries.validity import is_term
from govern.people.accounts.rules.term_dates import TermDates
from govern.services.cluster.queries import day_here


def dates_of_term(appointment: Appointment) -> TermDates:
    if appointment.ended_at is not None:
        return TermDates(appointment.valid_from, min(day_here(appointment.ended_at), appointment.valid_to or date.max))
    return TermDates(appointment.valid_from, appointment.valid_to or appointment.term_to)


def stays_until_followed(appointment: Appointment) -> bool:
    return appointment.term_to is not None and appointment.valid_to is None and appointment.ended_at is None


def list_appointments_of_term(appointment: Appointment) -> list[Appointment]:
    """Return the appointments that make up a term: a chair of earlier releases may hold the seat by two."""
    if appointment.seat_id is None:
        return [appointment]
    statement = select(Appointment).filter_by(user_id=appointment.user_id, seat_id=appointment.seat_id)
    others = db.session.scalars(statement.where(Appointment.id != appointment.id, is_term()))
    return [appointment, *(other for other in others if dates_of_term(other) == dates_of_term(appointment))]


def is_elected_term(appointment: Appointment) -> bool:
    return any(signals.any_elected.send([each.id for each in list_appointments_of_term(appointment)]))


def find_term_request(appointment: Appointment) -> TermRequest | None:
    ids = [each.id for each in list_appointments_of_term(appointment)]
    return db.session.scalar(select(TermRequest).where(TermRequest.appointment_id.in_(ids)))
