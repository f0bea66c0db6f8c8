"""A payment pays the bill that it names, and bills are marked as paid in their list."""

from datetime import date

import pytest

from govern.extensions import db
from govern.finance.dues.actions.declarations import approve_relief, propose_plan
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.actions.replacing import correct_invoice
from govern.finance.dues.queries.asking import ask_account
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.queries.replacements import Basis
from govern.finance.invoices.models import EarlyOffer, InvoiceParty
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.corrections import last_entry_id
from govern.finance.ledger.rules.chart import BANK
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.mergers import merge_member
from govern.people.members.queries.register import get_member
from govern.services.cluster.queries import today_here
from tests.support import factories
from tests.support.bookings import shown_values
from tests.support.dues import OTHER, STAFF
from tests.support.office import correction_of
from tests.support.pages import flashed
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci

OLD = "2026-0001"
NEW = "2026-0005"
DAY = "2026-11-19"


@pytest.fixture
def office(office):
    """Aurora also owes a newer bill of 500.00, which has the key 5."""
    charge_costs(SYSTEM, get_member(1), amount_minor=500_00, text="Fair", issued_on=date(2026, 9, 1))
    return office


@pytest.mark.parametrize(
    ("reference", "amount", "unpaid"),
    [
        (NEW, "500", {OLD: 1560}),
        (reference_of(NEW), "600", {OLD: 1460}),
        ("", "500", {OLD: 1060, NEW: 500}),
        (f"{OLD} {NEW}", "500", {OLD: 1060, NEW: 500}),
    ],
)
@pytest.mark.parametrize("is_typed", [True, False])
def test_one_named_bill_is_paid_and_other_money_goes_oldest_first(office, is_typed, reference, amount, unpaid):
    remind_debtors()
    if is_typed:
        office.pay("M001", amount, DAY, reference=reference)
    else:
        office.booked(f"{amount}.00", {"member": "M001"}, reference=reference, day=DAY)
    assert office.unpaid() == unpaid
    assert f"quote invoice {OLD}" in office.get("/members/1").text
    assert office.faults() == []


def test_the_bill_can_be_changed_and_stays_through_a_correction_of_the_payment(office):
    entry_id = office.pay("M001", "500", DAY)
    office.save("/dues/payments/1/bill", invoice="5")
    assert (office.unpaid(), last_entry_id()) == ({OLD: 1560}, entry_id)
    office.mailbox.one("account-notice").says(f"now been applied to invoice {NEW}")
    office.save(correction_of(entry_id), on="2026-11-18")
    assert f"For invoice {NEW}" in office.get("/dues/statements/1").text
    office.save("/dues/payments/2/bill", invoice="")
    assert office.unpaid() == {OLD: 1060, NEW: 500}
    office.save(correction_of(get_payment(2).entry_id), {"member": NEW})
    assert office.unpaid() == {OLD: 1560}


def test_names_follow_a_chain_of_replacements_and_a_merger(office):
    office.booked("100.00", reference=NEW, day="2026-09-02")
    bill = get_invoice(5)
    for name in ("Aurora Ltd", "Aurora Group"):
        get_member(1).billing_name = name
        bill = correct_invoice(SYSTEM, bill, Basis.SAME, reason="Name", on=today_here())
    assert office.unpaid() == {OLD: 1560, bill.number: 400}
    merge_member(SYSTEM, get_member(1), get_member(2), on=today_here(), reason="One owner", document="Deed 7")
    office.booked("400.00", reference=reference_of(NEW), day=str(today_here()))
    assert office.unpaid(2) == {OLD: 1560, "2026-0002": 1560}
    assert office.faults() == []


def test_a_purchase_order_with_the_exact_amount_is_proposed_and_names_its_bill(office):
    db.session.get(InvoiceParty, 5).purchase_order = "PO-7731"
    charge_costs(SYSTEM, get_member(2), amount_minor=500_00, text="Fair", issued_on=date(2026, 9, 1))
    office.line("500.00", "Order PO 7731", day=DAY, name="Shared Services")
    office.save("/bank/queue")
    assert office.unpaid() == {OLD: 1560}


def test_a_purchase_order_with_the_first_instalment_names_its_bill_too(office):
    db.session.get(InvoiceParty, 5).purchase_order = "PO-7731"
    parts = [(date(2026, 12, 1), 200_00), (date(2026, 12, 20), 300_00)]
    approve_relief(OTHER, propose_plan(STAFF, get_invoice(5), parts, document="Letter"))
    office.line("200.00", "Order PO 7731", day=DAY, name="Shared Services")
    office.save("/bank/queue")
    assert office.unpaid() == {OLD: 1560, "2026-0005": 300}


def test_the_one_transfer_that_is_asked_for_several_bills_leaves_nothing_overdue(office):
    parts = [(date(2026, 3, 1), 780_00), (date(2026, 12, 20), 780_00)]
    approve_relief(OTHER, propose_plan(STAFF, get_invoice(1), parts, document="Letter"))
    asked = ask_account(1, today_here()).payment
    office.pay("M001", str(asked.minor // 100), DAY, reference=asked.reference)
    assert office.unpaid() == {OLD: 780}


def mark(client, **fields):
    values = shown_values(client.get("/dues/?year=all")).to_dict() | {"received_on": DAY} | fields
    return client.post("/dues/invoices/paid?show=open", data=values, follow_redirects=True)


def test_ticked_bills_are_paid_once_and_the_list_stays(office):
    for _twice in range(2):
        assert mark(office.client, invoice=[5, 2]).request.full_path == "/dues/?show=open&received_on=2026-11-19"
    assert (office.unpaid(), balance_of(BANK)) == ({OLD: 1560}, 2060_00)
    mark(office.client, invoice=4)
    assert office.owed() == [1560, 0, 1560, 0]
    assert office.faults() == []


def test_known_money_and_a_future_day_mark_nothing(office):
    office.pay("M001", "500", DAY)
    assert NEW in flashed(mark(office.client, invoice=5), "warn")
    assert flashed(mark(office.client, invoice=2, received_on="2026-12-01"), "warn")
    assert balance_of(BANK) == 500_00


def test_a_post_without_amounts_takes_off_a_discount_that_has_ended_since_the_payment(office):
    factories.add(EarlyOffer(invoice_id=2, until_on=date.fromisoformat(DAY), minor=60_00))
    office.client.post("/dues/invoices/paid", data={"invoice": 2, "received_on": DAY})
    assert (office.owed()[1], balance_of(BANK)) == (0, 1500_00)
