"""600 + 11 per qualifying employee, cap 7,200; joining fee one annual fee; start-ups and patient associations 600."""

from tests.rules.tariffs.material import amounts, joining
from tests.support.tariffs import TARIFF

HEADER = "code,class,kind,joined,founded,start_up,employees,revenue"


def test_members_pay_by_employees_up_to_the_cap():
    rows = [f"E{n},full,company,2019-01-01,,no,{n}," for n in (0, 1, 100, 599, 600, 601, 5000)]
    assert amounts(TARIFF, HEADER, *rows) == {
        "E0": "600",
        "E1": "611",
        "E100": "1700",
        "E599": "7189",
        "E600": "7200",
        "E601": "7200",
        "E5000": "7200",
    }


def test_start_ups_pay_600_for_three_annual_fees_or_until_revenue():
    rows = [
        "S1,full,company,2024-02-01,2023-05-01,yes,10,",
        "S2,full,company,2023-02-01,2023-01-01,yes,10,no",
        "S3,full,company,2024-02-01,2023-05-01,yes,10,yes",
        "S4,full,company,2024-02-01,2023-05-01,yes,11,no",
        "S5,full,company,2024-02-01,2021-01-01,yes,10,no",
        "S6,full,company,2024-02-01,2021-01-02,yes,10,no",
    ]
    found = amounts(TARIFF, HEADER, *rows)
    assert found == {"S1": "600", "S2": "710", "S3": "710", "S4": "721", "S5": "710", "S6": "600"}


def test_others_and_the_joining_fee():
    rows = [
        "A,adherent,company,2026-04-01,,no,9999,",
        "P,full,patient association,2026-04-01,,no,3,",
        "N,full,company,2026-04-01,,no,20,",
        "S,full,company,2026-04-01,2025-01-01,yes,2,",
        "O,full,company,2025-12-31,,no,20,",
    ]
    assert amounts(TARIFF, HEADER, *rows) == {"A": "2500", "P": "600", "N": "820", "S": "600", "O": "820"}
    assert joining(TARIFF, HEADER, *rows) == {"A": "2500", "P": "0", "N": "820", "S": "0", "O": "0"}
