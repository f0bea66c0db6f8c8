"""What the answer of whoever was asked to agree to an appointment does."""

from govern.extensions import db
from govern.kernel.actor import Actor
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _
from govern.people.accounts.actions.appointments import awaited_then, note_change, relieve, tell_others, tell_refused
from govern.people.accounts.actions.identity import rename
from govern.people.accounts.actions.login import INVITATION, use_link
from govern.people.accounts.actions.people import ask_or_tell, dismiss, end_appointment
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import find_link, get_appointment, get_user
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.rules import AGREED_FIRST, Awaits
from govern.services.audit.actions import record
from govern.services.cluster.queries import in_cluster_language


def agree(actor: Actor, appointment: Appointment) -> None:
    """From now on the appointment gives its rights; the person is told, with the ballots that wait for it.

    Where the secretariat has seen the document the person is asked next. RuleBrokenError when it was answered or has
    ended before.
    """
    _check_asked(appointment)
    was, user = appointment.awaits, get_user(appointment.user_id)
    seen = was is Awaits.SECRETARIAT
    appointment.awaits = awaited_then(actor, user, appointment.member_id or 0) if seen else None
    db.session.flush()
    if appointment.awaits is None:
        relieve(actor, appointment)
    note_change()
    by_others = was in AGREED_FIRST
    record(actor, "appointment.confirmed" if by_others else "appointment.accepted", "appointment", appointment.id)
    ask_or_tell(actor, user, appointment)
    if by_others:  # what somebody accepts was told when it was appointed
        tell_others(actor, began=[appointment])


def refuse(actor: Actor, appointment: Appointment, reason: str = "") -> None:
    """It ends before it has begun, and the same people are told; RuleBrokenError as ``agree``.

    ``reason``: why the secretariat does not accept the document.
    """
    _check_asked(appointment)
    if appointment.awaits is Awaits.SECRETARIAT:  # the person has not heard of it yet
        if not reason.strip():
            raise RuleBrokenError(_("Give a reason. The member reads it."))
        end_appointment(
            actor, appointment, document=in_cluster_language(_("Refused: %(reason)s", reason=reason.strip()))
        )
        tell_refused(appointment, reason.strip())
    else:
        dismiss(actor, appointment, document=in_cluster_language(_("Refused")))


def _check_asked(appointment: Appointment) -> None:
    db.session.refresh(appointment, with_for_update=True)
    if appointment.awaits is None or appointment.ended_at is not None:
        raise RuleBrokenError(_("This question has been answered already."))


def accept_invitation(token: str, *, name: str, hashed: str | None) -> tuple[User, str] | None:
    """Use the link up, store name and password hash (None: signs in by links), and accept what it invites to.

    Returns the person and the key of the capacity it accepted ("" for none), or None when the link was used before or
    is too old.
    """
    found = find_link(token, INVITATION)
    used = use_link(token, INVITATION)
    if found is None or used is None:
        return None
    user, *_way = used
    rename(user, name)
    if hashed is not None:
        user.password_hash = hashed
    db.session.flush()
    self_actor = Actor(user_id=user.id, name=user.name)
    record(self_actor, "invitation.accepted", "user", user.id, after={"password": hashed is not None})
    if found.appointment_id is None:
        return user, ""
    appointment = get_appointment(found.appointment_id)
    if appointment.awaits is Awaits.PERSON:
        agree(self_actor, appointment)
    return user, capacity_of(appointment)
