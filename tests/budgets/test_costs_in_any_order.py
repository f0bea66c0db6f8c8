"""The same bills, refunds and payments in any order: whoever accepts every proposal counts each once."""

from collections import Counter
from datetime import date, timedelta
from functools import partial
from random import Random

import pytest

from govern.budgets.queries.spending import sum_spent
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.debts import list_debts
from govern.kernel.actor import SYSTEM
from tests.support import spending
from tests.support.banking import IBAN
from tests.support.bookings import save
from tests.support.costs import at_bank, book_in_list, is_left_to_a_person, type_cost
from tests.support.reviews import on_day

pytestmark = pytest.mark.ci

YEAR_END = date(2026, 12, 31)
SUPPLIERS = {"Farol Printers": "L2", "Quay Estates": "L1", "Radio Norte": "L6"}
WAYS = ("at once", "later", "in two parts", "with another bill", "bank only", "typed as paid", "cash", "never")


def amount(minor):
    return f"{minor / 100:.2f}"


class Year:
    """Steps that can be taken in any order, and the plain sums that they must come to."""

    def __init__(self, client, random):
        self.client = client
        self.random = random
        self.steps = []
        self.spent = Counter()
        self.money = Counter()
        self.next_year = 0
        self.numbers = iter(range(101, 999))
        # All amounts differ, so that only an entry's own transaction has its amount.
        self.amounts = iter(random.sample(range(200_00, 900_00, 37), 60))

    def add(self, way, sign):
        supplier = self.random.choice(list(SUPPLIERS))
        on = date(2026, 11, 2) + timedelta(days=self.random.randrange(58))
        paid_on = on + timedelta(days=self.random.randrange(1, 40))
        minor = sign * next(self.amounts)
        number = self.bill(on, supplier, minor, way)
        if way == "bank only" and paid_on > YEAR_END:
            self.next_year += minor
        if way == "in two parts":
            first = minor // 3
            self.transaction(paid_on, supplier, first, number)
            self.transaction(paid_on + timedelta(days=9), supplier, minor - first, number)
        elif way == "with another bill":
            other = sign * next(self.amounts)
            self.transaction(paid_on, supplier, minor + other, f"{number}, {self.bill(on, supplier, other, way)}")
        elif way == "cash":
            self.money["1010"] -= minor
            self.type(paid_on, supplier, minor, "1010", number)
        elif way == "never":
            self.money["2000"] -= minor
        else:
            self.transaction(on if way == "at once" else paid_on, supplier, minor, number)

    def bill(self, on, supplier, minor, way):
        number = f"F-{next(self.numbers)}"
        self.spent[2026, SUPPLIERS[supplier]] += minor
        if way != "bank only":
            self.type(on, supplier, minor, "1000" if way == "typed as paid" else "unpaid", number)
        return number

    def type(self, on, supplier, minor, paid, number):
        values = {"paid": paid, "invoice": number, "line": f"line:2026-{SUPPLIERS[supplier]}"}
        self.steps.append(partial(type_cost, self.client, on, supplier, amount(minor), **values))

    def transaction(self, on, supplier, minor, text):
        self.money["1000"] -= minor
        self.steps.append(partial(self.book, on, supplier, minor, text))

    def book(self, on, supplier, minor, text):
        line = at_bank(on, supplier.upper(), amount(-minor), f"Invoice {text}")
        use = f"line:2026-{SUPPLIERS[supplier]}"
        if not is_left_to_a_person(self.client, line):
            book_in_list(self.client, line, use)
            return
        # The page ticks what it is sure of. Whatever that leaves is a cost.
        page = self.client.get(f"/bank/lines/{line}")
        assert save(self.client, page, {"use": use}).status_code == 303


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, *(pytest.param(seed, marks=pytest.mark.sweep) for seed in range(2, 25))])
def test_each_cost_counts_once_in_any_order(app, seed):
    people = spending.found()
    random = Random(seed)  # noqa: S311 - seeded
    with on_day(150):
        add_account(SYSTEM, name="Main", number=IBAN, currency="EUR")
        year = Year(app.test_client().as_user(*people["staff"]), random)
        year.book(date(2026, 10, 1), "Quay Estates", 1_00, "first")
        for way in WAYS:
            year.add(way, 1)
        for way in random.sample(WAYS, 3):
            year.add(way, -1)
        random.shuffle(year.steps)
        for step in year.steps:
            step()

    year.spent[2026, "L1"] += 1_00
    year.money["1000"] -= 1_00
    assert sum_spent([2026]) == year.spent
    in_2026 = sum(balance_of(code, until=YEAR_END) for code in ("6300", "6900"))
    assert in_2026 == year.spent.total() - year.next_year
    assert {code: balance_of(code) for code in year.money} == year.money
    assert -sum(debt.minor for debt in list_debts()) == year.money["2000"]
    assert (list_open(), list_unconfirmed()) == ([], [])
