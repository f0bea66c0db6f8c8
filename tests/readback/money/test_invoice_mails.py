"""A bookkeeper pays from the email, so it asks for what the account asks for on the day it leaves."""

from dataclasses import replace
from datetime import date

import pytest

from govern.finance.direct_debits.actions.batches import prepare_batch, send_batch, withdraw_batch
from govern.finance.direct_debits.actions.outcomes import refuse_debit
from govern.finance.direct_debits.queries.batches import list_debits
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs
from govern.finance.dues.actions.opening import book_open_items
from govern.finance.dues.actions.sending import send_invoice, send_invoices
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invoices import list_unsent
from govern.finance.dues.queries.years import get_year
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dues.rules.opening import OpenItem
from govern.finance.dunning.actions.sending import ask_sending, send_in_worker
from govern.finance.dunning.actions.terms import set_terms, set_text
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.handlers import payment_codes
from govern.kernel.actor import SYSTEM
from govern.people.members.actions.mergers import merge_member
from govern.services.cluster.queries import today_here
from tests.support.dues import SENDER
from tests.support.mailbox import Mailbox
from tests.support.pages import figures, figures_in, has, leads_to, text_in, to_do
from tests.support.payers import ACCOUNT, ISSUED, again, bill, monthly_scale, two_hotels, without_printing

pytestmark = pytest.mark.ci

REFERENCE = "RF31 2026 0001"


@pytest.fixture(autouse=True)
def _on_the_day_of_issue(lite_app, go_to, monkeypatch):
    without_printing(monkeypatch)
    go_to(ISSUED)


def sent(invoice, payer):
    send_invoice(SYSTEM, again(invoice), on=today_here())
    return Mailbox().one("invoice-sending", to=payer.email)


def asks(invoice, payer, amount):
    """Send the invoice; its email, its page, their links and the code all ask for ``amount``, or nothing."""
    mail = sent(invoice, payer)
    drawn = []
    transfer_text = payment_codes.transfer_text
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(payment_codes, "transfer_text", lambda *given: drawn.append(given[2]) or transfer_text(*given))
        page = payer.browser().get(f"/dues/invoices/{again(invoice).id}")
    if amount is None:
        assert ("Account" in mail.facts, "pay.example.org" in mail.text + page.text, drawn) == (False, False, [])
        return mail
    plain = amount.replace(",", "")
    link = f"https://pay.example.org/?sum={plain}&ref={REFERENCE.replace(' ', '')}"
    facts = mail.facts
    assert (facts["Amount"], facts["Account"], facts["Reference"]) == (f"EUR {amount}", ACCOUNT, REFERENCE)
    assert link in mail.text.split()
    assert mail.page.xpath("//a[@href=$link]", link=link)
    assert figures_in(page, "pay")[0] == amount
    assert leads_to(page, link, "pay")
    assert drawn == [int(plain.replace(".", ""))]
    return mail


@pytest.mark.reads_back("mail:invoice-sending")
def test_the_invoice_asks_for_what_is_open_whatever_has_happened(go_to):
    aurora, _borealis = two_hotels()
    aurora.pays(180_00)
    invoice, _other = bill()
    mail = asks(invoice, aurora, "820.00")
    assert mail.subject == "Invoice 2026-0001: EUR 820.00 to pay"
    assert mail.facts["Pay by"] == "Sat 28 Feb 2026"
    assert list(mail.files) == ["invoice-2026-0001.pdf"]
    mail.says("Hotel Aurora: Dues 2026", "The invoice is for EUR 1,000.00, of which EUR 820.00 is outstanding.")

    go_to(date(2026, 3, 10))
    aurora.pays(20_00)
    assert asks(invoice, aurora, "800.00").facts["Was due on"] == "Sat 28 Feb 2026"
    cancel_invoice(SYSTEM, again(invoice), reason="Fewer rooms", on=today_here(), amount_minor=100_00)
    asks(invoice, aurora, "700.00")
    aurora.is_granted(ReliefKind.WRITE_OFF, amount_minor=100_00)
    asks(invoice, aurora, "600.00")
    aurora.is_granted(ReliefKind.PLAN, date(2026, 6, 1), parts=3)
    mail = asks(invoice, aurora, "200.00")
    assert mail.facts["Pay by"] == "Tue 10 Mar 2026"
    assert mail.items == ["- Pay online", "- EUR 200.00 by Fri 10 Apr 2026", "- EUR 200.00 by Sun 10 May 2026"]
    aurora.is_granted(ReliefKind.WAIVER, date(2026, 9, 30), amount_minor=50_00)
    asks(invoice, aurora, "150.00").says("EUR 50.00 is deferred until Wed 30 Sep 2026.")
    aurora.is_granted(ReliefKind.WRITE_OFF, amount_minor=600_00)
    assert asks(invoice, aurora, None).subject == "Invoice 2026-0001: nothing to pay"


@pytest.mark.slow
def test_a_discount_is_taken_off_only_where_paying_that_amount_earns_it(go_to):
    aurora, borealis = two_hotels(early_payment={"until": "01-31", "percent": 5})
    aurora.pays(100_00)
    invoice, other = bill()
    mail = asks(invoice, aurora, "850.00")
    assert (mail.facts["Pay by"], mail.items) == (
        "Sat 31 Jan 2026",
        ["- Pay online", "- EUR 900.00 by Sat 28 Feb 2026"],
    )
    aurora.pays(850_00)
    assert standing_of(aurora.id, ISSUED).balance_minor == 0

    assert sent(other, borealis).facts["Amount"] == "EUR 950.00"
    charge_costs(SYSTEM, borealis.member, amount_minor=30_00, text="Costs", issued_on=date(2026, 1, 5))
    mail = sent(other, borealis)
    assert mail.facts["Amount"] == "EUR 1,000.00", "950.00 would pay the older invoice first, and earn nothing"
    mail.says("You owe EUR 30.00 on other invoices.")


def test_home_asks_for_the_same_as_the_email():
    aurora, borealis = two_hotels(early_payment={"until": "01-31", "percent": 5})
    aurora.signs_mandate()
    bill()
    assert to_do(borealis.browser().get("/"))["/dues/mine"].split() == ["Pay", "EUR", "950.00"]
    assert to_do(aurora.browser().get("/"))["/dues/mine"].startswith("We will collect")


def test_an_email_that_waited_asks_for_what_is_open_when_it_leaves(go_to):
    aurora, borealis = two_hotels(early_payment={"until": "01-31", "percent": 5})
    invoice, other = bill()
    send_invoices(SYSTEM, [invoice, other], on=ISSUED)
    go_to(date(2026, 2, 2))
    aurora.pays(300_00)
    cancel_invoice(SYSTEM, other, reason="Not a member", on=today_here())
    mailbox = Mailbox()
    mail = mailbox.one("invoice-sending", to=aurora.email)
    assert (mail.subject, mail.facts["Amount"]) == ("Invoice 2026-0001: EUR 700.00 to pay", "EUR 700.00")
    mail = mailbox.one("invoice-sending", to=borealis.email)
    mail.says("Invoice 2026-0002 has been cancelled. You do not need to pay.")
    assert mail.facts == {}


def test_after_a_merger_the_successor_is_asked(go_to):
    aurora, borealis = two_hotels()
    invoice, _other = bill()
    borealis.pays(1000_00)
    send_invoice(SYSTEM, again(invoice), on=ISSUED)
    go_to(date(2026, 2, 2))
    merge_member(SYSTEM, aurora.member, borealis.member, on=today_here(), reason="One owner", document="Deed")
    waited = Mailbox().one("invoice-sending", to=aurora.email)
    waited.says("Another member now owes the balance of invoice 2026-0001.")
    assert waited.facts == {}
    mail = asks(invoice, borealis, "1,000.00")
    assert mail.button.endswith(f"/dues/invoices/{again(invoice).id}?as=member:{borealis.id}")
    borealis.pays(1000_00)
    asks(invoice, borealis, None)


def test_an_invoice_that_credit_pays_in_full_is_sent_too():
    aurora, _borealis = two_hotels()
    aurora.pays(1200_00)
    bill()
    assert len(get_year(2026).unsent) == 2
    send_invoices(SYSTEM, list_unsent(2026, ISSUED), on=ISSUED)
    mail = Mailbox().one("invoice-sending", to=aurora.email)
    mail.says("The invoice is for EUR 1,000.00. Nothing is outstanding, so you do not need to pay.")
    assert (list(mail.files), get_year(2026).unsent) == (["invoice-2026-0001.pdf"], [])


@pytest.mark.reads_back("mail:debit", "mail:debit-withdrawn")
def test_nobody_is_asked_for_what_is_collected_until_the_debit_fails(go_to):
    aurora, _borealis = two_hotels()
    aurora.signs_mandate()
    invoice, _other = bill()
    asks(invoice, aurora, None).says("We will collect the amount from your account. You do not need to pay.")
    assert "You do not need to pay" in text_in(aurora.browser().get("/dues/mine"), "pay")

    aurora.pays(250_00)
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=date(2026, 3, 2))
    withdraw_batch(SYSTEM, batch, on=ISSUED)
    (mail,) = Mailbox().take()  # the announcement had not left yet
    assert mail.kind == "debit-withdrawn"
    mail.says(
        "The direct debit that we announced for Mon 2 Mar 2026 has been withdrawn.", "You owe EUR 750.00 in total."
    )

    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=date(2026, 3, 3))
    mail = Mailbox().one("debit", to=aurora.email)
    mail.says("invoice 2026-0001", "ending in 3000")
    assert mail.facts == {
        "Amount": "EUR 750.00",
        "Collection date": "Tue 3 Mar 2026",
        "Mandate": "M001-1",
        "Creditor identifier": "PT45ZZZ100001",
        "Reference": "RF3120260001",
    }
    asks(invoice, aurora, None).says(
        "We will collect EUR 750.00 by direct debit on Tue 3 Mar 2026. Do not make a separate payment."
    )
    assert not has(aurora.browser().get("/dues/mine"), "pay")

    send_batch(SYSTEM, again(batch), on=ISSUED)
    refuse_debit(SYSTEM, list_debits(again(batch))[0], on=ISSUED, reason="AC04 account closed")
    asks(invoice, aurora, "750.00").never_says("You do not need to pay")


def test_a_monthly_bill_leads_with_its_next_instalment(go_to):
    aurora, _borealis = two_hotels(**monthly_scale())
    invoice, _other = bill()
    go_to(date(2026, 2, 20))
    aurora.pays(80_00)
    mail = asks(invoice, aurora, "40.00")
    assert figures(mail.subject)[-1] == "40.00"
    amounts = [figure for figure in figures(mail.text) if figure.endswith(".00")]
    assert (amounts[0], amounts[-2:]) == ("40.00", ["480.00", "400.00"])


def remind():
    send_in_worker({"run": ask_sending(SYSTEM).id})


@pytest.mark.reads_back("mail:dunning")
def test_a_reminder_asks_for_what_is_late_when_it_leaves(go_to):
    aurora, borealis = two_hotels()
    bill()
    set_terms(SYSTEM, Terms((Level(15, 5_00), Level(45), Level(75)), bank_days=None))
    go_to(date(2026, 3, 20))
    aurora.pays(100_00)
    remind()
    borealis.pays(1005_00)
    (mail,) = Mailbox().take("dunning")  # Borealis paid while its reminder waited
    assert (mail.to, mail.subject) == (aurora.email, "Reminder: EUR 900.00 of your dues is overdue")
    assert mail.items == ["- Dues 2026, invoice 2026-0001, due on Sat 28 Feb 2026: EUR 900.00", "- Pay online"]
    assert (mail.facts["Amount"], mail.facts["Account"], mail.facts["Reference"]) == ("EUR 900.00", ACCOUNT, REFERENCE)
    mail.says("To Hotel Aurora", "The fee for this reminder is EUR 5.00")
    (enclosed,) = mail.files
    assert "2026-0003" in enclosed

    go_to(date(2026, 4, 15))
    set_text(SYSTEM, level=2, language="en", subject="Still {amount}", body="Pay {amount} to {iban} by {suspended_on}.")
    remind()
    aurora.pays(400_00)
    mail = Mailbox().one("dunning")
    assert (mail.subject, mail.facts["Amount"]) == ("Still EUR 500.00", "EUR 500.00")
    mail.says(f"Pay EUR 500.00 to {ACCOUNT} by Fri 29 May 2026.", "prepared on Wed 15 Apr 2026 for EUR 900.00")


def test_a_reminder_without_a_fee_attaches_the_oldest_late_bill_that_was_issued_here(go_to):
    aurora, _borealis = two_hotels()
    bill()
    book_open_items(SYSTEM, [OpenItem(1, aurora.id, date(2025, 3, 1), 70_00, "")], on=ISSUED)
    charge_costs(SYSTEM, aurora.member, amount_minor=25_00, text="Fair", issued_on=date(2026, 2, 10))
    go_to(date(2026, 3, 20))
    set_billing(SYSTEM, replace(SENDER, iban="DE89370400440532013000"), from_day=today_here())
    set_terms(SYSTEM, Terms((Level(15),), bank_days=None))
    remind()
    mail = Mailbox().one("dunning", to=aurora.email)
    (enclosed,) = mail.files
    assert "2026-0001" in enclosed
    mail.says("Do not use the account or the codes on the invoice.")
