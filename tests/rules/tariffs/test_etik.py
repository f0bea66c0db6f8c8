"""Companies 20,000 CZK (2018), half if joining after 1 July; expert, associated and honorary members exempt."""

import pytest

from govern.kernel.errors import InputError
from tests.rules.tariffs.material import amounts, document, run

TARIFF = document(
    name="ETIK",
    source="etikcz.cz",
    currency="CZK",
    rules=[
        {"name": "Companies", "for": {"class": "company"}, "components": [{"fixed": 20000}]},
        {
            "name": "Exempt",
            "for": {"class": ["expert", "associated", "honorary"]},
            "exempt": {"as": "zero", "reason": "Statutes", "approved_by": "General assembly"},
        },
    ],
    proration={"by": "half_year", "after": "1 July"},
)
HEADER = "code,class,joined"


def test_half_after_1_july():
    rows = [f"D{day},company,{day}" for day in ("2018-01-02", "2018-06-30", "2018-07-01", "2018-07-02", "2018-12-31")]
    found = amounts(TARIFF, HEADER, *rows, "OLD,company,2012-09-01", year=2018)
    assert list(found.values()) == ["20000", "20000", "20000", "10000", "10000", "20000"]


def test_exempt_members_pay_nothing_and_the_reason_is_kept():
    found = run(TARIFF, HEADER, "E,expert,2018-08-01", "T,Associated,2015-01-01", "H,honorary,", year=2018)
    assert [fee.amount_minor for fee in found.fees] == [0, 0, 0]
    assert found.fees[0].steps[0].text == "Nothing to pay: Statutes, approved by General assembly"


def test_nobody_is_exempt_without_reason_and_approver():
    bad = TARIFF | {
        "rules": [{"for": {"class": "expert"}, "exempt": {"as": "in_kind", "reason": "Hosts the meetings"}}]
    }
    with pytest.raises(InputError, match=r'rules\[1\]\.exempt: an exemption needs a "reason" and "approved_by"'):
        run(bad, HEADER, "E,expert,", year=2018)
