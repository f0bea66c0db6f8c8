"""Reminders: who, when, why not, and never while the bank is not known."""

from datetime import date, timedelta

import pytest
from sqlalchemy import func, select
from sqlalchemy.exc import IntegrityError

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.models import BankImport, BankStatement
from govern.finance.direct_debits.actions.batches import prepare_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.invoicing import charge_costs, issue_invoices
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.tariffs import adopt_tariff
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dunning.actions.exclusions import propose_exclusions
from govern.finance.dunning.actions.sending import ask_sending, note_posted, send_in_worker
from govern.finance.dunning.actions.terms import end_pause, pause_reminders, set_override, set_terms, set_text
from govern.finance.dunning.models import (
    DunningHold,
    DunningItem,
    DunningNotice,
    DunningOverride,
    DunningRun,
    ExclusionProposal,
)
from govern.finance.dunning.queries import check_reminders, find_text, list_letters, preview
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.finance.dunning.signals import exclusions_proposed
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.payers import contacts_of
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.errors import InputError, RuleBrokenError
from govern.kernel.messages import Message
from govern.people.accounts.models import Appointment
from govern.people.members.actions.register import report_units
from govern.people.members.models import Category, Member
from govern.services.cluster.queries import today_here
from govern.services.notifications.models import Mail
from tests.support import factories
from tests.support.dues import SENDER
from tests.support.edits import post_seen, seen
from tests.support.pages import flashed, is_empty, leads_to, refusal, text_in
from tests.support.reminders import remind_debtors

TODAY = date(2026, 11, 20)
BEFORE = date(2026, 3, 25)
"""25 days after the due date of the tariff."""


@pytest.fixture
def late(app, at_d):
    """A clinic that owes 2026, due on 28 February; the bank is known up to yesterday of D."""
    factories.cluster()
    clinics = factories.category("CLI", "Clinics", factories.college(), unit="licensed room or chair")
    rules = [(clinics, clinics.unit, 1200_00, 60_00, 3000_00)]
    adopt_tariff(
        SYSTEM, name="T", from_year=2026, currency="EUR", rules=rules, bands=[(None, 3)], adopted_by="2025-007"
    )
    member = factories.member(clinics, "M001", "Clinic 001")
    report_units(SYSTEM, member, year=2026, units=6, reported_on=date(2025, 12, 1))
    open_year(SYSTEM, 2026)
    issue_invoices(SYSTEM, 2026, issued_on=date(2026, 1, 10))
    factories.delegate(member, "Ana Reis", role=Role.DUES_CONTACT)
    bank_until(TODAY - timedelta(days=1))
    db.session.commit()
    return member


def bank_until(day):
    account = add_account(SYSTEM, name="Main", number="DE89370400440532013000", currency="EUR")
    run = BankImport(file_name="x", file_hash="x", at=clock.now(), user_id=1, imported_at=clock.now())
    db.session.add(run)
    db.session.flush()
    db.session.add(BankStatement(import_id=run.id, account_id=account.id, last_day=day))
    db.session.flush()


def due(on=BEFORE):
    return [(one.case.code, one.level) for one in preview(on, "EUR").due]


def why(on):
    return preview(on, "EUR").others[0].why_not


def send():
    run = ask_sending(SYSTEM)
    send_in_worker({"run": run.id})
    db.session.commit()
    return run


def test_levels_follow_each_other_and_none_is_sent_twice(late):
    assert due(date(2026, 3, 10)) == []
    assert "15 Mar 2026" in why(date(2026, 3, 10))
    assert due() == due(TODAY) == [("M001", 1)]
    run = send()
    assert (run.notices, run.outcome) == (1, "")
    assert (check_reminders().count, check_reminders().faults) == (1, ())
    notice = db.session.scalars(select(DunningNotice)).one()
    assert (notice.level, notice.total_minor) == (1, 1560_00)
    assert "EUR\N{NO-BREAK SPACE}1,560.00" in notice.subject
    assert "2026-0001" in notice.body
    assert "Clinic 001" in notice.body
    mail = db.session.scalars(select(Mail)).one()
    assert mail.to == notice.sent_to
    assert mail.text.startswith(notice.body.partition("Account:")[0])
    assert mail.button.endswith(f"\nhttp://127.0.0.1:8000/dues/mine?as=member:{notice.member_id}")
    send_in_worker({"run": run.id})
    assert db.session.scalar(select(func.count()).select_from(DunningNotice)) == 1
    assert "The next can be sent from" in why(TODAY + timedelta(days=3))
    assert due(TODAY + timedelta(days=14)) == [("M001", 2)]
    with pytest.raises(RuleBrokenError, match="No reminders are due today"):
        ask_sending(SYSTEM)
    item = db.session.scalars(select(DunningItem)).one()
    with pytest.raises(IntegrityError):
        db.session.execute(
            db.insert(DunningItem).values(notice_id=notice.id, instalment_id=item.instalment_id, level=1, open_minor=1)
        )
    db.session.rollback()


def test_after_the_last_reminder_the_secretariat_reads_what_it_can_do(app, late):
    set_terms(SYSTEM, Terms((Level(15),)))
    staff = factories.staff().id
    key = late.id
    assert not leads_to(app.test_client().as_user(staff, "staff").get("/reminders/"), "/dues/reliefs", "main")
    send()
    shown = app.test_client().as_user(staff, "staff").get("/reminders/").text
    assert "Fri 20 Nov 2026" in text_in(shown, "others")
    assert leads_to(shown, "/dues/statements/1/reduce", "others")
    assert f'<a href="/members/{key}">agree a payment plan</a>' in shown


def test_no_reminder_while_the_bank_is_not_in(late):
    later = TODAY + timedelta(days=10)
    stopped = preview(later, "EUR").stopped
    assert "after Thu 19 Nov 2026" in stopped
    assert "Wed 25 Nov 2026" in stopped
    with (
        clock.frozen_at(clock.now() + timedelta(days=10)),
        pytest.raises(RuleBrokenError, match="Import the statements up to"),
    ):
        ask_sending(SYSTEM)
    run = ask_sending(SYSTEM)
    with clock.frozen_at(clock.now() + timedelta(days=10)):  # the worker was late: it asks again
        send_in_worker({"run": run.id})
    assert run.notices == 0
    assert "Import the statements up to" in run.outcome
    set_terms(SYSTEM, Terms((Level(15),), bank_days=None))
    assert preview(later, "EUR").stopped == ""


def test_what_is_paid_is_not_reminded_and_little_is_forgiven(late):
    record_payment(SYSTEM, late, received_on=BEFORE, amount_minor=1556_00)
    assert due(TODAY) == [("M001", 1)]
    set_terms(SYSTEM, Terms((Level(15),), tolerance_minor=5_00))
    assert "Reminders are not sent for" in why(TODAY)
    record_payment(SYSTEM, late, received_on=BEFORE, amount_minor=4_00)
    assert preview(TODAY, "EUR").others == ()


def test_a_hold_and_more_days_for_one_member(late):
    held = pause_reminders(SYSTEM, late, until_on=TODAY + timedelta(days=5), reason="Talks", today=TODAY)
    assert "Paused until Wed 25 Nov 2026" in why(TODAY)
    assert due(TODAY + timedelta(days=6)) == [("M001", 1)]
    end_pause(SYSTEM, held)
    assert due(TODAY) == [("M001", 1)]
    with pytest.raises(RuleBrokenError, match="This pause has already ended"):
        end_pause(SYSTEM, held)
    set_override(SYSTEM, late, extra_days=300, language="pt", no_fee=True)
    assert due(TODAY) == []
    remind_debtors()
    assert not standing_of(late.id, TODAY).good, "a hold of reminders is no hold of the vote"


def test_a_fee_is_invoiced_with_the_notice_or_not(late):
    set_terms(SYSTEM, Terms((Level(15, 10_00), Level(45, 20_00))))
    send()
    notice = db.session.scalars(select(DunningNotice)).one()
    fee = db.session.get(Invoice, notice.fee_invoice_id)
    assert (fee.amount_minor, fee.kind) == (10_00, "charge")
    assert isinstance(fee.title, Message), "everybody reads it in their own language"
    set_override(SYSTEM, late, extra_days=0, language="", no_fee=True)
    assert preview(TODAY + timedelta(days=14), "EUR").due[0].fee_minor == 0


def test_texts_per_language_with_known_placeholders_only(late):
    with pytest.raises(InputError, match="} is not a valid placeholder"):
        set_text(SYSTEM, level=1, language="pt", subject="x", body="{gold}")
    set_text(SYSTEM, level=1, language="en", subject="Late", body="Hello {member}")
    set_text(SYSTEM, level=1, language="pt", subject="Atraso", body="Ola {member}: {amount}")
    set_override(SYSTEM, late, extra_days=0, language="pt", no_fee=False)
    send()
    notice = db.session.scalars(select(DunningNotice)).one()
    own_words, deadline, *_rest = notice.body.split("\n\n")
    assert (notice.subject, own_words) == ("Atraso", "Ola Clinic 001: 1\xa0560,00\xa0€")
    assert deadline.startswith("Depois de 3 dez. 2026")


def test_a_language_is_known_by_any_way_to_write_it(late):
    """The page proposes to type "pt"; the texts of Govern are pt_PT."""
    set_override(SYSTEM, late, extra_days=0, language="PT", no_fee=False)
    send()
    notice = db.session.scalars(select(DunningNotice)).one()
    assert notice.subject.startswith("Aviso: ")
    set_text(SYSTEM, level=1, language="en", subject="Late", body="{member}")
    set_text(SYSTEM, level=1, language="pt-PT", subject="Atraso", body="{member}")
    set_text(SYSTEM, level=1, language="pt", subject="Em atraso", body="{member}")
    assert find_text(1, "pt_PT")[0] == "Em atraso"


def test_a_late_second_reminder_asks_for_nothing_before_a_day_that_has_passed(late):
    send()
    note_posted(SYSTEM, db.session.scalars(select(DunningNotice)).one(), on=TODAY)
    with clock.frozen_at(clock.now() + timedelta(days=14)):
        db.session.execute(db.update(BankStatement).values(last_day=TODAY + timedelta(days=13)))
        send()
    notice = db.session.scalars(select(DunningNotice).order_by(DunningNotice.id.desc())).first()
    assert (notice.level, "Your voting rights are suspended until you pay" in notice.body) == (2, True)
    assert "29 May" not in notice.body


def test_nobody_is_asked_to_pay_what_is_being_collected(late):
    """Its invoice and the notice of the debit say that it need not do anything."""
    set_billing(SYSTEM, SENDER, from_day=date(2026, 1, 1))
    add_mandate(SYSTEM, late, scheme=Scheme.CORE, iban=SENDER.iban, holder="", signed_on=date(2026, 5, 1))
    prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=TODAY + timedelta(days=14))
    assert (due(TODAY), why(TODAY)) == ([], "The amount is being collected by direct debit.")
    propose_exclusions()
    assert db.session.scalar(select(func.count()).select_from(ExclusionProposal)) == 0
    assert due(TODAY + timedelta(days=20)) == [("M001", 1)], "no money came"


def test_a_slip_in_the_language_of_one_member_stops_no_reminder(late):
    with pytest.raises(InputError, match="klingon is not a valid language"):
        set_override(SYSTEM, late, extra_days=0, language="klingon", no_fee=False)
    db.session.add(DunningOverride(member_id=late.id, extra_days=0, language="klingon"))  # of an earlier version
    assert send().notices == 1


def test_the_next_reminder_is_named_with_the_days_between_two(late):
    charge_costs(SYSTEM, late, amount_minor=20_00, text="Second copy", issued_on=TODAY - timedelta(days=40))
    set_terms(SYSTEM, Terms((Level(15),)))
    send()
    assert "Next reminder on Fri 4 Dec 2026" in why(TODAY + timedelta(days=1))


@pytest.mark.parametrize(
    "terms",
    [
        Terms(()),
        Terms((Level(45), Level(15))),
        Terms((Level(0),)),
        Terms((Level(15, -1),)),
        Terms((Level(15),), gap_days=-1),
    ],
)
def test_terms_nobody_can_set(late, terms):
    with pytest.raises(InputError):
        set_terms(SYSTEM, terms)


def test_a_delegate_is_written_to_where_there_is_no_contact(late):
    other = factories.member(db.session.get(Category, late.category_id), "M002", "Clinic 2")
    person = factories.delegate(other, "Rui Costa")
    assert [user.id for user in contacts_of([other.id], TODAY)[other.id]] == [person.id]


def test_exclusion_is_proposed_once_and_never_done(app, late):
    remind_debtors()
    told = []
    exclusions_proposed.connect(app, lambda _actor, exclusions: told.extend(exclusions))
    propose_exclusions()
    propose_exclusions()
    assert [(one.name, one.days_late) for one in told] == [("Clinic 001", 265)]
    assert db.session.scalar(select(func.count()).select_from(ExclusionProposal)) == 1
    assert db.session.get(Member, late.id).status == "active"


def test_the_pages(app, late):
    key = late.id
    staff = app.test_client().as_user(factories.staff(), "staff")
    text = staff.get("/reminders/").text
    assert "Clinic 001" in text
    assert "Ana Reis" in text
    assert "Send 1 reminder" in text
    assert "Reminder settings" in staff.get("/reminders/terms").text
    assert post_seen(staff, "/reminders/terms", {"levels": "x", "gap_days": "14"}).status_code == 422
    data = {"levels": "15\n45 5.00", "gap_days": "14", "bank_days": "5", "tolerance": "1"}
    assert post_seen(staff, "/reminders/terms", data).status_code == 303
    words = {"level": "1", "language": "en", "subject": "Late", "body": "{gold}"}
    assert "{gold}" in refusal(staff.post("/reminders/texts", data=words))
    assert staff.post("/reminders/texts", data=words | {"body": "{member}"}).status_code == 303
    where = f"/reminders/members/{key}"
    assert staff.post(f"{where}/hold", data={"until_on": "2026-11-01", "reason": "x"}).status_code == 422
    assert staff.post(f"{where}/hold", data={"until_on": "2026-12-01", "reason": "Talks"}).status_code == 303
    assert "Paused until" in staff.get("/reminders/").text
    held = db.session.scalar(select(DunningHold.id))
    assert "Talks" in staff.get(where).text
    assert staff.post(f"/reminders/holds/{held}/lift").status_code == 303
    assert staff.post(f"{where}/override", data={"extra_days": "2"} | seen(staff, where)).status_code == 303
    assert staff.post("/reminders/send").status_code == 303
    assert "being sent" in staff.get("/reminders/sent").text
    send_in_worker({"run": db.session.scalar(select(DunningRun.id))})
    db.session.commit()
    notice = db.session.scalar(select(DunningNotice.id))
    assert "Clinic 001" in staff.get(f"/reminders/notices/{notice}").text
    assert "Clinic 001" in staff.get("/reminders/sent").text
    answer = staff.post("/reminders/send", follow_redirects=True)
    assert is_empty(answer, "due")
    auditor = app.test_client().as_user(factories.officer(Role.AUDITOR), "office")
    assert auditor.get("/reminders/").status_code == 200
    assert auditor.post("/reminders/send").status_code == 403


def test_who_has_no_e_mail_address_is_written_a_letter_once(late, app):
    member, key = late, late.id
    member.address, member.country = "Quay 7\n4000 Aurel", "PT"
    db.session.execute(db.update(Appointment).values(valid_to=date(2026, 1, 1)))
    db.session.commit()
    send()
    (row,) = list_letters(today_here())
    notice = row.id
    assert row.address == "Clinic 001\nQuay 7\n4000 Aurel\nPortugal"
    db.session.get_one(Member, key).address = "Elsewhere"
    staff = app.test_client().as_user(factories.staff(), "staff")
    assert "Letters to post" in staff.get("/reminders/sent").text
    letter = staff.get(f"/reminders/notices/{notice}/print").text
    assert "4000 Aurel" in letter
    assert "Clinic 001" in letter
    assert "1,560.00" in letter
    assert staff.get(f"/reminders/notices/{notice}/letter").data.startswith(b"%PDF")
    assert staff.post(f"/reminders/notices/{notice}/posted").status_code == 303
    assert "Letters to post" not in staff.get("/reminders/sent").text
    assert "posted on" in staff.get(f"/reminders/notices/{notice}").text
    staff.post(f"/reminders/notices/{notice}/posted")
    assert flashed(staff.get("/reminders/sent"), "warn")
