"""Where post and invoices to a member go."""

from sqlalchemy import func, select

from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules import Awaits
from govern.people.members.models import Contact, Member

_invited = (
    select(func.aggregate_strings(User.email, ", "))
    .select_from(Appointment)
    .join(User, User.id == Appointment.user_id)
    .where(Appointment.member_id == Member.id, Appointment.role == Role.DUES_CONTACT)
    .where(Appointment.awaits == Awaits.PERSON, Appointment.ended_at.is_(None))
)
_named = select(func.aggregate_strings(Contact.email, ", ")).where(
    Contact.member_id == Member.id, Contact.role == Role.DUES_CONTACT, Contact.email != ""
)
member_address = select(
    Member.id.label("id"),
    Member.code.label("code"),
    Member.name.label("name"),
    Member.address,
    Member.country,
    Member.buyer_reference,
    Member.email,
    func.coalesce(*(each.correlate(Member).scalar_subquery() for each in (_invited, _named))).label("billing"),
).subquery("member_address")
"""For documents of other areas, to be joined on ``member_address.c.id``.

``buyer_reference``: what the member wants to find on its invoices, "" for its code. ``billing``: addresses for its
invoices whose people have not accepted yet, NULL without any.
"""
