"""Pages about dues name what the cluster sends, and their forms show numbers as the reader types them."""

import json
import re
from dataclasses import replace

import lxml.html
import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.models import Payment, TariffDraft
from govern.finance.invoices.actions.billing import set_billing
from govern.kernel.actor import SYSTEM
from govern.services.cluster.queries import get_cluster, today_here
from tests.finance.conftest import go_to
from tests.support.dues import SENDER
from tests.support.payers import ISSUED, bill, secretariat, two_hotels

pytestmark = pytest.mark.ci

__all__ = ["go_to"]

PAGES = ("/", "/dues/", "/dues/years/2026", "/dues/payments/new", "/dues/statements/1", "/bank/", "/reminders/")


@pytest.fixture(autouse=True)
def day_of_issue(app, go_to):
    go_to(ISSUED)


def read_form(client, address, field):
    """The address and the values of the form with this field, as a browser would send them untouched."""
    [form] = [form for form in lxml.html.fromstring(client.get(address).text).forms if field in form.fields]
    return form.action, dict(form.form_values())


@pytest.mark.parametrize(
    ("language", "invoices", "notices"),
    [
        ("en", "Invoices", "Payment notices"),
        ("pt_PT", "Faturas", "Notas de cobrança"),
        ("es", "Facturas", "Notas de cobro"),
        ("tr", "Faturalar", "Ödeme bildirimleri"),
    ],
)
def test_pages_follow_the_choice_between_invoices_and_payment_notices(language, invoices, notices):
    two_hotels()
    get_cluster().locale = language
    staff = secretariat()

    def read(address):
        return lxml.html.fromstring(staff.get(address).text)

    names = "//h1/bdi/text() | //*[@id='beside']//*[@aria-current]/text()"
    assert read("/dues/").xpath(names) == [invoices, invoices]
    set_billing(SYSTEM, replace(SENDER, issues="notices"), from_day=today_here())
    bill()
    assert read("/dues/").xpath(names) == [notices, notices]
    for address in PAGES:
        assert staff.get(address).status_code == 200
        assert re.findall(r"invoic|fac?tur", read(address).body.text_content(), re.IGNORECASE) == [], address


def test_a_payment_is_offered_and_taken_with_the_readers_decimal_sign():
    two_hotels(rules=[{"components": ["1020.50"]}])
    bill()
    get_cluster().locale = "pt_PT"
    staff = secretariat()
    action, values = read_form(staff, "/dues/payments/new?invoice=2026-0001", "amount")
    assert values["amount"] == "1020,50"
    assert staff.post(action, data=values).status_code == 303
    assert db.session.scalars(select(Payment.amount_minor)).all() == [1020_50]


def test_a_percentage_with_three_decimals_survives_the_editor_in_portuguese():
    two_hotels(rules=[{"components": ["1020.50", {"percent": "1.125"}]}])
    get_cluster().locale = "pt_PT"
    staff = secretariat()
    action, values = read_form(staff, "/dues/tariffs/drafts/new", "name")
    assert {"1020,50", "1,125"} < set(values.values())
    assert staff.post(action, data=values).status_code == 303
    document = json.dumps(json.loads(db.session.scalars(select(TariffDraft.document)).one())["rules"])
    assert re.findall(r"\d+[.,]\d+", document) in (["1020.50", "1.125"], ["1020.5", "1.125"])
