"""Who is invited to a meeting, what its notice needs, and whom it reaches."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import date, timedelta
from typing import NamedTuple

from sqlalchemy import ColumnElement, and_, select

from govern.database import Folded
from govern.extensions import db
from govern.finance.dues.queries.tariffs import weights
from govern.finance.invoices.queries.payers import addresses_in, contacts_of
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.texts import fold
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.meetings import list_attendance
from govern.meetings.queries.votes import day_of_meeting, list_prepared
from govern.meetings.rules.lifecycle import Participant
from govern.meetings.rules.planning import days_for_vote
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import list_invited_to_act
from govern.people.accounts.queries.people import people_statement
from govern.people.accounts.queries.signed_in import capacity_of, stands_on
from govern.people.accounts.queries.terms import list_voting_posts
from govern.people.accounts.rules import Awaits, capacity_key
from govern.people.bodies.models import Body
from govern.people.bodies.queries import list_chair_seats, list_seat_lines
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.bylaws.queries import list_in_force, list_profiles, terms_of
from govern.voting.bylaws.rules.roll import BY_WEIGHT
from govern.voting.votes.queries.roll import holidays_between

# --- Who is invited to a meeting.


def list_participants(actor: Actor, body: Body, day: date) -> Sequence[Participant]:
    """Delegates of the members on the roll of ``day``, by member code, behind the chair who presides over them.

    Elsewhere the holders of the seats, by seat. Everybody once. ``actor`` is the secretariat, which looks after
    everybody's appointments.
    """
    found = _delegates(actor, day) if body.kind is BodyKind.ASSEMBLY else _holders(body, day)
    once: dict[tuple[int, str], Participant] = {}
    for participant in found:
        once.setdefault((participant.user_id, participant.organisation), participant)
    return list(once.values())


def _delegates(actor: Actor, day: date) -> list[Participant]:
    people = db.session.execute(people_statement(actor, day)).all()
    delegates: dict[int, list[Participant]] = {}
    presiding, chairs = list_chair_seats(), []
    for _id, appointment, user, label in people:
        if appointment.role is Role.CHAIR and appointment.seat_id in presiding:
            role, seat = capacity_of(appointment), appointment.seat_id
            chairs.append(Participant(user.id, user.name, user.email, user.locale, label, None, role, seat))
        if appointment.kind is Capacity.MEMBER and appointment.role is Role.DELEGATE:
            role = capacity_of(appointment)
            invited = Participant(user.id, user.name, user.email, user.locale, label, appointment.member_id, role)
            delegates.setdefault(appointment.member_id, []).append(invited)
    found = [person for member in list_roll(day) for person in delegates.get(member.id, ())]
    coming = {person.user_id for person in found}
    return [chair for chair in chairs if chair.user_id not in coming] + found


def _holders(body: Body, day: date) -> list[Participant]:
    return [
        Participant(
            user.id,
            user.name,
            user.email,
            user.locale,
            line.label.removeprefix(f"{body.name}: "),  # in its own minutes a body need not be named
            line.member_id,
            capacity_key(Capacity.SEAT, line.seat.id),
            line.seat.id,
        )
        for line in list_seat_lines(body.id, day)
        for user in line.people
    ]


class Addressee(NamedTuple):
    """A member for which nobody can sign in as delegate, with the addresses that are known of it; perhaps none."""

    member_id: int
    name: str
    addresses: Sequence[str]


def list_without_delegate(body: Body, day: date, invited: Collection[int | None]) -> list[Addressee]:
    """The members on the roll of an assembly that are not among the ``invited`` (by key).

    Each with the address of whoever is invited to be its delegate and its own; failing these, those for its invoices.
    """
    roll = list_roll(day) if body.kind is BodyKind.ASSEMBLY else ()
    keys = [member.id for member in roll if member.id not in invited]
    if not keys:
        return []
    awaited = select(Appointment.member_id, User.email).join(Appointment.user).order_by(Appointment.id)
    known: dict[int | None, list[str]] = {}
    for key, email in db.session.execute(awaited.where(Appointment.role == Role.DELEGATE, _asked(day))):
        known.setdefault(key, []).append(email)
    billed, found = contacts_of(keys, day), []
    for member in db.session.scalars(select(Member).where(Member.id.in_(keys)).order_by(Folded(Member.name))):
        own = [*known.get(member.id, ()), *addresses_in(member.email)]
        addresses = own or [contact.email for contact in billed.get(member.id, ())]
        found.append(Addressee(member.id, member.name, list(dict.fromkeys(map(str.lower, addresses)))))
    return found


def list_left_out(actor: Actor, body: Body, day: date) -> list[str]:
    """Names of those who get no minutes: members without a delegate, and seats whose holder has not accepted yet."""
    if body.kind is BodyKind.ASSEMBLY:
        reached = {person.member_id for person in list_participants(actor, body, day)}
        return [member.name for member in list_roll(day) if member.id not in reached]
    empty = {line.seat.id: line.label for line in list_seat_lines(body.id, day) if not line.people}
    invited = {post.seat_id for post, _user in list_invited_to_act(Appointment.seat_id.in_(empty), day)}
    return [label for key, label in empty.items() if key in invited]


def _asked(day: date) -> ColumnElement[bool]:
    return and_(stands_on(day), Appointment.awaits == Awaits.PERSON)


def vote_of(kind: BodyKind, line: Attendance) -> int | None:
    """Whose vote a person stands for: key of the member in the assembly, of the seat elsewhere; None for a guest."""
    return line.member_id if kind is BodyKind.ASSEMBLY else line.seat_id


# --- Who is on the list of a called meeting, and who of an organisation can come instead.


def list_invited(meeting_id: int) -> list[Participant]:
    """Everybody on the list who has an account, as mails need them."""
    statement = select(Attendance, User).join(User, User.id == Attendance.user_id)
    rows = db.session.execute(statement.where(Attendance.meeting_id == meeting_id).order_by(Attendance.id))
    return [participant_of(line, user) for line, user in rows]


def participant_of(line: Attendance, user: User) -> Participant:
    seat = line.seat_id is not None
    role = capacity_key(Capacity.SEAT if seat else Capacity.MEMBER, line.seat_id or line.member_id)
    where = (user.email, user.locale, line.organisation)
    return Participant(user.id, line.name, *where, line.member_id, role, line.seat_id)


def list_lines(meeting_id: int) -> Sequence[Attendance]:
    return db.session.scalars(
        select(Attendance).where(Attendance.meeting_id == meeting_id).order_by(Attendance.id)
    ).all()


def lines_of(meeting_id: int, user_id: int) -> Sequence[Attendance]:
    """The lines of one person, one for each organisation it stands for."""
    statement = select(Attendance).where(Attendance.meeting_id == meeting_id, Attendance.user_id == user_id)
    return db.session.scalars(statement.order_by(Attendance.id)).all()


def list_stand_ins(lines: Collection[Attendance], day: date) -> dict[int, dict[int, User]]:
    """By line: who else votes for its member on ``day``, by key.

    Nobody for a seat: it is held in person, and its agenda is for whoever was appointed to it.
    """
    members = {line.id: line.member_id for line in lines if line.seat_id is None and line.member_id is not None}
    found: dict[int | None, dict[int, User]] = {}
    for post, user in list_voting_posts(set(members.values()), (), day) if members else ():
        found.setdefault(post.member_id, {})[user.id] = user
    return {
        line.id: {key: user for key, user in found.get(members.get(line.id), {}).items() if key != line.user_id}
        for line in lines
    }


def list_alternates(meeting: Meeting) -> list[Participant]:
    """Who is not on the list and may come instead of somebody, by organisation."""
    lines = [line for line in list_attendance(meeting.id) if vote_of(meeting.body_kind, line) is not None]
    day, listed = day_of_meeting(meeting), {line.user_id for line in lines}
    instead = list_stand_ins(lines, day)
    found = {
        user.id: replace(participant_of(line, user), name=user.name)
        for line in lines
        for user in instead[line.id].values()
        if user.id not in listed
    }
    return sorted(found.values(), key=lambda one: (fold(one.organisation), fold(one.name)))


def list_coming_meetings() -> Sequence[Meeting]:
    """Called meetings that have not begun, the next first."""
    statement = select(Meeting).where(
        Meeting.called_at.is_not(None), Meeting.cancelled_at.is_(None), Meeting.starts_at > clock.now()
    )
    return db.session.scalars(statement.order_by(Meeting.starts_at, Meeting.id)).all()


def list_own_meetings(user_id: int) -> Sequence[Meeting]:
    """Meetings that are not over and to which this person is invited, the next first; also those cancelled."""
    invited = select(Attendance.meeting_id).where(Attendance.user_id == user_id)
    coming = Meeting.id.in_(invited), Meeting.called_at.is_not(None), Meeting.ends_at > clock.now()
    return db.session.scalars(select(Meeting).where(*coming).order_by(Meeting.starts_at, Meeting.id)).all()


class Wait(NamedTuple):
    """A prepared vote under an item cannot open until so many days have passed; ``by_dues``: dues give its votes."""

    days: int
    position: int
    title: str
    by_dues: bool


@dataclass(frozen=True, slots=True)
class Notice:
    """Days ``given`` if it goes out today, and ``asked`` by the body or the vote that needs most.

    ``too_early``: the votes that could not open on the day of the meeting; ``without_dues``: those in which nobody
    would have a vote, as the dues of that year are not calculated.
    """

    given: int
    asked: int
    too_early: Sequence[Wait]
    without_dues: Sequence[Wait]
    participants: Sequence[Participant]
    others: Sequence[Addressee]

    @property
    def unreached(self) -> list[Addressee]:
        """Members of which no address is known."""
        return [member for member in self.others if not member.addresses]

    @property
    def recipients(self) -> int:
        return len({one.user_id for one in self.participants}) + len(
            {to for one in self.others for to in one.addresses}
        )


def plan_notice(actor: Actor, meeting: Meeting) -> Notice:
    """The notice as it would go out today."""
    today, meets_on = today_here(), day_of_meeting(meeting)
    given, waits = (meets_on - today).days, list_waits(meeting, meets_on)
    participants = list_participants(actor, meeting.body, max(today, meets_on))
    others = list_without_delegate(meeting.body, max(today, meets_on), {one.member_id for one in participants})
    too_early = [wait for wait in waits if wait.days > given]
    by_dues = [wait for wait in waits if wait.by_dues]
    without_dues = by_dues if by_dues and not weights(meets_on.year) else []
    return Notice(given, days_asked(meeting, waits), too_early, without_dues, participants, others)


def days_asked(meeting: Meeting, waits: Sequence[Wait]) -> int:
    """The days of notice of the body, or of the vote that needs more."""
    return max([meeting.body.notice_days, *(wait.days for wait in waits)])


def list_waits(meeting: Meeting, meets_on: date) -> list[Wait]:
    """Of each prepared vote, by the version of its rule that holds on that day."""
    prepared = list_prepared(meeting.id)
    if not prepared:
        return []
    today, zone = today_here(), get_cluster().zone
    profiles = {each.id: each for each in list_profiles()}
    in_force = {each.code: each for each in list_in_force(meets_on)}
    holidays, found = holidays_between(today - timedelta(days=366), today + timedelta(days=366)), []
    for vote, item, motion in prepared:
        profile = in_force.get(profiles[vote.profile_id].code, profiles[vote.profile_id])
        announced = clock.local_day(vote.announced_at, zone) if vote.announced_at else None
        days = days_for_vote(terms_of(profile), announced, today, holidays)
        found.append(Wait(days, item.position, motion.title, profile.counting == BY_WEIGHT))
    return found
