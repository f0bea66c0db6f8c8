"""Which unpaid costs a payment is proposed for, and which entries a typed bill may repeat."""

from dataclasses import replace
from datetime import date, timedelta

import pytest

from govern.finance.ledger.rules.bills import Words
from govern.finance.ledger.rules.costs import Booked, TypedCost, find_same
from govern.finance.ledger.rules.debts import Debt, fit_payment, keep_unpaid

DAY = date(2027, 3, 1)
PRINTER = "Imprenta del Centro, S.A. de C.V."


def debt(number, minor, days=0, supplier=PRINTER):
    return Debt(number, number, DAY + timedelta(days), supplier, "2000", "dues", minor, invoice=f"PA-{number}")


@pytest.mark.parametrize(
    ("payee", "text", "minor", "fitting", "shares"),
    [
        ("IMPRENTA DEL CEN", "", 900, [11, 12, 13, 14], {11: 900}),
        ("", "SPEI IMPRENTA DEL CENTRO PA12", 900, [11, 12, 13, 14], {12: 900}),
        ("IMPRENTA DEL CENTRO", "PA-12", 300, [11, 12, 13, 14], {12: 300}),
        ("IMPRENTA DEL CENTRO", "PA-11 PA-12", 1800, [11, 12, 13, 14], {11: 900, 12: 900}),
        ("IMPRENTA DEL CENTRO", "PA-11", 800, [11, 12, 13, 14], {11: 900, 13: -100}),
        ("IMPRENTA DEL CENTRO", "", 1700, [11, 12, 13, 14], {11: 900, 12: 900, 13: -100}),
        ("IMPRENTA DEL CENTRO", "PA-99", 900, [11, 12, 13, 14], {}),
        ("IMPRENTA DEL CENTRO", "", 555, [11, 12, 13, 14], {}),
        ("IMPRENTA DEL CENTRO", "", -100, [11, 12, 13, 14], {13: -100}),
        ("OTRA EMPRESA", "PA-11", 300, [11], {}),
        ("OTRA EMPRESA", "", 900, [11, 12], {}),
        ("OTRA EMPRESA", "", 901, [], {}),
    ],
)
def test_a_payment_is_proposed_for_the_bills_that_it_points_to(payee, text, minor, fitting, shares):
    debts = [debt(11, 900, -40), debt(12, 900, -10), debt(13, -100, -5), debt(14, 555, 30)]
    fit = fit_payment(debts, minor, DAY, Words(payee, text))
    assert [each.leg_id for each in fit.debts] == fitting
    assert {share.debt.leg_id: share.minor for share in fit.shares} == shares


def test_a_bill_that_is_credited_in_full_is_not_offered():
    others = debt(3, -500, supplier="Radio Norte")
    assert keep_unpaid([debt(1, 500), others, debt(2, -500, 9)]) == [others]


def test_a_payment_that_names_no_cost_leaves_earlier_ones_in_doubt():
    payment = replace(debt(3, -200, 5), is_cost=False)
    unpaid = keep_unpaid([debt(1, 500), payment, debt(4, 700, 9)])
    assert [(each.minor, each.is_sure) for each in unpaid] == [(300, False), (700, True)]


@pytest.mark.parametrize(
    ("days", "invoice", "lacks_bill", "expected"),
    [
        (20, "", True, [True]),
        (-2, "", True, [False]),
        (120, "", True, [False]),
        (0, "", False, [True]),
        (5, "", False, [False]),
        (30, "", False, []),
        (0, "PA-113", False, []),
        (30, "PA 112", False, [True]),
        (30, "112", False, [False]),
    ],
)
def test_a_bill_is_offered_the_entry_that_may_be_it(days, invoice, lacks_bill, expected):
    words = Words("IMPRENTA DEL CENTRO", invoice)
    flags = {"is_settlement": False, "is_plain": True, "lacks_bill": lacks_bill}
    booked = Booked(1, DAY + timedelta(days), "Pago", 900, words, invoice, **flags)
    found = find_same(TypedCost(DAY, PRINTER, 900, "", "PA-112"), [booked])
    assert [same.is_likely for same in found] == expected
