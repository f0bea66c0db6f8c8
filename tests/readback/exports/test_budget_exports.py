"""The budget as a sheet, and the statement that tells a department how its money was used."""

import re

import pytest

from tests.support import spending
from tests.support.readback import pdf_text
from tests.support.reviews import on_day
from tests.support.sheets import columns, read_sheet

pytestmark = pytest.mark.ci


@pytest.fixture
def house(lite_app):
    found = spending.found()
    with on_day(spending.FREE):
        yield found


@pytest.mark.reads_back("export:budgets.export")
def test_the_sheet_has_the_lines_as_they_were_decided(lite_app, house):
    rows = read_sheet(lite_app.test_client().as_user(*house["member"]), "/budgets/2026/export")
    assert columns(
        rows, "Code", "Title", "Cluster's contribution", "Department of Tourism", "Department of Health", "Total"
    ) == [
        ("L1", "Line L1", "38000.00", "0.00", "0.00", "38000.00"),
        ("L2", "Line L2", "18000.00", "18000.00", "0.00", "36000.00"),
        ("L6", "Line L6", "6000.00", "8000.00", "10000.00", "24000.00"),
        ("", "Total", "62000.00", "26000.00", "10000.00", "98000.00"),
    ]


@pytest.mark.reads_back("pdf:budgets/statement.html")
def test_the_statement_has_each_cost_with_the_share_of_the_department(lite_app, house):
    treasurer, liaison = (lite_app.test_client().as_user(*house[who]) for who in ("treasurer", "tourism"))
    send = f"/budgets/departments/{house['departments']['tourism']}/next"
    spending.booked(treasurer, "1000.01", "line:2026-L2")
    treasurer.post(send, data={"cost": "1"})
    spending.booked(treasurer, "2400.00", "line:2026-L6", text="Stand", invoice="4712")
    treasurer.post(send, data={"cost": "3"})
    first, second = (pdf_text(liaison.get(f"/budgets/statements/{key}/pdf").data) for key in (1, 2))
    for said in ("Department of Tourism", "Sun 8 Nov 2026", "Leaflets, Thu 5 Nov 2026", "Farol Printers", "4711"):
        assert said in first
    # Half of the line is the department's; the odd cent is the cluster's.
    assert "Total 1,000.01 500.00" in first
    assert "Total 2,400.00 800.00" in second
    # Claimed before, now and in all; agreed, paid, used and still owed.
    assert (
        " ".join(re.findall(r"[\d,]+\.\d\d", second)[-7:]) == "500.00 800.00 1,300.00 26,000.00 0.00 1,300.00 1,300.00"
    )
