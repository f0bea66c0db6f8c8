"""Appoint, replace and dismiss the people who act for a member."""

from collections.abc import Collection
from datetime import date

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.announcements import tell_ended, tell_others
from govern.people.accounts.actions.consent import awaited
from govern.people.accounts.actions.people import appoint, ask_or_tell, check_mandate, dismiss, end_appointment
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_held
from govern.people.accounts.rules.appointments import AGREED_FIRST, Awaits, check_other
from govern.people.members.actions.contacts import settle_contact
from govern.people.members.models import Member
from govern.people.members.rules.periods import check_period
from govern.services.cluster.queries import today_here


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
        raise RuleBrokenError(_("Name the document that appoints this person."))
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


def end_representative(actor: Actor, member: Member, appointment: Appointment, *, document: str) -> None:
    """End the appointment at this instant, and tell everybody concerned; votes already cast stay valid."""
    _check_end(member, appointment, document)
    dismiss(actor, appointment, document=document)


def _check_end(member: Member, appointment: Appointment, document: str) -> None:
    if appointment.member_id != member.id or appointment.ended_at is not None:
        raise RuleBrokenError(_("This appointment has already ended, or belongs to another member."))
    if not document.strip():
        raise RuleBrokenError(_("Name the document that ends the appointment, such as a letter from the member."))


def replace_representative(  # noqa: PLR0913 - who, whom, by whom, on which document
    actor: Actor,
    member: Member,
    old_appointment: Appointment,
    new_user: User,
    *,
    document: str,
    valid_from: date,
    also_end: Collection[int] = (),
) -> Appointment:
    """End the old appointment now and give its role and rank to ``new_user``, in one act.

    ``also_end``: ids of further appointments that the old person loses; nobody takes those over automatically. The old
    person's rights end at once, so the new appointment must begin today or earlier; RuleBrokenError otherwise.
    """
    today = today_here()
    if valid_from > today:
        raise RuleBrokenError(
            _(
                "A replacement takes effect at once, so the start date cannot be after %(today)s. End the"
                " old appointment on that date, then appoint the new person.",
                today=today,
            )
        )
    if new_user.id == old_appointment.user_id:
        raise RuleBrokenError(_("%(name)s already has this role. Enter the new person's address.", name=new_user.name))
    _check_end(member, old_appointment, document)

    ended = [old_appointment]
    for other, _label in list_held(old_appointment.user_id, today):
        if other.id in also_end and other.id != old_appointment.id:
            ended.append(other)
    for appointment in ended:
        end_appointment(actor, appointment, document=document)

    days = (valid_from, old_appointment.valid_to)
    new_appointment = _appoint(
        actor, member, new_user, old_appointment.role, days, document=document, rank=old_appointment.rank
    )
    ask_or_tell(actor, new_user, new_appointment)
    if new_appointment.awaits is Awaits.MEMBER:
        # The member has yet to confirm the successor, so the mails name none.
        tell_ended(actor, ended)
        tell_others(actor, ended=ended)
    else:
        tell_ended(actor, ended, successor=new_user.name)
        tell_others(actor, began=[new_appointment], ended=ended)
    return new_appointment
