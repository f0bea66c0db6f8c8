"""Balanced entries, the year of an income, closed periods, promises, and the texts of entries."""

import pickle
from datetime import date

import pytest

from govern.finance.ledger.rules import chart, entries, periods, promises
from govern.finance.ledger.rules.booking_texts import compose_text, read_text, restore_text, wording_of
from govern.finance.ledger.rules.entries import LegDraft as Leg
from govern.finance.ledger.rules.periods import ClosingPoint
from govern.kernel.currency import Money
from govern.kernel.messages import Message, shown
from tests.rules.finance.refusals import refusal, says

day = date.fromisoformat
END = day("2026-12-31")
BEFORE = day("2026-12-30")
AFTER = day("2027-01-01")
CENT = shown(Money(1, "EUR"))
BLOCKS = ClosingPoint("A.", holds=False, blocking=True)
HARMLESS = [ClosingPoint("B.", holds=False), ClosingPoint("C.", holds=True, blocking=True)]


@pytest.mark.parametrize(
    ("check", "arguments", "words"),
    [
        (entries.check_balanced, ([Leg("1", 1), Leg("2", -1)], "EUR"), ""),
        (entries.check_balanced, ([Leg("1", 1)], "EUR"), "a debit and a credit"),
        (entries.check_balanced, ([Leg("1", 0), Leg("2", 0)], "EUR"), "more than 0"),
        (entries.check_balanced, ([Leg("1", 1), Leg("2", -2)], "EUR"), f"They differ by {CENT}."),
        (
            entries.check_balanced,
            ([Leg("1", 1, fund="grant"), Leg("2", -1)], "EUR"),
            f"In fund dues they differ by {CENT}. To transfer money between two funds, post to account 1900",
        ),
        (entries.check_by_hand, ([Leg("1000", 1)],), ""),
        (entries.check_by_hand, ([Leg("2100", 1), Leg("1100", -1)],), "account 1100"),
        (periods.check_open, (END, None), ""),
        (periods.check_open, (AFTER, END), ""),
        (periods.check_open, (END, END), f"up to {shown(END)}, so you cannot post an entry on {shown(END)}."),
        (periods.check_closing, (HARMLESS, END, AFTER, BEFORE), ""),
        (periods.check_closing, ([], END, END, None), "after its last day"),
        (periods.check_closing, ([], END, AFTER, END), f"already closed up to {shown(END)}"),
        (periods.check_closing, ([BLOCKS, *HARMLESS, BLOCKS], END, AFTER, None), "closed: A. A."),
        (chart.check_code, ("A" * 12,), ""),
        (chart.check_code, ("A" * 13,), "up to 12"),
        (chart.check_name, ("a" * 80,), ""),
        (chart.check_name, ("a" * 81,), "80 characters or fewer"),
        (chart.check_name, (" ",), "80 characters or fewer"),
    ],
)
def test_refusals(check, arguments, words):
    assert says(refusal(check, *arguments), words)


@pytest.mark.parametrize(
    ("rule", "arguments", "expected"),
    [
        (chart.check_code, (" g-1 ",), "G-1"),
        (chart.check_name, (" Petty   cash ",), "Petty cash"),
        (entries.source_of, (12345,), "entry 12345"),
        (entries.opposite, ([Leg("1", 5, 7, "grant")],), [Leg("1", -5, 7, "grant")]),
        (
            entries.with_opening,
            ([Leg("1", 5, fund="grant"), Leg("1", 2), Leg("2", -2)],),
            [Leg("1", 5, fund="grant"), Leg("1", 2), Leg("2", -2), Leg("3000", -5, fund="grant")],
        ),
        (entries.day_in, (2027, END, None), AFTER),
        (entries.day_in, (2026, BEFORE, None), BEFORE),
        (entries.day_in, (2026, AFTER, None), END),
        (entries.day_in, (2026, AFTER, BEFORE), END),
        (entries.day_in, (2026, AFTER, END), AFTER),
        (
            entries.wait_for_year,
            ([Leg("1100", 12, 7), Leg("4000", -10), Leg("2102", -2)],),
            ((Leg("1100", 12, 7), Leg("2101", -10, 7), Leg("2102", -2)), (Leg("2101", 10, 7), Leg("4000", -10))),
        ),
        (periods.last_end, (day("2027-08-15"), END), END),
        (periods.last_end, (day("2027-08-15"), AFTER), day("2027-06-30")),
        (periods.last_end, (day("2027-06-15"), AFTER), day("2027-03-31")),
        (periods.last_end, (day("2027-08-15"), day("2027-07-01")), day("2027-07-31")),
        (periods.last_end, (day("2027-08-15"), day("2027-08-01")), None),
        (promises.days_uncovered, (BEFORE, None, AFTER), 2),
        (promises.days_uncovered, (BEFORE, END, AFTER), 1),
        (promises.days_uncovered, (END, BEFORE, AFTER), 0),
    ],
)
def test_rules(rule, arguments, expected):
    assert rule(*arguments) == expected


@pytest.mark.parametrize(
    ("payments", "covered"),
    [
        ([(END, 9)], [None, None]),
        ([(BEFORE, 10), (END, 5)], [BEFORE, END]),
        ([(BEFORE, 15), (END, -6), (AFTER, 1)], [AFTER, None]),
        pytest.param([(day("2026-11-01"), 10)], [day("2026-11-01"), None], id="60 days early"),
        pytest.param([(day("2026-10-31"), 10), (END, 9)], [None, None], id="61 days early is for something else"),
    ],
)
def test_since_when_a_promise_is_paid(payments, covered):
    assert promises.days_covered([(END, 10), (day("2027-06-01"), 5)], payments) == covered


def test_a_text_within_a_text_is_restored_and_translated():
    text = compose_text("taken_back", text=compose_text("from_offer", number="{x} 5%", day=END))
    assert text == "Taken back: {x} 5%, paid by 2026-12-31"
    assert wording_of(pickle.loads(pickle.dumps(text))) == wording_of(text)  # noqa: S301 - made here
    message = read_text(str(text), wording_of(text))
    assert message.values["text"].values == {"number": "{x} 5%", "day": END}
    assert message == f"Reversed: {{x}} 5%, paid by {shown(END)}"


@pytest.mark.parametrize(
    ("text", "wording", "is_translated"),
    [
        ("Dues 2026", '{"kind":"dues","values":{"year":"2026"}}', True),
        ("Dues 2026", wording_of("Dues 2026"), False),
        pytest.param("Dues 2026", None, True, id="an old row"),
        pytest.param("Stamps", None, False, id="an old row that was typed"),
        pytest.param("1, paid by 2026-02-30", None, False, id="an old row with a day that is none"),
        pytest.param("Dues 2026", '{"kind":"dues","values":{"year":"1999"}}', False, id="an altered wording"),
        ("Dues 2026", '{"kind":"unknown","values":{}}', False),
        ("Dues 2026", "{", False),
    ],
)
def test_which_stored_texts_are_translated(text, wording, is_translated):
    found = read_text(text, wording)
    assert (found, isinstance(found, Message)) == (text, is_translated)


def test_a_new_text_can_quote_an_old_one():
    text = compose_text("taken_back", text=restore_text("Dues 2026", None))
    assert read_text(str(text), wording_of(text)).values["text"].values == {"year": "2026"}
    assert wording_of("Stamps") == '{"kind":"typed"}'
