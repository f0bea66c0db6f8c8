"""When a minimum is not met, and since when; the share inside the territory; the day a member left or will leave."""

from datetime import date

import pytest

from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.members.rules.admission import Finding, appeal_by, check_appeal, check_findings, check_reasons
from govern.people.members.rules.by_laws import late_notice
from govern.people.members.rules.composition import Share, Span, intersect_spans, scope_fits, shortfall_on
from govern.people.members.rules.licences import warning_due
from govern.people.members.rules.periods import last_day
from govern.people.members.rules.status import MemberStatus, check_notice, day_left
from govern.people.members.rules.voting_rights import Rights, why_no_vote_by_rights
from govern.tariffs.years import add_months

BEGIN = date(2019, 1, 1)
DAY = date(2026, 11, 20)


def short(spans, least, day=DAY):
    return shortfall_on(spans, least, day, begin=BEGIN)


@pytest.mark.parametrize(
    ("told", "left"),
    [
        ("10 active", None),
        ("10 resigned", 10),
        ("10 resigned, 30 active", 10),  # out until the day it comes back
        ("10 resigned, 15 active", None),
        ("30 resigned", 30),
        ("25 suspended, 30 resigned", 30),
        ("10 resigned, 25 active, 30 excluded", 10),
    ],
)
def test_the_day_a_member_left_or_will_leave(told, left):
    changes = {date(2026, 11, int(day)): MemberStatus(status) for day, status in map(str.split, told.split(", "))}
    assert day_left(changes, DAY) == (left and date(2026, 11, left))


def test_enough_is_no_shortfall():
    assert short([Span(1, BEGIN), Span(2, BEGIN)], 2) is None


def test_since_is_the_day_after_the_last_one_that_counted():
    found = short([Span(1, BEGIN), Span(2, BEGIN, date(2026, 10, 31))], 2)
    assert (found.since, found.found, found.least) == (date(2026, 11, 1), 1, 2)


def test_since_looks_past_a_change_that_did_not_mend_it():
    spans = [Span(1, BEGIN, date(2026, 3, 31)), Span(2, date(2026, 5, 1)), Span(3, BEGIN, date(2026, 1, 31))]
    assert short(spans, 3).since == BEGIN
    assert short(spans, 2).since == date(2026, 2, 1)


def test_a_gap_in_between_begins_anew():
    spans = [Span(1, BEGIN, date(2026, 1, 31)), Span(1, date(2026, 3, 1), date(2026, 6, 30))]
    assert short(spans, 1).since == date(2026, 7, 1)
    assert short(spans, 1, date(2026, 2, 10)).since == date(2026, 2, 1)


def test_both_is_membership_and_licence_at_the_same_time():
    found = intersect_spans([Span(1, BEGIN), Span(2, BEGIN)], [Span(1, date(2026, 1, 1), date(2026, 1, 31))])
    assert found == [Span(1, date(2026, 1, 1), date(2026, 1, 31))]


def test_scope_is_read_in_scope_or_number():
    assert scope_fits("nursing", number="TE-1", licence_scope="Nursing care")
    assert scope_fits("RC-", number="TE-0417/RC-03", licence_scope="")
    assert not scope_fits("nursing", number="TE-0402", licence_scope="")


def test_the_share_inside_now_and_with_an_applicant_outside():
    share = Share(21, 24)
    assert share.reaches(87)
    assert share.with_applicant(inside=False).reaches(84)
    assert not Share(83, 100).reaches(84)


def test_three_months_end_on_the_last_day_of_a_short_month():
    assert add_months(date(2026, 11, 30), 3) == date(2027, 2, 28)


@pytest.mark.parametrize(
    ("first", "months", "last"),
    [
        ("2026-01-01", 12, "2026-12-31"),
        ("2027-03-01", 12, "2028-02-29"),
        ("2028-02-29", 12, "2029-02-28"),
        ("2026-01-31", 1, "2026-02-28"),
        ("2026-03-31", 1, "2026-04-30"),
    ],
)
def test_a_term_ends_the_day_before_it_would_begin_again(first, months, last):
    """And with the month where that has no such day (as § 188 BGB counts)."""
    assert last_day(date.fromisoformat(first), months) == date.fromisoformat(last)


def test_without_months_there_is_no_last_day():
    assert last_day(date(2026, 1, 1), 0) is None


def test_findings_and_reasons():
    with pytest.raises(InputError):
        check_findings([("Licence?", Finding.OPEN, "")])
    with pytest.raises(InputError):
        check_findings([("Licence?", Finding.NOT_MET, " ")])
    check_findings([("Licence?", Finding.NOT_MET, "None was shown.")])
    with pytest.raises(RuleBrokenError):
        check_reasons("refused", " ")
    check_reasons("admitted", "")


def test_appeal_is_in_time_on_the_last_day():
    check_appeal(appeal_by(date(2026, 11, 1), 30), date(2026, 12, 1))
    with pytest.raises(RuleBrokenError):
        check_appeal(appeal_by(date(2026, 11, 1), 30), date(2026, 12, 2))


def test_guest_members_have_no_vote():
    said = why_no_vote_by_rights(Rights("Guest member", votes=False), suspended=False, college="I", category="Clinics")
    assert said.startswith("Members in the class Guest")
    assert why_no_vote_by_rights(Rights(), suspended=False, college="I", category="Clinics") == ""


def test_notice_and_lateness():
    check_notice(date(2026, 9, 30), date(2026, 12, 31), 3)
    with pytest.raises(RuleBrokenError):
        check_notice(date(2026, 10, 1), date(2026, 12, 31), 3)
    assert late_notice(date(2026, 11, 1), date(2026, 11, 16), 15) == 0
    assert late_notice(date(2026, 11, 1), date(2026, 11, 18), 15) == 2


@pytest.mark.parametrize(("left", "warning"), [(91, None), (90, 90), (31, 90), (30, 30), (0, 30), (-1, 0)])
def test_warnings_before_a_licence_ends(left, warning):
    assert warning_due(date.fromordinal(DAY.toordinal() + left), DAY) == warning
