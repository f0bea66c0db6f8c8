"""Debts and credits of earlier books."""

from datetime import date, timedelta

import lxml.html
import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs
from govern.finance.dues.queries.accounts import list_open_items, list_standing
from govern.finance.dues.queries.totals import open_figures
from govern.finance.invoices.handlers.papers import get_copy
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.models import Leg
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.people.members.models import Member
from tests.support import pages
from tests.support.moving_in import bring_in, faults_of_check, give_last_number, mails_after_work, stored, upload
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
ON = "2026-11-01"
ITEMS = """Member;Invoice;Invoice date;Due;Amount
V01;R-17;15.01.2026;31.03.2026;1.000,00
V01;R-17;15.01.2026;31.12.2026;500,00
V02;Dues 2025;;30.04.2025;80,00
V03;;;;-150,00
Total;;;;1.430,00
"""


@pytest.fixture(autouse=True)
def no_numbers_on_paper(secretary):
    give_last_number(secretary)


def balances():
    return [standing.balance_minor for _member, standing in sorted(list_standing(TODAY).items())]


@pytest.mark.slow
def test_debts_and_credits_come_in_once_and_without_a_mail(secretary):
    mails_after_work()
    bring_in(secretary, "opening", ITEMS, on=ON)
    assert balances() == [1500_00, 80_00, -150_00]
    assert [invoice.number for invoice in stored(Invoice)] == ["R-17", "2026-0001"]
    assert list_standing(TODAY)[1].overdue_minor == 1000_00
    saved_again = upload(secretary, "opening", ITEMS.replace(";", "\t"))
    assert "nothing new" in pages.refusal(secretary.post(saved_again, data={"on": ON}))
    with clock.frozen_at(clock.now() + timedelta(days=1)):
        assert mails_after_work() == []
        assert faults_of_check() == []


def test_a_credit_pays_the_next_invoice_and_can_then_not_be_undone(secretary):
    address = bring_in(secretary, "opening", ITEMS, on=ON)
    charge_costs(SYSTEM, stored(Member)[2], amount_minor=200_00, text="A stand", issued_on=TODAY)
    assert list_standing(TODAY)[3].owed_minor == 50_00
    assert "Opening credit balance" in secretary.get("/dues/statements/3").text
    assert "Hotel Seerose" in pages.refusal(secretary.post(f"{address}/undo"))


def test_an_invoice_shows_its_own_date_or_none(secretary):
    bring_in(secretary, "opening", ITEMS, on=ON)
    assert "issued Thu 15 Jan 2026" in pages.text_in(secretary.get("/dues/invoices/1"), "main")
    assert "issued " not in pages.text_in(secretary.get("/dues/invoices/2"), "main")
    dated, undated = (get_copy(invoice).issued.wording for invoice in stored(Invoice))
    assert "<dd>Not known</dd>" in str(undated)
    assert "<dd>Not known</dd>" not in str(dated)


@pytest.mark.slow
def test_the_corrected_file_keeps_its_numbers_after_an_undo(secretary):
    address = bring_in(secretary, "opening", ITEMS, on=ON)
    corrected = ITEMS.replace("500,00", "600,00")
    assert "a different amount" in pages.text_in(secretary.get(upload(secretary, "opening", corrected)), "faults")
    assert secretary.post(f"{address}/undo").status_code == 303
    assert balances() == [0, 0, 0]
    assert faults_of_check() == []
    bring_in(secretary, "opening", corrected, on=ON)
    assert balances() == [1600_00, 80_00, -150_00]
    assert [item.invoice.number for item in list_open_items(TODAY, 1)] == ["R-17", "R-17"]
    assert list_standing(date(2026, 6, 1))[1].owed_minor == 1600_00
    assert "nothing new" in pages.refusal(secretary.post(upload(secretary, "opening", corrected), data={"on": ON}))
    for invoice_id in [invoice.id for invoice in stored(Invoice)]:
        assert secretary.get(f"/dues/invoices/{invoice_id}").status_code == 200
    assert mails_after_work() == []
    assert faults_of_check() == []


@pytest.mark.slow
def test_an_undone_invoice_is_void_wherever_it_appears(secretary):
    debt = "member,invoice,due,amount\nV01,R-17,2026-03-31,12.00\n"
    secretary.post(f"{bring_in(secretary, 'opening', debt, on=ON)}/undo")
    bring_in(secretary, "opening", debt, on=ON)
    void, _note, real = stored(Invoice)
    names = [get_copy(invoice).issued.wording.file_name for invoice in (void, real)]
    assert names == ["void-1-invoice-R-17", "invoice-R-17"]
    void_paper, real_paper = (secretary.get(f"/dues/invoices/{key}/print") for key in (1, 3))
    said = pages.text_in(void_paper, "correction-1")
    assert said == "Added on Fri 20 Nov 2026: This invoice is void because its import was undone. Do not pay it."
    assert ("How to pay" in void_paper.text, "How to pay" in real_paper.text) == (False, True)
    for address in ("/dues/?year=all", "/dues/statements/1", "/dues/invoices/1"):
        assert secretary.get(address).text.count("Void") == 1, address


def test_a_credit_note_stands_above_the_invoice_that_it_answers(secretary):
    invoice = charge_costs(SYSTEM, stored(Member)[0], amount_minor=200_00, text="A stand", issued_on=TODAY)
    cancel_invoice(SYSTEM, invoice, reason="Smaller", on=TODAY, amount_minor=50_00)
    cancel_invoice(SYSTEM, invoice, reason="No fair", on=TODAY)
    paper = secretary.get("/dues/invoices/1/print")
    assert "2026-0002 reduces this invoice by EUR 50.00" in pages.text_in(paper, "correction-1").replace("\u00a0", " ")
    assert "cancelled by credit note 2026-0003. Do not pay it." in pages.text_in(paper, "correction-2")


def test_a_credit_note_stops_the_undo(secretary):
    address = bring_in(secretary, "opening", ITEMS, on=ON)
    cancel_invoice(SYSTEM, stored(Invoice)[0], reason="Agreed", on=TODAY, amount_minor=100)
    assert "Varda Hospital" in pages.refusal(secretary.post(f"{address}/undo"))


@pytest.mark.parametrize(
    ("table", "place", "words"),
    [
        ("member,due,amount\nV01,2026-03-31,1.250\n", "unclear", "can be read in two ways"),
        ("member,due,amount,outstanding\nV01,2026-03-31,100,40\n", "unclear", "Choose one"),
        ("member,due,amount\nV01,2026-03-31,150.00 CR\n", "faults", "is not a valid amount"),
        ("member,due,amount\nV01,2026-03-31,150.00 USD\n", "faults", "in EUR"),
    ],
)
def test_an_amount_is_never_guessed(secretary, table, place, words):
    assert words in pages.text_in(secretary.get(upload(secretary, "opening", table)), place)


def test_debts_are_shown_and_then_booked_against_the_opening_balance(secretary):
    address = upload(secretary, "opening", "member,due,amount\nV01,2026-03-31,1250.00\nV02,2026-12-31,80\n")
    assert "EUR\u00a01,330.00" in secretary.get(address).text
    assert stored(Invoice) == []
    assert secretary.post(address, data={"on": ON}).status_code == 303
    sums = db.session.execute(select(Leg.account_code, func.sum(Leg.minor)).group_by(Leg.account_code))
    assert dict(sums.all()) == {"1100": 1330_00, "3000": -1330_00}


def test_columns_days_and_decimals_are_chosen_where_the_file_leaves_them_open(secretary):
    address = upload(secretary, "opening", "who,when,what,note\nV01,03/04/2026,1.250,Old fee\n")
    said = {
        "heading": ["who", "when", "what", "note"],
        "field": ["member", "due_on", "amount", "reference"],
        "date_order": "dmy",
        "decimal": ",",
    }
    twice = secretary.post(f"{address}/columns", data=said | {"field": ["member", "member", "amount", ""]})
    assert "Two columns are marked as containing the member" in pages.refusal(twice)
    assert "3 Apr 2026" in secretary.post(f"{address}/columns", data=said, follow_redirects=True).text
    assert secretary.post(address, data={"on": ON}).status_code == 303
    assert [invoice.amount_minor for invoice in stored(Invoice)] == [1250_00]


def test_of_two_columns_that_could_be_the_debt_neither_is_preselected(secretary):
    page = secretary.get(upload(secretary, "opening", "member,due,amount,outstanding\nV01,2026-03-31,100,40\n"))
    chosen = lxml.html.fromstring(page.text).xpath("//option[@selected]/@value")
    assert ("member" in chosen, "amount" in chosen) == (True, False)


def test_the_paper_of_an_open_item_does_not_pass_for_the_invoice(secretary):
    bring_in(secretary, "opening", ITEMS, on=ON)
    paper = secretary.get("/dues/invoices/1/print").text
    assert pages.has(paper, "not-original")
    assert "No VAT" not in paper


def test_a_former_member_with_old_debts_has_no_vote_to_suspend(secretary):
    bring_in(secretary, "opening", ITEMS, on=ON)
    assert open_figures(TODAY).suspended_members == 0
    remind_debtors(TODAY)
    later = TODAY + timedelta(days=14)
    assert open_figures(later).suspended_members == 2
    left = {"how": "resigned", "on": TODAY.isoformat(), "reason": "Letter"}
    assert secretary.post("/members/2/leaving", data=left).status_code == 303
    assert open_figures(later).suspended_members == 1
