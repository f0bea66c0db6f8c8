"""Which mandates SEPA accepts, and on which days a batch can be collected."""

from datetime import date

import pytest

from govern.finance.direct_debits.rules.batches import BatchState, check_collection_day, check_state, hand_in_days
from govern.finance.direct_debits.rules.mandates import check_mandate, is_spent, sequence_of
from govern.kernel.messages import shown
from tests.rules.finance.refusals import refusal, says

TODAY = date(2026, 6, 1)
TOMORROW = date(2026, 6, 2)


@pytest.mark.parametrize(("one_off", "sequence"), [(True, "OOFF"), (False, "RCUR")])
def test_the_sequence_of_a_mandate(one_off, sequence):
    assert sequence_of(one_off=one_off) == sequence


@pytest.mark.parametrize("reference", ["M", "M" * 35, "M1/2026/a", "+?-:().,'"])
def test_a_reference_that_banks_take(reference):
    assert refusal(check_mandate, reference, TODAY, TODAY) == ""


@pytest.mark.parametrize("reference", ["", "M" * 36, "/M1", "M1/", "M//1", "M 1", "M_1", "Ü1", "M1\n"])
def test_a_reference_that_banks_refuse(reference):
    assert says(refusal(check_mandate, reference, TODAY, TODAY), "up to 35 characters. Use only unaccented letters")


@pytest.mark.parametrize(
    ("signed_on", "why_not"), [(date(2019, 1, 1), ""), (TODAY, ""), (TOMORROW, "cannot be in the future")]
)
def test_a_mandate_is_not_signed_in_the_future(signed_on, why_not):
    assert says(refusal(check_mandate, "M1", signed_on, TODAY), why_not)


def test_both_faults_of_a_mandate_are_told_at_once():
    why_not = refusal(check_mandate, "/", TOMORROW, TODAY)
    assert says(why_not, "up to 35")
    assert says(why_not, "cannot be in the future")


@pytest.mark.parametrize(
    ("signed_on", "last_used", "on", "spent"),
    [
        pytest.param(date(2023, 6, 1), None, TODAY, False, id="36 months after signing"),
        pytest.param(date(2023, 6, 1), None, TOMORROW, True, id="and a day"),
        pytest.param(date(2020, 1, 1), date(2023, 6, 1), TODAY, False, id="36 months after the last collection"),
        pytest.param(date(2020, 1, 1), date(2023, 6, 1), TOMORROW, True, id="and a day after that"),
        pytest.param(date(2025, 1, 1), date(2020, 1, 1), TODAY, False, id="signed again since"),
    ],
)
def test_an_unused_mandate_lapses(signed_on, last_used, on, spent):
    assert is_spent(signed_on, last_used, on, one_off=False, used=last_used is not None) is spent


@pytest.mark.parametrize(
    ("signed_on", "used", "spent"), [(TODAY, False, False), (TODAY, True, True), (date(2020, 1, 1), False, True)]
)
def test_a_mandate_for_one_collection_ends_with_it(signed_on, used, spent):
    assert is_spent(signed_on, None, TODAY, one_off=True, used=used) is spent


TOO_SOON = f"14 days' notice. Choose {shown(date(2026, 6, 15))} or later"


@pytest.mark.parametrize(("day", "why_not"), [(1, TOO_SOON), (14, TOO_SOON), (15, ""), (16, "")])
def test_members_are_told_two_weeks_before(day, why_not):
    assert says(refusal(check_collection_day, date(2026, 6, day), TODAY), why_not)


@pytest.mark.parametrize(
    ("collect_on", "first", "last"),
    [
        pytest.param(19, 5, 18, id="for Friday by Thursday"),
        pytest.param(20, 6, 19, id="for Saturday by Friday"),
        pytest.param(21, 7, 19, id="for Sunday by Friday"),
        pytest.param(22, 8, 19, id="for Monday by Friday"),
        pytest.param(23, 9, 22, id="for Tuesday by Monday"),
    ],
)
def test_when_the_bank_takes_the_file(collect_on, first, last):
    assert hand_in_days(date(2026, 6, collect_on)) == (date(2026, 6, first), date(2026, 6, last))


@pytest.mark.parametrize("state", BatchState)
@pytest.mark.parametrize(
    ("needed", "why_not"), [(BatchState.PREPARED, "already been sent or withdrawn"), (BatchState.SENT, "only once")]
)
def test_a_batch_is_sent_once_and_booked_once(state, needed, why_not):
    assert says(refusal(check_state, state, needed), "" if state is needed else why_not)


@pytest.mark.parametrize(
    ("collect_on", "last_day"),
    [
        (date(2026, 4, 7), date(2026, 4, 2)),
        (date(2027, 3, 30), date(2027, 3, 25)),
        (date(2038, 4, 27), date(2038, 4, 22)),
        (date(2026, 5, 4), date(2026, 4, 30)),
        (date(2028, 12, 27), date(2028, 12, 22)),
        (date(2029, 1, 2), date(2028, 12, 29)),
    ],
)
def test_no_bank_takes_the_file_on_a_holiday_of_target(collect_on, last_day):
    assert hand_in_days(collect_on)[1] == last_day


@pytest.mark.parametrize(("on", "lapsed"), [(date(2027, 3, 1), False), (date(2027, 3, 2), True)])
def test_36_months_are_months_of_the_calendar(on, lapsed):
    assert is_spent(date(2024, 3, 1), None, on, one_off=False, used=False) is lapsed
