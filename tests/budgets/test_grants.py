"""What a payer has paid, was repaid and has used: the same figures wherever they are read."""

from datetime import date

import pytest

from govern.extensions import db
from govern.finance.ledger.actions.chart import add_fund
from govern.finance.ledger.actions.manual_entries import book_by_hand, reverse_by_hand
from govern.finance.ledger.rules.chart import FundKind
from govern.finance.ledger.rules.entries import LegDraft, Use
from govern.kernel.actor import SYSTEM
from govern.overview.signals import grant_figures
from tests.support import factories as make
from tests.support import spending as story
from tests.support.reviews import on_day

NOVEMBER, END = date(2026, 11, 5), date(2026, 12, 31)


@pytest.fixture
def house(app):
    found = story.found()
    with on_day(500):
        add_fund(SYSTEM, code="grant", name="Grant", kind=FundKind.GRANT, department_id=found["departments"]["tourism"])
        db.session.commit()
        yield found


def move(debit, credit, minor, on=NOVEMBER, fund="grant"):
    use = Use("line:2026-L2") if debit == "6300" else None
    legs = [LegDraft(debit, minor, fund=fund, use=use), LegDraft(credit, -minor, fund=fund)]
    entry = book_by_hand(SYSTEM, booked_on=on, text="Grant", document="Letter", legs=legs)
    db.session.commit()
    return entry


def spend(minor, on=NOVEMBER):
    return move("6300", "1000", minor, on, "dues")


def read(day=END):
    return [(each.paid, each.repaid, each.used, each.unspent, each.owed) for each in grant_figures.get()(day)]


@pytest.mark.parametrize(
    ("entries", "paid", "repaid"),
    [
        ("1000/4200 4200/2200 2200/4200", 100, 0),
        ("1000/2200 2200/1000", 100, 100),
        ("1000/4200 4200/1000", 100, 100),
        ("1200/4200", 0, 0),
        ("1200/4200 1000/1200", 100, 0),
        ("1200/4200 6801/1200", 0, 0),
        ("1200/1000 1000/1200", 0, 0),
    ],
)
def test_only_money_that_moves_is_paid_or_repaid(house, entries, paid, repaid):
    spend(60)
    for pair in entries.split():
        move(*pair.split("/"), 100)
    assert read()[0][:3] == (paid, repaid, 30)


def test_figures_are_those_of_their_day_and_a_reversed_mistake_is_nothing(house):
    move("1000", "4200", 17_000_00)
    mistakes = [move("1000", "4200", 5_00), move("4200", "1000", 2_00)]
    spend(25_375_50, END)
    for mistake in mistakes:
        reverse_by_hand(SYSTEM, mistake, booked_on=date(2027, 1, 1), reason="Wrong")
    spend(10_000_00, date(2027, 1, 2))
    assert read(date(2026, 11, 4)) == []
    assert read() == [(17_005_00, 2_00, 12_687_75, 4_315_25, 0)]
    assert read(date(2027, 1, 1)) == [(17_000_00, 0, 12_687_75, 4_312_25, 0)]
    assert read(date(2027, 1, 2)) == [(17_000_00, 0, 17_687_75, 0, 687_75)]


def test_a_grant_for_no_share_is_used_as_far_as_it_is_income(house):
    economy = make.department("economy", "Department of the Economy")
    add_fund(SYSTEM, code="running", name="Running costs", kind=FundKind.GRANT, department_id=economy.id)
    move("1000", "4200", 900, fund="running")
    move("4200", "2200", 200, fund="running")
    assert read() == [(900, 0, 700, 200, 0)]
