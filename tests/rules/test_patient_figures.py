"""What competitors may learn of each other's patients, and how a member's numbers are read."""

from datetime import date
from itertools import combinations
from random import Random

import pytest

from govern.kernel.errors import InputError
from govern.patients.rules.disclosure import add_up, find_owners, is_safe
from govern.patients.rules.figures import Figures, is_surprising, read_count
from govern.patients.rules.notes import check_names_nobody, check_note
from govern.patients.rules.pasting import TOTAL_NAMES, name_market, read_pasted
from govern.patients.rules.rounds import first_day_of_result

MARKETS = ("UK", "Germany", "Gulf", "Nordic")
LABELS = {"patients": TOTAL_NAMES, "uk": ["United Kingdom"], "at": ["Áustria"]}


@pytest.mark.parametrize(
    ("contributions", "shown"),
    [
        ([10, 10, 10, 10, 10], True),
        ([10, 10, 10, 10], False),
        ([10, 10, 10, 10, 0, 0], False),
        # The second largest would take the largest for 120 or for 121.
        ([100, 90, 10, 5, 5], False),
        ([100, 90, 10, 6, 5], True),
        # One hospital has 60 %, and still nobody can tell how many.
        ([600, 100, 100, 100, 100], True),
    ],
)
def test_a_sum_needs_five_members_and_must_keep_the_runner_up_guessing(contributions, shown):
    assert is_safe(contributions) is shown


def test_a_market_is_given_up_where_the_rest_would_be_one_members_figure():
    answers = {member: Figures(30, {"UK": 20, "Germany": 10}) for member in range(6)}
    answers[0] = Figures(37, {"UK": 20, "Germany": 10})
    sums = add_up(answers, ["UK", "Germany"], {})
    assert (sums.patients, sums.markets, sums.other) == (187, {"UK": 120}, 67)


def test_members_that_merged_count_as_one():
    answers = {member: Figures(10, nights=10) for member in range(5)}
    assert add_up(answers, [], {}).patients == 50
    merged = add_up(answers, [], {4: 3})
    assert (merged.patients, merged.nights) == (None, None)


def random_round(chance):
    answers = {}
    for member in range(chance.choice([3, 5, 6, 8, 12, 25])):
        size = chance.choice([0, 3, 20, 20, 60, 60, 60, 2000])
        markets = {name: chance.choice([0, 1, 1, 1]) * chance.randint(0, size) for name in MARKETS}
        total = sum(markets.values()) + chance.choice([0, chance.randint(0, size)])
        knows_where = chance.random() < 0.9
        answers[member] = Figures(total, markets if knows_where else {}, chance.choice([None, 0, size * 7]))
    # The last two gave no answer, and can still be the link between others.
    members = range(len(answers) + 2)
    heirs = {member: chance.choice([0, 1]) for member in members[2:] if chance.random() < 0.1}
    groups = [frozenset(chance.sample(members, chance.randint(2, 4))) for _ in range(chance.randint(0, 3))]
    return answers, groups, heirs


def spread_knowledge(ties):
    """Pass the highest id along every tie until nothing changes."""
    owners = {member: member for tie in ties for member in tie}
    while uneven := [tie for tie in ties if len({owners[member] for member in tie}) > 1]:
        owners |= dict.fromkeys(uneven[0], max(owners[member] for member in uneven[0]))
    return owners


def gives_nobody_away(by_member, owners):
    """Worked out as a rival would: the sum, less its own figure, as an estimate of the largest."""
    by_owner = {}
    for member, number in by_member.items():
        owner = owners.get(member, member)
        by_owner[owner] = by_owner.get(owner, 0) + number
    numbers = sorted(number for number in by_owner.values() if number)
    if len(numbers) < 5:
        return False
    estimate = sum(numbers) - numbers[-2]
    return 100 * estimate > 120 * numbers[-1]


def test_nothing_that_is_shown_and_no_sum_or_difference_of_it_gives_a_member_away():
    chance = Random(20261227)  # noqa: S311 - seeded
    kinds = set()
    changed_by_groups = 0
    for _round in range(1500):
        answers, groups, heirs = random_round(chance)
        sums = add_up(answers, MARKETS, find_owners(groups, heirs))
        owners = spread_knowledge([*groups, *heirs.items()])
        changed_by_groups += sums != add_up(answers, MARKETS, heirs)
        totals = {member: figures.patients for member, figures in answers.items()}
        nights = {member: figures.nights or 0 for member, figures in answers.items()}
        # Nothing is hidden without need either.
        assert sums.patients == (sum(totals.values()) if gives_nobody_away(totals, owners) else None)
        assert sums.nights == (sum(nights.values()) if gives_nobody_away(nights, owners) else None)
        kinds.add((sums.patients is None, len(sums.markets)))
        if not sums.markets:
            assert sums.other is None
            continue
        assert sum(sums.markets.values()) + sums.other == sums.patients
        for size in range(1, len(sums.markets) + 1):
            for chosen in combinations(sums.markets, size):
                added = {member: sum(one.markets.get(name, 0) for name in chosen) for member, one in answers.items()}
                rest = {member: totals[member] - added[member] for member in answers}
                assert sum(added.values()) == sum(sums.markets[name] for name in chosen)
                assert gives_nobody_away(added, owners)
                assert gives_nobody_away(rest, owners)
    assert changed_by_groups > 100
    assert kinds == {(True, 0), *((False, shown) for shown in range(5))}


@pytest.mark.parametrize(("closes_on", "first"), [("2027-01-31", "2027-04-01"), ("2027-04-01", "2027-04-02")])
def test_a_result_waits_for_the_last_answer_and_three_months_after_the_year(closes_on, first):
    assert first_day_of_result(2026, date.fromisoformat(closes_on)) == date.fromisoformat(first)


def test_people_are_counted_in_whole_numbers_however_thousands_are_written():
    assert [read_count(text) for text in ("1200", "1,200", "1.200", "1\u00a0200", " 0 ")] == [1200] * 4 + [0]
    assert {read_count(text) for text in ("1.2", "12,00", "0.500", "-3", "about 40", "", "1,200.000", "1e3")} == {None}


def test_a_figure_three_times_off_is_worth_a_question():
    assert all(is_surprising(*pair) for pair in [(4900, 497), (51, 497), (360, 120), (40, 120), (0, 120)])
    assert not any(is_surprising(*pair) for pair in [(359, 120), (41, 120), (2, 0), (120, None)])


@pytest.mark.parametrize(
    "cells",
    [
        "Country\tPatients\r\nunited kingdom\t1,200\r\nAUSTRIA\t0\r\nItaly\t7\r\n\r\nTotal\t1 500\r\n",
        "Country;Patients;Share%\nAustria;0;0\nItaly;7;1\nUnited Kingdom;1200;80\nTotal;1500;100",
        "Country;Q1;Q2;Grand Total\nAustria;;;0\nItaly;7;;7\nUnited Kingdom;700;500;1200\nTotal;900;600;1500",
        "Italy\tUnited Kingdom\tÁustria\tTotal\n7\t1200\t0\t1500",
        "Year\t(All)\n\t\nRow Labels\tCount of ID\nAustria\t -   \nItaly\t7\nUnited Kingdom\t1200\nGrand Total\t1500",
        "\tPaís\tTotal\t\n\tÁustria\t\u2013\t\n\tItaly\t7,00\t\n\tUnited Kingdom\t1.200,00\t\n\tTotal Geral\t1.500,00",
        "\tColumn Labels\n\tAustria\tItaly\tUnited Kingdom\tTotal Result\nCount of ID\t-\t7\t1200\t1500",
        "Country;2024;2025;Total\nAustria;5;0;5\nItaly;1;7;8\nUnited Kingdom;9;1200;1209\nTotal;15;1500;1515",
        "Year\tAustria\tItaly\tUnited Kingdom\tTotal\n2025\t0\t7\t1200\t1500\n2026\t1\t1\t1\t3",
    ],
)
def test_pasted_cells_are_matched_by_name_and_the_rest_is_named(cells):
    assert read_pasted(cells, LABELS, 2025) == ({"uk": 1200, "at": 0, "patients": 1500}, ["Italy"])


@pytest.mark.parametrize(
    ("cells", "why"),
    [
        ("1500\n1200\n0", "two columns"),
        ("Total\t1400\t1500", "two columns"),
        ("Total\t9\nTotal\t8", "twice"),
        ("Total\t9\nAustria\t", "missing or is not a whole number"),
        ("Total\t9\nAustria\t-3", "missing or is not a whole number"),
        ("Total\t9\nAustria\tn/a", "missing or is not a whole number"),
        ("Total\t9.50", "missing or is not a whole number"),
        ("Country\t2024\nAustria\t1", "refers to 2024, but this form is for 2025. Paste the figures for 2025"),
        ("Country;2023;2024;Total\nAustria;1;2;3", "refers to 2023 and 2024, but"),
        ("Country;2024;;2025;\n;H1;H2;H1;H2\nAustria;1;2;3;4", "two columns"),
        ("Country;2025;2025\nAustria;1;2", "two columns"),
        ("Country;Q1;Q2;Total\nAustria;1;2;4", "two columns"),
        ("Spain\t9", "None of the labels you pasted matches"),
    ],
)
def test_cells_whose_meaning_is_not_proved_are_refused(cells, why):
    with pytest.raises(InputError, match=why):
        read_pasted(cells, LABELS, 2025)


def test_a_title_above_the_headings_does_not_hide_their_year():
    with pytest.raises(InputError, match="2024"):
        read_pasted("Patients from abroad\t\nCountry\t2024\nAustria\t7", LABELS, 2025)
    assert read_pasted("Patients\t\t\nCountry\t2024\t2025\nAustria\t7\t9", LABELS, 2025).numbers == {"at": 9}


def test_a_number_of_patients_may_look_like_a_year():
    assert read_pasted("Total\t2024\nAustria\t2019", LABELS, 2025).numbers == {"patients": 2024, "at": 2019}


@pytest.mark.parametrize(
    ("market", "pasted"),
    [("UK", "Reino Unido"), ("USA", "United States"), ("United States", "U.S.A."), ("Germany", "ALMANYA")],
)
def test_a_country_is_known_by_its_short_name_too(market, pasted):
    assert read_pasted(f"{pasted}\t7", {"it": name_market(market, [market])}, 2025).numbers == {"it": 7}


def is_accepted(note):
    try:
        check_note(note, 2025, date(2026, 11, 20))
    except InputError:
        return False
    return True


def test_a_note_may_name_years_and_epidemics_but_no_figure():
    harmless = ["the 2025 total is too high", "COVID-19", "Covid19 hit 2020-2021, and Q1.", "O total de 2025 é alto."]
    figures = ["2848", "2,025", "About 10% less", "UK-360", "COVID-190", "Two thousand", "½", "2025.5"]
    like_years = ["It should be 2024.", "We had 2019 patients", "O total foi de 2020"]
    sizes = ["One clinic added an extra zero.", "It is ten times too high", "Falta um dígito"]
    harmless += ["El total de pacientes de 2025 es alto.", "2025 toplamı yanlış."]
    figures += ["Sobran doscientos", "Fueron 2020", "İki BİN fazla"]
    sizes += ["Hay un cero de más", "Fazladan bir sıfır var"]
    assert list(filter(is_accepted, harmless + figures + like_years + sizes)) == harmless


def test_a_note_cannot_use_the_word_that_tells_one_member_from_the_others():
    members = ["Clínica Sorriso, Lda.", "Clínica do Tejo", "Total Care"]
    check_names_nobody("Clínica errada: the total is wrong.", members)
    with pytest.raises(InputError, match="“Sorriso” is part of a member's name"):
        check_names_nobody("Sorriso made a mistake", members)
