"""Who could be the second person for a request."""

from collections import defaultdict
from collections.abc import Collection
from dataclasses import replace
from typing import NamedTuple

from sqlalchemy import select

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.missing import MissingPerson, describe_missing
from govern.people.accounts.queries.signed_in import OFFICE_KEY, capacity_of, members_of
from govern.people.accounts.queries.validity import gives_role, has_left, is_treasurer_by_seat, stands_on, valid_on
from govern.people.bodies.models import IS_BOARD, Body, Seat
from govern.second_person import SECRETARIAT_OR_STAND_IN, STAND_IN_ROLES, OpenRequest, RequestKind
from govern.services.cluster.queries import today_here


class Answerer(NamedTuple):
    """A person in one role. ``oversees``: that of an auditor, or of the chair of a board."""

    user: User
    role: Actor
    oversees: bool


class Answerers:
    """Says who could agree to a request today. It keeps what it has read, because a page may list many requests."""

    def __init__(self) -> None:
        self._by_kind: dict[tuple[RequestKind, bool], list[Answerer]] = {}
        self._members_by_user: dict[int, frozenset[int]] = {}
        self._missing: dict[tuple[str, tuple[User, ...]], MissingPerson] = {}

    def list_for(self, request: OpenRequest) -> list[Answerer]:
        """Return those who could agree, once for each such role: the usual people or, failing them, the stand-ins."""
        candidates = self._list_candidates(request.kind)
        usual = [candidate for candidate in candidates if request.may_agree(candidate.role)]
        if usual or request.key is None:
            return usual
        overseers = [candidate for candidate in candidates if candidate.oversees]
        return self._list_impartial(request, overseers)

    def stands_in(self, actor: Actor, request: OpenRequest) -> bool:
        """Tell whether the actor, in their present role, may answer in place of the usual people."""
        if not actor.has(*STAND_IN_ROLES) or request.kind.concerns(actor):
            return False
        roles = {(answerer.user.id, answerer.role.capacity_key) for answerer in self.list_for(request)}
        return (actor.user_id, actor.capacity_key) in roles

    def find_missing(self, request: OpenRequest) -> MissingPerson | None:
        """Return whom to invite, or None if somebody could agree."""
        if self.list_for(request):
            return None
        unaccepted = self._list_candidates(request.kind, once_accepted=True)
        able = [candidate for candidate in unaccepted if request.may_agree(candidate.role)]
        whom_to_invite = request.kind.whom_to_invite
        if request.key is not None:
            able += self._list_impartial(request, [candidate for candidate in unaccepted if candidate.oversees])
            # A chair or an auditor who is there already is barred from this request, so they are not suggested.
            if not any(candidate.oversees for candidate in (*self._list_candidates(request.kind), *unaccepted)):
                whom_to_invite = SECRETARIAT_OR_STAND_IN
        advice = whom_to_invite, tuple(candidate.user for candidate in able)
        if advice not in self._missing:
            self._missing[advice] = describe_missing(*advice)
        return self._missing[advice]

    def _list_candidates(self, kind: RequestKind, *, once_accepted: bool = False) -> list[Answerer]:
        if (kind, once_accepted) not in self._by_kind:
            found = _list_in_roles(kind.roles | STAND_IN_ROLES, once_accepted=once_accepted)
            self._by_kind[kind, once_accepted] = found
        return self._by_kind[kind, once_accepted]

    def _list_impartial(self, request: OpenRequest, overseers: list[Answerer]) -> list[Answerer]:
        if not overseers:
            return []
        subject_ids = set(request.holder_ids)
        if request.about_user_id is not None:
            subject_ids.add(request.about_user_id)
        user_ids = subject_ids | {overseer.user.id for overseer in overseers}
        if unread_ids := user_ids - self._members_by_user.keys():
            self._members_by_user |= _list_members_by_user(unread_ids)

        excluded_ids = {request.asked_by_id, *subject_ids, *request.conflicted_ids}
        members_concerned = {request.about_member_id}
        for user_id in subject_ids:
            members_concerned.update(self._members_by_user[user_id])
        impartial = []
        for overseer in overseers:
            role = replace(overseer.role, members=self._members_by_user[overseer.user.id])
            if role.user_id in excluded_ids or role.members & members_concerned:
                continue
            if request.is_open_to(role) and not request.bars_stand_in(role):
                impartial.append(overseer)
        return impartial


def _list_in_roles(roles: Collection[Role], *, once_accepted: bool) -> list[Answerer]:
    today = today_here()
    statement = (
        select(User, Appointment, Seat.body_id, IS_BOARD, is_treasurer_by_seat(today))
        .join_from(Appointment, Appointment.user)
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .outerjoin(Body, Body.id == Seat.body_id)
        .where(gives_role(roles, today, once_accepted=once_accepted), User.active)
        .order_by(Appointment.id)
    )
    found = []
    for user, appointment, body_id, is_board, is_treasurer in db.session.execute(statement):
        if is_treasurer and Role.TREASURER in roles:
            office = Actor(user.id, user.name, Capacity.OFFICE, OFFICE_KEY, roles=frozenset({Role.TREASURER}))
            found.append(Answerer(user, office, oversees=False))
        if appointment.role not in roles:
            continue
        held = frozenset({appointment.role})
        role = Actor(user.id, user.name, appointment.kind, capacity_of(appointment), roles=held, body_id=body_id)
        chairs_board = role.has(Role.CHAIR) and bool(is_board)
        found.append(Answerer(user, role, oversees=chairs_board or role.has(Role.AUDITOR)))
    return found


def _list_members_by_user(user_ids: Collection[int]) -> dict[int, frozenset[int]]:
    """Return the members that each person belongs to, by any role or seat.

    Somebody with no role left, as before an erasure, still belongs to the members that they acted for.
    """
    statement = (
        select(Appointment.user_id, Appointment.member_id, Seat.member_id, stands_on(today_here()))
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .where(Appointment.user_id.in_(user_ids))
    )
    present: dict[int, set[int]] = defaultdict(set)
    former: dict[int, set[int]] = defaultdict(set)
    for user_id, member_id, seat_member_id, stands in db.session.execute(statement):
        ties = present if stands else former
        ties[user_id].update(key for key in (member_id, seat_member_id) if key is not None)
    return {user_id: frozenset(present.get(user_id, former[user_id])) for user_id in user_ids}


def list_members_of_answerers(kind: RequestKind) -> dict[int, frozenset[int]]:
    """Return by user, for everybody who could answer this kind today, the members that they act for in any role."""
    today = today_here()
    answerers = select(Appointment.user_id).join(Appointment.user)
    answerers = answerers.where(gives_role(kind.roles, today), User.active)
    statement = (
        select(
            Appointment.user_id,
            Appointment.member_id,
            Seat.member_id.label("seat_member_id"),
            has_left(Appointment.member_id, today).label("member_left"),
        )
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .where(Appointment.user_id.in_(answerers.correlate(None)), valid_on(today))
    )
    appointments = defaultdict(list)
    for row in db.session.execute(statement):
        appointments[row.user_id].append(row)
    return {user_id: members_of(rows) for user_id, rows in appointments.items()}


def find_asker(request: OpenRequest) -> User | None:
    """Return whoever asked, unless they no longer have any role in the cluster."""
    has_role = select(Appointment.id).where(Appointment.user_id == User.id, valid_on(today_here())).exists()
    return db.session.scalar(select(User).where(User.id == request.asked_by_id, User.active, has_role))
