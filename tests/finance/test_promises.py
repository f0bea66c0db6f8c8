"""What departments promised, by instalment, beside what came; the board and the liaison see it."""

from datetime import date

import pytest

from govern.finance.ledger.actions import add_fund, close_fund, note_delivery, record_promise
from govern.finance.ledger.queries.reports import list_promises
from govern.finance.ledger.rules import FundKind
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError, RuleBrokenError
from tests import factories

TODAY = date(2026, 11, 20)
PARTS = [(date(2026, 9, 1), 16_800_00), (date(2027, 3, 1), 11_200_00)]


@pytest.fixture
def house(app, at_d):
    factories.cluster()
    health, tourism = factories.department("health", "Department of Health"), factories.department()
    seat = factories.seat(factories.body("BD", "Board"), 1, "Care")
    return {
        "department": health.id,
        "staff": (factories.staff().id, "staff"),
        "board": (factories.seat_holder(seat).id, f"seat:{seat.id}"),
        "health": (factories.liaison(health, "Ines").id, f"liaison:{health.id}"),
        "tourism": (factories.liaison(tourism).id, f"liaison:{tourism.id}"),
    }


def promised(house, parts=PARTS):
    return record_promise(
        SYSTEM, department_id=house["department"], fund="dues", what="Grant", document="Letter", parts=parts
    )


def test_promised_beside_delivered_with_the_days_nothing_covered(house):
    first, second = promised(house)
    assert [one.uncovered for one in list_promises(SYSTEM, TODAY)] == [80, 0]
    note_delivery(SYSTEM, first, on=date(2026, 9, 21), proof="Entry 7", today=TODAY)
    assert [one.uncovered for one in list_promises(SYSTEM, TODAY)] == [20, 0]
    with pytest.raises(RuleBrokenError, match="already received"):
        note_delivery(SYSTEM, first, on=TODAY, proof="", today=TODAY)
    with pytest.raises(InputError, match="today or an earlier day"):
        note_delivery(SYSTEM, second, on=date(2027, 3, 1), proof="", today=TODAY)
    with pytest.raises(InputError, match="Name the day"):
        promised(house, [])


def test_board_and_liaison_see_it_and_another_department_does_not(app, house):
    staff = app.test_client().as_user(*house["staff"])
    form = {"department": str(house["department"]), "fund": "dues", "what": "Grant 2027", "document": "Letter H-12"}
    wrong = staff.post("/ledger/promises", data=form | {"parts": "soon 5"})
    assert (wrong.status_code, "Line 1 must be a day" in wrong.text) == (422, True)
    parts = "2026-09-01 16800.00\n2027-03-01 11200.00\n2026-12-01"
    assert staff.post("/ledger/promises", data=form | {"parts": parts}).status_code == 303
    assert staff.get("/ledger/promises/1/deliver").status_code == 200
    came = staff.post("/ledger/promises/1/deliver", data={"on": "2026-09-21", "reason": "Entry 7"})
    assert came.status_code == 303
    for name in ("board", "health", "staff"):
        text = app.test_client().as_user(*house[name]).get("/ledger/promises").text
        assert "28,000.00" in text
        assert "20 days not covered" in text
        assert "in kind" in text
    other = app.test_client().as_user(*house["tourism"]).get("/ledger/promises").text
    assert "Grant 2027" not in other
    assert "Your department has promised nothing yet" in other  # another one did
    assert "/ledger/promises" in app.test_client().as_user(*house["health"]).get("/").text


def test_a_fund_stays_open_while_money_is_promised_for_it(house):
    fund = add_fund(SYSTEM, code="fair", name="Fair", kind=FundKind.JOINT)
    (part,) = record_promise(
        SYSTEM, department_id=house["department"], fund="fair", what="Grant", document="Letter", parts=PARTS[:1]
    )
    with pytest.raises(RuleBrokenError, match="still promised"):
        close_fund(SYSTEM, fund, on=TODAY)
    note_delivery(SYSTEM, part, on=TODAY, proof="Entry 7", today=TODAY)
    close_fund(SYSTEM, fund, on=TODAY)
    assert fund.closed_on == TODAY
