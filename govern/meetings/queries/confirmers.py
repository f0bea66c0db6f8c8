"""Who confirms the decisions that are written under the items of a meeting, and minutes approved as corrected."""

from collections.abc import Collection, Sequence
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
from govern.people.accounts.queries.validity import valid_on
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

    def waits_for(self, user_id: int) -> bool:
        return not self.obstacle and any(confirmer.user.id == user_id for confirmer in self.confirmers)


def list_waiting_decisions(meeting: Meeting) -> list[WaitingDecision]:
    written = list_decided(meeting.id)
    drafts = [decided for decided in written if decided.decision is None]
    if not drafts:
        return []
    checker = DecisionChecker(meeting, written)
    people = _list_people(meeting, checker.came)
    waiting = []
    for draft in drafts:
        checked = checker.read(draft)
        waiting.append(WaitingDecision(checked, _choose(checker, checked, people), checker.find_obstacle(checked)))
    return waiting


def _list_people(meeting: Meeting, came: Sequence[Attendance]) -> list[Confirmer]:
    """Return the chairs and those who came, once for each role that they hold today."""
    attended = Appointment.user_id.in_([line.user_id for line in came if line.user_id])
    statement = (
        select(User, Appointment, Seat.body_id)
        .join_from(Appointment, Appointment.user)
        .outerjoin(Seat, Seat.id == Appointment.seat_id)
        .where(or_(attended, Appointment.role == Role.CHAIR), valid_on(today_here()), User.active)
        .order_by(Appointment.id)
    )
    people = []
    for user, post, body_id in db.session.execute(statement):
        role = Actor(user.id, user.name, post.kind, capacity_of(post), roles=frozenset({post.role}), body_id=body_id)
        if may_check_decisions(role, meeting):
            people.append(Confirmer(user, role))
    return people


def _choose(checker: DecisionChecker, checked: CheckedDecision, people: Sequence[Confirmer]) -> list[Confirmer]:
    """Return whoever chaired, or else the body's chairs; if they wrote it or have a conflict, the voters who came."""
    meeting = checker.meeting
    people = _drop_elected(checker, checked, people)
    chairs = _pick_chairs(meeting, checker.came, people)
    # The roll does not show the conflict of somebody who has neither a vote nor a member.
    with_conflict = {conflict.user_id for conflict in checker.item_conflicts.get(checked.decided.item_id, ())}
    chairs = [chair for chair in chairs if chair.user.id not in with_conflict]
    if impartial := _keep_impartial(chairs, checked):
        return impartial

    with_vote = {voter_key(line) for line in checked.roll if line.entitled and not line.recused}
    # The roll does not show a substitute's conflict of interest either.
    holders = [line for line in checker.came if not find_replaced(line)]
    voters = {line.user_id for line in holders if vote_of(meeting.body_kind, line) in with_vote}
    return _keep_impartial([person for person in people if person.user.id in voters], checked)


def _drop_elected(checker: DecisionChecker, checked: CheckedDecision, people: Sequence[Confirmer]) -> list[Confirmer]:
    """Leave out whoever the decision elects. Only those who came vouch for an election, or for what elected them."""
    came = {line.user_id for line in checker.came}
    if checked.decided.is_election:
        # A draft that only asks about a reworded paragraph has no seats of its own.
        asked_about = [checked.decided, checked.correction.earlier] if checked.correction else [checked.decided]
        elected = [row.user for decided in asked_about for row in checker.elected[decided.id]]
        # The name counts too, because a newcomer may since have got a second account.
        attended = [person for person in people if person.user.id in came]
        return [person for person in attended if not any(same_name(person.user.name, user.name) for user in elected)]
    absent = {row.user_id for rows in checker.elected.values() for row in rows if row.appointment_id} - came
    return [person for person in people if person.user.id not in absent]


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


def list_approval_confirmers(meeting: Meeting, deciding: Meeting) -> list[Confirmer]:
    """Return who can confirm that the corrected minutes of ``meeting`` are what ``deciding`` approved.

    That is whoever chaired it. If they made a change themselves or may not read one, it is the others who came.
    """
    came = [line for line in list_attendance(deciding.id) if line.presence in CAME]
    came_ids = {line.user_id for line in came}
    # A chair who missed the meeting cannot tell what it approved.
    people = [person for person in _list_people(deciding, came) if person.user.id in came_ids]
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
