"""Budgets as accounting programs write them: long, with account numbers and totals at several levels."""

import pytest

from govern.budgets.rules.sheet_files import MOST_LINES, Setting, find_rows
from govern.budgets.rules.sheets import read_budget

SETTING = Setting(2027, "EUR", {})


def read(*rows):
    return read_budget(find_rows("\n".join(rows).replace("|", "\t").encode(), SETTING), SETTING)


def euros(reading):
    assert not reading.is_stopped
    return [sum(line.shares.values()) // 100 for line in reading.lines]


def test_rows_without_an_amount_do_not_count_as_lines():
    assert euros(read("Item|Amount", *["Unused|0"] * 1400, "Rent|70")) == [70]
    assert read("Item|Amount", *["Rent|7"] * (MOST_LINES + 1)).faults


def test_a_total_across_beats_account_numbers_and_outdented_rows_add_up_at_any_depth():
    found = read(
        "|Title|Xa|Xb|Total 2026",
        "RECEITAS TOTAIS||40|50|90",
        "3001|Aa|40|50|90",
        "DESPESAS TOTAIS||22|33|55",
        "Staff||10|14|24",
        "4001|Bb|5|7|12",
        "4003|Cc|5|7|12",
        "Office||12|19|31",
        "4002|Dd|12|19|31",
        *(f"410{number}|Unused {number}|0|0|0" for number in range(9)),
    )
    assert (found.income, [line.shares["own"] for line in found.lines]) == (90_00, [12_00, 12_00, 31_00])


def test_a_report_that_repeats_its_amounts_is_read_at_one_level():
    found = read("|001|0007|70", "|001|Rent|70", "|002|0008|5", "|002|Post|5", "|Office||75", "Jumla|||75")
    assert ([line.title for line in found.lines], euros(found), found.stated) == (["Rent", "Post"], [70, 5], 75_00)


@pytest.mark.parametrize("heading", ["Total", "Expenditure", "Budget 2027/28"])
def test_a_second_row_of_headings_is_no_difference(heading):
    assert euros(read("Item|Amount", f"Details|{heading}", "Rent|70", "Post|5", "Total|75")) == [70, 5]
