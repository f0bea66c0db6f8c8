"""Which payments and entries the form of a line offers, in which order, and which of them it ticks."""

from datetime import date

import pytest

from govern.finance.banking.actions.booking import book_line
from govern.finance.banking.actions.corrections import correct_line
from govern.finance.banking.queries.candidates import list_unconfirmed_for
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.offers import list_offers
from govern.finance.banking.queries.payees import may_choose_account
from govern.finance.banking.queries.returns import find_possible_returns
from govern.finance.banking.rules.parts import DebitPart, EntryPart, MemberPart, ReturnPart
from govern.kernel.actor import SYSTEM
from tests.support.banking import SENDER, bring_in, camt, transaction
from tests.support.march import arrives, comes_back, paid, paid_at_bank, spent
from tests.support.reminders import remind_debtors

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("clinics")]


def offers(row, *parts, is_booked=False):
    return list_offers(row, parts, list_unconfirmed_for([row]), [], is_booked=is_booked)


def returns(row, *parts):
    return [offer for offer in offers(row, *parts) if offer.is_return]


def boxes(row, *parts):
    """For each return: its member, whether it is likely, and whether it is ticked."""
    return [(offer.member_id, offer.is_likely, offer.is_ticked) for offer in returns(row, *parts)]


def payers(row):
    return [offer.member_id for offer in returns(row)]


def test_only_account_and_amount_together_point_to_a_payment():
    paid_at_bank(1, 100_00, account=SENDER)
    paid_at_bank(2, 100_00)
    paid(3, 103_00)
    assert boxes(arrives(-100_00, account=SENDER)) == [(1, True, False), (2, False, False)]
    assert boxes(arrives(-103_00, account=SENDER)) == [(1, True, False), (3, True, False)]
    assert boxes(arrives(-100_00)) == [(2, True, False), (1, True, False)]


def test_a_typed_return_is_ticked_unless_something_else_fits_too():
    payment = comes_back(paid_at_bank(1, 100_00, account=SENDER))
    row = arrives(-100_00, account=SENDER)
    [offer] = offers(row)
    assert offer.is_ticked
    assert offer.parts == (EntryPart(payment.reversal_entry_id, -100_00),)
    assert "The return was already recorded" in offer.notes[1]
    assert boxes(row, MemberPart(1, -100_00)) == [(1, True, False)]
    paid_at_bank(2, 100_00, account=SENDER)
    assert boxes(row) == [(1, True, False), (2, True, False)]


def test_a_return_says_what_is_charges_and_that_the_vote_goes():
    remind_debtors(date(2026, 3, 1))
    payment = paid(1, 1560_00)
    [offer] = returns(arrives(-1563_00, name="Clinic Aurora"))
    received, charges, *forecast = offer.notes
    assert offer.parts == (ReturnPart(payment.id, -1560_00),)
    assert "1,560.00" in received
    assert charges.split() == ["The", "remaining", "EUR", "3.00", "is", "for", "bank", "charges."]
    assert "suspended" in " ".join(forecast)


def test_a_returned_payment_is_more_than_half_of_the_line_and_no_later():
    paid(1, 100_00)
    rows = [arrives(minor, name="CLINIC AURORA") for minor in (-99_99, -100_00, -199_99, -200_00)]
    rows += [arrives(-100_00, day=9), arrives(-100_00), arrives(-101_00, "2026-0001"), arrives(-101_00, "2026-0002")]
    assert [payers(row) for row in rows] == [[], [1], [1], [], [], [1], [1], []]
    ids = [row.line.id for row in rows]
    possible = find_possible_returns(ids)
    assert [possible.get(key) for key in ids] == [None, True, True, None, None, False, True, None]
    assert find_possible_returns(ids[:1]) == {}


def test_a_typed_return_is_offered_with_charges_until_a_line_confirms_it():
    payment = comes_back(paid(1, 100_00))
    exact, with_charges, too_much = [arrives(minor) for minor in (-100_00, -103_00, -200_00)]
    assert (payers(with_charges), payers(too_much)) == ([1], [])
    assert find_possible_returns([exact.line.id]) == {}
    book_line(SYSTEM, arrives(-100_00).line, [EntryPart(payment.reversal_entry_id, -100_00)])
    assert payers(exact) == []


def test_the_named_payer_leads_then_the_amount_then_the_newest():
    paid(1, 98_00, day=2)
    paid(2, 100_00, day=5)
    paid(3, 100_00, day=4)
    comes_back(paid(4, 99_00, day=6))
    assert payers(arrives(-100_00, name="Clinic Aurora")) == [1, 2, 3, 4]


def test_no_charges_are_supposed_where_one_payment_explains_the_line():
    paid_at_bank(1, 100_00, account=SENDER)
    paid_at_bank(2, 98_00, account=SENDER)
    assert payers(arrives(-100_00, account=SENDER)) == [1]


def test_the_account_of_an_undone_booking_points_to_nobody():
    line = arrives(100_00, account=SENDER).line
    book_line(SYSTEM, line, [EntryPart(paid(1, 100_00).entry_id, 100_00)])
    row = arrives(-103_00, account=SENDER)
    assert payers(row) == [1]
    correct_line(SYSTEM, line, [])
    assert payers(row) == []


def test_the_likely_and_the_nearest_entries_are_offered_oldest_first(monkeypatch):
    monkeypatch.setattr("govern.finance.banking.queries.offers.MOST_ENTRIES", 2)
    likely = spent(50_00, day=30)
    spent(7_00, day=2)
    near = spent(8_00, day=11)
    offered = [(offer.key, offer.is_likely, offer.is_ticked) for offer in offers(arrives(-50_00))]
    assert offered == [(f"entry-{near}", False, False), (f"entry-{likely}", True, False)]


def test_the_box_of_an_entry_stands_for_all_that_the_line_can_confirm():
    entry_id = paid(1, 100_00).entry_id
    whole = EntryPart(entry_id, 100_00)
    row = arrives(60_00)
    assert [offer.parts for offer in offers(row, whole)] == [(whole,)]
    part = EntryPart(entry_id, 60_00)
    book_line(SYSTEM, row.line, [part])
    [offer] = offers(row, part, is_booked=True)
    assert (offer.parts, offer.member_id, offer.is_ticked, offer.is_likely) == ((whole,), 1, True, True)


def test_a_booked_return_and_direct_debits_have_a_ticked_box():
    part = ReturnPart(paid_at_bank(1, 100_00).id, -100_00)
    row = arrives(-100_00)
    book_line(SYSTEM, row.line, [part])
    assert [(offer.parts, offer.is_ticked) for offer in offers(row, part, is_booked=True)] == [((part,), True)]
    [offer] = offers(arrives(50_00), DebitPart((1, 2), 50_00))
    assert (offer.label, offer.is_ticked) == ("2 direct debits", True)


def test_the_senders_reference_points_to_a_payment_and_the_banks_mark_ticks_it():
    def with_reference(amount, reference, mark=""):
        details = f"{mark}<NtryDtls><TxDtls><Refs><EndToEndId>{reference}</EndToEndId></Refs>"
        bring_in(camt(transaction(amount, account="").replace("<NtryDtls><TxDtls>", details)))
        return list_open()[-1]

    for member_id in (1, 2):
        book_line(SYSTEM, with_reference("100.00", f"DUES-{member_id}").line, [MemberPart(member_id, 100_00)])
    row = with_reference("-100.00", "DUES-1", "<RvslInd>true</RvslInd>")
    assert boxes(row) == [(1, True, True), (2, False, False)]
    assert not may_choose_account(row, None)
