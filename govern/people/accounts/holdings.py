"""The people who act for a leaving member."""

from collections.abc import Iterator
from datetime import date

from sqlalchemy import select

from govern.extensions import db
from govern.holdings import Holding
from govern.kernel.links import link_to
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import valid_on


def list_holdings(member_id: int, day: date) -> Iterator[Holding]:
    """List each person once for every role they have."""
    statement = (
        select(User.id, User.name, Appointment.role)
        .join(Appointment, Appointment.user_id == User.id)
        .where(Appointment.member_id == member_id, valid_on(day))
        .order_by(User.id, Appointment.id)
    )
    for person in db.session.execute(statement):
        link = link_to("people.privacy", user_id=person.id)
        yield Holding("person", person.id, person.name, link, detail=str(ROLE_NAMES[person.role]))
