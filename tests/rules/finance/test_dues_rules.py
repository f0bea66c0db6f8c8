"""The arithmetic of dues and standing, without a database."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from govern.finance.dues.rules.access import may_manage_dues, may_read_ledger
from govern.finance.dues.rules.account import Facts, LiveInstalment, Span, reckon
from govern.finance.dues.rules.assessment import Computation, lines_of_steps
from govern.finance.dues.rules.billing import not_before, time_to_pay
from govern.finance.dues.rules.scales import (
    Band,
    Scale,
    Terms,
    check_bands,
    check_scale,
    document_of_scales,
    plural,
    votes_for,
)
from govern.finance.dues.rules.standing import label_of, state_of
from govern.finance.invoices.rules.access import may_read_invoice
from govern.finance.invoices.rules.claims import check_instalments, lines_of
from govern.kernel.actor import Actor, Capacity, Role
from govern.kernel.errors import RuleBrokenError
from govern.tariffs import Payer, compute_all, read_tariff
from govern.tariffs import joining_fee as joining
from tests.support.dues import standing_after

EUR = Terms("EUR")
HOSPITAL = Scale("licensed bed", 2000_00, 12_00, 8000_00)
TRAVEL = Scale("employee", 900_00, 40_00, 2000_00)
BANDS = [Band(1000_00, 1), Band(2000_00, 2), Band(4000_00, 3), Band(None, 4)]
ON = date(2026, 11, 20)
UNITS = ("licensed_bed", "bed", "employee", "licensed_room_or_chair")


def member(units=180, joined=date(2019, 3, 1), *, start_up=False):
    facts = {"start_up": "yes" if start_up else "no"}
    facts |= {} if units is None else dict.fromkeys(UNITS, str(units))
    return Payer("M02", "St. Brannoc", ("HOS", "Hospitals"), joined_on=joined, facts=facts)


def tariff_of(scale, terms, fees=1):
    scales = {} if scale is None else {"HOS": scale}
    scales |= {"OTHER": Scale("", 1, 0, 0)}
    return read_tariff(document_of_scales("T", scales, [], terms, category_cap=None, joining_fees=fees, due=(2, 28)))


def compute(payer, scale, year, terms):
    """The only fee, as an assessment keeps it."""
    fees, faults = compute_all(tariff_of(scale, terms), [payer], year)
    assert faults == []
    return Computation(lines_of_steps(fees[0].steps), fees[0].amount_minor)


def fault_of(payer, scale, year, terms):
    return next(iter(compute_all(tariff_of(scale, terms), [payer], year)[1]), None)


def joining_fee(payer, scale, year, terms, fees):
    minor, steps = joining(tariff_of(scale, terms, fees), payer, year)
    return Computation(lines_of_steps(steps), minor)


def texts(computed):
    return [(line.text, line.minor) for line in computed.lines]


def test_a_hospital_below_its_cap():
    computed = compute(member(), HOSPITAL, 2027, EUR)
    assert computed.amount_minor == 4160_00
    assert texts(computed) == [
        ("Fixed part 2,000.00", 2000_00),
        ("180 licensed beds x 12.00 = 2,160.00", 2160_00),
    ]


def test_a_cap_takes_off_what_lies_above_it():
    computed = compute(member(600), HOSPITAL, 2027, EUR)
    assert computed.amount_minor == 8000_00
    assert ("At most 8,000.00", -1200_00) in texts(computed)
    assert sum(minor or 0 for _text, minor in texts(computed)) == 8000_00


@pytest.mark.parametrize(("year", "amount"), [(2025, 450_00), (2026, 450_00), (2027, 450_00), (2028, 1020_00)])
def test_start_up_relief_holds_for_three_annual_fees(year, amount):
    young = member(3, date(2025, 3, 1), start_up=True)
    assert compute(young, TRAVEL, year, EUR).amount_minor == amount


def test_a_start_up_of_an_unknown_day_has_no_relief():
    assert compute(member(3, None, start_up=True), TRAVEL, 2026, EUR).amount_minor == 1020_00


@pytest.mark.parametrize(
    ("joined", "amount"),
    [
        (date(2026, 7, 1), 4160_00),
        (date(2026, 7, 2), 2080_00),
        (date(2026, 7, 15), 2080_00),
        (date(2025, 7, 15), 4160_00),
    ],
)
def test_half_of_each_part_after_1_july(joined, amount):
    assert compute(member(joined=joined), HOSPITAL, 2026, EUR).amount_minor == amount


def test_halves_round_up_and_the_cap_comes_last():
    odd = Scale("bed", 1000_01, 33, 700_00)
    computed = compute(member(3, date(2026, 7, 15)), odd, 2026, EUR)
    assert texts(computed)[:2] == [
        ("Fixed part 1,000.01, of which 1/2 = 500.01", 500_01),
        ("3 beds x 0.33 = 0.99, of which 1/2 = 0.50", 50),
    ]
    assert computed.amount_minor == 500_51
    capped = compute(member(400, date(2026, 7, 15)), HOSPITAL, 2026, EUR)
    assert capped.amount_minor == 3400_00


def test_the_joining_fee_is_one_full_annual_fee():
    joiner = member(5, date(2026, 7, 15))
    clinic = Scale("licensed room or chair", 1200_00, 60_00, 3000_00)
    assert compute(joiner, clinic, 2026, EUR).amount_minor == 750_00
    assert joining_fee(joiner, clinic, 2026, EUR, 1).amount_minor == 1500_00
    assert joining_fee(joiner, clinic, 2026, EUR, 2).amount_minor == 3000_00
    assert joining_fee(joiner, clinic, 2026, EUR, 0).amount_minor == 0


def test_without_the_half_year_rule_everybody_pays_the_whole_year():
    assert compute(member(joined=date(2026, 12, 31)), HOSPITAL, 2026, Terms("EUR", None)).amount_minor == 4160_00


@pytest.mark.parametrize(
    ("who", "scale", "words"),
    [
        (member(None), HOSPITAL, "M02 St. Brannoc: the number of licensed beds for 2027 is missing"),
        (member(0), HOSPITAL, "0 licensed beds) is outside the permitted range"),
        (member(-1), HOSPITAL, "-1 licensed beds"),
        (member(2_000_000), HOSPITAL, "2,000,000 licensed beds"),
        (member(), None, "no rule for the category Hospitals"),
    ],
)
def test_a_member_that_cannot_be_assessed_is_named(who, scale, words):
    assert words in fault_of(who, scale, 2027, EUR)


def test_a_flat_fee_needs_no_units():
    assert fault_of(member(None), Scale("", 4000_00, 0, 4000_00), 2027, EUR) is None


def test_plurals():
    assert plural("licensed room or chair", 8) == "licensed rooms or chairs"
    assert plural("room", 1) == "room"
    assert plural("", 3) == ""


def test_lines_are_read_back():
    assert lines_of('[{"text":"Fixed part","minor":5},{"text":"No cap","minor":null}]')[0].minor == 5


@pytest.mark.parametrize(
    ("amount", "votes"), [(0, 1), (999_99, 1), (1000_00, 2), (1999_99, 2), (2000_00, 3), (3999_99, 3), (4000_00, 4)]
)
def test_bands(amount, votes):
    assert votes_for(amount, BANDS) == votes


@pytest.mark.parametrize(
    "bands",
    [
        [],
        [Band(1000, 1)],
        [Band(None, 1), Band(None, 2)],
        [Band(2000, 1), Band(1000, 2), Band(None, 3)],
        [Band(1000, 2), Band(None, 1)],
        [Band(0, 1), Band(None, 2)],
    ],
)
def test_a_weight_table_rises_and_is_open_at_the_top(bands):
    with pytest.raises(RuleBrokenError):
        check_bands(bands)


def test_scales_that_cannot_work():
    for scale in (Scale("bed", -1, 0, 0), Scale("bed", 100, 0, 50)):
        with pytest.raises(RuleBrokenError):
            check_scale(scale)


def due(days_ago, amount=225_00, what="second 2026 instalment"):
    return (what, ON - timedelta(days=days_ago), amount)


def test_nothing_owed_is_good_standing():
    assert standing_after([], 0, ON).good
    assert standing_after([due(400)], 225_00, ON).reason == "Nothing is owed."
    assert standing_after([due(400)], 265_00, ON).credit_minor == 40_00


@pytest.mark.parametrize(("days", "good"), [(0, True), (1, True), (90, True), (91, False), (150, False)])
def test_the_vote_is_suspended_after_more_than_90_days(days, good):
    found = standing_after([due(days)], 0, ON)
    assert (found.good, found.days_overdue) == (good, days)
    assert found.overdue_minor == (225_00 if days else 0)


OWED, HALF = "EUR\N{NO-BREAK SPACE}225.00", "EUR\N{NO-BREAK SPACE}125.00"


def test_sentences_say_cause_and_way_out():
    suspended = standing_after([due(150)], 0, ON)
    assert suspended.reason.startswith(f"The second 2026 instalment of {OWED} is 150 days late, and the vote is")
    assert suspended.way_out.startswith(f"Pay {OWED} or ask for instalments or relief; the right to vote")
    late = standing_after([due(1)], 100_00, ON)
    assert late.reason == f"The second 2026 instalment of {OWED}, with {HALF} still outstanding, is 1 day late."
    assert late.way_out.endswith("by Wed 17 Feb 2027; after that date the vote will be suspended.")
    assert standing_after([due(0)], 0, ON).reason.endswith("is due today.")
    coming = standing_after([due(-10)], 0, ON)
    assert (coming.reason, coming.way_out) == (
        f"The second 2026 instalment of {OWED} is due on Mon 30 Nov 2026.",
        "",
    )


def test_labels():
    assert label_of("dues", 2026, 2, 2) == "second 2026 instalment"
    assert label_of("dues", 2026, 1, 1) == "2026 dues bill"
    assert label_of("joining", 2026, 1, 1) == "joining fee"
    assert label_of("opening", 2026, 1, 1) == "opening balance", "an old debt is not the invoice of this year"
    assert label_of("joining", 2026, 1, 2) == "first instalment of the joining fee"
    assert label_of("dues", 2026, 12, 12) == "12th 2026 instalment"


amounts = st.lists(st.integers(1, 10_000), max_size=8)


@given(amounts, st.integers(0, 100_000))
def test_allocation_gives_out_what_was_paid_and_never_more_than_is_due(due_amounts, paid):
    parts = [LiveInstalment(ON, key, key, ON, Span(minor, ON)) for key, minor in enumerate(due_amounts)]
    unpaid = {item.instalment_id: item.open_minor for item in reckon(Facts(parts, money=[Span(paid, ON)]), ON).items}
    parts = [minor - unpaid.get(key, 0) for key, minor in enumerate(due_amounts)]
    assert sum(parts) == min(paid, sum(due_amounts))
    assert all(0 <= part <= amount for part, amount in zip(parts, due_amounts, strict=True))
    # Nothing is settled after something that is still open.
    still_open = [part < amount for part, amount in zip(parts, due_amounts, strict=True)]
    first = still_open.index(True) if True in still_open else len(parts)
    assert not any(parts[first + 1 :])


@given(st.lists(st.tuples(st.integers(-50, 400), st.integers(1, 10_000)), max_size=8), st.integers(0, 50_000))
def test_standing_does_not_depend_on_the_order_of_the_facts(facts, paid):
    dues = [due(days, amount) for days, amount in facts]
    found = standing_after(dues, paid, ON)
    back = standing_after(dues[::-1], paid, ON)
    assert (found.good, found.days_overdue, found.owed_minor, found.overdue_minor, found.credit_minor) == (
        back.good,
        back.days_overdue,
        back.owed_minor,
        back.overdue_minor,
        back.credit_minor,
    )
    assert found.owed_minor - found.credit_minor == sum(minor for _what, _day, minor in dues) - paid


def test_instalments_are_checked():
    day = date(2026, 1, 15)
    check_instalments([(day, 5), (day + timedelta(days=1), 6)], 11, "EUR", day)
    for parts, words in (
        ([], "more than 0"),
        ([(day, 0)], "more than 0"),
        ([(day, 5)], "add up to"),
        ([(day + timedelta(days=2), 5), (day, 6)], "starting with the earliest"),
        (
            [(day - timedelta(days=1), 11)],
            "An instalment cannot be due before the date of the agreement, Thu 15 Jan 2026",
        ),
    ):
        with pytest.raises(RuleBrokenError, match=words):
            check_instalments(parts, 11, "EUR", day)


def test_due_days_and_states():
    parts = [(date(2026, 2, 28), 100)]
    assert not_before(parts, time_to_pay(date(2026, 1, 15))) == parts
    assert not_before(parts, time_to_pay(date(2026, 11, 9))) == [(date(2026, 12, 9), 100)]
    assert [state_of(10, paid, late).value for paid, late in ((0, 0), (4, 0), (4, 6), (10, 0))] == [
        "open",
        "part_paid",
        "overdue",
        "paid",
    ]


def test_who_may():
    staff = Actor(1, "Petra", Capacity.STAFF, roles=frozenset({Role.SECRETARIAT}))
    auditor = Actor(2, "Walter", Capacity.OFFICE, roles=frozenset({Role.AUDITOR}))
    contact = Actor(3, "Teresa", Capacity.MEMBER, roles=frozenset({Role.DUES_CONTACT}), member_id=6)
    invoice = type("Invoice", (), {"member_id": 6})
    assert [may_manage_dues(who) for who in (staff, auditor, contact)] == [True, False, False]
    assert [may_read_ledger(who) for who in (staff, auditor, contact)] == [True, True, False]
    assert [may_read_invoice(who, invoice) for who in (staff, auditor, contact)] == [True, True, True]
    invoice.member_id = 7
    assert not may_read_invoice(contact, invoice)
