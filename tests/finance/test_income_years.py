"""Dues are income of the year they are for, whenever they are billed, cancelled or paid early."""

import json
import re
from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs, issue_invoices
from govern.finance.dues.actions.payments import record_payment, reverse_payment
from govern.finance.dues.actions.replacing import correct_invoice
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.replacements import Basis
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.ledger.actions.manual_entries import book_opening, reverse_by_hand
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.actions.posting import post_dues, post_entry
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.balances import trial_balance
from govern.finance.ledger.queries.invariants import check_books
from govern.finance.ledger.queries.reports import Span, income_by_fund, owed_by_member
from govern.finance.ledger.rules.booking_texts import read_text
from govern.finance.ledger.rules.chart import BANK, LATER_DUES, RECEIVABLES
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.messages import Message
from govern.overview.queries.accounts import work_out_figures
from govern.people.members.actions.mergers import merge_member
from govern.services.audit.signals import checks
from tests.support import factories
from tests.support.dues import on_day, write_off

pytestmark = pytest.mark.ci

TARIFF = {
    "format": "govern-tariff/1",
    "currency": "EUR",
    "rules": [{"components": [6000]}],
    "due": "02-28",
    "early_payment": {"until": "01-31", "percent": 5},
}
ADVENT = date(2026, 12, 18)


@pytest.fixture
def member(app, at_d):
    factories.cluster()
    adopt_document(SYSTEM, json.dumps(TARIFF), from_year=2025, adopted_by="2024-007")
    return factories.member(factories.category(), "M001", "Clinic Aurora")


def bill(year, on):
    open_year(SYSTEM, year)
    (invoice,) = issue_invoices(SYSTEM, year, issued_on=on)
    return invoice


def income(*years):
    """The result of each year, in whole euros."""
    return [
        sum(row.result for row in income_by_fund(Span(date(year, 1, 1), date(year, 12, 31)))) / 100 for year in years
    ]


def on_the_last_day(year):
    return {row.name: row.balance / 100 for row in trial_balance(date(year, 12, 31)) if row.balance}


def holds():
    db.session.commit()
    return [
        fault for check in checks.receivers() for fault in check().faults if not fault.startswith("The audit log")
    ] == []


def test_dues_billed_in_december_are_income_of_the_next_year_by_themselves(member):
    bill(2027, ADVENT)
    assert income(2026, 2027) == [0, 6000]
    assert on_the_last_day(2026) == {"Receivables from members": 6000, "Dues for future years": -6000}
    with on_day(date(2026, 12, 21)):
        record_payment(SYSTEM, member, received_on=date(2026, 12, 21), amount_minor=5700_00)
    assert on_the_last_day(2026) == {"Bank": 5700, "Dues for future years": -5700}
    assert income(2026, 2027) == [0, 5700]
    assert standing_of(member.id, date(2026, 12, 22)).owed_minor == 0
    assert holds()


@pytest.mark.parametrize(
    ("paid", "is_cancelled", "sums"),
    [
        (0, False, (6000, 0, 6000)),
        (4000, False, (2000, 0, 6000)),
        (6500, False, (0, 500, 6000)),
        (0, True, (6000, 0, 0)),
    ],
)
def test_the_annual_accounts_count_no_bill_for_next_year_as_owed(member, paid, is_cancelled, sums):
    bill(2026, date(2026, 3, 1))
    early = bill(2027, ADVENT)
    with on_day(date(2026, 12, 21)):
        if paid:
            record_payment(SYSTEM, member, received_on=date(2026, 12, 21), amount_minor=paid * 100)
        if is_cancelled:
            cancel_invoice(SYSTEM, early, reason="Left", on=date(2026, 12, 21))
    figures = work_out_figures(date(2026, 12, 31), typed={})
    assert (figures.members_owe / 100, figures.members_ahead / 100, figures.billed_ahead / 100) == sums
    next_year = work_out_figures(date(2027, 12, 31), typed={})
    assert (next_year.members_owe / 100, next_year.billed_ahead) == (6000 + sums[2] - paid, 0)


def owed_at_the_end_of(year):
    return [(row.name, row.minor / 100, row.billed_ahead / 100) for row in owed_by_member(date(year, 12, 31))]


def test_a_bill_for_next_year_that_is_written_off_is_no_payment_in_advance(member):
    bill(2026, date(2026, 3, 1))
    bill(2027, ADVENT)
    with on_day(date(2026, 12, 21)):
        write_off(member, 10000_00)
    assert owed_at_the_end_of(2026) == [("Clinic Aurora", 0, 2000)]


@pytest.mark.slow
def test_a_bill_for_next_year_goes_with_a_merger_and_is_still_not_owed(member):
    second = factories.member(member.category, "M002", "Clinic Boreal")
    open_year(SYSTEM, 2027)
    issue_invoices(SYSTEM, 2027, issued_on=ADVENT)
    third = factories.member(member.category, "M003", "Clinic Cedar")
    with on_day(date(2026, 12, 21)):
        record_payment(SYSTEM, member, received_on=date(2026, 12, 21), amount_minor=500_00)
        merge_member(SYSTEM, member, second, on=date(2026, 12, 21), reason="Bought", document="Deed")
    assert owed_at_the_end_of(2026) == [("Clinic Boreal", -500, 12000)]
    with on_day(date(2026, 12, 22)):
        merge_member(SYSTEM, second, third, on=date(2026, 12, 22), reason="Bought", document="Deed")
    assert owed_at_the_end_of(2026) == [("Clinic Cedar", -500, 12000)]
    assert owed_at_the_end_of(2027) == [("Clinic Cedar", 11500, 0)]
    assert [row.name for row in owed_by_member(date(2026, 12, 20))] == ["Clinic Aurora", "Clinic Boreal"]


@pytest.mark.parametrize("on", [date(2026, 12, 28), date(2027, 1, 1), date(2027, 4, 2), date(2028, 2, 3)])
@pytest.mark.slow
def test_a_credit_note_lowers_the_income_its_invoice_made(member, on):
    invoice = bill(2027, ADVENT)
    with on_day(date(2026, 12, 21)):
        record_payment(SYSTEM, member, received_on=date(2026, 12, 21), amount_minor=5700_00)
    cancel_invoice(SYSTEM, invoice, reason="Left", on=on)
    assert income(2026, 2027, 2028) == [0, 0, 0]
    assert on_the_last_day(2028) == {"Bank": 5700, "Prepayments by members": -5700}
    correct_invoice(SYSTEM, invoice, Basis.TARIFF, reason="Wrong", on=on)
    assert income(2026, 2027, 2028) == [0, 5700 if on <= date(2027, 1, 31) else 6000, 0]
    assert holds()


@pytest.mark.slow
def test_dues_of_a_year_that_is_over_belong_to_it_until_its_books_are_closed(member):
    invoice = bill(2025, date(2026, 3, 2))
    assert income(2025, 2026) == [6000, 0]
    assert (invoice.number, invoice.issued_on) == ("2026-0001", date(2026, 3, 2))
    close_period(SYSTEM, name="2025", last_on=date(2025, 12, 31), today=ADVENT)
    cancel_invoice(SYSTEM, invoice, reason="Wrong figure", on=date(2026, 5, 4))
    assert income(2025, 2026) == [6000, -6000]
    correct_invoice(SYSTEM, invoice, Basis.TARIFF, reason="Wrong", on=date(2026, 5, 4))
    assert income(2025, 2026) == [6000, 0]
    assert holds()


def test_what_an_earlier_version_booked_stays_and_is_named(app, member, monkeypatch):
    """It counted dues on the day of the invoice. A credit note lowers the income that the invoice raised."""

    def as_before(actor, draft, *, year, currency):
        return post_dues(actor, draft, year=draft.booked_on.year, currency=currency)

    with monkeypatch.context() as earlier:
        earlier.setattr("govern.finance.invoices.actions.issuing.post_dues", as_before)
        key = bill(2027, ADVENT).id
    db.session.commit()
    client = app.test_client().as_user(factories.officer(Role.AUDITOR), "office")
    report = "/ledger/income?first=2026-01-01&last=2026-12-31"
    said = "EUR 6,000.00 of the dues for 2027 is included in the income for 2026."
    assert said in client.get(report).text.replace("\xa0", " ")
    assert income(2026, 2027) == [6000, 0]
    cancel_invoice(SYSTEM, get_invoice(key), reason="Left", on=date(2027, 1, 5))
    assert income(2026, 2027) == [0, 0]
    db.session.commit()
    assert said not in client.get(report).text.replace("\xa0", " ")


def test_the_entries_of_an_invoice_lead_to_each_other(app, member):
    first = bill(2027, ADVENT).entry_id
    db.session.commit()
    client = app.test_client().as_user(factories.officer(Role.AUDITOR), "office")
    page = client.get(f"/ledger/entries/{first}").text
    assert "Fri 1 Jan 2027" in page
    then = re.search(r'/ledger/entries/(\d+)">Fri 1 Jan', page)[1]
    assert f'href="/ledger/entries/{first}"' in client.get(f"/ledger/entries/{then}").text


def test_the_self_check_names_dues_that_would_never_be_income(member):
    legs = [LegDraft(RECEIVABLES, 5_00, member.id), LegDraft(LATER_DUES, -5_00, member.id)]
    post_entry(SYSTEM, booked_on=ADVENT, text="Dues 2027", source="2026-0009", currency="EUR", legs=legs)
    assert "Dues of later years never become income: 500 in EUR." in check_books().faults


def test_costs_passed_on_are_income_of_the_day(member):
    charge_costs(SYSTEM, member, amount_minor=12_00, text="Returned debit", issued_on=ADVENT)
    assert income(2026, 2027) == [12, 0]


def test_the_report_says_which_dues_stand_in_another_year(app, member):
    """As those billed by earlier versions do, whose entries stay; here the books of 2025 were closed already."""
    close_period(SYSTEM, name="2025", last_on=date(2025, 12, 31), today=ADVENT)
    key = bill(2025, date(2026, 3, 2)).id
    db.session.commit()
    client = app.test_client().as_user(factories.officer(Role.AUDITOR), "office")
    said = "EUR 6,000.00 of the dues for 2025 is included in the income for 2026."
    for year in (2025, 2026):
        page = client.get(f"/ledger/income?first={year}-01-01&last={year}-12-31").text.replace("\xa0", " ")
        assert said in page
        assert f"<span>{year}</span>" in page
    assert said not in client.get("/ledger/income?first=2027-01-01&last=2027-12-31").text.replace("\xa0", " ")
    cancel_invoice(SYSTEM, get_invoice(key), reason="Left", on=date(2026, 3, 3))
    db.session.commit()
    assert said not in client.get("/ledger/income").text.replace("\xa0", " ")


def test_everybody_reads_the_entries_of_the_books_in_their_own_language(member):
    """What Govern writes into an entry is kept in English, and shown as a message."""
    invoice = bill(2027, ADVENT)
    with on_day(date(2026, 12, 21)):
        payment = record_payment(SYSTEM, member, received_on=date(2026, 12, 21), amount_minor=5700_00)
    cancel_invoice(SYSTEM, invoice, reason="Left", on=date(2026, 12, 28))
    reverse_payment(SYSTEM, payment, on=date(2026, 12, 29), reason="No funds")
    opened = book_opening(SYSTEM, booked_on=ADVENT, document="Accounts", legs=[LegDraft(BANK, 70_00)])
    reverse_by_hand(SYSTEM, opened, booked_on=ADVENT, reason="Wrong sum")
    said = [
        (read_text(entry.text, entry.text_wording), read_text(entry.source, entry.source_wording))
        for entry in db.session.scalars(select(Entry))
    ]
    texts = {text for row in said for text in row if not re.fullmatch(r"[\d-]+", text)}
    assert len(texts) > 12
    assert [text for text in texts if not isinstance(text, Message)] == []
