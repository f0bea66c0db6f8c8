"""Who gets the mails about a task: those who answer for its owner, and those who are invited to."""

from dataclasses import dataclass

from sqlalchemy import ColumnElement, and_, false

from govern.kernel.actor import Actor, Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import list_invited_to_act
from govern.people.accounts.queries.people import get_user, list_holders, list_representatives, list_seat_holders
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.rules import capacity_key
from govern.people.bodies.queries import list_seats
from govern.services.cluster.queries import today_here
from govern.tasks.models import Task
from govern.tasks.queries import list_kept, reach
from govern.tasks.rules import ANSWERING_ROLES, SECRETARIAT, Owner, owner_of
from govern.voting.votes.queries.access import seat_holder


@dataclass(frozen=True, slots=True)
class Reader:
    """A person, with the key of the role in which a mail concerns it.

    ``invitation``: the appointment to that role, where the person has not accepted it yet. ``reads_words``: the mail
    may say what the task is.
    """

    user: User
    role: str
    invitation: Appointment | None = None
    reads_words: bool = True


Readers = dict[int, Reader]
"""Each person once, by key."""


def giver(task: Task) -> Readers:
    if task.given_by is None or not (user := get_user(task.given_by)).active:
        return {}
    return {user.id: Reader(user, capacity_key(Capacity.STAFF, None))}


def secretariat() -> Readers:
    role = capacity_key(Capacity.STAFF, None)
    return {user.id: Reader(user, role) for user in list_holders({Role.SECRETARIAT}, today_here())}


def readers_of(task: Task) -> Readers:
    """Those of ``owners`` who may open it, and the invited. A conflict of interest may keep a body's people from it."""
    found = _own(owner_of(task))
    if not found:
        found = secretariat()
    elif task.body_id is not None and task.source_kind:
        found = {key: found[key] for key in found if not list_kept(seat_holder(key, task.body_id), [task.id])}
    return _invited(task) | found


def reaches_nobody(task: Task) -> bool:
    """Whether the owner is not the secretariat, and has nobody who acts for it or is invited to."""
    owner = owner_of(task)
    return owner != SECRETARIAT and not _own(owner) and not _invited(task)


def owners(owner: Owner) -> Readers:
    """Who answers for an owner: people of the member, holders of the body's seats, liaisons of the department.

    Where nobody does, as for a member that has left, the secretariat.
    """
    return _own(owner) or secretariat()


def _own(owner: Owner) -> Readers:
    today = today_here()
    if owner.member_id is not None:
        found = list_representatives(owner.member_id, today)
        role = capacity_key(Capacity.MEMBER, owner.member_id)
        return {user.id: Reader(user, role) for post, user in found if post.role in ANSWERING_ROLES and user.active}
    if owner.body_id is not None:
        seats = [seat.id for seat in list_seats(owner.body_id)]
        return {
            user.id: Reader(user, capacity_key(Capacity.SEAT, post.seat_id))
            for post, user in list_seat_holders(seats, today)
            if user.active
        }
    if owner.department_id is not None:
        role = capacity_key(Capacity.LIAISON, owner.department_id)
        people = list_holders({Role.LIAISON}, today, department_id=owner.department_id)
        return {user.id: Reader(user, role) for user in people}
    return {}


def _invited(task: Task) -> Readers:
    invitations = list_invited_to_act(_answers_for(owner_of(task)), today_here())
    is_open = bool(invitations) and _is_open(task)
    # Of two invitations to one person the first counts, which is that as delegate.
    return {user.id: Reader(user, capacity_of(post), post, is_open) for post, user in reversed(invitations)}


def _answers_for(owner: Owner) -> ColumnElement[bool]:
    if owner.member_id is not None:
        return and_(Appointment.member_id == owner.member_id, Appointment.role.in_(ANSWERING_ROLES))
    if owner.body_id is not None:
        return Appointment.seat_id.in_([seat.id for seat in list_seats(owner.body_id)])
    if owner.department_id is not None:
        return Appointment.department_id == owner.department_id
    return false()


def _is_open(task: Task) -> bool:
    """Whether its words may go to an address that nobody has confirmed: it comes from nothing, or from nothing closed.

    What a body or a department was given in a meeting or a review counts as closed.
    """
    if not task.source_kind:
        return True
    if task.member_id is None:
        return False
    # An observer belongs to no body, so nothing closed opens to it; the delegate has the member's conflicts.
    observer = Actor(0, "", Capacity.OFFICE, roles=frozenset({Role.OBSERVER}))
    roles = frozenset({Role.DELEGATE})
    delegate = Actor(0, "", Capacity.MEMBER, roles=roles, member_id=task.member_id, members=frozenset({task.member_id}))
    return _opens_source(observer, task) and _opens_source(delegate, task)


def _opens_source(actor: Actor, task: Task) -> bool:
    _opens_task, opens_source = reach(actor, task)
    return opens_source
