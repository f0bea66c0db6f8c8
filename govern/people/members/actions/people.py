"""Who speaks for a member: appointed by document, replaced without loss, one member's vote each."""

from collections.abc import Collection
from datetime import date

from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.appointments import awaited, tell_ended, tell_others
from govern.people.accounts.actions.people import appoint, ask_or_tell, check_mandate, dismiss, end_appointment
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import list_held
from govern.people.accounts.queries.terms import list_deputies
from govern.people.accounts.rules import AGREED_FIRST, Awaits, check_absence, check_other
from govern.people.members.actions.invitations import settle_contact
from govern.people.members.models import Member
from govern.people.members.rules import check_period
from govern.services.cluster.queries import in_cluster_language, today_here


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
    """Let ``user`` act for ``member`` as ``role`` by ``document``; ``rank`` orders the deputies.

    ``by_mail``: ask whoever has to agree, and tell the member's people and the secretariat; otherwise it holds at once.
    RuleBrokenError when the person already casts another member's vote in that period, when the member has a delegate
    already, without a document, or when somebody appoints himself to a vote.
    """
    appointment = _appoint(actor, member, user, role, (valid_from, valid_to), document=document, rank=rank)
    if by_mail:
        ask_or_tell(actor, user, appointment)
    elif appointment.awaits is Awaits.PERSON:
        appointment.awaits = None
    if by_mail and appointment.awaits not in AGREED_FIRST:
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
    """The appointment from the first to the last of ``days``; nobody is told yet."""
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
        raise RuleBrokenError(_("This appointment has ended already, or is another member's."))
    if not document.strip():
        raise RuleBrokenError(_("Name the document that ends the appointment, such as a letter of the member."))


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

    ``also_end``: keys of what else the old person holds and loses with it; nobody takes that over by itself. The old
    person loses its rights at once, so the new one must begin today or have begun: RuleBrokenError otherwise.
    """
    today = today_here()
    if valid_from > today:
        raise RuleBrokenError(
            _(
                "A replacement takes effect at once, so the first day cannot be after %(today)s. End the old "
                "appointment on that day, then appoint the new person.",
                today=today,
            )
        )
    if new_user.id == old_appointment.user_id:
        raise RuleBrokenError(
            _("%(name)s has this role already. Type the address of the new person.", name=new_user.name)
        )
    _check_end(member, old_appointment, document)
    others = [held for held, _label in list_held(old_appointment.user_id, today) if held.id in also_end]
    ended = [old_appointment, *(held for held in others if held.id != old_appointment.id)]
    for appointment in ended:
        end_appointment(actor, appointment, document=document)
    days = (valid_from, old_appointment.valid_to)
    role, rank = old_appointment.role, old_appointment.rank
    began = _appoint(actor, member, new_user, role, days, document=document, rank=rank)
    ask_or_tell(actor, new_user, began)
    if began.awaits is Awaits.MEMBER:
        tell_ended(actor, ended)
        tell_others(actor, ended=ended)
    else:
        tell_ended(actor, ended, successor=new_user.name)
        tell_others(actor, began=[began], ended=ended)
    return began


# --- Who has the delegate's place while it is away: named by the delegate itself, for some weeks at most.


def name_deputy(actor: Actor, member: Member, user: User, *, first: date, last: date) -> Appointment:
    """Let ``user`` vote for ``member`` from the ``first`` to the ``last`` day, before every other deputy.

    RuleBrokenError for days that make no sense, when somebody else is the deputy on one of them, and as
    ``appoint_representative``.
    """
    check_absence(first, last, today_here())
    for post in list_deputies(member.id, first):
        if post.valid_from <= last:
            raise RuleBrokenError(
                _(
                    "%(name)s is your deputy from %(first)s to %(last)s. Choose other days, or end that first.",
                    name=post.user.name,
                    first=post.valid_from,
                    last=post.valid_to,
                )
            )
    document = in_cluster_language(_("Named by the delegate, %(name)s", name=actor.name))
    return appoint_representative(
        actor, member, user, role=Role.ALTERNATE, valid_from=first, valid_to=last, document=document
    )


def end_deputy(actor: Actor, appointment: Appointment) -> None:
    """The delegate is back earlier, or somebody else shall stand in."""
    dismiss(actor, appointment, document=in_cluster_language(_("Ended by the delegate, %(name)s", name=actor.name)))
