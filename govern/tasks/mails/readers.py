"""Who gets the mails about a task: those who answer for its owner, and those who are invited to."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from sqlalchemy import ColumnElement, and_, false, select

from govern.database import fetch
from govern.database.statements import has_rows
from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import list_invited_to_act
from govern.people.accounts.queries.people import (
    get_user,
    list_acting_holders,
    list_holders,
    list_representatives,
    list_staff,
)
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.rules.appointments import capacity_key
from govern.people.bodies.models import Body
from govern.people.bodies.queries import list_seats
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.tasks import signals
from govern.tasks.models import Task
from govern.tasks.queries.access import find_reach, list_barred_task_ids
from govern.tasks.queries.owners import list_people_of
from govern.tasks.rules import ANSWERING_ROLES, FROM_MEETING, SECRETARIAT, Owner, is_personal, owner_of
from govern.voting.votes.queries.access import seat_holder


@dataclass(frozen=True, slots=True)
class Reader:
    """A person, with the key of the role in which a mail concerns it.

    ``invitation``: the appointment to that role, where the person has not accepted it yet. ``reads_words``: the mail
    may say what the task is. ``stands_in``: the secretariat reads it because nobody acts for the owner.
    ``is_giver``: the person reads it as the one who gave the task.
    """

    user: User
    role: str
    invitation: Appointment | None = None
    reads_words: bool = True
    stands_in: bool = False
    is_giver: bool = False

    @property
    def acts(self) -> bool:
        """Whether the task is this person's to do, in a role that they have accepted."""
        return self.invitation is None and not self.stands_in


Readers = dict[int, Reader]
"""Each person once, by key."""


def giver_as_reader(task: Task) -> Readers:
    """Return who gave a task. For a task of a chair that is whoever chairs the body today."""
    if task.chair_body_id is not None:
        return {user_id: replace(reader, is_giver=True) for user_id, reader in _list_chairs(task.chair_body_id).items()}
    if task.given_by is None or task.given_by not in list_staff():
        return {}
    user = get_user(task.given_by)
    return {user.id: Reader(user, capacity_key(Capacity.STAFF, None), is_giver=True)}


def _list_chairs(body_id: int) -> Readers:
    holders = list_acting_holders([seat.id for seat in list_seats(body_id)], today_here())
    chairs = [(appointment, user) for appointment, user in holders if appointment.role is Role.CHAIR]
    return {user.id: Reader(user, capacity_key(Capacity.SEAT, appointment.seat_id)) for appointment, user in chairs}


def readers_for_judge(task: Task, judge: Owner) -> Readers:
    """Return who records the finding on a goal. It must agree with ``queries.goals.awaits_finding_of``."""
    if judge.body_id is None:
        return readers_for_owner(judge)
    chaired = [judge.body_id]
    if fetch(Body, judge.body_id).kind is BodyKind.ASSEMBLY:
        chaired += db.session.scalars(select(Body.id).where(Body.kind == BodyKind.BOARD))
    readers = secretariat_as_readers()
    for body_id in chaired:
        readers |= _list_chairs(body_id)
    owners = {person.id for person in list_people_of(owner_of(task), today_here())}
    return {user_id: reader for user_id, reader in readers.items() if user_id not in owners}


def secretariat_as_readers() -> Readers:
    role = capacity_key(Capacity.STAFF, None)
    return {user.id: Reader(user, role) for user in list_holders({Role.SECRETARIAT}, today_here())}


def readers_of(task: Task) -> Readers:
    """Return who gets the emails about a task: those who answer for its owner, and those who are invited to.

    Where the task names a person who still answers for the owner, or is invited to, that person alone does.
    """
    # The owners of a shared task hear of their parts.
    if task.circle:
        return {}
    if owner_of(task) == SECRETARIAT:
        staff = secretariat_as_readers()
        return only_named(task, staff) or staff
    readers = _list_acting(owner_of(task))
    # Only at a member do the others stand in for a colleague.
    if task.person_id not in readers and lacks_its_person(task):
        return _list_standing_in()
    if is_personal(task) and task.parent_id is not None:
        # While its person has not accepted the invitation, the secretariat follows up a part.
        readers = only_named(task, readers)
    if not readers:
        readers = _list_standing_in()
    elif task.body_id is not None and task.source_kind:
        # A conflict of interest in what the task came from keeps somebody who sits in the body away from it.
        for user_id in list(readers):
            if list_barred_task_ids(seat_holder(user_id, task.body_id), [task.id]):
                del readers[user_id]
                # The conflict was entered after the task, and the secretariat has to find somebody else.
                if user_id == task.person_id:
                    return _list_standing_in()
    everybody = _list_invited(task) | readers
    standing_in = {user_id: reader for user_id, reader in readers.items() if reader.stands_in}
    if named := only_named(task, everybody):
        return named | standing_in
    return everybody


def _list_standing_in() -> Readers:
    return {key: replace(reader, stands_in=True) for key, reader in secretariat_as_readers().items()}


def lacks_its_person(task: Task) -> bool:
    """Return whether a task names somebody who has left its body or department, or has not been invited yet."""
    owner = owner_of(task)
    if not is_personal(task) or owner == SECRETARIAT:
        return False
    return task.person_id not in _list_acting(owner) | _list_invited_for(owner)


def only_named(task: Task, readers: Readers) -> Readers:
    return {user_id: reader for user_id, reader in readers.items() if user_id == task.person_id}


def reaches_nobody(task: Task) -> bool:
    """Return whether nobody acts for a task's owner or is invited to, or a body's task lacks its person."""
    owner = owner_of(task)
    if lacks_its_person(task):
        return True
    return owner != SECRETARIAT and not _list_acting(owner) and not _list_invited(task)


def count_unreached(tasks: Iterable[Task]) -> int:
    return len([task for task in tasks if reaches_nobody(task)])


def readers_for_owner(owner: Owner) -> Readers:
    """Return who answers for an owner or, if nobody does (as for a member that has left), the secretariat."""
    return _list_acting(owner) or secretariat_as_readers()


def readers_for_member(member_id: int) -> Readers:
    """Return who answers for a member, or is invited to. The secretariat does not stand in."""
    owner = Owner(member_id=member_id)
    return _list_invited_for(owner) | _list_acting(owner)


def _list_acting(owner: Owner) -> Readers:
    """Return the people who answer for a member, body or department today. For the secretariat there are none."""
    today = today_here()
    readers = {}
    if owner.member_id is not None:
        role = capacity_key(Capacity.MEMBER, owner.member_id)
        for appointment, user in list_representatives(owner.member_id, today):
            if appointment.role in ANSWERING_ROLES and user.active:
                readers[user.id] = Reader(user, role)
    elif owner.body_id is not None:
        seat_ids = [seat.id for seat in list_seats(owner.body_id)]
        for appointment, user in list_acting_holders(seat_ids, today):
            readers[user.id] = Reader(user, capacity_key(Capacity.SEAT, appointment.seat_id))
    elif owner.department_id is not None:
        role = capacity_key(Capacity.LIAISON, owner.department_id)
        for user in list_holders({Role.LIAISON}, today, department_id=owner.department_id):
            readers[user.id] = Reader(user, role)
    return readers


def _list_invited(task: Task) -> Readers:
    invited = _list_invited_for(owner_of(task))
    is_open = bool(invited) and _may_go_to_invited(task)
    return {user_id: replace(reader, reads_words=is_open) for user_id, reader in invited.items()}


def _list_invited_for(owner: Owner) -> Readers:
    invitations = list_invited_to_act(_answers_for(owner), today_here())
    # Of two invitations to one person the first counts, which is that as delegate.
    return {user.id: Reader(user, capacity_of(appointment), appointment) for appointment, user in reversed(invitations)}


def _answers_for(owner: Owner) -> ColumnElement[bool]:
    """Return the SQL condition that an appointment is one that answers for this owner."""
    if owner.member_id is not None:
        return and_(Appointment.member_id == owner.member_id, Appointment.role.in_(ANSWERING_ROLES))
    if owner.body_id is not None:
        return Appointment.seat_id.in_([seat.id for seat in list_seats(owner.body_id)])
    if owner.department_id is not None:
        return Appointment.department_id == owner.department_id
    return false()


def _may_go_to_invited(task: Task) -> bool:
    """Return whether the words of a task may go to an address that nobody has confirmed, as nothing in it is closed."""
    if not task.source_kind:
        return True
    # The email with the minutes names a seat holder's task by the same rule.
    if task.body_id is not None and task.source_kind == FROM_MEETING:
        return not has_rows(select(Task.id).where(Task.id == task.id, signals.guarded_sources.get()()))
    # Anything else that a body or a department was given counts as closed.
    if task.member_id is None:
        return False
    # An observer belongs to no body, so nothing closed opens to it; the delegate has the member's conflicts.
    observer = Actor(0, "", Capacity.OFFICE, roles=frozenset({Role.OBSERVER}))
    roles = frozenset({Role.DELEGATE})
    delegate = Actor(0, "", Capacity.MEMBER, roles=roles, member_id=task.member_id, members=frozenset({task.member_id}))
    return find_reach(observer, task).opens_source and find_reach(delegate, task).opens_source
