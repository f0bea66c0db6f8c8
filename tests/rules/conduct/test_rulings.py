"""Admission, the bench, the measures and the report."""

from datetime import date

import pytest

from govern.conduct.rules import access
from govern.conduct.rules.admission import list_doubts
from govern.conduct.rules.bench import check_bench, has_fallen, is_carried, propose_bench
from govern.conduct.rules.deadlines import ByLaws, deadline
from govern.conduct.rules.reports import check_report, is_named
from govern.conduct.rules.rulings import Terms, check_terms, propose_rung
from govern.conduct.rules.terms import Circle, Side, Source, State, own_circle
from govern.kernel.actor import Actor, Capacity, Role
from tests.support.rule_tables import ALLOWED, expect

TODAY, TOMORROW = date(2027, 5, 3), date(2027, 5, 4)


@pytest.mark.parametrize(
    ("capacity", "role", "rights"),
    [
        (Capacity.STAFF, Role.SECRETARIAT, (True, True, True)),
        (Capacity.MEMBER, Role.DELEGATE, (True, False, True)),
        (Capacity.MEMBER, Role.DUES_CONTACT, (False, False, True)),
        (Capacity.NONE, Role.OBSERVER, (False, False, False)),
    ],
)
def test_who_complains_sets_the_rules_and_reads_the_figures(capacity, role, rights):
    actor = Actor(1, "A", capacity=capacity, roles=frozenset({role}), member_id=4)
    assert (access.may_complain(actor), access.may_manage_cases(actor), access.may_read_figures(actor)) == rights


@pytest.mark.parametrize(
    ("text", "happened_on", "words"),
    [
        ("They were rude.", date(2026, 11, 3), None),
        ("They were rude.", date(2026, 11, 2), "more than 6 months"),
        ("They UNDERCUT us and take market shares.", TODAY, "“market shares”, “undercut”"),
    ],
)
def test_a_late_complaint_or_one_about_competition_needs_a_reason(text, happened_on, words):
    doubts = list_doubts(text, happened_on, TODAY, 6)
    assert [words in doubt for doubt in doubts] == ([True] if words else [])


@pytest.mark.parametrize(("days", "holidays", "last"), [(4, [], 7), (5, [], 10), (1, [TOMORROW], 5)])
def test_a_last_day_that_is_free_moves_to_the_next_working_day(days, holidays, last):
    assert deadline(TODAY, days, holidays) == date(2027, 5, last)


@pytest.mark.parametrize(("source", "days"), [(Source.PERSON, 28), (Source.MEMBER, 14)])
def test_a_patient_has_longer_for_talks(source, days):
    assert ByLaws().days_for(State.TALKS, source) == days


@pytest.mark.parametrize(
    ("side", "circle"), [(Side.OFFICE, Circle.COMPLAINANT), (Side.MEMBER, Circle.MEMBER), (Side.PANEL, Circle.PANEL)]
)
def test_who_reads_a_private_message(side, circle):
    assert own_circle(side) is circle


@pytest.mark.parametrize(
    ("independent", "refusal"),
    [
        ([True, True, False], ALLOWED),
        ([True, False, False], "Only one of the three"),
        ([True] * 4, "You have chosen too many people"),
    ],
)
def test_two_of_three_on_a_bench_are_independent(independent, refusal):
    expect(refusal, check_bench, independent)


def test_no_fourth_person_is_proposed():
    assert propose_bench([True, True], [(1, True), (2, True)]) == [1]


@pytest.mark.parametrize(
    ("answers", "carried", "fallen"),
    [
        ([True, True, False], True, False),
        ([True, True, None], False, False),
        ([True, True], False, False),
        ([True, False, False], False, True),
        ([False, False, None], False, True),
        ([False, None, None], False, False),
    ],
)
def test_a_draft_is_carried_by_two_once_all_three_have_answered(answers, carried, fallen):
    assert (is_carried(answers), has_fallen(answers)) == (carried, fallen)


@pytest.mark.parametrize(
    ("earlier", "self_reported", "rung"),
    [(None, False, 2), (None, True, 1), (2, False, 3), (3, True, 3), (4, False, 4), (0, True, 1)],
)
def test_a_repeated_breach_climbs_the_ladder_and_a_confession_descends_it(earlier, self_reported, rung):
    assert propose_rung(earlier, self_reported=self_reported, highest=4) == rung


@pytest.mark.parametrize(
    ("rung", "said", "shielded", "refusal"),
    [
        (0, {}, True, ALLOWED),
        (3, {}, False, ALLOWED),
        (3, {}, True, "The clause was not binding"),
        (3, {"claimed": True}, True, ALLOWED),
        (1, {}, False, "Say why you are not choosing"),
        (5, {"departure": "Grave."}, False, "The statutes do not allow"),
        (2, {"departure": "Mild."}, False, "An undertaking must state"),
        (3, {"remedy": "Mend.", "remedy_by": TOMORROW}, False, ALLOWED),
        (3, {"remedy": "Mend.", "remedy_by": TODAY}, False, "An undertaking must state"),
        (3, {"remedy": "Mend."}, False, "An undertaking must state"),
        (3, {"remedy_by": TOMORROW}, False, "An undertaking must state"),
        (0, {"remedy": "Mend."}, False, "If there is no breach"),
        (0, {"stop": "Stop."}, False, "If there is no breach"),
        (3, {"stop": "Stop."}, False, ALLOWED),
        (4, {"departure": "Grave."}, False, "Voting rights can be suspended for 1 to 12"),
        (4, {"departure": "Grave.", "months": 1}, False, ALLOWED),
        (4, {"departure": "Grave.", "months": 12}, False, ALLOWED),
        (4, {"departure": "Grave.", "months": 13}, False, "Voting rights can be suspended"),
        (3, {"months": 1}, False, "Leave the number of months blank"),
    ],
)
def test_a_ruling_fits_its_measure(rung, said, shielded, refusal):
    expect(refusal, check_terms, Terms(rung, "So.", **said), proposed=3, highest=4, shielded=shielded, today=TODAY)


@pytest.mark.parametrize(
    ("text", "refusal"),
    [
        ("The member was late in Lakeside.", ALLOWED),
        ("JOAO  da silva was late.", "The report mentions João da Silva by name."),
        ("Mr Silva was late.", "The report mentions Silva by name."),
        ("It was at the lake.", "The report mentions Lake by name."),
        ("A silva is a wood. He left early.", ALLOWED),
    ],
)
def test_a_report_names_nobody(text, refusal):
    expect(refusal, check_report, text, ["João da Silva", "Ann early", " "], ["Lake", ""])


@pytest.mark.parametrize(
    ("rung", "published_on", "named"), [(2, TODAY, False), (3, date(2025, 5, 4), True), (3, date(2025, 5, 3), False)]
)
def test_a_report_names_the_member_from_a_reprimand_on_and_for_two_years(rung, published_on, named):
    assert is_named(rung, published_on, TODAY) is named
