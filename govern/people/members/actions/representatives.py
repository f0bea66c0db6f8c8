"""Appoint the people who act for a member."""

from datetime import date

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.kernel.messages import ngettext
from govern.people.accounts.actions.announcements import tell_others
from govern.people.accounts.actions.consent import awaited
from govern.people.accounts.actions.people import appoint, ask_or_tell, check_mandate
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.rules.appointments import AGREED_FIRST, Awaits, check_other
from govern.people.members.actions.contacts import settle_contact
from govern.people.members.models import Member
from govern.people.members.queries.membership import get_by_laws
from govern.people.members.rules.by_laws import late_notice
from govern.people.members.rules.periods import check_period
from govern.services.cluster.queries import day_here


def appoint_representative(  # noqa: PLR0913 - the fields of an appointment
    actor: Actor,
    member: Member,
    user: User,
    *,
    role: Role,
    valid_from: date,
    document: str,
    rank: int = 0,
    valid_to: date | None = None,
    by_mail: bool = True,
) -> Appointment:
    """Let ``user`` act for ``member`` as ``role``, on the strength of ``document``. ``rank`` orders the deputies.

    ``by_mail``: ask whoever has to agree, and tell the member's people and the secretariat. Without it nobody is told,
    and the person's own consent is not waited for. RuleBrokenError when the person already casts another member's vote
    in that period, when the member has a delegate already, without a document, or when people give themselves a vote.
    """
    appointment = _appoint(actor, member, user, role, (valid_from, valid_to), document=document, rank=rank)
    if not by_mail:
        if appointment.awaits is Awaits.PERSON:
            appointment.awaits = None
        return appointment
    ask_or_tell(actor, user, appointment)
    # An appointment that somebody must first agree to is announced once they have.
    if appointment.awaits not in AGREED_FIRST:
        tell_others(actor, began=[appointment])
    return appointment


def _appoint(  # noqa: PLR0913 - the fields of an appointment
    actor: Actor,
    member: Member,
    user: User,
    role: Role,
    days: tuple[date, date | None],
    *,
    document: str,
    rank: int,
) -> Appointment:
    """Check and store an appointment from the first to the last of ``days``. Nobody is told yet."""
    valid_from, valid_to = days
    check_other(role, actor, user.id)
    check_period(valid_from, valid_to)
    if not document.strip():
        raise RuleBrokenError(_("Enter the details of this person's appointment document."))
    check_mandate(user, role, member.id, days)
    settle_contact(member.id, user)
    return appoint(
        actor,
        user,
        Capacity.MEMBER,
        role,
        member_id=member.id,
        valid_from=valid_from,
        valid_to=valid_to,
        document=document,
        rank=rank,
        awaits=awaited(actor, user, role, member.id),
    )


def follow_succession(appointment: Appointment) -> str:
    """Take a member's new person off its contacts, and warn if that is recorded later than the by-laws require."""
    if appointment.member_id is None:
        return ""
    settle_contact(appointment.member_id, appointment.user)
    allowed = get_by_laws().change_days
    late = late_notice(appointment.valid_from, day_here(appointment.recorded_at), allowed)
    if not late:
        return ""
    how_late = ngettext("Reported %(num)s day late: ", "Reported %(num)s days late: ", late)
    return str(how_late) + str(
        ngettext(
            "the rules require notice within %(num)s day of the change.",
            "the rules require notice within %(num)s days of the change.",
            allowed,
        )
    )
