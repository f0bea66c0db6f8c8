"""Exclusions are proposed for what is unpaid as far as the bank is known, and no longer than that."""

from datetime import date, timedelta

import pytest

from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.queries.agreement import closing_points
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.declarations import report_units
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.payments import record_payment, reverse_payment
from govern.finance.dunning.actions.exclusions import propose_exclusions
from govern.finance.dunning.queries import preview
from govern.kernel.actor import SYSTEM
from govern.overview.handlers.exclusions import end_exclusions
from govern.people.members.actions.status import move_member
from govern.people.members.rules.status import MemberStatus
from govern.tasks.models import Task, TaskEvent
from tests.support.banking import billed, bring_in, camt, transaction
from tests.support.dues import on_day
from tests.support.reminders import remind_debtors

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)


def tasks():
    """(title, state) of each task."""
    return [tuple(row) for row in db.session.execute(db.select(Task.title, Task.state).order_by(Task.id))]


@pytest.fixture
def late(app, at_d):
    """A clinic that owes its dues since February."""
    (member,), _invoices, _account = billed(1)
    remind_debtors()
    return member


def up_to_date():
    """A statement of yesterday, on which nobody paid."""
    day = (TODAY - timedelta(days=1)).isoformat()
    bring_in(camt(transaction("-5.00", "charges", day=day)))


def test_nobody_is_proposed_while_the_bank_is_not_up_to_date(late):
    propose_exclusions()
    assert tasks() == []
    up_to_date()
    propose_exclusions()
    assert tasks() == [("Refer to the board: exclusion of Clinic Aurora", "open")]


def test_who_has_left_is_not_excluded_and_its_debt_is_not_forgotten(late):
    up_to_date()
    move_member(SYSTEM, late, MemberStatus.RESIGNED, on=TODAY, reason="Letter")
    propose_exclusions()
    assert tasks() == [("Decide what to do about the debt owed by Clinic Aurora", "open")]


@pytest.mark.parametrize(
    ("left", "title"),
    [
        (1, "Refer to the board: 2 members in arrears"),
        (2, "Refer to the board: exclusion of {last}"),
        (3, "Decide what to do about the debts of 3 former members"),
    ],
)
def test_former_members_among_many_are_named_but_not_for_exclusion(app, at_d, left, title):
    members, _invoices, _account = billed(3)
    remind_debtors()
    up_to_date()
    for member in members[:left]:
        move_member(SYSTEM, member, MemberStatus.RESIGNED, on=TODAY, reason="Letter")
    propose_exclusions()
    assert tasks() == [(title.format(last=members[-1].name), "open")]
    to_exclude, _word, debts = db.session.scalars(db.select(Task.detail)).one().rpartition("exclusion")
    assert [member for member in members if member.name in to_exclude] == list(members[left:])
    assert [member for member in members if member.name in debts] == list(members[:left])


def test_the_task_ends_when_the_dues_are_paid_and_comes_back_with_them(late):
    up_to_date()
    propose_exclusions()
    end_exclusions()
    assert [state for _title, state in tasks()] == ["open"]
    payment = record_payment(SYSTEM, late, received_on=TODAY, amount_minor=1560_00)
    end_exclusions()
    propose_exclusions()
    assert [state for _title, state in tasks()] == ["cancelled"]
    reverse_payment(SYSTEM, payment, on=TODAY, reason="Returned")
    propose_exclusions()
    assert [state for _title, state in tasks()] == ["cancelled", "open"]


def test_many_are_one_task_that_names_only_those_who_still_owe(app, at_d):
    members, _invoices, _account = billed(3)
    remind_debtors()
    up_to_date()
    propose_exclusions()
    assert tasks() == [("Refer to the board: 3 members in arrears", "open")]
    assert "Clinic Aurora (EUR\xa01,560.00, 265 days overdue)" in db.session.scalars(db.select(Task.detail)).one()
    for number, member in enumerate(members, 1):
        record_payment(SYSTEM, member, received_on=TODAY, amount_minor=1560_00)
        end_exclusions()
        propose_exclusions()
        details = db.session.scalars(db.select(Task.detail).filter_by(state="open")).all()
        assert [[one.name in detail for one in members] for detail in details] == (
            [[False] * number + [True] * (3 - number)] if number < len(members) else []
        )


def test_a_missing_statement_is_told_with_its_account(late):
    up_to_date()
    assert preview(TODAY, "EUR").stopped == ""
    add_account(SYSTEM, name="Savings", number="NL91ABNA0417164300", currency="EUR")
    assert "There are no bank statements for Savings." in preview(TODAY, "EUR").stopped
    assert closing_points(TODAY)[1].text.startswith("Savings: not reconciled")


def test_who_pays_the_older_of_two_years_is_put_before_the_board_again(app, at_d):
    (late,), _invoices, _account = billed(1)
    today = date(2027, 12, 1)
    with on_day(today):
        report_units(SYSTEM, late, year=2027, units=6, reported_on=date(2026, 12, 1))
        open_year(SYSTEM, 2027)
        issue_invoices(SYSTEM, 2027, issued_on=date(2027, 1, 10))
        remind_debtors()
        bring_in(camt(transaction("-5.00", "charges", day="2027-11-30")))
        propose_exclusions()
        record_payment(SYSTEM, late, received_on=today, amount_minor=1560_00)
        end_exclusions()
        propose_exclusions()
    assert [state for _title, state in tasks()] == ["cancelled", "open"]
    assert any("you will get a new task" in note for note in db.session.scalars(db.select(TaskEvent.note)))
