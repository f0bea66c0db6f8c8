"""The lines of an attendance list that stand for the holders of appointments."""

from collections.abc import Sequence

from govern.extensions import db
from govern.meetings.actions.attendance import strike_lines
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import list_lines
from govern.meetings.rules.lifecycle import CAME, Participant


def put_on_list(meeting: Meeting, person: Participant) -> None:
    """Add a line for somebody who is invited because of their appointment, and who leaves the list with it."""
    line = Attendance(meeting_id=meeting.id, name=person.name)
    give_line(line, person)
    db.session.add(line)


def give_line(line: Attendance, person: Participant) -> None:
    """Make a line that of this holder of an appointment."""
    line.user_id = person.user_id
    line.member_id = person.member_id
    line.seat_id = person.seat_id
    line.organisation = person.organisation
    line.by_post = True


def make_guest(line: Attendance) -> None:
    """Take the office and its vote from a line."""
    line.seat_id = None
    line.member_id = None
    line.organisation = ""
    line.by_post = False


def holder_key(person: Participant | Attendance) -> tuple[int | None, int | None, int | None]:
    """Return (account, seat, member), by which lines and participants are matched. A seat's member is left out."""
    member_id = None if person.seat_id else person.member_id
    return person.user_id, person.seat_id, member_id


def is_guest(line: Attendance) -> bool:
    return line.seat_id is None and line.member_id is None


def find_own_line(person: Participant, lines: Sequence[Attendance]) -> Attendance | None:
    """Return the line that stands for this person, who may be listed by name alone or under a second account."""
    namesakes = [line for line in lines if line.name == person.name]
    # This one comes first, because the list takes each name once for an organisation.
    same_place = [line for line in namesakes if line.organisation == person.organisation]
    same_account = [line for line in lines if line.user_id == person.user_id]
    return next(iter(same_place + same_account + namesakes), None)


def take_off(meeting: Meeting, lines: Sequence[Attendance]) -> None:
    """Strike these lines. Whoever has already arrived stays as a guest, without an account that emails would go to."""
    staying = {line.name for line in list_lines(meeting.id) if line not in lines}
    guests = {line.name: line for line in lines if line.presence in CAME and line.name not in staying}
    strike_lines([line for line in lines if line not in guests.values()])
    for line in guests.values():
        make_guest(line)
        line.user_id = None
    db.session.flush()
