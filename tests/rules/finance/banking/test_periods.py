"""The months and years that the text of a transfer names."""

import pytest

from govern.finance.banking.rules.periods import read_periods


@pytest.mark.parametrize(
    ("text", "months"),
    [
        ("2027-0001 April", [4]),
        ("RF31 2027 0001 MAY", [5]),
        ("Dues for May", [5]),
        ("TRF CLINIC NORTH FEB", [2]),
        ("subs mar27", [3]),
        ("Invoice Mar 2027", [3]),
        ("Sept. dues", [9]),
        ("January-February", [1, 2]),
        ("Jan \N{EN DASH} Mar 2027", [1, 2, 3]),
        ("Jan 27 - Mar 27", [1, 2, 3]),
        ("November 2026 to January 2027", [1, 11, 12]),
        ("January and March", [1, 3]),
        ("Quota de março", [3]),
        ("QUOTAS JAN A MAR", [1, 2, 3]),
        ("quota out/2027", [10]),
        ("Cuota de julio", [7]),
        ("enero a marzo de 2027", [1, 2, 3]),
        ("ŞUBAT AİDATI", [2]),
        ("2027 yılı Aralık ayı", [12]),
        ("Ekim aidatı", [10]),
        ("Dues 03/2027", [3]),
        ("3.2027", [3]),
        ("2027-03", [3]),
        ("01-03/2027", [1, 2, 3]),
        ("01/2027 - 03/2027", [1, 2, 3]),
        ("Q2 2027", [4, 5, 6]),
        ("2027Q2", [4, 5, 6]),
        ("1st quarter", [1, 2, 3]),
        ("cuota 3T", [7, 8, 9]),
        ("1.er trimestre", [1, 2, 3]),
        ("4.º trimestre", [10, 11, 12]),
        ("segundo semestre", [7, 8, 9, 10, 11, 12]),
        ("2. çeyrek", [4, 5, 6]),
    ],
)
def test_a_period_is_read_in_each_language(text, months):
    assert sorted(read_periods(text, 2027, ["Clinic North"]).months) == months


@pytest.mark.parametrize(
    "text",
    [
        "2027-0003",
        "Order of 09/03/2027",
        "2027-03-09",
        "9.3.2027",
        "Sent 9 February 2027",
        "February 9, 2027",
        "Rua 25 de Abril",
        "03/2019",
        "Paid by Marco Silva",
        "TRF JULIO SANTOS",
        "you may keep the rest",
        "paid out by head office",
        "set up by standing order",
        "ara hesaptan havale",
        "8feb3a",
        "Marchetti",
    ],
)
def test_a_day_a_number_or_an_everyday_word_is_no_period(text):
    assert not read_periods(text, 2027).months


@pytest.mark.parametrize(
    ("text", "name", "months"),
    [
        ("Cuota Clínica Mayo", "Clínica Mayo", []),
        ("CUOTA MAYO SL", "Clínica Mayo", []),
        ("Clínica Mayo cuota mayo 2027", "Clínica Mayo", [5]),
        ("Hotel do Mar fevereiro", "Hotel do Mar", [2]),
        ("October Labs", "October Labs Ltd", []),
        ("Clinic 1 April", "Clinic 1", [4]),
        ("Member T1", "T1", []),
        ("Invoice 12/2027", "12/2027", []),
    ],
)
def test_the_payers_name_and_numbers_are_no_period(text, name, months):
    assert sorted(read_periods(text, 2027, [name]).months) == months


@pytest.mark.parametrize(
    ("text", "years"),
    [("Dues 2027.", {2027}), ("2027-0001", set()), ("RF31 2027 0001", set()), ("9.3.2027", set()), ("No 2019", set())],
)
def test_a_year_counts_only_by_itself(text, years):
    assert read_periods(text, 2027).years == years
