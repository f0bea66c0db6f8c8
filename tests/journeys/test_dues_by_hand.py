"""One secretary without bank files bills 30 members by Health Cluster Portugal's fee scale, for two years."""

import json
from datetime import date

import pytest
from sqlalchemy import select, update

from govern import database
from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.dues.models import Payment
from govern.finance.invoices.actions.billing import set_billing
from govern.kernel.actor import SYSTEM
from govern.people.accounts.models import User
from govern.people.members.actions.register import report_units
from govern.people.members.actions.status import move_member
from govern.people.members.queries.register import get_member
from govern.people.members.rules.status import MemberStatus
from tests.journeys.treasurer import Treasurer, at
from tests.support import factories
from tests.support.browsing import said
from tests.support.dues import SENDER
from tests.support.payers import monthly_scale, without_printing

EMPLOYEES = [number * number for number in range(1, 31)]
TOTAL = sum(min(600 + 11 * count, 7200) for count in EMPLOYEES)


@pytest.fixture
def ada(founded, browser, monkeypatch):
    without_printing(monkeypatch)
    house, invitation = founded
    with house.app.app_context():
        database.set_mode(database.WRITE)
        category = factories.category("SOC", "Members", unit="employee")
        for number, count in enumerate(EMPLOYEES, 1):
            member = factories.member(category, f"M{number:02}", email=f"dues{number}@example.org")
            report_units(SYSTEM, member, year=2027, units=count, reported_on=date(2027, 1, 2))
        db.session.commit()
    made = Treasurer(browser, house.address)
    made.goto(invitation)
    made.press("Accept and sign in")
    made.press("We are a new association")
    at(house, date(2027, 1, 12))
    made.come_back()
    made.presses = 0
    yield made
    made.close()


def count_mails(house, subject):
    return sum(f"Subject: {subject}" in mail for mail in house.mails())


@pytest.mark.ci
def test_the_first_year_takes_45_presses_and_the_second_billing_5(founded, ada):
    house, _invitation = founded
    ada.goto("/dues/tariffs")
    ada.press("Draft a fee scale", role="link")
    ada.type_in(**{"rules-1-fixed": "600", "rules-1-each": "11", "rules-1-cap": "7200"})
    ada.press("Save and test on all members")
    ada.fill("Adopted by", "General assembly")
    ada.press("Adopt the fee scale")
    assert f"{TOTAL:,}.00" in said(ada)
    ada.tick("[value=notices]")
    ada.type_in(address="Quay 1", iban="PT50000201231234567890154")
    ada.press("Issue and send")
    assert count_mails(house, "Payment notice 2027") == 30
    ada.wait_for("/dues/?year=2027")

    at(house, date(2027, 3, 20))
    ada.come_back()
    ada.press("Dues", role="link")
    for key in range(1, 26):
        ada.tick(f"[name=invoice][value='{key}']")
    ada.press("Mark as paid")
    ada.press("Home", role="link", exact=True)
    ada.press("Remind 5 members", role="link")
    ada.press("Send 5 reminders")
    assert count_mails(house, "Reminder") == 5
    assert ada.presses + ada.choices <= 45

    at(house, date(2028, 1, 5))
    ada.presses = 0
    ada.come_back()
    ada.press("Send the payment notices for 2028", role="link")
    ada.press("Save and continue")
    assert f"{TOTAL:,}.00" in said(ada)
    ada.press("Issue and send")
    assert count_mails(house, "Payment notice 2028") == 30
    assert ada.presses <= 5


def bill_monthly(**terms):
    set_billing(SYSTEM, SENDER, from_day=date(2027, 1, 1))
    scale = monthly_scale(format="govern-tariff/1", currency="EUR", **terms)
    adopt_document(SYSTEM, json.dumps(scale), from_year=2027, adopted_by="General assembly")
    open_year(SYSTEM, 2027)
    return issue_invoices(SYSTEM, 2027, issued_on=date(2027, 1, 12))


def test_a_months_payments_of_30_members_with_two_missing_take_6_presses(founded, ada):
    house, _invitation = founded
    at(house, date(2027, 3, 17))
    with house.app.app_context():
        database.set_mode(database.WRITE)
        for invoice in bill_monthly():
            # All have paid January and February, and the last one up to April.
            minor = 160_00 if invoice.id == 30 else 80_00
            record_payment(SYSTEM, get_member(invoice.member_id), received_on=date(2027, 2, 15), amount_minor=minor)
        db.session.commit()

    ada.come_back()
    ada.press("Dues", role="link")
    ada.tick("[data-all]")
    ada.untick("[name=invoice][value='7']")
    ada.untick("[name=invoice][value='19']")
    ada.press("Mark as paid")
    assert ada.presses + ada.choices <= 6
    with house.app.app_context():
        of_march = select(Payment.member_id, Payment.amount_minor).filter_by(received_on=date(2027, 3, 17))
        assert sorted(db.session.execute(of_march)) == [(key, 40_00) for key in range(1, 30) if key not in (7, 19)]


def test_the_list_of_monthly_dues_fits_a_desktop_in_spanish(founded, ada):
    house, _invitation = founded
    at(house, date(2027, 4, 17))
    ada.come_back()
    with house.app.app_context():
        database.set_mode(database.WRITE)
        bill_monthly(rules=[{"components": [15103]}])
        record_payment(SYSTEM, get_member(1), received_on=date(2027, 2, 15), amount_minor=2517_17)
        db.session.execute(update(User).values(locale="es"))
        db.session.commit()
    ada.goto("/dues/")
    # Without a window's scroll bar there would be 15 pixels more.
    ada.page.set_viewport_size({"width": 1265, "height": 900})
    link = ada.page.locator("#list .act a").first.bounding_box()
    card = ada.page.locator("#invoices").bounding_box()
    assert link["x"] + link["width"] <= card["x"] + card["width"]


def bank_table(day, text):
    """A line from each of 20 members. Every other one names its month."""
    rows = [f"{day},40.00,{get_member(key).name},2027-{key:04} {text if key % 2 else ''}" for key in range(1, 21)]
    return "\n".join(["Date,Amount,Name,Reference", *rows]).encode()


def test_three_months_of_20_members_by_ticks_and_files_take_25_presses(founded, ada):
    house, _invitation = founded
    with house.app.app_context():
        database.set_mode(database.WRITE)
        for key in range(21, 31):
            move_member(
                SYSTEM,
                get_member(key),
                MemberStatus.RESIGNED,
                on=date(2026, 12, 31),
                reason="Letter",
                notice_on=date(2026, 1, 1),
            )
        assert len(bill_monthly(period="month", due="01-28", rules=[{"components": [40]}], instalments=None)) == 20
        files = {month: bank_table(f"2027-{month:02}-09", text) for month, text in [(2, "February"), (3, "Mar 27")]}
        db.session.commit()

    at(house, date(2027, 1, 28))
    ada.come_back()
    ada.press("Dues", role="link")
    ada.tick("[data-all]")
    ada.press("Mark as paid")
    for month, table in files.items():
        at(house, date(2027, month, 27))
        ada.come_back()
        ada.press("Dues", role="link")
        ada.press("Payments", role="link", exact=True)
        ada.upload(("bank.csv", table))
        ada.press("Check the file")
        if month == 2:
            ada.choices += 1
            ada.page.get_by_label("Money in", exact=True).check()
            ada.press("Continue")
        ada.press("Add 20 transactions")
        if month == 2:
            assert ada.page.locator("[data-question]").count() == 10
            ada.check_on_a_phone()
            ada.choices += 1
            ada.page.select_option("#answer-all", "new")
        ada.press("Match as suggested")
    assert ada.presses + ada.choices <= 25
    with house.app.app_context():
        days = [date(2027, 1, 28), date(2027, 2, 9), date(2027, 3, 9)]
        paid = db.session.execute(select(Payment.member_id, Payment.received_on, Payment.amount_minor))
        assert sorted(paid) == [(key, day, 40_00) for key in range(1, 21) for day in days]
