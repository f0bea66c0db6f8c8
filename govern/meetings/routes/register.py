"""What the attendance list shows, wherever it stands."""

from datetime import datetime, timedelta
from typing import Any

from flask import redirect, url_for
from werkzeug.wrappers import Response

from govern.kernel import clock
from govern.meetings.forms.attendance import SecondCallForm
from govern.meetings.forms.times import clock_time
from govern.meetings.models import Attendance, Meeting
from govern.meetings.queries.attendance import get_with_movements, list_alternates, list_with_movements, vote_now
from govern.meetings.queries.bylaws import days_to_reconvene, is_bound_by_notice, second_call_after
from govern.meetings.queries.decided import has_confirmed_decision
from govern.meetings.queries.meetings import day_of_meeting
from govern.meetings.queries.member_rows import make_member_rows
from govern.meetings.queries.minutes import has_attendance_correction
from govern.meetings.queries.presence import Headcount, count_for_mark, count_register
from govern.meetings.queries.roll_calls import is_afterwards
from govern.meetings.routes import labels
from govern.meetings.routes.proxies import allows_proxies
from govern.meetings.rules.lifecycle import Duty, MinutesState, is_running
from govern.people.bodies.rules import BodyKind
from govern.web.pages import page


def stands_alone(meeting: Meeting) -> bool:
    """Return whether the list has a page of its own, because the minutes are not typed beside it."""
    return meeting.has_document and meeting.is_over and meeting.approved_at is None


def back_to_register(meeting: Meeting) -> Response:
    if stands_alone(meeting):
        return redirect(url_for(".attendance", meeting_id=meeting.id), code=303)
    return redirect(url_for(".edit_minutes", meeting_id=meeting.id, _anchor="register"), code=303)


def show_register(meeting: Meeting, refused: SecondCallForm | None = None, *, swaps_opening: bool = False) -> Response:
    """Render the list. ``swaps_opening`` also renews the time of the opening, which stands beside typed minutes."""
    shown: dict[str, Any] = describe_register(meeting) | {"swaps_opening": swaps_opening}
    if refused is not None:
        shown["second_call_form"] = refused
    return page("meetings/attendance.html", fragment="list", form=refused, meeting=meeting, labels=labels, **shown)


def show_row(meeting: Meeting, line: Attendance) -> Response:
    """Render one line of the register, together with the quorum and the proxies, which its change may affect."""
    person = get_with_movements(line)
    count = count_register(meeting)
    shown: dict[str, Any] = _describe_quorum(meeting, count) | {"person": person, "pressed": True}
    if meeting.body_kind is BodyKind.ASSEMBLY and person.member_id is not None:
        names = {member.member_id: member.label for member in count.roll if member.member_id == person.member_id}
        [shown["row"]] = make_member_rows(meeting, names, [person], count.proxies)
    response = page("meetings/register_row.html", fragment="pressed", meeting=meeting, labels=labels, **shown)
    response.headers["HX-Retarget"] = f"#attendee-{line.id}"
    return response


def mark_of_register(meeting: Meeting) -> str:
    """Return a mark that changes whenever anything does that the register shows."""
    return str(_describe_quorum(meeting, count_for_mark(meeting))["mark"])


def _describe_quorum(meeting: Meeting, count: Headcount) -> dict[str, Any]:
    """Return what the register shows around its list."""
    wait = second_call_after(meeting)
    now = clock.now()
    second_call = None
    # A second call, with its lower quorum, is offered this many minutes after the start, until it is opened.
    if wait and meeting.second_call_at is None and is_running(meeting, now):
        second_call = meeting.starts_at + timedelta(minutes=wait)
    is_due = second_call is not None and second_call <= now
    return {
        "count": count,
        "vote_now": vote_now,
        "second_call_after": wait,
        "second_call": second_call,
        "second_call_due": is_due,
        "fixed": is_list_fixed(meeting),
        # The count and the second call can change without any press, so the change counter alone is not enough.
        "mark": f"{meeting.changes}-{count.mark}{is_due:d}",
    }


def is_list_fixed(meeting: Meeting) -> bool:
    """Return whether the minutes have locked the register. An accepted correction opens it until they are approved."""
    if meeting.minutes_state is MinutesState.CIRCULATED:
        return not has_attendance_correction(meeting.id)
    return meeting.minutes_state is MinutesState.APPROVED


def describe_register(meeting: Meeting) -> dict[str, Any]:
    """Return what the register's template needs: the members' rows or the voters, the guests, and the quorum."""
    # The order never depends on presence. If a press moved a line, a second press would hit somebody else.
    lines = list_with_movements(meeting.id)
    count = count_register(meeting, lines)
    is_assembly = meeting.body_kind is BodyKind.ASSEMBLY
    rows = []
    new_holders = []
    if is_assembly:
        names = {member.member_id: member.label for member in count.roll if member.member_id}
        rows = make_member_rows(meeting, names, lines, count.proxies)
    elif {line.seat_id for line in count.roll} - {person.voting_seat_id for person in lines}:
        # Nobody on the list votes for some seat, so it may have a new holder.
        new_holders = list_alternates(meeting)
    seats_without_vote = {person.seat_id for person in lines if person.seat_id}
    seats_without_vote -= {line.seat_id for line in count.roll if line.entitled}

    shown = _describe_quorum(meeting, count)
    if meeting.approved_at is None and is_afterwards(meeting):
        wait = shown["second_call_after"]
        lacks_quorum = not all(quorum.holds for quorum in count.quorums)
        if wait or meeting.reconvened or (lacks_quorum and days_to_reconvene(meeting) is not None):
            shown["second_call_form"] = _make_second_call_form(meeting, wait)
        elif is_assembly and is_bound_by_notice(meeting):
            shown["lacks_second_call"] = lacks_quorum
        elif is_assembly and (lacks_quorum or not count.most_proxies) and not has_confirmed_decision(meeting.id):
            shown["statutes_since"] = day_of_meeting(meeting)
    return shown | {
        "new_holders": new_holders,
        "rows": rows,
        "has_substitutes": not is_assembly and bool(seats_without_vote),
        "people": [person for person in lines if vote_now(meeting, person) is not None],
        "guests": [person for person in lines if vote_now(meeting, person) is None],
        "minuted": any(person.duty is Duty.MINUTES for person in lines),
        "takes_proxies": allows_proxies(meeting, count.most_proxies),
    }


def propose_calls(meeting: Meeting, wait: int) -> tuple[datetime, datetime]:
    """Return the times of the first and the second call that the tick takes, unless others are typed."""
    if meeting.second_call_at is not None:
        return meeting.starts_at, meeting.second_call_at
    pause = timedelta(minutes=wait)
    if meeting.recorded:
        # The start that was typed in is when it opened, so the first call was before that.
        return min(meeting.starts_at, meeting.opening_time - pause), meeting.opening_time
    return meeting.starts_at, max(meeting.opening_time, meeting.starts_at + pause)


def _make_second_call_form(meeting: Meeting, wait: int) -> SecondCallForm:
    first, second = propose_calls(meeting, wait)
    return SecondCallForm(
        formdata=None,
        second_call=meeting.second_call_at is not None or meeting.reconvened,
        first_call=clock_time(first),
        opened=clock_time(second),
    )
