"""A cluster with a tariff, billed, and what its papers say."""

from datetime import UTC, date, datetime, time, timedelta

import pypdfium2
import pytest

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.declarations import approve_relief, approve_units, declare_units, propose_relief
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.small_amount import agree_small_amount, ask_small_amount
from govern.finance.dues.actions.tariffs import adopt_tariff
from govern.finance.dues.queries.small_amount import find_requested_amount
from govern.finance.dues.rules.account import Facts, LiveInstalment, Span, reckon
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dues.rules.standing import Due, Policy, standing
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.rules.sender import Sender
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Actor, Capacity, Role
from govern.people.members.actions.register import report_units
from govern.people.members.models import UnitReport
from govern.services.cluster.queries import today_here
from tests.support import factories
from tests.support.worlds import copied

SENDER = Sender(
    issues="invoices",
    seller="Aurel Coast Health Cluster",
    address="Rua do Farol 12\n8000-123 Faro",
    country="PT",
    exemption="Membership dues are outside the scope of VAT.",
    registration="AC-2019-0412",
    iban="PT50 0002 0123 1234 5678 9015 4",
    bic="CGDIPTPL",
    creditor_id="PT45ZZZ100001",
    terms="Payable without deduction.",
)


def pdf_text(content):
    return pypdfium2.PdfDocument(content)[0].get_textpage().get_text_range().replace("\xa0", " ")


EUR = 100
STAFF = factories.actor_of(type("Person", (), {"id": 1, "name": "Petra Lund"}), Capacity.STAFF, Role.SECRETARIAT)
# code: (fixed, per unit, cap, unit), and members: (code, category, units), as in the story of the Aurel Coast
SCALES = {
    "HOS": (2000, 12, 8000, "licensed bed"),
    "CLI": (1200, 60, 3000, "licensed room or chair"),
    "PRO": (600, 5, 1500, "affiliated professional"),
    "REC": (1000, 8, 2500, "room"),
    "TOU": (900, 40, 2000, "employee"),
    "GOV": (4000, 0, 4000, ""),
    "KNO": (1500, 0, 1500, ""),
}
UNITS = {
    "HOS": (420, 180, 90, 60),
    "CLI": (6, 14, 8, 10, 4),
    "PRO": (260, 84, 40),
    "REC": (64, 38, 150, 72),
    "TOU": (12, 18, 3),
    "GOV": (0, 0, 0),
    "KNO": (0, 0),
}
BANDS = [(1000 * EUR, 1), (2000 * EUR, 2), (4000 * EUR, 3), (None, 4)]


def tariff(categories, from_year=2026, **given):
    rules = [
        (category, SCALES[code][3], *(amount * EUR for amount in SCALES[code][:3]))
        for code, category in categories.items()
    ]
    values = {"name": "Tariff", "from_year": from_year, "currency": "EUR", "rules": rules, "bands": BANDS}
    return adopt_tariff(STAFF, adopted_by="General assembly 2025", **values | given)


@pytest.fixture
def cluster(app, at_d):
    return found_cluster()


@copied
def found_cluster():
    """The 24 members of the story with their units for 2026 and 2027, and the tariff."""
    factories.cluster()
    categories, members = {}, {}
    number = 0
    for code, units in UNITS.items():
        categories[code] = factories.category(code, code, unit=SCALES[code][3])
        for count in units:
            number += 1
            name = f"M{number:02}"
            start_up = name in {"M09", "M19"}
            joined = date(2025 if start_up else 2019, 3, 1)
            members[name] = factories.member(categories[code], name, joined_on=joined, start_up=start_up)
            if count:
                for year in (2026, 2027):
                    db.session.add(UnitReport(member_id=members[name].id, year=year, units=count, reported_on=joined))
    db.session.flush()
    tariff(categories)
    return members, categories


TODAY = date(2026, 11, 20)


@copied
def billed(count, sender=None):
    factories.cluster()
    if sender is not None:
        set_billing(SYSTEM, sender, from_day=date(2026, 1, 1))
    clinics = factories.category("CLI", "Clinics", factories.college(), unit="licensed room or chair")
    rules = [(clinics, clinics.unit, 1200_00, 60_00, 3000_00)]
    bands = [(1000_00, 1), (2000_00, 2), (None, 3)]
    adopt_tariff(
        SYSTEM, name="Tariff 2026", from_year=2026, currency="EUR", rules=rules, bands=bands, adopted_by="2025-007"
    )
    members = [factories.member(clinics, f"M{n:03}", f"Clinic {n:03}", country="PT") for n in range(1, count + 1)]
    for member in members:
        for year in (2026, 2027):
            report_units(SYSTEM, member, year=year, units=6, reported_on=date(2025, 12, 1))
    open_year(SYSTEM, 2026)
    invoices = issue_invoices(SYSTEM, 2026, issued_on=date(2026, 1, 10))
    for member in members[::2]:
        record_payment(SYSTEM, member, received_on=date(2026, 2, 1), amount_minor=1560_00, reference="=cmd")
    found = {"staff": factories.staff(), "good": members[0], "late": members[-1], "invoice": invoices[-1]}
    found["contact"] = factories.delegate(members[-1], role=Role.DUES_CONTACT)
    return {name: row.id for name, row in found.items()}


def browse(app, user, capacity="staff"):
    return app.test_client().as_user(user, capacity)


OTHER = Actor(
    user_id=77, name="Second Person", capacity=Capacity.STAFF, capacity_key="staff", roles=frozenset({Role.SECRETARIAT})
)


def write_off(member, minor):
    today = today_here()
    values = {"valid_from": today, "valid_to": today, "reason": "Insolvent", "amount_minor": minor}
    approve_relief(OTHER, propose_relief(STAFF, member, kind=ReliefKind.WRITE_OFF, **values))


def on_day(day):
    """Hold the clock at noon of ``day``: no payment is dated ahead."""
    return clock.frozen_at(datetime.combine(day, time(12), UTC))


def standing_after(dues, paid_minor, on):
    """The standing on ``on`` of a member with these (what, due date, amount) that has paid so much.

    It was reminded of each on the first day that it was late.
    """
    parts = [
        LiveInstalment(day, key, key, date.min, Span(minor, date.min)) for key, (_what, day, minor) in enumerate(dues)
    ]
    items, credit = reckon(Facts(parts, money=[Span(paid_minor, date.min)]), on)
    found = []
    for item in items:
        what, due_on, minor = dues[item.invoice_id]
        found.append(Due(what, minor, item, reminded_on=due_on + timedelta(days=1)))
    return standing(found, credit, Policy("EUR"), on)


def set_small_amount(minor):
    ask_small_amount(STAFF, minor)
    agree_small_amount(OTHER, find_requested_amount().id)


def record_figure(actor, member, *, on, **figure):
    return approve_units(actor, declare_units(actor, member, on=on, **figure), on=on)


def bill_joiner(member, issued_on):
    """Run the year's billing with this member's joining fee ticked. Returns its new invoices."""
    open_year(SYSTEM, issued_on.year)
    issued = issue_invoices(SYSTEM, issued_on.year, issued_on=issued_on, joining_for=[member.id])
    return [invoice for invoice in issued if invoice.member_id == member.id]
