"""A member hears once that time or a payment has changed its vote, and knows beforehand what a deferral leads to."""

from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.corrections import record_return
from govern.finance.dues.actions.opening import book_open_items
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.votes import tell_changed_votes
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dues.rules.opening import OpenItem
from govern.finance.dunning.actions.exclusions import propose_exclusions
from govern.finance.dunning.actions.sending import ask_sending, send_in_worker
from govern.finance.dunning.actions.terms import set_terms
from govern.finance.dunning.models import ExclusionProposal
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.kernel.actor import SYSTEM
from govern.people.accounts.models import Awaits
from govern.people.members.actions.mergers import merge_member
from govern.people.members.actions.status import move_member
from govern.people.members.rules.status import MemberStatus
from tests.support import factories
from tests.support.bookings import save
from tests.support.mailbox import Mailbox
from tests.support.pages import leads_to, text_in
from tests.support.payers import ISSUED, bill, secretariat, two_hotels, without_printing
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci

LAST_DAY = date(2026, 5, 29)
"""90 days after the due date."""
TOO_LATE = date(2026, 5, 30)
SUSPENDED = "Voting rights suspended for Hotel Aurora"
BACK = "Hotel Aurora can vote again"


@pytest.fixture(autouse=True)
def _january(lite_app, go_to, monkeypatch):
    without_printing(monkeypatch)
    go_to(ISSUED)


def daily():
    tell_changed_votes()
    return Mailbox().take()


@pytest.mark.reads_back("mail:account-notice", "mail:vote-notice")
def test_time_suspends_the_vote_and_a_payment_gives_it_back(go_to):
    aurora, borealis = two_hotels()
    invited = factories.delegate(aurora.member, awaits=Awaits.PERSON).email
    bill()
    remind_debtors(date(2026, 3, 1))
    go_to(LAST_DAY)
    move_member(SYSTEM, borealis.member, MemberStatus.RESIGNED, on=LAST_DAY, reason="Letter")
    Mailbox().take()
    assert daily() == []

    go_to(TOO_LATE)
    mail, short = daily()
    assert (mail.to, mail.subject, mail.facts["Amount"]) == (aurora.email, SUSPENDED, "EUR 1,000.00")
    mail.says("91 days overdue")
    assert (short.to, short.subject, short.outcomes) == (invited, SUSPENDED, [SUSPENDED])
    short.never_says("EUR")
    assert daily() == []

    go_to(date(2026, 6, 1))
    payment = aurora.pays(1000_00)
    assert [mail.subject for mail in daily()] == [BACK, BACK]
    record_return(SYSTEM, payment, on=date(2026, 6, 1), reason="No funds")
    assert [mail.outcomes for mail in Mailbox().take()] == [[SUSPENDED], [SUSPENDED]]
    go_to(date(2026, 6, 2))
    assert daily() == []


def test_a_payment_that_is_recorded_late_is_not_called_late(go_to):
    aurora, borealis = two_hotels()
    bill()
    borealis.pays(1000_00)
    remind_debtors(date(2026, 3, 1))
    assert daily() == []
    go_to(TOO_LATE)
    (suspended,) = daily()
    suspended.says("If you have already paid, your voting rights will be restored when we record the payment.")
    go_to(date(2026, 6, 1))
    record_payment(SYSTEM, aurora.member, received_on=ISSUED, amount_minor=1000_00, reference="")
    (back,) = daily()
    back.says("If you paid on time, they were suspended only because we had not yet recorded your payment.")


def test_old_suspensions_are_no_news(go_to):
    aurora, borealis = two_hotels()
    bill()
    aurora.pays(1000_00)
    remind_debtors(date(2026, 3, 1))
    go_to(TOO_LATE)
    assert daily() == []
    item = OpenItem(row=2, member_id=aurora.id, due_on=date(2025, 2, 28), amount_minor=1500_00, reference="")
    book_open_items(SYSTEM, (item,), on=TOO_LATE)
    assert daily() == []
    borealis.pays(1000_00)
    assert [mail.to for mail in daily()] == [borealis.email]


def test_a_successor_loses_its_vote_only_after_a_reminder_of_its_own(go_to):
    aurora, borealis = two_hotels()
    bill()
    remind_debtors(date(2026, 3, 1))
    go_to(TOO_LATE)
    aurora.pays(1000_00)
    merge_member(SYSTEM, borealis.member, aurora.member, on=date(2026, 7, 1), reason="One owner", document="Deed")
    Mailbox().take()
    assert daily() == []
    go_to(date(2026, 7, 1))
    assert daily() == []
    remind_debtors(date(2026, 7, 1))
    go_to(date(2026, 7, 15))
    assert [mail.subject for mail in daily()] == [SUSPENDED]
    go_to(date(2026, 7, 16))
    aurora.pays(1000_00)
    [mail] = daily()
    assert mail.subject == BACK
    mail.says("from the next vote that opens")


def test_reminders_after_the_day_say_that_the_vote_is_suspended(go_to):
    aurora, _borealis = two_hotels()
    bill()
    set_terms(SYSTEM, Terms((Level(15), Level(45), Level(75)), bank_days=None))
    remind_debtors(date(2026, 3, 1))
    for day in (TOO_LATE, date(2026, 6, 15), date(2026, 6, 30)):
        go_to(day)
        send_in_worker({"run": ask_sending(SYSTEM).id})
        mail = Mailbox().one("dunning", to=aurora.email)
        mail.says("Your voting rights are suspended until you pay")
        mail.never_says("29 May")
    assert mail.subject == "Final reminder: your voting rights are suspended until you pay"


def test_the_end_of_a_deferral_is_no_surprise(go_to):
    aurora, borealis = two_hotels()
    bill()
    borealis.pays(1000_00)
    remind_debtors(date(2026, 3, 1))
    set_terms(SYSTEM, Terms((Level(15),), bank_days=None))
    go_to(TOO_LATE)
    warning = (
        "If the deferred amount is not paid by Wed 30 Sep 2026, it will count as overdue from its due date, Sat 28 "
        "Feb 2026. Voting rights can then be suspended after Wed 30 Sep 2026, but only 14 days or more after a "
        "reminder."
    )
    factories.staff()  # who proposes
    staff = secretariat()
    relief = aurora.is_proposed(ReliefKind.WAIVER, date(2026, 9, 30), percent=100).id
    db.session.commit()
    assert warning in text_in(staff.get("/dues/reliefs"), f"effect-{relief}")
    staff.post(f"/dues/reliefs/{relief}/approve")
    Mailbox().one("account-notice").says(warning)
    assert warning in text_in(aurora.browser().get("/dues/mine"), "not-asked")
    Mailbox().take()

    go_to(date(2026, 10, 1))
    assert [mail.subject for mail in daily()] == [SUSPENDED]
    for day, proposed in ((date(2026, 10, 30), []), (date(2026, 10, 31), [aurora.id])):
        go_to(day)
        propose_exclusions()
        assert db.session.scalars(select(ExclusionProposal.member_id)).all() == proposed


@pytest.mark.slow
def test_an_invoice_that_is_issued_again_is_sent_and_the_forms_name_the_lost_discount(go_to):
    aurora, borealis = two_hotels(early_payment={"until": "01-31", "percent": 2})
    bill()
    aurora.pays(980_00)
    go_to(date(2026, 3, 2))
    staff = secretariat()
    reduce = staff.get(f"/dues/statements/{aurora.id}/reduce?invoice=1")
    assert "a discount of EUR 20.00" in text_in(reduce, "discount")
    assert 'id="discount"' not in staff.get(f"/dues/statements/{borealis.id}/reduce?invoice=2").text
    save(staff, reduce, cause="credit", amount="1000", reason="Wrong address")
    Mailbox().one("account-notice")
    form = staff.get("/dues/invoices/1/correct")
    assert "its discount of EUR 20.00" in text_in(form, "discount")
    assert "will be sent" in text_in(form, "effect")
    save(staff, form)
    assert Mailbox().one("invoice-sending", to=aurora.email).facts["Amount"] == "EUR 20.00"


def test_a_refund_is_told():
    aurora, _borealis = two_hotels()
    bill()
    aurora.pays(1300_00)
    staff = secretariat()
    address = f"/dues/statements/{aurora.id}/refund"
    assert "notified by email" in text_in(staff.get(address), "effect")
    staff.post(address, data={"on": ISSUED.isoformat(), "amount": "200", "reason": "Paid twice"})
    mail = Mailbox().one("account-notice", to=aurora.email)
    assert mail.subject == "We have refunded EUR 200.00 to you"
    mail.says("Sat 10 Jan 2026", "Paid twice", "EUR 100.00 has been paid in advance")


def test_months_later_a_merger_is_taken_back_from_its_own_day_only(go_to):
    aurora, borealis = two_hotels()
    bill()
    merge_member(SYSTEM, borealis.member, aurora.member, on=ISSUED, reason="One owner", document="Deed")
    Mailbox().take()
    go_to(date(2026, 5, 10))
    staff = secretariat()
    address = f"/members/{borealis.id}/status"
    assert leads_to(staff.get(f"/members/{borealis.id}"), address)
    form = {"status": "active", "reason": "Recorded by mistake"}
    assert "Add it as a new member" in staff.post(address, data=form | {"on": "2026-05-10"}).text
    assert staff.post(address, data=form | {"on": ISSUED.isoformat()}).status_code == 303
    Mailbox().one("account-notice", to=borealis.email).says("You owe EUR 1,000.00 in total.")
