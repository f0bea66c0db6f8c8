"""Money is typed, imported, booked, returned, corrected and closed in any order, on two bank accounts and in cash.

A model keeps what the bank did and what the treasurer said, slips included. After each step Govern must agree with it.
"""

import re
from collections import Counter
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from random import Random

import pytest

from govern.extensions import db
from govern.finance.banking.actions.accounts import split_account
from govern.finance.banking.actions.booking import book_line
from govern.finance.banking.actions.corrections import correct_line, correct_typed, record_return
from govern.finance.banking.actions.posting import Origin
from govern.finance.banking.models import BankAccount, BankLine
from govern.finance.banking.queries.bookings import find_payment_of
from govern.finance.banking.queries.comparison import list_comparisons
from govern.finance.banking.rules.parts import AccountPart, EntryPart, MemberPart, ReturnPart, with_charges
from govern.finance.dues.actions.movements import refund
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.queries.accounts import standing_of
from govern.finance.ledger.actions.manual_entries import book_by_hand, correct_by_hand, reverse_by_hand
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.entries import get_entry
from govern.finance.ledger.rules.chart import BANK, CASH_IN_HAND
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import SYSTEM
from govern.services.audit.signals import checks
from tests.support import factories
from tests.support.banking import IBAN, SAVINGS, billed, bring_statement
from tests.support.mailbox import Mailbox

pytestmark = [pytest.mark.ci, pytest.mark.postgresql_in_all]

START = date(2026, 11, 20)
DAY = timedelta(days=1)
DUES = 1560_00
SECOND = "1001"
STEPS = 70
DEEDS = {
    "pay": 5,
    "spend": 2,
    "transfer": 1,
    "pay_out": 1,
    "pay_back": 2,
    "bounce": 3,
    "import_statement": 5,
    "book": 12,
    "correct_booked": 4,
    "correct_typed": 4,
    "close": 1,
    "split": 1,
}


@dataclass(eq=False)
class Record:
    """Money that the books have on one account. ``returns``: the payment that it takes back."""

    entry_id: int
    account: str
    minor: int
    day: date
    member_id: int | None = None
    returns: Record | None = None
    is_typed: bool = True
    is_transfer: bool = False


@dataclass(eq=False)
class Move:
    """Money that moves at a bank. ``meant``: how much of which records it really is. ``booked``: what was said."""

    iban: str
    day: date
    minor: int
    meant: dict[Record, int] = field(default_factory=dict)
    returns: Record | None = None
    line: BankLine | None = None
    booked: dict[Record, int] = field(default_factory=dict)
    made: dict[object, Record] = field(default_factory=dict)


class Model:
    def __init__(self):
        self.records = []
        self.moves = []
        self.imported = {IBAN: START, SAVINGS: START}
        self.split_on = date.max
        self.closed = START

    def ledger_of(self, move):
        return SECOND if move.iban == SAVINGS and move.day > self.split_on else BANK

    def at_bank(self, iban, day):
        return sum(move.minor for move in self.moves if move.iban == iban and move.day <= day)

    def owed_by(self, member_id):
        return DUES - sum(record.minor for record in self.records if record.member_id == member_id)

    def unconfirmed(self, record):
        return record.minor - sum(move.booked.get(record, 0) for move in self.moves)

    def is_returned(self, record):
        return any(other.returns is record for other in self.records)

    def books(self):
        books = Counter()
        for record in self.records:
            books[record.account] += self.unconfirmed(record)
        for move in self.moves:
            books[self.ledger_of(move)] += sum(move.booked.values())
        if self.split_on != date.max:
            moved = self.at_bank(SAVINGS, self.split_on)
            books.update({BANK: -moved, SECOND: moved})
        return books

    def reopen(self, move):
        for record in move.made.values():
            self.records.remove(record)
        move.made = {}
        move.booked = {}

    def remove(self, record):
        self.records.remove(record)
        for move in self.moves:
            if record in move.booked:
                self.reopen(move)


class Treasurer:
    """Does each deed in Govern and in the model. A deed that finds nothing to work on raises NothingToDoError."""

    def __init__(self, seed):
        members, _invoices, _main = billed(3)
        self.members = {member.id: member for member in members}
        self.addresses = {factories.delegate(member).email: member.id for member in members}
        # As earlier releases added it.
        self.savings = factories.add(BankAccount(name="Savings", number=SAVINGS, currency="EUR", ledger_account=BANK))
        self.accounts = [BANK, CASH_IN_HAND]
        self.chance = Random(seed)  # noqa: S311 - the same steps in every run
        self.model = Model()
        self.today = START + DAY
        for iban in self.model.imported:
            bring_statement(START, iban=iban)

    def pick(self, things):
        things = list(things)
        if not things:
            raise NothingToDoError
        return self.chance.choice(things)

    def amount(self):
        return self.pick([100_00, 100_00, 390_00, DUES])

    def open_day(self, day):
        return max(day, self.model.closed + DAY)

    def at_bank(self, minor, iban=None, **more):
        day = self.today + self.pick([0, 0, 1, 3, 10, 30, 90]) * DAY
        self.model.moves.append(Move(iban or self.pick([IBAN, SAVINGS]), day, minor, **more))

    def note_typed(self, record):
        """Its money reaches either bank account whole, in two parts, or never."""
        self.model.records.append(record)
        quarter = record.minor // 4
        for minor in self.pick([[record.minor], [record.minor], [quarter, record.minor - quarter], []]):
            self.at_bank(minor, meant={record: minor})

    def type_payment(self):
        member = self.pick(self.members.values())
        account = self.pick(self.accounts)
        payment = record_payment(SYSTEM, member, received_on=self.today, amount_minor=self.amount(), into=account)
        return Record(payment.entry_id, account, payment.amount_minor, self.today, member.id)

    def type_entry(self, account, minor, day, against="6900"):
        legs = [LegDraft(account, minor), LegDraft(against, -minor)]
        return book_by_hand(SYSTEM, booked_on=day, text="Rent", document="Bill", legs=legs)

    def pay(self):
        if self.pick([True, False]):
            self.note_typed(self.type_payment())
        else:
            self.at_bank(self.amount())

    def spend(self):
        account = self.pick(self.accounts)
        minor = -self.amount()
        self.note_typed(Record(self.type_entry(account, minor, self.today).id, account, minor, self.today))

    def transfer(self):
        source = self.pick(self.accounts[1:])
        entry = self.type_entry(BANK, 100_00, self.today, against=source)
        for account, iban, minor in ((BANK, IBAN, 100_00), (source, SAVINGS, -100_00)):
            record = Record(entry.id, account, minor, self.today, is_transfer=True)
            self.model.records.append(record)
            if account != CASH_IN_HAND:
                self.at_bank(minor, iban, meant={record: minor})

    def pay_out(self):
        """A provider sends two typed payments together, less its fee."""
        meant = {record: record.minor for record in (self.type_payment(), self.type_payment())}
        self.model.records += meant
        self.at_bank(sum(meant.values()) - 3_00, meant=meant)

    def pay_back(self):
        member = self.pick(one for one in self.members.values() if self.model.owed_by(one.id) <= -40_00)
        account = self.pick(self.accounts)
        made = refund(SYSTEM, member, on=self.today, amount_minor=40_00, reason="Too much", out_of=account)
        self.note_typed(Record(made.entry_id, account, -40_00, self.today, member.id))

    def returnable(self):
        return [
            one for one in self.model.records if one.member_id and one.minor > 0 and not self.model.is_returned(one)
        ]

    def bounce(self):
        paid = self.pick(self.returnable())
        if self.pick([True, False]):
            self.at_bank(-paid.minor - self.pick([0, 3_00]), returns=paid)
            return
        payment = find_payment_of(paid.entry_id)
        record_return(SYSTEM, payment, on=self.today, reason="Bounced")
        # It leaves the account on which the bank had it, wherever it was typed.
        arrivals = [replace(move, day=self.today) for move in self.model.moves if paid in move.booked]
        account = self.model.ledger_of(arrivals[0]) if arrivals else paid.account
        self.note_typed(Record(payment.reversal_entry_id, account, -paid.minor, self.today, paid.member_id, paid))

    def import_statement(self):
        last = self.today - DAY
        iban, since = self.pick(pair for pair in self.model.imported.items() if pair[1] < last)
        moves = [move for move in self.model.moves if move.iban == iban and since < move.day <= last]
        moves.sort(key=lambda move: move.day)
        stated = [(move.day, move.minor, "Transfer") for move in moves]
        lines = bring_statement(last, *stated, opening=self.model.at_bank(iban, since), iban=iban)
        for move, line in zip(moves, lines, strict=True):
            move.line = line
        self.model.imported[iban] = last

    def choose_parts(self, move):
        """Mostly what the money is. Otherwise it is booked as new, which counts typed money twice."""
        is_careful = self.chance.random() < 0.7
        if is_careful and move.meant and all(record in self.model.records for record in move.meant):
            return with_charges([EntryPart(record.entry_id, minor) for record, minor in move.meant.items()], move.minor)
        if move.returns in self.returnable() and move.returns.day <= move.day:
            payment = find_payment_of(move.returns.entry_id)
            return with_charges([ReturnPart(payment.id, -move.returns.minor)], move.minor)
        if move.minor < 0:
            return [AccountPart(self.pick(["6100", "6900"]), move.minor)]
        one, other = self.chance.sample(list(self.members), 2)
        rest = self.pick([[], [MemberPart(other, 10_00)], [AccountPart("4900", 10_00)]])
        return [MemberPart(one, move.minor - 10_00 * len(rest)), *rest]

    def note_booked(self, move, parts, posted):
        unchanged = move.made
        self.model.reopen(move)
        entry_ids = {one.minor: one.entry_id for one in posted}
        for part in parts:
            if isinstance(part, EntryPart):
                move.booked |= move.meant
                continue
            record = unchanged.get(part) or self.record_of(move, part, entry_ids[part.minor])
            self.model.records.append(record)
            move.made[part] = record
            move.booked[record] = part.minor

    def record_of(self, move, part, entry_id):
        record = Record(entry_id, self.model.ledger_of(move), part.minor, move.day, is_typed=False)
        if isinstance(part, MemberPart):
            record.member_id = part.member_id
        elif isinstance(part, ReturnPart):
            record.member_id = move.returns.member_id
            record.returns = move.returns
        return record

    def book(self):
        move = self.pick(move for move in self.model.moves if move.line and not move.booked)
        parts = self.choose_parts(move)
        self.note_booked(move, parts, book_line(SYSTEM, move.line, parts))

    def correct_booked(self):
        booked = [move for move in self.model.moves if move.booked]
        move = self.pick(move for move in booked if not any(map(self.model.is_returned, move.made.values())))
        parts = self.choose_parts(move) if self.chance.random() < 0.8 else []
        self.note_booked(move, parts, correct_line(SYSTEM, move.line, parts))

    def correct_typed(self):
        typed = [one for one in self.model.records if one.is_typed and not one.is_transfer]
        # Those that a line has confirmed are rarer, and harder to get right.
        typed += 5 * [one for one in typed if self.model.unconfirmed(one) != one.minor]
        record = self.pick(one for one in typed if not self.model.is_returned(one))
        is_refund = record.member_id and record.minor < 0 and not record.returns
        if is_refund or self.chance.random() < 0.25:
            self.reverse(record)
            return
        right = replace(record, day=self.pick([record.day, self.today]))
        if not record.returns:
            right.account = self.pick(self.accounts)
            right.minor *= self.pick([1, 2])
        if record.minor > 0:
            right.member_id = self.pick(self.members)
        right.entry_id = self.replace(record, right)
        # The lines that confirmed the mistake now confirm what replaces it, unless that is said to be elsewhere.
        for move in self.model.moves:
            if record in move.booked and right.account not in {record.account, self.model.ledger_of(move)}:
                self.model.reopen(move)
        vars(record).update(vars(right))

    def reverse(self, record):
        if record.member_id:
            correct_typed(SYSTEM, record.entry_id, [])
        else:
            entry = get_entry(record.entry_id)
            reverse_by_hand(SYSTEM, entry, booked_on=self.open_day(entry.booked_on), reason="Slip")
        self.model.remove(record)

    def replace(self, wrong, right):
        if not wrong.member_id:
            day = self.open_day(right.day)
            entry = get_entry(wrong.entry_id)
            return correct_by_hand(SYSTEM, entry, lambda: self.type_entry(right.account, right.minor, day)).id
        part = MemberPart(right.member_id, right.minor)
        if wrong.returns:
            part = ReturnPart(find_payment_of(wrong.entry_id).id, right.minor)
        origin = Origin(right.account, right.day, f"Instead of {wrong.entry_id}")
        [posted] = correct_typed(SYSTEM, wrong.entry_id, [part], origin)
        return posted.entry_id

    def close(self):
        last = self.pick(day for day in (self.today - DAY, self.today - 20 * DAY) if day > self.model.closed)
        close_period(SYSTEM, name=f"Up to {last}", last_on=last, today=self.today)
        self.model.closed = last

    def split(self):
        day = self.model.imported[SAVINGS]
        if SECOND in self.accounts or day <= self.model.closed:
            raise NothingToDoError
        split_account(SYSTEM, self.savings, on=day, balance_minor=self.model.at_bank(SAVINGS, day))
        self.model.split_on = day
        self.accounts.append(SECOND)

    def do_something(self):
        while True:
            [deed] = self.chance.choices(list(DEEDS), DEEDS.values())
            try:
                getattr(self, deed)()
            except NothingToDoError:
                continue
            return deed


class NothingToDoError(Exception):
    pass


def compare_figures(model, comparisons):
    for one in comparisons:
        ibans = [SAVINGS] if one.code == SECOND else [IBAN]
        if one.on < model.split_on:
            ibans = [IBAN, SAVINGS]
        assert one.bank_minor == sum(model.at_bank(iban, one.on) for iban in ibans)
        moves = [move for move in model.moves if model.ledger_of(move) == one.code and move.day <= one.on]
        assert one.waiting_minor == sum(move.minor for move in moves if not move.booked)
        explained = one.bank_minor - one.waiting_minor - one.later_minor + one.unconfirmed_minor
        assert one.books_minor == balance_of(one.code, until=one.on) == explained


def compare_books(model):
    comparisons = list_comparisons()
    compare_figures(model, comparisons)
    listed = {(money.entry_id, one.code): money.minor for one in comparisons for money in one.unconfirmed}
    surplus = [record for record in model.records if record.account != CASH_IN_HAND and model.unconfirmed(record)]
    assert listed == {(record.entry_id, record.account): model.unconfirmed(record) for record in surplus}
    assert Counter({code: balance_of(code) for code in (BANK, SECOND, CASH_IN_HAND)}) == model.books()


def compare_members(treasurer, deed, owed_before):
    owed = {member_id: treasurer.model.owed_by(member_id) for member_id in treasurer.members}
    assert {member_id: standing_of(member_id, treasurer.today).balance_minor for member_id in owed} == owed
    told = []
    for mail in Mailbox().take():
        member_id = treasurer.addresses[mail.to]
        amounts = re.findall(r"(?:You owe|Amount:)\sEUR\s([\d,]+\.\d\d)", mail.text)
        asked = max((int(re.sub(r"\D", "", amount)) for amount in amounts), default=0)
        if mail.kind == "account-notice":
            told.append(member_id)
            assert asked == max(0, owed[member_id]), mail.text
        else:
            # A refund whose credit is gone is asked back by an invoice, which has its own email.
            assert 0 < asked <= owed[member_id], mail.text
    if deed.startswith("correct"):
        assert sorted(told) == [member_id for member_id in owed if owed[member_id] != owed_before[member_id]]
    return owed


@pytest.mark.slow
@pytest.mark.parametrize("seed", [1, *[pytest.param(seed, marks=pytest.mark.sweep) for seed in range(2, 8)]])
def test_books_bank_and_emails_agree_with_the_model_after_every_step(app, go_to, seed):
    treasurer = Treasurer(seed)
    Mailbox().take()
    owed = dict.fromkeys(treasurer.members, DUES)
    for _step in range(STEPS):
        treasurer.today += treasurer.pick([0, 1, 2, 9]) * DAY
        go_to(treasurer.today)
        deed = treasurer.do_something()
        print(treasurer.today, deed)  # noqa: T201 - a failure shows the steps before it
        db.session.commit()
        compare_books(treasurer.model)
        owed = compare_members(treasurer, deed, owed)
    # A closing looks back on such days.
    for days in range(0, (treasurer.today - START).days, 20):
        compare_figures(treasurer.model, list_comparisons(START + days * DAY))
    assert [fault for check in checks.receivers() if "finance" in check.__module__ for fault in check().faults] == []
