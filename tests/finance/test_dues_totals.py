"""The board reads sums over all members, and no member's figures."""

from datetime import date

import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.tariffs import open_year
from govern.finance.dues.queries.totals import list_year_totals
from govern.finance.invoices.models import Invoice
from govern.kernel.actor import SYSTEM, Role
from govern.people.members.models import Member
from tests.support import factories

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


def test_sums_agree_with_each_other(books):
    (year,) = list_year_totals(date(2026, 12, 1))
    assert (year.year, year.members, year.received_minor) == (2026, 24, 30_000)
    assert year.open_minor == year.invoiced_minor - year.received_minor
    assert year.overdue_minor == year.open_minor
    assert year.late_members in {23, 24}
    assert list_year_totals(date(2026, 1, 1)) == []


def test_a_holder_of_a_seat_sees_sums_and_no_names(books):
    app, holder = books
    client = app.test_client().as_user(holder)
    page = client.get("/dues/totals").text
    assert "EUR\u00a0300.00" in page
    names = set(db.session.scalars(select(Member.name)))
    assert not [name for name in names if name in page]
    assert client.get("/dues/").status_code == 403
    assert 'href="/dues/totals"' in client.get("/bodies/").text


def test_who_reads_the_ledger_finds_the_way_there_instead(books):
    app, _holder = books
    client = app.test_client().as_user(factories.officer(Role.TREASURER))
    assert client.get("/dues/totals").status_code == 200
    assert 'href="/dues/totals"' not in client.get("/bodies/").text


def pay(member, minor):
    record_payment(SYSTEM, member, received_on=date(2026, 1, 20), amount_minor=minor)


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
