"""One form books a line, and money that was typed before counts once, however it reaches the bank."""

import re
from datetime import date

import pytest

from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.queries.lines import count_open
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.services.cluster.queries import today_here
from tests.support.banking import bring_in, camt, transaction
from tests.support.bookings import save, shown_values
from tests.support.pages import figures, notices, refusal

pytestmark = pytest.mark.ci

AURORA = {"member": "M001"}


def ticked(office):
    return re.findall(r'name="line" value="([^"]+)" checked', office.get("/bank/queue").text)


@pytest.mark.parametrize("day", ["2026-02-03", "2026-02-20", "2026-10-30"])
def test_a_typed_payment_is_confirmed_however_late_it_arrives(office, day):
    office.pay("M001")
    office.line("1560.00", "2026-0001", day=day)
    (line,) = re.findall(r'name="line" value="([^"]+)"', office.get("/bank/queue").text)
    assert bool(ticked(office)) == (day == "2026-02-03"), "beyond seven days its row asks"
    office.client.post("/bank/queue", data={"line": line, "tick-2": "same"})
    assert office.owed()[0] == 0
    assert office.unconfirmed() == []
    assert count_open() == 0


@pytest.mark.parametrize(
    ("amount", "reference", "day"),
    [
        ("385.00", "M001 2026-0001", "2026-02-20"),
        ("400.00", "M001 2026-0001", "2026-02-02"),
        ("400.00", "", "2026-02-10"),
    ],
)
def test_nothing_is_ticked_or_filled_in_where_it_is_unclear_whether_the_line_is_the_typed_money(
    office, amount, reference, day
):
    office.pay("M001", "400")
    line = office.line(amount, reference, day=day)
    assert ticked(office) == []
    assert office.send(line).status_code == 422


def test_another_members_equal_payment_holds_nothing_up(office):
    office.pay("M001")
    office.line("1560.00", "2026-0002")
    office.client.post("/bank/queue", data={"line": ticked(office)})
    assert office.owed()[:2] == [0, 0]
    assert office.unconfirmed() == [1560]


def test_a_cost_that_was_typed_on_the_date_of_its_bill_is_confirmed_from_the_list(office):
    office.spend(850_00)
    office.line("-850.00")
    office.client.post("/bank/queue", data={"line": ticked(office)})
    assert balance_of("6900") == 850_00
    assert office.unconfirmed() == []


def test_a_payment_arrives_in_parts(office):
    entry = f"entry-{office.pay('M001')}"
    first = office.line("1000.00", "2026-0001")
    asked = office.send(first, known=entry)
    assert figures(refusal(asked)) == ["560.00"]
    save(office.client, asked)
    assert office.unconfirmed() == [560]
    assert figures(notices(office.get(first), "info")) == ["560.00"]
    office.save(office.line("560.00", "2026-0001"), known=entry)
    assert office.unconfirmed() == []
    assert office.owed()[0] == 0


@pytest.mark.parametrize(
    "fee", [{"kept": "30"}, {"rows-0-account": "6800"}, {"rows-0-account": "6800", "rows-0-amount": "-30"}]
)
def test_a_payout_is_several_payments_less_a_fee(office, fee):
    entries = [f"entry-{office.pay(code)}" for code in ("M001", "M002", "M003")]
    office.save(office.line("4650.00", "Payout"), others=entries, **fee)
    assert office.unconfirmed() == []
    assert balance_of(BANK) == 4650_00
    assert balance_of(BANK_CHARGES) == 30_00


def test_money_that_was_typed_as_cash_moves_to_the_bank_and_back(office):
    entry = f"entry-{office.pay('M001', account='1010')}"
    line = office.line("1560.00", "2026-0001")
    assert ticked(office) == []
    office.save(line, known=entry)
    assert [balance_of(BANK), balance_of("1010")] == [1560_00, 0]
    assert list_unconfirmed(others_from=date.min) == []
    office.save(f"{line}/correct", {"account": "4900"}, known=[])
    assert [balance_of(BANK), balance_of("1010")] == [1560_00, 1560_00]


def test_dues_and_two_tickets_are_one_booking(office):
    line = office.line("1860.00", reference_of("2026-0001"))
    assert ticked(office) == []
    longer = office.send(line, more="1")
    assert save(office.client, longer, {}, {"account": "4900", "amount": "300"}).status_code == 303
    assert office.owed()[0] == 0
    assert balance_of("4900") == -300_00


@pytest.mark.parametrize(
    "rows",
    [
        [{"account": "4000"}],
        [{"account": BANK}],
        [{"amount": "100"}],
        [AURORA | {"account": "4900"}],
        [AURORA | {"amount": "0"}],
        [AURORA | {"amount": "99.99"}],
        [AURORA, {"account": "4900"}],
        [AURORA, {"account": "4900", "amount": "100"}],
        [AURORA, {"account": "4900", "amount": "110"}],
        [AURORA, AURORA | {"amount": "50"}],
    ],
)
def test_parts_that_cannot_be_right_are_refused_and_stay_in_the_form(office, rows):
    answer = office.send(office.line("100.00"), *rows)
    assert answer.status_code == 422
    assert {name: shown_values(answer)[f"rows-0-{name}"] for name in rows[0]} == rows[0]
    assert balance_of(BANK) == 0


def test_a_manual_entry_cannot_make_dues_income_twice_but_can_move_other_income_there(office):
    def enter(debit, credit):
        legs = [LegDraft(debit, 1), LegDraft(credit, -1)]
        book_by_hand(SYSTEM, booked_on=today_here(), text="Dues", document="List", legs=legs)

    with pytest.raises(RuleBrokenError):
        enter("1010", "4000")
    enter("4900", "4000")
    enter(BANK, "4100")
    enter(BANK, "4100")
    assert balance_of("4100") == -2, "joining fees were never invoiced"


def test_a_transfer_is_booked_from_one_account_and_confirmed_from_the_other(office):
    iban = "NL91ABNA0417164300"
    savings = add_account(SYSTEM, name="Savings", number=iban, currency="EUR").ledger_account
    correction = office.booked("-500.00", {"account": savings})
    bring_in(camt(transaction("500.00", day="2026-03-12"), iban=iban))
    office.client.post("/bank/queue", data={"line": ticked(office)})
    assert count_open() == 0
    assert balance_of(savings) == 500_00
    office.save(correction, {"account": "6900"})
    assert count_open() == 1
    assert balance_of(savings) == 0


@pytest.mark.parametrize(
    ("amount", "day", "is_asked"),
    [
        ("400", "2026-03-20", True),
        ("385", "2026-04-01", True),
        ("400", "2026-04-02", False),
        ("77", "2026-03-20", False),
    ],
)
def test_typing_money_for_a_day_that_statements_cover_shows_the_booked_line_first(office, amount, day, is_asked):
    office.booked("400.00", AURORA)
    office.line("77.00", day="2026-04-01")
    office.pay("M002", amount, day)
    answer = office.send("/dues/payments/new", member="M001", amount=amount, received_on=day)
    assert answer.status_code == (422 if is_asked else 303)
