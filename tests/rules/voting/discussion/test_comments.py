"""Until when comments count and can be changed, what they need, and what a vote waits for."""

from datetime import UTC, datetime, timedelta
from types import SimpleNamespace

import pytest

from govern.kernel.actor import Actor, Capacity
from govern.voting.bylaws.rules.terms import Terms
from govern.voting.discussion.rules.comments import (
    Disposition,
    Window,
    check_author,
    check_comment,
    check_disposition,
    check_ready,
    is_late,
    may_edit_comment,
    window_of,
)
from govern.voting.votes.rules.lifecycle import VoteState
from tests.rules.voting.refusals import refusal, says

SECOND = timedelta(seconds=1)
DELEGATE = Actor(1, "Ana", Capacity.MEMBER)
LIAISON = Actor(2, "Rui", Capacity.LIAISON)


def june(day, hour=23):
    """Return an hour in UTC; in summer the day in Lisbon ends at 23:00 UTC."""
    return datetime(2026, 6, day, hour, tzinfo=UTC)


@pytest.mark.parametrize(
    ("notice", "days", "options", "window"),
    [
        pytest.param(None, 10, {}, Window(None, None), id="no notice yet"),
        pytest.param(june(1, 10), 0, {"grace_days": 5}, Window(None, None), id="no consultation"),
        pytest.param(june(1, 10), 1, {}, Window(june(1), june(1)), id="the day of the notice is the first"),
        pytest.param(june(1, 22), 10, {}, Window(june(10), june(10)), id="notice before local midnight"),
        pytest.param(june(1, 23), 10, {}, Window(june(11), june(11)), id="notice at local midnight"),
        pytest.param(june(1, 10), 10, {"later": june(5)}, Window(june(10), june(10)), id="never shortened"),
        pytest.param(june(1, 10), 10, {"later": june(12, 9)}, Window(june(12, 9), june(12, 9)), id="extended"),
        pytest.param(june(1, 10), 10, {"grace_days": 5}, Window(june(10), june(15)), id="grace"),
        pytest.param(None, 0, {"later": june(12, 9), "grace_days": 1}, Window(june(12, 9), june(13)), id="whole days"),
    ],
)
def test_comments_count_until_the_end_of_the_last_local_day(notice, days, options, window):
    assert window_of(notice, Terms(consultation_days=days), "Europe/Lisbon", **options) == window


@pytest.mark.parametrize(
    ("actor", "now", "late"),
    [
        (DELEGATE, june(10) - SECOND, False),
        (DELEGATE, june(10), True),
        (LIAISON, june(15) - SECOND, False),
        (LIAISON, june(15), True),
    ],
)
def test_a_comment_is_late_from_the_end_on_which_is_later_for_liaisons(actor, now, late):
    assert is_late(actor, VoteState.PREPARED, Window(june(10), june(15)), now) is late


@pytest.mark.parametrize(("state", "late"), [(VoteState.PREPARED, False), (VoteState.OPEN, True)])
def test_without_an_end_comments_count_until_the_vote_opens(state, late):
    assert is_late(DELEGATE, state, Window(None, None), june(30)) is late


@pytest.mark.parametrize(
    ("actor", "age", "expected"),
    [
        (DELEGATE, timedelta(minutes=15) - SECOND, ""),
        (DELEGATE, timedelta(minutes=15), "You can only change a comment within 15 minutes of posting it."),
        (LIAISON, SECOND, "A comment can only be changed by its author"),
    ],
)
def test_the_author_changes_a_comment_for_a_quarter_of_an_hour(actor, age, expected):
    comment = SimpleNamespace(user_id=DELEGATE.user_id, written_at=june(1))
    assert may_edit_comment(actor, comment, june(1) + age) is (expected == "")
    assert says(refusal(check_author, actor, comment, june(1) + age), expected)


@pytest.mark.parametrize(
    ("state", "announced", "words", "expected"),
    [
        ("prepared", True, "Why?", ""),
        ("prepared", False, "Why?", "The discussion begins when notice"),
        ("open", False, "Why?", ""),
        ("closed", True, "Why?", "The discussion of this vote has ended."),
        ("declared", True, "Why?", "The discussion of this vote has ended."),
        ("withdrawn", False, "Why?", "The discussion of this vote has ended."),
        ("open", True, " \n", "Enter your comment."),
        pytest.param("open", True, "x" * 10_000, "", id="longest"),
        pytest.param("open", True, "x" * 10_001, "Shorten this to 10…000 characters or fewer.", id="too long"),
    ],
)
def test_a_comment_needs_words_and_a_running_discussion(state, announced, words, expected):
    assert says(refusal(check_comment, VoteState(state), words, announced=announced), expected)


@pytest.mark.parametrize(
    ("disposition", "without_reason"),
    [("accepted", ""), ("partly", "Give a reason."), ("rejected", "Give a reason."), ("noted", "Give a reason.")],
)
def test_every_answer_but_acceptance_needs_a_reason(disposition, without_reason):
    assert says(refusal(check_disposition, Disposition(disposition), " "), without_reason)
    check_disposition(Disposition(disposition), "See article 3.")


@pytest.mark.parametrize(
    ("open_until", "unanswered", "undecided", "expected"),
    [
        (None, [], 0, ""),
        (june(10, 9), [], 0, "The vote cannot be opened yet. Comments are open until…2026"),
        (None, ["Health"], 0, "The vote cannot be opened yet. Answer the comments from Health first"),
        (None, [], 1, "The vote cannot be opened yet. 1 amendment has not been decided"),
        (june(10, 9), ["Health", "Trade"], 3, "The vote cannot…Comments are open…Health…Trade…3 amendments have"),
    ],
)
def test_a_vote_waits_for_the_end_of_comments_answers_to_departments_and_all_amendments(
    open_until, unanswered, undecided, expected
):
    refused = refusal(check_ready, open_until=open_until, unanswered_departments=unanswered, undecided=undecided)
    assert says(refused, expected)
