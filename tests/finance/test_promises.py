"""What departments promised, by instalment, beside what came; the board and the liaison see it."""

from datetime import date

import pytest

from govern.finance.ledger.actions.chart import add_fund, close_fund
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.actions.promises import note_delivery, record_promise
from govern.finance.ledger.queries.chart import get_fund
from govern.finance.ledger.queries.promises import list_promises
from govern.finance.ledger.rules.chart import BANK, FundKind
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError, RuleBrokenError
from tests.support import factories
from tests.support.pages import figures, is_empty, refusal

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
PARTS = [(date(2026, 9, 1), 16_800_00), (date(2027, 3, 1), 11_200_00)]


@pytest.fixture
def house(app, at_d):
    factories.cluster()
    health, tourism = factories.department("health", "Department of Health"), factories.department()
    seat = factories.seat(factories.body("BD", "Board"), 1, "Care")
    add_fund(SYSTEM, code="grant", name="Grant", kind=FundKind.GRANT, department_id=health.id)
    factories.db.session.commit()
    return {
        "department": health.id,
        "staff": (factories.staff().id, "staff"),
        "board": (factories.seat_holder(seat).id, f"seat:{seat.id}"),
        "health": (factories.liaison(health, "Ines").id, f"liaison:{health.id}"),
        "tourism": (factories.liaison(tourism).id, f"liaison:{tourism.id}"),
    }


def promised(house, parts=PARTS, fund="grant"):
    return record_promise(
        SYSTEM, department_id=house["department"], fund=fund, what="Grant", document="Letter", parts=parts
    )


def pay(day, minor, account=BANK):
    legs = [LegDraft(account, minor, fund="grant"), LegDraft("4200", -minor, fund="grant")]
    book_by_hand(SYSTEM, booked_on=day, text="Grant", document="Statement", legs=legs)


def test_the_books_say_what_came_and_for_how_many_days_nothing_covered_it(house):
    first, _second = promised(house)
    pay(date(2026, 2, 1), 20_000_00)  # long before: another grant
    pay(date(2026, 9, 11), 16_000_00)
    assert [one.uncovered for one in list_promises(SYSTEM, TODAY)] == [80, 0]
    pay(date(2026, 9, 21), 800_00)
    assert [(one.uncovered, one.paid) for one in list_promises(SYSTEM, TODAY)] == [(20, 36_800_00), (0, 36_800_00)]
    pay(date(2026, 9, 22), -1)  # a repayment uncovers nothing
    assert [one.came_on for one in list_promises(SYSTEM, TODAY)] == [date(2026, 9, 21), None]
    with pytest.raises(RuleBrokenError, match="Record this money"):
        note_delivery(SYSTEM, first, on=TODAY, proof="", today=TODAY)
    with pytest.raises(InputError, match="fund that belongs to this funder"):
        promised(house, fund="dues")


def test_help_in_kind_is_marked_by_hand(house):
    (venue,) = promised(house, [(date(2026, 9, 1), 0)], fund="dues")
    with pytest.raises(InputError, match="today or an earlier date"):
        note_delivery(SYSTEM, venue, on=date(2027, 3, 1), proof="", today=TODAY)
    note_delivery(SYSTEM, venue, on=date(2026, 9, 21), proof="Letter", today=TODAY)
    assert [one.uncovered for one in list_promises(SYSTEM, TODAY)] == [20]
    with pytest.raises(RuleBrokenError, match="already been marked as received"):
        note_delivery(SYSTEM, venue, on=TODAY, proof="", today=TODAY)
    with pytest.raises(InputError, match="Enter the date"):
        promised(house, [])


def test_help_in_kind_can_be_marked_on_the_day_it_comes_but_not_the_day_before(house):
    (venue,) = promised(house, [(date(2026, 9, 1), 0)], fund="dues")
    with pytest.raises(InputError):
        note_delivery(SYSTEM, venue, on=date(2026, 11, 21), proof="Letter", today=TODAY)
    note_delivery(SYSTEM, venue, on=TODAY, proof="Letter", today=TODAY)
    assert venue.delivered_on == TODAY


def test_board_and_liaison_see_it_and_another_department_does_not(app, house):
    staff = app.test_client().as_user(*house["staff"])
    form = {"department": str(house["department"]), "fund": "grant", "what": "Grant 2027", "document": "Letter H-12"}
    wrong = staff.post("/ledger/promises", data=form | {"parts": "soon 5"})
    assert figures(refusal(wrong))[0] == "1"
    parts = "2026-09-01 16800.00\n2027-03-01 11200.00\n2026-09-01"
    assert staff.post("/ledger/promises", data=form | {"parts": parts}).status_code == 303
    assert staff.get("/ledger/promises/1/deliver").status_code == 200
    came = staff.post("/ledger/promises/1/deliver", data={"on": "2026-09-21", "reason": "Letter"})
    assert came.status_code == 303
    for name in ("board", "health", "staff"):
        text = app.test_client().as_user(*house[name]).get("/ledger/promises").text
        assert "28,000.00" in text
        assert "20 days late" in text
        assert "in kind" in text
    other = app.test_client().as_user(*house["tourism"]).get("/ledger/promises").text
    assert "Grant 2027" not in other
    assert is_empty(other, "none")  # another one did
    assert "/ledger/promises" in app.test_client().as_user(*house["health"]).get("/").text


def test_a_fund_stays_open_while_money_is_promised_for_it(house):
    fund = get_fund("grant")
    promised(house, PARTS[:1])
    with pytest.raises(RuleBrokenError, match="A grant for this fund is still outstanding"):
        close_fund(SYSTEM, fund, on=TODAY)
    pay(date(2026, 9, 1), 16_800_00, account="6200")
    close_fund(SYSTEM, fund, on=TODAY)
    assert fund.closed_on == TODAY


def test_the_mark_of_help_in_kind_can_be_taken_back(app, house):
    (venue,) = promised(house, [(date(2026, 9, 1), 0)], fund="dues")
    note_delivery(SYSTEM, venue, on=date(2026, 9, 21), proof="Letter", today=TODAY)
    staff = app.test_client().as_user(*house["staff"])
    assert staff.post(f"/ledger/promises/{venue.id}/undo").status_code == 303
    assert [one.uncovered for one in list_promises(SYSTEM, TODAY)] == [80]
