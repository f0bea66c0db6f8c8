"""Money that moved once is in the books once, by whichever two ways somebody tries to enter it."""

import re
from datetime import date
from io import BytesIO
from itertools import product

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.proposals import book_certain, book_chosen
from govern.finance.banking.models import BankLine
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.models import Payment
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES
from govern.kernel.actor import SYSTEM
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, compare_with, transaction
from tests.support.bookings import book_on_page, reopen_on_page, save, shown_values
from tests.support.selection import some_of

pytestmark = pytest.mark.ci

DAY = "2026-03-03"
TYPED = ("entry", "for_member")
FROM_BANK = ("line_for_member", "line_to_account", "line_as_charge")


class Treasurer:
    """Has a bank line of 1 March over 1,560.00, in or out, and several ways to put that money in the books."""

    def __init__(self, app, sign):
        (member,), (invoice,), _account = billed(1)
        if sign < 0:
            record_payment(SYSTEM, member, received_on=date(2026, 2, 1), amount_minor=9000_00)
            self.payment_id = record_payment(SYSTEM, member, received_on=date(2026, 2, 27), amount_minor=1560_00).id
        bring_in(camt(transaction(f"{sign * 1560}.00", invoice.number)))
        self.sign = sign
        self.member_id = member.id
        self.line_id = db.session.scalars(select(BankLine.id)).one()
        self.before = balance_of(BANK)
        self.client = app.test_client().as_user(factories.staff().id, "staff")

    def times_counted(self):
        return (balance_of(BANK) - self.before) / (self.sign * 1560_00)

    def entry(self, bank=BANK, **more):
        debit, credit = (bank, "6900") if self.sign > 0 else ("6900", bank)
        data = {"booked_on": DAY, "text": "Hall", "document": "Bill 4"}
        data |= {"lines-0-account": debit, "lines-0-fund": "dues", "lines-0-debit": "1560"}
        data |= {"lines-1-account": credit, "lines-1-fund": "dues", "lines-1-credit": "1560"}
        return self.client.post("/ledger/entries", data=data | more)

    def for_member(self, **more):
        path = "/dues/payments/new" if self.sign > 0 else f"/dues/statements/{self.member_id}/refund"
        data = {"member": "M001", "amount": "1560", "received_on": DAY, "on": DAY, "reason": "Too much"}
        return self.client.post(path, data=data | more)

    def returned(self, **more):
        data = {"on": DAY, "reason": "No cover"}
        return self.client.post(f"/dues/payments/{self.payment_id}/return", data=data | more)

    def line(self, known=(), **row):
        """Book the line as just this, whatever its page proposes."""
        empty = {"member": "", "account": "", "amount": ""}
        return book_on_page(self.client, self.line_id, empty | row, known=list(known))

    def line_for_member(self):
        return self.line(member="M001")

    def line_to_account(self):
        return self.line(account="6900")

    def line_as_charge(self):
        return self.line(account=BANK_CHARGES)


PAIRS = list(product(TYPED + FROM_BANK, TYPED))
CASES = [(-1, *pair) for pair in PAIRS]
CASES += some_of([(1, *pair) for pair in PAIRS if "line_as_charge" not in pair])
CASES += [(-1, "returned", "entry")]


@pytest.mark.slow
@pytest.mark.parametrize(("sign", "first", "second"), CASES)
def test_money_counts_twice_only_if_a_person_says_that_it_is_different(app, at_d, sign, first, second):
    treasurer = Treasurer(app, sign)
    assert getattr(treasurer, first)().status_code == 303
    asked = getattr(treasurer, second)()
    assert treasurer.times_counted() == 1
    assert asked.status_code == 422
    assert 'name="another"' in asked.text
    assert getattr(treasurer, second)(another="y").status_code == 303
    assert treasurer.times_counted() == 2


@pytest.mark.slow
@pytest.mark.parametrize(("sign", "first"), [*product((-1, 1), TYPED), (-1, "returned")])
def test_the_page_of_a_line_offers_what_was_typed_and_one_press_does_not_book_it_again(app, at_d, sign, first):
    treasurer = Treasurer(app, sign)
    assert getattr(treasurer, first)().status_code == 303
    page = treasurer.client.get(f"/bank/lines/{treasurer.line_id}")
    assert 'name="known"' in page.text
    save(treasurer.client, page)
    assert treasurer.times_counted() == 1


@pytest.mark.parametrize(
    ("change", "status"),
    [({"booked_on": "2026-03-08"}, 422), ({"booked_on": "2026-03-09"}, 303), ({"bank": "1010"}, 303)],
)
def test_money_of_another_week_or_account_is_other_money(app, at_d, change, status):
    treasurer = Treasurer(app, -1)
    treasurer.line_as_charge()
    assert treasurer.entry(**change).status_code == status


@pytest.mark.parametrize(("first", "second"), list(product(FROM_BANK, TYPED)))
def test_a_booking_that_was_undone_raises_no_question(app, at_d, first, second):
    treasurer = Treasurer(app, -1)
    getattr(treasurer, first)()
    reopen_on_page(treasurer.client, treasurer.line_id)
    assert getattr(treasurer, second)().status_code == 303
    assert treasurer.times_counted() == 1


@pytest.mark.parametrize("button", [{}, {"more": "1"}])
def test_a_form_that_comes_back_asks_for_its_scan_again(app, at_d, button):
    treasurer = Treasurer(app, -1)
    treasurer.line_as_charge()
    assert 'id="file-lost"' in treasurer.entry(file=(BytesIO(b"Bill 4"), "bill.txt"), **button).text
    assert 'id="file-lost"' not in treasurer.entry(file=(BytesIO(), ""), **button).text


@pytest.mark.parametrize("is_entered", [False, True])
def test_a_line_that_may_have_been_entered_is_never_certain(app, at_d, is_entered):
    treasurer = Treasurer(app, 1)
    if is_entered:
        treasurer.entry()
    assert book_certain(SYSTEM, [treasurer.line_id]) == (0 if is_entered else 1)
    assert treasurer.times_counted() == 1


@pytest.mark.parametrize(("typed", "at_bank", "paid"), [([25], [22, 25], [22, 25]), ([18, 25], [23, 26], [18, 25])])
def test_of_two_equal_lines_the_nearer_is_the_recorded_payment(app, at_d, typed, at_bank, paid):
    (member,), (invoice,), _account = billed(1)
    for day in typed:
        record_payment(SYSTEM, member, received_on=date(2026, 3, day), amount_minor=60_00)
    bring_in(camt(*[transaction("60.00", f"M001 {invoice.number}", day=f"2026-03-{day}") for day in at_bank]))
    rows = list_open()
    shown = {line_id: proposal.key for line_id, proposal in propose_bookings(rows).items()}
    assert book_chosen(SYSTEM, shown) == 2
    assert sorted(day.day for day in db.session.scalars(select(Payment.received_on))) == paid


def test_a_payment_that_was_recorded_and_returned_by_hand_finds_both_its_lines(app, at_d):
    treasurer = Treasurer(app, -1)
    treasurer.returned()
    bring_in(camt(transaction("1560.00", "M001", day="2026-02-27")))
    treasurer.line(known=[f"return-{treasurer.payment_id}"])
    (row,) = list_open()
    page = treasurer.client.get(f"/bank/lines/{row.line.id}").text
    entry, *_others = re.findall(r'value="entry-(\d+)"', page)
    save(treasurer.client, page, {"member": ""}, known=f"entry-{entry}")
    assert list_open() == []
    assert treasurer.times_counted() == 1


def test_a_recorded_return_does_not_take_an_equal_payment_with_it(app, at_d):
    treasurer = Treasurer(app, -1)
    bring_in(camt(*[transaction("1560.00", "M001", day=day) for day in ("2026-02-27", "2026-02-10")]))
    for line_id in [row.line.id for row in list_open() if row.line.amount_minor > 0]:
        proposed = shown_values(treasurer.client.get(f"/bank/lines/{line_id}")).getlist("known")
        book_on_page(treasurer.client, line_id, {"member": "" if proposed else "M001"})
    other = db.session.scalars(select(Payment.id).filter_by(received_on=date(2026, 2, 10))).one()
    treasurer.before = balance_of(BANK)
    treasurer.returned()
    page = treasurer.client.get(f"/bank/lines/{treasurer.line_id}")
    assert f"return-{other}" not in shown_values(page).getlist("known")
    assert treasurer.line(known=[f"return-{treasurer.payment_id}"]).status_code == 303
    assert treasurer.times_counted() == 1


def test_a_payment_recorded_by_mistake_is_no_money_out(app, at_d):
    treasurer = Treasurer(app, -1)
    assert treasurer.returned(returned="").status_code == 303
    assert treasurer.line_as_charge().status_code == 303


@pytest.mark.parametrize(("sign", "way"), [(1, "line_for_member"), *product([-1], FROM_BANK)])
def test_a_correction_after_closing_makes_no_difference_to_the_bank(app, at_d, sign, way):
    treasurer = Treasurer(app, sign)
    book = getattr(treasurer, way)
    book()
    at_the_bank = treasurer.before + sign * 1560_00
    close_period(SYSTEM, name="Spring", last_on=date(2026, 3, 31), today=date(2026, 4, 1))

    def compared():
        comparison = compare_with(at_the_bank)
        return comparison.unexplained_minor, comparison.books_minor - comparison.bank_minor

    assert reopen_on_page(treasurer.client, treasurer.line_id).status_code == 303
    assert compared() == (0, 0)
    assert book().status_code == 303
    assert compared() == (0, 0)


def test_the_list_books_no_line_that_may_have_been_entered(app, at_d):
    treasurer = Treasurer(app, 1)
    (seen,) = propose_bookings(list_open()).values()
    assert 'name="only"' in treasurer.client.get("/bank/queue").text
    treasurer.entry()
    assert 'name="only"' not in treasurer.client.get("/bank/queue").text
    treasurer.client.post("/bank/queue", data={"only": f"{seen.line_id}:{seen.key}"})
    assert treasurer.times_counted() == 1


@pytest.mark.parametrize("day", ["0001-01-01", "9999-12-31"])
def test_a_day_at_the_end_of_the_calendar_is_refused(app, at_d, day):
    treasurer = Treasurer(app, 1)
    assert treasurer.entry(booked_on=day).status_code == 422
    assert treasurer.for_member(received_on=day).status_code == 422
