"""Minutes on their way: circulated, corrected, approved, signed."""

from datetime import date
from types import SimpleNamespace

import pytest

from govern.meetings.rules import approval, corrections
from govern.meetings.rules.corrections import ListChange
from govern.meetings.rules.lifecycle import Duty, Presence
from govern.meetings.rules.minutes import check_circulating, check_tasks, text_mark
from tests.rules.meetings.material import APPROVED, CALLED, CIRCULATED, DRAFT, END, HELD, SECOND, START, meeting
from tests.support.rule_tables import ALLOWED, expect

UNTIL = date(2026, 11, 30)
AFTER = date(2026, 12, 1)


@pytest.mark.parametrize(
    ("now", "changes", "unmarked", "refusal"),
    [
        (END, {}, [], ALLOWED),
        (START - SECOND, {}, [], "Minutes can be written once the meeting has started"),
        (END - SECOND, {}, [], "The meeting is still in progress"),
        (START, {"ended_at": START}, [], ALLOWED),
        (END, {"minutes_state": CIRCULATED}, [], "The minutes have been circulated"),
        (END, {}, ["Owen"], "Record the attendance first. There is no entry yet for: Owen"),
    ],
)
def test_minutes_go_out_complete(now, changes, unmarked, refusal):
    expect(refusal, check_circulating, meeting(**changes), now, unmarked)


@pytest.mark.parametrize(("state", "refusal"), [(HELD, ALLOWED), (CALLED, "Tasks can be assigned once")])
def test_tasks_are_assigned_from_the_start_of_the_meeting(state, refusal):
    expect(refusal, check_tasks, state, DRAFT)


@pytest.mark.parametrize(
    ("minutes", "text", "refusal"),
    [
        (CIRCULATED, "Wrong.", ALLOWED),
        (CIRCULATED, " ", "Say what should be corrected"),
        (DRAFT, "Wrong.", "The minutes have not been circulated"),
        (APPROVED, "Wrong.", "The minutes have been approved"),
    ],
)
def test_a_correction_is_asked_for_until_the_approval(minutes, text, refusal):
    expect(refusal, corrections.check_asking, minutes, text)


@pytest.mark.parametrize(
    ("minutes", "changes", "refusal"),
    [
        (CIRCULATED, {}, ALLOWED),
        (APPROVED, {}, "Correction requests can be answered only"),
        (CIRCULATED, {"answered": True}, "This correction request has already"),
        (CIRCULATED, {"lacks_text": True}, "Enter the corrected text"),
        (CIRCULATED, {"accepted": False}, "Say why you are refusing"),
        (CIRCULATED, {"accepted": False, "answer": "It was said.", "lacks_text": True}, ALLOWED),
    ],
)
def test_a_correction_is_answered_with_a_text_or_a_reason(minutes, changes, refusal):
    answer = {"answered": False, "accepted": True, "answer": " ", "lacks_text": False}
    expect(refusal, corrections.check_answering, minutes, **answer | changes)


@pytest.mark.parametrize(
    ("mark", "refusal"),
    [(None, ALLOWED), ("ba7816bf8f01cfea", ALLOWED), (text_mark("abd"), "This item has changed"), ("", "This item")],
)
def test_a_correction_replaces_only_the_text_it_was_written_on(mark, refusal):
    expect(refusal, corrections.check_unchanged, mark, "abc")


@pytest.mark.parametrize(
    ("new_text", "answer", "refusal"),
    [
        ("We met twice.", "", ALLOWED),
        ("We  met.\n", " ", "The text of the item has not changed…such as a task"),
        ("We met.", "The task is corrected.", ALLOWED),
    ],
)
def test_an_accepted_correction_changes_something(new_text, answer, refusal):
    expect(refusal, corrections.check_corrected, "We met.", new_text, answer)


@pytest.mark.parametrize(
    ("change", "refusal"),
    [
        (None, "Choose the person"),
        (ListChange(4), "Choose the person"),
        (ListChange(4, off=True), ALLOWED),
        (ListChange(None, name="Ana"), ALLOWED),
        (ListChange(None, organisation="Lake"), "Enter the name"),
    ],
)
def test_a_correction_of_the_list_says_what_changes(change, refusal):
    expect(refusal, corrections.check_list_change, change)


@pytest.mark.parametrize(
    ("minutes", "changes", "refusal"),
    [
        (CIRCULATED, {}, ALLOWED),
        (CIRCULATED, {"today": UNTIL}, "Without a meeting, the minutes can be approved only after …30"),
        (CIRCULATED, {"today": None}, ALLOWED),
        (APPROVED, {}, "The minutes have been approved"),
        (DRAFT, {}, "Circulate the minutes"),
        (CIRCULATED, {"until": None}, "Circulate the minutes"),
        (CIRCULATED, {"unanswered": 2}, "Answer the correction requests first (2 still unanswered)."),
        (CIRCULATED, {"undeclared": [4]}, "Declare the results first…: 4."),
    ],
)
def test_silence_approves_after_the_last_day_and_a_meeting_at_any_time(minutes, changes, refusal):
    facts = {"until": UNTIL, "today": AFTER, "unanswered": 0, "undeclared": []}
    expect(refusal, approval.check_approving, minutes, **facts | changes)


@pytest.mark.parametrize(
    ("later", "refusal"),
    [
        (meeting(starts_at=END), ALLOWED),
        (meeting(), "Choose a later meeting"),
        (meeting(starts_at=END, body_id=9), "Choose a later meeting"),
        (meeting(starts_at=END + SECOND), "That meeting has not begun"),
    ],
)
def test_a_later_meeting_of_the_body_approves_once_it_has_begun(later, refusal):
    expect(refusal, approval.check_deciding, meeting(), later, END)


@pytest.mark.parametrize(
    ("minutes", "signed_at", "refusal"),
    [
        (APPROVED, None, ALLOWED),
        (CIRCULATED, None, "Minutes can be signed once"),
        (APPROVED, END, "The minutes have already been signed"),
    ],
)
def test_approved_minutes_are_signed_once(minutes, signed_at, refusal):
    expect(refusal, approval.check_signing, minutes, signed_at)


@pytest.mark.parametrize(
    ("minutes", "text", "refusal"),
    [
        (APPROVED, "More.", ALLOWED),
        (CIRCULATED, "More.", "The minutes have not been approved yet"),
        (APPROVED, " ", "Enter the text to be added"),
    ],
)
def test_only_approved_minutes_get_an_addendum(minutes, text, refusal):
    expect(refusal, approval.check_addendum, minutes, text)


GUEST = SimpleNamespace(duty=None, seat_id=None, presence=Presence.PRESENT)
AWAY = SimpleNamespace(duty=None, seat_id=1, presence=Presence.EXCUSED)
SEATED = SimpleNamespace(duty=None, seat_id=2, presence=Presence.ONLINE)
NOTED = SimpleNamespace(duty=Duty.CHAIR, seat_id=None, presence=Presence.PRESENT)


@pytest.mark.parametrize(
    ("lines", "chair"), [([SEATED, NOTED], NOTED), ([GUEST, AWAY, SEATED], SEATED), ([GUEST, AWAY], None)]
)
def test_the_chair_is_whoever_is_noted_or_else_the_first_seat_that_came(lines, chair):
    assert approval.find_chair(iter(lines)) is chair
