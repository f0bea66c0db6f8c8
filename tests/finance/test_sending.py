"""Invoices reach those who pay them: by mail with the PDF, once; who has no address is named."""

from dataclasses import replace
from datetime import date
from email import message_from_bytes
from email.policy import default

import pytest
from sqlalchemy import select, update

from govern.extensions import Model, db
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.sending import send_invoice, send_invoices
from govern.finance.dues.queries.invoices import list_unsent
from govern.finance.dues.queries.unsent import list_unreached
from govern.finance.invoices.models import Invoice
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.people.accounts.actions.erasure import confirm_erasure, request_erasure
from govern.people.accounts.models import Appointment, User
from govern.people.accounts.queries.privacy import collect
from govern.people.members.models import Member
from govern.services.cluster.queries import today_here
from govern.services.jobs.actions.queue import run_chains
from govern.services.notifications.actions.sending import send_due
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.dues import billed, browse
from tests.support.pages import figures_in, has

TODAY = date(2026, 11, 20)


@pytest.fixture
def keys(app, at_d):
    """Four clinics; the last has a dues contact, the first and third have paid."""
    return billed(4)


def mails():
    return db.session.scalars(select(Mail).where(Mail.key.startswith("invoice-sending:")).order_by(Mail.id)).all()


def test_open_invoices_are_sent_once_to_whom_bills_go(keys):
    second = db.session.scalar(select(Member).where(Member.code == "M002"))
    assert [invoice.number for invoice in list_unsent(2026, TODAY)] == ["2026-0002", "2026-0004"]
    assert len(send_invoices(SYSTEM, list_unsent(2026, TODAY), on=TODAY)) == 2
    assert list_unsent(2026, TODAY) == []
    (mail,) = mails()
    assert (mail.user_id, mail.subject) == (keys["contact"], "Invoice 2026-0004: EUR 1,560.00")
    assert "/dues/invoices/4" in mail.text
    assert [(invoice.number, name) for invoice, name in list_unreached(2026, today_here())] == [
        ("2026-0002", second.name)
    ]
    invoice = db.session.scalar(select(Invoice).where(Invoice.number == "2026-0002"))
    with pytest.raises(RuleBrokenError, match="no email address"):
        send_invoice(SYSTEM, invoice, on=TODAY)


def test_the_address_of_the_organisation_serves_where_nobody_is_appointed(keys):
    db.session.execute(update(Member).where(Member.code == "M002").values(email="pay@spa.example; info@spa.example, -"))
    invoice = db.session.scalar(select(Invoice).where(Invoice.number == "2026-0002"))
    assert send_invoice(SYSTEM, invoice, on=TODAY).sent_to == "pay@spa.example, info@spa.example"
    assert [mail.to for mail in mails()] == ["pay@spa.example", "info@spa.example"]
    assert list_unreached(2026, today_here()) == []


def test_the_bill_names_an_address_that_refused_it_until_it_is_sent_again(app, keys, at_d):
    def send():
        send_invoice(SYSTEM, db.session.get(Invoice, keys["invoice"]), on=TODAY)

    def count_address():
        page = browse(app, keys["staff"]).get(f"/dues/invoices/{keys['invoice']}")
        return page.text.count("refused@spa.example")

    send()
    db.session.execute(update(Mail).values(to="refused@spa.example"))
    assert count_address() == 0
    db.session.execute(update(Mail).values(given_up_at=at_d, last_error="550 No such user"))
    assert count_address() == 1
    send()
    assert count_address() == 0


def test_what_is_paid_is_not_sent(keys):
    late = db.session.get(Member, keys["late"])
    record_payment(SYSTEM, late, received_on=date(2026, 11, 2), amount_minor=1560_00, reference="x")
    assert [invoice.number for invoice in list_unsent(2026, TODAY)] == ["2026-0002"]


def test_the_mail_carries_the_pdf(app, keys, tmp_path):
    invoice = db.session.get(Invoice, keys["invoice"])
    send_invoice(SYSTEM, invoice, on=TODAY)
    db.session.commit()
    assert send_due(replace(app.config["GOVERN"], mode="demo", instance=tmp_path)) == 1
    (file,) = (tmp_path / "mail").iterdir()
    (paper,) = message_from_bytes(file.read_bytes(), policy=default).iter_attachments()
    assert (paper.get_filename(), paper.get_content_type()) == ("invoice-2026-0004.pdf", "application/pdf")
    assert paper.get_content().startswith(b"%PDF")


def test_the_secretariat_sends_a_year_and_one_invoice(app, keys):
    staff = app.test_client().as_user(keys["staff"], "staff")
    assert figures_in(staff.get("/dues/years/2026"), "unsent") == ["2"]
    assert staff.post("/dues/years/2026/bill", data={"issued_on": "2026-11-20"}).status_code == 303
    run_chains()
    text = staff.get("/dues/years/2026").text
    assert "Send the invoices" not in text
    assert has(text, "post")
    url = f"/dues/invoices/{keys['invoice']}"
    assert staff.post(f"{url}/send").status_code == 303
    assert "Send again" in staff.get(url).text
    assert len(mails()) == 2
    assert staff.post("/dues/invoices/2/send").status_code == 422


def erase(person):
    post = db.session.scalar(select(Appointment).where(Appointment.user_id == person.id))
    post.valid_to = date(2026, 11, 1)
    request = request_erasure(factories.actor_of(factories.staff("Petra")), person, reason="Letter")
    confirm_erasure(factories.actor_of(factories.staff("Samir")), request)
    db.session.flush()


def test_the_address_of_an_erased_person_stands_nowhere_any_more(keys):
    person = db.session.get(User, keys["contact"])
    address = person.email
    send_invoice(SYSTEM, db.session.get(Invoice, keys["invoice"]), on=TODAY)
    assert "invoice_sending" in collect(person.id)
    erase(person)
    for table in Model.metadata.sorted_tables:
        for row in db.session.execute(select(table)):
            assert address not in str(tuple(row)), table.name


def test_an_address_that_only_ends_like_the_erased_one_stays(keys):
    person = db.session.get(User, keys["contact"])
    sent = send_invoice(SYSTEM, db.session.get(Invoice, keys["invoice"]), on=TODAY)
    alike = f"jo{person.email}"
    sent.sent_to = alike
    db.session.flush()
    assert "invoice_sending" not in collect(person.id)
    sent.sent_to = f"{alike}, {person.email}, info@spa.example"
    erase(person)
    db.session.refresh(sent)
    assert sent.sent_to == f"{alike}, {person.email}, info@spa.example"
    assert person.email.startswith("erased-")
