"""The dates of one term of office, and the request to correct them."""

from datetime import date

from sqlalchemy import select

from govern.database import fetch
from govern.extensions import db
from govern.kernel.errors import NotFoundError
from govern.people.accounts import signals
from govern.people.accounts.models import Appointment, TermRequest
from govern.people.accounts.rules.term_dates import HAS_TERM, TermDates
from govern.services.cluster.queries import day_here


def get_term_post(appointment_id: int) -> Appointment:
    """Return an appointment to a seat or an office; NotFoundError for any other."""
    post = fetch(Appointment, appointment_id)
    if post.kind not in HAS_TERM:
        raise NotFoundError
    return post


def dates_of_term(post: Appointment) -> TermDates:
    if post.ended_at is not None:
        return TermDates(post.valid_from, min(day_here(post.ended_at), post.valid_to or date.max))
    return TermDates(post.valid_from, post.valid_to or post.term_to)


def stays_until_followed(post: Appointment) -> bool:
    return post.term_to is not None and post.valid_to is None and post.ended_at is None


def list_posts_of_term(post: Appointment) -> list[Appointment]:
    """Return the appointments that make up a term: a chair may hold the seat by two."""
    if post.seat_id is None:
        return [post]
    statement = select(Appointment).filter_by(user_id=post.user_id, seat_id=post.seat_id)
    in_other_role = db.session.scalars(statement.where(Appointment.role != post.role))
    return [post, *(other for other in in_other_role if dates_of_term(other) == dates_of_term(post))]


def is_elected_term(post: Appointment) -> bool:
    return any(signals.any_elected.send([each.id for each in list_posts_of_term(post)]))


def find_term_request(post: Appointment) -> TermRequest | None:
    ids = [each.id for each in list_posts_of_term(post)]
    return db.session.scalar(select(TermRequest).where(TermRequest.appointment_id.in_(ids)))
