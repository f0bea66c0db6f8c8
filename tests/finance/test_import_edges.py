"""What balances prove about a file, and what importing and undoing count, keep and log."""

import pytest

from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.corrections import correct_line
from govern.finance.banking.actions.imports import confirm_import, undo_import, upload_statement
from govern.finance.banking.actions.past import import_past
from govern.finance.banking.queries.imports import read_parts
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.stretches import load_stretches, stretch_of
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.banking.rules.identity import Stretch
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.services.audit.queries.entries import find_last_entry
from tests.support.banking import IBAN, SAVINGS, add_savings, balances, bring_in, camt, transaction
from tests.support.bookings import book_account
from tests.support.march import arrives, booked, on

pytestmark = [pytest.mark.ci, pytest.mark.usefixtures("clinics"), pytest.mark.postgresql_in_all]


def statement(day, opening, minor, closing, iban=IBAN):
    entry = transaction(f"{minor / 100:.2f}", "Taxi", day=on(day))
    account = f"<Acct><Id><IBAN>{iban}</IBAN></Id><Ccy>EUR</Ccy></Acct>"
    return f"<Stmt><Id>1</Id>{account}{balances(opening, closing, on(day))}{entry}</Stmt>"


def file_of(*statements):
    schema = "urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"
    return f'<Document xmlns="{schema}"><BkToCstmrStmt>{"".join(statements)}</BkToCstmrStmt></Document>'.encode()


def statements_in(content, **given):
    [part] = read_parts(content, given)
    return part.file.statements


@pytest.mark.parametrize(
    ("statements", "expected"),
    [
        ([(7, 80, -80, 0), (5, 0, 50, 50), (6, 50, 30, 80)], Stretch(on(5), 0, on(7), 0)),
        ([(5, 10, 50, 60), (6, 60, 30, 90)], Stretch(on(5), 10, on(6), 90)),
        ([(5, 10, 50, 60), (6, 61, 30, 91)], None),
        ([(5, 10, 50, 60), (6, 60, 30, 91)], None),
    ],
    ids=["out of order", "in order", "gap", "wrong sum"],
)
def test_a_file_proves_the_same_before_and_after_its_import(statements, expected):
    content = file_of(*[statement(*given) for given in statements])
    assert stretch_of(statements_in(content)) == expected
    run = bring_in(content)
    assert load_stretches([run.id]).get((run.id, 1)) == expected


def test_statements_of_one_day_with_the_newest_first_add_nothing_twice():
    morning, noon, evening = statement(5, 100, -10, 90), statement(5, 90, -20, 70), statement(5, 70, -30, 40)
    bring_in(file_of(morning, noon))
    assert bring_in(file_of(evening, noon, morning)).new_movements == 1


def test_each_account_of_each_import_has_its_own_days_and_balances():
    savings = add_savings()
    run = bring_in(file_of(statement(5, 10, 50, 60), statement(8, 0, 7, 7, SAVINGS)))
    bring_in(file_of(statement(9, 60, 5, 65)))
    assert load_stretches([run.id]) == {
        (run.id, 1): Stretch(on(5), 10, on(5), 60),
        (run.id, savings.id): Stretch(on(8), 0, on(8), 7),
    }


def test_a_table_without_a_currency_is_read_in_that_of_its_account():
    account = add_account(SYSTEM, name="Tokyo", number=SAVINGS, currency="JPY")
    table = b"Date,Description,Amount\n2026-03-05,Taxi,-20"
    assert statements_in(table, account_id=account.id)[0].debits_minor == 20
    assert statements_in(table)[0].debits_minor == 20_00


@pytest.mark.parametrize(("choice", "counts"), [({}, (1, 1)), ({"with_alike": True}, (2, 0))])
def test_a_transaction_that_only_seems_known_is_counted_as_the_person_chose(choice, counts):
    arrives(-20_00, "Taxi")
    table = b"Date,Description,Amount\n2026-03-10,Card,-20.00\n2026-03-11,Fee,-6.00"
    run = upload_statement(SYSTEM, file_name="march.csv", content=table, given={})
    confirm_import(SYSTEM, run, **choice)
    assert (run.new_movements, run.known_movements) == counts
    assert len(list_open()) == 1 + run.new_movements
    assert find_last_entry("bank_file.imported").object_id == str(run.id)


def test_undoing_an_import_leaves_other_imports_and_their_bookings_alone():
    booked(-50_00)
    kept = arrives(-60_00)
    run = upload_statement(SYSTEM, file_name="a.xml", content=camt(transaction("-7.00", day=on(20))), given={})
    with pytest.raises(RuleBrokenError, match="does not exist"):
        undo_import(SYSTEM, run)
    confirm_import(SYSTEM, run)
    line = list_open()[-1].line
    book_account(line)
    correct_line(SYSTEM, line, [])
    undo_import(SYSTEM, run)
    assert (list_open(), list_unconfirmed()) == ([kept], [])
    assert find_last_entry("bank_file.undone").object_id == str(run.id)
    with pytest.raises(RuleBrokenError, match="already been undone"):
        undo_import(SYSTEM, run)


def test_past_payments_are_recorded_oldest_first_and_answer_only_for_their_own_row():
    def put(*rows):
        content = "\n".join(["Paid on;Member;Amount;Text", *rows]).encode()
        run, _plan = import_past(SYSTEM, file_name="old.csv", content=content, given={}, today=on(31))
        return run

    run = put("2026-03-09;M001;10;a", "2026-03-05;M001;20;b", "2026-03-05;M001;30;c")
    entries = sorted(list_unconfirmed(), key=lambda entry: entry.entry_id)
    assert [entry.minor for entry in entries] == [20_00, 30_00, 10_00]
    assert (run.payments, run.content) == (3, None)
    assert find_last_entry("past_payments.imported").object_id == str(run.id)
    assert put("2026-03-09;M001;10;another").payments == 1
