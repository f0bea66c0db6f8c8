"""The treasurer is asked once which way the money of a table went, and what came in wrongly is not added twice."""

from datetime import UTC, datetime

import pytest
from sqlalchemy import select

from govern.bankfiles.csvfile import read_csv
from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.actions.imports import answer_directions, confirm_import, undo_import, upload_statement
from govern.finance.banking.models import BankMovement
from govern.finance.banking.queries.previews import preview_of
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from tests.support import factories
from tests.support.banking import IBAN, bring_in

pytestmark = pytest.mark.ci

HEAD = "Date;Description;Amount;Qq\n"
SEPTEMBER = (HEAD + "14.09.2026;Dues Cinar;15.000,00;A\n16.09.2026;Refund Cinar;350,00;B\n").encode()
OCTOBER = (HEAD + "14.10.2026;Printer;70,00;B\n").encode()


@pytest.fixture(autouse=True)
def account(lite_app):
    with clock.frozen_at(datetime(2026, 11, 3, 9, tzinfo=UTC)):
        factories.cluster()
        add_account(SYSTEM, name="Main", number="123456", currency="EUR")
        yield


def stored():
    return db.session.scalars(select(BankMovement.amount_minor).order_by(BankMovement.booked_on)).all()


def bring_in_saying(content, given=None, **directions):
    run = upload_statement(SYSTEM, file_name="bank.csv", content=content, given=given or {})
    questions = preview_of(content, given or {}).questions
    answer_directions(SYSTEM, run, {question.key: directions[question.label] for question in questions})
    confirm_import(SYSTEM, run)
    return run


def test_nothing_is_imported_while_a_question_is_open():
    with pytest.raises(RuleBrokenError, match="First choose"):
        bring_in(SEPTEMBER)
    assert stored() == []


def test_the_answer_holds_for_the_next_file_until_its_import_is_undone():
    first = bring_in_saying(SEPTEMBER, A=1, B=-1)
    second = bring_in(OCTOBER)
    assert stored() == [15_000_00, -350_00, -70_00]
    undo_import(SYSTEM, second)
    undo_import(SYSTEM, first)
    assert len(preview_of(OCTOBER, {}).open_questions) == 1


def test_another_account_is_asked_again():
    bring_in_saying(SEPTEMBER, A=1, B=-1)
    savings = add_account(SYSTEM, name="Savings", number="654321", currency="EUR")
    assert len(preview_of(OCTOBER, {"account_id": savings.id}).open_questions) == 1


def test_lines_that_were_stored_with_the_wrong_sign_are_named_and_not_added_twice():
    wrong = bring_in_saying(SEPTEMBER, A=-1, B=1)
    turkish = SEPTEMBER.replace(b"Qq", "Borç/Alacak".encode()) + b"17.09.2026;Dues Lale;900,00;A\n"
    preview = preview_of(turkish, {})
    assert (preview.known, preview.new) == (2, 1)
    named = [str(warning) for warning in preview.warnings]
    assert len(named) == 2
    assert "Dues Cinar" in named[0]
    assert "Refund Cinar" in named[1]
    undo_import(SYSTEM, wrong)
    bring_in(turkish)
    assert stored() == [15_000_00, -350_00, 900_00]


def test_a_payment_and_its_return_on_the_same_day_stay_two():
    morning = b"Date;Description;Amount\n14.09.2026;Dues Cinar;+500,00\n"
    bring_in(morning)
    run = bring_in(morning + b"14.09.2026;Dues Cinar;-500,00\n")
    assert (sorted(stored()), run.warnings) == ([-500_00, 500_00], "[]")


def test_a_file_that_came_in_with_a_word_for_no_reference_is_still_recognised(monkeypatch):
    content = b"Date;Description;Amount;End to end id\n14.09.2026;Printer;-500,00;NOTPROVIDED\n"
    with monkeypatch.context() as earlier_version:
        earlier_version.setattr("govern.bankfiles.placeholders.NO_REFERENCE", frozenset())
        bring_in(content)
    preview = preview_of(content, {})
    assert (preview.known, preview.new) == (1, 0)


def test_the_signs_of_a_credit_card_can_be_turned_and_stay_so_for_its_next_statement():
    head = "Date,Description,Amount,Balance\n"
    card = (head + "2026-09-01,Fee,5.00,5.00\n2026-09-14,Flight,310.00,315.00\n2026-09-20,Paid,-315.00,0.00").encode()
    run = bring_in_saying(card, **{"": -1, "-": 1})
    assert (stored(), run.warnings) == ([-5_00, -310_00, 315_00], "[]")
    preview = preview_of((head + "2026-10-01,Fee,5.00,5.00\n2026-10-02,Paid,-2.00,3.00").encode(), {})
    [previewed] = preview.statements
    assert [row.entry.amount_minor for row in previewed.entries] == [-5_00, 2_00]
    assert previewed.statement.closing_minor == -3_00
    assert [question.is_said_by_person for question in preview.questions] == [True, True]


def test_an_answer_for_want_of_proof_does_not_overrule_a_later_balance():
    head = "Date,Description,Amount,Balance\n"
    bring_in_saying((head + "2026-09-01,Dues,500.00,500.00").encode(), **{"": 1})
    bring_in((head + "2026-10-01,Rent,50.00,450.00\n2026-10-02,Paper,10.00,440.00").encode())
    assert stored() == [500_00, -50_00, -10_00]


SIGNED = b"Date,Description,Amount,Balance\n2026-09-01,Dues,50.00,150.00\n2026-09-02,Rent,-20.00,130.00"
ONE_LINE = b"Date,Description,Amount,Balance\n2026-10-01,Dues,7.00,137.00"


def test_signs_and_balances_need_no_question_for_an_account_with_an_iban_nor_does_its_next_single_line():
    given = {"account_id": add_account(SYSTEM, name="Giro", number=IBAN, currency="EUR").id}
    assert preview_of(ONE_LINE, given).open_questions
    for content in (SIGNED, ONE_LINE):
        confirm_import(SYSTEM, upload_statement(SYSTEM, file_name="bank.csv", content=content, given=given))
    assert stored() == [50_00, -20_00, 7_00]


@pytest.mark.parametrize("direction", [1, -1])
def test_an_answer_about_signs_holds_for_a_file_of_one_line(direction):
    assert preview_of(SIGNED, {}).open_questions
    bring_in_saying(SIGNED, **{"": direction, "-": -direction})
    bring_in(ONE_LINE)
    assert stored()[-1] == direction * 7_00


def test_a_is_money_in_under_the_short_turkish_heading():
    [statement] = read_csv(SEPTEMBER.replace(b"Qq", b"B/A"), {"currency": "TRY"}).statements
    assert [entry.amount_minor for entry in statement.entries] == [15_000_00, -350_00]
    assert statement.warnings == ()
