"""Where post and invoices to a member go."""

from sqlalchemy import Select, func, select

from govern.kernel.actor import Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import Awaits
from govern.people.members.models import Contact, Member


def _invited(role: Role) -> Select[str]:
    """Select, joined by commas, the addresses of those invited to ``role`` for the member who have not accepted yet."""
    return (
        select(func.aggregate_strings(User.email, ", "))
        .select_from(Appointment)
        .join(Appointment.user)
        .where(
            Appointment.member_id == Member.id,
            Appointment.role == role,
            Appointment.awaits == Awaits.PERSON,
            Appointment.ended_at.is_(None),
        )
    )


_named = select(func.aggregate_strings(Contact.email, ", ")).where(
    Contact.member_id == Member.id, Contact.role == Role.DUES_CONTACT, Contact.email != ""
)
member_address = select(
    Member.id.label("id"),
    Member.code.label("code"),
    Member.name.label("name"),
    Member.email,
    func.coalesce(
        _invited(Role.DUES_CONTACT).correlate(Member).scalar_subquery(),
        _named.correlate(Member).scalar_subquery(),
        func.nullif(Member.email, ""),
        _invited(Role.DELEGATE).correlate(Member).scalar_subquery(),
        "",
    ).label("billing"),
).subquery("member_address")
"""For documents of other areas, to be joined on ``member_address.c.id``.

``billing``: where its invoices go while none of its people has accepted: to those named for dues,
else to the organisation, else to invited delegates.
"""
