"""The year that comes next: nobody forgets to bill it, and nobody who joins or returns falls out of it."""

import json
from datetime import UTC, date, datetime

import pytest

from govern.extensions import db
from govern.finance.dues.actions.assessing import open_year, renew_unbilled
from govern.finance.dues.actions.declarations import propose_relief
from govern.finance.dues.actions.invoicing import cancel_invoice, issue_invoices
from govern.finance.dues.actions.payments import Received, record_payment, record_payments
from govern.finance.dues.actions.replacing import correct_invoice
from govern.finance.dues.actions.tariffs import adopt_document, adopt_tariff
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.payers import list_assessable
from govern.finance.dues.queries.replacements import Basis
from govern.finance.dues.queries.tariffs import find_assessment
from govern.finance.dues.queries.unbilled import first_unbilled
from govern.finance.dues.queries.years import get_year
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.ledger.actions.periods import close_period
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.members.actions.mergers import merge_member
from govern.people.members.actions.register import report_units
from govern.people.members.actions.status import move_member
from govern.people.members.models import Category, Member
from govern.people.members.queries.membership import list_changes
from govern.people.members.rules.status import MemberStatus
from govern.services.jobs.actions.queue import run_chains
from tests.support import factories
from tests.support.bills import send_bills
from tests.support.dues import bill_joiner, billed, browse, record_figure
from tests.support.pages import figures, flashed, has, leads_to, text_in
from tests.support.todo import waiting_for

pytestmark = pytest.mark.ci

JANUARY = datetime(2027, 1, 5, 9, tzinfo=UTC)


@pytest.fixture
def keys(app, at_d):
    """Two clinics billed for 2026; it is November."""
    return billed(2)


def asked(keys):
    """The invoices that the secretariat is asked to send."""
    person = type("Person", (), {"id": keys["staff"], "name": "Petra"})
    staff = factories.actor_of(person, Capacity.STAFF, Role.SECRETARIAT)
    return [item.headline for item in waiting_for(staff, "year", "joiner")]


def test_the_coming_year_waits_on_home_from_december_on(keys):
    assert asked(keys) == []
    with clock.frozen_at(datetime(2026, 12, 1, 9, tzinfo=UTC)):
        assert asked(keys) == ["Send the invoices for 2027"]
        open_year(SYSTEM, 2027)
        assert asked(keys) == ["Send the invoices for 2027"], "dues that no invoice asks for are not billed"
        issue_invoices(SYSTEM, 2027, issued_on=date(2026, 12, 1))
        assert asked(keys) == []


def test_in_january_the_year_that_began_comes_first(keys):
    with clock.frozen_at(JANUARY):
        assert first_unbilled(date(2027, 1, 5)) == 2027
        assert asked(keys) == ["Send the invoices for 2027"]
        open_year(SYSTEM, 2027)
        issue_invoices(SYSTEM, 2027, issued_on=date(2027, 1, 5))
        assert first_unbilled(date(2027, 1, 5)) == 2028


def admitted(keys):
    category = db.session.get(Member, keys["late"]).category_id
    studio = factories.add(Member(code="M9", name="Bright Arch", category_id=category, status=MemberStatus.ADMITTED))
    report_units(SYSTEM, studio, year=2026, units=5, reported_on=date(2026, 11, 1))
    return studio


def test_who_was_admitted_is_asked_for_first_dues_and_active_once_they_are_paid(keys):
    studio = admitted(keys)
    assert asked(keys) == ["First invoice for Bright Arch"]
    first, *others = bill_joiner(studio, date(2026, 11, 20))
    assert asked(keys) == []
    record_payment(SYSTEM, studio, received_on=date(2026, 11, 20), amount_minor=first.amount_minor - 1)
    assert studio.status == MemberStatus.ADMITTED, "something is still owed"
    rest = 1 + sum(one.amount_minor for one in others)
    record_payment(SYSTEM, studio, received_on=date(2026, 11, 20), amount_minor=rest)
    assert studio.status == MemberStatus.ACTIVE


@pytest.mark.parametrize("read_later", [False, True])
def test_first_dues_paid_before_the_day_of_the_invoice_count(keys, read_later):
    studio = admitted(keys)
    deeds = [
        lambda: record_payment(SYSTEM, studio, received_on=date(2026, 11, 3), amount_minor=9000_00),
        lambda: bill_joiner(studio, date(2026, 11, 5)),
    ]
    for deed in reversed(deeds) if read_later else deeds:
        deed()
    assert studio.status == MemberStatus.ACTIVE
    assert [change.valid_from for change in list_changes(studio.id)] == [date(2026, 11, 5)]


def test_the_money_of_a_joiner_that_is_to_leave_is_taken(keys):
    studio = admitted(keys)
    owed = sum(one.amount_minor for one in bill_joiner(studio, date(2026, 11, 5)))
    told = {"notice_on": date(2026, 1, 1), "reason": "Letter"}
    move_member(SYSTEM, studio, MemberStatus.RESIGNED, on=date(2026, 12, 31), **told)
    record_payment(SYSTEM, studio, received_on=date(2026, 11, 20), amount_minor=owed)
    assert standing_of(studio.id, date(2026, 11, 20)).owed_minor == 0


def test_payments_booked_together_begin_each_membership_on_its_own_day(keys):
    studio = admitted(keys)
    owed = sum(one.amount_minor for one in bill_joiner(studio, date(2026, 11, 2)))
    record_payments(
        SYSTEM,
        [Received(studio.id, date(2026, 11, 5), owed, ""), Received(keys["late"], date(2026, 11, 19), 100, "")],
    )
    assert [change.valid_from for change in list_changes(studio.id)] == [date(2026, 11, 5)]


def test_a_credit_note_is_no_dues_paid(keys):
    studio = admitted(keys)
    for invoice in bill_joiner(studio, date(2026, 11, 5)):
        cancel_invoice(SYSTEM, invoice, reason="Wrong figure", on=date(2026, 11, 6))
    record_payment(SYSTEM, studio, received_on=date(2026, 11, 7), amount_minor=1_00)
    assert studio.status == MemberStatus.ADMITTED


def test_who_is_asked_for_nothing_is_a_member_at_once(app, keys):
    key, category = admitted(keys).id, db.session.get(Member, keys["late"]).category_id
    free, told = [(db.session.get(Category, category), "", 0, 0, 0)], {"adopted_by": "2026-003", "joining_fees": 0}
    adopt_tariff(SYSTEM, name="Free", from_year=2027, currency="EUR", rules=free, bands=[(None, 1)], **told)
    db.session.commit()
    with clock.frozen_at(JANUARY):
        staff = app.test_client().as_user(keys["staff"], "staff")
        send_bills(staff)
        assert db.session.get(Member, key).status == MemberStatus.ACTIVE


def test_a_payment_is_recorded_whatever_becomes_of_the_status(keys):
    category = db.session.get(Member, keys["late"]).category_id
    studio = factories.add(Member(code="M9", name="Bright Arch", category_id=category, status=MemberStatus.ADMITTED))
    report_units(SYSTEM, studio, year=2026, units=5, reported_on=date(2026, 11, 1))
    first = sum(one.amount_minor for one in bill_joiner(studio, date(2026, 11, 20)))
    move_member(SYSTEM, studio, MemberStatus.ACTIVE, on=date(2026, 12, 1), reason="Board")
    record_payment(SYSTEM, studio, received_on=date(2026, 11, 20), amount_minor=first)
    assert studio.status == MemberStatus.ADMITTED, "the board said December"


def test_a_count_corrected_on_the_members_page_is_billed(app, keys):
    open_year(SYSTEM, 2027)
    report_units(SYSTEM, db.session.get(Member, keys["late"]), year=2027, units=8, reported_on=date(2026, 11, 20))
    staff = app.test_client().as_user(keys["staff"], "staff")
    assert staff.post("/dues/years/2027/bill", data={"issued_on": "2026-11-20"}).status_code == 303
    run_chains()
    billed_now = db.session.scalars(db.select(Invoice.amount_minor).where(Invoice.fiscal_year == 2027))
    assert sorted(billed_now) == [1560_00, 1680_00]


def test_an_invoice_names_the_count_of_today_also_where_the_cap_hides_it(keys):
    member = db.session.get(Member, keys["late"])
    report_units(SYSTEM, member, year=2027, units=40, reported_on=date(2026, 11, 1))
    open_year(SYSTEM, 2027)
    report_units(SYSTEM, member, year=2027, units=50, reported_on=date(2026, 11, 20))
    renew_unbilled(SYSTEM, 2027)
    owed = find_assessment(member.id, 2027)
    assert (owed.amount_minor, "50 licensed rooms" in owed.computation) == (3000_00, True)


def test_no_invoice_is_issued_on_a_day_whose_books_are_closed(app, keys):
    close_period(SYSTEM, name="October", last_on=date(2026, 10, 31), today=date(2026, 11, 20))
    staff = app.test_client().as_user(keys["staff"], "staff")
    refused = staff.post("/dues/years/2027/bill", data={"issued_on": "2026-10-20"})
    assert (refused.status_code, "closed up to Sat 31 Oct 2026" in refused.text) == (422, True)


def test_a_year_spent_outside_the_cluster_is_not_billed(keys):
    member = db.session.get(Member, keys["late"])
    told = {"notice_on": date(2025, 1, 1), "reason": "Letter"}
    with clock.frozen_at(datetime(2029, 4, 1, 9, tzinfo=UTC)):
        move_member(SYSTEM, member, MemberStatus.RESIGNED, on=date(2027, 12, 31), **told)
        move_member(SYSTEM, member, MemberStatus.ACTIVE, on=date(2029, 4, 1), reason="Back")
        years = [year for year in range(2027, 2031) if member.code in {one.code for one in list_assessable(year)}]
    assert years == [2027, 2029, 2030]


def test_a_year_is_not_billed_before_the_one_that_runs(app, keys):
    staff = app.test_client().as_user(keys["staff"], "staff")
    assert not has(staff.get("/dues/years/2027"), "skipped")
    with clock.frozen_at(JANUARY):
        assert leads_to(staff.get("/dues/years/2028"), "/dues/years/2027", "skipped")
        open_year(SYSTEM, 2027)
        db.session.commit()
        assert leads_to(staff.get("/dues/years/2028"), "/dues/years/2027", "skipped"), "only calculated"


def test_a_relief_that_comes_late_names_the_invoice_it_is_not_on(app, keys):
    staff, other = (app.test_client().as_user(key, "staff") for key in (keys["staff"], factories.staff().id))
    member = db.session.get(Member, keys["late"])
    days = {"valid_from": date(2026, 1, 1), "valid_to": date(2027, 12, 31)}
    made = propose_relief(SYSTEM, member, kind=ReliefKind.REDUCTION, percent=25, reason="Flood", **days).id
    assert leads_to(staff.get("/dues/years/2027"), "/dues/reliefs", "send")
    with clock.frozen_at(datetime(2026, 11, 21, 9, tzinfo=UTC)):
        other.post(f"/dues/reliefs/{made}/approve")
        told = other.get("/dues/reliefs").text
    assert figures(flashed(told, "warn")) == ["2026-0002"]
    assert leads_to(told, f"/dues/invoices/{keys['invoice']}/correct")
    assert leads_to(other.get("/dues/reliefs"), f"/dues/invoices/{keys['invoice']}", "reliefs"), "also later"
    with clock.frozen_at(datetime(2026, 11, 22, 9, tzinfo=UTC)):
        cancel_invoice(SYSTEM, get_invoice(keys["invoice"]), reason="Relief", on=date(2026, 11, 22))
        correct_invoice(SYSTEM, get_invoice(keys["invoice"]), Basis.TARIFF, reason="Wrong", on=date(2026, 11, 22))
        db.session.commit()
    assert not leads_to(other.get("/dues/reliefs"), f"/dues/invoices/{keys['invoice']}", "reliefs")


def test_a_year_without_dues_still_gives_votes(app, keys):
    days = {"valid_from": date(2027, 1, 1), "valid_to": date(2027, 12, 31)}
    for member in db.session.scalars(db.select(Member)).all():
        free = propose_relief(SYSTEM, member, kind=ReliefKind.ZERO, reason="Founders", **days)
        free.approved_by_id, free.approved_by, free.approved_at = 1, "Board", clock.now()
    staff = app.test_client().as_user(keys["staff"], "staff")
    page = staff.get("/dues/years/2027").text
    assert "Calculate voting weights" in page
    assert "Issue and send" not in page
    assert staff.post("/dues/years/2027/open").status_code == 303
    assert "Calculate voting weights" not in staff.get("/dues/years/2027").text


def test_a_relief_lowers_dues_that_are_computed_and_not_billed(app, keys):
    open_year(SYSTEM, 2027)
    member, days = (
        db.session.get(Member, keys["late"]),
        {"valid_from": date(2027, 1, 1), "valid_to": date(2027, 12, 31)},
    )
    made = propose_relief(SYSTEM, member, kind=ReliefKind.REDUCTION, percent=25, reason="Flood", **days).id
    db.session.commit()
    app.test_client().as_user(factories.staff().id, "staff").post(f"/dues/reliefs/{made}/approve")
    amounts = [one.amount_minor for one in issue_invoices(SYSTEM, 2027, issued_on=date(2026, 11, 20))]
    assert amounts == [1560_00, 1170_00]


def test_a_corrected_figure_counts_until_the_invoice_asks(keys):
    open_year(SYSTEM, 2027)
    member, now = db.session.get(Member, keys["late"]), date(2026, 11, 20)
    told = {"unit": "licensed room or chair", "evidence": "Licence", "on": now}
    record_figure(SYSTEM, member, year=2027, value="8", **told)
    assert [one.amount_minor for one in issue_invoices(SYSTEM, 2027, issued_on=now)] == [1560_00, 1680_00]


def test_the_dues_that_a_leaver_no_longer_pays_are_not_hidden(keys):
    leaver = db.session.scalars(db.select(Member).order_by(Member.id)).first()
    billed_before = [row.Assessment.amount_minor for row in get_year(2026).done]
    lost_minor = find_assessment(leaver.id, 2026).amount_minor
    move_member(SYSTEM, leaver, MemberStatus.RESIGNED, on=date(2026, 11, 1), reason="Left")
    coming = get_year(2027)
    assert (coming.before_minor, coming.lost) == (sum(billed_before), [lost_minor])


def test_a_member_that_merged_before_the_billing_is_named_with_who_owes_its_invoice(app, keys):
    absorbed, successor = (db.session.get(Member, keys[name]) for name in ("good", "late"))
    with clock.frozen_at(JANUARY):
        merge_member(SYSTEM, absorbed, successor, on=date(2027, 1, 4), reason="One owner", document="Deed")
        said = text_in(browse(app, keys["staff"]).get("/dues/years/2027"), "not-billed")
    assert "Clinic 001" in said
    assert "merger with Clinic 002 on Mon 4 Jan 2027. The successor will owe" in said


def test_home_shows_an_earlier_year_until_it_is_paid(app, keys):
    with clock.frozen_at(JANUARY):
        secretary = browse(app, keys["staff"])
        home = secretary.get("/")
        money = text_in(home, "money").replace("\u00a0", " ")
        assert "Dues 2026" in money
        assert "Outstanding: EUR 1,560.00, of which EUR 1,560.00 is overdue" in money
        assert leads_to(home, "/reminders/", within="needs")
        late = db.session.get(Member, keys["late"])
        record_payment(SYSTEM, late, received_on=date(2027, 1, 5), amount_minor=1560_00)
        home = secretary.get("/")
        assert not has(home, "money")
        assert not leads_to(home, "/reminders/", within="needs")


def test_a_count_with_two_names_is_asked_once_and_the_last_one_typed_counts(app, at_d):
    factories.cluster()
    member_id = factories.member(factories.category("HOS", unit="bed")).id
    components = [{"per_unit": "bed", "amount": 1}, {"per_unit": "beds", "amount": 10}]
    document = {"format": "govern-tariff/1", "name": "Dues", "currency": "EUR", "rules": [{"components": components}]}
    adopt_document(SYSTEM, json.dumps(document), from_year=2027, adopted_by="Assembly")
    (figure,) = get_year(2027).missing
    client = browse(app, factories.staff().id)
    client.post("/dues/years/2027/figures", data={figure.field: "25"})
    assert get_year(2027).projected_minor == 275_00
    client.post(f"/members/{member_id}/units/new", data={"year": 2027, "units": "30"})
    assert get_year(2027).projected_minor == 330_00
