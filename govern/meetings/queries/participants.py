"""Who is invited to the meetings of a body, and which members have nobody to invite."""

from collections.abc import Collection, Iterable, Sequence
from datetime import date, datetime
from typing import NamedTuple

from sqlalchemy import ColumnElement, and_, func, or_, select

from govern.database import Folded
from govern.extensions import db
from govern.finance.dues.queries.accounts import list_standing
from govern.finance.invoices.queries.payers import addresses_in, contacts_of
from govern.kernel.actor import Capacity, Role
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.rules.lifecycle import CAME, Participant, Presence
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.invited import find_unaccepted_seats, list_invited_to_act
from govern.people.accounts.queries.people import join_targets
from govern.people.accounts.queries.signed_in import capacity_of
from govern.people.accounts.queries.validity import in_office_on, stands_on
from govern.people.accounts.rules.appointments import Awaits, capacity_key
from govern.people.bodies.models import Body, Seat
from govern.people.bodies.queries import list_chair_seats, list_seat_lines
from govern.people.bodies.rules import BodyKind
from govern.people.members.models import Member
from govern.people.members.queries.register import list_roll, on_the_roll
from govern.people.members.rules.voting_rights import RollMember, why_no_vote
from govern.services.cluster.queries import today_here


def list_participants(body: Body, day: date, at: datetime | None = None) -> Sequence[Participant]:
    """Return whom a meeting of the body on ``day`` invites: chair and delegates, or the holders of its seats.

    ``at``: the start of a meeting that is over. Some of its people may have left since, so do not write to them.
    """
    if body.kind is BodyKind.ASSEMBLY:
        people = _delegates(day, at)
    else:
        people = _holders(body, day, at)
    unique: dict[tuple[int, str], Participant] = {}
    for person in people:
        unique.setdefault((person.user_id, person.organisation), person)
    return list(unique.values())


def _delegates(day: date, at: datetime | None) -> list[Participant]:
    """Return the chair of the assembly, followed by the delegates in the order of the roll."""
    chair_seats = list_chair_seats(day, at)
    people = select(Appointment, User, func.coalesce(Member.name, Seat.label)).join_from(Appointment, Appointment.user)
    takes_part = or_(Appointment.role == Role.DELEGATE, Appointment.seat_id.in_(chair_seats))
    rows = db.session.execute(join_targets(people).where(takes_part, in_office_on(day, at=at)).order_by(Appointment.id))
    chairs = []
    delegates_of: dict[int, list[Participant]] = {}
    for appointment, user, label in rows:
        if appointment.seat_id in chair_seats:
            chairs.append(_participant(user, label, capacity_of(appointment), seat_id=appointment.seat_id))
        # Until its delegate accepts, the member itself is written to: see ``list_without_delegate``.
        elif appointment.awaits is None or at is not None:
            delegate = _participant(user, label, capacity_of(appointment), member_id=appointment.member_id)
            delegates_of.setdefault(appointment.member_id, []).append(delegate)

    delegates = []
    for member in list_roll(day):
        delegates += delegates_of.get(member.id, [])
    # A chair who is also a delegate is invited once, as the delegate.
    delegate_ids = {delegate.user_id for delegate in delegates}
    return [chair for chair in chairs if chair.user_id not in delegate_ids] + delegates


def _holders(body: Body, day: date, at: datetime | None) -> list[Participant]:
    """Return the holders of the body's seats, in the order of the seats."""
    holders = []
    for line in list_seat_lines(body.id, day, at):
        # In its own minutes a body need not be named.
        label = line.label.removeprefix(f"{body.name}: ")
        role = capacity_key(Capacity.SEAT, line.seat.id)
        for user in line.people:
            holders.append(_participant(user, label, role, member_id=line.member_id, seat_id=line.seat.id))
    return holders


def _participant(
    user: User, organisation: str, role: str, *, member_id: int | None = None, seat_id: int | None = None
) -> Participant:
    """Return a user as somebody invited. ``role`` is the key of the capacity in which links open for them."""
    return Participant(
        user_id=user.id,
        name=user.name,
        email=user.email,
        locale=user.locale,
        organisation=organisation,
        member_id=member_id,
        role=role,
        seat_id=seat_id,
    )


def list_members_without_vote(meeting: Meeting) -> set[int]:
    """Return the members whose membership gives no vote at the meeting, or whose vote is suspended for dues.

    Dues count as they stand today: a bill that falls due before the meeting will usually be paid.
    """
    in_arrears = {member_id for member_id, standing in list_standing(today_here()).items() if not standing.good}
    return in_arrears | {member.id for member in list_roll(day_of_meeting(meeting)) if why_no_vote(member)}


class Audience(NamedTuple):
    """Participants by what an email may tell them: all, nothing that is closed, or nothing at all."""

    accepted: list[Participant]
    invited: list[tuple[Participant, Appointment]]
    uninvited: list[Participant]


def split_audience(people: Iterable[Participant]) -> Audience:
    """Tell apart those who have accepted, those who are invited, and those who are not yet."""
    unaccepted = find_unaccepted_seats(today_here())
    audience = Audience(accepted=[], invited=[], uninvited=[])
    for person in people:
        appointment = unaccepted.get((person.user_id, person.seat_id))
        if appointment is None:
            audience.accepted.append(person)
        elif appointment.awaits is Awaits.PERSON:
            audience.invited.append((person, appointment))
        else:
            audience.uninvited.append(person)
    return audience


class Addressee(NamedTuple):
    """A member that has no delegate who can sign in, with whatever addresses are known for it."""

    member_id: int
    name: str
    addresses: Sequence[str]


def list_without_delegate(body: Body, day: date, invited: Collection[int | None]) -> list[Addressee]:
    """Return the members of an assembly that are not among the ``invited``: they too must get the notice.

    It goes to whoever has been asked to be the delegate, and to the member's own address. If there is neither, it
    goes to the addresses for invoices.
    """
    if body.kind is not BodyKind.ASSEMBLY:
        return []
    roll = db.session.scalars(select(Member).where(on_the_roll(day)).order_by(Folded(Member.name)))
    members = [member for member in roll if member.id not in invited]
    if not members:
        return []

    future_delegates = (
        select(Appointment.member_id, User.email)
        .join(Appointment.user)
        .where(Appointment.role == Role.DELEGATE, _awaits_acceptance(day))
        .order_by(Appointment.id)
    )
    delegate_emails: dict[int | None, list[str]] = {}
    for member_id, email in db.session.execute(future_delegates):
        delegate_emails.setdefault(member_id, []).append(email)
    billing_contacts = contacts_of([member.id for member in members], day)

    addressees = []
    for member in members:
        addresses = [*delegate_emails.get(member.id, ()), *addresses_in(member.email)]
        if not addresses:
            addresses = [contact.email for contact in billing_contacts.get(member.id, ())]
        unique = dict.fromkeys(address.lower() for address in addresses)
        addressees.append(Addressee(member.id, member.name, list(unique)))
    return addressees


def list_invited_readers(body: Body, people: Sequence[Participant]) -> list[Appointment]:
    """Return the invitations whose acceptance would open the body's minutes. ``people`` are today's participants.

    As with the notice, an invited delegate counts only while the member has no other.
    """
    invitations = [invitation for _person, invitation in split_audience(people).invited]
    if body.kind is BodyKind.ASSEMBLY:
        invitations += _list_invited_delegates(_list_unreached(people))
    return invitations


def _list_unreached(people: Sequence[Participant]) -> list[RollMember]:
    reached = {person.member_id for person in people}
    return [member for member in list_roll(today_here()) if member.id not in reached]


def _list_invited_delegates(members: Sequence[RollMember]) -> list[Appointment]:
    if not members:
        return []
    is_delegate = and_(Appointment.role == Role.DELEGATE, Appointment.member_id.in_([each.id for each in members]))
    return [invitation for invitation, _user in list_invited_to_act(is_delegate, today_here())]


def list_left_out(meeting: Meeting, attendance: Sequence[Attendance], people: Sequence[Participant]) -> list[str]:
    """Name those who get no minutes: members with no delegate invited, and holders who are not invited or have left.

    ``people`` are today's participants.
    """
    if meeting.body_kind is BodyKind.ASSEMBLY:
        unreached = _list_unreached(people)
        invited_ids = {invitation.member_id for invitation in _list_invited_delegates(unreached)}
        return [member.name for member in unreached if member.id not in invited_ids]
    names = [_with_organisation(holder) for holder in split_audience(people).uninvited]
    sitting_ids = {holder.user_id for holder in people}
    # The page that sends the minutes also takes the attendance, so whoever is not ticked yet may have come.
    came = [line for line in attendance if line.seat_id and line.presence in {*CAME, Presence.INVITED}]
    former = [line for line in came if line.user_id not in sitting_ids]
    return names + [_with_organisation(line) for line in former]


def _with_organisation(person: Participant | Attendance) -> str:
    return f"{person.name}, {person.organisation}" if person.organisation else person.name


def _awaits_acceptance(day: date) -> ColumnElement[bool]:
    return and_(stands_on(day), Appointment.awaits == Awaits.PERSON)
