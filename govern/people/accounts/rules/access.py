"""Who may do what with people and their accounts."""

from typing import Protocol

from govern.kernel.actor import Actor, Capacity, Role


def is_signed_in(_actor: Actor, *_objects: object) -> bool:
    """Everybody who can sign in may change their own account, and download what is stored about them."""
    return True


def may_invite_people(actor: Actor) -> bool:
    """The secretariat and administrators of members may see who holds which role, and invite people."""
    return actor.is_staff or actor.has(Role.MEMBER_ADMIN)


def may_invite_holders(actor: Actor) -> bool:
    """The secretariat may invite those whose offices were imported."""
    return actor.is_staff


def may_read_person(actor: Actor, person: object = None) -> bool:
    """The person concerned, the secretariat and the officers (treasurer, auditors, observer) may see which offices a
    person held, and when.
    """
    return actor.is_staff or actor.capacity is Capacity.OFFICE or actor.user_id == getattr(person, "id", None)


def may_end_appointment(actor: Actor, appointment: object) -> bool:
    """The secretariat may end any appointment, and the administrator of a member those of its other people."""
    if actor.is_staff:
        return True
    same_member = actor.member_id is not None and getattr(appointment, "member_id", None) == actor.member_id
    return actor.has(Role.MEMBER_ADMIN) and same_member and getattr(appointment, "user_id", None) != actor.user_id


def may_end_all_appointments(actor: Actor, person: object) -> bool:
    """The person concerned, the secretariat and administrators of members may end a person's appointments all at once
    (administrators only those for their own member)."""
    if actor.is_staff or actor.user_id == getattr(person, "id", None):
        return True
    return any(may_end_appointment(actor, appointment) for appointment in getattr(person, "appointments", ()))


def may_sign_out_person(actor: Actor, person: object) -> bool:
    """The person concerned, the secretariat and administrators of members may sign a person out on every device
    (administrators only somebody who acts for nobody but their member)."""
    if actor.is_staff or actor.user_id == getattr(person, "id", None):
        return True
    # An invitation that was not accepted does not count, or inviting a stranger would give power over their sessions.
    agreed = [appointment for appointment in getattr(person, "appointments", ()) if appointment.awaits is None]
    return bool(agreed) and all(may_end_appointment(actor, appointment) for appointment in agreed)


class AwaitedAppointment(Protocol):
    """An appointment and the people who may agree to it."""

    @property
    def answerers(self) -> frozenset[int]:
        """Their keys."""


def may_answer_appointment(actor: Actor, asked: AwaitedAppointment) -> bool:
    """Whoever is asked to confirm an appointment may agree or decline."""
    return actor.user_id in asked.answerers


def may_manage_personal_data(actor: Actor, *_objects: object) -> bool:
    """The secretariat may give out, correct and erase what is stored about a person, and help them to sign in again
    (erasing, and removing two-step verification, need a second person).
    """
    return actor.is_staff
