"""Roles, and what an appointment to one needs."""

from collections.abc import Collection, Iterable
from datetime import date
from enum import StrEnum
from typing import Any

from govern.kernel.actor import VOTING_ROLES, Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.messages import gettext as _


class Awaits(StrEnum):
    """Who has yet to agree to an appointment; it gives no right before."""

    MEMBER = "member"
    PERSON = "person"
    SECRETARIAT = "secretariat"
    INVITATION = "invitation"
    """An imported office of which its holder has not been told. The invitation makes it wait for the person."""


class Ending(StrEnum):
    """How an appointment was ended. Only one that was served has a past."""

    SERVED = "served"
    DECLINED = "declined"
    MISTAKE = "mistake"
    UNKNOWN = "unknown"
    """An earlier release ended it before it was accepted, and did not store why."""


ENDINGS = {
    Ending.SERVED: _("Held the position until the appointment ended"),
    Ending.DECLINED: _("Declined and never held the position"),
    Ending.MISTAKE: _("The invitation was a mistake"),
}
AGREED_FIRST = frozenset({Awaits.MEMBER, Awaits.SECRETARIAT})
"""Whoever else is concerned is told once these have agreed."""
UNACCEPTED = (Awaits.PERSON, Awaits.INVITATION)
"""Only the holder has yet to accept, so the office already counts for rolls, notices and tasks."""
KIND_OF = {
    Role.DELEGATE: Capacity.MEMBER,
    Role.ALTERNATE: Capacity.MEMBER,
    Role.DUES_CONTACT: Capacity.MEMBER,
    Role.MEMBER_ADMIN: Capacity.MEMBER,
    Role.SEAT: Capacity.SEAT,
    Role.CHAIR: Capacity.SEAT,
    Role.SECRETARIAT: Capacity.STAFF,
    Role.ADMIN: Capacity.STAFF,
    Role.TREASURER: Capacity.OFFICE,
    Role.AUDITOR: Capacity.OFFICE,
    Role.OBSERVER: Capacity.OFFICE,
    Role.LIAISON: Capacity.LIAISON,
}
"""As what a person acts who has the role."""
CASTS_VOTES = frozenset({Role.DELEGATE, Role.ALTERNATE})
"""Roles that cast a member's vote."""
CONFIRMS = frozenset({Role.DELEGATE, Role.MEMBER_ADMIN})
"""Roles that confirm for a member who else may vote for it."""
KINDS_WITH_TARGET = frozenset({Capacity.MEMBER, Capacity.SEAT, Capacity.LIAISON})
MEMBER_ROLES = (Role.DELEGATE, Role.ALTERNATE, Role.DUES_CONTACT, Role.MEMBER_ADMIN)
LAST_ONES = {
    Role.SECRETARIAT: _("There is nobody else in the secretariat. Invite a colleague first."),
    Role.ADMIN: _("There is no other administrator. Invite a colleague first."),
}
"""Roles that somebody always holds, and why the last one cannot give them up."""


def must_confirm(role: Role, actor: Actor, user_id: int, staff: Collection[int]) -> bool:
    """Return whether the member must confirm an appointment: the secretariat gives no member's vote to its own
    people.

    ``staff`` are the keys of everybody in the secretariat. They count as such also while acting in another capacity.
    """
    return role in CASTS_VOTES and user_id in staff and (actor.is_staff or actor.user_id in staff)


def must_be_seen(role: Role, actor: Actor) -> bool:
    """Return whether the secretariat must see the document first, because an administrator gives away a member's
    vote.

    A delegate names deputies without that: the delegate outranks them, and is told whenever one of them votes.
    """
    return role in CASTS_VOTES and actor.has(Role.MEMBER_ADMIN) and not actor.has(Role.DELEGATE)


def roles_to_give(actor: Actor) -> tuple[Role, ...]:
    """Return the roles to which the actor may invite others. Only administrators make administrators."""
    if actor.has(Role.ADMIN):
        return tuple(KIND_OF)
    if actor.is_staff:
        return tuple(role for role in KIND_OF if role is not Role.ADMIN)
    return MEMBER_ROLES if actor.has(Role.MEMBER_ADMIN) else ()


def needs_document(role: Role) -> bool:
    """Return whether the role needs a document of appointment, as it does to speak for a member or department."""
    return role in CASTS_VOTES or role is Role.LIAISON


def check_mandate(role: Role, *, votes_for: Iterable[str], delegate: str) -> None:
    """Refuse to let one person cast the votes of two members, or to give a member a second delegate.

    ``votes_for`` names the other members whose vote the person casts on those days. ``delegate`` is the name of the
    member's present delegate, or "".
    """
    if others := sorted(votes_for):
        names = ", ".join(others)
        raise RuleBrokenError(
            _(
                "This person already votes on behalf of %(names)s. One person cannot vote on behalf of two members.",
                names=names,
            )
        )
    if role is Role.DELEGATE and delegate:
        raise RuleBrokenError(
            _(
                "%(delegate)s is already the voting representative. End that appointment first, or replace the "
                "voting representative.",
                delegate=delegate,
            )
        )


def check_other(role: Role, actor: Actor, user_id: int) -> None:
    """Refuse to let anybody appoint themselves to a role that votes, and say whom to ask instead."""
    if role not in VOTING_ROLES or actor.user_id != user_id:
        return
    refused = _(
        "You cannot appoint yourself to a voting role. Ask another administrator in your "
        "organisation, or the secretariat."
    )
    if actor.is_staff and role in CASTS_VOTES:
        refused = _(
            "You cannot appoint yourself to a voting role. Invite an administrator for the member, "
            "who can then appoint you."
        )
    elif actor.is_staff:
        refused = _("You cannot appoint yourself to a voting role. Ask a colleague in the secretariat.")
    raise RuleBrokenError(refused)


def capacity_key(kind: Capacity, target: int | None) -> str:
    """Return the key of a capacity, such as ``member:3`` or ``seat:2``; without a target just the kind, ``staff``."""
    return f"{kind.value}:{target}" if target else kind.value


def holds_appointment(actor: Actor, appointment: Any) -> bool:
    """Tell whether the actor holds this very appointment now, in the chosen role. An ended one is not held."""
    key = capacity_key(appointment.kind, appointment.member_id or appointment.seat_id or appointment.department_id)
    return actor.user_id == appointment.user_id and actor.capacity_key == key and appointment.role in actor.roles


Days = tuple[date | None, date | None]
"""The last day of an appointment, and of a term after which its holder stays until somebody follows."""
