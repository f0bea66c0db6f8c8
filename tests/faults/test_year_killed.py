"""kill -9 in the middle of a year's run: every invoice of it is there, or none."""

import os
import signal
from datetime import date

import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.tariffs import adopt_tariff
from govern.finance.dues.queries.invariants import CHECKS
from govern.finance.invoices.actions import issuing
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invariants import CHECKS as INVOICE_CHECKS
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.invariants import CHECKS as BOOKS
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.register import report_units
from tests.conftest import make_app
from tests.faults import room
from tests.support import factories

pytestmark = pytest.mark.postgresql_in_all

MEMBERS, KILLED_AT = 12, 7
DAY = date(2026, 1, 10)


def run(instance, url):
    """Issue the year's invoices, and die without a word while the seventh is written."""
    app = make_app(instance, url)
    draw, drawn = issuing._draw, []

    def dying(day):
        drawn.append(day)
        if len(drawn) == KILLED_AT:
            os.kill(os.getpid(), signal.SIGKILL)
        return draw(day)

    issuing._draw = dying
    with app.app_context():
        issue_invoices(SYSTEM, 2026, issued_on=DAY)
        db.session.commit()


@pytest.mark.filterwarnings("ignore:This process")
def test_a_killed_run_left_nothing_and_the_next_one_does_all(app, database_url, tmp_path):
    factories.cluster()
    clinics = factories.category("CLI", "Clinics", factories.college(), unit="room")
    rules = [(clinics, clinics.unit, 1200_00, 60_00, 3000_00)]
    adopt_tariff(SYSTEM, name="T", from_year=2026, currency="EUR", rules=rules, bands=[(None, 3)], adopted_by="x")
    for number in range(MEMBERS):
        report_units(SYSTEM, factories.member(clinics, f"C{number:02}"), year=2026, units=6, reported_on=DAY)
    open_year(SYSTEM, 2026)
    db.session.commit()
    db.session.remove()
    worker = room.beside.Process(target=run, args=(tmp_path, database_url))
    worker.start()
    worker.join(120)
    assert worker.exitcode == -signal.SIGKILL
    assert db.session.scalar(select(func.count()).select_from(Invoice)) == 0
    assert db.session.scalar(select(func.count()).select_from(Entry)) == 0
    issued = issue_invoices(SYSTEM, 2026, issued_on=DAY)
    db.session.commit()
    assert [invoice.sequence for invoice in issued] == list(range(1, MEMBERS + 1))
    assert [fault for check in (*INVOICE_CHECKS, *CHECKS, *BOOKS) for fault in check().faults] == []
