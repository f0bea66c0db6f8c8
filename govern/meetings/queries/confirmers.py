"""Who confirms the decisions that are written under the items of a meeting, and minutes approved as corrected."""

from collections.abc import Collection, Sequence
from datetime import date
from typing import NamedTuple

from sqlalchemy import exists, or_, select

from govern.extensions import db
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings.models import AgendaItem, Attendance, Meeting
from govern.meetings.queries.attendance import find_replaced, list_attendance, vote_of
from govern.meetings.queries.decided import list_decided
from govern.meetings.queries.decided_checks import CheckedDecision, DecisionChecker
from govern.meetings.queries.hidden_items import conflicted_items
from govern.meetings.queries.minutes import list_changed_guarded_items
from govern.meetings.rules.access import chairs_meeting, may_check_decisions
from govern.meetings.rules.lifecycle import CAME, Duty
from govern.meetings.rules.presence import voter_key
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.validity import gives_rights, valid_on
from govern.people.accounts.rules.appointments import capacity_key
from govern.people.accounts.rules.names import same_name
from govern.people.bodies.models import Seat
from govern.people.bodies.queries import list_chair_seats
from govern.people.bodies.rules import BodyKind
from govern.services.cluster.queries import today_here
from govern.voting.votes.queries.access import barred_for, seat_holder


class Confirmer(NamedTuple):
    user: User
    role: Actor


class WaitingDecision(NamedTuple):
    checked: CheckedDecision
    confirmers: Sequence[Confirmer]
    obstacle: str
    unaccepted: Sequence[Confirmer] = ()
    """Where nobody can confirm it: those who could once they have accepted their office."""

    def waits_for(self, user_id: int) -> bool:
        return not self.obstacle and any(confirmer.user.id == user_id for confirmer in self.confirmers)


def list_waiting_decisions(meeting: Meeting) -> list[WaitingDecision]:
    written = list_decided(meeting.id)
    drafts = [decided for decided in written if decided.decision is None]
    if not drafts:
        return []
    checker = DecisionChecker(meeting, written)
    people = _list_candidates(checker)
    unaccepted = None
    waiting = []
    for draft in drafts:
        checked = checker.read(draft)
        decision = WaitingDecision(checked, _choose(checker, checked, *people), checker.find_obstacle(checked))
        if not decision.confirmers:
            unaccepted = unaccepted or _list_candidates(checker, once_accepted=True)
            decision = decision._replace(unaccepted=_choose(checker, checked, *unaccepted))
        waiting.append(decision)
    return waiting


def _list_candidates(checker: DecisionChecker, *, once_accepted: bool = False) -> tuple[list[Confirmer], set[int]]:
    """Return those to choose from, and the ids of the chairs among them who took office since the meeting."""
    rows = _list_roles(checker.meeting, checker.came, once_accepted=once_accepted)
    new_ids = {person.user.id for person, since in rows if person.role.has(Role.CHAIR) and since >= checker.day}
    return [person for person, _since in rows], new_ids


def _list_people(meeting: Meeting, came: Sequence[Attendance], *, once_accepted: bool = False) -> list[Confirmer]:
    return [person for person, _since in _list_roles(meeting, came, once_accepted=once_accepted)]


def _list_roles(meeting: Meeting, came: Sequence[Attendance], *, once_accepted: bool) -> list[tuple[Confirmer, date]]:
    """Return the chairs and those who came, once for each role that they hold today and with its first day."""
    attended = Appointment.user_id.in_([line.user_id for line in came if line.user_id])
    holds = gives_rights(today_here(), once_accepted=once_accepted)
    statement = (
        select(User, Appointment, Seat.body_id)
        .join_from(Appointment, Appointment.user)
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .where(or_(attended, Appointment.role == Role.CHAIR), holds, User.active)
        .order_by(Appointment.id)
    )
    people = []
    for user, post, body_id in db.session.execute(statement):
        role = Actor(user.id, user.name, post.kind, capacity_of(post), roles=frozenset({post.role}), body_id=body_id)
        if may_check_decisions(role, meeting):
            people.append((Confirmer(user, role), post.valid_from))
    return people


def _choose(
    checker: DecisionChecker, checked: CheckedDecision, people: Sequence[Confirmer], new_ids: Collection[int]
) -> list[Confirmer]:
    """Return whoever chaired or the body's chairs, or else the voters who came, or else a new chair (``new_ids``).

    Nobody is returned who wrote the decision, has a conflict of interest in it, or is elected by it.
    """
    came_ids = {line.user_id for line in checker.came}
    people = _drop_elected(checker, checked, people)
    # The roll does not show the conflict of somebody who has neither a vote nor a member.
    with_conflict = {conflict.user_id for conflict in checker.item_conflicts.get(checked.decided.item_id, ())}
    chairs = []
    new_chairs = []
    for chair in _pick_chairs(checker.meeting, checker.came, people):
        if chair.user.id in with_conflict:
            continue
        if chair.user.id in came_ids:
            chairs.append(chair)
        elif chair.user.id in new_ids:
            new_chairs.append(chair)
        elif not checked.decided.is_election:
            # A chair who stayed away does not vouch for an election.
            chairs.append(chair)

    for candidates in (chairs, _pick_voters(checker, checked, people), new_chairs):
        if impartial := _keep_impartial(candidates, checked):
            return impartial
    return []


def _pick_voters(checker: DecisionChecker, checked: CheckedDecision, people: Sequence[Confirmer]) -> list[Confirmer]:
    with_vote = {voter_key(line) for line in checked.roll if line.entitled and not line.recused}
    # The roll does not show a substitute's conflict of interest either.
    holders = [line for line in checker.came if not find_replaced(line)]
    voters = {line.user_id for line in holders if vote_of(checker.meeting.body_kind, line) in with_vote}
    return [person for person in people if person.user.id in voters]


def _drop_elected(checker: DecisionChecker, checked: CheckedDecision, people: Sequence[Confirmer]) -> list[Confirmer]:
    """Leave out whoever the decision elects, or elected before it was corrected."""
    # A draft that only asks about a reworded paragraph has no seats of its own.
    asked_about = [checked.decided, checked.correction.earlier] if checked.correction else [checked.decided]
    elected = [row.user for decided in asked_about if decided.is_election for row in checker.elected[decided.id]]
    # The name counts too, because a newcomer may since have got a second account.
    return [person for person in people if not any(same_name(person.user.name, user.name) for user in elected)]


def _keep_impartial(people: Sequence[Confirmer], checked: CheckedDecision) -> list[Confirmer]:
    """Return each person once, without those who wrote the decision or have a conflict of interest in it."""
    excluded = set(checked.decided.writer_ids)
    recused = [line for line in checked.roll if line.recused]
    if recused or checked.conflicts:
        member_ids = [*checked.conflicts, *(line.member_id for line in recused if not line.seat_id)]
        seat_ids = [line.seat_id for line in recused if line.seat_id]
        is_tied = or_(Appointment.member_id.in_(member_ids), Appointment.seat_id.in_(seat_ids))
        excluded.update(db.session.scalars(select(Appointment.user_id).where(is_tied, valid_on(today_here()))))
    return list({person.user.id: person for person in people if person.user.id not in excluded}.values())


def _pick_chairs(meeting: Meeting, came: Sequence[Attendance], people: Sequence[Confirmer]) -> list[Confirmer]:
    """Return whoever chaired the meeting or, if they cannot act in Govern, the chairs of its body."""
    presided = {line.user_id for line in came if line.duty is Duty.CHAIR}
    if chairs := [person for person in people if person.user.id in presided]:
        return chairs
    chairs = [person for person in people if chairs_meeting(person.role, meeting)]
    if meeting.body_kind is not BodyKind.ASSEMBLY:
        return chairs
    # The chair of a committee may oversee the assembly, but is not its chair.
    own_seats = {capacity_key(Capacity.SEAT, seat_id) for seat_id in list_chair_seats()}
    return [person for person in chairs if person.role.capacity_key in own_seats]


def list_chairs_of(meeting: Meeting) -> list[Confirmer]:
    """Return today's chairs of the body that meets."""
    return _pick_chairs(meeting, (), _list_people(meeting, ()))


def list_approval_confirmers(meeting: Meeting, deciding: Meeting, *, once_accepted: bool = False) -> list[Confirmer]:
    """Return who can confirm that the corrected minutes of ``meeting`` are what ``deciding`` approved.

    That is whoever chaired it. If they made a change themselves or may not read one, it is the others who came.
    """
    came = [line for line in list_attendance(deciding.id) if line.presence in CAME]
    came_ids = {line.user_id for line in came}
    # A chair who missed the meeting cannot tell what it approved.
    holders = _list_people(deciding, came, once_accepted=once_accepted)
    people = [person for person in holders if person.user.id in came_ids]
    voter_ids = {line.user_id for line in came if vote_of(deciding.body_kind, line)}
    voters = [person for person in people if person.user.id in voter_ids]
    guarded = list_changed_guarded_items(meeting, since=deciding.starts_at)

    for candidates in (_pick_chairs(deciding, came, people), voters):
        confirmers = {}
        for person in candidates:
            if person.user.id not in meeting.reviser_ids and _reads_items(person.user, meeting, guarded):
                confirmers[person.user.id] = person
        if confirmers:
            return list(confirmers.values())
    return []


def _reads_items(user: User, meeting: Meeting, item_ids: Collection[int]) -> bool:
    if not item_ids:
        return True
    barred = barred_for(seat_holder(user.id, meeting.body_id))
    return not db.session.scalar(select(exists().where(AgendaItem.id.in_(item_ids), conflicted_items(barred))))
