"""Past payments from a table: all or nothing, again without doubling, undone as a whole."""

import io
import json
from datetime import date

import pytest
from openpyxl import Workbook
from sqlalchemy import func, select

from govern.cli.importing import payments, undo_payments
from govern.extensions import db
from govern.finance.banking.actions.past import import_past, undo_past
from govern.finance.banking.queries.past import last_past_import, plan_of
from govern.finance.dues.actions.payments import (
    Received,
    record_payment,
    record_payments,
    reverse_payment,
    reverse_payments,
)
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.dues.queries.invoices import get_payment
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.entries import get_entry, legs_of
from govern.finance.ledger.queries.invariants import check_books
from govern.finance.ledger.rules.chart import BANK, PREPAYMENTS
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import InputError, RuleBrokenError
from tests.support.banking import billed
from tests.support.commands import invoke

pytestmark = pytest.mark.ci

TODAY = date(2026, 11, 20)
TABLE = "Paid on;Member;Invoice;Amount;Text\n2026-03-01;M001;;1.000,50;first\n2026-04-01;;2026-0001;559,50;rest\n"


def put(text, given=None, **more):
    content = text if isinstance(text, bytes) else text.encode()
    return import_past(SYSTEM, file_name="old.csv", content=content, given=given or {}, today=TODAY, **more)


def owed(member):
    return standing_of(member.id, TODAY).owed_minor


def test_rows_name_a_member_or_an_invoice_and_a_second_run_doubles_nothing(app, at_d):
    (member,), _invoices, _account = billed(1)
    run, plan = put(TABLE)
    assert (plan.report()["created"], owed(member)) == (2, 0)
    again, second = put(TABLE)
    assert (again, second.report()) == (None, {"created": 0, "changed": 0, "unchanged": 2, "refused": []})
    twin, third = put(TABLE + "2026-03-01;M001;;1.000,50;first\n")
    assert third.report()["created"] == 1
    assert undo_past(SYSTEM, twin) == 1
    assert undo_past(SYSTEM, run) == 2
    assert owed(member) == 1560_00
    assert standing_of(member.id, date(2026, 3, 15)).owed_minor == 1560_00
    with pytest.raises(RuleBrokenError, match="already been undone"):
        undo_past(SYSTEM, run)
    with pytest.raises(RuleBrokenError, match="import does not exist"):
        last_past_import()
    assert put(TABLE)[1].report()["created"] == 2
    assert not check_books().faults


def test_a_payment_that_was_taken_back_does_not_come_again_with_its_table(app, at_d):
    (member,), _invoices, _account = billed(1)
    put(TABLE)
    payment = db.session.scalars(select(Payment).order_by(Payment.id)).first()
    reverse_payment(SYSTEM, payment, on=date(2026, 5, 4), reason="Returned by the bank")
    assert put(TABLE + "2026-05-05;M001;;1,00;new\n")[1].report() == {
        "created": 1,
        "changed": 0,
        "unchanged": 2,
        "refused": [],
    }
    assert owed(member) == 999_50


def test_many_payments_are_booked_as_each_would_be_alone(app, at_d):
    members, _invoices, _account = billed(2)
    sums = (1000_00, 700_00, 5_00)
    received = [Received(members[0].id, date(2026, 3, 1 + n), minor, f"r{n}") for n, minor in enumerate(sums)]
    many = record_payments(SYSTEM, received)
    alone = [
        record_payment(SYSTEM, members[1], **{k: v for k, v in one._asdict().items() if k != "member_id"}).id
        for one in received
    ]

    def booked(keys):
        payments = [get_payment(key) for key in keys]
        entries = [get_entry(payment.entry_id) for payment in payments]
        legs = [[(leg.account, leg.minor, leg.fund) for leg in legs_of(entry)] for entry in entries]
        return legs, [(e.booked_on, e.source, e.posted) for e in entries], [p.amount_minor for p in payments]

    assert booked(many) == booked(alone)
    assert balance_of(PREPAYMENTS, member_id=members[0].id) == -145_00

    def entries_since(last):
        rows = db.session.scalars(select(Entry).where(Entry.id > last).order_by(Entry.id)).all()
        legs = [[(leg.account, leg.minor) for leg in legs_of(entry)] for entry in rows]
        return sorted(one for one in legs if one[0][0] == BANK), rows[-1].id

    last = db.session.scalar(select(func.max(Entry.id)))
    reverse_payments(SYSTEM, [get_payment(key) for key in many], reason="Wrong file")
    together, last = entries_since(last)
    for key, one in zip(alone, received, strict=True):
        reverse_payment(SYSTEM, get_payment(key), on=one.received_on, reason="Wrong file")
    assert entries_since(last)[0] == together
    assert [balance_of(PREPAYMENTS, member_id=member.id) for member in members] == [0, 0]
    assert get_entry(get_payment(many[2]).reversal_entry_id).source == f"payment {many[2]}"
    assert not check_books().faults


def test_any_refused_row_writes_nothing(app, at_d):
    (member,), _invoices, _account = billed(1)
    bad = "Date,Code,Amount,Currency\n2026-03-01,M001,5.00,EUR\n2027-01-01,M009,-1.00,USD\n03/04/2026,,x,\n"
    with pytest.raises(InputError) as refused:
        put(bad)
    assert refused.value.faults == [
        "row 3, member: no member has the code 'M009'",
        "row 3, date: Fri 1 Jan 2027 is in the future",
        "row 3, amount: the accounts are in EUR, but the row is in USD",
        "row 4, member: no member or invoice is specified",
        "row 4, date: '03/04/2026' could be read as two different dates. Use the format 2026-05-31.",
        "row 4, amount: 'x' is not an amount",
    ]
    assert owed(member) == 1560_00
    put(bad, skip_refused=True)
    assert owed(member) == 1555_00


def test_columns_are_mapped_and_missing_ones_named(app, at_d):
    (member,), _invoices, _account = billed(1)
    with pytest.raises(InputError, match="No 'amount' column was found"):
        put("Date,Code,Wert\n2026-03-01,M001,5.00\n")
    put("Tag,Wer,Wert\n2026-03-01,M001,5.00\n", {"date": "Tag", "member": "Wer", "amount": "Wert"})
    assert owed(member) == 1555_00
    with pytest.raises(InputError, match="is not in the file"):
        put(TABLE, {"date": "Nope"})
    book = Workbook()
    for row in (["Date", "Code", "Amount"], [date(2026, 5, 1), "M001", 12.5]):
        book.active.append(row)
    file = io.BytesIO()
    book.save(file)
    put(file.getvalue())
    assert owed(member) == 1542_50


def test_the_command(lite_app, at_d, monkeypatch, tmp_path):
    billed(1)
    db.session.commit()
    monkeypatch.setattr("govern.cli.importing.make_app", lambda *_a, **_k: lite_app)
    file = tmp_path / "old.csv"
    file.write_text(TABLE, encoding="utf-8")

    def run(command, *arguments):
        db.session.remove()
        return invoke(command, arguments)

    dry = run(payments, file, "--dry-run", "--json")
    assert json.loads(dry.stdout) == {"created": 2, "changed": 0, "unchanged": 0, "refused": []}
    assert "2 recorded" in run(payments, file).stdout
    assert json.loads(run(payments, file, "--json").stdout)["unchanged"] == 2
    assert "2 payments reversed" in run(undo_payments).stdout
    file.write_text(TABLE.replace("M001", "M7"), encoding="utf-8")
    refused = run(payments, file)
    assert (refused.exit_code, "no member has the code 'M7'" in refused.stderr) == (1, True)


def test_a_row_may_name_the_member_by_its_name(app, at_d):
    (member, _other), _invoices, _account = billed(2)
    _run, plan = put(f"Paid on;Member;Amount\n2026-03-01;{member.name.upper()};1.000,50\n")
    assert [(one.member, one.amount_minor) for one in plan.created] == [(member.code, 1000_50)]


def test_a_payment_that_came_back_and_a_sum_are_left_out_and_told(app, at_d):
    billed(2)
    rows = ("01;M001;250,00", "02;M002;250,00", "05;M001;-250,00", "06;M001;250,00", "09;M002;-80,00")
    text = "Datum;Mitglied;Betrag\n" + "".join(f"2026-03-{row}\n" for row in rows) + "Summe;;500,00\n"
    plan = plan_of(text.encode(), {}, today=TODAY)
    assert [(one.row, one.member) for one in plan.created] == [(3, "M002"), (5, "M001")]
    assert [line["why"] for line in plan.left_out] == [
        "'Summe' is left out: it is a total",
        "it reverses row 2; both are left out",
    ]
    assert [(fault["row"], fault["why"]) for fault in plan.refused] == [
        (6, "it reverses a payment that is not in any earlier row")
    ]


def test_a_payment_that_came_in_another_way_answers_for_one_row(app, at_d):
    (member, other), _invoices, _account = billed(2)
    record_payment(SYSTEM, member, amount_minor=100_00, received_on=date(2026, 3, 1), reference="From the bank")
    rows = ["2026-03-01;M002;100", "2026-03-02;M001;100", "2026-03-01;M001;7", *["2026-03-01;M001;100"] * 2]
    table = "\n".join(["Paid on;Member;Amount", *rows])
    run, plan = put(table)
    assert [past.row for past in plan.created] == [2, 3, 4, 6]
    assert put(table)[1].unchanged == 5
    undo_past(SYSTEM, run)
    assert (owed(member), owed(other)) == (1460_00, 1560_00)


def test_the_row_of_a_payment_that_the_bank_returned_is_left_out_with_a_warning(app, at_d):
    (member,), _invoices, _account = billed(1)
    payment = record_payment(SYSTEM, member, amount_minor=1000_50, received_on=date(2026, 3, 1))
    reverse_payment(SYSTEM, payment, on=date(2026, 3, 4), reason="Returned by the bank")
    _run, plan = put(TABLE)
    assert [warning["row"] for warning in plan.left_out] == [2]
    assert owed(member) == 1000_50
