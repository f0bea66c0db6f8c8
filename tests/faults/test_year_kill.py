"""kill -9 in the middle of a year's run: what was stored stands whole, and the next run ends it."""

import os
import time
from datetime import date

import pytest
from sqlalchemy import event, func, select

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invariants import check_numbers
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import RECEIVABLES
from govern.kernel.actor import SYSTEM
from tests.conftest import make_app
from tests.faults import room
from tests.support.dues import cluster  # noqa: F401 - a fixture

pytestmark = pytest.mark.postgresql_in_all

DAY = date(2026, 1, 15)
MEMBERS, STEP = 24, 5
SOON = 300


def run_until_killed(instance, url, stored, reached):
    """Store ``stored`` steps, then write half of the next and wait, in a process of its own."""
    app = make_app(instance, url)
    with app.app_context():
        for _ in range(stored):
            issue_invoices(SYSTEM, 2026, issued_on=DAY, most=STEP)
            db.session.commit()

        def wait_half_way(_mapper, _connection, invoice):
            if invoice.sequence == stored * STEP + 3:
                reached.set()
                time.sleep(SOON)

        event.listen(Invoice, "after_insert", wait_half_way)
        issue_invoices(SYSTEM, 2026, issued_on=DAY)
        db.session.commit()
    os._exit(1)


@pytest.mark.filterwarnings("ignore:This process")
@pytest.mark.usefixtures("cluster")
@pytest.mark.parametrize("stored", [0, 2])
def test_a_killed_run_leaves_all_or_nothing_and_is_ended_by_the_next(database_url, tmp_path, stored):
    open_year(SYSTEM, 2026)
    db.session.commit()
    db.session.remove()
    reached = room.beside.Event()
    worker = room.beside.Process(target=run_until_killed, args=(tmp_path, database_url, stored, reached))
    worker.start()
    try:
        assert reached.wait(SOON)
    finally:
        worker.kill()
        worker.join(SOON)
    issued = select(func.count(), func.count(Invoice.number.distinct()), func.max(Invoice.sequence))
    assert db.session.execute(issued).one()[0] == stored * STEP
    db.session.rollback()
    assert len(issue_invoices(SYSTEM, 2026, issued_on=DAY)) == MEMBERS - stored * STEP
    db.session.commit()
    assert tuple(db.session.execute(issued).one()) == (MEMBERS, MEMBERS, MEMBERS)
    assert balance_of(RECEIVABLES) == db.session.scalar(select(func.sum(Invoice.amount_minor)))
    assert check_numbers().faults == ()
    assert issue_invoices(SYSTEM, 2026, issued_on=DAY) == []
