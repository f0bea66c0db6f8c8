"""What a meeting needs before it is called, moved or cancelled."""

from datetime import date, timedelta

import pytest

from govern.meetings.rules import planning
from govern.meetings.rules.lifecycle import Presence
from govern.meetings.rules.next_meeting import next_day, next_title
from govern.meetings.rules.place import without_access
from tests.rules.meetings.material import CALLED, CANCELLED, CIRCULATED, DRAFT, HELD, HOUR, PREPARED, SECOND, START
from tests.support.rule_tables import ALLOWED, expect


@pytest.mark.parametrize(
    ("length", "refusal"),
    [
        (0 * SECOND, "The meeting must end after"),
        (SECOND, ALLOWED),
        (24 * HOUR, ALLOWED),
        (24 * HOUR + SECOND, "A meeting cannot last more than one day"),
    ],
)
def test_a_meeting_lasts_a_day_at_most(length, refusal):
    expect(refusal, planning.check_period, START, START + length)


@pytest.mark.parametrize(
    ("state", "changes", "refusal"),
    [
        (PREPARED, {}, ALLOWED),
        (CALLED, {}, "The agenda cannot be changed once"),
        (
            PREPARED,
            {"given": 13, "short_notice": " "},
            "The statutes require 14 days' notice, but this date allows only 13. … explain why the notice",
        ),
        (PREPARED, {"given": 0, "short_notice": "Flood"}, ALLOWED),
        (PREPARED, {"given": -1, "short_notice": "Flood"}, "This meeting's start time has passed"),
        (PREPARED, {"items": 0}, "The agenda is empty"),
        (PREPARED, {"participants": 0}, "Nobody can be invited"),
    ],
)
def test_a_call_needs_its_notice_or_a_reason(state, changes, refusal):
    call = {"given": 14, "asked": 14, "items": 1, "participants": 1, "short_notice": ""}
    expect(refusal, planning.check_call, state, **call | changes)


@pytest.mark.parametrize(
    ("state", "given", "same_day", "reason", "refusal"),
    [
        (CALLED, 14, False, "", ALLOWED),
        (CALLED, 13, False, "", "The statutes require 14 days' notice, but this date allows only 13."),
        (CALLED, 13, False, "Flood", ALLOWED),
        (CALLED, 0, True, "", ALLOWED),
        (CALLED, -1, False, "Flood", "This date has passed"),
        (HELD, 14, False, "", "This meeting can no longer be moved"),
    ],
)
def test_another_day_needs_the_notice_of_a_call(state, given, same_day, reason, refusal):
    expect(refusal, planning.check_moving, state, given=given, asked=14, same_day=same_day, short_notice=reason)


@pytest.mark.parametrize(
    ("state", "took_place", "reason", "refusal"),
    [
        (PREPARED, False, "Flood", ALLOWED),
        (CALLED, True, "Flood", ALLOWED),
        (HELD, False, "Flood", ALLOWED),
        (HELD, True, "Flood", "This meeting can no longer be cancelled"),
        (CANCELLED, False, "Flood", "This meeting can no longer"),
        (CALLED, False, " ", "Say why the meeting is being cancelled"),
    ],
)
def test_only_a_meeting_that_did_not_take_place_is_cancelled(state, took_place, reason, refusal):
    expect(refusal, planning.check_cancelling, state, reason, took_place=took_place)


@pytest.mark.parametrize(
    ("minutes", "presence", "text", "took_place"),
    [
        (DRAFT, Presence.EXCUSED, "", False),
        (DRAFT, Presence.ONLINE, "", True),
        (DRAFT, Presence.INVITED, "Said.", True),
        (CIRCULATED, Presence.ABSENT, "", True),
    ],
)
def test_any_trace_shows_that_a_meeting_took_place(minutes, presence, text, took_place):
    assert planning.took_place(minutes, [presence], [text]) is took_place


@pytest.mark.parametrize(
    ("state", "minutes", "agreed_by", "refusal"),
    [
        (HELD, DRAFT, "All", ALLOWED),
        (HELD, DRAFT, " ", "Say who agreed"),
        (CALLED, DRAFT, "All", "Minutes can be written once"),
        (HELD, CIRCULATED, "All", "The minutes have been circulated"),
    ],
)
def test_a_late_item_needs_the_consent_of_the_meeting(state, minutes, agreed_by, refusal):
    expect(refusal, planning.check_late_item, state, minutes, agreed_by)


@pytest.mark.parametrize(
    ("state", "refusal"), [(CALLED, ALLOWED), (HELD, "You can only reply before"), (CANCELLED, "You can only reply")]
)
def test_an_invitation_is_answered_until_the_meeting_begins(state, refusal):
    expect(refusal, planning.check_answerable, state)


@pytest.mark.parametrize(
    ("members", "percent", "needed"), [(0, 20, 1), (5, 20, 1), (6, 20, 2), (200, 50, 100), (101, 1, 2)]
)
def test_the_share_that_can_demand_an_assembly_is_rounded_up(members, percent, needed):
    assert planning.members_needed(members, percent) == needed


@pytest.mark.parametrize(
    ("days", "earliest", "proposed"),
    [([20], 1, 48), ([20, 6], 34, 34), ([20, 6], 35, 41), ([20, 19], 1, 27), ([20, 9], 1, 34)],
)
def test_the_next_meeting_keeps_the_rhythm(days, earliest, proposed):
    def day(number):
        return date(2026, 1, 1) + timedelta(days=number)

    assert next_day([day(number) for number in days], day(earliest)) == day(proposed)


def test_the_next_title_names_the_new_month_and_year():
    assert (
        next_title("Board, Feb 2026", date(2026, 2, 1), date(2027, 3, 1), ["Jan", "Feb", "Mar", "Apr"])
        == "Board, Mar 2027"
    )


@pytest.mark.parametrize(
    ("typed", "minuted"),
    [
        ("Room 12, postal code 1000,", "Room 12, postal code 1000,"),
        ("Room 12 (password: abc)", "Room 12"),
        ("Hall X, PIN 12", "Hall X"),
        ("Hall or https://meet.example/j/1?pwd=x", "Hall or meet.example"),
        ("meet.example/abc, 4711, second floor", "meet.example second floor"),
        ("https://a.example/x, https://b.example/y", "a.example"),
    ],
)
def test_the_way_into_a_call_stays_out_of_the_minutes(typed, minuted):
    assert without_access(typed) == minuted
