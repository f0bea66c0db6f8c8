# ruff: noqa: S608 - statements of a tamperer
"""Funds, entries by hand, and periods that stay closed whoever tries."""

import threading
from contextvars import copy_context
from datetime import date, timedelta

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from sqlalchemy import text

from govern.extensions import db
from govern.finance.ledger.actions.chart import add_account, add_fund, close_account, close_fund, rename_account
from govern.finance.ledger.actions.manual_entries import book_by_hand, book_opening, reverse_by_hand
from govern.finance.ledger.actions.periods import ask_reopening, close_period, reopen_period
from govern.finance.ledger.actions.posting import post_entry
from govern.finance.ledger.models import Account, Closing, Entry, Fund
from govern.finance.ledger.queries.balances import balance_of, trial_balance
from govern.finance.ledger.queries.invariants import CHECKS
from govern.finance.ledger.queries.periods import closed_through, points_of_books
from govern.finance.ledger.rules.chart import BANK, OPENING_BALANCES, RECEIVABLES, AccountKind, FundKind
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import SYSTEM, Capacity, Role
from govern.kernel.errors import InputError, RuleBrokenError
from tests.support import factories
from tests.support.client import refused_by_database
from tests.support.selection import examples

pytestmark = pytest.mark.postgresql_in_all

DAY, END, TODAY = date(2025, 5, 2), date(2025, 12, 31), date(2026, 11, 20)
GRANT = [LegDraft(BANK, 90_00, fund="g1"), LegDraft("4200", -90_00, fund="g1")]


@pytest.fixture
def books(app, at_d):
    factories.cluster()
    add_fund(SYSTEM, code="G1", name="Tourism grant", kind=FundKind.GRANT)
    db.session.commit()


@pytest.fixture
def two(books):
    staff = factories.actor_of(factories.staff(), Capacity.STAFF, Role.SECRETARIAT)
    treasurer = factories.actor_of(factories.officer(Role.TREASURER), Capacity.OFFICE, Role.TREASURER)
    db.session.commit()
    return staff, treasurer


def book(legs=GRANT, on=DAY, actor=SYSTEM, **given):
    return book_by_hand(actor, booked_on=on, text="Grant", document="Letter 7", legs=legs, **given)


def shut(actor=SYSTEM, last_on=END):
    closing = close_period(actor, name="2025", last_on=last_on, today=TODAY, points=points_of_books(last_on))
    db.session.commit()
    return closing


def refused(statement, match):
    with refused_by_database(match):
        db.session.execute(text(statement))
    db.session.rollback()


def test_every_fund_balances_for_itself_in_the_rule_and_in_the_database(books):
    across = [LegDraft(BANK, 5, fund="g1"), LegDraft("4200", -5)]
    with pytest.raises(RuleBrokenError, match="Debits and credits must be equal in each fund"):
        book(across)
    entry = Entry(booked_on=DAY, text="x", source="test", recorded_at=factories.clock.now())
    db.session.add(entry)
    db.session.flush()
    for fund, minor in (("g1", 5), ("dues", -5)):
        db.session.execute(
            text(
                "INSERT INTO leg (entry_id, account_code, minor, currency, fund_code) "
                f"VALUES ({entry.id}, '1000', {minor}, 'EUR', '{fund}')"
            )
        )
    refused(f"UPDATE entry SET posted = true WHERE id = {entry.id}", "two legs or more whose sum is 0")
    moved = [
        LegDraft(BANK, 5, fund="g1"),
        LegDraft("1900", -5, fund="g1"),
        LegDraft("1900", 5),
        LegDraft(BANK, -5),
    ]
    book(moved)
    assert {row.code: row.balance for row in trial_balance(fund="g1")} == {BANK: 5, "1900": -5}


@pytest.mark.parametrize(
    ("given", "error", "match"),
    [
        (
            {"legs": [LegDraft(RECEIVABLES, 5), LegDraft(BANK, -5)]},
            RuleBrokenError,
            "Invoices and payments are posted to account",
        ),
        ({"legs": [LegDraft("9999", 5), LegDraft(BANK, -5)]}, InputError, "no open account with the code 9999"),
        (
            {"legs": [LegDraft(BANK, 5, fund="x"), LegDraft("4200", -5, fund="x")]},
            InputError,
            "no open fund with the code x",
        ),
        ({"document": " "}, InputError, "Enter the name of the document"),
        ({"text": ""}, InputError, "Enter a description of the entry"),
    ],
)
def test_what_is_not_booked_by_hand(books, given, error, match):
    values = {"booked_on": DAY, "text": "t", "document": "d", "legs": GRANT}
    with pytest.raises(error, match=match):
        book_by_hand(SYSTEM, **values | given)


def test_an_entry_by_hand_is_reversed_once_and_others_where_they_were_made(books):
    entry = book()
    again = reverse_by_hand(SYSTEM, entry, booked_on=DAY, reason="Wrong account")
    assert again.reverses_id == entry.id
    assert balance_of(BANK) == 0
    with pytest.raises(RuleBrokenError, match="This entry has already been reversed"):
        reverse_by_hand(SYSTEM, entry, booked_on=DAY, reason="Again")
    other = post_entry(SYSTEM, booked_on=DAY, text="x", source="2026-0001", currency="EUR", legs=GRANT)
    with pytest.raises(RuleBrokenError, match="not a manual entry"):
        reverse_by_hand(SYSTEM, other, booked_on=DAY, reason="No")


def test_opening_balances_are_balanced_by_equity_in_each_fund(books):
    book_opening(
        SYSTEM, booked_on=DAY, document="Accounts 2024", legs=[LegDraft(BANK, 70), LegDraft(BANK, 30, fund="g1")]
    )
    assert balance_of(OPENING_BALANCES) == -100
    assert [row.balance for row in trial_balance(fund="g1")] == [30, -30]


def test_accounts_and_funds_are_closed_not_removed(books):
    own = add_account(SYSTEM, code="6210", name="Printing", kind=AccountKind.EXPENSE)
    book([LegDraft("6210", 5), LegDraft(BANK, -5)])
    close_account(SYSTEM, own, on=DAY)
    with pytest.raises(InputError, match="no open account with the code 6210"):
        book([LegDraft("6210", 5), LegDraft(BANK, -5)])
    savings = add_account(SYSTEM, code="1020", name="Savings", kind=AccountKind.ASSET, cash=True)
    book([LegDraft("1020", 5), LegDraft(BANK, -5)])
    with pytest.raises(RuleBrokenError, match="Transfer it first"):
        close_account(SYSTEM, savings, on=DAY)
    with pytest.raises(RuleBrokenError, match="cannot be closed"):
        close_account(SYSTEM, db.session.get(Account, BANK), on=DAY)
    entry = book()
    with pytest.raises(RuleBrokenError, match=r"There is still a balance of EUR\s90\.00"):
        close_fund(SYSTEM, db.session.get(Fund, "g1"), on=DAY)
    reverse_by_hand(SYSTEM, entry, booked_on=DAY, reason="Not granted")
    close_fund(SYSTEM, db.session.get(Fund, "g1"), on=DAY)
    with pytest.raises(InputError, match="no open fund with the code g1"):
        book()
    db.session.commit()
    for statement in (
        "DELETE FROM account WHERE code = '6210'",
        "UPDATE account SET kind = 'asset' WHERE code = '6210'",
        "UPDATE account SET code = '6211' WHERE code = '6200'",
    ):
        refused(statement, "stands in the books")


@pytest.mark.parametrize(
    ("given", "match"),
    [
        ({"code": ""}, "capital letters, digits"),
        ({"code": "1 2"}, "capital letters, digits"),
        ({"name": " "}, "Enter a name"),
        ({"code": "1000"}, "already exists"),
        ({"cash": True}, "Only an asset"),
    ],
)
def test_an_account_nobody_can_add(books, given, match):
    with pytest.raises((InputError, RuleBrokenError), match=match):
        add_account(SYSTEM, **{"code": "77", "name": "x", "kind": AccountKind.INCOME} | given)


def test_a_closed_period_refuses_create_edit_delete_and_relabel(books):
    entry, before = book(), trial_balance(END)
    shut()
    assert closed_through() == END
    with pytest.raises(RuleBrokenError, match="closed up to Wed 31 Dec 2025"):
        book(on=END)
    with pytest.raises(RuleBrokenError, match="closed up to"):
        reverse_by_hand(SYSTEM, entry, booked_on=END, reason="x")
    with pytest.raises(RuleBrokenError, match="already closed up to Wed 31 Dec 2025"):
        shut()
    values = "(booked_on, text, source, recorded_at, posted) VALUES ('2025-06-01', 'x', 'x', '2026-01-01', false)"
    refused(f"INSERT INTO entry {values}", "period is closed")
    refused(f"UPDATE entry SET text = 'other' WHERE id = {entry.id}", "never changes|period is closed")
    refused(f"DELETE FROM entry WHERE id = {entry.id}", "never")
    refused("UPDATE account SET name = 'Gold' WHERE code = '1000'", "stands in the books")
    refused("UPDATE fund SET name = 'Gold' WHERE code = 'g1'", "stands in the books")
    db.session.execute(text("UPDATE account SET name = 'Payroll' WHERE code = '6000'"))
    late = Entry(booked_on=date(2026, 2, 1), text="x", source="x", recorded_at=factories.clock.now())
    db.session.add(late)
    db.session.commit()
    refused(f"UPDATE entry SET booked_on = '2025-06-01' WHERE id = {late.id}", "period is closed")
    assert trial_balance(END) == before


@pytest.mark.parametrize("engine_name", ["sqlite"])
@pytest.mark.parametrize("guarded", [True, False])
def test_replacing_rows_opens_no_closed_period(books, guarded):
    entry = book()
    closing = shut()
    if not guarded:
        db.session.execute(text("PRAGMA recursive_triggers=OFF"))
    head = "INSERT OR REPLACE INTO entry (id, booked_on, text, source, recorded_at, posted)"
    refused(f"{head} VALUES ({entry.id}, '2026-05-01', 'x', 'x', '2026-01-01', 0)", "never|closed")
    refused(f"{head} VALUES (900, '2025-05-01', 'x', 'x', '2026-01-01', 0)", "period is closed")
    refused("INSERT OR REPLACE INTO account (code, name, kind, cash) VALUES ('1000', 'Gold', 'asset', 1)", "already")
    refused("INSERT OR REPLACE INTO fund (code, name, kind) VALUES ('g1', 'Gold', 'grant')", "already")
    columns = ", ".join(column.name for column in Closing.__table__.columns)
    values = columns.replace("last_on", "'2024-01-01'")
    refused(
        f"INSERT OR REPLACE INTO closing ({columns}) SELECT {values} FROM closing WHERE id = {closing.id}",
        "never replaced|one after the other|constraint",
    )
    db.session.execute(text("PRAGMA recursive_triggers=ON"))
    db.session.rollback()


@pytest.mark.parametrize("engine_name", ["postgresql"])
def test_closings_are_not_truncated(books):
    for table in ("closing CASCADE", "fund CASCADE", "account CASCADE", "voucher"):
        refused(f"TRUNCATE {table}", "never changed or removed")


def test_a_closing_changes_only_by_two_persons(two):
    staff, treasurer = two
    book()
    closing = shut(staff)
    refused(
        f"DELETE FROM closing WHERE id = {closing.id}",
        "never removed",
    )
    refused(f"UPDATE closing SET last_on = '2024-12-31' WHERE id = {closing.id}", "only by being reopened")
    refused(f"UPDATE closing SET reopened_at = '2026-01-01' WHERE id = {closing.id}", "two_persons")
    with pytest.raises(RuleBrokenError, match="There is no pending request"):
        reopen_period(treasurer, closing)
    with pytest.raises(InputError, match="Enter a reason for reopening"):
        ask_reopening(staff, closing, reason=" ")
    ask_reopening(staff, closing, reason="An invoice was forgotten")
    with pytest.raises(RuleBrokenError, match="second person"):
        reopen_period(staff, closing)
    reopen_period(treasurer, closing)
    db.session.commit()
    assert closed_through() is None
    refused(f"UPDATE closing SET reopened_at = NULL WHERE id = {closing.id}", "only by being reopened")
    book()
    assert shut(treasurer).entries == 2
    with pytest.raises(RuleBrokenError, match="last closed period"):
        ask_reopening(staff, closing, reason="Again")


def test_only_the_newest_closing_is_reopened(two):
    staff, _treasurer = two
    first = shut(staff, date(2024, 12, 31))
    second = shut(staff)
    assert second.first_on == date(2025, 1, 1)
    with pytest.raises(RuleBrokenError, match="last closed period"):
        ask_reopening(staff, first, reason="x")
    values = "asked_by_id = 1, reason = 'x', reopened_by_id = 2, reopened_at = '2026-01-01'"
    refused(f"UPDATE closing SET {values} WHERE id = {first.id}", "newest first")


def test_what_stands_against_closing(books):
    entry = Entry(booked_on=DAY, text="x", source="x", recorded_at=factories.clock.now())
    db.session.add(entry)
    db.session.flush()
    with pytest.raises(RuleBrokenError, match="Every entry has been posted"):
        shut()
    with pytest.raises(RuleBrokenError, match="You can only close a period after its last day"):
        close_period(SYSTEM, name="x", last_on=TODAY, today=TODAY)
    with refused_by_database("every entry posted"):
        close_period(SYSTEM, name="x", last_on=END, today=TODAY)
    db.session.rollback()


@pytest.mark.parametrize("engine_name", ["postgresql"])
def test_a_period_waits_for_who_is_booking_in_it(app, books):
    post_entry(SYSTEM, booked_on=DAY, text="x", source="x", currency="EUR", legs=GRANT)
    failed = []

    def close():
        with app.app_context():
            try:
                shut()
            except Exception as error:
                failed.append(error)
            finally:
                db.session.remove()

    other = threading.Thread(target=copy_context().run, args=(close,))
    other.start()
    other.join(1)
    assert other.is_alive(), "it did not wait"
    db.session.commit()
    other.join(60)
    assert not other.is_alive()
    assert failed == []
    assert [check().faults for check in CHECKS] == [(), (), ()]


def test_the_self_check_names_a_closed_period_that_moved(books, engine_name):
    entry = book()
    shut()
    assert [check().faults for check in CHECKS] == [(), (), ()]
    name = "entry_in_open_period"
    db.session.execute(text(f"DROP TRIGGER {name}" + ("" if engine_name == "sqlite" else " ON entry")))
    if engine_name == "sqlite":
        db.session.execute(text("DROP TRIGGER entry_stays_open"))
    late = Entry(booked_on=DAY, text="x", source="x", recorded_at=entry.recorded_at + timedelta(days=1))
    db.session.add(late)
    db.session.flush()
    faults = CHECKS[2]().faults
    assert "not what they were" in faults[0]
    assert f"Entry {late.id} was recorded after" in faults[1]
    db.session.rollback()


amounts = st.integers(min_value=-(10**12), max_value=10**12).filter(bool)
sides = st.lists(
    st.tuples(st.sampled_from([BANK, "4200", "6200"]), st.sampled_from(["dues", "g1"]), amounts), min_size=1
)


@pytest.mark.parametrize("engine_name", ["sqlite"])
@settings(max_examples=examples(40), suppress_health_check=[HealthCheck.function_scoped_fixture, HealthCheck.too_slow])
@given(entries=st.lists(sides, min_size=1, max_size=4))
@pytest.mark.slow
def test_debits_are_credits_in_every_fund_and_balances_are_sums_of_legs(books, entries):
    db.session.rollback()
    expected = dict.fromkeys((BANK, "4200", "6200"), 0)
    for drawn in entries:
        legs = [LegDraft(account, minor, fund=fund) for account, fund, minor in drawn]
        book_opening(SYSTEM, booked_on=DAY, document="d", legs=legs if len(legs) > 1 else [*legs, *legs])
        for leg in legs if len(legs) > 1 else [*legs, *legs]:
            expected[leg.account] += leg.minor
    for fund in ("dues", "g1", ""):
        assert sum(row.balance for row in trial_balance(fund=fund)) == 0
    assert {code: balance_of(code) for code in expected} == expected
    assert CHECKS[0]().faults == ()
    db.session.rollback()


def test_an_account_is_renamed_while_its_periods_are_open(books):
    account = db.session.get(Account, "6000")
    rename_account(SYSTEM, account, name="Salaries")
    assert account.name == "Salaries"
