"""Money for a debt that was written off lowers the loss; it is not the debtor's credit."""

import re
from datetime import date, timedelta

import pytest
from sqlalchemy import inspect, select

from govern.extensions import db
from govern.finance.banking.actions.past import import_past, undo_past
from govern.finance.banking.actions.proposals import book_certain
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.direct_debits.actions.batches import prepare_batch, send_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.actions.outcomes import book_batch, return_debit
from govern.finance.direct_debits.queries.batches import list_debits
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs
from govern.finance.dues.actions.movements import reverse_movement
from govern.finance.dues.actions.payments import record_payment, reverse_payment
from govern.finance.dues.models import AccountMovement, Payment
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invariants import check_balances
from govern.finance.dues.queries.totals import year_figures
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.discounts import Claim, Offer, find_earned_discounts
from govern.finance.dues.rules.recoveries import Debtor, Loss, recovered_by
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import WRITTEN_OFF
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.people.members.actions.mergers import merge_member
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, transaction
from tests.support.bookings import reopen
from tests.support.dues import SENDER, TODAY, browse, write_off
from tests.support.mailbox import Mailbox
from tests.support.pages import flashed, leads_to, notices, refusal, text_in

pytestmark = pytest.mark.ci

DUES = 1560_00


@pytest.fixture
def lost(app, at_d):
    """Two members, and the invoice of the first, which is written off in full."""
    members, invoices, _account = billed(2)
    write_off(members[0], DUES)
    return *members, invoices[0]


def again(row):
    """The row as it is after a request, which ends the session."""
    return db.session.get(type(row), inspect(row).identity)


def books(member, day=TODAY):
    """What the member owes, its credit, and the cluster's loss."""
    assert check_balances().faults == ()
    found = standing_of(again(member).id, day)
    return found.owed_minor, found.credit_minor, balance_of(WRITTEN_OFF)


def movement(kind):
    return db.session.scalars(select(AccountMovement).filter_by(kind=kind).order_by(AccountMovement.id)).first()


@pytest.mark.parametrize(
    ("minor", "text", "recovered"),
    [
        (600, "2026-0001", 0),  # what is still open of it comes first
        (700, "2026-0001", 100),
        (2000, reference_of("2026-0001"), 400),
        (1500, "2026-0001 and 2027-0001", 0),
        (1700, "2026-0001 and 2027-0001", 100),
        (1600, "Dues", 0),
        (1700, "Dues", 100),
        (1000, "2027-0001", 0),
        (1700, "2027-0001", 100),
        (1000, "2025-0001", 0),  # paid twice
        (700, "DD2026-0001-RCUR", 0),
    ],
)
def test_the_payer_says_what_its_money_is_for(minor, text, recovered):
    invoiced = {"2025-0001": 1000, "2026-0001": 1000, "2027-0001": 1000}
    debtor = Debtor(1, [Loss(1, 1, "2026-0001", TODAY, 400)], invoiced, {"2026-0001": 600, "2027-0001": 1000})
    assert sum(recovered_by(debtor, minor, text).values()) == recovered


def test_a_recovery_does_not_cost_a_discount_that_was_earned_before():
    paid, later = date(2027, 1, 10), date(2027, 6, 1)
    claims = [Claim(date(2027, 1, 1), 1000, [Offer(1, date(2027, 1, 31), 20)])]
    assert find_earned_discounts(claims, [(paid, 980), (later, 400), (later, -400)]) == {1: paid}


@pytest.mark.slow
def test_by_hand_it_is_a_recovery_up_to_the_loss_and_the_pages_say_so(app, lost):
    member, _other, invoice = lost
    staff, key, number, invoice_id = browse(app, factories.staff().id), member.id, invoice.number, invoice.id
    form = {"member": number, "amount": "600.00", "received_on": TODAY.isoformat()}
    answer = staff.post("/dues/payments/new", data=form, follow_redirects=True)
    assert "600.00 from Clinic Aurora has been put towards a debt that was written off" in flashed(answer, "info")
    assert books(member) == (0, 0, 960_00)
    statement = staff.get(f"/dues/statements/{key}")
    assert f"Recovery of written-off invoice {number}" in text_in(statement, "moved")
    assert not leads_to(statement, f"/dues/statements/{key}/refund")
    receipt = staff.get("/dues/payments/1/receipt/print").text
    assert re.search(rf"600\.00 [a-z ]+ {number}", receipt)
    # Written off, recovered, paid and open.
    shown = re.findall(r"EUR ([\d,]+\.\d\d)", text_in(staff.get(f"/dues/invoices/{invoice_id}"), "main"))
    assert "960.00 600.00 600.00 0.00" in " ".join(shown)
    figures = year_figures(2026, TODAY)
    assert (figures.paid_minor, figures.written_off_minor) == (600_00, 960_00)
    staff.post("/dues/payments/new", data=form | {"amount": "1000.00"})
    assert books(member) == (0, 40_00, 0)
    with pytest.raises(RuleBrokenError, match="written off"):
        cancel_invoice(SYSTEM, again(invoice), reason="Wrong", on=TODAY)
    reverse_payment(SYSTEM, db.session.get(Payment, 1), on=TODAY, reason="Returned")
    assert books(member) == (0, 40_00, 600_00)
    reverse_movement(SYSTEM, movement(MovementKind.WRITE_OFF), on=TODAY, reason="It can pay")
    assert books(member) == (560_00, 0, 0)


@pytest.mark.slow
def test_with_open_invoices_and_no_number_the_secretariat_is_asked_and_can_change_its_mind(app, lost):
    member, _other, _invoice = lost
    charge_costs(SYSTEM, member, amount_minor=500_00, text="Stand", issued_on=TODAY)
    factories.delegate(member)
    staff, key = browse(app, factories.staff().id), member.id
    form = {"member": "M001", "amount": "300.00", "received_on": TODAY.isoformat()}
    form |= {"short": 200_00, "difference": "owed"}
    answer = staff.post("/dues/payments/new", data=form, follow_redirects=True)
    address = "/dues/payments/1/recovery"
    assert "1,560.00" in flashed(answer, "warn")
    assert leads_to(answer, address)
    assert leads_to(staff.get(f"/dues/statements/{key}"), address)
    assert books(member) == (200_00, 0, DUES)
    assert "300.00" in refusal(staff.post(address, data={"amount": "300.01"}))
    staff.post(address, data={"amount": "300.00"})
    assert books(member) == (500_00, 0, 1260_00)
    Mailbox().take("account-notice")[-1].says("EUR 300.00 of your payment", "You owe EUR 500.00 in total.")
    assert refusal(staff.post(address, data={"amount": "1.00"}))
    reverse_movement(SYSTEM, movement(MovementKind.RECOVERY), on=TODAY, reason="It was for the stand")
    assert books(member) == (200_00, 0, DUES)
    bring_in(camt(transaction("200.00", "M001", name="Clinic Aurora", day=TODAY.isoformat())))
    (proposal,) = propose_bookings(list_open()).values()
    assert not proposal.certain
    assert "written off" in proposal.reasons[-1]
    record_payment(SYSTEM, again(member), received_on=TODAY, amount_minor=500_00, reference="2026-0003")
    assert books(member) == (0, 300_00, DUES)
    assert "1,560.00" in notices(staff.get(f"/dues/statements/{key}/refund"), "warn")


def test_a_bank_line_that_names_the_invoice_recovers_it_for_the_successor(lost):
    member, heir, invoice = lost
    merge_member(SYSTEM, member, heir, on=TODAY, reason="One owner", document="Deed")
    bring_in(camt(transaction("600.00", reference_of(invoice.number), name="Liquidator", day=TODAY.isoformat())))
    (row,) = list_open()
    proposal = propose_bookings([row])[row.line.id]
    assert proposal.parts == ((heir.id, 600_00),)
    assert "written off" in proposal.reasons[-1]
    assert book_certain(SYSTEM, [row.line.id]) == 1
    assert books(heir) == (DUES, 0, 960_00)
    reopen(row.line)
    assert books(heir) == (DUES, 0, DUES)
    record_payment(SYSTEM, heir, received_on=TODAY, amount_minor=DUES + 100_00)
    assert books(heir) == (0, 0, 1460_00)
    reverse_movement(SYSTEM, movement(MovementKind.WRITE_OFF), on=TODAY, reason="The successor can pay")
    assert books(heir) == (1460_00, 0, 0)


def test_past_payments_recover_from_the_day_of_the_write_off_and_are_undone_together(lost):
    member, other, invoice = lost
    charge_costs(SYSTEM, member, amount_minor=500_00, text="Stand", issued_on=TODAY)
    table = f"member,invoice,date,amount\nM002,,2026-03-01,60.00\n,{invoice.number},2026-03-02,400.00\n"
    run, _plan = import_past(SYSTEM, file_name="past.csv", content=table.encode(), given={}, today=TODAY)
    assert books(member) == (500_00, 0, 1160_00)
    assert books(member, TODAY - timedelta(days=1))[0] == 1160_00
    assert books(other)[0] == 1500_00
    undo_past(SYSTEM, run)
    assert books(member) == (500_00, 0, DUES)


def test_a_debit_that_comes_in_after_the_write_off_recovers_it_in_the_open_year(app, go_to):
    (member,), _invoices, _account = billed(1)
    set_billing(SYSTEM, SENDER, from_day=date(2026, 1, 1))
    add_mandate(SYSTEM, member, scheme=Scheme.CORE, iban=SENDER.iban, holder="", signed_on=TODAY)
    day = date(2027, 1, 5)
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=day)
    send_batch(SYSTEM, batch, on=TODAY)
    write_off(member, DUES)
    go_to(day)
    close_period(SYSTEM, name="2026", last_on=date(2026, 12, 31), today=day)
    book_batch(SYSTEM, batch, on=day)
    assert books(member, day) == (0, 0, 0)
    return_debit(SYSTEM, list_debits(batch)[0], on=day, reason="MD06")
    assert books(member, day) == (0, 0, DUES)
