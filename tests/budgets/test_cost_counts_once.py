"""A cost counts once, whether its bill or its payment comes first, and the bank's list gives it its line."""

import io
import json
from datetime import date

import pytest
from sqlalchemy import delete, select

from govern.budgets.actions.statements import send_statement
from govern.budgets.queries.grants import get_grant
from govern.budgets.queries.spending import find_twice, list_uses, sum_spent
from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.booking import book_line
from govern.finance.banking.queries.bank_days import find_bank_days
from govern.finance.banking.queries.lines import list_open, load_row
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.banking.rules.parts import SettlingPart
from govern.finance.ledger.actions import chart
from govern.finance.ledger.actions.grants import book_deferrals
from govern.finance.ledger.actions.manual_entries import book_by_hand, book_opening, reverse_by_hand
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.models import Fund, Settlement
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.corrections import last_entry_id
from govern.finance.ledger.queries.debts import list_debts
from govern.finance.ledger.queries.entries import get_entry
from govern.finance.ledger.queries.grants import check_grants
from govern.finance.ledger.queries.periods import closing_points
from govern.finance.ledger.queries.promises import list_promises
from govern.finance.ledger.queries.scans import find_scan_id
from govern.finance.ledger.rules.chart import AccountKind
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.finance.ledger.rules.periods import list_doubts
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.overview.queries.accounts import work_out_figures
from govern.people.accounts.models import User
from tests.support import spending
from tests.support.banking import IBAN
from tests.support.bookings import save, shown_values
from tests.support.costs import at_bank, book_in_list, boxes, is_left_to_a_person, is_ticked, scan, send_cost, type_cost
from tests.support.pages import figures_in, has, leads_to, refusal
from tests.support.reviews import on_day

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

L1, L2 = "line:2026-L1", "line:2026-L2"
NOVEMBER, DECEMBER, JANUARY = date(2026, 11, 16), date(2026, 12, 15), date(2027, 1, 20)
YEAR_END = date(2026, 12, 31)
PRINTER = "Farol Printers"


@pytest.fixture
def people(app):
    found = spending.found()
    with on_day(150):
        add_account(SYSTEM, name="Main", number=IBAN, currency="EUR")
        yield found


@pytest.fixture
def staff(app, people):
    return app.test_client().as_user(*people["staff"])


def spent():
    return {code: minor for (_year, code), minor in sum_spent([2026]).items() if minor}


def owed():
    return [debt.minor for debt in list_debts()]


def by_hand(on, debit, credit, minor, text=PRINTER):
    legs = [LegDraft(debit, minor), LegDraft(credit, -minor)]
    return book_by_hand(SYSTEM, booked_on=on, text=text, document="Paper", legs=legs).id


def reopen(app, people, closing_id):
    asker, second = (app.test_client().as_user(*people[who]) for who in ("staff", "treasurer"))
    asker.post(f"/ledger/closings/{closing_id}/ask", data={"reason": "A late bill"})
    second.post(f"/ledger/closings/{closing_id}/reopen")


def correction_of(client, entry_id):
    return client.get(f"/bank/entries/{entry_id}/correct", follow_redirects=True)


def test_the_short_form_books_a_cost_and_a_refund_the_right_way_round(staff):
    assert leads_to(staff.get("/budgets/lines/2026-L2"), f"/ledger/costs/new?line={L2}")
    cost = type_cost(staff, NOVEMBER, PRINTER, "350", paid="1000", line=L2, invoice="7", file=scan())
    type_cost(staff, DECEMBER, PRINTER, "-50", paid="1010", line=L2)
    assert spent() == {"L2": 300_00}
    assert [balance_of(code) for code in ("1000", "1010", "6300")] == [-350_00, 50_00, 300_00]
    assert list_uses(cost) == [Use(L2, PRINTER, "7"), None]
    assert find_scan_id(cost) is not None


def test_a_line_keeps_the_account_of_its_last_cost(staff):
    type_cost(staff, NOVEMBER, "Hall", "10", line=L1)
    type_cost(staff, NOVEMBER, "Caterer", "20", line=L1, account="6100")
    type_cost(staff, NOVEMBER, "Taxi", "40", line=L1)
    assert (balance_of("6900"), balance_of("6100")) == (10_00, 60_00)


@pytest.mark.parametrize(
    "wrong", [{"line": ""}, {"account": "1000"}, {"paid": "4200"}, {"line": "line:2026-L9"}, {"paid": ""}]
)
def test_a_cost_that_cannot_be_booked_is_refused_and_stays_in_the_form(staff, wrong):
    answer = send_cost(staff, NOVEMBER, PRINTER, "350", **{"line": L2} | wrong)
    assert refusal(answer)
    assert shown_values(answer)["supplier"] == PRINTER
    assert last_entry_id() == 0


def test_a_form_that_is_sent_twice_records_one_cost(staff):
    page = staff.get("/ledger/costs/new")
    answers = [save(staff, page, supplier=PRINTER, amount="5", paid="1000", line=L1) for _press in range(2)]
    assert [answer.status_code for answer in answers] == [303, 303]
    assert spent() == {"L1": 5_00}


def test_decembers_invoice_is_settled_in_january_and_not_booked_as_last_time(staff):
    for day in (date(2026, 11, 2), NOVEMBER):
        book_in_list(staff, at_bank(day, PRINTER, "-2400.00"), L2)
    bill = type_cost(
        staff, DECEMBER, PRINTER, "2400", line=L2, invoice="PA-112", known="new", offered="entry-1 entry-2"
    )
    assert figures_in(staff.get("/ledger/"), "unpaid")[-1] == "2,400.00"
    line = at_bank(JANUARY, PRINTER.upper(), "-2400.00", "Invoice PA 112")
    assert is_ticked(staff, line)
    assert list(boxes(staff.get(f"/bank/lines/{line}")).values()) == [True]
    book_in_list(staff, line)
    assert (spent(), balance_of("2000"), balance_of("6300")) == ({"L2": 7200_00}, 0, 7200_00)
    assert leads_to(staff.get(f"/ledger/entries/{bill}"), f"/ledger/entries/{last_entry_id()}")
    assert not has(staff.get("/ledger/"), "unpaid")


@pytest.mark.parametrize(
    ("name", "amount", "text"),
    [(PRINTER, "-1000.00", ""), ("Factoring Ltd", "-2400.00", ""), (PRINTER, "-2400.00", "PA-113")],
)
def test_no_new_cost_is_ticked_while_an_unpaid_one_fits(staff, name, amount, text):
    book_in_list(staff, at_bank(date(2026, 5, 2), name, amount), L1)
    type_cost(staff, DECEMBER, PRINTER, "2400", line=L2, invoice="PA-112")
    line = at_bank(JANUARY, name, amount, text)
    assert is_left_to_a_person(staff, line)
    staff.post("/bank/queue", data={"line": f"{line}:", f"account-{line}": L2})
    assert len(list_open()) == 1
    assert list(boxes(staff.get(f"/bank/lines/{line}")).values()) == [False]


def test_a_bill_is_paid_in_parts_and_each_can_be_corrected(staff):
    type_cost(staff, NOVEMBER, PRINTER, "2400", line=L2, invoice="PA-112")
    first = at_bank(DECEMBER, PRINTER, "-1000.00", "PA-112 part")
    book_in_list(staff, first)
    assert (owed(), find_bank_days([1])) == ([1400_00], {})
    second = at_bank(JANUARY, PRINTER, "-1410.00")
    page = staff.get(f"/bank/lines/{second}")
    assert save(staff, page, {"account": "6800"}, known=list(boxes(page))).status_code == 303
    assert (owed(), balance_of("6800"), find_bank_days([1])) == ([], 10_00, {1: JANUARY})

    page = staff.get(f"/bank/lines/{first}/correct")
    assert list(boxes(page).values()) == [True]
    assert save(staff, page, {"use": L1}, known=[]).status_code == 303
    assert (owed(), spent()) == ([1000_00], {"L1": 1000_00, "L2": 2400_00})


def test_a_payment_is_recorded_from_the_page_of_its_cost(staff):
    bill = type_cost(staff, NOVEMBER, "Ana Reis, travel", "80", line=L1)
    address = f"/ledger/costs/new?debt={list_debts()[0].leg_id}"
    assert leads_to(staff.get(f"/ledger/entries/{bill}"), address)
    assert "80.00" in refusal(save(staff, staff.get(address), amount="90"))
    assert save(staff, staff.get(address), amount="30", paid="1010").status_code == 303
    stale = staff.get(address)
    assert save(staff, staff.get(address)).status_code == 303
    assert refusal(save(staff, stale))
    assert find_bank_days([bill]) == {}
    assert (owed(), spent(), balance_of("1010"), balance_of("1000")) == ([], {"L1": 80_00}, -30_00, -50_00)


def test_the_form_offers_a_booked_payment_while_it_is_typed_and_gives_it_the_bill(staff):
    book_in_list(staff, at_bank(DECEMBER, PRINTER, "-700.00"), "6200")
    typed = {"on": NOVEMBER, "supplier": "Farol", "amount": "700", "paid": "unpaid"}
    offer = staff.get("/ledger/costs/known", query_string=typed, headers={"HX-Request": "true"})
    assert boxes(offer) == {"entry-1": True}
    shown = typed | {"offered": "entry-1", "proposed": "entry-1"}
    assert staff.get("/ledger/costs/known", query_string=shown, headers={"HX-Request": "true"}).status_code == 204
    unticked = staff.get("/ledger/costs/known", query_string=typed | {"proposed": "entry-1"})
    assert boxes(unticked) == {"entry-1": False}
    both = send_cost(staff, NOVEMBER, "Farol", "700", line=L2, known=["entry-1", "new"], offered="entry-1")
    assert "but not both" in refusal(both)
    answer = send_cost(staff, NOVEMBER, "Farol", "700", line=L2, file=scan(), known="entry-1", offered="entry-1")
    assert answer.location == "/ledger/entries/1"
    assert (last_entry_id(), spent(), owed()) == (1, {"L2": 700_00}, [])
    assert find_scan_id(1) is not None


def test_a_bill_that_comes_after_its_payment_counts_in_its_own_year(staff):
    book_in_list(staff, at_bank(JANUARY, PRINTER, "-700.00"), L2)
    type_cost(staff, DECEMBER, PRINTER, "700", invoice="PA-9")
    assert (balance_of("6300", until=YEAR_END), balance_of("2000", until=YEAR_END)) == (700_00, -700_00)
    assert (spent(), balance_of("2000"), list_open(), list_unconfirmed()) == ({"L2": 700_00}, 0, [], [])


def test_a_bill_of_a_closed_year_goes_into_the_next_and_keeps_its_day(app, people, staff):
    closing_id = close_period(SYSTEM, name="2026", last_on=YEAR_END, today=JANUARY).id
    bill = type_cost(staff, DECEMBER, PRINTER, "700", line=L2)
    assert (balance_of("6300", until=YEAR_END), balance_of("6300")) == (0, 700_00)
    statement = send_statement(SYSTEM, people["departments"]["tourism"], until=JANUARY, chosen=[1])
    assert [cost["on"] for cost in json.loads(statement.content)["costs"]] == [str(DECEMBER)]
    address = f"/budgets/statements/{statement.id}"
    assert leads_to(staff.get(address), f"{address}/pdf")
    reopen(app, people, closing_id)
    doubts = len(list_doubts(closing_points(YEAR_END)))
    assert save(staff, correction_of(staff, bill)).status_code == 303
    assert len(list_doubts(closing_points(YEAR_END))) == doubts - 1
    assert (balance_of("6300", until=YEAR_END), balance_of("6300")) == (700_00, 700_00)


def test_a_paid_bill_with_another_number_is_not_ticked_as_a_payment(staff):
    type_cost(staff, NOVEMBER, PRINTER, "348", line=L1, invoice="BN-11")
    assert list(boxes(send_cost(staff, DECEMBER, PRINTER, "348", paid="1000", invoice="X4")).values()) == [False]


def test_repaying_what_a_closing_has_deferred_clears_that_debt(staff, people):
    payer = f"payer:{people['departments']['tourism']}"
    book_in_list(staff, at_bank(NOVEMBER, "Treasury", "900.00"), payer)
    deferrals, _points = check_grants([YEAR_END], None)
    book_deferrals(SYSTEM, deferrals)
    book_in_list(staff, at_bank(JANUARY, "Treasury", "-900.00"), payer)
    assert (balance_of("2200"), balance_of("4200")) == (0, 0)


def test_a_deposit_becomes_a_payment_of_its_bill(staff):
    book_in_list(staff, at_bank(NOVEMBER, PRINTER, "-1000.00", "Deposit"), L2)
    question = send_cost(staff, DECEMBER, PRINTER, "2400", line=L2)
    assert (boxes(question), last_entry_id()) == ({"entry-1": False}, 1)
    assert save(staff, question, known="entry-1").status_code == 303
    assert (spent(), owed(), list_open()) == ({"L2": 2400_00}, [1400_00], [])


def test_a_deposit_that_was_typed_with_its_receipt_is_offered_to_its_bill_and_can_be_corrected_into_a_payment(staff):
    deposit = type_cost(staff, NOVEMBER, PRINTER, "1000", paid="1010", line=L2, invoice="R-3", file=scan())
    question = send_cost(staff, DECEMBER, f"{PRINTER} Ltd", "2400", line=L2, invoice="PA-112")
    assert boxes(question) == {f"entry-{deposit}": False}
    assert refusal(save(staff, question))
    assert save(staff, question, known="new").status_code == 303
    page = correction_of(staff, deposit)
    assert list(boxes(page).values()) == [False]
    assert save(staff, page, known=list(boxes(page))).status_code == 303
    assert (spent(), owed(), balance_of("1010")) == ({"L2": 2400_00}, [1400_00], -1000_00)


def test_what_was_corrected_in_a_closed_year_does_not_count_twice_once_that_is_reopened(app, people, staff):
    typed = type_cost(staff, NOVEMBER, "Hall", "500", line=L1)
    line = at_bank(DECEMBER, PRINTER, "-700.00")
    book_in_list(staff, line, L2)
    closing_id = close_period(SYSTEM, name="2026", last_on=YEAR_END, today=JANUARY).id
    page = correction_of(staff, typed)
    assert has(page, "closed")
    assert save(staff, page, amount="550").status_code == 303
    replacement = last_entry_id()
    assert save(staff, staff.get(f"/bank/lines/{line}/correct"), {"text": "Posters"}).status_code == 303
    reopen(app, people, closing_id)

    assert refusal(save(staff, staff.get(f"/ledger/entries/{replacement}/correct"), booked_on=str(NOVEMBER)))
    assert save(staff, correction_of(staff, replacement), amount="560").status_code == 303
    assert save(staff, staff.get(f"/bank/lines/{line}/correct"), {"text": "Leaflets"}).status_code == 303
    assert [balance_of(code, until=YEAR_END) for code in ("6900", "6300", "1000")] == [500_00, 700_00, -700_00]


def test_a_credit_note_that_is_set_off_in_a_transfer_brings_no_money_in(staff):
    type_cost(staff, NOVEMBER, PRINTER, "3000", line=L2)
    type_cost(staff, NOVEMBER, PRINTER, "-500", line=L2)
    book_in_list(staff, at_bank(DECEMBER, PRINTER, "-2500.00"))
    [bank] = work_out_figures(YEAR_END, typed={}).cash
    assert (bank.debit, bank.credit, owed()) == (0, 2500_00, [])
    assert figures_in(staff.get("/ledger/years/2026"), "owed-outside") == ["1,250.00"]


def test_a_paid_cost_keeps_its_payment_when_either_is_corrected_and_cannot_be_reversed(staff):
    bill = type_cost(staff, NOVEMBER, PRINTER, "2400", line=L2, file=scan())
    payment = type_cost(staff, DECEMBER, PRINTER, "2400", paid="1010")
    assert refusal(save(staff, staff.get(f"/ledger/entries/{bill}/reverse"), reason="Twice"))
    assert refusal(save(staff, correction_of(staff, bill), paid="1000"))
    assert save(staff, correction_of(staff, bill), amount="2500", line=L1).status_code == 303
    assert (owed(), spent()) == ([100_00], {"L1": 2500_00})
    assert find_scan_id(last_entry_id()) is not None
    amounts = {"lines-0-debit": "2000", "lines-1-credit": "2000"}
    assert save(staff, correction_of(staff, payment), **amounts).status_code == 303
    assert [(debt.minor, debt.is_sure) for debt in list_debts()] == [(500_00, True)]
    assert save(staff, staff.get(f"/ledger/entries/{last_entry_id()}/reverse"), reason="Not paid").status_code == 303
    assert owed() == [2500_00]


def test_an_expense_claim_in_debits_and_credits_is_settled_on_its_own_account(staff):
    chart.add_account(SYSTEM, code="2010", name="Expense claims", kind=AccountKind.LIABILITY)
    by_hand(DECEMBER, "6100", "2010", 85_00, "Train tickets of Ana Reis")
    book_in_list(staff, at_bank(JANUARY, "ANA REIS", "-85.00"))
    assert (balance_of("2010"), balance_of("6100")) == (0, 85_00)


def test_older_payables_are_offered_unticked_and_only_while_their_account_has_a_balance(staff):
    by_hand(date(2026, 3, 1), "6200", "2000", 500_00)
    by_hand(date(2026, 4, 1), "2000", "1010", 500_00)
    by_hand(DECEMBER, "6200", "2000", 2400_00)
    db.session.execute(delete(Settlement))
    line = at_bank(JANUARY, PRINTER, "-2400.00")
    assert is_left_to_a_person(staff, line)
    assert list(boxes(staff.get(f"/bank/lines/{line}")).values()) == [False]
    by_hand(JANUARY, "2000", "1010", 2000_00)
    assert owed() == [400_00]
    by_hand(JANUARY, "2000", "1010", 400_00)
    assert owed() == []


def test_an_opening_balance_of_payables_is_settled_in_parts(staff):
    book_opening(SYSTEM, booked_on=date(2026, 1, 1), document="Old books", legs=[LegDraft("2000", -3000_00)])
    page = staff.get(f"/bank/lines/{at_bank(NOVEMBER, PRINTER, '-1200.00')}")
    question = save(staff, page, others=f"debt-{list_debts()[0].leg_id}")
    assert save(staff, question).status_code == 303
    assert owed() == [1800_00]


@pytest.mark.parametrize("choice", ["", "6300"])
def test_a_suppliers_refund_goes_back_to_the_line_of_its_cost(staff, choice):
    type_cost(staff, NOVEMBER, PRINTER, "3200", line=L2)
    book_in_list(staff, at_bank(DECEMBER, PRINTER, "-3200.00"))
    refund = at_bank(JANUARY, PRINTER, "400.00")
    assert not is_ticked(staff, refund)
    book_in_list(staff, refund, choice)
    assert spent() == {"L2": 2800_00}


def test_a_ministry_in_the_list_gets_its_fund_and_grants_without_a_payer_are_not_booked(staff, people):
    tourism = people["departments"]["tourism"]
    lines = [at_bank(NOVEMBER, name, "8500.00") for name in ("Treasury", "State Bank", "Cashier")]
    staff.post("/bank/queue", data={"line": f"{lines[0]}:", f"account-{lines[0]}": "4200"})
    assert balance_of("4200") == 0
    choices = {f"account-{line}": f"payer:{tourism}" for line in lines[:2]}
    staff.post("/bank/queue", data={"line": [f"{line}:" for line in lines[:2]], **choices})
    assert save(staff, staff.get(f"/bank/lines/{lines[2]}"), {"account": f"payer:{tourism}"}).status_code == 303
    assert get_grant(tourism).figures_on(JANUARY).paid == 25_500_00
    assert db.session.scalars(select(Fund.department_id).order_by(Fund.code)).all() == [None, tourism]


def test_the_page_of_a_transaction_needs_only_the_line_and_takes_the_scan(staff):
    page = staff.get(f"/bank/lines/{at_bank(NOVEMBER, PRINTER, '-350.00')}")
    assert refusal(save(staff, page, {"use": L2}, file=(io.BytesIO(b""), "bill.pdf")))
    assert save(staff, page, {"use": L2, "invoice": "7"}, file=scan()).status_code == 303
    assert list_uses(1) == [Use(L2, PRINTER, "7"), None]
    assert find_scan_id(1) is not None


def test_of_two_like_transactions_only_the_first_settles_the_bill(staff):
    type_cost(staff, NOVEMBER, "Quay Estates", "900", line=L1)
    first, second = (at_bank(day, "QUAY ESTATES", "-900.00") for day in (DECEMBER, JANUARY))
    assert (is_ticked(staff, first), is_ticked(staff, second)) == (True, False)


def test_a_bill_is_proposed_although_other_typed_money_of_its_supplier_waits_for_the_bank(staff):
    book_in_list(staff, at_bank(date(2026, 10, 1), "Shop", "-1.00"), L1)
    type_cost(staff, NOVEMBER, PRINTER, "891", paid="1000", line=L2)
    type_cost(staff, NOVEMBER, PRINTER, "357", line=L2)
    assert is_ticked(staff, at_bank(DECEMBER, PRINTER, "-357.00"))


def test_no_transaction_settles_more_than_is_open(staff):
    bill = type_cost(staff, NOVEMBER, PRINTER, "357", line=L2)
    line = load_row(at_bank(DECEMBER, PRINTER, "-400.00")).line
    with pytest.raises(RuleBrokenError, match=r"357\.00"):
        book_line(SYSTEM, line, [SettlingPart(list_debts()[0].leg_id, bill, -400_00)])


def test_the_treasurer_settles_a_suppliers_bill_but_not_her_own_claim(app, people, staff):
    treasurer = app.test_client().as_user(*people["treasurer"])
    name = db.session.get_one(User, people["treasurer"][0]).name
    type_cost(staff, NOVEMBER, name, "85", line=L1)
    type_cost(treasurer, NOVEMBER, PRINTER, "357", line=L1)
    book_in_list(treasurer, at_bank(DECEMBER, PRINTER, "-357.00"))
    address = f"/bank/lines/{at_bank(DECEMBER, '', '-85.00')}"
    assert (len(boxes(staff.get(address))), boxes(treasurer.get(address))) == (1, {})


def test_a_deposit_at_the_bank_is_corrected_into_a_payment_and_its_old_line_writes_nothing_off(staff):
    line = at_bank(NOVEMBER, PRINTER, "-900.00")
    book_in_list(staff, line, L2)
    type_cost(staff, DECEMBER, PRINTER, "3000", line=L2)
    page = staff.get(f"/bank/lines/{line}/correct")
    question = save(staff, page, known=list(boxes(page)))
    assert save(staff, question).status_code == 303
    assert (spent(), owed()) == ({"L2": 3000_00}, [2100_00])


def test_a_discount_is_taken_off_the_line_once_that_is_confirmed(staff):
    type_cost(staff, NOVEMBER, PRINTER, "3210.50", line=L2)
    page = staff.get(f"/bank/lines/{at_bank(DECEMBER, PRINTER, '-3200.00')}")
    question = save(staff, page, {"use": L2}, known=list(boxes(page)))
    assert "10.50" in refusal(question)
    assert save(staff, question).status_code == 303
    assert (spent(), owed()) == ({"L2": 3200_00}, [])


def test_a_promise_opens_the_fund_that_the_banks_list_then_uses(staff, people):
    tourism = people["departments"]["tourism"]
    promise = {"department": tourism, "what": "Fair", "document": "Agreement", "parts": "2026-11-20 900.00"}
    assert staff.post("/ledger/promises", data=promise).status_code == 303
    book_in_list(staff, at_bank(NOVEMBER, "Treasury", "900.00"), f"payer:{tourism}")
    assert [promised.came_on for promised in list_promises(SYSTEM, JANUARY)] == [NOVEMBER]


@pytest.mark.parametrize("paid", ["unpaid", "1000"])
def test_one_transfer_and_an_early_deposit_are_offered_to_bills_of_other_amounts(staff, paid):
    book_in_list(staff, at_bank(date(2026, 2, 2), PRINTER, "-300.00"), L2)
    book_in_list(staff, at_bank(DECEMBER, PRINTER, "-800.00"), L2)
    question = send_cost(staff, NOVEMBER, PRINTER, "200", paid=paid, invoice="A-1")
    assert boxes(question) == {"entry-2": False, "entry-1": False}
    assert save(staff, question, known="entry-2").status_code == 303
    question = send_cost(staff, NOVEMBER, PRINTER, "900", paid=paid, invoice="A-2")
    payments = [key for key in boxes(question) if key in {"entry-1", f"entry-{last_entry_id()}"}]
    assert save(staff, question, known=payments).status_code == 303
    assert (spent(), owed(), balance_of("1000"), list_open()) == ({"L2": 1100_00}, [], -1100_00, [])


def test_a_regular_payment_is_not_ticked_for_a_bill_without_its_number(staff):
    for day in (NOVEMBER, DECEMBER):
        book_in_list(staff, at_bank(day, "Cleaners", "-300.00"), L1)
    assert list(boxes(send_cost(staff, date(2026, 12, 13), "Cleaners", "300")).values()) == [False, False]


def test_another_line_books_nothing_in_the_next_year(staff):
    bill = type_cost(staff, NOVEMBER, PRINTER, "700", line=L1)
    close_period(SYSTEM, name="2026", last_on=YEAR_END, today=JANUARY)
    assert save(staff, correction_of(staff, bill), line=L2).status_code == 303
    assert (spent(), last_entry_id()) == ({"L2": 700_00}, bill)


def test_a_deposit_of_an_earlier_year_stays_there_and_the_bill_adds_the_rest(staff):
    book_in_list(staff, at_bank(NOVEMBER, PRINTER, "-800.00"), L2)
    question = send_cost(staff, JANUARY, PRINTER, "2000", paid="1000")
    assert save(staff, question, known="entry-1").status_code == 303
    assert (balance_of("6300", until=YEAR_END), balance_of("2000", until=YEAR_END)) == (800_00, 0)
    assert (spent(), owed(), balance_of("1000")) == ({"L2": 2000_00}, [1200_00], -800_00)


def test_the_accounts_say_what_was_paid_ahead_for_a_later_bill(staff):
    type_cost(staff, JANUARY, PRINTER, "2000", line=L2, invoice="PA-7")
    book_in_list(staff, at_bank(NOVEMBER, PRINTER, "-800.00", "PA-7"))
    assert figures_in(staff.get("/ledger/years/2026"), "paid-ahead") == ["800.00"]


def test_a_late_bill_that_is_joined_to_its_payment_keeps_its_day(staff):
    close_period(SYSTEM, name="2026", last_on=YEAR_END, today=JANUARY)
    book_in_list(staff, at_bank(JANUARY, PRINTER, "-700.00"), L2)
    bill = type_cost(staff, DECEMBER, PRINTER, "700")
    assert (shown_values(correction_of(staff, bill))["on"], spent(), owed()) == (str(DECEMBER), {"L2": 700_00}, [])


@pytest.mark.parametrize("paid", ["unpaid", "1000"])
def test_a_bill_that_comes_again_with_another_amount_is_pointed_out(staff, paid):
    bill = type_cost(staff, DECEMBER, PRINTER, "1200", paid=paid, line=L2, invoice="PA-7")
    question = send_cost(staff, DECEMBER, PRINTER, "1000", line=L2, invoice="PA-7")
    assert list(boxes(question)) == [f"entry-{bill}"]
    answer = save(staff, question, known=f"entry-{bill}")
    assert f"Correct entry {bill}." in refusal(answer)
    assert (spent(), last_entry_id()) == ({"L2": 1200_00}, bill)


def test_a_bill_without_a_number_is_offered_its_suppliers_other_bill_of_that_day(staff):
    bill = type_cost(staff, DECEMBER, PRINTER, "862", line=L2)
    assert boxes(send_cost(staff, DECEMBER, PRINTER, "826", line=L2)) == {f"entry-{bill}": False}


def record_bill_with_deposit(staff):
    book_in_list(staff, at_bank(NOVEMBER, PRINTER, "-800.00"), L2)
    question = send_cost(staff, JANUARY, PRINTER, "2000", invoice="PA-7")
    assert save(staff, question, known="entry-1").status_code == 303
    return last_entry_id()


@pytest.mark.parametrize(
    ("typed", "spent_minor", "owed_minor"),
    [
        ({"amount": "2100"}, 2100_00, 1300_00),
        ({"deposit": ""}, 2800_00, 2000_00),
        ({"amount": "800"}, 2000_00, 1200_00),
    ],
)
def test_a_bill_is_corrected_with_its_whole_amount_and_its_deposit(staff, typed, spent_minor, owed_minor):
    page = correction_of(staff, record_bill_with_deposit(staff))
    assert (shown_values(page)["amount"], shown_values(page)["deposit"]) == ("2000.00", "800.00")
    save(staff, page, **typed)
    assert (spent(), owed()) == ({"L2": spent_minor}, [owed_minor])


def test_a_bill_with_a_deposit_names_it_and_is_known_again(staff, people):
    bill = record_bill_with_deposit(staff)
    assert "800.00" in figures_in(staff.get(f"/ledger/entries/{bill}"), "facts")
    statement = send_statement(SYSTEM, people["departments"]["tourism"], until=JANUARY, chosen=[3])
    assert "800.00" in staff.get(f"/budgets/statements/{statement.id}").text
    assert type_cost(staff, JANUARY, PRINTER, "2000", invoice="PA-7") == bill
    assert (spent(), owed()) == ({"L2": 2000_00}, [1200_00])


@pytest.mark.parametrize("ticks_bill", [True, False])
def test_the_payment_of_a_bill_may_be_in_the_books_as_a_cost(staff, ticks_bill):
    book_in_list(staff, at_bank(DECEMBER, "Tax office", "-240.00"), L2)
    type_cost(staff, DECEMBER, PRINTER, "2000", line=L2)
    [debt] = list_debts()
    page = staff.get(f"/ledger/costs/new?debt={debt.leg_id}")
    question = save(staff, page, on=str(DECEMBER), amount="240")
    ticks = ["entry-1", f"debt-{debt.leg_id}"] if ticks_bill else ["entry-1"]
    assert save(staff, question, known=ticks, file=scan()).status_code == 303
    assert find_scan_id(last_entry_id()) is not None
    assert (spent(), owed(), balance_of("1000")) == ({"L2": 2000_00}, [1760_00], -240_00)
    assert list_open() == []


def test_a_deposit_is_proved_by_the_scan_of_its_bill(staff):
    book_in_list(staff, at_bank(NOVEMBER, PRINTER, "-800.00"), L2)
    save(staff, send_cost(staff, JANUARY, PRINTER, "2000"), known="entry-1", file=scan())
    assert find_scan_id(1) is not None


@pytest.mark.parametrize("is_net_booked", [True, False])
def test_the_tax_withheld_from_two_bills_is_not_proposed_as_a_new_cost(staff, is_net_booked):
    book_in_list(staff, at_bank(NOVEMBER, "Tax office", "-50.00"), L1)
    for number, amount, net in (("PA-1", "500", "-400.00"), ("PA-2", "1500", "-1200.00")):
        type_cost(staff, NOVEMBER, PRINTER, amount, line=L2, invoice=number)
        line_id = at_bank(DECEMBER, PRINTER, net, number)
        if is_net_booked:
            book_in_list(staff, line_id)
    assert is_left_to_a_person(staff, at_bank(JANUARY, "Tax office", "-400.00"))


@pytest.mark.parametrize("is_ticked_at_once", [True, False])
def test_withheld_tax_that_was_booked_before_its_bill_is_offered(staff, is_ticked_at_once):
    book_in_list(staff, at_bank(NOVEMBER, PRINTER, "-800.00"), L2)
    book_in_list(staff, at_bank(DECEMBER, "Tax office", "-200.00"), L2)
    question = send_cost(staff, NOVEMBER, PRINTER, "1000", paid="1000", line=L2)
    assert boxes(question) == {"entry-1": False, "entry-2": False}
    save(staff, question, known=["entry-1", "entry-2"] if is_ticked_at_once else "entry-1")
    if not is_ticked_at_once:
        page = staff.get(f"/ledger/costs/new?debt={list_debts()[0].leg_id}")
        assert "entry-2" in boxes(page)
        save(staff, page, known="entry-2")
    assert (spent(), owed(), balance_of("1000")) == ({"L2": 1000_00}, [], -1000_00)


def test_a_deposit_is_taken_off_one_bill_only_and_stays_while_that_stands(staff):
    bill = record_bill_with_deposit(staff)
    save(staff, correction_of(staff, bill), amount="2100")
    bill = last_entry_id()
    assert "entry-1" not in boxes(send_cost(staff, JANUARY, PRINTER, "1500", invoice="PA-9"))
    with pytest.raises(RuleBrokenError, match=rf"in entry {bill}\."):
        reverse_by_hand(SYSTEM, get_entry(1), booked_on=JANUARY, reason="Wrong")
    save(staff, correction_of(staff, bill), deposit="")
    assert "entry-1" in boxes(send_cost(staff, JANUARY, PRINTER, "1500", invoice="PA-9"))


@pytest.mark.parametrize("amounts", [["-800.00"], ["-300.00", "-500.00"]])
def test_deposits_that_add_up_to_their_bill_get_its_number_and_keep_their_line(staff, people, amounts):
    for amount in amounts:
        book_in_list(staff, at_bank(NOVEMBER, PRINTER, amount), L2)
    send_statement(SYSTEM, people["departments"]["tourism"], until=YEAR_END, chosen=[1])
    close_period(SYSTEM, name="2026", last_on=YEAR_END, today=JANUARY)
    question = send_cost(staff, JANUARY, PRINTER, "800", line=L1, invoice="PA-7")
    assert save(staff, question, known=list(boxes(question)), file=scan()).status_code == 303
    for entry_id in range(1, len(amounts) + 1):
        assert Use(L2, PRINTER, "PA-7") in list_uses(entry_id)
        assert find_scan_id(entry_id) is not None
    assert find_twice() == set()
    type_cost(staff, JANUARY, PRINTER, "800", line=L1, invoice="PA-7")
    assert (spent(), owed()) == ({"L2": 800_00}, [])


def test_one_payment_of_last_year_covers_two_bills(staff):
    book_in_list(staff, at_bank(NOVEMBER, PRINTER, "-2000.00"), L2)
    for number, amount in (("PA-1", "1200"), ("PA-2", "800")):
        question = send_cost(staff, JANUARY, PRINTER, amount, invoice=number)
        [key] = boxes(question)
        assert save(staff, question, known=key, file=scan()).status_code == 303
    assert (spent(), owed()) == ({"L2": 2000_00}, [])


def test_a_closing_points_out_a_bill_whose_rest_may_be_booked_as_a_cost(staff):
    type_cost(staff, NOVEMBER, PRINTER, "500", line=L2, invoice="PA-1")
    book_in_list(staff, at_bank(DECEMBER, PRINTER, "-377.00", "PA-1"))
    assert "123.00" in staff.get(f"/ledger/closings?last_on={YEAR_END}").text
