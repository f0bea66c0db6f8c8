"""A scan is added to a cost that is booked already, and a wrong one is replaced."""

import io
from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.queries.costs import COSTS
from govern.finance.ledger.rules.chart import BANK
from govern.finance.ledger.rules.entries import LegDraft
from govern.full_export.queries.finances import list_vouchers
from govern.kernel.actor import SYSTEM, Role
from govern.services.audit.queries.entries import find_last_entry
from govern.services.files.queries import get_file
from govern.services.files.rules.uploads import check_upload
from tests.support import factories
from tests.support.pages import leads_to

pytestmark = pytest.mark.ci

WRONG = b"%PDF-1.7\n% wrong\n%%EOF\n"
RIGHT = b"%PDF-1.7\n% right\n%%EOF\n"


def book_rent(file=None):
    legs = [LegDraft("6200", 90_00), LegDraft(BANK, -90_00)]
    return book_by_hand(SYSTEM, booked_on=date(2026, 5, 2), text="Rent", document="Bill 7", legs=legs, file=file).id


@pytest.mark.parametrize("booked_with_file", [False, True])
def test_the_page_budgets_and_the_export_have_the_newest_scan(app, at_d, booked_with_file):
    factories.cluster()
    rent = book_rent(check_upload("wrong.pdf", WRONG) if booked_with_file else None)
    other = book_rent()
    client = app.test_client().as_user(factories.officer(Role.TREASURER).id, "office")
    page = f"/ledger/entries/{rent}"
    assert leads_to(client.get(page), f"{page}/scan")
    assert client.post(f"{page}/scan").status_code == 422

    for content, name in ((WRONG, "wrong.pdf"), (RIGHT, "right.pdf")):
        assert client.post(f"{page}/scan", data={"file": (io.BytesIO(content), name)}).location == page
        assert client.get(f"{page}/document").data == content

    assert leads_to(client.get(page), f"{page}/document")
    files = {cost.entry_id: cost.file_id for cost in db.session.execute(select(COSTS))}
    assert get_file(files[rent]).name == "right.pdf"
    assert files[other] is None
    assert len(list(list_vouchers(2026))) == 1
    assert find_last_entry("entry.scan_added") is not None
