"""One secretary without bank files bills 30 members by Health Cluster Portugal's fee scale, for two years."""

from datetime import date

import pytest

from govern import database
from govern.extensions import db
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.register import report_units
from tests.journeys.treasurer import Treasurer, at
from tests.support import factories
from tests.support.browsing import said
from tests.support.payers import without_printing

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
    ada.press("Send the bills for 2028", role="link")
    ada.press("Save and continue")
    assert f"{TOTAL:,}.00" in said(ada)
    ada.press("Issue and send")
    assert count_mails(house, "Payment notice 2028") == 30
    assert ada.presses <= 5
