"""A bill is recorded with its scan, and its payment is offered while the form is typed."""

import pytest
from playwright.sync_api import expect

from tests.support.documents import pdf

SCAN = {"name": "bill.pdf", "mimeType": "application/pdf", "buffer": pdf(["Invoice PA-112"])}


def fill(secretary, paid):
    page = secretary.goto("/ledger/costs/new")
    page.get_by_label("Supplier").fill("Lighthouse Print")
    page.get_by_label("Amount").fill("2400")
    page.get_by_label("Paid from").select_option(paid)
    page.locator("#file").set_input_files([SCAN])
    return page


@pytest.mark.ci
def test_the_payment_of_a_bill_is_offered_before_the_form_is_sent(house, visitor):
    secretary = visitor().sign_in("Petra Lund")
    page = fill(secretary, "unpaid")
    page.get_by_label("Budget line", exact=True).select_option(index=1)
    secretary.press("Save")
    bill = page.url

    page = fill(secretary, "1010")
    expect(page.locator("#known input").first).to_be_checked()
    secretary.press("Save")
    expect(page.locator("a[href$='/document']")).to_be_visible()
    expect(page.locator(f"#facts a[href='{bill.removeprefix(house.address)}']")).to_be_visible()
