"""Who counts for the quorum, and when the register and the second call are open."""

from types import SimpleNamespace

import pytest

from govern.counting.rule import parse_rule
from govern.meetings.rules.lifecycle import check_ending, is_running
from govern.meetings.rules.presence import (
    MeetingProxy,
    Quorum,
    check_second_call,
    count_quorums,
    group_voters,
    list_voters,
    use_proxies,
    voter_key,
)
from govern.meetings.rules.register import check_attendance, check_room
from govern.voting.bylaws.rules.roll import ElectorKind, RollLine
from tests.rules.meetings.material import APPROVED, CIRCULATED, DRAFT, END, HOUR, SECOND, START, meeting
from tests.support.rule_tables import ALLOWED, expect


def lines_of(accounts):
    return [SimpleNamespace(id=account + 100, user_id=account, member_id=9) for account in accounts]


@pytest.mark.parametrize(
    ("accepted", "missing", "people", "counts"),
    [
        pytest.param(True, {1}, {70}, True, id="accepted, member away, holder here"),
        pytest.param(False, {1}, {70}, False, id="never accepted"),
        pytest.param(True, set(), {70}, False, id="the member has come after all"),
        pytest.param(True, {1}, {71}, False, id="the holder is away"),
    ],
)
def test_a_proxy_counts_only_when_accepted_needed_and_carried(accepted, missing, people, counts):
    [proxy] = use_proxies([MeetingProxy(5, 1, "Lake", 70, "Ana", accepted)], missing, lines_of(people), 1)
    assert (proxy.in_use, proxy.counts) == (counts, counts)


@pytest.mark.parametrize(
    ("missing", "most", "counted"),
    [
        ({1, 2, 3, 4}, 0, []),
        ({1, 2, 3, 4}, 1, [1, 4]),
        ({1, 2, 3, 4}, 2, [1, 2, 4]),
        ({2, 3}, 1, [2]),
    ],
)
def test_one_person_carries_the_first_proxies_that_are_in_use(missing, most, counted):
    holders = {1: 70, 2: 70, 3: 70, 4: 71}
    given = [MeetingProxy(member, member, "", holder, "", accepted=True) for member, holder in holders.items()]
    proxies = use_proxies(given, missing, lines_of({70, 71}), most)
    assert [proxy.member_id for proxy in proxies if proxy.counts] == counted
    assert {proxy.member_id for proxy in proxies if proxy.in_use} == missing


@pytest.mark.parametrize(("seat_id", "member_id", "key"), [(4, 9, 4), (None, 9, 9), (None, None, 0)])
def test_a_seat_votes_as_a_seat_whichever_member_it_belongs_to(seat_id, member_id, key):
    assert voter_key(SimpleNamespace(seat_id=seat_id, member_id=member_id)) == key


@pytest.mark.parametrize(
    ("now", "changes", "running"),
    [
        (START - SECOND, {}, False),
        (START, {}, True),
        (END + 6 * HOUR - SECOND, {}, True),
        (END + 6 * HOUR, {}, False),
        (END, {"ended_at": END}, False),
        (END, {"minutes_state": CIRCULATED}, False),
        (START, {"cancelled_at": START}, False),
        (START, {"called_at": None}, False),
    ],
)
def test_a_meeting_runs_from_its_start_until_six_hours_past_its_planned_end(now, changes, running):
    assert is_running(meeting(**changes), now) is running


@pytest.mark.parametrize(
    ("now", "ended_at", "over", "refusal"),
    [
        (START, None, True, ALLOWED),
        (END, START, False, ALLOWED),
        (END, START, True, "The meeting has already ended"),
        (START - SECOND, None, True, "The meeting is not in progress"),
        (END + 6 * HOUR, END, False, "The meeting is not in progress"),
    ],
)
def test_the_end_is_noted_once_and_can_be_taken_back(now, ended_at, over, refusal):
    expect(refusal, check_ending, meeting(ended_at=ended_at), now, over=over)


@pytest.mark.parametrize(
    ("at", "wait", "refusal"),
    [
        (START + HOUR, 60, ALLOWED),
        (START + HOUR - SECOND, 60, "The meeting can be opened on second call from …10:00"),
        (START + HOUR, 0, "The notice of this meeting did not announce a second call"),
    ],
)
def test_the_second_call_opens_no_earlier_than_announced(at, wait, refusal):
    expect(refusal, check_second_call, meeting(), at, after_minutes=wait)


@pytest.mark.parametrize(
    ("now", "minutes", "corrected", "refusal"),
    [
        (START - HOUR - SECOND, DRAFT, False, "Minutes can be written once"),
        (START - HOUR, DRAFT, False, ALLOWED),
        (END, DRAFT, False, ALLOWED),
        (END, CIRCULATED, False, "The minutes have been circulated"),
        (END, CIRCULATED, True, ALLOWED),
        (END, APPROVED, True, "The minutes have been approved"),
    ],
)
def test_the_register_is_open_from_an_hour_before_until_the_minutes_go_out(now, minutes, corrected, refusal):
    expect(refusal, check_attendance, meeting(), now, minutes, corrected=corrected)


@pytest.mark.parametrize(
    ("now", "minutes", "refusal"),
    [
        (START - HOUR - SECOND, DRAFT, "You can record attendance from one hour before"),
        (START - HOUR, DRAFT, ALLOWED),
        (END, CIRCULATED, ALLOWED),
        (END, APPROVED, "The minutes have already been approved. Assign the task"),
    ],
)
def test_the_secretarys_page_is_open_until_the_minutes_are_approved(now, minutes, refusal):
    expect(refusal, check_room, meeting(minutes_state=minutes), now)


def line(member_id, **changes):
    return RollLine(f"M{member_id}", "", ElectorKind.MEMBER, member_id=member_id, **changes)


ROLL = [line(1, weight=3), line(2), line(3), line(4), line(5, recused=True), line(6, entitled=False)]
MAJORITY = {"name": "Majority", "count": "heads", "base": "cast", "threshold": "1/2", "comparison": "more_than"}


@pytest.mark.parametrize(
    ("asked", "quorums"),
    [
        (None, [Quorum("heads", "", 3, 4, 0)]),
        ([{"count": "heads", "share": "3/4"}], [Quorum("heads", "", 3, 4, 3)]),
        ([{"count": "weight", "share": "1/2"}], [Quorum("heads", "", 3, 4, 0), Quorum("weight", "", 5, 6, 3)]),
        (
            [{"count": "weight", "share": "1/2"}, {"count": "heads", "share": "1/2"}],
            [Quorum("heads", "", 3, 4, 2), Quorum("weight", "", 5, 6, 3)],
        ),
    ],
)
def test_the_head_count_comes_first_and_leaves_out_whoever_is_recused_or_has_no_vote(asked, quorums):
    rule = asked and parse_rule({"criteria": [MAJORITY], "quorum": asked})
    assert count_quorums(rule, group_voters(list_voters(ROLL), {1, 2, 3, 5, 6})) == quorums
