"""The pages of the bank: a file is previewed, imported, booked line by line or together, and taken back."""

import io
import re
from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.models import BankAccount, BankImport, BankLine, LineBooking
from govern.finance.banking.queries.invariants import check_clearings, check_lines
from govern.finance.banking.queries.lines import count_open
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.actions.chart import add_fund
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.invariants import check_books
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES, FundKind
from govern.kernel.actor import SYSTEM, Role
from govern.services.jobs.actions.queue import run_chains
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, transaction
from tests.support.bookings import book_on_page, reopen_on_page, save, shown_values
from tests.support.pages import figures, has, is_empty, notices, refusal, text_in, to_do

pytestmark = pytest.mark.ci


@pytest.fixture
def keys(app, at_d):
    members, invoices, account = billed(2)
    found = {
        "staff": factories.staff(),
        "one": members[0],
        "two": members[1],
        "invoice": invoices[0],
        "account": account,
    }
    return {name: row.id for name, row in found.items()} | {"reference": reference_of(invoices[0].number)}


def browse(app, keys):
    return app.test_client().as_user(keys["staff"], "staff")


def send(client, content, **more):
    return client.post("/bank/imports", data={"file": (io.BytesIO(content), "statement.xml"), **more})


def test_the_preview_names_the_columns_whose_words_would_be_lost(app, keys):
    client = browse(app, keys)
    table = b"Date;Amount;Currency;Message;Story;Spare\n2026-02-15;-8,00;EUR;Rent;Harbour Hotel;\n"
    preview = client.get(send(client, table).location)
    assert text_in(preview, "left-out").endswith(": Story.")


def test_a_file_is_previewed_imported_and_undone(app, keys):
    client = browse(app, keys)
    assert "Main account" in client.get("/bank/").text
    answer = send(client, camt(transaction(reference=keys["reference"]), transaction("3.00", "tea")))
    assert answer.status_code == 303
    text = client.get(answer.location).text
    assert "Add 2 transactions" in text
    assert count_open() == 0
    run = db.session.scalars(select(BankImport.id)).one()
    assert client.post(f"/bank/imports/{run}/confirm").location == "/bank/queue"
    queue = client.get("/bank/queue").text
    assert "Match as suggested" in queue
    assert "the payment reference matches 2026-0001" in queue
    assert client.get(f"/bank/imports/{run}").status_code == 200
    assert client.get(f"/bank/imports/{run}/undo").status_code == 200
    assert client.post(f"/bank/imports/{run}/undo").status_code == 303
    assert count_open() == 0
    again = client.post(f"/bank/imports/{run}/undo")
    assert (again.status_code, "This import does not exist, or has already been undone." in again.text) == (422, True)
    assert client.get("/bank/").status_code == 200


def test_the_account_that_invoices_name_comes_with_its_first_file(app, keys):
    db.session.execute(db.text("DELETE FROM bank_account"))
    client = browse(app, keys)
    billed_to = "PT50000201231234567890154"
    assert f"invoices show the bank account {billed_to}" in client.get("/bank/").text
    assert send(client, camt(transaction(), iban=billed_to)).status_code == 303
    assert db.session.scalars(select(BankAccount.number)).all() == [billed_to]


def test_a_file_that_cannot_be_trusted_is_refused_with_its_line(app, keys):
    client = browse(app, keys)
    answer = send(client, camt(transaction()).replace(b"CRDT", b"FOOBAR"))
    assert (answer.status_code, "FOOBAR" in answer.text) == (422, True)
    sent = send(client, camt(transaction()))
    assert client.post(f"{sent.location}/discard").status_code == 303
    assert client.post(f"{sent.location}/confirm").status_code == 422


def test_a_file_whose_account_was_closed_meanwhile_can_still_be_cancelled(app, keys):
    client = browse(app, keys)
    at = send(client, camt(transaction())).location
    client.post(f"/bank/accounts/{keys['account']}/close")
    said = client.get(at).text
    assert "DE89370400440532013000" in notices(said, "warn")
    assert "Cancel the import" in said
    assert client.post(f"{at}/discard").status_code == 303


def test_who_only_reads_the_bank_is_not_asked_what_columns_hold(app, keys):
    at = send(browse(app, keys), b"Wann;Wieviel\n31.01.2026;1,00\n").location
    shown = app.test_client().as_user(factories.officer(Role.AUDITOR), "office").get(at)
    assert (shown.status_code, f'action="{at}/columns"' in shown.text) == (200, False)


def ticked(page):
    """What the boxes that stand ticked would send."""
    return re.findall(r'name="line" value="([^"]+)" checked', page)


def test_what_is_proposed_is_booked_after_one_look(app, keys):
    clinic = transaction("1560.00", "TRF CLINIC BOREALIS")
    bring_in(camt(transaction(reference=keys["reference"]), clinic, transaction("3.00", "tea")))
    client = browse(app, keys)
    sent = ticked(client.get("/bank/queue").text)
    assert len(sent) == 2, "the name is the member's and the amount what it owes"
    assert client.post("/bank/queue", data={"line": [sent[0], sent[1].replace("=", "=1")]}).status_code == 303
    assert count_open() == 2, "what was not shown so is not booked"
    assert client.post("/bank/queue", data={"line": sent}).status_code == 303
    assert sorted(db.session.scalars(select(Payment.member_id))) == [keys["one"], keys["two"]]


def test_certain_lines_are_booked_together_and_others_one_by_one(app, keys):
    bring_in(camt(transaction(reference=keys["reference"]), transaction("1560.00", "M002"), transaction("3.00", "tea")))
    ids = db.session.scalars(select(BankLine.id).order_by(BankLine.id)).all()
    client = browse(app, keys)
    assert figures(to_do(client.get("/"))["/bank/queue"]) == ["3"]
    first = next(one for one in re.findall(r'name="line" value="([^"]+)"', client.get("/bank/queue").text))
    assert client.post("/bank/queue", data={"line": first}).status_code == 303
    assert count_open() == 2
    assert figures(to_do(client.get("/"))["/bank/queue"]) == ["2"]
    second = client.get(f"/bank/lines/{ids[1]}").text
    assert shown_values(second)["rows-0-member"] == "Clinic Borealis"
    refused = book_on_page(client, ids[1], {"member": "nobody"})
    assert "nobody" in refusal(refused)
    assert book_on_page(client, ids[1], {"member": "M002"}).status_code == 303
    following = client.get(f"/bank/lines/next?after={ids[1]}")
    assert following.location == f"/bank/lines/{ids[2]}"
    assert client.post(f"/bank/lines/{ids[2]}/aside", data={"reason": "Tea"}).status_code == 303
    assert client.get("/bank/lines/next").location == "/bank/queue"
    assert is_empty(client.get("/bank/queue"), "lines")
    assert "Tea" in client.get(f"/bank/lines/{ids[2]}").text
    assert reopen_on_page(client, ids[2]).status_code == 303
    assert count_open() == 1


def test_the_worker_books_the_certain_lines_of_all_pages(app, keys, monkeypatch):
    monkeypatch.setattr("govern.finance.banking.actions.proposals.STEP", 1)
    tea, aurora, borealis = transaction("3.00", "tea"), keys["reference"], transaction("1560.00", "M002")
    bring_in(camt(tea, transaction(reference=aurora), borealis))
    assert browse(app, keys).post("/bank/queue", data={"all": "1"}).status_code == 303
    assert run_chains() == 4
    assert count_open() == 2
    assert db.session.scalars(select(Payment.member_id)).all() == [keys["one"]]


def test_a_line_that_the_books_refuse_stays_open_and_stops_no_other(app, keys):
    second = reference_of(db.session.get(Invoice, keys["invoice"] + 1).number)
    add_account(SYSTEM, name="Dollars", number="GB33BUKB20201555555555", currency="USD")
    bring_in(camt(transaction(reference=keys["reference"]), iban="GB33BUKB20201555555555").replace(b"EUR", b"USD"))
    bring_in(camt(transaction(reference=second)))
    assert browse(app, keys).post("/bank/queue", data={"all": "1"}).status_code == 303
    assert run_chains() == 2
    assert db.session.scalars(select(Payment.member_id)).all() == [keys["two"]]
    assert count_open() == 1


def test_several_members_share_a_line(app, keys):
    bring_in(camt(transaction("3120.00", "both")))
    line = db.session.scalars(select(BankLine.id)).one()
    client = browse(app, keys)
    wrong = book_on_page(client, line, {"member": "M001", "amount": "x"}, {"member": "M002", "amount": "5"})
    assert figures(refusal(wrong))[0] == "1"
    shares = [{"member": code, "amount": "1560.00"} for code in ("M001", "M002")]
    assert book_on_page(client, line, *shares).status_code == 303
    assert db.session.scalars(select(Payment.member_id).order_by(Payment.id)).all() == [keys["one"], keys["two"]]


def test_paid_in_full_less_what_banks_kept_on_the_way(app, keys):
    """The bank states 1,545.00 and no charges; the member sent 1,560.00 and owes nothing more."""
    bring_in(camt(transaction("1545.00", "dues")))
    line = db.session.scalars(select(BankLine.id)).one()
    client = browse(app, keys)
    wrong = book_on_page(client, line, {"member": "M001"}, kept="1560.00")
    assert (wrong.status_code, "Bank charges must be less than the payment." in wrong.text) == (422, True)
    assert book_on_page(client, line, {"member": "M001"}, kept="15.00").status_code == 303
    assert standing_of(keys["one"], date(2026, 11, 20)).owed_minor == 0
    assert (balance_of(BANK), balance_of(BANK_CHARGES)) == (1545_00, 15_00)
    assert [finding.faults for finding in (check_lines(), check_clearings())] == [(), ()]
    assert reopen_on_page(client, line).status_code == 303
    assert (balance_of(BANK), balance_of(BANK_CHARGES), count_open()) == (0, 0, 1)


def test_money_that_went_out(app, keys):
    bring_in(camt(transaction("50.00", "M001"), transaction("-50.00", "M001 returned"), transaction("-2.00", "fee")))
    paid, back, fee = db.session.scalars(select(BankLine.id).order_by(BankLine.id)).all()
    client = browse(app, keys)
    book_on_page(client, paid, {"member": "M001"})
    assert 'value="return-1"' in client.get(f"/bank/lines/{back}").text
    payment = db.session.scalars(select(Payment.id)).one()
    assert book_on_page(client, back, {"member": ""}, known=[]).status_code == 422
    assert book_on_page(client, back, {"member": ""}, known=f"return-{payment}").status_code == 303
    page = client.get(f"/bank/lines/{fee}")
    assert [save(client, page, {"account": BANK_CHARGES}).status_code for _ in range(2)] == [303, 422]
    assert "Bank charges" in client.get(f"/bank/lines/{fee}").text
    assert reopen_on_page(client, back).status_code == 303
    assert (balance_of(BANK), count_open()) == (48_00, 1)


def test_accounts(app, keys):
    client = browse(app, keys)
    assert client.get("/bank/accounts/new").status_code == 200
    wrong = client.post("/bank/accounts/new", data={"name": "x", "number": "DE89370400440532013001"})
    assert "DE89370400440532013001" in refusal(wrong)
    word = client.post("/bank/accounts/new", data={"name": "x", "number": "Bank"})
    assert (word.status_code, "Bank is not an account number" in word.text) == (422, True)
    assert client.post("/bank/accounts/new", data={"name": "Two", "number": "NL91ABNA0417164300"}).status_code == 303
    assert client.get(f"/bank/accounts/{keys['account']}/close").status_code == 200
    assert client.post(f"/bank/accounts/{keys['account']}/close").status_code == 303
    assert client.post(f"/bank/accounts/{keys['account']}/close").status_code == 422
    assert "Main account" not in client.get("/bank/").text


@pytest.mark.parametrize("count", [2, 60])
def test_the_queue_costs_the_same_for_few_and_many(app, keys, count):
    bring_in(camt(*[transaction(f"{index + 1}.00", f"M00{1 + index % 2}") for index in range(count)]))
    client = browse(app, keys)
    client.get("/bank/queue")
    assert len(client.statements) == 19


@pytest.mark.slow
def test_past_payments_are_uploaded_mapped_checked_recorded_and_undone(app, keys):
    client = browse(app, keys)

    def upload(text):
        file = (io.BytesIO(text.encode()), "paid.csv")
        return client.post("/move-in/tables/payments", data={"file": file}, content_type="multipart/form-data").location

    at = upload("Tag,Wer,Wert,Note\n2026-03-01,M001,100.00,first\n2026-03-02,M404,1.00,\n")
    assert has(client.get(at), "unclear")
    said = {"heading": ["Tag", "Wer", "Wert", "Note"], "field": ["date", "member", "amount", ""], "name": "Old books"}
    twice = client.post(f"{at}/columns", data=said | {"field": ["date", "date", "amount", ""]})
    assert (twice.status_code, "Two columns are marked as containing the date" in twice.text) == (422, True)
    assert client.post(f"{at}/columns", data=said).status_code == 303
    assert "M404" in text_in(client.get(at), "faults")
    refused = client.post(at)
    assert figures(refusal(refused)) == ["1"]
    assert client.post(at, data={"skip_faulty": "y"}).status_code == 303
    assert [p.amount_minor for p in db.session.scalars(select(Payment))] == [100_00]
    assert "M404" in text_in(client.get(at), "faults"), "what was left out can still be read"
    assert client.post(at).status_code == 422
    second = upload("Tag,Wer,Wert\n2026-03-01,M001,100.00\n")
    assert "There is nothing new to import." in client.get(second).text, "the saved map serves it"
    assert not has(client.get(second), "apply")
    assert not has(client.get(second), "faults")
    assert client.post(f"{second}/cancel").status_code == 303
    assert "paid.csv" in client.get("/move-in/tables/payments").text
    assert "1 payment will be" in client.get(f"{at}/undo").text
    assert "will be reversed" in client.get(f"{at}/undo").text
    assert client.post(f"{at}/undo").status_code == 303
    assert db.session.scalars(select(Payment.reversed_on)).one() is not None


def test_a_grant_and_a_bill_go_into_the_books_from_their_lines(app, keys):
    bring_in(camt(transaction("16800.00", "Grant, first part"), transaction("-30.00", "Paper")))
    add_fund(SYSTEM, code="g-tourism", name="Tourism grant", kind=FundKind.GRANT)
    grant, bill = db.session.scalars(select(BankLine.id).order_by(BankLine.id)).all()
    client = browse(app, keys)
    assert "g-tourism" in client.get(f"/bank/lines/{grant}").text
    booked = book_on_page(client, grant, {"account": "4200", "fund": "g-tourism", "text": ""})
    assert booked.status_code == 303
    wrong = book_on_page(client, bill, {"account": "1100", "fund": "dues"})
    assert figures(refusal(wrong)) == ["1100"]
    itself = book_on_page(client, bill, {"account": BANK, "fund": "dues"})
    assert (itself.status_code, "the bank account itself" in itself.text) == (422, True)
    assert book_on_page(client, bill, {"account": "6900", "fund": "dues"}).status_code == 303
    assert (balance_of("4200"), balance_of("6900"), count_open()) == (-16800_00, 30_00, 0)
    assert has(client.get(f"/bank/lines/{grant}"), "booked")
    assert reopen_on_page(client, grant).status_code == 303
    assert (balance_of("4200"), count_open()) == (0, 1)
    assert not check_books().faults


def test_a_line_whose_entry_was_reversed_in_the_books_is_opened_again(app, keys):
    bring_in(camt(transaction("-30.00", "Paper")))
    line = db.session.scalars(select(BankLine.id)).one()
    client = browse(app, keys)
    book_on_page(client, line, {"account": "6900", "fund": "dues"})
    entry = db.session.scalars(select(LineBooking.entry_id)).one()
    reason = {"on": "2026-11-20", "reason": "Wrong account"}
    assert client.post(f"/ledger/entries/{entry}/reverse", data=reason).status_code == 303
    assert (balance_of("6900"), balance_of(BANK), count_open()) == (0, 0, 1)
