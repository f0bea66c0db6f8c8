"""Say for one member of an assembly who came, who held its proxy, or that nobody did."""

from collections.abc import Collection, Iterator
from contextlib import contextmanager

from sqlalchemy import and_, select

from govern.database.deferred import before_commit
from govern.extensions import db
from govern.kernel.actor import VOTING_ROLES, Actor
from govern.kernel.errors import InputError
from govern.kernel.messages import gettext as _
from govern.kernel.texts import fold
from govern.meetings.actions.attendance import (
    lock_register,
    mark_attendee,
    mark_rest,
    record_attendance,
    refresh_open_pages,
    remove_attendee,
)
from govern.meetings.actions.corrections import add_own_correction
from govern.meetings.actions.decided import ask_to_confirm
from govern.meetings.actions.proxies import enter_proxy, withdraw_proxy
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import list_attendance, list_with_movements
from govern.meetings.queries.member_rows import MemberRow, get_member_row, list_member_rows, list_possible_holders
from govern.meetings.queries.roll_calls import is_afterwards
from govern.meetings.rules.lifecycle import CAME, PRESENCES, Mark, MinutesState, Presence
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.people import get_user
from govern.people.accounts.queries.validity import stands_on, ties_to_member
from govern.people.accounts.rules.names import same_name
from govern.services.cluster.queries import in_cluster_language, today_here


def mark_member(actor: Actor, meeting: Meeting, member_id: int, mark: Mark) -> None:
    """Record one press in the row of a member that has no line yet."""
    with _changing(actor, meeting, member_id) as row:
        # A colleague may have pressed first.
        line = row.lines[0] if row.lines else _put_on_list(meeting, row, row.delegate)
        mark_attendee(actor, line, mark)


def mark_everybody_else(actor: Actor, meeting: Meeting, presence: Presence) -> None:
    """Give this presence to every row without an entry. A member without a line is absent as it is."""
    lock_register(actor, meeting)
    if presence in CAME:
        for row in list_member_rows(meeting):
            if not row.lines and row.proxy is None:
                _put_on_list(meeting, row, row.delegate)
    mark_rest(actor, meeting, presence)


def record_person(actor: Actor, meeting: Meeting, member_id: int, person: Attendance | User | str) -> None:
    """Record that this person came for the member: somebody on the list, with an account, or known by name alone."""
    with _changing(actor, meeting, member_id) as row:
        line = person if isinstance(person, Attendance) else _put_on_list(meeting, row, person)
        if line in row.came:
            return
        mark_attendee(actor, line, Mark.HERE)
        _replace(actor, meeting, [other for other in row.lines if other is not line], Presence.ABSENT)
        # In the room a proxy only rests while the member is there, and counts again if it leaves.
        if row.proxy and is_afterwards(meeting):
            withdraw_proxy(actor, meeting, row.proxy)


def record_proxy(actor: Actor, meeting: Meeting, member_id: int, *, holder_line_id: int, paper: str) -> None:
    """Record that somebody who came for another member holds this one's proxy, which ``paper`` names."""
    with _changing(actor, meeting, member_id) as row:
        holder = next((line for line in list_possible_holders(meeting, member_id) if line.id == holder_line_id), None)
        if holder is None:
            raise InputError(
                _(
                    "Choose somebody who attended on behalf of another member. "
                    "You must mark that person as present first."
                )
            )
        given = row.proxy
        is_unchanged = given and given.accepted and given.is_held_by(holder) and given.document == paper
        if not is_unchanged:
            if given:
                withdraw_proxy(actor, meeting, given)
            enter_proxy(actor, meeting, member_id=member_id, holder=holder, paper=paper)
        _replace(actor, meeting, row.lines, Presence.EXCUSED)


def record_nobody(actor: Actor, meeting: Meeting, member_id: int) -> None:
    """Record that the member was neither present nor represented. An apology stays."""
    with _changing(actor, meeting, member_id) as row:
        if row.proxy:
            withdraw_proxy(actor, meeting, row.proxy)
        for line in row.lines:
            if _was_added_here(line):
                remove_attendee(actor, line)
            elif line.presence is not Presence.EXCUSED:
                mark_attendee(actor, line, Mark.ABSENT)


def give_lines_to_account(user_id: int) -> None:
    """Let somebody who came for a member by name alone be that person, once they represent it in Govern.

    They can then confirm decisions. In a small assembly, everybody else with an account may have been elected.
    """
    members = select(Appointment.member_id).where(
        Appointment.user_id == user_id, Appointment.role.in_(VOTING_ROLES), ties_to_member(), stands_on(today_here())
    )
    unapproved = select(Meeting.id).where(Meeting.approved_at.is_(None))
    statement = select(Attendance).where(
        Attendance.user_id.is_(None), Attendance.member_id.in_(members), Attendance.meeting_id.in_(unapproved)
    )
    for line in db.session.scalars(statement).all():
        if same_name(line.name, get_user(user_id).name):
            line.user_id = user_id
            before_commit(ask_to_confirm, line.meeting)


@contextmanager
def _changing(actor: Actor, meeting: Meeting, member_id: int) -> Iterator[MemberRow]:
    """Lock the list and yield the member's row. Circulated minutes list the change as a correction."""
    db.session.refresh(meeting, with_for_update=True)
    correction = None
    if meeting.minutes_state is MinutesState.CIRCULATED:
        # The list of circulated minutes opens only once it finds the correction in the database.
        correction = add_own_correction(actor, meeting, _("The secretariat has corrected the attendance list."))
    lock_register(actor, meeting)
    row = get_member_row(meeting, member_id)
    before = _in_words(row)
    yield row

    refresh_open_pages(meeting)
    if correction is not None:
        correction.text_before = before
        correction.text_after = _in_words(get_member_row(meeting, member_id))
        if correction.text_after == before:
            raise InputError(_("The attendance list already shows this."))
    if meeting.is_over:
        ask_to_confirm(meeting)


def _in_words(row: MemberRow) -> str:
    if row.came:
        return f"{row.name}: {'; '.join(line.name for line in row.came)}"
    if row.proxy and row.proxy.accepted:
        return in_cluster_language(_("%(name)s, represented by %(holder)s", name=row.name, holder=row.proxy.holder))
    return f"{row.name}: {in_cluster_language(PRESENCES[Presence.ABSENT])}"


def _put_on_list(meeting: Meeting, row: MemberRow, person: User | str | None) -> Attendance:
    """Return this person's line for the member, which is added if need be. Without a person it names the member."""
    if isinstance(person, str):
        # Whoever is known keeps their account, and with it their conflicts of interest.
        person = next((user for user in row.expected if fold(user.name) == fold(person)), person)
    if person is None:
        line = Attendance(meeting_id=meeting.id, name=row.name, organisation="", member_id=row.member_id)
    else:
        name = person if isinstance(person, str) else person.name
        line = _find_namesake(meeting, row, name) or Attendance(meeting_id=meeting.id, name=name, organisation=row.name)
        if line.member_id is None:
            line.organisation = row.name
            line.member_id = row.member_id
    if isinstance(person, User):
        line.user_id = person.id
    db.session.add(line)
    db.session.flush()
    return line


def _find_namesake(meeting: Meeting, row: MemberRow, name: str) -> Attendance | None:
    """Return the line of somebody who is listed for this member already, or was typed in as a guest."""
    is_guest = and_(Attendance.member_id.is_(None), Attendance.seat_id.is_(None))
    guests = list_attendance(meeting.id, is_guest)
    return next((line for line in (*row.lines, *guests) if fold(line.name) == fold(name)), None)


def _replace(actor: Actor, meeting: Meeting, lines: Collection[Attendance], presence: Presence) -> None:
    """Note that somebody else came in the place of these people. Whoever was seen in the room stays on the list."""
    afterwards = is_afterwards(meeting)
    marks = {}
    for line in list_with_movements(meeting.id, Attendance.id.in_([line.id for line in lines])):
        was_seen = line.presence in CAME and (line.movements or not afterwards)
        if was_seen:
            continue
        if _was_added_here(line):
            remove_attendee(actor, line)
        elif line.presence is not Presence.EXCUSED:
            marks[line.id] = presence
    record_attendance(actor, meeting, marks)


def _was_added_here(line: Attendance) -> bool:
    """Return whether the line is there only because the person was said to have come."""
    return line.presence in CAME and not line.by_post and line.answer is None and line.duty is None
