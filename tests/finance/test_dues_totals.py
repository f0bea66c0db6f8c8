"""The board reads sums over all members, and no member's figures."""

import re
from datetime import date

import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.opening import book_open_items
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.queries.totals import list_year_totals, open_figures
from govern.finance.dues.rules.opening import OpenItem
from govern.finance.invoices.models import Invoice
from govern.kernel.actor import SYSTEM, Role
from govern.overview.queries.contribution import get_contribution
from govern.people.members.actions.mergers import merge_member
from govern.people.members.models import Member
from tests.support import factories
from tests.support.banking import billed
from tests.support.dues import TODAY, browse, write_off
from tests.support.pages import leads_to, text_in

pytestmark = pytest.mark.ci

DAY = date(2026, 1, 15)


@pytest.fixture
def books(app, cluster):
    open_year(SYSTEM, 2026)
    issue_invoices(SYSTEM, 2026, issued_on=DAY)
    for payer in db.session.scalars(select(Member).order_by(Member.id).limit(3)):
        record_payment(SYSTEM, payer, received_on=date(2026, 1, 20), amount_minor=10_000)
    body = factories.body("BOARD", "Board", "board")
    holder = factories.seat_holder(factories.seat(body, 1, "Board: chair", votes=True))
    db.session.commit()
    return app, holder.id


def test_the_treasurer_finds_the_summary_and_the_annual_accounts_from_the_dues(books):
    app, holder_id = books
    treasurer = factories.officer(Role.TREASURER)
    db.session.commit()
    client = app.test_client().as_user(treasurer)
    assert leads_to(client.get("/dues/"), "/dues/totals")
    assert leads_to(client.get("/dues/totals"), "/ledger/years/2026/pdf")
    assert not leads_to(app.test_client().as_user(holder_id).get("/dues/totals"), "/ledger/years/2026/pdf")


def test_sums_agree_with_each_other(books):
    (year,) = list_year_totals(date(2026, 12, 1))
    assert (year.year, year.members, year.received_minor) == (2026, 24, 30_000)
    assert year.open_minor == year.invoiced_minor - year.received_minor
    assert year.overdue_minor == year.open_minor
    assert year.late_members in {23, 24}
    assert list_year_totals(date(2026, 1, 1)) == []


@pytest.mark.slow
def test_a_holder_of_a_seat_sees_sums_and_no_names(books):
    app, holder = books
    client = app.test_client().as_user(holder)
    page = client.get("/dues/totals").text
    assert "EUR\u00a0300.00" in page
    names = set(db.session.scalars(select(Member.name)))
    assert not [name for name in names if name in page]
    assert client.get("/dues/").status_code == 403
    assert 'href="/dues/totals"' in client.get("/bodies/").text


@pytest.mark.slow
def test_who_reads_the_ledger_finds_the_way_there_instead(books):
    app, _holder = books
    client = app.test_client().as_user(factories.officer(Role.TREASURER))
    assert client.get("/dues/totals").status_code == 200
    assert 'href="/dues/totals"' not in client.get("/bodies/").text


def pay(member, minor):
    record_payment(SYSTEM, member, received_on=date(2026, 1, 20), amount_minor=minor)


@pytest.mark.slow
def test_no_sum_and_no_difference_of_sums_tells_what_one_member_owes(books):
    """All but two members pay everything: what is open, and what came in, would tell the debt of the two."""
    day = date(2026, 12, 1)
    total = func.sum(Invoice.amount_minor)
    billed = select(Invoice.member_id, total).where(Invoice.fiscal_year == 2026).group_by(Invoice.member_id)
    owed = {key: int(minor) for key, minor in db.session.execute(billed.order_by(Invoice.member_id))}
    members = [db.session.get(Member, key) for key in owed]
    for member in members[3:-3]:
        pay(member, owed[member.id])
    for member in members[:3]:
        pay(member, owed[member.id] - 10_000)
    (three,) = list_year_totals(day)
    assert three.overdue_minor == three.open_minor == sum(owed[member.id] for member in members[-3:])
    pay(members[-1], owed[members[-1].id])
    (two,) = list_year_totals(day)
    assert (two.received_minor, two.open_minor, two.overdue_minor) == (None, None, None)
    app, holder = books
    text = app.test_client().as_user(holder).get("/dues/totals").text
    assert "fewer than 3 members" in text
    for key in [*owed][-3:-1]:
        pay(db.session.get(Member, key), owed[key])
    (none,) = list_year_totals(day)
    assert (none.received_minor, none.open_minor, none.overdue_minor) == (sum(owed.values()), 0, 0)


def test_totals_and_ledger_agree_after_a_merger_a_write_off_and_opening_balances(app, at_d):
    members, _invoices, _account = billed(4)
    items = (
        OpenItem(2, members[0].id, date(2025, 6, 30), 250_00, ""),
        OpenItem(3, members[1].id, date(2026, 1, 31), 100_00, ""),
    )
    book_open_items(SYSTEM, items, on=DAY)
    merge_member(SYSTEM, members[3], members[2], on=TODAY, reason="One owner", document="Deed")
    write_off(members[2], 60_00)
    record_payment(SYSTEM, members[0], received_on=TODAY, amount_minor=300_00)
    year, opening = list_year_totals(TODAY, fewest=1)
    assert (year.year, year.invoiced_minor, year.received_minor, year.open_minor) == (2026, 6240_00, 50_00, 6130_00)
    assert year.late_members == open_figures(TODAY).late_members == 3
    assert (opening.is_opening, opening.received_minor, opening.open_minor) == (True, 250_00, 100_00)
    assert get_contribution(members[1], 2026).sums == {"opening": 100_00, "invoiced": 1560_00}
    staff = browse(app, factories.staff().id)
    ledger, totals = staff.get("/dues/?year=2026"), staff.get("/dues/totals")
    for shown in (text_in(ledger, "figures"), text_in(totals, "newest")):
        assert re.findall(r"[\d,]+\.\d\d", shown)[:2] == ["6,240.00", "50.00"]
    assert text_in(staff.get("/dues/?year=2025"), "figures").startswith("ChargedEUR 0.00")
    assert "2025" not in text_in(totals, "years")
    assert "50.00 of EUR\u00a06,240.00" in staff.get("/").text
    # One write-off would follow from invoiced less received less open.
    assert list_year_totals(TODAY)[0].received_minor is None
