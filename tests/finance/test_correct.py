"""Correct opens a booking's form again, changes only what differs, and tells only those whom that concerns."""

from datetime import date
from io import BytesIO

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.models import AccountMemory
from govern.finance.banking.queries.lines import count_open
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.dues.actions.invoicing import charge_costs
from govern.finance.dues.actions.payments import reverse_payments
from govern.finance.dues.models import AccountMovement
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dunning.actions.sending import ask_sending, send_in_worker
from govern.finance.dunning.actions.terms import set_terms
from govern.finance.dunning.rules.schedule import Level, Terms
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.rules.claims import CHARGE
from govern.finance.ledger.actions.manual_entries import book_opening
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.models import EntryCorrection
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.corrections import last_entry_id
from govern.finance.ledger.queries.scans import find_scan_id
from govern.finance.ledger.rules.chart import BANK, RECEIVABLES
from govern.finance.ledger.rules.entries import LegDraft
from govern.full_export.queries.finances import list_vouchers
from govern.kernel.actor import SYSTEM, Role
from govern.people.members.queries.register import get_member, list_roll
from govern.people.members.rules.status import MemberStatus
from govern.services.cluster.queries import today_here
from tests.support import factories
from tests.support.bookings import save
from tests.support.office import correction_of
from tests.support.pages import figures, flashed, leads_to, refusal, text_in

pytestmark = pytest.mark.ci

AURORA = {"member": "M001"}
BOREALIS = {"member": "M002"}
MIDYEAR = date(2026, 6, 30)


def close_first_half():
    close_period(SYSTEM, name="First half", last_on=MIDYEAR, today=today_here())


@pytest.mark.parametrize("is_closed", [False, True])
def test_the_wrong_member_and_the_real_payer_get_one_email_each(office, is_closed):
    correction = office.booked("1560.00", BOREALIS)
    if is_closed:
        close_first_half()
    assert ("1 Jul" in text_in(office.get(correction), "book")) is is_closed
    office.save(correction, AURORA)
    assert office.owed()[:2] == [0, 1560]
    removed, added = office.mailbox.take("account-notice")
    removed.says("You owe EUR 1,560.00 in total.")
    added.says("Nothing is owed.")
    assert "removed" in removed.subject
    assert balance_of(RECEIVABLES, member_id=1, until=MIDYEAR) == (1560_00 if is_closed else 0)
    assert db.session.scalars(select(AccountMemory.member_id)).all() == [1]
    assert office.faults() == []


def test_one_wrong_member_of_three_leaves_the_others_alone(office):
    correction = office.booked("4680.00", *[{"member": f"M00{n}", "amount": "1560"} for n in (1, 2, 3)])
    office.save(correction, {}, {"member": "M004"})
    assert office.owed() == [0, 1560, 0, 0]
    assert office.told() == [2, 4]
    stored = db.session.scalars(select(EntryCorrection)).one()
    assert [stored.entry_id, stored.replacement_id] == [get_payment(2).entry_id, get_payment(4).entry_id]
    wrong, right = f"/ledger/entries/{stored.entry_id}", f"/ledger/entries/{stored.replacement_id}"
    assert leads_to(office.get(wrong), right)
    assert leads_to(office.get(right), wrong)


def test_saving_without_a_change_posts_nothing(office):
    typed = office.pay("M003", "100")
    line = office.line("1490.00")
    tickets = {"account": "4900", "amount": "300", "text": "Tickets"}
    office.save(line, AURORA, tickets, kept="10", withheld="60")
    partly = office.line("40.00", account="")
    save(office.client, office.send(partly, others=f"entry-{typed}"))
    assert leads_to(office.get(correction_of(typed)), f"{partly}/correct")
    last = last_entry_id()
    for address in (f"{line}/correct", f"{partly}/correct", correction_of(typed)):
        office.save(address)
    assert last_entry_id() == last
    assert office.owed()[0] == 300
    assert office.unconfirmed() == [60]
    assert office.told() == []


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_corrected_date_sends_no_email_and_keeps_its_line(office, is_closed):
    typed = office.pay("M001", day="2026-01-19")
    office.save(office.line("1560.00", "2026-0001"), known=f"entry-{typed}")
    if is_closed:
        close_first_half()
    office.save(correction_of(typed), on="2026-02-19")
    assert [standing_of(1, date(2026, 2, day)).owed_minor for day in (18, 19)] == [1560_00, 0]
    assert office.told() == []
    assert office.unconfirmed() == []
    assert count_open() == 0


def test_a_corrected_amount_is_told_once_and_the_form_sent_again_adds_nothing(office):
    page = office.get(correction_of(office.pay("M001", "156")))
    for _time in range(2):
        save(office.client, page, {"amount": "1560"})
    (mail,) = office.mailbox.take("account-notice")
    mail.says("EUR 156.00", "EUR 1,560.00", "Nothing is owed.")
    assert office.unconfirmed() == [1560]
    office.pay("M001", "5")
    assert office.told() == [1]


@pytest.mark.parametrize(
    ("rows", "fields", "left", "reopened"),
    [
        ([{"amount": "1600"}], {}, [40], 0),
        ([{"amount": "1500"}, {"account": "4900", "amount": "60"}], {}, [], 0),
        ([{"amount": "1500"}], {}, [1500], 1),
        ([], {"account": "1010"}, [], 1),
        ([], {"reverse": "1"}, [], 1),
    ],
)
def test_the_line_follows_typed_money_that_still_fits_and_is_otherwise_open_again(office, rows, fields, left, reopened):
    typed = office.pay("M001")
    office.save(office.line("1560.00", "2026-0001"), known=f"entry-{typed}")
    office.save(correction_of(typed), *rows, **fields)
    assert office.unconfirmed() == left
    assert count_open() == reopened


def test_a_payment_that_was_booked_again_is_matched_with_one_tick(office):
    typed = office.pay("M001")
    correction = office.booked("1560.00", AURORA)
    assert office.owed()[0] == -1560
    office.save(correction, known=f"entry-{typed}")
    assert office.owed()[0] == 0
    assert office.unconfirmed() == []
    assert office.told() == [1]


def test_a_cost_moves_to_the_right_account_with_its_scan(office):
    correction = office.booked("-80.00", {"account": "6900"})
    office.client.post(f"/ledger/entries/{last_entry_id()}/scan", data={"file": (BytesIO(b"Bill 4"), "bill.txt")})
    office.save(correction, {"account": "6100"})
    assert [balance_of("6900"), balance_of("6100")] == [0, 80_00]
    assert find_scan_id(last_entry_id())
    assert [len(list(list_vouchers(year))) for year in (2025, 2026)] == [0, 2]


@pytest.mark.parametrize("is_closed", [False, True])
def test_the_treasurer_corrects_a_cost_but_no_members_money(app, office, is_closed):
    office.booked("1860.00", AURORA, {"account": "4900", "amount": "300"})
    tickets = last_entry_id()
    if is_closed:
        close_first_half()
    office.client = app.test_client().as_user(factories.officer(Role.TREASURER), "office")
    assert office.get(correction_of(get_payment(1).entry_id)).status_code == 403
    assert office.send(f"/ledger/entries/{tickets}/reverse", reason="Wrong").status_code == 422
    office.save(correction_of(tickets), **{"lines-0-account": "4300"})
    assert [balance_of("4900"), balance_of("4300")] == [0, -300_00]
    assert office.unconfirmed() == []
    assert office.faults() == []


@pytest.mark.parametrize("is_closed", [False, True])
def test_a_return_moves_to_the_right_payment(office, is_closed):
    paid = office.booked("1560.00", AURORA)
    office.pay("M002")
    line = office.line("-1560.00", day="2026-03-09")
    office.save(line, known="return-1")
    assert office.send(paid, BOREALIS).status_code == 422
    assert office.told() == [1]
    if is_closed:
        close_first_half()
    office.save(f"{line}/correct", known="return-2")
    assert [standing_of(key, MIDYEAR).owed_minor for key in (1, 2)] == [0, 1560_00]
    assert office.owed()[:2] == [0, 1560]
    assert office.told() == [1, 2]
    assert office.faults() == []


def test_a_typed_return_is_new_money_even_on_the_day_of_its_payment_and_can_be_corrected(office):
    office.pay("M001")
    office.save("/dues/payments/1/return", on="2026-02-10", reason="No cover")
    assert office.unconfirmed() == [1560, -1560]
    office.save("/dues/payments/1/reverse", on="2026-02-12")
    assert get_payment(1).reversed_on == date(2026, 2, 12)
    assert office.told() == [1]
    office.save("/dues/payments/1/reverse", reverse="1")
    assert office.unconfirmed() == [1560]
    assert office.owed()[0] == 0


def test_a_refund_is_not_asked_back_half_way_through_a_correction(office):
    typed = office.pay("M001", "2000")
    office.save("/dues/statements/1/refund", amount="44", reason="Too much")
    office.save(correction_of(db.session.scalar(select(AccountMovement.entry_id))), {"amount": "440"})
    assert office.told() == [1, 1]
    office.save(correction_of(typed), on="2026-02-11")
    assert db.session.scalars(select(Invoice).filter_by(kind=CHARGE)).all() == []
    assert office.unconfirmed() == [2000, -440]
    assert office.told() == []


@pytest.mark.parametrize(("fields", "owed"), [({}, 0), ({"fees": []}, 25)])
def test_a_reminder_fee_that_the_slip_caused_is_offered_for_cancelling(office, fields, owed):
    correction = office.booked("1560.00", BOREALIS)
    other = office.booked("100.00", {"member": "M003"}, account="")
    set_terms(SYSTEM, Terms((Level(15, 25_00),), bank_days=None))
    send_in_worker({"run": ask_sending(SYSTEM).id})
    asked = office.send(correction, AURORA)
    assert office.owed()[:2] == [1585, 0]
    assert save(office.client, asked, **fields).status_code == 303
    assert office.owed()[:2] == [owed, 1560]
    assert office.told() == [1, 2]
    # This member was late anyway, so nothing is asked.
    office.save(other, {"member": "M004"})


def test_after_a_reversal_the_member_hears_of_its_next_payment_whatever_its_date(office):
    office.save(correction_of(office.pay("M001")), reverse="1")
    office.pay("M001", day="2026-03-10")
    office.pay("M001", "5", day="2026-04-10")
    assert office.told() == [1, 1]


def test_undoing_past_payments_reopens_the_lines_that_confirmed_them(office):
    typed = office.pay("M001")
    office.save(office.line("1545.00", "2026-0001"), known=f"entry-{typed}", kept="15")
    reverse_payments(SYSTEM, [get_payment(1)], reason="Wrong file")
    assert count_open() == 1
    assert balance_of(BANK) == 0
    assert office.unconfirmed() == []


def test_typed_money_that_a_line_lets_go_of_is_pointed_out(office):
    typed = office.spend(80_00)
    correction = office.booked("-80.00")
    assert leads_to(office.get(correction), correction_of(typed))
    office.save(correction, {"account": "6100"}, known=[])
    assert "Hall" in flashed(office.get("/bank/"), "warn")
    assert office.send(correction_of(typed)).status_code == 422, "nothing is changed"


@pytest.mark.parametrize(("row", "status"), [(AURORA, "admitted"), ({"amount": "60"}, "active")])
def test_a_new_member_that_the_slip_made_active_waits_for_its_first_dues_again(office, row, status):
    joiner = factories.member(get_member(1).category, "M009", "Clinic Nova", status=MemberStatus.ADMITTED)
    key = joiner.id
    charge_costs(SYSTEM, joiner, amount_minor=50_00, text="Joining", issued_on=today_here())
    office.save(correction_of(office.pay("M009", "50", str(today_here()))), row)
    assert get_member(key).status == status
    assert bool(list_roll(today_here(), [key])) is (status == "active")
    assert ("Clinic Nova" in flashed(office.get("/bank/"), "info")) is (status == "admitted")
    office.pay("M009", "50", str(today_here()))
    assert get_member(key).status == "active"
    assert office.faults() == []


def test_a_second_correction_from_an_old_page_replaces_the_first_only_when_saved_again(office):
    correction = office.booked("1560.00", BOREALIS)
    old_page = office.get(correction)
    office.save(correction, AURORA)
    refused = save(office.client, old_page, {"member": "M003"})
    assert office.owed()[:3] == [0, 1560, 1560]
    save(office.client, refused)
    assert office.owed()[:3] == [1560, 1560, 0]


def test_a_transfer_for_several_members_is_reversed_only_after_a_question(office):
    asked = office.send(office.booked("3120.00", AURORA | {"amount": "1560"}, BOREALIS), reverse="1")
    assert office.owed()[:2] == [0, 0]
    save(office.client, asked, reverse="1")
    assert office.owed()[:2] == [1560, 1560]


def test_a_mistyped_cost_is_found_by_its_payee_and_is_not_corrected_into_a_twin_unasked(office):
    typed = office.spend(283_00)
    line = office.line("-238.00", name="HALL")
    assert "Hall" in text_in(office.get(line), "known")
    office.save(line, {"account": "6900"})
    answer = office.send(correction_of(typed), **{"lines-0-debit": "238", "lines-1-credit": "238"})
    assert "238.00" in figures(refusal(answer))


@pytest.mark.parametrize(("is_closed", "balance"), [(False, 2000_00), (True, 2200_00)])
def test_opening_balances_are_corrected_only_on_their_own_day(office, is_closed, balance):
    entry_id = book_opening(SYSTEM, booked_on=date(2026, 1, 1), document="List", legs=[LegDraft(BANK, 2200_00)]).id
    if is_closed:
        close_first_half()
    office.send(correction_of(entry_id), **{"lines-0-debit": "2000"})
    assert balance_of(BANK, until=MIDYEAR) == balance_of(BANK) == balance


def test_a_return_leaves_the_account_on_which_the_bank_had_the_payment(office):
    typed = office.pay("M001", account="1010")
    office.save(office.line("1560.00", "2026-0001"), known=f"entry-{typed}")
    close_first_half()
    assert office.send("/dues/payments/1/return", on=str(MIDYEAR), reason="No cover").status_code == 422
    office.save("/dues/payments/1/return", reason="No cover")
    assert [balance_of(BANK), balance_of("1010")] == [0, 0]
    (waiting,) = list_unconfirmed()
    assert "Clinic Aurora" in waiting.text


def test_a_member_that_owes_again_because_of_a_refund_is_told_why(office):
    office.pay("M001")
    correction = office.booked("1560.00", AURORA)
    office.save("/dues/statements/1/refund", reason="Paid twice")
    office.save(correction, BOREALIS)
    _refund, removed, _added = office.mailbox.take("account-notice")
    removed.says("refunded to you", "You owe EUR 1,560.00 in total.")
