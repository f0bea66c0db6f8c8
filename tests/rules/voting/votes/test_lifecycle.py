"""The states of a vote, its reminders, its receipts, and who may replace a ballot."""

from datetime import UTC, date, datetime, timedelta
from hashlib import sha256
from types import SimpleNamespace

import pytest

from govern.kernel.actor import Actor, Capacity, Role
from govern.voting.votes.rules import casting, lifecycle, receipts, reminders
from govern.voting.votes.rules.casting import FIRST, PROXY
from govern.voting.votes.rules.lifecycle import TICK, Choice, VoteState
from tests.rules.voting.refusals import refusal, says

OPENS = datetime(2026, 3, 1, 12, tzinfo=UTC)
CLOSES = datetime(2026, 3, 10, 23, tzinfo=UTC)  # 24:00 in Berlin
RUNS = {"opens_at": OPENS, "closes_at": CLOSES}
ACTS = (
    "opens_at",
    "closes_at",
    "withdrawn_at",
    "declared_at",
    "expires_at",
    "announced_at",
    "tallied_at",
    "annulled_at",
)


@pytest.mark.parametrize(
    ("acts", "now", "state", "stage"),
    [
        ({}, OPENS, "prepared", "prepared"),
        ({"closes_at": CLOSES}, OPENS, "prepared", "prepared"),
        ({"announced_at": OPENS}, OPENS, "prepared", "discussion"),
        ({"expires_at": CLOSES}, CLOSES - TICK, "prepared", "prepared"),
        ({"expires_at": CLOSES}, CLOSES, "withdrawn", "expired"),
        (RUNS | {"announced_at": OPENS}, CLOSES - TICK, "open", "open"),
        (RUNS, CLOSES, "closed", "closed"),
        (RUNS | {"tallied_at": CLOSES}, CLOSES, "closed", "tallied"),
        (RUNS | {"withdrawn_at": OPENS}, CLOSES, "withdrawn", "withdrawn"),
        (RUNS | {"declared_at": CLOSES}, CLOSES + timedelta(days=2) - TICK, "declared", "declared"),
        (RUNS | {"declared_at": CLOSES}, CLOSES + timedelta(days=2), "declared", "final"),
        (RUNS | {"declared_at": CLOSES, "annulled_at": CLOSES}, CLOSES, "declared", "annulled"),
    ],
)
def test_state_and_stage_follow_from_the_acts_and_the_clock(acts, now, state, stage):
    vote = SimpleNamespace(**dict.fromkeys(ACTS) | acts)
    assert lifecycle.state_of(vote, now) == state
    assert lifecycle.stage_of(vote, now, contest_days=2) == stage


def test_a_closing_at_midnight_belongs_to_the_day_that_ends():
    assert lifecycle.last_day(CLOSES, "Europe/Berlin") == date(2026, 3, 10)
    assert lifecycle.last_day(CLOSES + TICK, "Europe/Berlin") == date(2026, 3, 11)


@pytest.mark.parametrize(
    ("state", "cast", "declare", "withdraw", "result"),
    [
        ("prepared", "This vote has not opened", "This vote has not opened", "", "The result is hidden"),
        ("open", "", "This vote is still open", "", "The result is hidden"),
        ("closed", "This vote has closed", "", "This vote can no longer", ""),
        ("declared", "This vote has closed", "", "This vote can no longer", ""),
        (
            "withdrawn",
            "This vote has been withdrawn",
            "This vote was withdrawn",
            "This vote can no",
            "The result is hidden",
        ),
    ],
)
def test_what_each_state_allows(state, cast, declare, withdraw, result):
    state = VoteState(state)
    assert says(refusal(lifecycle.check_open, state), cast)
    assert says(refusal(lifecycle.check_declaring, state), declare)
    assert says(refusal(lifecycle.check_withdrawing, state), withdraw)
    assert says(refusal(lifecycle.check_closed, state), result)
    assert not refusal(lifecycle.check_withdrawing, state, sealed=True)


@pytest.mark.parametrize(
    ("state", "closes_at", "expected"),
    [
        ("prepared", OPENS + TICK, ""),
        ("prepared", OPENS, "The closing time is in the past"),
        ("open", CLOSES, "This vote has already been opened"),
    ],
)
def test_opening(state, closes_at, expected):
    assert says(refusal(lifecycle.check_opening, VoteState(state), OPENS, closes_at), expected)


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({}, ""),
        ({"on_roll": False}, "You cannot vote here"),
        ({"entitled": False}, "Dues are late."),
        ({"recused": True}, "You cannot vote because of a conflict…(supplier)…the secretariat."),
    ],
)
def test_who_has_a_vote(change, expected):
    line = {"on_roll": True, "entitled": True, "reason": "Dues are late.", "recused": False, "ground": "supplier"}
    assert says(refusal(lifecycle.check_elector, **line | change), expected)


def test_numbers_and_receipts():
    assert lifecycle.decision_number(2026, 14) == "2026-014"
    assert receipts.commitment(3, "M1", Choice.NO, "salt") == sha256(b"salt|3|M1|no").hexdigest()
    assert receipts.receipt("0123456789abcdef0123") == "0123-4567-89AB-CDEF"


NINE_ON_THE_7TH = datetime(2026, 3, 7, 8, tzinfo=UTC)
NINE_ON_THE_9TH = datetime(2026, 3, 9, 8, tzinfo=UTC)


@pytest.mark.parametrize(
    ("opens_at", "now", "stage"),
    [
        (OPENS, OPENS - TICK, None),
        (OPENS, OPENS, "opened"),
        (OPENS, OPENS + timedelta(days=1), "opened"),
        (OPENS, NINE_ON_THE_7TH - TICK, "opened"),
        (OPENS, NINE_ON_THE_7TH, "three_days"),
        (NINE_ON_THE_7TH, NINE_ON_THE_7TH, "opened"),
        (OPENS, NINE_ON_THE_9TH, "last_day"),
        (OPENS, CLOSES, None),
    ],
)
def test_reminders_come_at_nine(opens_at, now, stage):
    assert reminders.due_stage(opens_at, CLOSES, now, "Europe/Berlin") == stage


@pytest.mark.parametrize(
    ("stage", "to_deputies", "optional"),
    [("opened", False, False), ("three_days", False, True), ("last_day", True, True)],
)
def test_who_is_reminded(stage, to_deputies, optional):
    assert reminders.tells_alternates(reminders.ReminderStage(stage)) is to_deputies
    assert reminders.may_be_switched_off(reminders.ReminderStage(stage)) is optional


def representative(role, rank=0, capacity=Capacity.MEMBER):
    return Actor(7, "Ana", capacity, roles=frozenset({role}), rank=rank)


@pytest.mark.parametrize(
    ("actor", "rank"),
    [
        (representative(Role.DELEGATE, 3), FIRST),
        (representative(Role.SEAT, 3, Capacity.SEAT), FIRST),
        (representative(Role.ALTERNATE, -1), 1),
        (representative(Role.ALTERNATE, 2), 3),
        (representative(Role.ALTERNATE, 2 * PROXY), PROXY - 1),
    ],
)
def test_deputies_rank_between_the_delegate_and_a_proxy(actor, rank):
    assert casting.rank_of(actor) == rank


@pytest.mark.parametrize(
    ("own", "standing", "same_person", "expected"),
    [
        (PROXY, None, False, ""),
        (FIRST, FIRST, False, ""),
        (1, 2, False, ""),
        (2, 1, True, ""),
        (2, 2, False, "Another deputy has already voted"),
        (1, FIRST, False, "Your voting representative has already voted"),
        (PROXY, 1, False, "The member has cast its own vote"),
    ],
)
def test_whose_ballot_may_be_replaced(own, standing, same_person, expected):
    assert says(refusal(casting.check_rank, own, standing, same_person=same_person), expected)


@pytest.mark.parametrize(
    ("standing", "may_change", "expected"),
    [(FIRST, True, ""), (None, False, ""), (PROXY, False, ""), (FIRST, False, "You have already voted")],
)
def test_a_final_ballot_gives_way_only_where_a_proxy_cast_it(standing, may_change, expected):
    assert says(refusal(casting.check_final, standing, may_change=may_change), expected)


@pytest.mark.parametrize(
    ("change", "passes"),
    [
        ({"asked_at": OPENS, "confirmed_until": CLOSES}, True),
        ({"asked_at": OPENS}, False),
        ({"bound": True}, False),
        ({"away": True}, False),
        ({"standing_rank": 1, "standing_user": 7}, True),
        ({"standing_rank": 1, "standing_user": 8}, False),
        ({"standing_rank": 2, "standing_user": 8}, True),
    ],
)
def test_the_checks_before_every_ballot(change, passes):
    names = ("asked_at", "confirmed_until", "bound", "away", "standing_rank", "standing_user")
    row = SimpleNamespace(**dict.fromkeys(names) | change)
    words = refusal(casting.check_gates, representative(Role.ALTERNATE), row, OPENS)
    assert (words == "") is passes
    assert ("you also represent somebody" in words) is bool(row.bound)
    assert (words == casting.AWAY) is bool(row.away)


def test_a_reason_has_at_most_a_thousand_characters():
    assert casting.check_statement("") == ""
    assert casting.check_statement("x" * 1000 + " ") == "x" * 1000
    assert says(refusal(casting.check_statement, "x" * 1001), "Shorten the reason to 1")
