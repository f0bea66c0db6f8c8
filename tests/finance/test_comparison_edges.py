"""The comparison of books and bank on its boundary days, and with closed, shared and corrected accounts."""

from datetime import timedelta

import pytest
from sqlalchemy import delete, select, update

from govern.extensions import db
from govern.finance.banking.actions import accounts
from govern.finance.banking.actions.booking import set_aside
from govern.finance.banking.actions.imports import undo_import
from govern.finance.banking.models import BankAccount, BankImport, BankStatement, Clearing, EarlierBooks
from govern.finance.banking.queries.accounts import (
    last_booked_day,
    list_bank_days,
    list_free_ledger_accounts,
    list_sharing,
)
from govern.finance.banking.queries.agreement import closing_points
from govern.finance.banking.queries.comparison import list_comparisons
from govern.finance.banking.queries.invariants import check_clearings
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.banking.rules.comparison import Settled
from govern.finance.dues.actions.payments import record_payment
from govern.finance.ledger.actions import chart
from govern.finance.ledger.actions.manual_entries import OPENING, book_opening, correct_by_hand
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.queries.chart import get_account, usual_money_account
from govern.finance.ledger.queries.corrections import (
    last_entry_id,
    list_replacements,
    select_cancellations,
    select_origins,
    stands,
)
from govern.finance.ledger.queries.periods import compare_balances, first_bookable_day, list_uncompared
from govern.finance.ledger.rules.chart import BANK, CASH_IN_HAND, LONGEST_NAME
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError, RuleBrokenError
from govern.services.audit.queries.payloads import read_afterwards
from tests.support.banking import SAVINGS, add_savings, billed, bring_in, bring_statement, camt, march, transaction
from tests.support.bookings import book_account, confirm_entry, reopen, reverse_on, type_cost
from tests.support.dues import TODAY
from tests.support.pages import figures

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]


@pytest.fixture(autouse=True)
def member(app, at_d):
    members, _invoices, _account = billed(1)
    return members[0]


@pytest.fixture
def main():
    return db.session.scalars(select(BankAccount).order_by(BankAccount.id)).first()


@pytest.fixture
def sharing():
    """A second bank account on the ledger account of the first, as earlier versions added it."""
    account = BankAccount(name="Savings", number=SAVINGS, currency="EUR", ledger_account=BANK)
    db.session.add(account)
    db.session.flush()
    return account


def compare_on(day):
    """Compare the main account on a day of March, on which everything must be accounted for."""
    comparison = list_comparisons(march(day))[0]
    assert (comparison.on, comparison.unexplained_minor) == (march(day), 0)
    return comparison


def close_through(day):
    close_period(SYSTEM, name=f"To {day} March", last_on=march(day), today=TODAY)


def retype(entry, day, minor):
    return correct_by_hand(SYSTEM, entry, lambda: type_cost(march(day), minor))


def logged(action):
    return list(read_afterwards([action]))


def test_money_lies_between_books_and_bank_from_the_earlier_of_its_days_until_the_later():
    _open, rent, tea = bring_statement(march(9), (march(1), 1, "A"), (march(5), -70_00, "B"), (march(6), -3_00, "C"))
    typed = type_cost(march(3), 70_00).id
    confirm_entry(rent, typed)
    reopen(rent)
    confirm_entry(rent, typed)
    confirm_entry(tea, type_cost(march(8), 3_00).id)
    on_its_way = [Settled(typed, march(3), "Rent", -70_00, march(5), was_mistake=False)]
    assert [compare_on(day).settled for day in (2, 3, 5)] == [[], on_its_way, []]
    assert [compare_on(day).later_minor for day in (6, 8)] == [-3_00, 0]


def test_a_mistake_is_listed_from_its_day_until_it_is_reversed():
    bring_statement(march(9), (march(1), 1_00, "Tea"))
    mistake = type_cost(march(3), 70_00)
    reverse_on(mistake, march(5))
    reverse_on(type_cost(march(3), 8_00, against=BANK), march(5))
    listed = [Settled(mistake.id, march(3), "Rent", -70_00, march(5), was_mistake=True)]
    assert [compare_on(day).settled for day in (2, 3, 5)] == [[], listed, []]


def test_a_wrong_opening_balance_is_a_difference_until_it_is_reversed():
    bring_statement(march(9), (march(1), 1_00, "Tea"))
    opening = book_opening(SYSTEM, booked_on=march(1), document="Count", legs=[LegDraft(BANK, -40_00)])
    reverse_on(opening, march(5))
    assert "EUR\xa040.00 between the accounts and the bank as of Wed 4 Mar" in closing_points(march(4))[0].text


def test_a_line_counts_by_the_booking_that_it_has_now():
    tea, milk = bring_statement(march(1), (march(1), -5_00, "Tea"), (march(1), -2_00, "Milk"))
    db.session.add(EarlierBooks(last_entry_id=1, last_booked_at=clock.now() - timedelta(seconds=1), is_linked=True))
    book_account(milk)
    book_account(tea)
    reopen(tea)
    assert not check_clearings().faults
    set_aside(SYSTEM, tea)
    assert (compare_on(1).aside_minor, check_clearings().faults) == (-5_00, ())
    assert "apart from an explained difference of EUR\xa05.00." in closing_points(march(1))[0].text


def test_only_a_line_of_an_earlier_version_may_confirm_nothing():
    [line] = bring_statement(march(1), (march(1), -5_00, "Tea"))
    book_account(line)
    earlier = EarlierBooks(last_entry_id=1, last_booked_at=clock.now(), is_linked=True)
    db.session.add(earlier)
    db.session.execute(update(Clearing).values(account_code=CASH_IN_HAND))
    lacking = f"Bank line {line.id} confirms 0 on account 1000, not -500."
    assert check_clearings().faults == (
        lacking,
        f"Bank line {line.id} confirms -500 on account 1010, not 0.",
        f"Entry {last_entry_id()} moves 0 on account 1010, bank lines confirm -500.",
    )
    db.session.execute(delete(Clearing))
    assert check_clearings().faults == ()
    earlier.last_booked_at -= timedelta(minutes=1)
    assert check_clearings().faults == (lacking,)


def test_money_stays_brought_forward_through_a_correction_unless_a_line_once_confirmed_it():
    [line] = bring_statement(march(9), (march(1), -5_00, "Tea"))
    # The line confirms one side of this transfer, which says nothing of the other.
    add_savings()
    bring_statement(march(9), (march(1), 1, "Interest"), iban=SAVINGS)
    transfer = type_cost(march(1), 5_00, against="1001")
    stamps = type_cost(march(3), 2_00)
    db.session.add(EarlierBooks(last_entry_id=stamps.id, closed_through=march(3), is_linked=True))
    confirm_entry(line, transfer.id)
    reopen(line)
    assert [compare_on(day).brought_minor for day in (2, 3)] == [0, -2_00]
    close_through(3)
    retype(stamps, 4, 3_00)
    assert [(one.brought_minor, one.unconfirmed_minor) for one in list_comparisons()] == [(-3_00, -5_00), (5_00, 0)]


def test_each_account_that_differs_shows_its_last_five_entries_from_before_the_statements():
    add_savings()
    type_cost(march(1), 9, account="1001")
    for minor, day in enumerate((3, 1, 2, 2, 2, 2, 5), start=1):
        type_cost(march(day), minor)
    bring_statement(march(5))
    bring_statement(march(5), iban=SAVINGS)
    assert [[-money.minor for money in one.early] for one in list_comparisons()] == [[1, 6, 5, 4, 3], [9]]
    book_opening(SYSTEM, booked_on=march(1), document="Statement", legs=[LegDraft("1001", 9)])
    assert [len(one.early) for one in list_comparisons()] == [5, 0]


def test_unconfirmed_money_says_whose_it_is_and_how_it_was_entered(member):
    bring_statement(march(1))
    type_cost(march(4), 3, against=CASH_IN_HAND)
    type_cost(march(3), 2)
    record_payment(SYSTEM, member, received_on=march(2), amount_minor=1, reference=str(OPENING))
    assert [(one.minor, one.member_id, one.is_by_hand, one.is_transfer) for one in list_unconfirmed()] == [
        (1, member.id, False, False),
        (-2, None, True, False),
        (-3, None, True, True),
    ]
    for day, cash in ((4, [3]), (5, [])):
        assert [one.minor for one in list_unconfirmed(others_from=march(day)) if not one.is_awaited] == cash


def test_money_awaits_a_line_on_any_account_that_a_bank_books_on(main):
    main.ledger_account = "1200"
    bring_statement(march(1))
    type_cost(march(1), 5_00, account="1200")
    assert compare_on(1).unconfirmed_minor == -5_00


def test_a_statement_that_was_undone_or_names_no_day_covers_nothing():
    bring_statement(march(2))
    db.session.execute(update(BankStatement).values(first_day=None, last_day=None))
    bring_statement(march(1))
    undo_import(SYSTEM, db.session.scalars(select(BankImport).order_by(BankImport.id.desc())).first())
    type_cost(march(3), 5_00)
    bring_statement(march(5), opening=-5_00)
    assert compare_on(5).unconfirmed == []


def test_the_balance_of_a_day_comes_from_the_nearest_statement_that_names_one():
    bring_statement(march(2), opening=10_00)
    bring_statement(march(2), opening=20_00)
    bring_statement(march(5), (march(5), 1_00, "Tea"), opening=50_00)
    bring_in(camt(transaction("2.00", day=march(7))))
    assert [list_comparisons(march(day))[0].bank_minor for day in (2, 4, 5, 7)] == [20_00, 50_00, 51_00, 53_00]


def test_an_account_in_another_currency_is_not_compared(main):
    bring_statement(march(1))
    main.currency = "USD"
    [comparison] = list_comparisons()
    assert (comparison.on, comparison.obstacle) == (
        None,
        "The bank account is in USD, but the cluster's accounts are in EUR.",
    )


def test_a_closed_account_without_a_balance_has_ended_at_0_and_holds_no_other_back(sharing):
    book_opening(SYSTEM, booked_on=march(1), document="Statement", legs=[LegDraft(BANK, 5_00)])
    bring_in(camt(transaction("-5.00", day=march(2)), iban=SAVINGS))
    accounts.close_account(SYSTEM, sharing, on=march(3))
    bring_statement(march(9))
    assert compare_on(9).bank_minor == 0
    assert list_bank_days() == [("Main account", march(9))]


def test_a_closed_account_is_compared_up_to_today_while_it_has_a_balance_or_awaits_a_line(main):
    [line] = bring_statement(march(1), (march(1), -5_00, "Tea"))
    book_account(line)
    accounts.close_account(SYSTEM, main, on=march(2))
    assert [(one.on, one.books_minor) for one in list_comparisons()] == [(TODAY, -5_00)]
    type_cost(march(3), -5_00)
    assert (compare_on(3).books_minor, usual_money_account(TODAY)) == (0, BANK)


def test_the_checklist_counts_statements_and_open_lines_up_to_its_last_day():
    bring_statement(march(1))
    bring_statement(march(5), (march(5), 3_00, "Tea"))
    assert [point.text for point in closing_points(march(4))] == [
        "Main account: the accounts agree with the bank as of Wed 4 Mar 2026.",
        "Bank statements have been imported up to Thu 5 Mar 2026.",
        "Every bank transaction has been matched.",
    ]
    add_savings()
    bring_statement(march(9), iban=SAVINGS)
    _main, _savings, reach, lines = closing_points(march(5))
    assert (reach.holds, reach.text) == (True, "Bank statements have been imported up to Thu 5 Mar 2026.")
    assert (lines.holds, lines.text) == (False, "1 bank transaction in this period has not been matched.")


def test_a_real_balance_does_not_stand_in_for_entries_that_await_a_line():
    bring_in(camt(transaction("5.00", day=march(1))))
    type_cost(march(3), 1_00)
    points = [closing_points(march(day))[0] for day in (2, 3)]
    assert [(point.lacking_account, bool(point.workings)) for point in points] == [(BANK, False), ("", True)]


def test_the_closing_asks_only_for_open_and_used_accounts_that_were_not_compared():
    bring_statement(march(1))
    chart.add_money_account(SYSTEM, "Unused")
    closed = chart.add_money_account(SYSTEM, "Cards")
    type_cost(march(1), 5_00, against=closed.code)
    type_cost(march(1), 5_00, account=closed.code, against=CASH_IN_HAND)
    chart.close_account(SYSTEM, closed, on=march(1))
    [cash] = list_uncompared(closing_points(march(1)))
    [point] = compare_balances({cash: 7_00}, march(1), "EUR")
    assert (point.holds, figures(point.text)) == (False, ["7.00", "5.00", "2.00"])


def test_an_account_can_be_split_from_the_day_of_its_last_booked_line(sharing):
    lines = bring_statement(march(4), *[(march(day), -day, "Fee") for day in (1, 2, 4)], opening=3, iban=SAVINGS)
    for line in [*lines, *bring_statement(march(6), (march(6), -6, "Fee"))]:
        book_account(line)
    reopen(lines[-1])
    assert (last_booked_day(sharing), list_sharing()) == (march(2), [sharing.id])
    before = last_entry_id()
    accounts.split_account(SYSTEM, sharing, on=march(2), balance_minor=0)
    assert (last_entry_id(), list_sharing(), check_clearings().faults) == (before, [], ())
    after = {"ledger_account": "1001", "shared_account": BANK, "shared_until": "2026-03-02"}
    assert logged("bank_account.split") == [(str(sharing.id), after)]


def test_an_account_that_was_split_off_is_not_compared_until_its_statements_reach_that_day(sharing):
    bring_statement(march(1), iban=SAVINGS)
    accounts.split_account(SYSTEM, sharing, on=march(2), balance_minor=0)
    assert (
        list_comparisons()[1].obstacle
        == "There have been no statements for Savings since it was moved to its own ledger account."
    )


@pytest.mark.parametrize(("first_day", "awaited"), [(2, [BANK]), (3, [])])
def test_only_statements_up_to_a_split_cover_the_shared_account(sharing, first_day, awaited):
    accounts.split_account(SYSTEM, sharing, on=march(2), balance_minor=0)
    bring_statement(march(first_day), iban=SAVINGS)
    type_cost(march(4), 5_00, against=CASH_IN_HAND)
    assert [money.account for money in list_unconfirmed()] == awaited


def test_a_ledger_account_that_opens_again_with_its_bank_account_is_logged():
    savings = add_savings()
    accounts.close_account(SYSTEM, savings, on=TODAY)
    add_savings()
    assert logged("account.opened") == []
    accounts.close_account(SYSTEM, savings, on=TODAY)
    chart.close_account(SYSTEM, get_account("1001"), on=TODAY)
    add_savings()
    assert logged("account.closed") == [("1001", {"on": str(TODAY)})]
    assert [code for code, _after in logged("account.opened")] == ["1001"]
    after = {"name": "Savings", "number": SAVINGS, "currency": "EUR", "ledger_account": "1001"}
    assert logged("bank_account.added")[1:] == [(str(savings.id), after)] * 3
    with pytest.raises(RuleBrokenError, match="already exists"):
        add_savings()


def test_a_bank_account_cannot_take_the_cash_box_or_the_ledger_account_of_another():
    add_savings()
    cards = chart.add_money_account(SYSTEM, "Cards")
    assert list_free_ledger_accounts() == [cards]
    with pytest.raises(InputError, match="1001"):
        accounts.add_account(SYSTEM, name="Other", number="111", currency="EUR", ledger_account="1001")


def test_a_ledger_account_keeps_its_name_if_it_is_standard_used_closed_or_named_by_hand(main):
    used, closed, named = [accounts.add_account(SYSTEM, name="Old", number=n * 3, currency="EUR") for n in "123"]
    main.name = "Bank"
    type_cost(march(1), 5_00, account=used.ledger_account)
    accounts.close_account(SYSTEM, closed, on=TODAY)
    chart.close_account(SYSTEM, get_account(closed.ledger_account), on=TODAY)
    chart.rename_account(SYSTEM, get_account(named.ledger_account), name="Cards")
    for account, kept in ((main, "Bank"), (used, "Old"), (closed, "Old"), (named, "Cards")):
        accounts.rename_account(SYSTEM, account, name="New")
        assert get_account(account.ledger_account).name == kept
        assert logged("bank_account.renamed")[-1] == (str(account.id), {"name": "New"})


@pytest.mark.parametrize("name", ["x" * (LONGEST_NAME + 1), "Two  blanks"], ids=["long", "blanks"])
def test_a_ledger_account_goes_with_its_bank_account_although_its_name_was_tidied(name):
    account = accounts.add_account(SYSTEM, name=name, number=SAVINGS, currency="EUR")
    accounts.rename_account(SYSTEM, account, name=name.upper())
    accounts.delete_account(SYSTEM, account)
    assert (get_account("1001").closed_on, len(list_bank_days())) == (TODAY, 1)
    assert [key for key, _after in logged("bank_account.deleted")] == [str(account.id)]


def test_a_replacement_goes_back_to_its_own_first_mistake_unless_its_day_was_changed():
    tea, rent, moved = [type_cost(march(day), 1_00) for day in (1, 2, 3)]
    new_tea = retype(tea, 1, 2_00)
    close_through(3)
    assert [first_bookable_day(march(day)).day for day in (3, 4, 5)] == [4, 4, 5]
    second = retype(rent, 4, 2_00)
    third = retype(second, 4, 3_00)
    retype(moved, 5, 1_00)
    assert sorted(db.session.execute(select_origins())) == [
        (new_tea.id, tea.id, march(1)),
        (second.id, rent.id, march(2)),
        (third.id, rent.id, march(2)),
    ]
    assert [one.replacement_id for one in list_replacements(second.id)] == [second.id, third.id]


def test_reversals_of_reversals_cancel_in_pairs():
    chain = [type_cost(march(1), 1_00)]
    for _ in range(4):
        chain.append(reverse_on(chain[-1], march(1)))
    keys = [entry.id for entry in chain]
    assert sorted(db.session.execute(select_cancellations())) == [(keys[0], keys[1]), (keys[2], keys[3])]
    assert list(filter(stands, keys)) == [last_entry_id()]
