"""Opening a year, invoices, payments and standing, against both engines."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.dues.actions.accounts import store_open_items
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import cancel_invoice, issue_invoices
from govern.finance.dues.actions.payments import record_payment, reverse_payment
from govern.finance.dues.actions.replacing import correct_invoice
from govern.finance.dues.models import Assessment
from govern.finance.dues.queries.accounts import list_standing, standing_of
from govern.finance.dues.queries.invoices import InvoiceRow, list_invoices
from govern.finance.dues.queries.replacements import Basis
from govern.finance.dues.queries.tariffs import category_cap, weights
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.actions.issuing import agree_plan
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.finance.ledger.queries.balances import balance_of, trial_balance
from govern.finance.ledger.rules.chart import BANK, DUES_INCOME, PREPAYMENTS, RECEIVABLES
from govern.kernel.actor import Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.people.members.actions.register import report_units
from govern.people.members.models import UnitReport
from govern.people.members.rules.status import MemberStatus
from tests.support import banking, factories
from tests.support.dues import EUR, SENDER, STAFF, TODAY, bill_joiner, found_cluster
from tests.support.reminders import remind_debtors
from tests.support.worlds import copied


def balances():
    return {row.code: row.balance for row in trial_balance()}


def test_opening_2027_makes_24_assessments_of_53042_and_a_second_run_none(cluster):
    made = open_year(STAFF, 2027)
    assert len(made) == 24
    assert sum(assessment.amount_minor for assessment in made) == 53_042 * EUR
    assert open_year(STAFF, 2027) == []
    assert db.session.scalar(select(func.count()).select_from(Assessment)) == 24
    hospital = next(a for a in made if a.member_id == cluster[0]["M02"].id)
    assert "Fixed part 2,000.00" in hospital.computation
    assert "180 licensed beds x 12.00 = 2,160.00" in hospital.computation
    chamber = next(a for a in made if a.member_id == cluster[0]["M10"].id)
    assert "At most 1,500.00" in chamber.computation
    assert sum(weights(2027).values()) == 59
    assert str(category_cap(2027)) == "1/3"


def test_a_missing_unit_count_stops_the_opening_and_names_the_member(cluster):
    report = db.session.scalar(
        select(UnitReport).where(UnitReport.member_id == cluster[0]["M07"].id, UnitReport.year == 2027)
    )
    db.session.delete(report)
    db.session.flush()
    with pytest.raises(InputError, match="M07 Member M07: the number of licensed rooms or chairs for 2027 is missing"):
        open_year(STAFF, 2027)
    assert db.session.scalar(select(func.count()).select_from(Assessment)) == 0


def test_an_impossible_unit_count_stops_the_opening_too(cluster):
    report = db.session.scalar(
        select(UnitReport).where(UnitReport.member_id == cluster[0]["M01"].id, UnitReport.year == 2027)
    )
    report.units = -5
    with pytest.raises(InputError, match=r"M01 .*-5 licensed beds\) is outside the permitted range"):
        open_year(STAFF, 2027)
    with pytest.raises(RuleBrokenError, match="not valid"):
        report_units(STAFF, cluster[0]["M01"], year=2028, units=-1, reported_on=date(2026, 1, 1))


def test_a_year_without_tariff_is_not_opened(cluster):
    with pytest.raises(RuleBrokenError, match="no fee scale for 2020"):
        open_year(STAFF, 2020)


@pytest.mark.slow
def test_invoices_are_booked_once_and_numbered_without_gaps(cluster):
    members, _categories = cluster
    open_year(STAFF, 2026)
    m19 = members["M19"]
    plan = {m19.id: [(date(2026, 2, 28), 225 * EUR), (date(2026, 6, 23), 225 * EUR)]}
    issued = issue_invoices(STAFF, 2026, issued_on=date(2026, 1, 15), instalments=plan)
    assert [invoice.number for invoice in issued] == [f"2026-{n:04}" for n in range(1, 25)]
    assert issue_invoices(STAFF, 2026, issued_on=date(2026, 1, 16)) == []
    assert balances() == {RECEIVABLES: 53_042 * EUR, DUES_INCOME: -53_042 * EUR}
    rows = {row.member_code: row for row in list_invoices(STAFF)}
    assert len(rows) == 24
    assert isinstance(rows["M19"], InvoiceRow)
    assert (rows["M19"].state, rows["M19"].days_late) == ("overdue", 265)


def test_instalments_must_sum_to_the_invoice(cluster):
    members, _categories = cluster
    open_year(STAFF, 2026)
    with pytest.raises(RuleBrokenError, match="add up to"):
        issue_invoices(
            STAFF, 2026, issued_on=date(2026, 1, 15), instalments={members["M19"].id: [(date(2026, 2, 28), 44900)]}
        )


@pytest.fixture
def billed(app, at_d):
    return billed_and_paid()


@copied
def billed_and_paid():
    members, _categories = found_cluster()
    open_year(STAFF, 2026)
    plans = {
        members["M11"].id: [(date(2026, 3, 1), 510 * EUR), (date(2026, 9, 16), 510 * EUR)],
        members["M12"].id: [(date(2026, month, 1), 200 * EUR) for month in (4, 8, 12)]
        + [(date(2027, 2, 1), 200 * EUR)],
        members["M19"].id: [(date(2026, 2, 28), 225 * EUR), (date(2026, 6, 23), 225 * EUR)],
    }
    issue_invoices(STAFF, 2026, issued_on=date(2026, 1, 15), instalments=plans)
    for code, member in members.items():
        amounts = {"M05": 1600, "M11": 510, "M12": 400, "M19": 225}
        owed = find_live_invoice(member.id, 2026).amount_minor
        record_payment(STAFF, member, received_on=date(2026, 2, 20), amount_minor=amounts.get(code, 0) * EUR or owed)
    return members


OWED = "EUR\N{NO-BREAK SPACE}225.00"


@pytest.mark.slow
def test_standing_of_the_story(billed, at_d):
    remind_debtors()
    day = date(2026, 11, 20)
    found = {code: standing_of(member.id, day) for code, member in billed.items()}
    assert {code for code, standing in found.items() if not standing.good} == {"M19"}
    late = found["M19"]
    assert (late.days_overdue, late.owed_minor, late.overdue_minor) == (150, 22500, 22500)
    assert str(late.reason) == (
        f"The second 2026 instalment of {OWED} is 150 days overdue. Voting rights are suspended when a payment is "
        "more than 90 days overdue."
    )
    assert str(late.way_out) == (
        f"Pay {OWED}, or ask for instalments or a concession. Voting rights will be restored on the day the "
        "payment is recorded or the request is approved. When you pay, quote invoice 2026-0019."
    )
    assert (found["M11"].good, found["M11"].days_overdue) == (True, 65)
    assert (found["M12"].good, found["M12"].overdue_minor, found["M12"].owed_minor) == (True, 0, 40000)
    assert found["M05"].credit_minor == 4000
    assert list_standing(day) == {billed[code].id: standing for code, standing in found.items()}
    assert sum(votes for key, votes in weights(2026).items() if list_standing(day)[key].good) == 58


@pytest.mark.slow
def test_paying_the_day_after_opening_counts_for_the_next_vote(billed, at_d):
    remind_debtors(date(2026, 7, 1))
    member = billed["M19"]
    record_date = date(2026, 6, 23) + timedelta(days=120)
    assert not standing_of(member.id, record_date).good
    record_payment(STAFF, member, received_on=record_date + timedelta(days=1), amount_minor=225 * EUR)
    assert not standing_of(member.id, record_date).good
    assert standing_of(member.id, record_date + timedelta(days=1)).good


def test_the_vote_is_suspended_after_more_than_90_days_not_on_the_90th(billed):
    remind_debtors(date(2026, 7, 1))
    member = billed["M19"]
    assert standing_of(member.id, date(2026, 6, 23) + timedelta(days=90)).good
    assert not standing_of(member.id, date(2026, 6, 23) + timedelta(days=91)).good


@pytest.mark.slow
def test_what_is_paid_too_much_waits_for_the_next_invoice(billed):
    member = billed["M05"]
    assert balance_of(PREPAYMENTS, member_id=member.id) == -4000
    open_year(STAFF, 2027)
    issue_invoices(STAFF, 2027, issued_on=date(2026, 11, 20))
    assert balance_of(PREPAYMENTS, member_id=member.id) == 0
    assert balance_of(RECEIVABLES, member_id=member.id) == 152_000
    assert standing_of(member.id, date(2026, 11, 20)).owed_minor == 152_000


def test_an_invoice_is_not_reissued_while_it_could_not_say_how_to_pay(app, at_d):
    [member], [wrong], _account = banking.billed(1)
    cancel_invoice(STAFF, wrong, reason="Wrong number of rooms", on=TODAY)
    set_billing(STAFF, replace(SENDER, iban="", bic="", creditor_id="", terms=""), from_day=TODAY)
    with pytest.raises(RuleBrokenError, match="billing details and bank account"):
        correct_invoice(STAFF, wrong, Basis.TARIFF, reason="Wrong", on=TODAY)
    assert find_live_invoice(member.id, 2026) is None


@pytest.mark.slow
def test_a_cancelled_invoice_is_answered_by_a_credit_note_and_reissued(billed):
    member = billed["M15"]
    wrong = find_live_invoice(member.id, 2026)
    report_units(STAFF, member, year=2026, units=160, reported_on=date(2026, 3, 1))
    note = cancel_invoice(STAFF, wrong, reason="160 rooms, not 150", on=date(2026, 3, 2))
    assert (note.amount_minor, note.number) == (-220_000, "2026-0025")
    assert balance_of(PREPAYMENTS, member_id=member.id) == -220_000
    again = correct_invoice(STAFF, wrong, Basis.TARIFF, reason="Wrong", on=date(2026, 3, 2))
    assert (again.number, again.amount_minor) == ("2026-0026", 228_000)
    assert balance_of(RECEIVABLES, member_id=member.id) == 8_000
    assert standing_of(member.id, date(2026, 11, 20)).overdue_minor == 8_000
    assert standing_of(member.id, date(2026, 3, 1)).owed_minor == 0
    assert sum(balances().values()) == 0
    with pytest.raises(RuleBrokenError, match="already been cancelled"):
        cancel_invoice(STAFF, wrong, reason="again", on=date(2026, 3, 3))
    with pytest.raises(RuleBrokenError, match=f"nothing to pay on {wrong.number}"):
        agree_plan(STAFF, wrong, [(date(2026, 4, 1), wrong.amount_minor)], on=date(2026, 3, 3), document="Letter")
    states = {row.number: row.state for row in list_invoices(STAFF) if row.member_id == member.id}
    assert states == {wrong.number: "cancelled", "2026-0025": "credit_note", "2026-0026": "overdue"}


@pytest.mark.slow
def test_a_payment_plan_gives_the_vote_back_from_its_day_on(billed):
    remind_debtors(date(2026, 7, 1))
    member, day = billed["M19"], date(2026, 11, 20)
    invoice = find_live_invoice(member.id, 2026)
    parts = [(date(2026, 2, 28), 22500), (date(2026, 12, 15), 11250), (date(2027, 1, 15), 11250)]
    agree_plan(STAFF, invoice, parts, on=day, document="Letter of 19 Nov 2026")
    store_open_items([invoice.member_id])
    assert standing_of(member.id, day).good
    assert not standing_of(member.id, day - timedelta(days=1)).good


@pytest.mark.slow
def test_a_payment_taken_back_is_owed_again(billed):
    member = billed["M01"]
    payment = record_payment(STAFF, member, received_on=date(2026, 3, 1), amount_minor=5_000)
    assert standing_of(member.id, date(2026, 3, 1)).credit_minor == 5_000
    reverse_payment(STAFF, payment, on=date(2026, 3, 4), reason="Returned by the bank")
    assert standing_of(member.id, date(2026, 3, 4)).credit_minor == 0
    assert balance_of(PREPAYMENTS, member_id=member.id) == 0
    assert balance_of(RECEIVABLES, member_id=member.id) == 0
    assert balance_of(BANK) == sum(-row.balance for row in trial_balance() if row.code != BANK)
    with pytest.raises(RuleBrokenError, match="already"):
        reverse_payment(STAFF, payment, on=date(2026, 3, 5), reason="Twice")


def test_a_joiner_after_1_july_pays_half_and_a_whole_joining_fee(cluster):
    _members, categories = cluster
    studio = factories.member(
        categories["CLI"], "M25", "Bright Arch Dental Studio", joined_on=date(2026, 7, 15), status=MemberStatus.ADMITTED
    )
    report_units(STAFF, studio, year=2026, units=5, reported_on=date(2026, 7, 1))
    dues, joining = bill_joiner(studio, date(2026, 11, 9))
    assert (dues.amount_minor, joining.amount_minor) == (750 * EUR, 1500 * EUR)
    assert (dues.kind, joining.kind) == ("dues", "joining")
    assert bill_joiner(studio, date(2026, 11, 9)) == []


def test_who_joined_before_the_year_was_billed_still_owes_its_joining_fee(cluster):
    _members, categories = cluster
    studio = factories.member(categories["CLI"], "M25", "Bright Arch Dental Studio", joined_on=date(2026, 2, 1))
    report_units(STAFF, studio, year=2026, units=5, reported_on=date(2026, 2, 1))
    open_year(STAFF, 2026)
    issue_invoices(STAFF, 2026, issued_on=date(2026, 2, 21))
    (joining,) = bill_joiner(studio, date(2026, 3, 1))
    assert (joining.kind, joining.amount_minor) == ("joining", 1500 * EUR)
    assert bill_joiner(studio, date(2026, 3, 1)) == []


@pytest.mark.slow
def test_invoices_are_private(billed, at_d):
    member = billed["M06"]
    contact = factories.actor_of(
        factories.delegate(member, role=Role.DUES_CONTACT), Capacity.MEMBER, Role.DUES_CONTACT, member_id=member.id
    )
    assert {row.member_id for row in list_invoices(contact)} == {member.id}
    for role in (Role.TREASURER, Role.AUDITOR):
        assert len(list_invoices(factories.actor_of(factories.user(), Capacity.OFFICE, role))) == 24
    for capacity, role in (
        (Capacity.LIAISON, Role.LIAISON),
        (Capacity.OFFICE, Role.OBSERVER),
        (Capacity.SEAT, Role.SEAT),
    ):
        assert list_invoices(factories.actor_of(factories.user(), capacity, role)) == []


@pytest.mark.slow
def test_the_database_and_the_rule_allocate_alike(billed):
    day = date(2026, 11, 20)
    rows = list_invoices(STAFF, on=day)
    for member in billed.values():
        mine = [row for row in rows if row.member_id == member.id]
        standing = standing_of(member.id, day)
        assert sum(row.open_minor for row in mine) == standing.owed_minor
        late = [item.to_pay_minor for row in mine for item in row.items if item.due_on < day]
        assert sum(late) == standing.overdue_minor
        assert max(row.days_late for row in mine) == standing.days_overdue


@pytest.mark.slow
def test_pages_of_the_list_follow_each_other(billed):
    whole = list_invoices(STAFF)
    first = list_invoices(STAFF, limit=10)
    last = first[-1]
    second = list_invoices(STAFF, cursor=(int(not last.items), last.due_on, last.id), limit=10)
    assert [row.id for row in first + second] == [row.id for row in whole[:20]]
    back = list_invoices(
        STAFF, cursor=(int(not second[0].items), second[0].due_on, second[0].id), backwards=True, limit=10
    )
    assert [row.id for row in back][::-1] == [row.id for row in first]
    assert db.session.scalar(select(func.count()).select_from(Invoice)) == 24
