"""The small cluster's dues by turnover, billed and corrected through its pages."""

import json
from datetime import date

from lxml import html
from werkzeug.datastructures import MultiDict

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.dues.queries.accounts import list_open_items
from govern.finance.invoices.actions.billing import set_billing
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here
from tests.support.dues import SENDER, on_day, record_figure
from tests.support.factories import actor_of
from tests.support.online import read_english, work
from tests.support.pages import refusal

JANUARY = date(2027, 1, 10)
DUE = date(2027, 2, 28)
APRIL = date(2027, 4, 1)
MAY = date(2027, 5, 1)
"""30 days after ``APRIL``."""


def scale(high=4500, **terms):
    """1,000 below a turnover of five million and ``high`` from there on, with three votes from 10,000."""
    document = {
        "format": "govern-tariff/1",
        "name": "Cuotas",
        "currency": "MXN",
        "due": "02-28",
        "rules": [{"name": "Socios", "components": [{"formula": f"if(turnover < 5000000, 1000, {high})"}]}],
        "votes": {"bands": [{"below": 10000, "votes": 1}, {"votes": 3}]},
    }
    return json.dumps(document | terms)


def bill_year(cluster, sender=SENDER, **terms):
    """Bill 2027 in January, without sending. The first two members are in the higher band."""
    read_english()
    with on_day(JANUARY):
        set_billing(SYSTEM, sender, from_day=JANUARY)
        secretary = actor_of(cluster.secretary, Capacity.STAFF, Role.SECRETARIAT)
        adopt_document(secretary, scale(**terms), from_year=2027, adopted_by="Asamblea")
        for position, delegate in enumerate(cluster.delegates):
            figure = {"unit": "turnover", "value": "9000000" if position < 2 else "760000", "evidence": "Accounts"}
            record_figure(SYSTEM, get_member(delegate.member_id), year=2027, on=JANUARY, **figure)
        open_year(SYSTEM, 2027)
        issue_invoices(SYSTEM, 2027, issued_on=JANUARY)
        db.session.commit()


def fill(page, form_id, **typed):
    """Return the address of a page's form, and what a browser would send."""
    form = html.fromstring(page.text).get_element_by_id(form_id)
    data = MultiDict(form.form_values())
    for name, value in typed.items():
        data[name] = value
    return form.action, data


def submit(client, address, form_id="confirm", **typed):
    action, data = fill(client.get(address), form_id, **typed)
    answer = client.post(action, data=data)
    assert answer.status_code == 303, refusal(answer)
    return answer


def send_bills(client, year=2027, **typed):
    """Press the button of the year's page, and let the worker issue and send."""
    submit(client, f"/dues/years/{year}", "bill", **typed)
    work()


def open_parts(member_id):
    """(due day, minor units) of all that the member owes today."""
    db.session.rollback()
    return [(item.due_on, item.open_minor) for item in list_open_items(today_here(), member_id)]
