"""A payment that is short is asked about: bank fee, withheld tax, or still owed."""

import re
from datetime import date

import pytest

from govern.finance.banking.queries.lines import count_open
from govern.finance.dues.actions.declarations import approve_relief
from govern.finance.dues.queries.declarations import get_relief
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.rules.differences import find_shortfall
from govern.finance.dues.rules.naming import OpenPart
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES, TAX_WITHHELD
from tests.support import factories
from tests.support.bookings import save, shown_values
from tests.support.dues import OTHER, set_small_amount
from tests.support.office import correction_of
from tests.support.pages import flashed, refusal

pytestmark = pytest.mark.ci


@pytest.fixture
def office(office):
    set_small_amount(20_00)
    return office


def type_short(office, amount, answer):
    asked = office.send("/dues/payments/new?invoice=2026-0001", amount=str(amount))
    assert f"{1560 - amount}.00 short" in refusal(asked)
    for _twice in range(2):
        assert save(office.client, asked, difference=answer).status_code == 303


def import_short(office, amount, answer):
    office.line(f"{amount}.00", reference_of("2026-0001"))
    page = office.get("/bank/queue")
    assert f"{1560 - amount}.00 short" in page.text
    assert "line" not in shown_values(page)
    tick = re.search(r'name="only" value="(.*?)"', page.text)[1]
    office.save("/bank/queue", line=tick)
    assert count_open() == 1
    office.save("/bank/queue", line=tick, **{"difference-2": answer})


def outcome(office):
    return office.owed()[0], balance_of(BANK_CHARGES) // 100, balance_of(TAX_WITHHELD) // 100


@pytest.mark.parametrize("pay", [type_short, import_short])
@pytest.mark.parametrize(("answer", "result"), [("fee", (0, 20, 0)), ("tax", (0, 0, 20)), ("owed", (20, 0, 0))])
def test_the_answer_is_booked_and_falls_with_a_wrong_payment(office, pay, answer, result):
    pay(office, 1540, answer)
    assert (outcome(office), balance_of(BANK)) == (result, 1540_00)
    office.save(correction_of(get_payment(1).entry_id), {"member": "M002"})
    assert outcome(office) == (1560, 0, 0)
    assert office.faults() == []


def test_a_fee_stays_when_the_day_is_corrected_and_goes_when_the_payment_comes_back(office):
    type_short(office, 1545, "fee")
    office.save(correction_of(get_payment(1).entry_id), on="2026-11-18")
    assert outcome(office) == (0, 15, 0)
    office.save("/dues/payments/2/return", reason="Recalled")
    assert outcome(office) == (1560, 0, 0)


@pytest.mark.parametrize("pay", [type_short, import_short])
def test_a_larger_fee_waits_for_a_second_person(office, pay):
    factories.staff("Olga Other")
    pay(office, 1539, "fee")
    assert outcome(office) == (21, 0, 0)
    assert "second person" in flashed(office.get("/dues/reliefs"), "warn")
    approve_relief(OTHER, get_relief(1))
    assert outcome(office) == (0, 21, 0)
    office.mailbox.one("account-notice").says("A bank deducted a fee of EUR 21.00")


def test_a_post_that_lacks_the_question_is_asked_it(office):
    typed = {"member": "M001", "amount": "1545", "received_on": "2026-11-19"}
    assert "15.00" in refusal(office.client.post("/dues/payments/new", data=typed))
    assert outcome(office) == (1560, 0, 0)


@pytest.mark.parametrize(
    ("field", "words"), [("kept", "deducted a fee of EUR 15.00"), ("withheld", "You withheld EUR 15.00")]
)
def test_the_email_after_a_correction_says_what_was_deducted(office, field, words):
    office.save(office.booked("1545.00", {"member": "M001"}), **{field: "15"})
    mail = office.mailbox.one("account-notice")
    mail.says(words, "Nothing is owed.")
    mail.never_says("incorrectly")


def test_one_transfer_for_an_old_bill_and_a_discounted_new_one_is_not_short():
    last_day = date(2028, 1, 31)
    old = OpenPart(1, "2027-0001", date(2027, 6, 30), 900, 900, frozenset(), "", age=(date(2027, 1, 1), 1))
    new = OpenPart(
        2, "2028-0001", date(2028, 2, 28), 18000, 18000, frozenset(), "", (date(2028, 1, 1), 2), [(last_day, 800)]
    )
    assert [find_shortfall([old, new], "", 18100, day) for day in (last_day, date(2028, 2, 1))] == [0, 800]
