"""Paper, page and email agree on how to pay, and an invoice that Govern makes by itself reaches its member."""

from dataclasses import replace
from datetime import date

import pytest

from govern.finance.banking.actions.corrections import record_return
from govern.finance.direct_debits.actions.batches import prepare_batch, remake_batch, send_batch, withdraw_batch
from govern.finance.direct_debits.actions.outcomes import refuse_debit, return_debit
from govern.finance.direct_debits.queries.batches import get_batch, list_debits
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.actions.movements import refund
from govern.finance.dues.actions.sending import send_invoice
from govern.finance.dues.queries.asking import ask_invoice
from govern.finance.dues.queries.invoices import list_unsent
from govern.finance.dunning.actions.sending import ask_sending, send_in_worker
from govern.finance.dunning.actions.terms import set_terms
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.handlers.papers import invoice_enclosure
from govern.finance.invoices.queries.invoices import get_invoice
from govern.kernel.actor import SYSTEM
from govern.services.cluster.queries import today_here
from tests.support.dues import SENDER
from tests.support.mailbox import Mailbox, plain
from tests.support.pages import text_in
from tests.support.payers import ACCOUNT, ISSUED, bill, secretariat, two_hotels, without_printing

pytestmark = pytest.mark.ci

DUE = date(2026, 3, 2)


@pytest.fixture(autouse=True)
def _on_the_day_of_issue(lite_app, go_to, monkeypatch):
    without_printing(monkeypatch)
    go_to(ISSUED)


def paper(invoice_id):
    return plain(invoice_enclosure(invoice_id, "").content.decode())


def sent(invoice_id):
    send_invoice(SYSTEM, get_invoice(invoice_id), on=today_here())
    return Mailbox().one("invoice-sending")


def collect(day=DUE):
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=day)
    send_batch(SYSTEM, batch, on=today_here())
    return batch


def promises_a_debit(payer):
    """Issue a new invoice; its paper and what is asked today must agree."""
    invoice = charge_costs(SYSTEM, payer.member, amount_minor=7_00, text="Costs", issued_on=today_here())
    promised = "You do not need to pay" in paper(invoice.id)
    assert promised != (f"Pay into account {ACCOUNT}" in paper(invoice.id))
    payment = ask_invoice(invoice, today_here()).payment  # None where a debit under way covers it
    assert promised == (payment is None or payment.debit is not None)
    return promised


@pytest.mark.slow
def test_transfers_are_asked_for_from_a_failed_debit_until_the_next_one():
    aurora, borealis = two_hotels(due="01-31")
    aurora.signs_mandate()
    borealis.signs_mandate()
    bill()
    batch = collect()
    refuse_debit(SYSTEM, list_debits(batch)[0], on=ISSUED, reason="AC04 account closed")
    sent(1).says("The invoice says that we will collect the amount by direct debit. This no longer applies")
    aurora.pays(1000_00)
    assert (promises_a_debit(aurora), promises_a_debit(borealis)) == (False, True)
    withdraw_batch(SYSTEM, get_batch(1), on=ISSUED)
    assert (promises_a_debit(aurora), promises_a_debit(borealis)) == (False, True)

    preview = text_in(secretariat().get(f"/dues/debits/new?collect_on={DUE}"), "preview")
    own, other = preview.split("Hotel Borealis", 1)
    assert "Last debit failed on Sat 10 Jan 2026 AC04 account closed" in plain(own)
    assert "failed" not in other
    collect()
    assert promises_a_debit(aurora)


def test_a_reminder_encloses_its_fee_which_a_late_member_transfers(go_to):
    aurora, borealis = two_hotels()
    aurora.signs_mandate()
    bill()
    borealis.pays(1000_00)
    set_terms(SYSTEM, Terms((Level(15, 5_00), Level(45), Level(75)), bank_days=None))
    go_to(date(2026, 3, 20))
    send_in_worker({"run": ask_sending(SYSTEM).id})
    (mail,) = Mailbox().take()
    mail.says("is EUR 5.00 and is charged separately on invoice 2026-0003. Pay it by Sun 19 Apr 2026.")
    assert f"Pay into account {ACCOUNT}" in plain(mail.files["invoice-2026-0003.pdf"].decode())
    assert 3 not in [invoice.id for invoice in list_unsent(2026, today_here())]
    assert not promises_a_debit(aurora)


def test_a_refused_debit_is_not_said_to_be_booked_and_charges_are_enclosed(go_to):
    for hotel in two_hotels():
        hotel.signs_mandate()
    bill()
    refuse_debit(SYSTEM, list_debits(collect())[0], on=ISSUED, reason="AC04")
    Mailbox().take()
    go_to(DUE)
    page = secretariat().post("/dues/debits/1/book", data={"on": str(DUE)}, follow_redirects=True)
    assert "except those that the bank refused" in page.text
    debit = list_debits(get_batch(1))[1]
    return_debit(SYSTEM, debit, on=DUE, reason="AM04", charges_minor=3_50, pass_on=True)
    (mail,) = Mailbox().take()
    mail.says("the bank's charges of EUR 3.50 in invoice 2026-0003.")
    assert f"Pay into account {ACCOUNT}" in plain(mail.files["invoice-2026-0003.pdf"].decode())


def test_a_refund_that_is_asked_back_is_sent():
    aurora, _borealis = two_hotels()
    payment = aurora.pays(200_00)
    refund(SYSTEM, aurora.member, on=ISSUED, amount_minor=200_00, reason="Too much")
    record_return(SYSTEM, payment, on=ISSUED, reason="No funds")
    mail = Mailbox().one("invoice-sending")
    assert (mail.subject, list(mail.files)) == ("Invoice 2026-0001: EUR 200.00", ["invoice-2026-0001.pdf"])
    mail.says("Refund reclaimed", "We refunded this amount to you")


def test_the_paper_offers_a_discount_only_for_a_transfer():
    aurora, _borealis = two_hotels(early_payment={"until": "01-31", "percent": 5})
    aurora.signs_mandate()
    bill()
    assert ("only need to" in paper(1), "only need to" in paper(2)) == (False, True)
    assert "Pay online</a>: EUR 1,000.00 (without the discount)" in paper(2)


def test_the_email_says_that_the_account_has_changed():
    two_hotels()
    bill()
    sent(1).never_says("has changed")
    set_billing(SYSTEM, replace(SENDER, iban="DE89370400440532013000"), from_day=ISSUED)
    mail = sent(1)
    mail.says("Our bank account has changed since the invoice was issued.")
    assert mail.facts["Account"] == "DE89 3704 0044 0532 0130 00"


def test_a_batch_that_is_made_anew_says_that_it_replaces_the_notice():
    aurora, borealis = two_hotels()
    aurora.signs_mandate()
    borealis.signs_mandate()
    bill()
    prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=DUE)
    Mailbox().one("debit", to=borealis.email).never_says("replaces")
    aurora.pays(100_00)
    remake_batch(SYSTEM, get_batch(1))
    mail = Mailbox().one("debit", to=borealis.email)
    assert mail.subject == "New notice: EUR 1,000.00 will be collected on Mon 2 Mar 2026"
    mail.says(
        "This replaces our earlier notice of the collection on Mon 2 Mar 2026. The money will not be collected twice."
    )
