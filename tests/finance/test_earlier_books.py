"""The upgrade derives the clearings and corrections that today's bookings store.

Real books of each release are upgraded in tests/cli/test_upgraded_bank.py.
"""

from datetime import date, timedelta

import pytest
from sqlalchemy import delete, select

from govern.extensions import db
from govern.finance.banking.actions.booking import book_line, set_aside
from govern.finance.banking.actions.corrections import correct_typed, record_return
from govern.finance.banking.actions.upgrading import link_earlier_books
from govern.finance.banking.models import Clearing, EarlierBooks, LineBooking
from govern.finance.banking.queries.invariants import check_clearings
from govern.finance.banking.queries.unconfirmed import select_cleared
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.parts import MemberPart, WithheldPart
from govern.finance.direct_debits.actions.batches import prepare_batch, send_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.actions.outcomes import book_batch, refuse_debit, return_debit
from govern.finance.direct_debits.models import Debit
from govern.finance.direct_debits.queries.upgrading import list_returned_debits
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions.payments import record_payment
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.ledger.models import EntryCorrection
from govern.finance.ledger.queries.corrections import last_entry_id, list_replacements, select_cancellations, stands
from govern.finance.ledger.queries.entries import get_entry
from govern.finance.ledger.rules.chart import CASH_IN_HAND
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.services.audit.queries.payloads import read_afterwards
from tests.support.banking import billed, bring_statement, march
from tests.support.bookings import (
    book_account,
    book_members,
    book_refund,
    book_return,
    confirm_entry,
    reopen,
    reverse_on,
    type_cost,
)
from tests.support.dues import SENDER, TODAY

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]


@pytest.fixture(autouse=True)
def members(app, at_d):
    return billed(4)[0]


def upgrade(closed_through=None):
    earlier = EarlierBooks(
        last_entry_id=last_entry_id(), last_booked_at=clock.now(), closed_through=closed_through, is_linked=False
    )
    db.session.add(earlier)
    return link_earlier_books(list_returned_debits)


def read_links():
    return [sorted(db.session.execute(statement)) for statement in (select_cleared(), select_cancellations())]


def book_as_before(line, kind=BookingKind.OTHER, **link):
    """Book a line as earlier versions did, without a clearing."""
    db.session.add(
        LineBooking(line_id=line.id, kind=kind, amount_minor=line.amount_minor, at=clock.now(), user_id=0, **link)
    )


@pytest.mark.parametrize("lacking", [(Clearing, EntryCorrection), ()], ids=["none stored", "all stored"])
def test_the_upgrade_arrives_at_the_links_that_are_stored_today(members, lacking):
    one, other, third, _fourth = members
    amounts = (2000_00, -10_00, 30_00, -30_00, 900_00, -4_00, -5_00, -6_00, 7_00)
    lines = bring_statement(march(9), *[(march(2), minor, "Money") for minor in amounts])
    paid, refund, bounced, back, taxed, part, misplaced, drawn, foreign = lines
    book_members(paid, [(one.id, 1900_00), (other.id, 100_00)])
    book_refund(refund, one)
    reopen(refund)
    book_refund(refund, one)
    book_return(back, book_members(bounced, [(other.id, 30_00)])[0])
    book_line(SYSTEM, taxed, [MemberPart(third.id, 900_00), WithheldPart(third.id, 100_00)])
    reopen(taxed)
    confirm_entry(part, type_cost(march(2), 9_00).id)
    confirm_entry(misplaced, type_cost(march(2), 5_00, account=CASH_IN_HAND).id)
    book_account(drawn, CASH_IN_HAND)
    set_aside(SYSTEM, foreign)
    returned = record_payment(SYSTEM, other, received_on=march(3), amount_minor=8_00)
    record_return(SYSTEM, returned, on=march(4), reason="No cover")
    mistake = record_payment(SYSTEM, other, received_on=march(3), amount_minor=9_00)
    correct_typed(SYSTEM, mistake.entry_id, [])
    stored = read_links()
    for table in lacking:
        db.session.execute(delete(table))

    assert not [note for note in upgrade() if note.startswith("Bank transaction")]
    assert read_links() == stored
    assert (stands(mistake.entry_id), stands(mistake.reversal_entry_id)) == (False, False)
    assert list_replacements(mistake.entry_id) == []


def test_money_that_two_lines_claim_goes_to_the_first_and_the_second_is_logged():
    lines = bring_statement(march(1), (march(1), -5_00, "Tea"), (march(1), -5_00, "Milk"))
    entry = type_cost(march(1), 5_00)
    confirm_entry(lines[0], entry.id)
    reopen(lines[0])
    for line in lines:
        book_as_before(line, entry_id=entry.id)
    assert upgrade() == [
        f"Bank transaction {lines[1].id} is booked, but the books do not hold its money. Correct it.",
        "Main account: EUR 5.00 between books and bank is brought forward.",
    ]
    assert (link_earlier_books(dict), check_clearings().faults) == ([], ())
    assert list(read_afterwards(["bank_line.linked"])) == [("1", {"lines": [lines[1].id]})]


@pytest.mark.parametrize(
    ("closed", "booked", "settled"),
    [(march(31), 2, march(3)), (march(2), 2, march(2)), (None, 2, None), (march(31), 0, None)],
)
def test_closed_days_are_settled_up_to_90_days_before_the_last_booked_line(closed, booked, settled):
    days = [date(2026, month, 1) for month in (5, 6, 7)]
    lines = bring_statement(days[-1], *[(day, -1_00, "Fee") for day in days])
    for line in [*lines[:booked], lines[-1]]:
        book_account(line)
    reopen(lines[-1])
    upgrade(closed)
    assert db.session.scalar(select(EarlierBooks.closed_through)) == settled


def test_the_upgrade_counts_the_overdue_entries_and_names_the_first_20():
    bring_statement(march(1))
    for euros in range(1, 22):
        type_cost(march(1), euros * 100)
    type_cost(march(2), 50_00)
    heading, *named = upgrade()
    assert heading == "Main account: entries that are on no statement: 21. Check them under Bank."
    assert named == [f"  2026-03-01  EUR -{euros}.00  Rent" for euros in range(1, 21)]


def test_a_debit_that_came_back_on_its_day_is_no_mistake_and_its_line_confirms_the_charges(members, go_to):
    set_billing(SYSTEM, SENDER, from_day=TODAY)
    for member in members:
        add_mandate(SYSTEM, member, scheme=Scheme.CORE, iban=SENDER.iban, holder="", signed_on=TODAY)
    day = TODAY + timedelta(days=20)
    batch = prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=day)
    send_batch(SYSTEM, batch, on=TODAY)
    go_to(day)
    refused, waived, charged, _paid = db.session.scalars(select(Debit).order_by(Debit.id)).all()
    refuse_debit(SYSTEM, refused, on=day, reason="No account")
    book_batch(SYSTEM, batch, on=day)
    return_debit(SYSTEM, waived, on=day, reason="No cover", charges_minor=2_00)
    reverse_on(get_entry(last_entry_id()), day)
    return_debit(SYSTEM, charged, on=day, reason="No cover", charges_minor=3_00)
    assert list_returned_debits() == {waived.payment_id: None, charged.payment_id: last_entry_id()}

    [line] = bring_statement(day, (day, -1563_00, "Return"))
    book_as_before(line, BookingKind.RETURN, payment_id=charged.payment_id)
    upgrade()
    assert sorted(db.session.scalars(select(Clearing.amount_minor))) == [-1560_00, -3_00]
    assert db.session.scalars(select(EntryCorrection)).all() == []
