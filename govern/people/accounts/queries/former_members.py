"""Terms of office that begin after their holder's member has left.

A departure ends only the terms that began before it. The statutes say whether a later one may go ahead, so pages warn.
"""

from collections.abc import Collection
from datetime import date

from sqlalchemy import exists, select
from sqlalchemy.orm import aliased

from govern.extensions import db
from govern.kernel.messages import gettext as _
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.validity import has_left, stands_on
from govern.people.members.models import Member


def warn_of_former_members(appointment_ids: Collection[int], today: date) -> list[str]:
    """Return a sentence for each of these terms on whose first day the holder no longer acts for any member."""
    if not appointment_ids:
        return []
    acted = aliased(Appointment)
    other = aliased(Appointment)
    first_day = Appointment.valid_from
    acts_for_another = exists().where(
        other.user_id == Appointment.user_id,
        other.member_id.is_not(None),
        stands_on(first_day, other),
        ~has_left(other.member_id, first_day),
    )
    statement = (
        select(User.name, Member.name, first_day)
        .join_from(Appointment, Appointment.user)
        .join(acted, acted.user_id == Appointment.user_id)
        .join(Member, Member.id == acted.member_id)
        .where(Appointment.id.in_(appointment_ids), stands_on(today))
        .where(has_left(Member.id, first_day), stands_on(Member.left_on, acted), ~acts_for_another)
        .group_by(User.id, Member.id, first_day)
        .order_by(first_day, User.id, Member.id)
    )
    return [
        _(
            "%(name)s has a term of office starting on %(day)s, but %(member)s is no longer a member on that date. "
            "If your statutes do not allow this, the secretariat must end the appointment.",
            name=name,
            member=member,
            day=day,
        )
        for name, member, day in db.session.execute(statement)
    ]
