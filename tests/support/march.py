"""Money that moves in March 2026, without the pages. A ``day`` is one of that month; above 31 or below 1 it runs on."""

from datetime import timedelta
from itertools import count

from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.booking import book_line, set_aside
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.rules.parts import AccountPart, MemberPart
from govern.finance.dues.actions.payments import record_payment, reverse_payment
from govern.finance.dues.models import Payment
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.rules.chart import BANK
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import SYSTEM
from govern.people.members.models import Member
from tests.support.banking import billed, bring_in, camt, march, transaction
from tests.support.worlds import copied

_references = count()


@copied
def four_clinics():
    """Each owes 1,560.00, and the statements begin on 1 March."""
    billed(4)
    set_aside(SYSTEM, arrives(1_00, day=1, name="Bank", ref="first").line)


def on(day):
    return march(1) + timedelta(days=day - 1)


def member(member_id):
    return db.session.get_one(Member, member_id)


def arrives(minor, text="", day=10, **given):
    others = {"account": "", "ref": f"R{next(_references)}"} | given
    bring_in(camt(transaction(f"{minor / 100:.2f}", text, day=on(day), **others)))
    return list_open()[-1]


def booked(minor, code="6200", **given):
    line = arrives(minor, **given).line
    book_line(SYSTEM, line, [AccountPart(code, minor)])
    return line


def paid(member_id, minor, day=10, **given):
    return record_payment(SYSTEM, member(member_id), amount_minor=minor, received_on=on(day), **given)


def paid_at_bank(member_id, minor, **given):
    book_line(SYSTEM, arrives(minor, **given).line, [MemberPart(member_id, minor)])
    return db.session.scalars(select(Payment).order_by(Payment.id.desc())).first()


def comes_back(payment):
    reverse_payment(SYSTEM, payment, on=payment.received_on, reason="No cover", returned=True)
    return payment


def spent(minor, day=10, code="6200", out_of=BANK):
    """Type a cost, and return its entry."""
    legs = [LegDraft(code, minor), LegDraft(out_of, -minor)]
    return book_by_hand(SYSTEM, booked_on=on(day), text="Hall", document="Bill 4", legs=legs).id
