"""A closed year gives the same accounts until it is reopened, and every figure in them is explained."""

import re
from datetime import date

import pytest
from sqlalchemy import delete, select, update

from govern.budgets.actions.costs import assign_cost
from govern.budgets.actions.statements import send_statement
from govern.budgets.models import Booking
from govern.budgets.queries.spending import list_costs_without_line
from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.ledger.actions.chart import add_fund
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.rules.chart import FundKind
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.full_export.queries.finances import list_use_statements
from govern.kernel.actor import SYSTEM
from govern.overview.models import ClosedYear
from govern.services.cluster.queries import today_here
from tests.support import spending as story
from tests.support.banking import IBAN, bring_statement
from tests.support.bookings import confirm_entry, save, type_cost
from tests.support.pages import figures_in, has, text_in
from tests.support.reviews import on_day

pytestmark = pytest.mark.ci

ACCOUNTS = "/ledger/years/2026"
NOVEMBER, END = date(2026, 11, 5), date(2026, 12, 31)


@pytest.fixture
def house(app):
    found = story.found()
    with on_day(500):
        yield found


@pytest.fixture
def treasurer(app, house):
    return app.test_client().as_user(*house["treasurer"])


def spend(euros, line="L2", on=NOVEMBER):
    use = Use(f"line:2026-{line}") if line else None
    legs = [LegDraft("6300", euros * 100, use=use), LegDraft("1000", -euros * 100)]
    book_by_hand(SYSTEM, booked_on=on, text="Leaflets", document="Bill", legs=legs)


def close(last_on):
    return close_period(SYSTEM, name=str(last_on), last_on=last_on, today=today_here()).id


def amounts_in(page, table):
    return re.findall(r"-?[\d,]+\.\d\d", text_in(page, table))


def spent(page):
    return amounts_in(page, "budget")[-1]


def test_the_accounts_stay_until_they_are_reopened_and_are_stored_anew(app, house, treasurer):
    spend(900)
    spend(12, line="")
    closing_id = close(END)
    signed = treasurer.get(ACCOUNTS).text
    assert (spent(signed), figures_in(signed, "other-costs")) == ("900.00", ["12.00"])

    [fee] = list_costs_without_line(2026)
    assign_cost(SYSTEM, fee.id, Use("line:2026-L2"))
    spend(1100, on=date(2027, 1, 1))
    assert treasurer.get(ACCOUNTS).text == signed

    treasurer.post(f"/ledger/closings/{closing_id}/ask", data={"reason": "A late bill"})
    app.test_client().as_user(*house["staff"]).post(f"/ledger/closings/{closing_id}/reopen")
    spend(88)
    close(END)
    assert spent(treasurer.get(ACCOUNTS)) == "1,000.00"


def test_each_year_is_stored_by_the_closing_that_covers_its_last_day(house):
    spend(5, line="", on=date(2024, 3, 1))
    close(date(2024, 6, 30))
    several = close(date(2026, 6, 30))
    rest = close(date(2027, 1, 31))
    stored = db.session.execute(select(ClosedYear.year, ClosedYear.closing_id).order_by(ClosedYear.year)).all()
    assert stored == [(2024, several), (2025, several), (2026, rest)]


@pytest.mark.parametrize("is_closed", [False, True])
def test_without_stored_figures_only_the_year_s_own_entries_are_spent(treasurer, is_closed):
    spend(70, on=date(2025, 12, 20))
    spend(900)
    spend(-40, line="")
    if is_closed:
        close(END)
        # As earlier versions left it.
        db.session.execute(delete(ClosedYear))
    spend(1100, on=date(2027, 1, 1))
    page = treasurer.get(ACCOUNTS)
    assert spent(page) == "900.00"
    assert (figures_in(page, "other-refunds"), figures_in(page, "spent-before")) == (["40.00"], ["70.00"])


def test_the_accounts_say_why_the_bank_held_more_and_name_no_entry(treasurer):
    add_account(SYSTEM, name="Main account", number=IBAN, currency="EUR")
    lines = (date(2026, 12, 1), -30_00, "Clinic Aurora"), (date(2027, 1, 20), -700_00, "Stand")
    _open, paid = bring_statement(date(2027, 1, 31), *lines)
    confirm_entry(paid, type_cost(date(2026, 12, 28), 700_00, text="Stand of Clinic Aurora").id)
    running = treasurer.get(ACCOUNTS)
    close(END)
    page = treasurer.get(ACCOUNTS)
    assert text_in(page, "bank-1") == text_in(running, "bank-1")
    assert amounts_in(page, "bank-1") == ["-30.00", "30.00", "-700.00", "-700.00"]
    assert "Aurora" not in page.text


def test_a_balance_that_was_typed_at_the_closing_is_compared_too(treasurer):
    spend(-500, line="")
    asked = treasurer.post("/ledger/closings", data={"last_on": "2026-12-31", "balance_1000": "480"})
    assert save(treasurer, asked).status_code == 303
    assert amounts_in(treasurer.get(ACCOUNTS), "bank-1") == ["480.00", "20.00", "500.00"]


@pytest.mark.parametrize("is_set_apart", [False, True])
def test_the_accounts_say_what_a_ministry_paid_and_what_is_unspent(house, treasurer, is_set_apart):
    add_fund(SYSTEM, code="grant", name="Grant", kind=FundKind.GRANT, department_id=house["departments"]["tourism"])
    moves = [("1000", "4200", 17_000_00), ("4200", "1000", 1_000_00)]
    if is_set_apart:
        moves.append(("4200", "2200", 4_000_00))
    for debit, credit, minor in moves:
        legs = [LegDraft(debit, minor, fund="grant"), LegDraft(credit, -minor, fund="grant")]
        book_by_hand(SYSTEM, booked_on=NOVEMBER, text="Grant", document="Letter", legs=legs)
    spend(24_000)
    close(END)
    page = treasurer.get(ACCOUNTS)
    assert amounts_in(page, "grants")[-5:] == ["17,000.00", "1,000.00", "12,000.00", "4,000.00", "0.00"]
    assert has(page, "unspent-in-equity") is not is_set_apart


def test_the_year_s_export_holds_the_statement_that_ends_after_it(house):
    tourism = house["departments"]["tourism"]
    sent = []
    for on, until in ((NOVEMBER, date(2027, 2, 28)), (date(2027, 3, 1), date(2027, 3, 31))):
        spend(100, on=on)
        chosen = db.session.scalars(select(Booking.leg_id)).all()[-1:]
        sent.append(send_statement(SYSTEM, tourism, until=until, chosen=chosen).id)
    held = {year: [file.values["statement_id"] for file in list_use_statements(year)] for year in (2025, 2026, 2027)}
    assert held == {2025: [], 2026: sent[:1], 2027: sent}


STORED = """{
"balances": [{"code": "", "name": "", "kind": "equity", "currency": "EUR", "debit": 0, "credit": 0, "brought": -1100,
  "before": 0, "cash": false}],
"cash": [], "opened_later": 0, "spent_before": 0, "members_owe": 0, "members_ahead": 0, "paid_ahead": 0,
"bank": [{"name": "Main", "on": "2026-12-31", "bank": 2200, "waiting": 0, "later": 0, "aside": 0, "unconfirmed": 0,
  "brought": 0, "unexplained": -2200, "books": 0}],
"budget": [{"code": "L1", "title": "Fair", "number": "2026-001", "minor": 3300, "spent": 0}],
"grants": [{"department_id": 1, "name": "Tourism", "paid": 4400, "repaid": 0, "used": 0}],
"elsewhere": [{"year": 2025, "booked": 2026, "minor": 5500, "currency": "EUR"}]}"""


def test_figures_that_were_stored_once_stay_readable(treasurer):
    close(END)
    db.session.execute(update(ClosedYear).values(figures=STORED))
    page = treasurer.get(ACCOUNTS).text
    assert [amount for amount in ("11.00", "22.00", "33.00", "44.00", "55.00") if amount not in page] == []
