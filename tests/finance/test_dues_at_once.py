"""Two bookings at once. PostgreSQL only: on SQLite writers stand in line from their first read."""

import threading
from contextlib import suppress
from contextvars import copy_context
from datetime import date
from functools import partial

import pytest
from sqlalchemy import event, func, select

from govern.extensions import db
from govern.finance.banking.actions.booking import book_line
from govern.finance.banking.actions.corrections import correct_line, record_return
from govern.finance.banking.actions.imports import undo_import
from govern.finance.banking.actions.posting import return_payment
from govern.finance.banking.actions.proposals import book_certain
from govern.finance.banking.actions.reopening import follow_reversals
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.rules.parts import MemberPart
from govern.finance.dues.actions.accounts import recompute_accounts
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.declarations import take_up
from govern.finance.dues.actions.invoicing import issue_invoices
from govern.finance.dues.actions.movements import cancel_movement, refund, reverse_movement
from govern.finance.dues.actions.payments import record_payment, record_payments, reverse_payment, reverse_payments
from govern.finance.dues.actions.requests import ask_relief
from govern.finance.dues.actions.restoring import restore_payment
from govern.finance.dues.actions.votes import tell_changed_votes
from govern.finance.dues.models import Assessment, DuesRequest, Payment, Relief
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.invoices.models import Invoice
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import PREPAYMENTS, RECEIVABLES
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.people.members.models import Member
from tests.support.banking import bring_in, camt, transaction

pytestmark = [pytest.mark.ci, pytest.mark.postgresql]

DAY = date(2026, 1, 15)
SOON = 60


@pytest.fixture(params=["postgresql"])
def engine_name(request):
    return request.param


@pytest.fixture
def books(app, cluster):
    open_year(SYSTEM, 2026)
    db.session.commit()
    return app


def meanwhile(app, act):
    """Start ``act`` in a transaction of its own, which this transaction keeps waiting; returns how to let it end."""
    refused = []

    def work():
        with app.app_context():
            try:
                act()
                db.session.commit()
            except RuleBrokenError as error:
                refused.append(error)
            finally:
                db.session.remove()

    other = threading.Thread(target=copy_context().run, args=(work,))
    other.start()
    other.join(1)
    assert other.is_alive(), "it did not wait"

    def end():
        db.session.commit()
        other.join(SOON)
        assert not other.is_alive()
        return refused

    return end


def test_a_year_is_billed_once(books):
    issued = issue_invoices(SYSTEM, 2026, issued_on=DAY)
    meanwhile(books, lambda: issue_invoices(SYSTEM, 2026, issued_on=DAY))()
    assert db.session.scalar(select(func.count()).select_from(Invoice)) == len(issued) == 24


def test_two_payments_at_once_pay_no_more_than_is_owed(books):
    issue_invoices(SYSTEM, 2026, issued_on=DAY)
    db.session.commit()
    key = db.session.scalars(select(Member.id).order_by(Member.id)).first()

    def pay():
        record_payment(SYSTEM, db.session.get_one(Member, key), received_on=DAY, amount_minor=owed)

    owed = standing_of(key, DAY).owed_minor
    pay()
    meanwhile(books, pay)()
    assert balance_of(RECEIVABLES, member_id=key) == 0
    assert balance_of(PREPAYMENTS, member_id=key) == -owed


def test_a_payment_is_taken_back_once(books):
    key = db.session.scalars(select(Member.id).order_by(Member.id)).first()
    record_payment(SYSTEM, db.session.get_one(Member, key), received_on=DAY, amount_minor=500)
    db.session.commit()

    def take_back():
        reverse_payment(SYSTEM, db.session.scalars(select(Payment)).one(), on=DAY, reason="Returned by the bank")

    take_back()
    (refused,) = meanwhile(books, take_back)()
    assert "already been reversed" in str(refused)
    assert balance_of(RECEIVABLES, member_id=key) == balance_of(PREPAYMENTS, member_id=key) == 0


def test_a_year_opened_twice_at_once_assesses_nobody_twice(books):
    made = open_year(SYSTEM, 2027)
    end = meanwhile(books, lambda: open_year(SYSTEM, 2027))
    assert end() == []
    assert db.session.scalar(select(func.count()).select_from(Assessment).where(Assessment.year == 2027)) == len(made)


def test_a_request_is_made_once_and_taken_up_once(books):
    issue_invoices(SYSTEM, 2026, issued_on=DAY)
    db.session.commit()
    key = db.session.scalars(select(Member.id).order_by(Member.id)).first()
    late = date(2026, 11, 20)
    plan = {"kind": ReliefKind.PLAN, "parts": 3, "valid_from": date(2026, 12, 1), "reason": "Roof", "today": late}

    def ask():
        return ask_relief(SYSTEM, db.session.get_one(Member, key), **plan)

    def take():
        return take_up(SYSTEM, db.session.scalars(select(DuesRequest)).one(), db.session.get_one(Member, key))

    ask()
    assert len(meanwhile(books, ask)()) == 1
    take()
    assert len(meanwhile(books, take)()) == 1
    assert db.session.scalar(select(func.count()).select_from(Relief)) == 1


def test_no_action_reads_the_books_before_it_has_their_lock(office):
    office.pay("M001", "2000")
    run = bring_in(camt(transaction("5.00")))
    line = list_open()[0].line
    payment = get_payment(1)
    member = payment.member
    how = {"on": date(2026, 3, 1), "reason": "Why not"}
    movement = refund(SYSTEM, member, amount_minor=1, **how)
    actions = [
        partial(book_line, SYSTEM, line, [MemberPart(1, 5_00)]),
        partial(correct_line, SYSTEM, line, []),
        partial(book_certain, SYSTEM, []),
        partial(undo_import, SYSTEM, run),
        partial(follow_reversals, SYSTEM, 0),
        partial(record_payment, SYSTEM, member, received_on=DAY, amount_minor=1),
        partial(record_payments, SYSTEM, []),
        partial(refund, SYSTEM, member, amount_minor=1, **how),
        partial(reverse_movement, SYSTEM, movement, **how),
        partial(cancel_movement, SYSTEM, movement, **how),
        partial(return_payment, SYSTEM, payment, **how),
        partial(restore_payment, SYSTEM, payment, reason="A slip"),
        partial(record_return, SYSTEM, payment, **how),
        partial(reverse_payment, SYSTEM, payment, **how),
        partial(reverse_payments, SYSTEM, [], reason="A slip"),
        partial(recompute_accounts, SYSTEM, [1], on=DAY),
        partial(tell_changed_votes),
    ]
    statements = []
    event.listen(db.session.connection(), "before_cursor_execute", lambda *sent: statements.append(sent[2]))
    for action in actions:
        db.session.flush()
        statements.clear()
        with suppress(RuleBrokenError):
            action()
        first = next(statement for statement in statements if "FROM cluster" not in statement)
        assert "pg_advisory_xact_lock" in first, action.func
