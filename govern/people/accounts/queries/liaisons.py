"""Who answers for a department, or is named to."""

from collections.abc import Sequence
from datetime import date

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from govern.extensions import db
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.validity import stands_on


def list_department_appointments(department_id: int, day: date) -> Sequence[Appointment]:
    """Return the appointments that have not ended by ``day``, begun and agreed to or not; deputies last."""
    statement = select(Appointment).where(Appointment.department_id == department_id, stands_on(day))
    statement = statement.options(joinedload(Appointment.user))
    return db.session.scalars(statement.order_by(Appointment.rank, Appointment.id)).all()
