"""What is open is found without reckoning the members that owe nothing, and is the same as with them."""

from contextlib import suppress
from datetime import date, timedelta
from random import Random

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs
from govern.finance.dues.actions.payments import record_payment, reverse_payment
from govern.finance.dues.models import Payment
from govern.finance.dues.queries.invoices import instalments_on, open_on
from govern.finance.invoices.actions import agree_plan
from govern.finance.invoices.models import Invoice
from govern.kernel.actor import SYSTEM
from govern.kernel.errors import RuleBrokenError
from govern.people.members.models import Member
from tests.support.dues import billed

DEEDS, DAYS = 40, 300


def charge(chance, day):
    member, minor = chance.choice(db.session.scalars(select(Member)).all()), chance.randint(1, 900) * 100
    charge_costs(SYSTEM, member, amount_minor=minor, text="Costs", issued_on=day)


def pay(chance, day):
    member, minor = chance.choice(db.session.scalars(select(Member)).all()), chance.randint(1, 900) * 100
    record_payment(SYSTEM, member, received_on=day - timedelta(days=chance.randint(0, 20)), amount_minor=minor)


def send_back(chance, day):
    reverse_payment(SYSTEM, chance.choice(db.session.scalars(select(Payment)).all()), on=day, reason="Returned")


def cancel(chance, day):
    cancel_invoice(SYSTEM, chance.choice(db.session.scalars(select(Invoice)).all()), reason="Wrong", on=day)


def plan(chance, day):
    invoice = chance.choice(db.session.scalars(select(Invoice)).all())
    first, later = invoice.amount_minor // 2, day + timedelta(days=60)
    parts = [(day + timedelta(days=30), first), (later, invoice.amount_minor - first)]
    agree_plan(SYSTEM, invoice, parts, on=day, document="Letter")


def rows(part):
    columns = (part.c.id, part.c.due_on, part.c.open_minor)
    return db.session.execute(select(*columns).where(part.c.open_minor > 0).order_by(part.c.id)).all()


@pytest.mark.parametrize("seed", range(3))
def test_paid_members_are_left_out_and_nothing_else(app, at_d, seed):
    billed(3)
    chance, day = Random(seed), date(2026, 3, 1)  # noqa: S311 - the same deeds in every run
    for _turn in range(DEEDS):
        day += timedelta(days=chance.randint(0, 6))
        with suppress(RuleBrokenError):
            chance.choice([charge, pay, pay, send_back, cancel, plan])(chance, day)
    days = [date(2026, 1, 1) + timedelta(days=passed) for passed in range(0, DAYS, 10)]
    found = {on: rows(open_on(on)) for on in days}
    assert found == {on: rows(instalments_on(on)) for on in days}
    assert any(found.values())
