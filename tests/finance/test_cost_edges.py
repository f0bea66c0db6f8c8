"""Each cost keeps its own scan and budget line, and only a line without an order is proposed again."""

import pytest
from sqlalchemy import select

from govern.budgets.queries.spending import list_uses, repeat_lines
from govern.extensions import db
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.actions.scans import attach_scan
from govern.finance.ledger.models import Leg
from govern.finance.ledger.queries.scans import find_scan_id
from govern.finance.ledger.rules.chart import BANK
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.finance.ledger.signals import NamedUse
from govern.kernel.actor import SYSTEM
from govern.services.files.rules.uploads import check_upload
from tests.support import spending
from tests.support.march import on, spent
from tests.support.reviews import on_day

pytestmark = pytest.mark.ci


def test_a_scan_belongs_to_its_own_entry_only(clinics):
    before = spent(5_00)
    legs = [LegDraft("6200", 90_00), LegDraft(BANK, -90_00)]
    file = check_upload("rent.pdf", b"%PDF-1.7\n%%EOF\n")
    rent = book_by_hand(SYSTEM, booked_on=on(10), text="Rent", document="Bill 7", legs=legs, file=file).id
    after = spent(6_00)
    file_id = find_scan_id(rent)
    assert file_id is not None
    attach_scan(SYSTEM, after, file_id)
    assert (find_scan_id(before), find_scan_id(after)) == (None, file_id)


def test_a_budget_line_is_repeated_but_an_order_has_to_be_chosen_again(app):
    people = spending.found()
    with on_day(spending.FREE):
        client = app.test_client().as_user(*people["treasurer"])
        order = {"what": "Posters", "supplier": "Farol Printers", "amount": "200"}
        assert client.post("/budgets/lines/2026-L1/orders", data=order).status_code == 303
        for amount, use in (("10", ""), ("20", "line:2026-L1"), ("30", "order:1")):
            assert spending.booked(client, amount, use, invoice=amount).status_code == 303
        costs = db.session.scalars(select(Leg).filter_by(account_code="6200").order_by(Leg.id)).all()
        assert [list_uses(cost.entry_id) for cost in costs] == [
            [None, None],
            [Use("line:2026-L1", "Farol Printers", "20"), None],
            [Use("order:1", "Farol Printers", "30"), None],
        ]
        repeated = repeat_lines({key: (cost.id, 2026) for key, cost in enumerate(costs)})
        assert repeated == {1: NamedUse(Use("line:2026-L1", "Farol Printers"), "2026 L1 Line L1"), 2: None}
