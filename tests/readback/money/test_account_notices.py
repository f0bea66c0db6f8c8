"""A member whose debt or vote changes gets one email that says so, and the form said it before it was confirmed."""

from datetime import date

import pytest
from flask import current_app
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.corrections import record_return
from govern.finance.direct_debits.actions.batches import prepare_batch, send_batch
from govern.finance.direct_debits.actions.outcomes import book_batch
from govern.finance.direct_debits.queries.batches import list_debits
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions import requests
from govern.finance.dues.actions.declarations import approve_relief, take_up
from govern.finance.dues.models import AccountMovement
from govern.finance.dues.rules.declarations import ReliefKind
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.people.accounts.actions.inviting import renew_invitation
from govern.people.accounts.models import Appointment, Awaits, User
from govern.people.members.actions.mergers import merge_member
from govern.people.members.actions.status import move_member
from govern.people.members.rules.status import MemberStatus
from tests.support import factories
from tests.support.bookings import reverse_mistake
from tests.support.dues import OTHER, STAFF
from tests.support.mailbox import Mailbox
from tests.support.pages import has, leads_to, text_in
from tests.support.payers import ACCOUNT, ISSUED, bill, secretariat, two_hotels, without_printing
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci

TODAY = date(2026, 6, 10)
"""102 days after the due date."""
SUSPENDED = "Voting rights suspended for Hotel Aurora"
BACK = "Hotel Aurora can vote again"


@pytest.fixture
def hotels(lite_app, go_to, monkeypatch):
    """Both owe 1,000.00 and have lost their vote."""
    without_printing(monkeypatch)
    go_to(ISSUED)
    found = two_hotels()
    bill()
    go_to(TODAY)
    remind_debtors()
    return found


def the_notice(payer):
    """The only mail that anybody got, apart from the answer to whoever asked a second person."""
    (mail,) = [mail for mail in Mailbox().take() if mail.kind != "second-person-agreed"]
    assert (mail.kind, mail.to) == ("account-notice", payer.email)
    return mail


def confirm(client, address, **fields):
    assert client.post(address, data={"on": TODAY.isoformat(), "reason": "As agreed"} | fields).status_code == 303


def last_movement():
    return db.session.scalar(select(AccountMovement.id).order_by(AccountMovement.id.desc()))


@pytest.mark.reads_back("mail:account-notice")
def test_a_write_off_and_a_deferral_and_taking_each_back(hotels):
    aurora, _borealis = hotels
    factories.staff()  # who proposes
    staff = secretariat()
    form = staff.get(f"/dues/statements/{aurora.id}/reduce")
    assert (
        "notified by email. The member's voting rights are suspended. A payment of EUR 1,000.00 or more will restore"
        in text_in(form, "effect")
    )
    part = aurora.is_proposed(ReliefKind.WRITE_OFF, amount_minor=400_00).id
    whole = aurora.is_proposed(ReliefKind.WRITE_OFF, amount_minor=1000_00).id
    deferral = aurora.is_proposed(ReliefKind.WAIVER, date(2026, 9, 30), percent=100).id
    assert {mail.kind for mail in Mailbox().take()} == {"second-person-asked"}
    page = staff.get("/dues/reliefs")
    assert "The member's voting rights will remain suspended." in text_in(page, f"effect-{part}")
    assert "The member's voting rights will be restored." in text_in(page, f"effect-{whole}")
    assert "The member's voting rights will be restored." in text_in(page, f"effect-{deferral}")

    confirm(staff, f"/dues/reliefs/{part}/approve")
    mail = the_notice(aurora)
    write_off = last_movement()
    assert mail.subject == "EUR 400.00 of your debt has been written off"
    assert mail.outcomes == ["Voting rights for Hotel Aurora remain suspended"]
    assert (mail.facts["Amount"], mail.facts["Account"]) == ("EUR 600.00", ACCOUNT)

    confirm(staff, f"/dues/reliefs/{deferral}/approve")
    mail = the_notice(aurora)
    assert (mail.subject, mail.outcomes, mail.facts) == (
        "EUR 600.00 has been deferred until Wed 30 Sep 2026",
        [BACK],
        {},
    )
    mail.says("You owe EUR 600.00 in total.")

    address = f"/dues/movements/{last_movement()}/reverse"
    assert "The member will then have been in arrears for too long" in text_in(staff.get(address), "effect")
    confirm(staff, address)
    mail = the_notice(aurora)
    assert (mail.subject, mail.outcomes) == ("The deferral of EUR 600.00 has been withdrawn", [SUSPENDED])

    confirm(staff, f"/dues/movements/{write_off}/reverse")
    mail = the_notice(aurora)
    assert (mail.subject, mail.facts["Amount"]) == ("The write-off of EUR 400.00 has been reversed", "EUR 1,000.00")


@pytest.mark.slow
def test_a_credit_note_is_sent_at_once_and_is_the_notice(hotels):
    aurora, _borealis = hotels
    aurora.pays(700_00)
    staff = secretariat()
    reduce = f"/dues/statements/{aurora.id}/reduce?invoice=1"
    assert "A payment of EUR 300.00 or more will restore them" in text_in(staff.get(reduce), "effect")
    confirm(staff, reduce, cause="credit", amount="350")
    mail = the_notice(aurora)
    assert (mail.subject, mail.outcomes) == ("Credit note 2026-0003: EUR 350.00", [BACK])
    assert list(mail.files) == ["credit-note-2026-0003.pdf"]
    mail.says("reduces invoice 2026-0001 by EUR 350.00: As agreed", "EUR 50.00 has been paid in advance")
    assert aurora.email in text_in(staff.get("/dues/invoices/3"), "facts")
    confirm(staff, "/dues/invoices/3/send")
    assert the_notice(aurora).outcomes == []

    assert "The member will then have been in arrears for too long" in text_in(
        staff.get("/dues/invoices/3/cancel"), "effect"
    )
    confirm(staff, "/dues/invoices/3/cancel")
    mail = the_notice(aurora)
    assert (mail.subject, mail.outcomes) == ("Debit note 2026-0004: EUR 350.00", [SUSPENDED])
    assert mail.facts["Amount"] == "EUR 300.00"


@pytest.mark.parametrize("how", ["refused", "returned", "in the ledger"])
def test_a_failed_debit_is_told_once(hotels, go_to, how):
    aurora, _borealis = hotels
    aurora.signs_mandate()
    day = date(2026, 6, 25)
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=day)
    send_batch(SYSTEM, batch, on=TODAY)
    Mailbox().one("debit")
    go_to(day)
    if how != "refused":
        book_batch(SYSTEM, batch, on=day)
    (debit,) = list_debits(batch)
    address = f"/dues/debits/{how}/{debit.id}"
    if how == "in the ledger":
        address = f"/dues/payments/{debit.payment_id}/return"
    staff = secretariat()
    assert "notified by email. The member will then have been in arrears for too long" in text_in(
        staff.get(address), "effect"
    )
    confirm(staff, address, on=day.isoformat(), reason="AM04", returned="y", charges="3.50", pass_on="y")
    mail = the_notice(aurora)
    assert (mail.subject, mail.outcomes) == ("The direct debit of EUR 1,000.00 has failed", [SUSPENDED])
    assert (mail.facts["Amount"], mail.facts["Account"]) == ("EUR 1,000.00", ACCOUNT)
    mail.says("invoice 2026-0001", "AM04")
    if how == "returned":
        mail.says("We are passing on the bank's charges of EUR 3.50", "You owe EUR 1,003.50 in total.")


@pytest.mark.slow
def test_delegates_hear_of_the_vote_and_a_notice_that_waited_is_up_to_date(hotels):
    aurora, _borealis = hotels
    delegate = factories.delegate(aurora.member).email
    payment = aurora.pays(1000_00)
    record_return(SYSTEM, payment, on=TODAY, reason="No funds")
    payment = aurora.pays(400_00)
    mails = Mailbox().take()
    assert [mail.to for mail in mails] == [aurora.email, delegate]
    assert (mails[1].subject, mails[1].facts["Amount"]) == (
        "Your payment of EUR 1,000.00 has been returned",
        "EUR 600.00",
    )
    reverse_mistake(payment)
    the_notice(aurora).says("We incorrectly recorded a payment of EUR 400.00 dated Wed 10 Jun 2026")


@pytest.mark.reads_back("mail:dues-request-declined")
def test_the_answer_to_a_request_is_the_notice(hotels):
    aurora, _borealis = hotels
    asker = factories.actor_of(db.session.get(User, aurora.contact_id), Capacity.MEMBER, Role.DUES_CONTACT)
    plan = {"kind": ReliefKind.PLAN, "parts": 2, "valid_from": date(2026, 7, 1), "reason": "Flood", "today": TODAY}
    requests.decline_request(
        STAFF, requests.ask_relief(asker, aurora.member, **plan), remark="Send the accounts first."
    )
    mail = Mailbox().one("dues-request-declined", to=aurora.email)
    mail.says("Your request to pay in instalments has been declined", "Send the accounts first.")
    approve_relief(OTHER, take_up(STAFF, requests.ask_relief(asker, aurora.member, **plan), aurora.member))
    mail = the_notice(aurora)
    assert (mail.subject, mail.outcomes) == ("Your request to pay in instalments has been granted", [BACK])
    assert (mail.facts["Amount"], mail.facts["Pay by"]) == ("EUR 500.00", "Wed 1 Jul 2026")
    assert mail.items == ["- Pay online", "- EUR 500.00 by Sat 1 Aug 2026"]


@pytest.mark.slow
def test_a_successor_is_told_of_the_debt_and_keeps_its_vote_until_it_is_reminded(hotels):
    aurora, borealis = hotels
    aurora.pays(1000_00)
    staff = secretariat()
    said = text_in(staff.get(f"/members/{borealis.id}/leaving"), "effect")
    assert "takes over the debt of EUR 1,000.00 and is notified by email." in said
    assert "14 days or more after a reminder to the successor" in said
    confirm(staff, f"/members/{borealis.id}/leaving", how="merged", into=aurora.id, document="Deed")
    mailbox = Mailbox()
    (left,) = mailbox.take(to=borealis.email)
    left.says("The member is merging into Hotel Aurora, which will take over any debt or credit balance.")
    (mail,) = mailbox.take()
    assert (mail.to, mail.subject) == (aurora.email, "You are taking over a debt of EUR 1,000.00 from Hotel Borealis")
    assert mail.outcomes == []
    mail.says("but only 14 days or more after a reminder")
    assert (mail.facts["Amount"], mail.facts["Reference"]) == ("EUR 1,000.00", "RF04 2026 0002")

    move_member(SYSTEM, borealis.member, MemberStatus.ACTIVE, on=TODAY, reason="It stays")
    mailbox = Mailbox()
    assert mailbox.one("account-notice", to=aurora.email).outcomes == []
    assert mailbox.one("account-notice", to=borealis.email).facts["Amount"] == "EUR 1,000.00"


def test_a_merger_to_come_is_told_as_such(hotels):
    aurora, borealis = hotels
    aurora.pays(1000_00)
    merge_member(SYSTEM, borealis.member, aurora.member, on=date(2026, 7, 1), reason="One owner", document="Deed")
    mail = Mailbox().one("account-notice")
    mail.says("Unless you pay before Wed 1 Jul 2026, this will be the status of your account")


def test_a_member_that_has_merged_reads_nothing_of_its_successor(hotels):
    aurora, borealis = hotels
    invited = factories.delegate(borealis.member, awaits=Awaits.PERSON)
    post = db.session.scalars(select(Appointment.id).filter_by(user_id=invited.id)).one()
    _link, token = renew_invitation(invited, post)
    db.session.commit()
    assert current_app.test_client().get(f"/invitations/{token}").status_code == 200
    merge_member(SYSTEM, borealis.member, aurora.member, on=TODAY, reason="One owner", document="Deed")
    aurora.pays(1234_00)

    theirs = aurora.browser()
    assert "766.00" in text_in(theirs.get("/dues/invoices/2"), "facts")
    assert leads_to(theirs.get(f"/dues/statements/{aurora.id}"), f"/dues/statements/{borealis.id}")
    assert theirs.get(f"/dues/statements/{borealis.id}").status_code == 200

    own = borealis.browser()
    dues = own.get("/dues/mine")
    invoice = own.get("/dues/invoices/2")
    assert "Hotel Aurora has taken over the debts of Hotel Borealis." in text_in(dues, "merged")
    assert "Transferred to successor" in text_in(dues, "invoices")
    assert (has(invoice, "moved"), has(invoice, "pay")) == (True, False)
    for page in (dues, invoice, own.get(f"/dues/statements/{borealis.id}")):
        for theirs_alone in ("234.00", "766.00", "days late", "days overdue"):
            assert theirs_alone not in page.text
    assert own.get(f"/dues/statements/{aurora.id}").status_code == 403
    assert current_app.test_client().get(f"/invitations/{token}").status_code == 410
    assert current_app.test_client().post(f"/invitations/{token}", data={"name": "Rui"}).status_code == 410
