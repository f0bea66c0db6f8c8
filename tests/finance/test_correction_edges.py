"""What a booking and its correction store and log besides the amounts, and what they refuse."""

import re
from collections import Counter
from datetime import date

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.models import AccountMemory
from govern.finance.banking.queries.lines import count_open
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.models import AccountMovement
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dunning.actions.sending import ask_sending, send_in_worker
from govern.finance.dunning.actions.terms import set_terms
from govern.finance.dunning.queries import list_needless_fees
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.finance.ledger.models import EntryCorrection
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.corrections import last_entry_id
from govern.finance.ledger.queries.entries import find_voucher, get_entry, legs_of
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES
from govern.kernel.actor import SYSTEM
from govern.people.members.queries.register import get_member
from govern.services.audit.models import AuditEntry
from govern.services.notifications.models import Mail
from tests.support.bookings import save, shown_values
from tests.support.dues import on_day
from tests.support.office import correction_of
from tests.support.pages import refusal, text_in

pytestmark = pytest.mark.ci

AURORA = {"member": "M001"}
BOREALIS = {"member": "M002"}
OTHER_IBAN = "NL91ABNA0417164300"


def logged():
    db.session.commit()
    return Counter(db.session.scalars(select(AuditEntry.action)))


def remind(*levels, **terms):
    set_terms(SYSTEM, Terms(levels, bank_days=None, **terms))
    send_in_worker({"run": ask_sending(SYSTEM).id})


def test_every_step_is_in_the_log(office):
    before = logged()
    office.save(office.booked("100.00", BOREALIS), AURORA)
    office.save("/dues/payments/2/return", reason="No cover")
    office.save("/dues/payments/2/reverse", reverse="1")
    office.save(correction_of(office.spend(5_00)), text="Room")
    expected = {
        "bank_line.booked": 2,
        "bank_line.reopened": 1,
        "payment.recorded": 2,
        "payment.reversed": 2,
        "payment.restored": 1,
        "entry.corrected": 2,
        "voucher.written": 3,
    }
    added = logged() - before
    assert {action: added[action] for action in expected} == expected


def test_each_wrong_cost_names_its_own_replacement_or_else_the_last(office):
    rows = [{"account": code, "amount": "10"} for code in ("6000", "6100", "6200")]
    correction = office.booked("-30.00", *rows)
    office.save(correction, {"account": "6300"}, {"account": "6900", "amount": "20"}, {"account": "", "amount": ""})
    stored = db.session.scalars(select(EntryCorrection).order_by(EntryCorrection.entry_id)).all()
    assert [legs_of(get_entry(one.replacement_id))[0].account for one in stored] == ["6300", "6900", "6900"]
    assert [get_entry(one.reversal_id).reverses_id for one in stored] == [one.entry_id for one in stored]


def test_only_the_mistaken_payer_of_that_account_is_forgotten(office):
    office.booked("10.00", BOREALIS, account=OTHER_IBAN)
    office.booked("11.00", {"member": "M003"}, account="")
    office.booked("0.01", AURORA)
    office.booked("12.00", AURORA)
    office.save(office.booked("13.00", BOREALIS), {"member": "M004"})
    remembered = db.session.scalars(select(AccountMemory).order_by(AccountMemory.member_id))
    assert [(one.member_id, one.account == OTHER_IBAN) for one in remembered] == [(1, False), (2, True), (4, False)]


@pytest.mark.parametrize(
    ("text", "reference", "name", "shown"),
    [
        ("Paper", "Bill 4", "Shop", "Paper"),
        ("", "Bill 4", "Shop", "Bill 4"),
        ("", "", "Shop", "Shop"),
        ("", "", "", "Bank transaction 2 (Main account)"),
    ],
)
def test_a_cost_gets_the_best_words_that_there_are(office, text, reference, name, shown):
    office.booked("-5.00", {"account": "6900", "text": text}, reference=reference, name=name)
    assert get_entry(last_entry_id()).text == shown


def test_the_words_of_the_bank_stay_with_payments_refunds_returns_and_charges(office):
    office.booked("2000.00", AURORA, reference="Dues")
    assert get_payment(1).reference == "Dues"
    office.booked("-10.00", AURORA, reference="Too much")
    office.booked("-11.00", AURORA)
    assert db.session.scalars(select(AccountMovement.text).order_by(AccountMovement.id)).all() == [
        "Too much",
        "Clinic Aurora",
    ]
    office.save(office.line("-2000.00", "AM04"), known="return-1")
    assert get_entry(get_payment(1).reversal_entry_id).text.endswith("AM04")
    office.booked("-1.00", {"account": BANK_CHARGES}, reference="x" * 81)
    assert get_entry(last_entry_id()).text == "Bank charges: " + "x" * 80


def test_a_correction_is_checked_like_a_booking(office):
    assert office.send(office.booked("20.00", AURORA), {"amount": "19"}).status_code == 422
    assert office.send(correction_of(office.pay("M002")), {}, BOREALIS | {"amount": "5"}).status_code == 422
    assert balance_of(BANK) == 1580_00


def test_a_part_that_is_added_to_typed_money_leaves_the_payment_alone(office):
    office.save(correction_of(office.pay("M001", reference="Cheque 7")), {}, {"account": "4900", "amount": "30"})
    assert office.unconfirmed() == [1560, 30]
    assert get_payment(1).reversed_on is None
    assert find_voucher(get_entry(last_entry_id())).document == "Cheque 7"


def test_tax_that_is_reversed_alone_leaves_its_line_booked(office):
    line = office.line("1500.00")
    office.save(line, AURORA, withheld="60")
    assert office.faults() == []
    office.save("/dues/movements/1/reverse", reason="No certificate")
    assert shown_values(office.get(f"{line}/correct"))["withheld"] == ""
    assert office.owed()[0] == 60


def test_a_refund_that_is_reversed_on_the_statement_reopens_its_line(office):
    office.pay("M001", "2000")
    office.booked("-440.00", AURORA)
    office.save("/dues/movements/1/reverse", reason="It was the rent")
    assert count_open() == 1
    assert office.unconfirmed() == [2000]


def test_the_statement_offers_to_correct_only_what_still_counts(office):
    wrong = office.pay("M001", "10")
    office.save(correction_of(wrong), {"amount": "20"})
    office.pay("M001", "30")
    office.save("/dues/payments/3/return", reason="No cover")
    offered = re.findall(r"/bank/entries/(\d+)/correct", office.get("/dues/statements/1").text)
    assert list(map(int, offered)) == [get_payment(2).entry_id, get_payment(3).reversal_entry_id]


def test_a_cost_of_a_line_is_corrected_on_that_line_and_a_typed_one_as_an_entry(office):
    typed = office.spend(7_00)
    office.booked("-7.00")
    correction = office.booked("-8.00", {"account": "6100"})
    assert office.client.get(correction_of(last_entry_id())).location == correction
    assert office.client.get(correction_of(typed)).location == f"/ledger/entries/{typed}/correct"


@pytest.mark.parametrize(("paid_minor", "day", "needless"), [(1555_00, 1, 2), (1554_99, 1, 0), (1560_00, 2, 0)])
def test_a_fee_is_needless_if_no_more_than_the_tolerance_was_late_on_its_day(office, paid_minor, day, needless):
    for month in (4, 6):
        with on_day(date(2026, month, 1)):
            remind(Level(15, 10_00), Level(45, 20_00), tolerance_minor=5_00)
    record_payment(SYSTEM, get_member(1), received_on=date(2026, 4, day), amount_minor=paid_minor)
    assert len(list_needless_fees([1])) == needless
    assert list_needless_fees([2]) == []


def test_a_corrected_date_cancels_a_fee_once_and_its_email_has_the_credit_note(office):
    with on_day(date(2026, 4, 1)):
        remind(Level(15, 10_00))
    asked = office.send(correction_of(office.pay("M001", day="2026-10-02")), on="2026-02-10")
    assert refusal(asked).startswith("Nothing has been saved yet.")
    assert "Clinic Aurora" in text_in(asked, "fees")
    save(office.client, asked)
    mail = db.session.scalars(select(Mail).where(Mail.key.startswith("account-notice"))).one()
    assert mail.enclosure
    assert mail.subject == "We have corrected your account"
    assert list_needless_fees([1]) == []
