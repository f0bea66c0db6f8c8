"""Who is on the roll, and with which roll and on which days a vote may open."""

from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from fractions import Fraction

import pytest

from govern.counting.electors import Group
from govern.counting.rule import Colleges, Criterion, Quorum, Rule
from govern.finance.dues.rules.standing import Standing
from govern.people.members.rules.status import MemberStatus
from govern.people.members.rules.voting_rights import RollMember
from govern.voting.bylaws.rules import calls, days, roll
from govern.voting.bylaws.rules.roll import ElectorKind, RollLine
from govern.voting.bylaws.rules.terms import SecondCall, Terms
from tests.rules.voting.refusals import refusal, says

HALF = Fraction(1, 2)
MAJORITY = Criterion("Majority", "heads", "cast", HALF, "more_than")
PLAIN = Rule((MAJORITY,))
LAKE = RollLine("M1", "Lake", ElectorKind.MEMBER, member_id=1, college="I", category="HOS", needs_mandate=True)
HILL = RollLine("M2", "Hill", ElectorKind.MEMBER, member_id=2, college="II", category="HOT", casting=True)
MEMBER = RollMember(
    1, "M1", "Lake", "HOS", "Hospitals", "I", MemberStatus.ACTIVE, needs_mandate=True, public_body=False
)
FRIDAY = date(2026, 3, 6)


@pytest.mark.parametrize(
    ("status", "standing", "weight", "reason"),
    [
        (MemberStatus.ACTIVE, Standing(), 1, ""),
        (MemberStatus.ACTIVE, Standing(), 0, "This year's dues have not been calculated"),
        (MemberStatus.ACTIVE, Standing(good=False, reason="Late."), 3, "Late."),
        (MemberStatus.ACTIVE, Standing(good=False, reason="Late.", way_out="Pay."), 3, "Late. Pay."),
        (MemberStatus.SUSPENDED, Standing(), 3, "The member is suspended"),
    ],
)
def test_the_line_of_a_member(status, standing, weight, reason):
    line = roll.member_line(replace(MEMBER, status=status), standing, weight)
    assert says(line.reason, reason)
    assert line == replace(LAKE, weight=weight, entitled=not reason, reason=line.reason)


@pytest.mark.parametrize(
    ("votes", "held", "is_chair", "reason", "casting"),
    [
        (True, True, False, "", False),
        (True, True, True, "", True),
        (True, False, True, "This seat is vacant", False),
        (False, True, True, "This is a non-voting seat", False),
    ],
)
def test_the_line_of_a_seat(votes, held, is_chair, reason, casting):
    line = roll.seat_line(4, "Seat", college="I", member_id=1, votes=votes, held=held, is_chair=is_chair)
    assert says(line.reason, reason)
    seat = RollLine("S4", "Seat", ElectorKind.SEAT, member_id=1, seat_id=4, college="I")
    assert line == replace(seat, entitled=not reason, reason=line.reason, casting=casting)


def test_only_lines_with_a_vote_are_counted():
    without_vote = replace(LAKE, entitled=False)
    assert roll.block_of(without_vote) is None
    assert roll.block_of(HILL) == ("member", "II", "HOT", 1, False, True)
    assert roll.groups([without_vote, HILL]) == [
        Group("member", "II", "HOT", 1, None, recused=False, casting=True, number=1)
    ]


LATE = "Invoice 7 is 40 days late, and the vote is suspended until it is paid."


@pytest.mark.parametrize(
    ("arguments", "expected"),
    [
        (("", FRIDAY), ""),
        (("Vacant.", FRIDAY), "Vacant."),
        ((LATE, None), LATE),
        ((LATE, FRIDAY), "On …2026…40 days overdue, so it cannot take part"),
        ((LATE, FRIDAY, "you have"), "On …2026…40 days overdue, so you cannot take part"),
    ],
)
def test_late_dues_are_told_as_of_the_record_date(arguments, expected):
    assert says(roll.explain_no_vote(*arguments), expected)


def test_recusing():
    assert roll.recuse([LAKE, HILL], {"M1": " supplier "}) == [
        replace(LAKE, recused=True, recusal_ground="supplier"),
        HILL,
    ]
    assert says(refusal(roll.recuse, [LAKE], {"M9": "supplier"}), "M9 is not on the list of voters")
    assert says(refusal(roll.recuse, [LAKE], {"M1": " "}), "Describe the conflict of interest for M1")


@pytest.mark.parametrize(
    ("lines", "rule", "cap", "expected"),
    [
        ([LAKE, HILL], PLAIN, HALF, ""),
        ([LAKE, replace(HILL, weight=2)], PLAIN, None, ""),
        ([LAKE, replace(HILL, weight=2)], PLAIN, HALF, "The vote cannot be opened. Category HOT has 2 of the 3"),
        (
            [LAKE, replace(HILL, weight=2)],
            replace(PLAIN, category_cap=HALF),
            None,
            "The vote cannot be opened. Category HOT",
        ),
        ([replace(LAKE, recused=True)], PLAIN, None, "The vote cannot be opened: nobody is eligible"),
        ([replace(LAKE, entitled=False, reason=why) for why in ("A.", "B.", "B.")], PLAIN, None, "The vote…date. B."),
    ],
)
def test_a_vote_needs_voters_and_no_category_above_its_cap(lines, rule, cap, expected):
    assert says(refusal(roll.check_roll, lines, rule, cap), expected)


@pytest.mark.parametrize(
    ("cap", "weight", "expected"),
    [(None, 9, ""), (HALF, 1, ""), (HALF, 2, "The vote cannot be opened. M2 has 2 of the 3 votes…half")],
)
def test_no_member_is_above_its_cap(cap, weight, expected):
    assert says(refusal(roll.check_member_cap, [LAKE, replace(HILL, weight=weight)], Terms(member_cap=cap)), expected)


def test_the_number_of_a_resolution():
    assert roll.check_resolution("M1", " R  7 ", "R 6") == "R 7"
    assert roll.check_resolution("M1", " ", "x" * 100) == "x" * 100
    assert says(refusal(roll.check_resolution, "M1", "x" * 101, ""), "M1 needs a resolution…100")
    assert says(refusal(roll.check_resolution, "M1", "", ""), "M1 needs a resolution")


@pytest.mark.parametrize(
    ("line", "open_for", "second_call", "expected"),
    [
        (LAKE, 30, False, ""),
        (LAKE, 29, False, "The vote must be open for at least 30 days…: M1."),
        (LAKE, 29, True, ""),
        (HILL, 29, False, ""),
        (replace(LAKE, recused=True), 29, False, ""),
    ],
)
def test_members_have_time_for_their_own_resolution(line, open_for, second_call, expected):
    last = FRIDAY + timedelta(days=open_for)
    assert says(
        refusal(roll.check_mandates, [line], days=30, opens=FRIDAY, last=last, second_call=second_call), expected
    )


APART = "Under this rule, colleges are counted separately"


@pytest.mark.parametrize(
    ("other", "rule", "election", "expected"),
    [
        (HILL, PLAIN, False, ""),
        (
            replace(HILL, weight=3),
            PLAIN,
            True,
            "In a secret vote…M1 and M2 have different numbers of votes (1 and 3). Choose a rule",
        ),
        (replace(HILL, weight=3, recused=True), PLAIN, True, ""),
        (HILL, replace(PLAIN, tie="casting_vote"), False, "Under this rule, the chair's vote"),
        (HILL, replace(PLAIN, tie="casting_vote"), True, ""),
        (HILL, replace(PLAIN, colleges=Colleges(2)), False, APART),
        (HILL, Rule((replace(MAJORITY, within="college:I"),)), False, APART),
        (HILL, replace(PLAIN, quorum=(Quorum(within="college:I"),)), False, APART),
        (replace(HILL, college="I"), replace(PLAIN, colleges=Colleges(1)), False, ""),
    ],
)
def test_secret_ballots_count_alike(other, rule, election, expected):
    assert says(refusal(roll.check_alike, [LAKE, other], rule, between_options=election), expected)


@pytest.mark.parametrize("electorate", ["college:i", "category:HOS", "class:Full"])
def test_those_outside_the_electorate_are_told_why(electorate):
    kind, name = electorate.split(":")
    reason = (
        f"Under the rule for this vote, only members {'of' if kind == 'college' else 'in'} {kind} {name} can take part."
    )
    outside = replace(HILL, entitled=False, casting=False, reason=reason)
    assert roll.restrict([LAKE, HILL], electorate, {"M1": "full"}) == [LAKE, outside]
    assert roll.restrict([LAKE, HILL], "all", {}) == [LAKE, HILL]


def test_one_college_votes_alone():
    outside = replace(HILL, entitled=False, casting=False, reason="Only members of college I vote.")
    assert roll.limit_to_college([LAKE, HILL], "I") == [LAKE, outside]
    assert roll.limit_to_college([LAKE, HILL], "") == [LAKE, HILL]


@pytest.mark.parametrize(
    ("method", "motion", "expected"),
    [("motion", True, ""), ("irv", False, ""), ("irv", True, "This rule is for elections")],
)
def test_a_motion_needs_a_rule_for_motions(method, motion, expected):
    assert says(refusal(roll.check_method, Terms(method=method), asks_motion=motion), expected)


HOLIDAYS = {date(2026, 3, 10)}


@pytest.mark.parametrize(
    ("terms", "waited", "expected"),
    [
        (Terms(), None, ""),
        (Terms(consultation_days=3), None, "The rule requires you to give notice"),
        (Terms(notice_days=3), 3, ""),
        (Terms(notice_days=3), 2, "Notice was given only 2 days ago, on …2026…. The rule requires 3 days."),
        (Terms(notice_days=2, day_kind="working"), 5, ""),
        (Terms(notice_days=2, day_kind="working"), 4, "Notice…1 working day ago…The rule requires 2 working days."),
        (Terms(consultation_days=3, day_kind="working"), 3, ""),
        (
            Terms(consultation_days=3),
            2,
            "The text has only been open for comments for 2 days (since …2026…). The rule requires 3 days.",
        ),
    ],
)
def test_notice_and_consultation(terms, waited, expected):
    announced = None if waited is None else FRIDAY
    today = FRIDAY + timedelta(days=waited or 0)
    assert says(refusal(days.check_notice, terms, announced, today, HOLIDAYS), expected)


@pytest.mark.parametrize(
    ("terms", "open_for", "expected"),
    [
        (Terms(), 400, ""),
        (Terms(least_days=3, most_days=3), 3, ""),
        (
            Terms(least_days=3),
            2,
            "Under the rule, this vote must stay open for at least 3 days, but you have allowed only 2.",
        ),
        (
            Terms(most_days=3),
            4,
            "Under the rule, this vote cannot stay open for more than 3 days, but you have allowed 4.",
        ),
        (Terms(most_days=1, day_kind="working"), 4, ""),
    ],
)
def test_how_long_a_vote_is_open(terms, open_for, expected):
    assert says(refusal(days.check_days, terms, FRIDAY, FRIDAY + timedelta(days=open_for), HOLIDAYS), expected)


BERLIN = "Europe/Berlin"
MIDNIGHT = datetime(2026, 3, 20, 23, tzinfo=UTC)
IN_SUMMER = datetime(2026, 4, 3, 22, tzinfo=UTC)
TICK = timedelta(microseconds=1)


def test_days_are_those_of_the_wall_clock():
    assert days.days_later(MIDNIGHT, 14, BERLIN).isoformat() == IN_SUMMER.isoformat()
    assert calls.next_call_at(SecondCall(0, after_minutes=30), MIDNIGHT, BERLIN) == MIDNIGHT + timedelta(minutes=30)
    assert days.last_moment(MIDNIGHT, BERLIN) == MIDNIGHT - TICK
    assert days.last_moment(MIDNIGHT, "UTC") == MIDNIGHT


@pytest.mark.parametrize(
    ("call", "outcome", "number"), [(1, "no_quorum", 2), (2, "no_quorum", 3), (3, "no_quorum", 1), (1, "rejected", 1)]
)
def test_a_vote_without_quorum_is_called_again(call, outcome, number):
    earlier = calls.EarlierCall(1, call, outcome, MIDNIGHT)
    twice = Terms(second_call=SecondCall(times=2))
    assert calls.call_number(twice, earlier, IN_SUMMER, BERLIN) == number
    assert calls.call_number(twice, None, IN_SUMMER, BERLIN) == 1
    assert calls.call_number(Terms(), earlier, IN_SUMMER, BERLIN) == 1
    too_early = refusal(calls.call_number, twice, earlier, IN_SUMMER - TICK, BERLIN)
    assert says(too_early, "The last vote did not reach a quorum…2026" if number > 1 else "")
