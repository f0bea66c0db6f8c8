"""Who is invited to a meeting, who is in the room, and whose votes they carry."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date

from sqlalchemy import ColumnElement, Select, and_, case, func, select, true

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.actor import Actor, Capacity, Role
from govern.meetings import signals
from govern.meetings.models import AgendaItem, Attendance, Meeting, Movement
from govern.meetings.queries.meetings import list_attendance
from govern.meetings.rules.lifecycle import CAME, Answer, Participant
from govern.people.accounts.models import User
from govern.people.accounts.queries.people import people_statement
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.terms import list_voting_posts
from govern.people.accounts.rules import capacity_key
from govern.people.bodies.models import Body
from govern.people.bodies.queries import list_chair_seats, list_seat_lines
from govern.people.bodies.rules import BodyKind
from govern.people.members.queries.register import list_roll
from govern.services.cluster.queries import get_cluster, today_here
from govern.voting.bylaws.models import RuleProfile
from govern.voting.bylaws.queries import find_profile_for, list_motion_rules, terms_of
from govern.voting.votes.queries.votes import list_votes_of_body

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
            _short(line.label, body.name),
            line.member_id,
            capacity_key(Capacity.SEAT, line.seat.id),
            line.seat.id,
        )
        for line in list_seat_lines(body.id, day)
        for user in line.people
    ]


def _short(label: str, body_name: str) -> str:
    """``Board: independent chair`` -> ``independent chair``: in its own minutes a body need not be named."""
    return label.removeprefix(f"{body_name}: ")


# --- Who is in the room at this instant: the one register that quorum, votes and minutes count from.

ORDINARY = "ordinary"


def _stays() -> ColumnElement[bool]:
    """Whoever came is in the room unless it went out since."""
    last = select(Movement.here).where(Movement.attendance_id == Attendance.id).order_by(Movement.id.desc()).limit(1)
    return and_(Attendance.presence.in_(CAME), func.coalesce(last.scalar_subquery(), true()))


def vote_of(kind: BodyKind, line: Attendance) -> int | None:
    """Whose vote a person stands for: key of the member in the assembly, of the seat elsewhere; None for a guest."""
    return line.member_id if kind is BodyKind.ASSEMBLY else line.seat_id


def list_here(meeting_id: int) -> Sequence[Attendance]:
    """Everybody who is in the room or online now: who came and has not left since."""
    statement = select(Attendance).where(Attendance.meeting_id == meeting_id, _stays())
    return db.session.scalars(statement.order_by(Attendance.id)).all()


def is_here(line: Attendance) -> bool:
    """Whether this person is in the room or online now."""
    return db.session.scalar(select(Attendance.id).where(Attendance.id == line.id, _stays())) is not None


def find_ordinary_rule(meeting: Meeting) -> RuleProfile | None:
    """By which the body takes ordinary decisions on the day of the meeting."""
    day = clock.local_day(meeting.starts_at, get_cluster().zone)
    return find_profile_for(ORDINARY, day, body_id=meeting.body_id)


def votes_here(meeting: Meeting) -> frozenset[int]:
    """Whose votes are represented in the room now: keys of members in the assembly, of seats elsewhere.

    Who carries a proxy for the meeting brings that member's vote along, where ordinary decisions allow it.
    """
    here = list_here(meeting.id)
    people = [line.user_id for line in here if line.user_id is not None]
    own = frozenset(key for line in here if (key := vote_of(meeting.body_kind, line)) is not None)
    rule = find_ordinary_rule(meeting)
    most = terms_of(rule).proxies if rule else 0
    return own.union(*signals.carried_votes.send(meeting.id, people, most)) if most else own


# --- Who is on the list of a called meeting, and who of an organisation can come instead.


def list_invited(meeting_id: int) -> list[Participant]:
    """Everybody on the list who has an account, as mails need them."""
    statement = select(Attendance, User).join(User, User.id == Attendance.user_id)
    rows = db.session.execute(statement.where(Attendance.meeting_id == meeting_id).order_by(Attendance.id))
    return [participant_of(line, user) for line, user in rows]


def participant_of(line: Attendance, user: User) -> Participant:
    """Somebody on the list, with where mails go."""
    seat = line.seat_id is not None
    role = capacity_key(Capacity.SEAT if seat else Capacity.MEMBER, line.seat_id or line.member_id)
    where = (user.email, user.locale, line.organisation)
    return Participant(user.id, line.name, *where, line.member_id, role, line.seat_id)


def list_lines(meeting_id: int) -> Sequence[Attendance]:
    """The whole list as it is stored."""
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
    day, listed = clock.local_day(meeting.starts_at, get_cluster().zone), {line.user_id for line in lines}
    instead = list_stand_ins(lines, day)
    found = {
        user.id: replace(participant_of(line, user), name=user.name)
        for line in lines
        for user in instead[line.id].values()
        if user.id not in listed
    }
    return sorted(found.values(), key=lambda one: (one.organisation, one.name))


def list_coming_meetings() -> Sequence[Meeting]:
    """Called meetings that have not begun, the next first."""
    statement = select(Meeting).where(
        Meeting.called_at.is_not(None), Meeting.cancelled_at.is_(None), Meeting.starts_at > clock.now()
    )
    return db.session.scalars(statement.order_by(Meeting.starts_at, Meeting.id)).all()


def votes_expected(meeting: Meeting) -> frozenset[int]:
    """Whose votes will be there if everybody keeps their word: keys of seats, in the assembly of members."""
    members = select(Body.id).where(Body.id == meeting.body_id, Body.kind == BodyKind.ASSEMBLY)
    key = case((members.exists(), Attendance.member_id), else_=Attendance.seat_id)
    statement = select(key).where(
        Attendance.meeting_id == meeting.id, Attendance.answer.in_((Answer.YES, Answer.ONLINE))
    )
    return frozenset(key for key in db.session.scalars(statement) if key is not None)


def list_own_meetings(user_id: int) -> Sequence[Meeting]:
    """Meetings that are not over and to which this person is invited, the next first; also those cancelled."""
    invited = select(Attendance.meeting_id).where(Attendance.user_id == user_id)
    coming = Meeting.id.in_(invited), Meeting.called_at.is_not(None), Meeting.ends_at > clock.now()
    return db.session.scalars(select(Meeting).where(*coming).order_by(Meeting.starts_at, Meeting.id)).all()


# --- Votes on agenda items while people meet: by which rules, and whose votes are in the room.


def _embedded(item_id: int | None) -> Select[int | None]:
    """Keys of the votes that stand in another item, unless its meeting was cancelled or did not reach it."""
    statement = select(AgendaItem.vote_id).join(Meeting, Meeting.id == AgendaItem.meeting_id)
    dealt_with = (Meeting.cancelled_at.is_(None), AgendaItem.outcome.is_(None))
    statement = statement.where(AgendaItem.vote_id.is_not(None), *dealt_with)
    return statement if item_id is None else statement.where(AgendaItem.id != item_id)


def list_free_votes(body_id: int, item_id: int | None = None) -> list[tuple[int, str]]:
    """(key, title) of the votes that an item may embed; ``item_id``: that item, whose own vote stays among them."""
    return [(key, title) for key, title in list_votes_of_body(body_id, _embedded(item_id))]


def is_embedded(vote_id: int, item_id: int | None = None) -> bool:
    """Whether the vote stands in another item."""
    return db.session.scalar(_embedded(item_id).where(AgendaItem.vote_id == vote_id).limit(1)) is not None


def people_here(meeting: Meeting) -> Mapping[int, int | None]:
    """Whose votes are represented in the room: keys of members (assembly) or seats, each with a person's key.

    The register of presence says it; who carries whose proxy is up to the rule of each vote.
    """
    return _people(meeting, list_here(meeting.id))


def who_came(meeting: Meeting) -> Mapping[int, int | None]:
    """The same of everybody who came, also of those who have left since."""
    return _people(meeting, [line for line in list_attendance(meeting.id) if line.presence in CAME])


def _people(meeting: Meeting, lines: Sequence[Attendance]) -> Mapping[int, int | None]:
    found: dict[int, int | None] = {}
    for line in lines:
        if (key := vote_of(meeting.body_kind, line)) is not None:
            found[key] = found.get(key) or line.user_id
    return found


def rules_of(body_id: int) -> Sequence[RuleProfile]:
    """The rules by which the body can decide today, the one for ordinary decisions first."""
    today = today_here()
    usual = find_profile_for(ORDINARY, today, body_id=body_id)
    first = usual.id if usual else None
    return sorted(list_motion_rules(body_id, today), key=lambda each: (each.id != first, each.name))
