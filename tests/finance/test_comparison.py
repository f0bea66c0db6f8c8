"""Bank, the closing and the check compare each account with its statements, and name what lies between."""

import re
from datetime import date

import pytest
from sqlalchemy import delete, select, update

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account, close_account
from govern.finance.banking.actions.booking import book_line, set_aside
from govern.finance.banking.actions.corrections import correct_typed, record_return
from govern.finance.banking.actions.imports import undo_import
from govern.finance.banking.actions.upgrading import link_earlier_books
from govern.finance.banking.models import BankImport, Clearing, EarlierBooks
from govern.finance.banking.queries.agreement import closing_points
from govern.finance.banking.queries.comparison import list_comparisons
from govern.finance.banking.queries.invariants import check_clearings
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.rules.parts import AccountPart, EntryPart, MemberPart
from govern.finance.dues.actions.payments import record_payment
from govern.finance.invoices.rules.sender import checked_iban
from govern.finance.ledger.actions import posting
from govern.finance.ledger.actions.manual_entries import book_opening
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.actions.posting import reverse_entry
from govern.finance.ledger.models import Closing
from govern.finance.ledger.queries.entries import get_entry
from govern.finance.ledger.rules.chart import BANK, CASH_IN_HAND
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel import clock
from govern.kernel.actor import SYSTEM, Role
from tests.support import factories
from tests.support.banking import (
    IBAN,
    SAVINGS,
    add_savings,
    billed,
    bring_in,
    bring_statement,
    camt,
    march,
    transaction,
)
from tests.support.bookings import type_cost
from tests.support.dues import browse
from tests.support.pages import figures, figures_in, leads_to, notices, tags, text_in

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]


@pytest.fixture
def staff(app, at_d):
    billed(1)
    return browse(app, factories.staff())


def test_rent_that_was_typed_again_is_named_although_the_accounts_end_on_different_days(staff):
    add_savings()
    book_opening(SYSTEM, booked_on=march(1), document="Statement", legs=[LegDraft(BANK, 20_000_00)])
    lines = [(march(1), -14_400_00, "Rent"), (march(29), 50_00, "Sale"), (march(29), 3_00, "Tea")]
    rent, _sale, tea = bring_statement(march(29), *lines, opening=20_000_00)
    bring_statement(march(23), iban=SAVINGS)
    book_line(SYSTEM, rent, [AccountPart("6900", -14_400_00)])
    set_aside(SYSTEM, tea)
    assert [point.holds for point in closing_points(march(23))] == [True] * 4
    again = type_cost(march(29), 14_400_00).id
    type_cost(march(30), 8_00, "Stamps")
    db.session.commit()

    bank = staff.get("/bank/")
    amounts = re.findall(r"\S+\.\d\d", text_in(bank, "compared-1000"))
    assert amounts == ["5,653.00", "-50.00", "-3.00", "-14,400.00", "-8,800.00", "-14,400.00", "-8.00"]
    assert "ok" not in tags(bank, "compared-1000")
    assert "ok" in tags(bank, "compared-1001")
    closing = staff.get("/ledger/closings?last_on=2026-03-29")
    for page in (bank, closing):
        assert leads_to(page, f"/ledger/entries/{again}")
    assert "Stamps" not in text_in(closing, "points")
    assert [point.holds for point in closing_points(march(29))] == [False, True, False, False]
    assert [point.compared_account for point in closing_points(march(29))[:2]] == [BANK, ""]
    assert staff.post("/ledger/closings", data={"last_on": march(29), "balance_1001": "0"}).status_code == 422
    finding = check_clearings()
    assert not finding.faults
    assert finding.notes == ("Main account: 2 entries totalling EUR\xa0-14,408.00 are not yet on a statement.",)


def test_an_account_that_cannot_be_compared_says_why_and_still_lists_its_entries(staff):
    add_savings()
    bring_in(camt(transaction("5.00", day="2026-03-02")))
    entries = [type_cost(march(2), minor).id for minor in range(1, 12)]
    db.session.commit()
    bank = staff.get("/bank/")
    assert "Not reconciled The statements for Main account do not show a balance." in text_in(bank, "compared-1000")
    assert "There are no statements for Savings." in text_in(bank, "compared-1001")
    assert leads_to(bank, f"/ledger/entries/{entries[9]}")
    assert not leads_to(bank, f"/ledger/entries/{entries[10]}")
    assert leads_to(staff.get("/bank/comparison"), f"/ledger/entries/{entries[10]}")
    point = closing_points(march(1))[0]
    assert not point.holds
    assert "begin after Sun 1 Mar 2026" in point.text


def test_money_from_before_the_first_statement_is_shown_only_while_it_may_explain_a_difference(staff):
    rent = type_cost(march(1), 70_00).id
    bring_statement(march(2), (march(2), -30_00, "Part of the rent"))
    db.session.commit()
    bank = staff.get("/bank/")
    assert figures(notices(bank, "warn", "compared-1000")) == ["70.00"]
    assert leads_to(bank, f"/ledger/entries/{rent}")
    assert not closing_points(march(2))[0].holds
    book_line(SYSTEM, list_open()[0].line, [EntryPart(rent, -30_00)])
    [main] = list_comparisons()
    assert (main.unexplained_minor, main.unconfirmed_minor, main.early) == (0, -40_00, [])


def test_an_entry_awaits_its_line_again_if_an_earlier_version_reversed_its_reversal(staff):
    bring_statement(march(1))
    entry = type_cost(march(1), 70_00)
    for awaited in (0, -70_00, 0, -70_00):
        entry = reverse_entry(SYSTEM, entry, booked_on=march(1), text="Slip", currency="EUR")
        [main] = list_comparisons()
        assert (main.unexplained_minor, main.unconfirmed_minor) == (0, awaited)


def test_only_what_an_earlier_version_left_in_a_closed_period_is_brought_forward(staff):
    bring_statement(march(3), (march(1), 5_00, "Tea"))
    type_cost(march(3), 1_00)
    last = type_cost(march(2), 2_00)
    db.session.add(EarlierBooks(last_entry_id=last.id, closed_through=march(2), is_linked=True))
    type_cost(march(2), 4_00)
    [main] = list_comparisons()
    assert (main.unexplained_minor, main.brought_minor, main.unconfirmed_minor) == (0, -2_00, -5_00)


def test_a_closed_account_is_shown_while_something_is_left_on_it(staff):
    savings = add_savings()
    bring_statement(march(1), iban=SAVINGS)
    close_account(SYSTEM, savings, on=march(5))
    assert [one.code for one in list_comparisons(march(4))] == [BANK, "1001"]
    assert [one.code for one in list_comparisons(march(5))] == [BANK]
    type_cost(march(9), 7_00, account="1001")
    assert list_comparisons()[1].unconfirmed_minor == -7_00


def test_the_check_fails_for_money_that_is_confirmed_twice_or_in_another_amount(staff):
    for line in bring_statement(march(1), (march(1), -5_00, "Tea"), (march(1), -5_00, "Milk")):
        book_line(SYSTEM, line, [AccountPart("6900", -5_00)])
    first, second = db.session.scalars(select(Clearing).order_by(Clearing.id))
    assert not check_clearings().faults
    second.entry_id = first.entry_id
    assert check_clearings().faults == (
        f"Entry {first.entry_id} moves -500 on account 1000, bank lines confirm -1000.",
    )
    db.session.execute(update(Clearing).values(amount_minor=-2_50))
    assert check_clearings().faults[1] == f"Bank line {line.id} confirms -250 on account 1000, not -500."


def test_without_statements_the_closing_asks_for_the_real_balances(staff):
    bring_statement(march(1))
    undo_import(SYSTEM, db.session.scalars(select(BankImport)).one())
    book_opening(SYSTEM, booked_on=march(1), document="Count", legs=[LegDraft(CASH_IN_HAND, 100_00)])
    type_cost(march(30), 70_00)
    type_cost(march(31), 9_00)
    db.session.commit()
    assert list_comparisons() == closing_points(march(30)) == []

    typed = {"last_on": "2026-03-30", "balance_1000": "-70"}
    answer = staff.post("/ledger/closings", data=typed | {"balance_1010": "much"})
    assert "much" in text_in(answer, "balance_1010-error")
    answer = staff.post("/ledger/closings", data=typed | {"balance_1010": "88"})
    assert answer.status_code == 422
    assert figures_in(answer, "points")[-3:] == ["88.00", "100.00", "12.00"]
    assert staff.post("/ledger/closings", data=typed | {"balance_1010": "100"}).status_code == 303
    assert db.session.scalars(select(Closing.remarks)).one() == ""


def test_correct_is_offered_to_those_who_may(app, at_d):
    [member], _invoices, _account = billed(1)
    bring_statement(march(1))
    entries = [
        type_cost(march(1), 5_00).id,
        record_payment(SYSTEM, member, received_on=march(1), amount_minor=9).entry_id,
    ]
    clients = [browse(app, factories.staff())]
    clients += [app.test_client().as_user(factories.officer(role)) for role in (Role.TREASURER, Role.AUDITOR)]
    for client, expected in zip(clients, (entries, entries[:1], []), strict=True):
        bank = client.get("/bank/")
        assert [key for key in entries if leads_to(bank, f"/bank/entries/{key}/correct")] == expected


def test_money_from_before_the_statements_awaits_no_line_when_it_is_corrected_after_closing(app, at_d):
    (one, other), _invoices, _account = billed(2)
    entry_id = record_payment(SYSTEM, one, received_on=march(1), amount_minor=50_00).entry_id
    bring_statement(march(2), opening=50_00)
    bring_statement(march(20), opening=50_00)
    close_period(SYSTEM, name="Spring", last_on=march(10), today=march(21))
    for parts in ([MemberPart(other.id, 50_00)], [MemberPart(one.id, 50_00)]):
        entry_id = correct_typed(SYSTEM, entry_id, parts)[0].entry_id
        for day in (10, 11):
            [main] = list_comparisons(march(day))
            assert (main.unexplained_minor, main.unconfirmed) == (0, [])


def test_a_real_balance_stands_in_for_statements_that_begin_later(staff):
    book_opening(SYSTEM, booked_on=march(1), document="Statement", legs=[LegDraft(BANK, 100_00)])
    bring_statement(march(20), opening=100_00)
    db.session.commit()
    assert staff.post("/ledger/closings", data={"last_on": march(19)}).status_code == 422
    assert staff.post("/ledger/closings", data={"last_on": march(19), "balance_1000": "100"}).status_code == 303


def test_the_upgrade_copes_with_how_the_first_releases_reversed_money(app, at_d, monkeypatch):
    """Their entries had no wording, a mistake was reversed on any day, and its line stayed booked."""
    [member], _invoices, _account = billed(1)
    monkeypatch.setattr(posting, "wording_of", lambda _text: None)
    [line] = bring_statement(march(20), (march(1), -5_00, "Tea"))
    [tea] = book_line(SYSTEM, line, [AccountPart("6900", -5_00)])
    reverse_entry(SYSTEM, get_entry(tea.entry_id), booked_on=march(2), text="Slip", currency="EUR")
    payment = record_payment(SYSTEM, member, received_on=march(3), amount_minor=9_00)
    record_return(SYSTEM, payment, on=march(8), reason="Slip")
    # Its period is closed, but its line may still come.
    rent = type_cost(march(1), 70_00)
    db.session.execute(delete(Clearing))
    db.session.add(
        EarlierBooks(last_entry_id=rent.id, last_booked_at=clock.now(), closed_through=march(9), is_linked=False)
    )

    assert link_earlier_books(dict)[0].startswith(f"Bank transaction {line.id} ")
    [main] = list_comparisons()
    assert [money.entry_id for money in main.unconfirmed] == [rent.id]
    assert (main.brought_minor, main.unexplained_minor, check_clearings().faults) == (5_00, 0, ())


def test_a_statement_covers_the_quiet_days_after_its_opening_balance(app, at_d):
    (member,), _invoices, _account = billed(1)
    for day in (15, 16):
        record_payment(SYSTEM, member, received_on=date(2026, 1, day), amount_minor=day * 100)
    lines = [":20:1", f":25:{IBAN}", ":60F:C260115EUR15,00", ":61:2607010701C5,00NTRFNONREF", ":62F:C260701EUR20,00"]
    bring_in("\n".join(lines).encode(), "savings.sta")
    (comparison,) = list_comparisons(date(2026, 3, 31))
    assert comparison.bank_minor == 15_00
    assert [money.minor for money in comparison.unconfirmed] == [16_00]


def test_a_missing_opening_balance_leads_to_its_form_on_the_right_day(staff):
    bring_statement(march(20), (march(10), 5_00, "Tea"), opening=8450_00)
    db.session.commit()
    [main] = list_comparisons()
    assert (main.opening_minor, main.opening_on < march(10)) == (8450_00, True)
    address = f"/ledger/entries/new?kind=opening&on={main.opening_on}&account={BANK}&minor=845000"
    assert leads_to(staff.get("/bank/"), address)
    form = staff.get(address).text
    assert f'value="{main.opening_on}"' in form
    assert 'value="8450.00"' in form
    book_opening(SYSTEM, booked_on=main.opening_on, document="Statement", legs=[LegDraft(BANK, 8450_00)])
    assert list_comparisons()[0].unexplained_minor == 0


def test_an_account_that_invoices_may_name_can_be_added_to_the_bank(app, at_d):
    billed(1)
    unknown_bank = "BE68 5390 0754 7034"
    assert add_account(SYSTEM, name="Other", number=unknown_bank, currency="EUR").number == checked_iban(unknown_bank)
