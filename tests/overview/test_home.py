"""Home of those who run the cluster, and of those who pay."""

import re
from datetime import date, timedelta

import pytest

from govern.extensions import db
from govern.finance.dues.actions.payments import record_payment
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts.models import User
from govern.people.members.models import Member
from govern.tasks.actions.tasks import assign_task
from govern.voting.votes.actions.opening import open_vote
from tests.support import factories as make
from tests.support import votes as story
from tests.support.dues import billed
from tests.support.factories import ZONE
from tests.support.pages import figures, text_in

OVERDUE = "/tasks/?owner=all&amp;show=overdue"


@pytest.fixture
def keys(app, at_d):
    """Four clinics billed 1,560 each for 2026, two of them paid; one task late, one in time."""
    found = billed(4)
    staff = make.actor_of(db.session.get(User, found["staff"]), Capacity.STAFF, Role.SECRETARIAT)
    for title, days in (("Send the report", -1), ("Book the room", 9)):
        task = assign_task(staff, title=title, due_on=at_d.date() + timedelta(days=30), member_id=found["good"])
        task.due_on = at_d.date() + timedelta(days=days)
    return found


def test_the_secretariat_starts_its_daily_work_and_sees_how_the_cluster_does(app, keys):
    page = app.test_client().as_user(keys["staff"], "staff").get("/").text
    for place in ("/dues/payments/new", "/dues/?year=2026", OVERDUE):
        assert f'href="{place}"' in page
    assert "EUR\u00a03,120.00 of EUR\u00a06,240.00 paid, EUR\u00a03,120.00 overdue" in page
    assert text_in(page, "late-tasks").endswith(": 1")


def test_the_treasurer_records_an_expense_and_the_board_sees_no_sums_of_few(app, keys):
    page = app.test_client().as_user(make.officer(Role.TREASURER)).get("/").text
    assert 'href="/ledger/costs/new"' in page
    assert "3,120.00 overdue" in page
    chair = make.user("Irene")
    seat = make.seat(make.body("BOARD", "Board"), 1, "Board: chair", is_chair=True)
    for role in (Role.SEAT, Role.CHAIR):
        make.appointment(chair, Capacity.SEAT, role, seat_id=seat.id)
    page = app.test_client().as_user(chair).get("/").text
    assert f'href="{OVERDUE}"' not in page, "the late task is a member's own"
    assert "3,120.00" not in page, "two members' payments would be known from their sum"


def test_who_pays_reads_how_much_and_until_when(app, keys):
    page = app.test_client().as_user(keys["contact"]).get("/").text
    assert "Pay EUR\u00a01,560.00" in page
    assert "by Sat 28 Feb 2026" in page
    member = db.session.get(Member, keys["late"])
    record_payment(SYSTEM, member, received_on=date(2026, 11, 1), amount_minor=560_00, reference="")
    assert "Pay EUR\u00a01,000.00" in app.test_client().as_user(keys["contact"]).get("/").text


def test_what_is_due_now_comes_before_what_was_never_done(app, keys, at_d):
    late = make.actor_of(db.session.get(User, keys["staff"]), Capacity.STAFF, Role.SECRETARIAT)
    for title, days in (("Forgotten for years", 900), ("Late since yesterday", 1), ("Due tomorrow", -1)):
        task = assign_task(late, title=title, due_on=at_d.date() + timedelta(days=30))
        task.due_on = at_d.date() - timedelta(days=days)
    page = app.test_client().as_user(keys["staff"], "staff").get("/").text
    shown, folded = page.partition('id="needs"')[2].split("<details", 1)
    assert shown.index("Late since yesterday") < shown.index("Due tomorrow")
    assert "Forgotten for years" not in shown
    assert figures(re.search("<summary>(.*?)</summary>", folded)[1]) == ["1"]
    assert "Forgotten for years" in folded


def test_a_vote_until_midnight_ends_on_the_day_before(app, at_d):
    """24:00 on 31 December is not the first minute of January."""
    house = story.found(members=["M01"], weights=False)
    vote = story.prepare(house, story.adopt(house, story.simple()))
    last = date(2026, 12, 31)
    open_vote(house.staff, vote, closes_at=clock.end_of_day(last, ZONE))
    delegate, staff, member = house.delegates["M01"].id, house.staff_user.id, house.members["M01"].id
    with clock.frozen_at(clock.start_of_day(last - timedelta(days=3), ZONE)):
        page = app.test_client().as_user(delegate).get("/").text
        assert "Voting closes Thu 31 Dec 2026, 24:00, in 3 days" in page
        leaving = app.test_client().as_user(staff, "staff").get(f"/members/{member}/leaving").text
        assert "Thu 31 Dec 2026, 24:00" in leaving


def test_help_fits_who_asks(app, keys):
    staff = app.test_client().as_user(keys["staff"], "staff").get("/help").text
    assert "Write to the secretariat" not in staff
    assert 'href="/help/manual/how-to/hold-an-election.md"' in staff
    member = app.test_client().as_user(keys["contact"]).get("/help").text
    assert "Write to the secretariat" in member
    assert 'href="/dues/mine"' in member
    assert "how-to/hold-an-election.md" not in member
    db.session.get(User, keys["staff"]).locale = "pt_PT"
    db.session.commit()
    staff = app.test_client().as_user(keys["staff"], "staff").get("/help").text
    assert 'how-to/import-members.md">Importar associados</a>' in staff
    page = app.test_client().get("/help/manual/how-to/set-up.md").text
    assert '<h2 id="what-you-see">' in page
    assert "<h1><bdi>Set up a new cluster</bdi></h1>" in page
    assert "<table>" in app.test_client().get("/help/manual/how-to/put-a-slip-right.md").text
    assert app.test_client().get("/help/manual/../../pyproject.toml").status_code == 404


def test_key_figures_have_the_currency_where_the_language_puts_it(app, keys):
    client = app.test_client().as_user(keys["contact"])
    assert '<span class="cur">EUR</span>1,560.00' in client.get("/dues/mine").text
    db.session.get(User, keys["contact"]).locale = "pt_PT"
    db.session.commit()
    assert '1\u00a0560,00 <span class="cur">€</span>' in client.get("/dues/mine").text
