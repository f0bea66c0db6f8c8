"""Months that are ticked by hand beside months that come from bank files."""

from datetime import date

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import list_late
from govern.kernel.actor import SYSTEM
from govern.services.cluster.queries import today_here
from tests.support.banking import IBAN, bring_in, camt, transaction
from tests.support.bookings import save, shown_values
from tests.support.pages import refusal, text_in
from tests.support.payers import monthly_scale, secretariat, two_hotels, without_printing

pytestmark = pytest.mark.ci

BY_THE_MONTH = {"period": "month", "due": "01-15", "rules": [{"components": [40]}]}


@pytest.fixture(params=[BY_THE_MONTH, monthly_scale()], ids=["with periods", "due days only"])
def office(app, go_to, monkeypatch, request):
    """Two hotels pay 40.00 on the 15th of each month of 2026."""
    without_printing(monkeypatch)
    go_to(date(2026, 1, 1))
    two_hotels(**request.param)
    issue_invoices(SYSTEM, 2026, issued_on=date(2026, 1, 1))
    add_account(SYSTEM, name="Main account", number=IBAN, currency="EUR")
    return Office(go_to)


class Office:
    def __init__(self, go_to):
        self.go_to = go_to

    def tick(self, day):
        self.go_to(day)
        client = secretariat()
        values = shown_values(client.get("/dues/?show=open&year=2026")).to_dict(flat=False)
        before = len(paid())
        client.post("/dues/invoices/paid", data=values | {"invoice": [1, 2], "received_on": day.isoformat()})
        assert len(paid()) == before + 1

    def bring(self, day, text="", amount="40.00", first_number=1):
        """Import a line from each hotel, which quotes an invoice."""
        self.go_to(max(day, today_here()))
        lines = []
        for number, name in enumerate(["Hotel Aurora", "Hotel Borealis"], first_number):
            reference = f"2026-000{number} {text}"
            lines.append(transaction(amount, reference, day=day.isoformat(), name=name, account=name[6:].upper()))
        bring_in(camt(*lines))

    def match(self, answer=""):
        """Press the button of the list, after giving this answer wherever it asks."""
        client = secretariat()
        page = client.get("/bank/queue")
        values = shown_values(page).to_dict(flat=False)
        if answer:
            values |= {name: answer for name in values if name.startswith("tick-")}
            values["line"] = lxml.html.fromstring(page.text).xpath("//input[@name='line']/@value")
        client.post("/bank/queue", data=values)


def paid():
    """The days of Aurora's payments."""
    days = db.session.scalars(select(Payment.received_on).filter_by(member_id=1).order_by(Payment.received_on))
    return [f"{day:%m-%d}" for day in days]


def first_proposal():
    rows = list_open()
    return propose_bookings(rows)[rows[0].line.id]


@pytest.mark.parametrize(("day", "text"), [(9, "April"), (9, "04/2026"), (9, "quota abr"), (15, "")])
def test_aprils_transfer_is_not_the_tick_of_march(office, day, text):
    office.bring(date(2026, 2, 9), "January-February", "80.00")
    office.match()
    office.tick(date(2026, 3, 10))
    office.bring(date(2026, 4, day), text)
    assert first_proposal().certain
    office.match()
    assert paid() == ["02-09", "03-10", f"04-{day:02}"]
    assert not list_late(date(2026, 4, 30))


@pytest.mark.parametrize(("day", "text", "first_number"), [(27, "", 1), (2, "January", 1), (2, "", 3)])
def test_januarys_transfer_is_not_the_tick_of_december(office, day, text, first_number):
    office.bring(date(2026, 11, 9), amount="440.00")
    office.match()
    office.go_to(date(2026, 12, 15))
    open_year(SYSTEM, 2027)
    issue_invoices(SYSTEM, 2027, issued_on=date(2026, 12, 15))
    office.tick(date(2026, 12, 29))
    office.bring(date(2027, 1, day), text, first_number=first_number)
    office.match()
    assert paid() == ["11-09", "12-29", f"01-{day:02}"]


@pytest.mark.parametrize(("day", "text"), [(3, ""), (17, "January"), (12, "sent 2 February")])
def test_a_line_within_seven_days_confirms_the_tick(office, day, text):
    office.tick(date(2026, 1, 10))
    office.bring(date(2026, 1, day), text)
    assert first_proposal().certain
    office.match()
    assert (paid(), list_open(), list_unconfirmed()) == (["01-10"], [], [])


def test_another_month_within_seven_days_is_new_but_not_recorded_without_a_look(office):
    office.tick(date(2026, 1, 28))
    office.bring(date(2026, 2, 2), "February")
    assert not first_proposal().certain
    office.match()
    assert paid() == ["01-28", "02-02"]


def test_after_a_month_of_ticks_no_line_needs_its_own_page(office):
    office.tick(date(2026, 1, 28))
    office.bring(date(2026, 2, 9), "February")
    office.bring(date(2026, 3, 9))
    office.bring(date(2026, 4, 9), "April and May", "80.00")
    office.match()
    assert paid() == ["01-28", "02-09", "03-09", "04-09"]
    assert not list_late(date(2026, 5, 31))


@pytest.mark.parametrize(
    ("answer", "days", "left"), [("", ["01-28"], 2), ("same", ["01-28"], 0), ("new", ["01-28", "02-09"], 0)]
)
def test_otherwise_the_row_asks(office, answer, days, left):
    office.tick(date(2026, 1, 28))
    office.bring(date(2026, 2, 9))
    row = text_in(secretariat().get("/bank/queue"), "line-1")
    assert "The payment ticked on Wed 28 Jan" in row
    assert row.count("Hotel Aurora") > 1
    office.match(answer)
    assert (paid(), len(list_open())) == (days, left)


def test_a_ticked_row_without_an_answer_stays_open(office):
    office.tick(date(2026, 1, 28))
    office.bring(date(2026, 2, 9))
    secretariat().post("/bank/queue", data={"only": f"1:{first_proposal().key}", "tick-1": ""})
    assert len(list_open()) == 2


def test_two_lines_cannot_both_be_one_tick(office):
    office.tick(date(2026, 1, 10))
    office.bring(date(2026, 1, 20))
    office.bring(date(2026, 2, 9))
    office.match("same")
    assert (paid(), len(list_open())) == (["01-10"], 2)


@pytest.mark.parametrize(("day", "amount", "new"), [(9, "40.00", 40_00), (2, "120.00", 80_00)])
def test_the_page_of_a_line_takes_a_new_payment_without_the_name_being_typed(office, day, amount, new):
    office.tick(date(2026, 1, 28))
    office.bring(date(2026, 2, day), amount=amount)
    client = secretariat()
    entry_id = db.session.scalar(select(Payment.entry_id).filter_by(member_id=1))
    known = ["new-1", f"entry-{entry_id}"] if amount == "120.00" else ["new-1"]
    answer = save(client, client.get("/bank/lines/1"), known=known)
    assert answer.status_code == 303, refusal(answer)
    assert db.session.scalar(select(Payment.amount_minor).filter_by(received_on=date(2026, 2, day))) == new


@pytest.mark.parametrize("office", [BY_THE_MONTH], indirect=True, ids=["with periods"])
def test_a_line_in_the_month_after_a_late_tick_asks(office):
    office.tick(date(2026, 1, 28))
    office.bring(date(2026, 2, 3))
    assert first_proposal().tick is not None
    office.match("new")
    assert paid() == ["01-28", "02-03"]
