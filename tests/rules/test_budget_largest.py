"""A budget at a glance: which lines it names, and that nothing is lost beside them."""

import random

import pytest

from govern.budgets.rules.groups import join_title
from govern.budgets.rules.largest import compare_lines, find_unpaired, list_changes, list_largest
from govern.voting.votes.rules.subjects import SubjectDraft


def budget(*rows):
    """Lines from (title, amount), with codes that count the rows, as those of a sheet do."""
    return [SubjectDraft("budget_line", f"L{at}", title, minor, {}) for at, (title, minor) in enumerate(rows, 1)]


def test_the_largest_lines_stand_beside_those_that_they_continue_and_the_rest_is_one_row():
    now = budget(("Web", 10), ("Fairs", 500), ("Staff", 900), ("Audit", 20), ("Rent", 300), ("Print", 40))
    before = budget(
        ("Staff", 800), ("Fairs", 700), ("Rent", 300), ("Web", 5), ("Audit", 20), ("Print", 60), ("Gala", 90)
    )
    assert list_largest(compare_lines(now, before)) == [
        ("Staff", 900, 800),
        ("Fairs", 500, 700),
        ("Rent", 300, 300),
        ("Print", 40, 60),
        ("", 30, 115),
    ]


def test_a_fifth_and_last_line_keeps_its_name():
    lines = compare_lines(budget(*((f"Line {size}", size) for size in range(1, 6))), [])
    assert [row.title for row in list_largest(lines)] == ["Line 5", "Line 4", "Line 3", "Line 2", "Line 1"]


def test_new_and_dropped_lines_are_among_the_largest_changes_and_equal_ones_never():
    now = budget(("Staff", 900), ("Rent", 300), ("Fairs", 190))
    before = budget(("Staff", 900), ("Rent", 290))
    assert list_changes(compare_lines(now, before)) == [("Fairs", 190, 0), ("Rent", 300, 290)]
    assert list_changes(compare_lines(before, now)) == [("Fairs", 0, 190), ("Rent", 290, 300)]


def test_lines_that_may_be_renamed_are_neither_the_largest_changes_nor_a_cut_of_the_rest():
    before = budget(("Fairs", 600), ("Office", 250), ("Press trips", 120), ("Web", 200), ("Audit", 40))
    renamed = [("Fairs and congresses", 660), ("Secretariat", 270), ("Insurance", 150)]
    now = budget(("Web", 120), ("Audit", 40))
    now += [SubjectDraft("budget_line", f"N{at}", *row, {}) for at, row in enumerate([*renamed, ("Post", 9)])]
    lines = compare_lines(now, before)
    assert list_changes(lines) == [("Web", 120, 200)]
    assert [[line.change for line in side] for side in find_unpaired(lines)] == [[660, 270, 150, 9], [-600, -250, -120]]
    assert list_largest(lines)[-1] == ("", 49, 0)


def test_groups_take_the_place_of_lines_even_if_the_year_before_had_none():
    rows = [("Office", "Rent", 300), ("Office", "Staff", 400), ("Promotion", "Fairs", 500), ("", "Reserve", 50)]
    now = budget(*((join_title(group, name), minor) for group, name, minor in rows))
    before = budget(("Staff", 350), ("Rent", 300), ("Fairs", 600))
    assert list_largest(compare_lines(now, before)) == [("Office", 700, 650), ("Promotion", 500, 600), ("", 50, 0)]


def test_small_groups_do_not_hide_the_large_lines_that_have_none():
    now = budget((join_title("Office", "Pens"), 3), (join_title("Promotion", "Flags"), 5), ("Staff", 900))
    assert list_largest(compare_lines(now, []))[0] == ("Staff", 900, 0)


@pytest.mark.parametrize("seed", range(20))
def test_the_rows_add_up_to_both_budgets(seed):
    lot = random.Random(seed)  # noqa: S311 - the same cases in every run

    def draw():
        names = lot.sample(range(30), lot.randint(1, 15))
        return budget(
            *((join_title(lot.choice(["", *"ABCDEF"]), f"Cost {name}"), lot.randint(0, 99)) for name in names)
        )

    now, before = draw(), draw()
    lines = compare_lines(now, before)
    rows = list_largest(lines)
    assert sum(row.minor for row in rows) == sum(line.own_minor for line in now)
    assert sum(line.before for line in lines) == sum(line.own_minor for line in before)
    if not find_unpaired(lines):
        assert sum(row.before for row in rows) == sum(line.own_minor for line in before)
