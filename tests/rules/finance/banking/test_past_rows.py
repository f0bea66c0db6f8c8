"""What a treasurer's table of past payments would record."""

from dataclasses import replace
from datetime import date
from hashlib import sha256

import pytest

from govern.finance.banking.rules.past import Books, Past, PastPlan, plan_past
from govern.kernel.messages import shown
from govern.tables.sheet import LeftOut, Sheet
from tests.rules.finance.refusals import refusal, says

TODAY = date(2026, 6, 1)
BOOKS = Books(
    codes={1: "M1", 2: "M2"},
    by_text={"m1": 1, "clinic north": 1, "m2": 2},
    by_invoice={"2026-0001": 1, "2026-0002": 2},
    currency="EUR",
    recorded={},
)
USUAL = {"member": "M1", "invoice": "", "date": "2026-03-02", "amount": "100.00", "currency": "", "reference": "Dues"}
IDENTITY = sha256("\x1f".join(["1", "2026-03-02", "10000", "Dues"]).encode()).hexdigest()


def table(*rows):
    """Return a sheet whose rows, numbered from 2, differ from the usual payment in the given cells."""
    return Sheet(tuple(USUAL), tuple((number, tuple((USUAL | row).values())) for number, row in enumerate(rows, 2)))


def plan(*rows, books=BOOKS, **given):
    return plan_past(table(*rows), given, books, TODAY)


def tells(remarks, expected):
    places = [(remark["row"], remark["field"]) for remark in remarks]
    if places != [(row, field) for row, field, _words in expected]:
        return False
    return all(says(str(remark["why"]), words) for remark, (_row, _field, words) in zip(remarks, expected, strict=True))


def test_a_row_becomes_a_payment():
    payment = Past(
        row=2,
        member="M1",
        member_id=1,
        received_on=date(2026, 3, 2),
        amount_minor=100_00,
        reference="Dues",
        identity=IDENTITY,
        occurrence=1,
        named="Clinic North; 2026-0001",
    )
    assert plan({"member": "Clinic North", "invoice": "2026-0001"}) == PastPlan((payment,), 0, (), ())


@pytest.mark.parametrize(
    ("cells", "field", "value"),
    [
        ({"member": " m2 "}, "member", "M2"),
        ({"member": "", "invoice": " 2026-0002 "}, "member", "M2"),
        ({"member": "2026-0002"}, "member", "M2"),
        ({"member": "Its former name", "invoice": "2026-0002"}, "member", "M2"),
        ({"date": TODAY}, "received_on", TODAY),
        ({"date": "13/03/2026"}, "received_on", date(2026, 3, 13)),
        ({"amount": "0.01"}, "amount_minor", 1),
        ({"amount": "1.234,50"}, "amount_minor", 1234_50),
        ({"amount": "EUR 12.50"}, "amount_minor", 12_50),
        ({"currency": " eur "}, "amount_minor", 100_00),
        ({"reference": "x" * 301}, "reference", "x" * 300),
    ],
)
def test_cells_are_read_as_people_write_them(cells, field, value):
    (payment,) = plan(cells).created
    assert getattr(payment, field) == value


@pytest.mark.parametrize(
    ("cells", "field", "why"),
    [
        ({"member": "M9"}, "member", "no member has the code 'M9'"),
        ({"member": "x" * 41}, "member", f"'{'x' * 40}'"),
        ({"invoice": "2026-0009"}, "member", "no invoice '2026-0009'"),
        ({"invoice": "9" * 41}, "member", f"'{'9' * 40}'"),
        ({"invoice": "2026-0002"}, "member", "2026-0002 does not belong to member M1"),
        ({"member": ""}, "member", "no member or invoice"),
        ({"date": ""}, "date", "is missing"),
        ({"date": "2026-06-02"}, "date", f"{shown(date(2026, 6, 2))} is in the future"),
        ({"amount": "paid"}, "amount", "'paid' is not an amount"),
        ({"amount": "x" * 41}, "amount", f"'{'x' * 40}'"),
        ({"amount": "0.00"}, "amount", "is 0"),
        ({"currency": "usd"}, "amount", "in EUR, but the row is in USD"),
        ({"amount": "CHF 100.00"}, "amount", "in EUR, but the row is in CHF"),
    ],
)
def test_a_faulty_row_is_refused_and_the_next_is_read(cells, field, why):
    found = plan(cells, {})
    assert tells(found.refused, [(2, field, why)])
    assert [payment.row for payment in found.created] == [3]


def test_every_fault_is_told_at_once():
    found = plan({"member": "M9", "date": ""}, {"amount": "0"})
    assert tells(found.refused, [(2, "member", "M9"), (2, "date", "missing"), (3, "amount", "is 0")])


@pytest.mark.parametrize(
    ("other_day", "given", "day"),
    [
        ("13/03/2026", {}, date(2026, 3, 2)),
        ("03/13/2026", {}, date(2026, 2, 3)),
        ("2026-01-01", {"date_order": "dmy"}, date(2026, 3, 2)),
        ("2026-01-01", {"date_order": "mdy"}, date(2026, 2, 3)),
    ],
)
def test_the_column_or_the_map_tells_day_from_month(other_day, given, day):
    assert plan({"date": "02/03/2026"}, {"date": other_day}, **given).created[0].received_on == day


@pytest.mark.parametrize(
    ("amounts", "currency", "given", "minor"),
    [
        (["1.250", "10,50"], "EUR", {}, 1250_00),
        (["1.250"], "EUR", {"decimal": ","}, 1250_00),
        (["1,250"], "KRW", {}, 1250),
    ],
)
def test_the_column_the_map_or_the_currency_tells_the_decimal_mark(amounts, currency, given, minor):
    rows = [{"amount": amount} for amount in amounts]
    assert plan(*rows, books=replace(BOOKS, currency=currency), **given).created[0].amount_minor == minor


@pytest.mark.parametrize(
    ("heading", "cell", "given", "named"),
    [
        ("Mitglied", "M1", {}, "M1; "),
        ("Fatura", "2026-0001", {}, "; 2026-0001"),
        ("Who", "M1", {"member": "Who"}, "M1; "),
    ],
)
def test_three_columns_are_enough(heading, cell, given, named):
    sheet = Sheet(("Betrag", "Datum", heading), ((2, ("5.00", TODAY, cell)),))
    (payment,) = plan_past(sheet, given, BOOKS, TODAY).created
    assert (payment.member_id, payment.amount_minor, payment.reference, payment.named) == (1, 5_00, "", named)


@pytest.mark.parametrize("missing", ["member", "date", "amount"])
def test_a_missing_column_is_asked_for_with_an_example(missing):
    sheet = Sheet(tuple(name for name in ("member", "date", "amount") if name != missing), ())
    why_not = refusal(plan_past, sheet, {}, BOOKS, TODAY)
    assert says(why_not, f"No column contains the {missing}")
    assert says(why_not, f'{{"{missing}": "heading"}}')


def test_all_missing_columns_are_asked_for_at_once():
    assert refusal(plan_past, Sheet(("colour",), ()), {}, BOOKS, TODAY).count("No column") == 3


@pytest.mark.parametrize(("recorded", "occurrences"), [(0, [1, 2]), (1, [2]), (2, []), (3, [])])
def test_equal_rows_are_two_payments_and_each_is_recorded_once(recorded, occurrences):
    found = plan({}, {}, books=replace(BOOKS, recorded={IDENTITY: recorded}))
    assert [payment.occurrence for payment in found.created] == occurrences
    assert found.unchanged == 2 - len(occurrences)


BACK = {"amount": "-100.00"}
NO_PAYMENT = [(3, "amount", "not appear in any earlier row")]


@pytest.mark.parametrize(
    ("rows", "recorded", "left_out", "refused"),
    [
        pytest.param([{}, BACK], [], [(3, "amount", "row 2")], [], id="back on the same day"),
        pytest.param([{}, {}, {}, BACK], [2, 3], [(5, "amount", "row 4")], [], id="the last of equal payments"),
        pytest.param([BACK | {"date": TODAY}, {}], [], [(2, "amount", "row 3")], [], id="the newest row is on top"),
        pytest.param(
            [{}, BACK, BACK], [], [(3, "amount", "row 2")], [(4, "amount", "not appear in any earlier")], id="only once"
        ),
        pytest.param([{}, BACK | {"date": "2026-03-01"}], [2], [], NO_PAYMENT, id="before it was paid"),
        pytest.param([{}, BACK | {"member": "M2"}], [2], [], NO_PAYMENT, id="of another member"),
        pytest.param([{}, {"amount": "-99.99"}], [2], [], NO_PAYMENT, id="of another amount"),
    ],
)
def test_a_payment_that_came_back_is_not_recorded(rows, recorded, left_out, refused):
    found = plan(*rows)
    assert [payment.row for payment in found.created] == recorded
    assert tells(found.left_out, left_out)
    assert tells(found.refused, refused)


def test_the_row_of_a_sum_is_mentioned():
    sheet = replace(table({}), left_out=(LeftOut(3, "Total", "it is a total"),))
    assert tells(
        plan_past(sheet, {}, BOOKS, TODAY).left_out, [(3, "member", "'Total' has been left out: it is a total")]
    )


@pytest.mark.parametrize(("left_out", "warnings"), [((), {}), (({"row": 9},), {"warnings": [{"row": 9}]})])
def test_the_report_of_an_import(left_out, warnings):
    found = PastPlan(plan({}, {}).created, 3, ({"row": 5},), left_out)
    assert found.report() == {"created": 2, "changed": 0, "unchanged": 3, "refused": [{"row": 5}]} | warnings
