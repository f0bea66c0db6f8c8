"""In whatever order returns and their charges are booked, the books end with the bank's figures."""

from datetime import timedelta
from itertools import permutations

import pytest

from govern.extensions import db
from govern.finance.banking.actions.corrections import correct_typed, record_return
from govern.finance.banking.actions.posting import Origin
from govern.finance.banking.queries.bookings import find_typed
from govern.finance.banking.queries.candidates import list_candidates, list_unconfirmed_for
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.returns import list_returnable
from govern.finance.direct_debits.actions.batches import prepare_batch, send_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.actions.outcomes import book_batch, return_debit
from govern.finance.direct_debits.queries.batches import list_debits
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.corrections import last_entry_id
from govern.finance.ledger.rules.chart import BANK, BANK_CHARGES, RECEIVABLES
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.errors import RuleBrokenError
from govern.services.audit.signals import checks
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, compare_with, transaction
from tests.support.bookings import (
    book_account,
    book_members,
    book_on_page,
    book_return,
    confirm_entry,
    reopen,
    reopen_on_page,
    save,
    shown_values,
)
from tests.support.dues import SENDER, TODAY, browse, on_day
from tests.support.mailbox import Mailbox
from tests.support.worlds import copied

pytestmark = pytest.mark.ci

COLLECT = TODAY + timedelta(days=20)


@pytest.fixture
def debits(app, at_d, go_to):
    """Two debits of 1,560.00 that the bank has credited."""
    batch = collected_batch()
    go_to(COLLECT)
    return list_debits(batch)


@copied
def collected_batch():
    members, _invoices, _account = billed(2)
    set_billing(SYSTEM, SENDER, from_day=TODAY)
    for member in members:
        add_mandate(SYSTEM, member, scheme=Scheme.CORE, iban=SENDER.iban, holder="", signed_on=TODAY)
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=COLLECT)
    send_batch(SYSTEM, batch, on=TODAY)
    with on_day(COLLECT):
        book_batch(SYSTEM, batch, on=COLLECT)
    return batch


@pytest.mark.slow
@pytest.mark.parametrize("order", list(permutations(range(3))))
@pytest.mark.parametrize("recorded", [(3_00, 3_00), (None, 3_00), (3_00, None), (5_00, 0)])
@pytest.mark.repeats("order")
def test_one_return_includes_its_charges_and_the_other_has_them_on_a_separate_line(debits, order, recorded):
    for debit, charges in zip(debits, recorded, strict=True):
        if charges is not None:
            return_debit(SYSTEM, debit, on=COLLECT, reason="AM04", charges_minor=charges)
    lines = [("-1563.00", debits[0].invoice.number), ("-1560.00", debits[1].invoice.number), ("-3.00", "Charges")]
    bring_in(camt(*[transaction(*line, day=COLLECT.isoformat()) for line in lines]))
    rows = list_open()

    def book(position):
        row = rows[position]
        if position < len(debits):
            book_return(row.line, get_payment(debits[position].payment_id))
        elif offered := list_candidates(row):
            # A treasurer in a hurry takes the first offer, whosever charges those are.
            confirm_entry(row.line, offered[0].entry_id)
        else:
            book_account(row.line)

    # Then the separate line is matched to the first debit's charges, which turn out to be inside its return.
    is_mismatched = recorded[0] == 3_00 and order.index(2) < order.index(0)
    for position in order:
        if position == 0 and is_mismatched:
            reopen(rows[2].line)
            book(0)
            book(2)
        else:
            book(position)

    assert (balance_of(BANK), balance_of(BANK_CHARGES), list_open()) == (-6_00, 6_00, [])


@pytest.mark.parametrize("is_recorded", [False, True])
@pytest.mark.parametrize("clue", ["name", "reference"])
def test_a_transfer_comes_back_with_charges_in_the_same_sum(app, at_d, is_recorded, clue):
    (member,), (invoice,), _account = billed(1)
    payment = record_payment(SYSTEM, member, received_on=TODAY - timedelta(days=3), amount_minor=1560_00)
    if is_recorded:
        record_return(SYSTEM, payment, on=TODAY, reason="The bank rang")
    clues = {"name": member.name.upper(), "reference": f"Return {invoice.number}"}
    day = TODAY.isoformat()
    bring_in(camt(transaction("-1562.50", day=day, **{clue: clues[clue]}), transaction("-1600.00", "Rent", day=day)))
    back, rent = list_open()
    assert list_returnable(rent, []) == []
    assert [found.Payment for found in list_returnable(back, list_unconfirmed_for([back]))] == [payment]

    book_return(back.line, payment)
    assert (balance_of(BANK), balance_of(BANK_CHARGES), balance_of(RECEIVABLES)) == (-2_50, 2_50, 1560_00)


def test_a_restored_payment_that_has_its_line_does_not_absorb_another(app, at_d):
    (member,), _invoices, _account = billed(1)
    payment = record_payment(SYSTEM, member, received_on=TODAY - timedelta(days=1), amount_minor=50_00)
    bring_in(camt(*[transaction(amount, day=TODAY.isoformat()) for amount in ("-50.00", "50.00", "50.00")]))
    back, first, second = [row.line for row in list_open()]
    book_return(back, payment)
    confirm_entry(first, payment.entry_id)
    reopen(back)
    book_members(second, [(member.id, 50_00)])
    assert balance_of(BANK) == 100_00


def line_of_return(debit):
    bring_in(camt(transaction("-1563.00", debit.invoice.number, day=COLLECT.isoformat())))
    return list_open()[0].line


def test_a_return_is_undone_and_booked_again_and_the_member_hears_of_each(debits):
    debit = debits[0]
    factories.delegate(debit.mandate.member, role=Role.DUES_CONTACT)
    mailbox = Mailbox()
    line = line_of_return(debit)
    for _time in range(2):
        book_return(line, get_payment(debit.payment_id))
        (failed,) = mailbox.take("account-notice")
        failed.says("You owe EUR 1,560.00 in total.")
        reopen(line)
        (corrected,) = mailbox.take("account-notice")
        corrected.says("Nothing is owed.")
        assert [balance_of(code) for code in (BANK, BANK_CHARGES, RECEIVABLES)] == [3120_00, 0, 0]
        assert debit.ended_on is None
    db.session.commit()
    assert [fault for check in checks.receivers() if "finance" in check.__module__ for fault in check().faults] == []


def test_a_member_whose_debit_is_then_undone_and_credited_again_hears_that_it_owes_nothing(debits):
    debit = debits[0]
    factories.delegate(debit.mandate.member, role=Role.DUES_CONTACT)
    mailbox = Mailbox()
    line = line_of_return(debit)
    book_return(line, get_payment(debit.payment_id))
    reopen(line)
    correct_typed(SYSTEM, get_payment(debit.payment_id).entry_id, [])
    mailbox.take("account-notice")
    book_batch(SYSTEM, debit.batch, on=COLLECT)
    (last,) = mailbox.take("account-notice")
    last.says("Nothing is owed.")


def test_after_closing_a_return_is_undone_on_the_first_open_day_and_one_that_is_tied_again_agrees_with_the_bank(
    debits, go_to
):
    return_debit(SYSTEM, debits[0], on=COLLECT, reason="AM04", charges_minor=5_00)
    bring_in(camt(*[transaction("-1563.00", debit.invoice.number, day=COLLECT.isoformat()) for debit in debits]))
    lines = [row.line for row in list_open()]
    for debit, line in zip(debits, lines, strict=True):
        book_return(line, get_payment(debit.payment_id))
    later = COLLECT + timedelta(days=2)
    go_to(later)
    close_period(SYSTEM, name="So far", last_on=COLLECT, today=later)
    reopen(lines[0])
    book_return(lines[0], get_payment(debits[0].payment_id))
    compared = compare_with(-6_00)
    assert compared.books_minor == -6_00
    reopen(lines[1])
    assert balance_of(BANK, until=COLLECT) == -6_00
    assert balance_of(BANK) == 1557_00
    assert balance_of(RECEIVABLES) == 1560_00


def test_a_return_stays_once_its_amount_is_being_collected_again(debits):
    line = line_of_return(debits[0])
    book_return(line, get_payment(debits[0].payment_id))
    again = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=COLLECT + timedelta(days=21))
    with pytest.raises(RuleBrokenError, match=again.message):
        reopen(line)


def test_lower_charges_are_pointed_out_and_the_line_is_found_again_and_untied(app, debits):
    return_debit(SYSTEM, debits[0], on=COLLECT, reason="AM04", charges_minor=5_00, pass_on=True)
    line_id = line_of_return(debits[0]).id
    address = f"/bank/lines/{line_id}"
    known = f"return-{debits[0].payment_id}"
    client = browse(app, factories.staff().id)
    assert address not in client.get("/bank/booked").text
    booked = book_on_page(client, line_id, known=known)
    assert "issue a credit note" in client.get(booked.location, follow_redirects=True).text
    assert address in client.get("/bank/booked").text
    reopen_on_page(client, line_id)
    assert (balance_of(BANK_CHARGES), balance_of(RECEIVABLES), len(list_open())) == (5_00, 1565_00, 1)


def test_a_typed_return_keeps_its_charges_when_corrected_and_their_invoice_falls_with_it(app, debits):
    return_debit(SYSTEM, debits[0], on=COLLECT, reason="AM04", charges_minor=5_00, pass_on=True)
    address = f"/dues/payments/{debits[0].payment_id}/reverse"
    client = browse(app, factories.staff().id)
    page = client.get(address, follow_redirects=True)
    assert shown_values(page)["charges"] == "5.00"
    assert save(client, page, charges="6").status_code == 303
    assert [balance_of(BANK_CHARGES), balance_of(RECEIVABLES)] == [6_00, 1565_00]
    asked = save(client, client.get(address, follow_redirects=True), reverse="1")
    assert save(client, asked, reverse="1").status_code == 303
    assert [balance_of(BANK_CHARGES), balance_of(RECEIVABLES)] == [0, 0]


@pytest.mark.parametrize("is_typed", [False, True])
def test_a_returned_debit_with_its_charges_is_booked_with_one_press(app, debits, is_typed):
    if is_typed:
        return_debit(SYSTEM, debits[1], on=COLLECT, reason="AM04", charges_minor=3_00)
    address = f"/bank/lines/{line_of_return(debits[1]).id}"
    client = browse(app, factories.staff().id)
    assert save(client, client.get(address)).status_code == 303
    last = last_entry_id()
    assert save(client, client.get(f"{address}/correct")).status_code == 303
    assert last_entry_id() == last
    assert [balance_of(BANK_CHARGES), balance_of(RECEIVABLES, member_id=2)] == [3_00, 1560_00]


def test_a_debit_whose_day_is_corrected_stays_collected(debits, go_to):
    later = COLLECT + timedelta(days=1)
    go_to(later)
    entry_id = get_payment(debits[0].payment_id).entry_id
    correct_typed(SYSTEM, entry_id, [find_typed(entry_id).part], Origin(BANK, later, ""))
    assert get_payment(debits[0].payment_id).received_on == later
    assert balance_of(BANK) == 3120_00
