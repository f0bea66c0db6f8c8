"""A file that names no account goes to the only one there is, so the account on the invoices must not be forgotten."""

import io

import pytest

from govern.finance.banking.queries.accounts import list_accounts
from govern.kernel.actor import Role
from tests.support import factories
from tests.support.banking import SAVINGS, camt, transaction
from tests.support.dues import SENDER, billed

pytestmark = pytest.mark.ci


def test_adding_another_account_first_says_that_the_one_on_the_invoices_is_missing(app, at_d):
    billed(1, SENDER)
    staff = app.test_client().as_user(factories.staff(), "staff")
    for number, is_missing in ((SAVINGS, True), (SENDER.iban, False)):
        page = staff.post("/bank/accounts/new", data={"name": number, "number": number}, follow_redirects=True)
        assert "Bank account added" in page.text
        assert ("Add that account too" in page.text) is is_missing


def test_only_the_secretariat_s_first_file_adds_the_account(app, at_d):
    billed(1, SENDER)
    for person, role, accounts in (
        (factories.officer(Role.TREASURER).id, "office", 0),
        (factories.staff().id, "staff", 1),
    ):
        file = io.BytesIO(camt(transaction(), iban=SENDER.iban))
        answer = app.test_client().as_user(person, role).post("/bank/imports", data={"file": (file, "march.xml")})
        assert (answer.status_code, len(list_accounts())) == (303 if accounts else 422, accounts)
