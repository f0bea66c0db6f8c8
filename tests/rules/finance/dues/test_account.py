"""What a member owes on a day. Days are those of January 2026."""

from datetime import date

import pytest

from govern.finance.dues.rules.account import Account, Facts, Item, LiveInstalment, Named, Span, history, reckon
from govern.finance.dues.rules.disclosure import Part, sums_to_disclose
from govern.finance.dues.rules.discounts import Claim, Offer, find_earned_discounts
from govern.finance.dues.rules.recoveries import Debtor, Loss, recovered_by
from govern.finance.dues.rules.references import numbers_in


def jan(day):
    return date(2026, 1, day)


def part(key, minor, issued=1, due=10, invoice=None):
    return LiveInstalment(jan(due), key, invoice or key, jan(issued), Span(minor, jan(issued)))


def on(first, minor, **more):
    return Span(minor, jan(first), **more)


def merged(day, **facts):
    return [Facts(merged_on=jan(day), moved_by=50, **facts)]


TWO = [part(2, 50, due=20), part(1, 100)]
THEIRS = [part(9, 70, due=5)]


@pytest.mark.parametrize(
    ("facts", "still_open", "credit"),
    [
        pytest.param(Facts(), {}, 0, id="nothing"),
        pytest.param(Facts([part(1, 100, issued=15)]), {1: 100}, 0, id="owed from the day of issue"),
        pytest.param(Facts([part(1, 100, issued=16)]), {}, 0, id="not issued yet"),
        pytest.param(Facts([part(1, 100)._replace(span=on(1, 100, until=jan(15)))]), {}, 0, id="cancelled today"),
        pytest.param(Facts(TWO, money=[on(15, 101)]), {2: 49}, 0, id="the oldest due date is paid first"),
        pytest.param(Facts(TWO, money=[on(2, 151)]), {}, 1, id="the rest is credit"),
        pytest.param(Facts(TWO, money=[on(2, 150, until=jan(15))]), {1: 100, 2: 50}, 0, id="taken back today"),
        pytest.param(Facts(TWO, money=[on(2, -5)]), {1: 100, 2: 50}, -5, id="refund of a payment that is gone"),
        pytest.param(Facts(TWO, {2: [on(3, 20), on(16, 5)]}), {1: 100, 2: 30}, 0, id="a note lowers its own invoice"),
        pytest.param(
            Facts([part(1, 60, invoice=5), part(2, 60, due=20, invoice=5)], {5: [on(3, 70)]}),
            {2: 50},
            0,
            id="a note goes on to the next instalment",
        ),
        pytest.param(Facts(TWO, merged_on=jan(15)), {}, 0, id="merged today"),
        pytest.param(Facts(absorbed=merged(16, parts=THEIRS)), {}, 0, id="takes over tomorrow"),
        pytest.param(Facts(absorbed=merged(15, parts=THEIRS)), {9: 70}, 0, id="takes over today"),
        pytest.param(
            Facts(TWO, money=[on(2, 10)], absorbed=merged(12, money=[on(2, 30)])), {1: 60, 2: 50}, 0, id="credit moves"
        ),
    ],
)
def test_what_is_open_on_15_january(facts, still_open, credit):
    account = reckon(facts, jan(15))
    assert [(item.instalment_id, item.open_minor) for item in account.items] == list(still_open.items())
    assert account.credit_minor == credit


@pytest.mark.parametrize(
    ("issued", "money", "still_open"),
    [
        pytest.param(1, [on(11, 100)], {9: 70}, id="paid before the merger stays paid"),
        pytest.param(1, [on(12, 100, entry=49)], {9: 70}, id="paid on its day, booked before the move"),
        pytest.param(1, [on(12, 100, entry=50)], {1: 70}, id="booked after the move"),
        pytest.param(1, [on(13, 100)], {1: 70}, id="later money pays the oldest of both"),
        pytest.param(1, [on(11, 40), on(13, 30)], {9: 40, 1: 60}, id="some before and some after"),
        pytest.param(1, [on(11, 120)], {9: 50}, id="earlier credit pays what was taken over"),
        pytest.param(1, [on(11, 100), on(13, -30)], {9: 70, 1: 30}, id="a later refund"),
        pytest.param(12, [on(11, 100)], {9: 70}, id="issued on the day of the merger"),
        pytest.param(13, [on(11, 100)], {1: 70}, id="issued after it"),
    ],
)
def test_whose_debt_money_pays_after_a_merger_on_12_january(issued, money, still_open):
    facts = Facts([part(1, 100, issued=issued, due=14)], money=money, absorbed=merged(12, parts=THEIRS))
    assert {item.instalment_id: item.open_minor for item in reckon(facts, jan(15)).items} == still_open


def test_the_oldest_is_deferred_and_the_oldest_of_the_rest_is_collected():
    facts = Facts(
        [part(1, 100, invoice=7), part(2, 50, due=20), part(3, 10, due=21)],
        deferrals=[on(5, 100, until=jan(26), day=jan(25)), on(5, 10, day=jan(28))],
        debits=[on(6, 40, day=jan(22))],
        holds=[on(15, 0, until=jan(16))],
    )
    assert reckon(facts, jan(15)).items == (
        Item(1, 7, jan(10), 100, 0, 0, jan(25), None, held=True),
        Item(2, 2, jan(20), 50, 40, 0, jan(25), jan(22), held=True),
        Item(3, 3, jan(21), 10, 10, 10, None, None, held=True),
    )
    assert not reckon(facts, jan(16)).items[0].held


def test_the_debits_of_a_member_that_merged_run_on_beside_the_successors():
    facts = Facts(TWO, debits=[on(6, 10)], absorbed=merged(12, parts=THEIRS, debits=[on(6, 70)]))
    assert [item.to_pay_minor for item in reckon(facts, jan(15)).items] == [0, 90, 50]


DEFERRAL = [on(5, 60)]


@pytest.mark.parametrize(
    ("facts", "deferred"),
    [
        pytest.param(Facts(TWO, deferrals=[on(15, 60)]), 60, id="from its first day"),
        pytest.param(Facts(TWO, deferrals=[on(5, 30), on(5, 20), on(6, 1)]), 51, id="several add up"),
        pytest.param(Facts(TWO, money=[on(7, 90)], deferrals=DEFERRAL), 60, id="money pays what is asked first"),
        pytest.param(Facts(TWO, money=[on(7, 50), on(7, 50)], deferrals=DEFERRAL), 50, id="and then the deferred"),
        pytest.param(
            Facts([*TWO, part(3, 80, issued=9)], money=[on(7, 160)], deferrals=DEFERRAL), 0, id="never filled again"
        ),
        pytest.param(Facts(TWO, absorbed=merged(15, parts=THEIRS, deferrals=DEFERRAL)), 60, id="moves with a merger"),
        pytest.param(Facts(TWO, absorbed=merged(5, parts=THEIRS, deferrals=DEFERRAL)), 60, id="begun on its day"),
        pytest.param(Facts(TWO, absorbed=merged(4, parts=THEIRS, deferrals=DEFERRAL)), 60, id="begun after it"),
        pytest.param(
            Facts(TWO, deferrals=[on(8, 5)], absorbed=merged(8, parts=THEIRS, money=[on(6, 50)], deferrals=DEFERRAL)),
            25,
            id="only what is left of it moves",
        ),
        pytest.param(Facts(deferrals=[on(9, 60)], absorbed=merged(8, parts=THEIRS)), 60, id="of a debt taken over"),
        pytest.param(
            Facts([part(1, 100, issued=8)], deferrals=[on(9, 150)], absorbed=merged(8, parts=THEIRS)), 150, id="of both"
        ),
    ],
)
def test_how_much_is_deferred(facts, deferred):
    assert sum(item.open_minor - item.asked_minor for item in reckon(facts, jan(15)).items) == deferred


def test_the_history_holds_every_day_on_which_something_begins_or_ends():
    facts = Facts(
        [part(1, 100)], {1: [on(2, 100)]}, [on(3, 1, until=jan(4))], [on(5, 1)], [on(6, 1)], [on(7, 0)], merged(8)
    )
    days = dict(history(facts))
    assert list(days) == [jan(day) for day in range(1, 9)]
    assert days[jan(3)] == Account((), 1)


EARLY = Claim(jan(5), 100, [Offer(2, jan(20), 2), Offer(1, jan(10), 5)])


@pytest.mark.parametrize(
    ("claims", "received", "earned"),
    [
        ([EARLY], [(10, 95)], {1: 10}),
        ([EARLY], [(10, 94)], {}),
        ([EARLY], [(11, 95)], {}),
        ([EARLY], [(11, 98)], {2: 11}),
        ([EARLY], [(21, 100)], {}),
        pytest.param([EARLY], [(2, 100)], {1: 5}, id="paid in advance: from the issue, and one offer only"),
        pytest.param([EARLY], [(8, 50), (6, 45), (9, 1)], {1: 8}, id="in any order"),
        pytest.param([EARLY], [(6, 95), (7, -1)], {}, id="a refund reopens the debt"),
        pytest.param([EARLY], [(6, 95), (7, -1), (9, 1)], {1: 9}, id="and it is paid again"),
        pytest.param([EARLY], [(6, 95), (12, -9), (12, 9)], {1: 6}, id="one day counts together"),
        pytest.param([Claim(jan(1), 10), EARLY], [(6, 104)], {}, id="older invoices are paid first"),
        ([EARLY, Claim(jan(6), 50, [Offer(3, jan(10), 4)])], [(7, 141)], {1: 7, 3: 7}),
        ([EARLY, Claim(jan(6), 50, [Offer(3, jan(10), 4)])], [(7, 140)], {1: 7}),
        pytest.param([Claim(jan(5), 5, [Offer(1, jan(10), 5)])], [(6, 1)], {}, id="nothing would be left to pay"),
    ],
)
def test_discounts(claims, received, earned):
    found = find_earned_discounts(claims, [(jan(day), minor) for day, minor in received])
    assert found == {key: jan(day) for key, day in earned.items()}


@pytest.mark.parametrize(
    ("minor", "text", "recovered"),
    [
        (110, "", {}),
        (111, "", {1: 1}),
        (160, "", {1: 30, 2: 20}),
        (999, "", {1: 30, 2: 40}),
        (10, "2025-0001", {}),
        (11, "2025-0001", {2: 1}),
        (30, "2024-0001", {1: 30}),
        (155, "2025-0001", {2: 40, 1: 5}),
        (200, "2026-0001", {}),
        (201, "2026-0001", {1: 30, 2: 40}),
        (111, "2019-0001", {1: 1}),
    ],
)
def test_what_a_payment_recovers_of_written_off_debts(minor, text, recovered):
    losses = [Loss(1, 1, "2024-0001", jan(1), 30), Loss(2, 2, "2025-0001", jan(2), 40)]
    invoiced = {"2024-0001": 30, "2025-0001": 50, "2026-0001": 200}
    debtor = Debtor(1, losses, invoiced, {"2025-0001": 10, "2026-0001": 100})
    assert {loss.write_off_id: part for loss, part in recovered_by(debtor, minor, text).items()} == recovered


@pytest.mark.parametrize(
    ("text", "numbers"),
    [
        ("dues 2026/0001 and 20260002", {"2026-0001": False, "2026-0002": False}),
        ("rf31 2026 0001 thanks", {"2026-0001": True}),
        ("RF3120260001, 2026-0001, 2026-0003", {"2026-0001": True, "2026-0003": False}),
        ("RF4920260001", {}),
        ("RF3120260001x", {"2026-0001": True}),
        ("DD2027-0002", {}),
        ("DD2027-0002 2026-0005", {"2026-0005": False}),
    ],
)
def test_which_invoices_a_payer_names(text, numbers):
    assert numbers_in(text) == numbers


@pytest.mark.parametrize(
    ("members", "disclosed"),
    [
        ({Part.RECEIVED: 3, Part.COMING: 3, Part.OVERDUE: 3}, "open received overdue"),
        ({Part.RECEIVED: 3}, "open received overdue"),
        ({Part.RECEIVED: 3, Part.COMING: 3, Part.OVERDUE: 2}, "open received"),
        ({Part.RECEIVED: 3, Part.COMING: 2, Part.OVERDUE: 3}, "open received"),
        ({Part.RECEIVED: 3, Part.FORGONE: 1, Part.COMING: 3}, "open overdue"),
        ({Part.RECEIVED: 9, Part.OVERDUE: 1}, ""),
        ({Part.RECEIVED | Part.OVERDUE: 3}, "open received overdue"),
    ],
)
def test_no_sum_and_no_difference_is_of_fewer_than_three_members(members, disclosed):
    assert sums_to_disclose(members) == set(disclosed.split())


SECOND = Named(origin_id=2, most_minor=50)
RAISED = [part(1, 100), part(3, 80, due=20)._replace(replaces_id=2)]


@pytest.mark.parametrize(
    ("facts", "still_open"),
    [
        pytest.param(Facts(TWO, money=[on(2, 60, named=SECOND)]), {1: 90}, id="an excess goes oldest first"),
        pytest.param(Facts(TWO, money=[on(2, 50, named=SECOND), on(3, -20)]), {1: 100, 2: 20}, id="paid back"),
        pytest.param(Facts(RAISED, money=[on(2, 150, named=SECOND)]), {3: 30}, id="an increase claims no excess"),
        pytest.param(
            Facts(TWO, {2: [on(3, 20, until=jan(9))]}, [on(2, 100), on(2, 50, named=SECOND), on(4, -20)]),
            {2: 20},
            id="nor what was refunded",
        ),
        pytest.param(
            Facts([part(2, 50), part(3, 50)._replace(replaces_id=1, rank=1)], money=[on(2, 50)]),
            {2: 50},
            id="a replacement keeps its rank",
        ),
        pytest.param(
            Facts([part(1, 100)], money=[on(13, 50, named=SECOND)], absorbed=merged(12, parts=[part(2, 50, due=20)])),
            {1: 100},
            id="a successor names what it took over",
        ),
    ],
)
def test_money_that_names_an_invoice(facts, still_open):
    assert {item.instalment_id: item.open_minor for item in reckon(facts, jan(15)).items} == still_open
