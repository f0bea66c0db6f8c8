"""One rule holds for a bank fee, a lower bill and a write-off. What waits, or was done alone, is shown."""

import re
from datetime import date

import pytest
from flask_migrate import downgrade, upgrade
from sqlalchemy import select

from govern import config
from govern.extensions import db
from govern.finance.banking.queries.lines import count_open
from govern.finance.dues.actions.declarations import propose_relief
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.models import ForgivenAlone, Relief
from govern.finance.dues.queries.accounts import list_open_items, standing_of
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.queries.reductions import list_forgiven_alone
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dunning.actions.exclusions import propose_exclusions
from govern.finance.invoices.actions.issuing import agree_plan
from govern.finance.invoices.queries.invoices import get_invoice, remainder_of
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK_CHARGES, WRITTEN_OFF
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts.models import User
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here
from govern.tasks.models import Task
from tests.support import factories
from tests.support import votes as story
from tests.support.bookings import save, shown_values
from tests.support.dues import TODAY, set_small_amount, write_off
from tests.support.office import correction_of
from tests.support.pages import flashed, has, leads_to, notices, refusal, text_in
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci

REDUCE = "/dues/statements/1/reduce?invoice=1"
ANNEX = "/ledger/years/2026/annex"
BOOKED = {"bank_fee": (35_00, 0, 0), "credit": (0, 35_00, 0), "write_off": (0, 0, 35_00)}


@pytest.fixture
def office(office):
    set_small_amount(20_00)
    remind_debtors()
    return office


def pay(minor, day=date(2026, 2, 10)):
    record_payment(SYSTEM, get_member(1), received_on=day, amount_minor=minor, reference="2026-0001")


def appoint(app, role=Role.TREASURER):
    user_id = factories.officer(role, "Tomas Reis").id
    return user_id, app.test_client().as_user(user_id, "office")


def secretary():
    return db.session.scalars(select(User).filter_by(name="Petra Lund")).one()


def act_for_the_member(user):
    factories.appointment(user, Capacity.MEMBER, Role.DELEGATE, member_id=1)


def booked():
    """Bank charges, what the bill was lowered by, and the loss."""
    return balance_of(BANK_CHARGES), 1560_00 - remainder_of(get_invoice(1)).amount_minor, balance_of(WRITTEN_OFF)


def reliefs():
    return db.session.scalars(select(Relief)).all()


def press_twice(office, **fields):
    page = office.get(REDUCE)
    for _twice in range(2):
        answer = save(office.client, page, reason="As agreed", **fields)
        assert answer.status_code == 303, refusal(answer)


@pytest.mark.parametrize("cause", BOOKED)
def test_a_lone_secretary_acts_at_once_and_the_annual_accounts_say_so(office, cause):
    pay(1525_00)
    press_twice(office, cause=cause)
    assert (booked(), office.owed()[0], reliefs(), office.told()) == (BOOKED[cause], 0, [], [1])
    entry_id = db.session.scalars(select(ForgivenAlone.entry_id)).one()
    accounts = office.get(ANNEX)
    assert not has(office.get("/ledger/years/2026"), "forgiven-alone")
    assert all(fact in text_in(accounts, "forgiven-alone") for fact in ("Petra Lund", "As agreed", "35.00"))
    assert all(
        fact in text_in(office.get("/dues/totals"), f"alone-{today_here().year}") for fact in ("Petra Lund", "35.00")
    )
    assert [has(accounts, f"{mark}-{entry_id}") for mark in ("restored", "own", "reversed")] == [True, False, False]

    undo = "/dues/invoices/5/cancel" if cause == "credit" else "/dues/movements/1/reverse"
    office.save(undo, reason="A slip")
    assert has(office.get(ANNEX), f"reversed-{entry_id}")
    press_twice(office, cause=cause, amount="1")
    assert [one.restored_vote for one in db.session.scalars(select(ForgivenAlone))] == [True, False]
    assert office.faults() == []


@pytest.mark.parametrize("cause", BOOKED)
def test_more_than_the_small_amount_waits_for_the_treasurer(app, office, cause):
    _user_id, treasurer = appoint(app)
    pay(1525_00)
    press_twice(office, cause=cause)
    assert (booked(), len(reliefs()), office.told()) == ((0, 0, 0), 1, [])
    assert "restored" in text_in(treasurer.get("/dues/reliefs"), "effect-1")
    office.client.post("/dues/reliefs/1/alone")
    assert booked() == (0, 0, 0)
    treasurer.post("/dues/reliefs/1/approve")
    assert (booked(), office.owed()[0], office.told()) == (BOOKED[cause], 0, [1])
    assert not has(office.get(ANNEX), "forgiven-alone")
    assert office.faults() == []


def test_all_causes_share_one_small_amount_and_an_auditor_stands_in(app, office):
    _user_id, auditor = appoint(app, Role.AUDITOR)
    pay(1500_00)
    for cause, amount in [("credit", "8"), ("bank_fee", "7"), ("write_off", "5"), ("credit", "0.01")]:
        office.save(REDUCE, cause=cause, amount=amount, reason="Small change")
    assert (booked(), [relief.amount_minor for relief in reliefs()]) == ((7_00, 8_00, 5_00), [1])
    (address,) = set(re.findall(r'href="([^"]*relief-1[^"]*)"', auditor.get("/").text))
    assert "2026-0001" in auditor.get(address).text


def test_a_bank_fee_in_a_payment_costs_a_lone_secretary_s_member_no_vote(office):
    asked = office.send("/dues/payments/new?invoice=2026-0001", amount="1525")
    save(office.client, asked, difference="fee")
    assert (booked(), reliefs(), standing_of(1, TODAY).good) == (BOOKED["bank_fee"], [], True)
    assert db.session.scalars(select(ForgivenAlone.restored_vote)).one()


def test_for_her_own_member_she_needs_somebody_who_does_not_act_for_it(app, office):
    act_for_the_member(secretary())
    assert has(office.get(REDUCE), "locked")
    asked = office.send("/dues/payments/new?invoice=2026-0001", amount="1555")
    refused = save(office.client, asked, difference="fee")
    assert "Leave the amount outstanding" in refusal(refused)
    assert save(office.client, refused, difference="owed").status_code == 303

    user_id, _treasurer = appoint(app)
    act_for_the_member(db.session.get(User, user_id))
    assert office.client.post(REDUCE, data={"cause": "credit", "amount": "5", "reason": "Ours"}).status_code == 422
    assert (office.owed()[0], reliefs()) == (5, [])
    factories.staff("Olga Other")
    office.save(REDUCE, cause="bank_fee", reason="From abroad")
    assert (office.owed()[0], len(reliefs())) == (5, 1)


def test_the_bank_s_list_says_why_her_own_member_s_fee_is_refused(office):
    act_for_the_member(secretary())
    office.line("1555.00", reference_of("2026-0001"))
    tick = re.search(r'name="only" value="(.*?)"', office.get("/bank/queue").text)[1]
    office.save("/bank/queue", line=tick, **{"difference-2": "fee"})
    assert "You act for" in flashed(office.get("/bank/queue"), "warn")
    assert (count_open(), reliefs()) == (1, [])


def test_charges_on_a_line_s_own_page_follow_the_rule(app, office):
    address = office.line("1525.00")
    office.save(address, {"member": "M001"}, kept="35")
    appoint(app)
    assert "select “Reduce”" in refusal(office.send(office.line("1524.00"), {"member": "M002"}, kept="36"))
    office.save(f"{address}/correct")
    forgiven = db.session.execute(select(ForgivenAlone.__table__)).one()
    assert (forgiven.member_id, forgiven.amount_minor, forgiven.restored_vote) == (1, 35_00, True)
    office.save(f"{address}/correct", {"member": "M001"}, kept="")
    assert has(office.get(ANNEX), f"reversed-{forgiven.entry_id}")


def test_the_address_that_reverses_a_note_does_not_cancel_a_bill(app, office):
    appoint(app)
    refused = office.client.post("/dues/invoices/1/cancel", data={"on": "2026-11-01", "reason": "Ours"})
    assert (refused.status_code, office.owed()[0], booked(), reliefs()) == (404, 1560, (0, 0, 0), [])


def test_a_waiting_request_shows_on_home_among_the_reminders_and_in_the_board_s_task(app, office):
    appoint(app)
    other = app.test_client().as_user(factories.staff("Olga Other").id, "staff")
    assert not leads_to(office.get("/"), "/dues/reliefs")
    office.save(REDUCE, cause="write_off", amount="289", reason="Insolvent")
    office.get("/dues/reliefs")
    assert "289.00" in office.get("/").text
    assert "289.00" not in other.get("/").text
    reminders = office.get("/reminders/")
    assert ("289.00" in text_in(reminders, "waiting-1"), has(reminders, "waiting-2")) == (True, False)
    assert has(office.get(REDUCE), "waiting")
    office.save("/reminders/")  # nothing since
    propose_exclusions()
    assert f"proposed reduction for {get_member(1).name}." in db.session.scalars(select(Task.detail)).one()


def test_the_check_before_a_vote_names_a_suspended_member_whose_reduction_waits(lite_app, at_d):
    house = story.found(members=["M01", "M02"], weights=False)
    late = house.members["M02"]
    charge_costs(house.staff, late, amount_minor=35_00, text="Costs", issued_on=date(2026, 1, 10))
    remind_debtors()
    factories.officer(Role.TREASURER)
    address = f"/votes/{story.prepare(house, story.adopt(house, story.simple())).id}/check"
    staff = lite_app.test_client().as_user(house.staff_user.id, "staff")
    reduce = f"/dues/statements/{late.id}/reduce"
    warning = f"waiting for a second person's approval: {late.name}"
    assert warning not in staff.post(address, data={"closes_on": "2026-12-04"}).text
    save(staff, staff.get(reduce), cause="credit", reason="Not theirs")
    assert warning in notices(staff.post(address, data={"closes_on": "2026-12-04"}), "warn")


def test_she_finishes_a_request_whose_answerer_has_left(app, office):
    user_id, _treasurer = appoint(app)
    pay(1525_00)
    office.save(REDUCE, cause="bank_fee", reason="From abroad")
    db.session.get(User, user_id).active = False
    db.session.commit()
    assert "Nobody can approve this yet: Concession or write-off" in office.get("/").text
    assert 'action="/dues/reliefs/1/alone"' in office.get("/dues/reliefs").text
    for _twice in range(2):
        office.client.post("/dues/reliefs/1/alone")
    assert (booked(), db.session.scalars(select(ForgivenAlone.relief_id)).one()) == (BOOKED["bank_fee"], 1)
    office.save(correction_of(get_payment(1).entry_id), {"member": "M002"})
    assert (booked(), office.faults()) == ((0, 0, 0), [])


def test_she_finishes_a_stored_request_that_names_no_cause(office):
    values = {"valid_from": TODAY, "valid_to": TODAY, "reason": "Insolvent", "amount_minor": 35_00}
    propose_relief(factories.actor_of(secretary()), get_member(1), kind=ReliefKind.WRITE_OFF, **values)
    office.client.post("/dues/reliefs/1/alone")
    assert booked() == BOOKED["write_off"]


@pytest.mark.parametrize(("cause", "since"), [("write_off", "paid"), ("credit", "corrected"), ("credit", "cancelled")])
def test_a_request_that_is_overtaken_cannot_be_approved(app, office, cause, since):
    _user_id, treasurer = appoint(app)
    office.save(REDUCE, cause=cause, amount="289", reason="As agreed")
    if since == "paid":
        pay(1500_00)
    elif since == "corrected":
        office.save("/dues/invoices/1/correct", reason="Wrong address", billing_name="Aurora Lda")
    else:
        cancel_invoice(SYSTEM, get_invoice(1), reason="Twice", on=TODAY)
    owed = office.owed()
    treasurer.post("/dues/reliefs/1/approve")
    page = treasurer.get("/dues/reliefs")
    assert "2026-0001" in flashed(page, "warn")
    assert ("60.00" if since == "paid" else "Cancelled") in text_in(page, "bill-1")
    assert (office.owed(), reliefs()[0].approved_at) == (owed, None)


def pay_monthly_until_october():
    """The bill becomes twelve times 130.00, due on the 15th. November's is late."""
    parts = [(date(2026, month, 15), 130_00) for month in range(1, 13)]
    agree_plan(SYSTEM, get_invoice(1), parts, on=date(2026, 1, 10), document="Statutes")
    pay(1300_00)


def unpaid_months():
    return {item.due_on.month: item.open_minor for item in list_open_items(TODAY, 1)}


@pytest.mark.parametrize(("cause", "paid_minor"), [("bank_fee", 105_00), ("credit", 0), ("write_off", 0)])
def test_of_a_monthly_bill_it_settles_the_month_that_is_late(office, cause, paid_minor):
    pay_monthly_until_october()
    if paid_minor:
        pay(paid_minor, date(2026, 11, 14))
    assert shown_values(office.get(REDUCE))["amount"] == ("25.00" if paid_minor else "130.00")
    office.save(REDUCE, cause=cause, reason="November")
    assert unpaid_months() == {12: 130_00}


def test_a_month_that_is_paid_while_it_waits_is_not_taken_off_the_next(app, office):
    _user_id, treasurer = appoint(app)
    pay_monthly_until_october()
    office.save(REDUCE, cause="write_off", reason="November")
    pay(130_00, TODAY)
    treasurer.post("/dues/reliefs/1/approve")
    assert "has paid since" in flashed(treasurer.get("/dues/reliefs"), "warn")
    assert unpaid_months() == {12: 130_00}


@pytest.mark.parametrize(
    "wrong", [{"cause": ""}, {"cause": "bank_fee"}, {"amount": "0"}, {"amount": "1560.01"}, {"amount": "a lot"}]
)
def test_bad_input_asks_nobody_and_loses_nothing(app, office, wrong):
    appoint(app)
    answer = office.send(REDUCE, **{"cause": "credit", "reason": "As agreed"} | wrong)
    assert (answer.status_code, shown_values(answer)["reason"].strip(), reliefs()) == (422, "As agreed", [])


def test_from_the_statement_she_chooses_among_the_member_s_own_bills(office):
    charge_costs(SYSTEM, get_member(1), amount_minor=40_00, text="Fair", issued_on=date(2026, 3, 1))
    address = "/dues/statements/1/reduce"
    for bill in ("", "2"):
        assert office.send(address, cause="credit", bill=bill, amount="5", reason="Why").status_code == 422
    office.save(address, cause="write_off", bill="5", amount="10", reason="Why")
    assert office.unpaid() == {"2026-0001": 1560, "2026-0005": 30}
    office.save(address, cause="write_off", reason="Insolvent")
    assert office.unpaid() == {}


@pytest.mark.sweep
def test_the_upgrade_lists_what_one_person_forgave_before_it(office):
    pay(1525_00)
    for cause, amount in [("credit", "8"), ("bank_fee", "7"), ("write_off", "5")]:
        office.save(REDUCE, cause=cause, amount=amount, reason="Small change")
    write_off(get_member(2), 100_00)
    office.save("/dues/invoices/3/correct", reason="Wrong address", billing_name="Borealis Lda")
    db.session.remove()
    downgrade(directory=str(config.MIGRATIONS), revision="0156")
    upgrade(directory=str(config.MIGRATIONS))
    found = [(one.cause, one.amount_minor, one.forgiven_by, one.restored_vote) for one, *_ in list_forgiven_alone(2026)]
    assert sorted(found) == [
        ("bank_fee", 7_00, "Petra Lund", None),
        ("credit", 8_00, "Petra Lund", None),
        ("write_off", 5_00, "Petra Lund", None),
    ]
