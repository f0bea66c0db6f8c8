"""Hospitals, clinics and hotels that pay by the month, and the secretary's forms that change what they pay."""

import json
from datetime import date

from flask import current_app
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.dues.queries.differences import list_differences
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.models import Instalment, Invoice
from govern.finance.invoices.queries.invoices import never_cancelled
from govern.kernel.actor import SYSTEM
from govern.people.accounts.models import User
from govern.people.members.actions.register import report_units
from govern.services.cluster.queries import today_here
from tests.support import factories
from tests.support.bills import submit
from tests.support.bookings import save
from tests.support.dues import SENDER

SCALE = {
    "format": "govern-tariff/1",
    "currency": "EUR",
    "period": "month",
    "due": "01-15",
    "rules": [
        {"for": {"category": "HOS"}, "components": [{"formula": "if(beds < 150, 200, 350)"}]},
        {"for": {"category": "CLI"}, "components": [80]},
        {"for": {"category": "HOT"}, "components": [{"formula": "rooms * 2"}]},
    ],
    "votes": {"bands": [{"below": 2000, "votes": 1}, {"below": 4000, "votes": 2}, {"votes": 3}]},
}


def found(year=2027, **terms):
    """Found the cluster with its secretary and its fee scale, and return its categories by code."""
    factories.cluster()
    factories.staff("Samir Haddad")
    set_billing(SYSTEM, SENDER, from_day=date(2020, 1, 1))
    college = factories.college()
    counting = (("HOS", "Hospitals", "beds"), ("CLI", "Clinics", ""), ("HOT", "Hotels", "rooms"))
    categories = {code: factories.category(code, name, college, unit) for code, name, unit in counting}
    adopt_document(SYSTEM, json.dumps(SCALE | terms), from_year=year, adopted_by="2025-007")
    return categories


def add_member(category, name, units=None, year=2027, **given):
    member = factories.member(category, name=name, **given)
    factories.delegate(member)
    if units is not None:
        report_units(SYSTEM, member, year=year, units=units, reported_on=today_here())
    return member.id


def bill(year=2027):
    open_year(SYSTEM, year)
    issue_invoices(SYSTEM, year, issued_on=today_here())
    db.session.commit()


def secretary():
    db.session.commit()
    person = db.session.scalars(select(User).filter_by(name="Samir Haddad")).one()
    return current_app.test_client().as_user(person.id, "staff")


def post_form(address, **fields):
    """Open a page as the secretary, and send its form with these fields changed."""
    client = secretary()
    return save(client, client.get(address), **{name: str(value) for name, value in fields.items()})


def change_figure(member_id, key, value, valid_from="", year=2027):
    typed = {f"figure-{member_id}-{key}": value, "valid_from": valid_from}
    return post_form(f"/dues/figures?year={year}&member={member_id}", **typed)


def change_category(member_id, code, valid_from=""):
    return post_form(f"/members/{member_id}/edit", category=code, category_from=valid_from)


def correct_invoices(year=2027):
    db.session.rollback()
    for difference in list_differences(year):
        submit(
            secretary(), f"/dues/years/{year}/differences", "differences", reason="Changed", bill=difference.fingerprint
        )


def charged(member_id):
    """Return by (year, month) the euros that the member's invoices ask for it."""
    db.session.rollback()
    statement = select(Instalment).join(Invoice, Invoice.id == Instalment.invoice_id)
    months = {}
    for part in db.session.scalars(statement.where(Invoice.member_id == member_id, never_cancelled())):
        if part.period:
            month = (part.period.start.year, part.period.start.month)
            months[month] = months.get(month, 0) + part.amount_minor // 100
    return dict(sorted(months.items()))


def prices(member_id):
    return list(charged(member_id).values())
