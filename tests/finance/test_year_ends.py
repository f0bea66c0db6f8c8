"""At the end of a year its result is equity, and the next one begins with 0: nothing has to be booked for it."""

import csv
import io
import re
from datetime import UTC, date, datetime

import pytest
from pypdf import PdfReader

from govern.extensions import db
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.ledger.actions.manual_entries import book_by_hand, book_opening
from govern.finance.ledger.queries.reports import balance_sheets, year_balance
from govern.finance.ledger.rules.chart import BANK, AccountKind
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.clock import frozen_at
from govern.overview.queries.accounts import read_figures, read_heading
from govern.overview.queries.annex import read_annex
from govern.services.jobs.actions.queue import run_chains
from govern.voting.votes.actions.declaring import declare
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support import votes as story
from tests.support.pages import leads_to

pytestmark = pytest.mark.ci


def book(on, debit, credit, euros):
    legs = [LegDraft(debit, euros * 100), LegDraft(credit, -euros * 100)]
    book_by_hand(SYSTEM, booked_on=date.fromisoformat(on), text="Entry", document="Letter", legs=legs)


@pytest.fixture
def books(app, at_d):
    """2024: 1,000 at the start. 2025: 500 of grants, 200 for paper. 2026: 300 of grants, 50 for paper not paid yet."""
    factories.cluster()
    book_opening(SYSTEM, booked_on=date(2024, 12, 31), document="Accounts", legs=[LegDraft(BANK, 1000_00)])
    book("2025-03-01", BANK, "4200", 500)
    book("2025-04-01", "6200", BANK, 200)
    book("2026-03-01", BANK, "4200", 300)
    book("2026-10-01", "6200", "2000", 50)
    db.session.commit()


def trial(on):
    return {row.name: (row.brought // 100, row.balance // 100) for row in year_balance(date.fromisoformat(on))}


def words(text):
    return re.sub(r"\s+", " ", re.sub(r"<[^>]+>", " ", text))


def test_the_trial_balance_is_that_of_the_year(books):
    assert trial("2025-12-31") == {
        "Bank": (1000, 1300),
        "Opening balances": (-1000, -1000),
        "Grants": (0, -500),
        "External services": (0, 200),
    }
    assert trial("2026-11-20") == {
        "Bank": (1300, 1600),
        "Payables": (0, -50),
        "Opening balances": (-1000, -1000),
        "Results from previous years": (-300, -300),
        "Grants": (0, -300),
        "External services": (0, 50),
    }


def test_the_balance_sheet_says_what_became_of_the_money(books):
    sheet = balance_sheets(year_balance(date(2026, 12, 31)), "Result of 2026")["EUR"]
    shown = {kind: [(row.name, row.before // 100, row.now // 100) for row in rows] for kind, rows in sheet.items()}
    assert shown == {
        AccountKind.ASSET: [("Bank", 1300, 1600)],
        AccountKind.LIABILITY: [("Payables", 0, 50)],
        AccountKind.EQUITY: [
            ("Opening balances", 1000, 1000),
            ("Results from previous years", 300, 300),
            ("Result of 2026", 0, 250),
        ],
    }


def test_pages_and_files_show_the_year(app, books):
    client = app.test_client().as_user(factories.officer(Role.AUDITOR), "office")
    sheet = client.get("/ledger/balance-sheet?on=2026-12-31").text
    assert "Result for 2026" in sheet
    assert "1,600.00" in sheet
    assert "No entries were posted" in client.get("/ledger/balance-sheet?on=2020-12-31").text
    first = client.get("/ledger/").text
    assert "Results from previous years" in first
    assert (
        "Income in 2026 EUR 300.00 Expenditure in 2026 EUR 50.00 Result EUR 250.00 Bank and cash EUR 1,600.00"
        in words(first)
    )
    rows = list(csv.DictReader(io.StringIO(client.get("/ledger/exports/trial").data.decode("utf-8-sig"))))
    grants = next(row for row in rows if row["account"] == "4200")
    assert (grants["on 1 January"], grants["credits"], grants["balance"]) == ("0.00", "300.00", "-300.00")
    assert sum(float(row["balance"]) for row in rows) == 0
    assert "Result of 2026" in client.get("/ledger/exports/balance").text
    account = client.get("/ledger/accounts/4200?first=2026-01-01&last=2026-12-31").text
    assert "500.00" not in account


@pytest.mark.slow
def test_the_year_on_paper_holds_what_assembly_and_auditors_ask_for(app, books):
    member = factories.member(factories.category(), "M001", "Clinic Aurora")
    charge_costs(SYSTEM, member, amount_minor=12_00, text="Returned debit", issued_on=date(2026, 11, 2))
    db.session.commit()
    client = app.test_client().as_user(factories.officer(Role.AUDITOR), "office")
    assert "/ledger/years/2025/pdf" in client.get("/ledger/").text
    assert "/ledger/years/2026/pdf" in client.get("/ledger/?on=2026-10-31").text
    said = words(client.get("/ledger/years/2026").text)
    for part in (
        "Aurel Coast Health Cluster",
        "Annual accounts for 2026",
        "4200 Grants 300.00 500.00",
        "Total expenditure 50.00 200.00",
        "Income less expenditure 262.00 300.00",
        "1000 Bank 1,300.00 300.00 0.00 1,600.00",
        "Result for 2026 0.00 262.00",
        "Treasurer Name, date, signature",
    ):
        assert part in said, part
    assert "Aurora" not in said
    assert "Returned debit" not in said
    assert leads_to(client.get("/ledger/?on=2026-10-31"), "/ledger/years/2026/annex/pdf")
    annex = words(client.get("/ledger/years/2026/annex").text)
    assert "Clinic Aurora 12.00" in annex
    assert "50.00 1 Oct · 5 · Entry" in annex
    assert "1 Mar 2025" not in annex
    paper = PdfReader(io.BytesIO(client.get("/ledger/years/2026/pdf").data))
    assert paper.metadata.title == "Annual accounts for 2026"
    assert "1/2" in paper.pages[0].extract_text()
    assert client.get("/ledger/years/2027").status_code == 404
    assert client.get("/ledger/years/2027/pdf").status_code == 404


@pytest.mark.slow
def test_only_the_annex_of_a_long_year_is_printed_in_the_background(app, books, monkeypatch):
    monkeypatch.setattr("govern.overview.routes.accounts.AT_ONCE", 1)
    client = app.test_client().as_user(factories.officer(Role.AUDITOR), "office")
    assert client.get("/ledger/years/2026/pdf").data.startswith(b"%PDF")
    assert "a few minutes" in client.get("/ledger/years/2026/annex/pdf").text
    progress = client.post("/ledger/years/2026/annex/pdf").location
    run_chains()
    assert ">Done<" in client.get(progress).text
    assert client.get(f"{progress}/file").data.startswith(b"%PDF")


def test_the_budget_of_the_year_stands_in_its_accounts(app, at_d):
    """Of a line that was decided twice, what was decided last."""
    house = story.found(members={"M01"}, weights=False)
    profile = story.adopt(house, story.simple())
    for title, lines in (
        ("Budget 2026", {"L1": 900, "L2": 70}),
        ("Budget 2026: line L1", {"L1": 800}),
        ("Fair", {"L3": 5}),
    ):
        subjects = [SubjectDraft("budget_line", code, f"Line {code}", euros * 100, {}) for code, euros in lines.items()]
        vote = story.open_now(house, story.prepare(house, profile, title=title, subjects=subjects))
        story.cast_all(house, vote, story.YES)
        with story.after_closing(vote):
            declare(house.staff, vote)
    db.session.commit()
    with frozen_at(datetime(2027, 1, 9, 12, tzinfo=UTC)):
        client = app.test_client().as_user(factories.officer(Role.AUDITOR), "office")
        said = words(client.get("/ledger/years/2026").text)
    assert (
        "Budget Spent L1 Line L1 800.00 0.00 L2 Line L2 70.00 0.00 L3 Line L3 5.00 0.00 All lines 875.00 0.00" in said
    )


@pytest.mark.parametrize(("day", "brought", "later"), [(1, 25_000_00, 0), (4, 0, 25_000_00)])
def test_opening_balances_are_not_shown_as_money_that_came_in(app, at_d, day, brought, later):
    factories.cluster()
    book_opening(SYSTEM, booked_on=date(2026, 1, day), document="Accounts", legs=[LegDraft(BANK, 25_000_00)])
    book("2026-01-01", BANK, "4200", 600)
    heading = read_heading(2026, date(2026, 11, 20))
    found = read_figures(heading)
    bank = read_annex(heading).booked[0]
    assert (bank.account.brought, bank.account.debit, found.opened_later) == (brought, 600_00 + later, later)
    assert bank.account.brought + sum(line.minor for line in bank.lines) == 25_600_00
    assert sum(row.brought for row in found.balances) == 0
