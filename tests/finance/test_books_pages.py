"""The pages of the books: reports, entries by hand, chart, funds, periods."""

import csv
import io
import re
from datetime import date, time

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.payments import record_payment
from govern.finance.ledger.actions.chart import add_fund
from govern.finance.ledger.actions.manual_entries import book_by_hand, book_opening
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.models import Account, Closing, Entry, Fund, Voucher
from govern.finance.ledger.rules.chart import BANK, FundKind
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.clock import at_local, frozen_at
from govern.people.accounts.models import User
from tests.support import factories, payers
from tests.support.edits import post_seen
from tests.support.factories import ZONE
from tests.support.pages import flashed, is_empty, text_in

pytestmark = pytest.mark.ci

DAY = date(2025, 5, 2)
HEAD = {"booked_on": "2026-11-19", "text": "Paper", "document": "Receipt 12"}


@pytest.fixture
def keys(app, at_d):
    factories.cluster()
    add_fund(SYSTEM, code="G1", name="Tourism grant", kind=FundKind.GRANT)
    legs = [LegDraft(BANK, 90_00, fund="g1"), LegDraft("4200", -90_00, fund="g1")]
    entry = book_by_hand(SYSTEM, booked_on=DAY, text="=Grant", document="Letter 7", legs=legs)
    people = {"staff": factories.staff(), "treasurer": factories.officer(Role.TREASURER)}
    return {name: row.id for name, row in people.items()} | {"entry": entry.id}


def browse(app, user, capacity="office"):
    return app.test_client().as_user(user, capacity)


def close(client, last_on):
    """Close up to a day where something does not agree: it is asked once more."""
    asked = client.post("/ledger/closings", data={"last_on": last_on})
    assert asked.status_code == 422
    assert "Close anyway" in asked.text
    assert "problem" not in text_in(asked, "error-summary-h")
    seen = re.search(r'name="seen" type="hidden" value="(\w+)"', asked.text)[1]
    assert client.post("/ledger/closings", data={"last_on": last_on, "seen": seen}).status_code == 303


def line(number, account, *, debit="", credit="", fund="dues"):
    values = {"account": account, "fund": fund, "debit": debit, "credit": credit}
    return {f"lines-{number}-{name}": value for name, value in values.items()}


def test_the_reports_of_a_fund(app, keys):
    client = browse(app, keys["treasurer"])
    assert "90.00" in client.get("/ledger/?fund=g1").text
    assert is_empty(client.get("/ledger/?on=2024-01-01"), "trial")
    span = "first=2025-01-01&last=2025-12-31"
    for where in (f"journal?{span}", f"accounts/1000?{span}", f"income?{span}", "cash", f"income?{span}&fund=g1"):
        text = client.get(f"/ledger/{where}").text
        assert "90.00" in text, where
        assert "Tourism grant" in text, where
    assert is_empty(client.get("/ledger/journal?fund=dues"), "entries")
    fragment = client.get(f"/ledger/journal?{span}", headers={"HX-Request": "true"}).text
    assert fragment.strip().startswith('<div id="list">')


@pytest.mark.parametrize("report", ["trial", "journal", "account", "income", "cash"])
def test_reports_are_files_without_formulas(app, keys, report):
    client = browse(app, keys["treasurer"])
    where = f"/ledger/exports/{report}?first=2025-01-01&account=1000"
    answer = client.get(where)
    assert answer.mimetype == "text/csv"
    rows = list(csv.DictReader(io.StringIO(answer.data.decode("utf-8-sig"))))
    assert "90.00" in {value for row in rows for value in row.values()}
    assert not [value for row in rows for value in row.values() if value.startswith("=")]
    assert client.get(f"{where}&as=xlsx").data[:2] == b"PK"
    assert client.get("/ledger/exports/gold").status_code == 404


def test_the_treasurer_posts_an_entry_of_many_legs_without_a_script(app, keys):
    client = browse(app, keys["treasurer"])
    assert "lines-3-account" in client.get("/ledger/entries/new").text
    legs = line(0, "6200", debit="10.50") | line(1, "6900", debit="2") | line(2, BANK, credit="12.50")
    more = client.post("/ledger/entries", data=HEAD | legs | {"more": "1"})
    assert more.status_code == 200
    assert "lines-7-account" in more.text
    assert 'value="10.50"' in more.text
    answer = client.post("/ledger/entries", data=HEAD | legs)
    assert answer.status_code == 303
    shown = client.get(answer.location).text
    assert "Receipt 12" in shown
    assert "12.50" in shown
    assert "/correct" in shown


@pytest.mark.parametrize(
    ("legs", "sentence"),
    [
        (line(0, "6200", debit="10") | line(1, BANK, credit="9"), "They differ by EUR\N{NO-BREAK SPACE}1.00."),
        (
            line(0, "6200", debit="10") | line(1, BANK, credit="10", fund="g1"),
            "Debits and credits must be equal in each fund",
        ),
        (line(0, "6200", debit="10", credit="10"), "Line 1: choose an account and enter either a debit or a credit"),
        (line(0, "6200", debit="ten"), "Line 1:"),
        (line(0, "6200"), "Line 1: enter an amount"),
        (line(0, "1100", debit="5") | line(1, BANK, credit="5"), "Invoices and payments are posted to account"),
    ],
)
def test_an_entry_that_cannot_be_posted_keeps_what_was_typed(app, keys, legs, sentence):
    answer = browse(app, keys["treasurer"]).post("/ledger/entries", data=HEAD | legs)
    assert answer.status_code == 422
    assert sentence in answer.text
    assert "Receipt 12" in answer.text


def test_opening_balances_and_their_document(app, keys):
    client = browse(app, keys["treasurer"])
    assert "Opening balances" in client.get("/ledger/entries/new?as=opening").text
    data = HEAD | line(0, BANK, debit="70") | {"file": (io.BytesIO(b"%PDF-1.7\n%%EOF\n"), "accounts.pdf")}
    answer = client.post("/ledger/entries?as=opening", data=data, content_type="multipart/form-data")
    assert answer.status_code == 303
    assert "Opening balances" in client.get(answer.location).text
    assert client.get(f"{answer.location}/document").data.startswith(b"%PDF")
    assert client.get(f"/ledger/entries/{keys['entry']}/document").status_code == 404
    assert db.session.scalar(select(Voucher.file_id).order_by(Voucher.entry_id.desc()).limit(1))


def test_an_account_on_a_day_of_last_year_is_shown_in_that_year(app, keys):
    client = browse(app, keys["treasurer"])
    for report in ("", "cash"):
        ways = re.findall(r'href="(/ledger/accounts/1000\?[^"]+)"', client.get(f"/ledger/{report}?on=2025-12-31").text)
        assert not is_empty(client.get(ways[0].replace("&amp;", "&")), "entries")
    way = re.search(r'href="(/ledger/accounts/1000\?[^"]+)"', client.get(f"/ledger/entries/{keys['entry']}").text)[1]
    assert not is_empty(client.get(way), "entries")


def test_what_is_kept_is_in_the_language_of_the_cluster_whoever_books_it(app, keys):
    db.session.get_one(User, keys["treasurer"]).locale = "pt_PT"
    book_opening(SYSTEM, booked_on=date(2026, 1, 1), document="Accounts of 2025", legs=[LegDraft(BANK, 500_00)])
    db.session.commit()
    client = browse(app, keys["treasurer"])
    bill = {"document": "", "invoice": "4711", "supplier": "Mar Foto"}
    client.post("/ledger/entries", data=HEAD | bill | line(0, "6200", debit="10") | line(1, BANK, credit="10"))
    assert db.session.scalars(select(Voucher.document).order_by(Voucher.entry_id.desc())).first() == (
        "Invoice 4711, Mar Foto"
    )
    assert client.post("/ledger/closings", data={"last_on": "2026-03-31"}).status_code == 303
    assert db.session.scalar(select(Closing.name)) == "Quarter 1 of 2026"


def test_a_reversal_by_hand(app, keys):
    client, where = browse(app, keys["treasurer"]), f"/ledger/entries/{keys['entry']}/reverse"
    assert "A reversing entry" in client.get(where).text
    assert client.post(where, data={"on": "2026-11-19"}).status_code == 422
    assert client.post(where, data={"on": "2026-11-19", "reason": "Wrong fund"}).status_code == 303
    assert (
        "This entry has already been reversed." in client.post(where, data={"on": "2026-11-19", "reason": "Again"}).text
    )
    assert db.session.scalar(select(Entry.reverses_id).order_by(Entry.id.desc()).limit(1)) == keys["entry"]


def test_accounts_and_funds_are_kept_on_their_pages(app, keys):
    client = browse(app, keys["treasurer"])
    assert "Chart of accounts" in client.get("/ledger/accounts").text
    own = {"code": "6210", "name": "Printing", "kind": "expense"}
    assert client.post("/ledger/accounts", data=own).status_code == 303
    assert "already exists" in client.post("/ledger/accounts", data=own).text
    assert "Printing" in client.get("/ledger/accounts/6210/edit").text
    assert post_seen(client, "/ledger/accounts/6210/edit", {"name": "Printers"}).status_code == 303
    assert post_seen(client, "/ledger/accounts/6210/edit", {"name": " "}).status_code == 422
    client.post("/ledger/accounts/6210/close")
    assert db.session.get(Account, "6210").closed_on
    assert "already been closed" in client.post("/ledger/accounts/6210/close", follow_redirects=True).text
    assert client.post("/ledger/funds", data={"code": "C1", "name": "Fair", "kind": "joint"}).status_code == 303
    assert "already exists" in client.post("/ledger/funds", data={"code": "C1", "name": "F", "kind": "joint"}).text
    client.post("/ledger/funds/c1/close")
    assert db.session.get(Fund, "c1").closed_on
    assert "already been closed" in client.post("/ledger/funds/c1/close", follow_redirects=True).text


def test_a_period_is_closed_by_one_and_reopened_by_two(app, keys):
    treasurer, staff = browse(app, keys["treasurer"]), browse(app, keys["staff"], "staff")
    assert "Every entry has been posted" in treasurer.get("/ledger/closings").text
    assert (
        "You can only close a period after its last day."
        in treasurer.post("/ledger/closings", data={"last_on": "2027-12-31"}).text
    )
    close(treasurer, "2025-12-31")
    assert "Closed up to" in treasurer.get("/ledger/").text
    refused = treasurer.post(
        "/ledger/entries",
        data=HEAD | {"booked_on": "2025-06-01"} | line(0, "6200", debit="1") | line(1, BANK, credit="1"),
    )
    assert "closed up to Wed 31 Dec 2025" in refused.text
    key = db.session.scalar(select(Closing.id))
    assert "A second person must approve this" in treasurer.get(f"/ledger/closings/{key}/reopen").text
    assert treasurer.post(f"/ledger/closings/{key}/ask", data={}).status_code == 422
    assert treasurer.post(f"/ledger/closings/{key}/ask", data={"reason": "Forgot one"}).status_code == 303
    assert flashed(treasurer.post(f"/ledger/closings/{key}/reopen", follow_redirects=True), "warn")
    assert "Reopen the period" in staff.get("/ledger/closings").text
    assert staff.post(f"/ledger/closings/{key}/reopen").status_code == 303
    assert "Reopened" in treasurer.get("/ledger/closings").text
    assert "last closed period" in staff.post(f"/ledger/closings/{key}/reopen", follow_redirects=True).text


def test_the_day_that_was_typed_is_checked_before_it_is_closed(app, keys):
    """An entry of 2026 does not make 2025 right; what is missing is said first, once for each day."""
    client = browse(app, keys["treasurer"])
    missing = "No opening balances have been recorded"
    assert missing in client.get("/ledger/closings").text
    legs = [LegDraft(BANK, 500_00)]
    book_opening(SYSTEM, booked_on=date(2026, 1, 1), document="Accounts of 2025", legs=legs)
    db.session.commit()
    assert missing not in client.get("/ledger/closings?last_on=2026-03-31").text
    asked = client.post("/ledger/closings", data={"last_on": "2025-06-30"})
    assert missing in asked.text
    assert "Before closing: Quarter 2 of 2025" in asked.text
    seen = re.search(r'name="seen" type="hidden" value="(\w+)"', asked.text)[1]
    other = client.post("/ledger/closings", data={"last_on": "2025-03-31", "seen": seen})
    assert other.status_code == 422
    assert client.post("/ledger/closings", data={"last_on": "2026-03-31"}).status_code == 303
    assert "Quarter 1 of 2026 has been closed" in client.get("/ledger/closings").text


@pytest.mark.parametrize(
    ("today", "closed", "offered"),
    [
        ("2027-01-29", None, ("2026-12-31", "2026")),
        ("2027-01-29", "2025-12-31", ("2026-12-31", "2026")),
        ("2027-02-02", "2026-12-31", ("2027-01-31", "January 2027")),
        ("2027-04-01", "2026-12-31", ("2027-03-31", "Quarter 1 of 2027")),
        ("2027-04-01", "2027-02-28", ("2027-03-31", "March 2027")),
        ("2027-01-29", "2026-02-23", ("2026-12-31", "Up to Thu 31 Dec 2026")),
        ("2028-01-01", "2027-09-30", ("2027-12-31", "Quarter 4 of 2027")),
        ("2028-03-01", "2028-01-31", ("2028-02-29", "February 2028")),
    ],
)
def test_the_last_period_that_is_over_and_open_is_offered(app, keys, today, closed, offered):
    end = closed and date.fromisoformat(closed)
    if end:
        close_period(SYSTEM, name="Before", last_on=end, today=date.fromisoformat(today))
        db.session.commit()
    with frozen_at(at_local(date.fromisoformat(today), time(9), ZONE)):
        page = browse(app, keys["treasurer"]).get("/ledger/closings").text
    assert f'value="{offered[0]}"' in page
    assert f"Before closing: {offered[1]}<" in page


def test_what_members_owe_is_shown_by_age(app, keys):
    client = browse(app, keys["treasurer"])
    assert "Nothing was outstanding" in client.get("/dues/receivables").text
    assert client.get("/dues/receivables/file").mimetype == "text/csv"


def test_auditors_read_and_write_nothing(app, keys):
    auditor = browse(app, factories.officer(Role.AUDITOR))
    for where in ("", "journal", "income", "cash", "accounts", "funds", "closings", "exports/trial"):
        assert auditor.get(f"/ledger/{where}").status_code == 200
    assert auditor.get("/ledger/entries/new").status_code == 403
    assert auditor.post("/ledger/entries", data={}).status_code == 403
    assert auditor.post("/ledger/closings", data={}).status_code == 403


def test_a_portuguese_cluster_has_portuguese_accounts(app, at_d):
    factories.cluster(locale="pt_PT")
    assert db.session.scalar(select(Account.name).where(Account.code == BANK)) == "Banco"


@pytest.mark.parametrize(("real", "status"), [("100.00", 303), ("150.00", 422), ("", 422)])
def test_books_that_agree_with_the_real_balance_close_without_a_question(app, at_d, real, status):
    aurora, _borealis = payers.two_hotels()
    record_payment(SYSTEM, aurora.member, received_on=date(2026, 3, 2), amount_minor=100_00, reference="")
    typed = {"last_on": "2026-03-31", "balance_1000": real}
    assert payers.secretariat().post("/ledger/closings", data=typed).status_code == status
