"""Nobody pays the dues of the year of moving in twice."""

from datetime import date

import pytest

from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.tariffs import adopt_document
from govern.kernel.actor import SYSTEM
from tests.support.bookings import save
from tests.support.moving_in import bring_in, faults_of_check, give_last_number
from tests.support.pages import has, leads_to, text_in

pytestmark = pytest.mark.ci

YEAR = "/dues/years/2026"
TARIFF = """{"format": "govern-tariff/1", "name": "Dues", "currency": "EUR",
"rules": [{"name": "Members", "components": [1200]}]}"""


@pytest.fixture(autouse=True)
def tariff(secretary):
    adopt_document(SYSTEM, TARIFF, from_year=2026, adopted_by="Assembly")


def test_a_cluster_with_old_invoices_is_asked_before_it_bills_the_year(secretary):
    assert has(secretary.get(YEAR), "send")
    give_last_number(secretary)
    bring_in(secretary, "opening", "member,due,amount\nV01,2026-03-31,1200.00\n", on="2026-11-20")
    assert [has(secretary.get(YEAR), card) for card in ("asks-earlier", "send")] == [True, False]
    assert has(secretary.get(f"{YEAR}?earlier=no"), "send")
    assert has(secretary.get("/dues/years/2027"), "send")


@pytest.mark.slow
def test_only_members_who_were_not_invoiced_before_get_an_invoice(secretary):
    assert secretary.get(f"{YEAR}/before-govern").text.count(" checked") == 3
    save(secretary, secretary.get(f"{YEAR}/before-govern"), members=[1, 2, 3])
    assert not leads_to(secretary.get("/"), YEAR)
    assert not has(secretary.get("/dues/years/2027"), "skipped")

    save(secretary, secretary.get(f"{YEAR}/before-govern"), members=[1, 2])
    assert leads_to(secretary.get("/"), YEAR)
    assert "1 invoice, EUR 1,200.00" in text_in(secretary.get(YEAR), "send")
    assert has(secretary.get(YEAR), "check-numbering")
    give_last_number(secretary)
    assert not has(secretary.get(YEAR), "check-numbering")
    open_year(SYSTEM, 2026)
    assert [invoice.member_id for invoice in issue_invoices(SYSTEM, 2026, issued_on=date(2026, 11, 20))] == [3]
    assert faults_of_check() == []
