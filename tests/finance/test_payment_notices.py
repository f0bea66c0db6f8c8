"""Bills that are payment notices: the choice, their papers and emails, and the accountant's invoice."""

import csv
import io
import re
from dataclasses import asdict, replace
from datetime import date

import lxml.html
import pypdfium2
import pytest
from sqlalchemy import delete, update

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.proposals import propose_bookings
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs
from govern.finance.dues.actions.sending import send_invoice
from govern.finance.dunning.actions.sending import ask_sending, send_in_worker
from govern.finance.dunning.actions.terms import set_terms
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.models import Billing, Replacement
from govern.finance.invoices.queries.invoices import get_invoice
from govern.finance.invoices.queries.papers import issues_notices, sender_on
from govern.finance.invoices.queries.payers import get_payer
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError
from govern.kernel.texts import as_file_name
from govern.services.cluster.queries import get_cluster, today_here
from tests.finance.conftest import go_to
from tests.support.banking import IBAN, bring_in, camt, transaction
from tests.support.dues import SENDER
from tests.support.edits import post_seen
from tests.support.mailbox import Mailbox
from tests.support.pages import leads_to, refusal, to_do
from tests.support.payers import ISSUED, bill, secretariat, two_hotels, without_printing
from tests.support.readback import pdf_text

pytestmark = pytest.mark.ci

__all__ = ["go_to"]

TAX_WORDS = re.compile(r"invoic|fac?tur|(credit|debit) note|nota de (crédito|débito)|dekont", re.IGNORECASE)
DETAILS = {name: value for name, value in asdict(SENDER).items() if name != "issues"}


@pytest.fixture
def hotels(app, go_to):
    go_to(ISSUED)
    return two_hotels()


def choose(issues):
    set_billing(SYSTEM, replace(SENDER, issues=issues), from_day=today_here())


def ticked(page):
    return lxml.html.fromstring(page.text).xpath("//input[@name='issues'][@checked]/@value")


@pytest.mark.parametrize(
    ("language", "title", "disclaimer"),
    [
        ("en", "Payment notice", "not an invoice"),
        ("pt_PT", "Nota de cobrança", "não serve de fatura"),
        ("es", "Nota de cobro", "no es una factura"),
        ("tr", "Ödeme bildirimi", "fatura veya başka bir mali belge yerine geçmez"),
    ],
)
def test_papers_and_emails_say_invoice_only_to_deny_it(hotels, go_to, language, title, disclaimer):
    aurora, _borealis = hotels
    get_cluster().locale = language
    choose("notices")
    send_invoice(SYSTEM, bill()[0], on=ISSUED)
    mails = Mailbox().take()
    assert mails[0].subject.startswith(f"{title} 2026-0001")
    go_to(date(2026, 3, 20))
    payment_id = aurora.pays(100_00).id
    cancel_invoice(SYSTEM, get_invoice(1), reason="150", on=today_here(), amount_minor=50_00)
    set_terms(SYSTEM, Terms((Level(15),), bank_days=None))
    send_in_worker({"run": ask_sending(SYSTEM).id})
    mails += Mailbox().take()

    files = {}
    for mail in mails:
        assert not TAX_WORDS.search(re.sub(r"http\S+", "", f"{mail.subject} {mail.text} {mail.shown}"))
        files |= mail.files
    staff = secretariat()
    receipt = staff.get(f"/dues/payments/{payment_id}/receipt").data
    [correction] = [content for name, content in files.items() if name.endswith("-2026-0003.pdf")]
    denying = [files[f"{as_file_name(title)}-2026-0001.pdf"], correction, receipt]
    others = [staff.get("/reminders/notices/1/letter").data, staff.get(f"/dues/statements/{aurora.id}/pdf").data]
    for content in denying + others:
        text = pdf_text(content)
        assert (disclaimer in text) is (content in denying)
        assert not TAX_WORDS.search(text.replace(disclaimer, ""))
        assert pypdfium2.PdfDocument(content).count_attachments() == 0
    assert not leads_to(staff.get("/dues/invoices/1"), "/dues/invoices/1/e-invoice")
    assert staff.get("/dues/invoices/1/e-invoice").mimetype == "text/html"


@pytest.mark.parametrize(
    ("first", "then", "names"),
    [
        ("invoices", "notices", ["Invoice", "Credit note", "Payment notice"]),
        ("notices", "invoices", ["Payment notice", "Correction", "Invoice"]),
    ],
)
def test_a_bill_stays_what_it_was_and_its_note_follows_it(hotels, go_to, first, then, names):
    choose(first)
    bill()
    go_to(date(2026, 1, 20))
    choose(then)
    note = cancel_invoice(SYSTEM, get_invoice(1), reason="Wrong", on=today_here())
    dated_back = charge_costs(SYSTEM, hotels[1].member, amount_minor=5_00, text="Fee", issued_on=ISSUED)
    assert [one.document_name.rpartition(" ")[0] for one in (get_invoice(1), note, dated_back)] == names


def test_home_asks_a_cluster_that_bills_already_until_it_answers(hotels):
    db.session.execute(update(Billing).values(issues=""))
    staff = secretariat()
    assert ticked(staff.get("/dues/billing")) == []
    assert post_seen(staff, "/dues/billing", DETAILS).status_code == 303
    assert not issues_notices()
    assert "/dues/billing" in to_do(staff.get("/"))
    post_seen(staff, "/dues/billing", DETAILS | {"issues": "notices"})
    assert post_seen(staff, "/dues/billing", DETAILS).status_code == 303
    assert issues_notices(), "a form without the question keeps the answer"
    assert "/dues/billing" not in to_do(staff.get("/"))


def test_a_new_cluster_is_offered_notices_with_its_first_bills(hotels):
    db.session.execute(delete(Billing))
    staff = secretariat()
    assert ticked(staff.get("/dues/billing")) == ticked(staff.get("/dues/years/2026")) == ["notices"]
    typed = DETAILS | {"issues": "notices", "registration": "", "issued_on": ISSUED.isoformat()}
    assert staff.post("/dues/years/2026/bill", data=typed).status_code == 303
    assert issues_notices()


@pytest.mark.parametrize("is_replaced", [False, True])
def test_the_accountants_number_is_recognised_like_the_bills_own(hotels, is_replaced):
    aurora, _borealis = hotels
    choose("notices")
    bill()
    staff = secretariat()
    following = post_seen(staff, "/dues/invoices/1/tax-invoice", {"number": "FT 2026/15", "onward": "1"}).location
    assert "2026-0001" in refusal(post_seen(staff, following, {"number": "ft 2026-15"}))
    current = get_invoice(1)
    if is_replaced:
        cancel_invoice(SYSTEM, current, reason="Wrong", on=ISSUED)
        current = charge_costs(SYSTEM, aurora.member, amount_minor=1000_00, text="Dues", issued_on=ISSUED)
        db.session.add(Replacement(invoice_id=current.id, replaced_id=1))
    number = current.number
    address = f"/dues/invoices/{current.id}"

    add_account(SYSTEM, name="Main", number=IBAN, currency="EUR")
    bring_in(camt(transaction("1000.00", "TRF FT2026-15", name="Shared Services", day="2026-01-10")))
    [proposal] = propose_bookings(list_open()).values()
    assert (proposal.first_member_id, proposal.invoices) == (aurora.id, (number,))
    assert get_payer("ft 2026/15").id == aurora.id
    db.session.commit()
    assert leads_to(staff.get("/dues/?q=FT 2026/15"), address)
    assert number in staff.get("/search?q=FT 2026/15", follow_redirects=True).text
    assert ("FT 2026/15" in staff.get(address).text) is not is_replaced
    table = csv.DictReader(io.StringIO(staff.get("/dues/export.csv").data.decode("utf-8-sig")))
    row = next(row for row in table if row["invoice"] == number)
    assert (row["accountant's invoice"], row["address"]) == (
        "" if is_replaced else "FT 2026/15",
        "Rua do Mar 7, 8000-001 Faro",
    )
    assert row["replaces"] == ("2026-0001" if is_replaced else "")


def test_a_number_that_two_members_can_mean_is_not_guessed(hotels):
    choose("notices")
    bill()
    post_seen(secretariat(), "/dues/invoices/1/tax-invoice", {"number": "2026/0002"})
    with pytest.raises(InputError, match="More than one member has a payment notice"):
        get_payer("2026-0002")


def test_a_payer_enters_the_purchase_order_of_its_own_bill_alone(hotels):
    bill()
    payer = hotels[0].browser()
    assert leads_to(payer.get("/dues/invoices/1"), "/dues/invoices/1/order")
    post_seen(payer, "/dues/invoices/1/order", {"purchase_order": "PO-771"})
    assert "PO-771" in payer.get("/dues/invoices/1/print").text
    assert payer.post("/dues/invoices/2/order", data={"purchase_order": "PO-771"}).status_code in {403, 404}


def test_a_corrected_account_is_checked_and_told_to_those_who_have_not_paid(hotels, go_to, monkeypatch):
    without_printing(monkeypatch)
    aurora, borealis = hotels
    send_invoice(SYSTEM, bill()[0], on=ISSUED)
    borealis.pays(1000_00)
    Mailbox().take()
    go_to(date(2026, 1, 11))
    staff = secretariat()
    mexican = DETAILS | {"country": "MX"}
    assert "digit" in refusal(post_seen(staff, "/dues/billing", mexican | {"iban": "CLABE 032180000118359718"}))
    assert sender_on(today_here()).iban
    offer = post_seen(staff, "/dues/billing", mexican | {"iban": "CLABE 032180000118359719"}).location
    assert "Hotel Aurora" in staff.get(offer).text
    staff.post(offer)
    staff.post(offer)
    mail = Mailbox().one("invoice-sending")
    assert (mail.to, mail.facts["Account"]) == (aurora.email, "CLABE 032180000118359719")
    mail.says("Our bank account has changed")
