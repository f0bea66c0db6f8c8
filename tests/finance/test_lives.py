"""Random lives of members, played through the actions beside a small model: all places name the same sum."""

import json
import re
from collections import Counter
from contextlib import contextmanager, suppress
from dataclasses import replace
from datetime import date, timedelta
from operator import attrgetter
from random import Random

import pytest
from sqlalchemy import select

from govern.extensions import db
from govern.finance.banking.actions.corrections import correct_line, record_return
from govern.finance.banking.models import BankLine, LineBooking
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.rules.bookings import BookingKind
from govern.finance.banking.rules.parts import MemberPart
from govern.finance.direct_debits.actions import outcomes
from govern.finance.direct_debits.actions.batches import prepare_batch, remake_batch, send_batch
from govern.finance.direct_debits.actions.mandates import add_mandate
from govern.finance.direct_debits.actions.outcomes import book_batch
from govern.finance.direct_debits.models import Debit, DebitBatch
from govern.finance.direct_debits.queries.batches import list_changed, list_debits
from govern.finance.direct_debits.rules.mandates import Scheme
from govern.finance.dues.actions import movements
from govern.finance.dues.actions.accounts import book_mergers
from govern.finance.dues.actions.assessing import open_year
from govern.finance.dues.actions.declarations import approve_relief, propose_relief
from govern.finance.dues.actions.invoicing import cancel_invoice, charge_costs, issue_invoices
from govern.finance.dues.actions.movements import record_withheld
from govern.finance.dues.actions.payments import record_payment
from govern.finance.dues.actions.replacing import correct_invoice, correct_together
from govern.finance.dues.actions.sending import send_invoice
from govern.finance.dues.actions.tariffs import adopt_document
from govern.finance.dues.models import AccountMovement, Payment
from govern.finance.dues.queries.accounts import list_standing, standing_of
from govern.finance.dues.queries.differences import list_differences
from govern.finance.dues.queries.forecast import Forecast
from govern.finance.dues.queries.invoices import asks_refund_back, list_invoices
from govern.finance.dues.queries.replacements import Basis
from govern.finance.dues.queries.statements import get_statement
from govern.finance.dues.queries.totals import list_year_totals, open_figures, year_figures
from govern.finance.dues.rules.account import MovementKind
from govern.finance.dues.rules.declarations import ReliefKind
from govern.finance.dunning.queries import list_cases
from govern.finance.invoices.actions.billing import set_billing
from govern.finance.invoices.handlers.papers import list_copies
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invoices import list_current_instalments, never_cancelled
from govern.finance.invoices.rules.claims import NOTES
from govern.finance.invoices.rules.references import reference_of
from govern.finance.ledger.actions.periods import close_period
from govern.finance.ledger.models import Entry
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.queries.periods import first_bookable_day
from govern.finance.ledger.rules.chart import BANK, PREPAYMENTS, RECEIVABLES, WRITTEN_OFF
from govern.kernel.actor import SYSTEM, Role
from govern.kernel.errors import RuleBrokenError
from govern.kernel.texts import in_fours
from govern.people.accounts.models import Appointment
from govern.people.members.actions.mergers import merge_member
from govern.people.members.actions.register import report_units
from govern.people.members.actions.status import move_member
from govern.people.members.models import Member
from govern.people.members.queries.register import on_the_roll
from govern.people.members.rules.status import MemberStatus
from govern.services.audit.signals import checks
from govern.services.cluster.queries import get_cluster
from govern.services.documents.handlers.rendering import pdf_document
from govern.services.documents.rules.wording import Copy
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, transaction
from tests.support.bookings import book_members, book_return, confirm_entry, reopen, reverse_mistake
from tests.support.dues import OTHER, SENDER, STAFF, on_day
from tests.support.mailbox import Mailbox
from tests.support.payers import without_printing

pytestmark = pytest.mark.ci


class Model:
    """What each member owes, below 0 its credit: a sum of all that happened, and nothing else."""

    def __init__(self, members):
        self.own, self.mergers = Counter(dict.fromkeys((one.id for one in members), 1560_00)), {}

    def payer(self, key, day):
        heir, since = self.mergers.get(key, (None, date.max))
        return self.payer(heir, day) if since <= day else key

    def balance(self, key, day):
        return sum(minor for other, minor in self.own.items() if self.payer(other, day) == key)


class Life:
    """Each step does one thing that people do, and tells the model what that means."""

    steps = 75
    about_bills = ("pay_by_name", "pay_short", "readdress", "bill_next_year", "correct_scale", "correct_bills")

    def __init__(self, seed):
        self.chance, self.day = Random(seed), date(2026, 11, 20)  # noqa: S311 - the same life in every run
        billed(4)
        for member in self.members:
            report_units(SYSTEM, member, year=2027, units=6, reported_on=self.day)
        self.model = Model(self.members)
        self.mailbox = Mailbox()
        self.told = []
        """The members that must get one notice of the present step."""
        self.told_of = self.day
        """The day of which those notices speak: that of a merger to come, or else today."""
        self.mistakes = set()
        """The members whose last correction left them owing more."""
        self.fees = {2026: 1560_00}
        """What the tariff asks of each member, by first year."""
        self.paid_by_name = set()
        """The numbers of the invoices that nobody may ask for."""
        self.papers = {}
        """What each invoice said when it was first seen."""
        set_billing(SYSTEM, SENDER, from_day=date(2026, 1, 1))
        for one in self.members[:2]:
            add_mandate(SYSTEM, one, scheme=Scheme.CORE, iban=SENDER.iban, holder="", signed_on=self.day)
        self.contacts = {}
        self.addresses = {}
        for one in self.members:
            self.appoint_contact(one)

    def appoint_contact(self, member):
        person = factories.delegate(member, role=Role.DUES_CONTACT)
        self.contacts[member.id] = person.id
        self.addresses[member.id] = person.email

    @property
    def members(self):
        return db.session.scalars(select(Member).order_by(Member.id)).all()

    def any(self, table, *where):
        if found := db.session.scalars(select(table).where(*where).order_by(table.id)).all():
            return self.chance.choice(found)
        raise RuleBrokenError("There is none yet.")

    def amount(self):
        return self.chance.choice([self.chance.randint(1, 300_00), self.chance.randint(1, 18) * 100_00])

    def grant(self, member, kind, days=0, **size):
        last = self.day + timedelta(days=days)
        made = propose_relief(STAFF, member, kind=kind, valid_from=self.day, valid_to=last, reason="Flood", **size)
        effect = Forecast([member.id], self.day).of_relief(made, None)
        approve_relief(OTHER, made)
        self.tells(member.id, effect)

    def tells(self, key, effect=None):
        """The member or its successor must hear of this step, and its form was right about the vote."""
        payer = self.model.payer(key, self.day)
        assert effect is None or effect.has_vote == standing_of(payer, self.day).good
        self.told.append(payer)

    def note_payment(self, key):
        """A member hears of a payment only if it follows one that was removed."""
        payer = self.model.payer(key, self.day)
        if payer in self.mistakes:
            self.mistakes.remove(payer)
            self.tells(key)

    @contextmanager
    def correcting(self):
        """Exactly those whose balance or vote differs afterwards are told."""
        standings = list_standing(self.day)
        yield
        for key, after in list_standing(self.day).items():
            before = standings[key]
            if after.balance_minor != before.balance_minor or after.good != before.good:
                self.tells(key)
                self.mistakes.discard(key)
            if after.balance_minor > before.balance_minor:
                self.mistakes.add(key)

    def charge(self, member):
        minor = self.amount()
        charge_costs(SYSTEM, member, amount_minor=minor, text="Costs", issued_on=self.day)
        return {member.id: minor}

    def pay(self, member):
        minor, day = self.amount(), self.day - timedelta(days=self.chance.randint(0, 20))
        heir, loss = self.model.payer(member.id, self.day), balance_of(WRITTEN_OFF)
        too_much = max(0, minor - max(0, self.model.balance(heir, self.day)))
        lost = sum(
            row.written_off_minor for row in list_invoices(STAFF) if self.model.payer(row.member_id, self.day) == heir
        )
        record_payment(SYSTEM, member, received_on=day, amount_minor=minor)
        self.note_payment(member.id)
        assert loss - balance_of(WRITTEN_OFF) == min(lost, too_much)
        return {member.id: -minor}

    def pay_by_name(self, _member, short=0):
        """Somebody pays the newest open invoice, whatever else they owe."""
        rows = [row for row in list_invoices(STAFF) if row.open_minor > short and not row.written_off_minor]
        untouched = [row for row in rows if not row.paid_minor]
        if not untouched:
            raise RuleBrokenError("There is none.")
        row = max(untouched, key=lambda row: row.id)
        minor = row.open_minor - short
        payer = db.session.get(Member, row.member_id)
        record_payment(SYSTEM, payer, received_on=self.day, amount_minor=minor, reference=row.number)
        self.note_payment(payer.id)
        assert self.open_amounts()[row.number] == short
        if not short:
            self.paid_by_name.add(row.number)
        return {payer.id: -minor}

    def pay_short(self, member):
        return self.pay_by_name(member, short=15_00)

    def open_amounts(self):
        return {row.number: row.open_minor for row in list_invoices(STAFF) if row.live}

    def readdress(self, _member):
        """Nothing changes but the number."""
        old = self.any(Invoice, never_cancelled(), Invoice.kind.not_in(NOTES))
        expected = self.open_amounts()
        before = list_standing(self.day)
        new = correct_invoice(SYSTEM, old, Basis.SAME, reason="Address", on=self.day)
        expected[new.number] = expected.pop(old.number)
        assert self.open_amounts() == expected
        figures = attrgetter("good", "overdue_minor", "deferred_minor", "next_minor", "next_on")
        for key, after in list_standing(self.day).items():
            assert figures(after) == figures(before[key])
        if old.number in self.paid_by_name:
            self.paid_by_name.add(new.number)

    def fee_of(self, year):
        return self.fees[max(first for first in self.fees if first <= year)]

    def bill_next_year(self, _member):
        open_year(SYSTEM, 2027)
        return {invoice.member_id: self.fee_of(2027) for invoice in issue_invoices(SYSTEM, 2027, issued_on=self.day)}

    def correct_scale(self, _member):
        year = self.chance.choice([2026, 2027])
        fee = self.chance.choice([156, 1400, 1800])
        document = {"format": "govern-tariff/1", "name": "Dues", "currency": "EUR", "rules": [{"components": [fee]}]}
        adopt_document(SYSTEM, json.dumps(document), from_year=year, adopted_by="A vote")
        self.fees[year] = fee * 100

    def correct_bills(self, _member):
        year = self.chance.choice([2026, 2027])
        chosen = [one for one in list_differences(year) if not one.has_left][:2]
        billed_before = {row.id: row.amount_minor - row.credited_minor for row in list_invoices(STAFF) if row.live}
        correct_together(SYSTEM, year, {one.fingerprint for one in chosen}, reason="Mistyped")
        return {one.invoice.member_id: self.fee_of(year) - billed_before.get(one.invoice.id, 0) for one in chosen}

    def pay_after_all(self, _member):
        """Somebody pays what is open of a written-off invoice, and a part of what was given up."""
        invoice_id = self.any(AccountMovement, AccountMovement.kind == MovementKind.WRITE_OFF).invoice_id
        row, loss = next(row for row in list_invoices(STAFF) if row.id == invoice_id), balance_of(WRITTEN_OFF)
        member, more = db.session.get(Member, row.member_id), (int(row.written_off_minor) + 1) // 2
        record_payment(SYSTEM, member, received_on=self.day, amount_minor=row.open_minor + more, reference=row.number)
        self.note_payment(member.id)
        assert loss - balance_of(WRITTEN_OFF) == more
        return {member.id: -row.open_minor - more}

    def recovered(self):
        """What of its payments went against losses: any step that books or undoes a payment may change it."""
        return self.moved(MovementKind.RECOVERY)

    def moved(self, kind):
        found = Counter()
        for movement in db.session.scalars(select(AccountMovement).filter_by(kind=kind)):
            found[movement.member_id] += movement.amount_minor
        return found

    def pay_what_is_asked(self, member):
        before = standing_of(member.id, self.day)
        record_payment(SYSTEM, member, received_on=self.day, amount_minor=before.next_minor)
        self.note_payment(member.id)
        after = standing_of(member.id, self.day)
        assert (after.good, after.overdue_minor, after.deferred_minor) == (True, 0, before.deferred_minor)
        assert after.next_on is None or after.next_on > before.next_on
        return {member.id: -before.next_minor}

    def send(self, _member):
        send_invoice(SYSTEM, self.any(Invoice, never_cancelled(), Invoice.kind.not_in(NOTES)), on=self.day)

    def pay_by_bank(self, member):
        """Half of the time the secretariat has typed it before."""
        minor = self.chance.randint(1, 900_00)
        typed = None
        if self.chance.randint(0, 1):
            typed = record_payment(SYSTEM, member, received_on=self.day, amount_minor=minor)
        bring_in(camt(transaction(f"{minor // 100}.{minor % 100:02}", member.code, day=self.day.isoformat())))
        line = list_open()[-1].line
        if typed:
            confirm_entry(line, typed.entry_id)
        else:
            book_members(line, [(member.id, minor)])
        self.note_payment(member.id)
        return {member.id: -minor}

    def book_again(self, member):
        """A line of the bank was another member's. That changes nothing of what was in the bank on any day."""
        made = self.any(LineBooking, LineBooking.kind == BookingKind.PAYMENT, LineBooking.undone_at.is_(None))
        payment = made.payment
        if payment.reversed_on is not None:
            raise RuleBrokenError("It was returned.")
        line = db.session.get(BankLine, made.line_id)
        in_the_bank = [balance_of(BANK, until=day) for day in (payment.received_on, self.day)]
        with self.correcting():
            correct_line(SYSTEM, line, [MemberPart(member.id, line.amount_minor)])
        assert [balance_of(BANK, until=day) for day in (payment.received_on, self.day)] == in_the_bank
        changes = Counter({payment.member_id: line.amount_minor})
        changes[member.id] -= line.amount_minor
        return changes

    def return_by_mistake(self, _member):
        """A return is booked for the wrong payment and undone, which leaves every sum as it was."""
        payment = self.any(Payment, Payment.reversed_on.is_(None))
        minor = payment.amount_minor
        in_the_bank = balance_of(BANK)
        bring_in(camt(transaction(f"-{minor // 100}.{minor % 100:02}", "Return", day=self.day.isoformat())))
        line = list_open()[-1].line
        book_return(line, payment)
        with self.correcting():
            reopen(line)
        assert balance_of(BANK) == in_the_bank
        self.tells(payment.member_id)

    def take_payment_back(self, _member):
        payment = self.any(Payment, Payment.reversed_on.is_(None))
        if self.chance.randint(0, 1):
            record_return(SYSTEM, payment, on=self.day, reason="No")
            self.tells(payment.member_id)
        else:
            with self.correcting():
                reverse_mistake(payment)
        return {payment.member_id: payment.amount_minor}

    def pay_too_much(self, member):
        """The surplus is paid back at once."""
        minor = standing_of(member.id, self.day).owed_minor + self.amount()
        record_payment(SYSTEM, member, received_on=self.day, amount_minor=minor)
        refunded = self.refund(member)[member.id]
        self.note_payment(member.id)
        return {member.id: refunded - minor}

    def record_again(self, _member):
        """A payment was taken back although it was right."""
        payment = self.any(Payment, Payment.reversed_on == Payment.received_on)
        record_payment(SYSTEM, payment.member, received_on=payment.received_on, amount_minor=payment.amount_minor)
        self.note_payment(payment.member_id)
        return {payment.member_id: -payment.amount_minor}

    def credit(self, _member):
        invoice, part = self.any(Invoice), self.chance.choice([None, self.chance.randint(1, 300_00)])
        note = cancel_invoice(SYSTEM, invoice, reason="Wrong", on=self.day, amount_minor=part)
        self.tells(invoice.member_id)
        return {invoice.member_id: note.amount_minor}

    def take_credit_back(self, _member):
        note = self.any(Invoice, Invoice.corrects_id.is_not(None))
        effect = Forecast([note.member_id], self.day).of_debit_note(note)
        cancel_invoice(SYSTEM, note, reason="Wrong", on=self.day)
        self.tells(note.member_id, effect)
        return {note.member_id: -note.amount_minor}

    def defer(self, member):
        self.grant(member, ReliefKind.WAIVER, self.chance.randint(0, 120), percent=self.chance.choice([25, 50, 100]))

    def hold(self, member):
        self.grant(member, ReliefKind.HOLD, 20)

    def plan(self, member):
        self.grant(member, ReliefKind.PLAN, 90, parts=3)
        assert standing_of(member.id, self.day).overdue_minor == 0

    def write_off(self, member):
        minor = self.chance.randint(1, 300_00)
        earlier = self.moved(MovementKind.WRITE_OFF)
        self.grant(member, ReliefKind.WRITE_OFF, amount_minor=minor)
        # It stays with the member that was invoiced, which matters once a merger is undone.
        changes = self.moved(MovementKind.WRITE_OFF)
        changes.subtract(earlier)
        assert changes.total() == -minor
        return changes

    def withhold(self, member):
        record_withheld(SYSTEM, member, on=self.day, amount_minor=12_00, reason="Certificate")
        return {member.id: -12_00}

    def refund(self, member):
        minor = standing_of(member.id, self.day).credit_minor
        movements.refund(SYSTEM, member, on=self.day, amount_minor=minor, reason="Too much")
        self.tells(member.id)
        return {member.id: minor}

    def undo(self, _member):
        movement = self.any(AccountMovement)
        effect = None
        if movement.can_be_reversed and movement.kind is not MovementKind.WRITE_OFF:
            effect = Forecast([movement.member_id], self.day).of_undoing(movement)
        movements.reverse_movement(SYSTEM, movement, on=self.day, reason="Wrong")
        self.tells(movement.member_id, effect)
        if movement.kind in (MovementKind.DEFERRAL, MovementKind.RECOVERY):
            return {}
        return {movement.member_id: -movement.amount_minor}

    def prepare_debits(self, _member):
        prepare_batch(SYSTEM, scheme=Scheme.CORE, collect_on=self.day + timedelta(days=14))

    def send_debits(self, _member):
        batch = self.any(DebitBatch, DebitBatch.sent_on.is_(None), DebitBatch.withdrawn_on.is_(None))
        if list_changed(batch, self.day) and (batch := remake_batch(SYSTEM, batch)) is None:
            return
        send_batch(SYSTEM, batch, on=self.day)
        taken = Counter()
        for debit in list_debits(batch):
            taken[debit.mandate.member_id] += debit.amount_minor
        for key, minor in taken.items():
            assert minor <= self.model.balance(key, self.day) - standing_of(key, self.day).deferred_minor

    def book_debits(self, _member):
        batch = self.any(DebitBatch, DebitBatch.sent_on.is_not(None), DebitBatch.booked_on.is_(None))
        paid = Counter()
        for debit in list_debits(batch):
            paid[debit.mandate.member_id] -= 0 if debit.payment_id or debit.ended_on else debit.amount_minor
        book_batch(SYSTEM, batch, on=self.day)
        return paid

    def return_debit(self, _member):
        debit = self.any(Debit, Debit.payment_id.is_not(None))
        outcomes.return_debit(SYSTEM, debit, on=self.day, reason="AM04", charges_minor=3_00, pass_on=True)
        self.tells(debit.mandate.member_id)
        return {debit.mandate.member_id: debit.amount_minor + 3_00}

    def refuse_debit(self, _member):
        debit = self.any(Debit, Debit.payment_id.is_(None), Debit.ended_on.is_(None))
        key = debit.mandate.member_id
        effect = Forecast([key], self.day).of_refused_debit(key, debit.amount_minor)
        outcomes.refuse_debit(SYSTEM, debit, on=self.day, reason="AC04")
        self.tells(key, effect)

    def undo_refusal(self, _member):
        debit = self.any(Debit, Debit.payment_id.is_(None), Debit.ended_on.is_not(None))
        outcomes.undo_refusal(SYSTEM, debit)
        self.tells(debit.mandate.member_id)

    def merge(self, member):
        heir, on = self.chance.choice(self.members), self.day + timedelta(days=self.chance.choice([-10, 0, 10]))
        merge_member(SYSTEM, member, heir, on=on, reason="One owner", document="Deed")
        day = max(on, self.day)
        if self.model.balance(member.id, day):
            self.told.append(self.model.payer(heir.id, day))
            self.told_of = day
        self.model.mergers[member.id] = (heir.id, on)

    def come_back(self, member):
        heir, on = self.model.mergers.get(member.id, (None, self.day))
        move_member(SYSTEM, member, MemberStatus.ACTIVE, on=on, reason="It stays")
        self.model.mergers.pop(member.id, None)
        for post in db.session.scalars(select(Appointment).filter_by(member_id=member.id)):
            post.valid_to = None  # its dues contact is appointed again
        day = max(on, self.day)
        if heir is not None and self.model.balance(member.id, day):
            self.told += [self.model.payer(heir, day), member.id]
            self.told_of = day

    def leave(self, member):
        move_member(SYSTEM, member, MemberStatus.RESIGNED, on=self.day, reason="Letter", notice_on=self.day)

    def close_year(self, _member):
        close_period(SYSTEM, name="Last year", last_on=date(self.day.year - 1, 12, 31), today=self.day)


class MonthlyLife(Life):
    """The same in 2027, whose dues are by the month, while members join and leave."""

    steps = 48
    about_bills = ("pay_month", "readdress", "join", "leave_soon", "correct_scale", "correct_bills")

    def __init__(self, seed):
        super().__init__(seed)
        self.day = date(2027, 1, 15)
        with on_day(self.day):
            self.adopt(130_01)
            self.model.own.update(self.bill_next_year(None))

    def adopt(self, minor):
        rules = [{"components": [f"{minor // 100}.{minor % 100:02}"]}]
        document = {"format": "govern-tariff/1", "period": "month", "due": "01-10", "rules": rules}
        adopt_document(SYSTEM, json.dumps(document), from_year=2027, adopted_by="A vote")
        self.monthly_minor = minor

    def dues_of(self, member_id):
        return self.monthly_minor * len(self.months_of(member_id))

    def months_of(self, member_id):
        """Those on whose last day it had joined, and on whose first day it had not left."""
        member = db.session.get(Member, member_id)
        joined = (member.joined_on.year, member.joined_on.month)
        begun = [month for month in range(1, 13) if joined <= (2027, month)]
        return [month for month in begun if date(2027, month, 1) < (member.left_on or date.max)]

    def bill_next_year(self, _member):
        open_year(SYSTEM, 2027)
        invoices = issue_invoices(SYSTEM, 2027, issued_on=self.day)
        for invoice in invoices:
            *_first, last = list_current_instalments(invoice)
            assert last.amount_minor == self.monthly_minor
        return {invoice.member_id: self.dues_of(invoice.member_id) for invoice in invoices}

    def join(self, member):
        self.appoint_contact(factories.member(member.category, joined_on=self.day))
        return self.bill_next_year(member)

    def leave_soon(self, member):
        on = date(2027, self.chance.randint(self.day.month + 1, 12), self.chance.choice([1, 2]))
        move_member(SYSTEM, member, MemberStatus.RESIGNED, on=on, reason="Letter", notice_on=date(2026, 1, 1))
        return self.correct_bills(member)

    def correct_scale(self, _member):
        self.adopt(self.chance.choice([13_00, 99_99, 150_00]))

    def correct_bills(self, _member):
        """Nothing becomes overdue that was not."""
        before = list_standing(self.day)
        chosen = [one for one in list_differences(2027) if one.is_plain][:2]
        correct_together(SYSTEM, 2027, {one.fingerprint for one in chosen}, reason="Left, or mistyped")
        for key, after in list_standing(self.day).items():
            assert after.overdue_minor <= before[key].overdue_minor
        return {one.invoice.member_id: self.dues_of(one.invoice.member_id) - one.billed_minor for one in chosen}

    def pay_month(self, member):
        record_payment(SYSTEM, member, received_on=self.day, amount_minor=self.monthly_minor)
        self.note_payment(member.id)
        return {member.id: -self.monthly_minor}


DEEDS = [
    "charge",
    "charge",
    "pay",
    "pay",
    "pay_what_is_asked",
    "pay_what_is_asked",
    "pay_by_bank",
    "pay_by_bank",
    "book_again",
    "book_again",
    "send",
    "send",
    "take_payment_back",
    "take_payment_back",
    "return_by_mistake",
    "return_by_mistake",
    "pay_too_much",
    "record_again",
    "credit",
    "take_credit_back",
    "defer",
    "defer",
    "hold",
    "plan",
    "write_off",
    "write_off",
    "pay_after_all",
    "pay_after_all",
    "withhold",
    "refund",
    "refund",
    "undo",
    "prepare_debits",
    "prepare_debits",
    "send_debits",
    "send_debits",
    "book_debits",
    "book_debits",
    "return_debit",
    "refuse_debit",
    "refuse_debit",
    "undo_refusal",
    "merge",
    "come_back",
    "leave",
    "close_year",
]
REOPENING = {"take_payment_back", "take_credit_back", "come_back"}
"""These can undo a payment by name, or raise the invoice that it paid."""


def compare(life):
    day, standings, rows = life.day, list_standing(life.day), list_invoices(STAFF)
    reminded = {case.member_id: case.total for case in list_cases(day)}
    for member in life.members:
        balance, found = life.model.balance(member.id, day), standings[member.id]
        owed, credit = max(balance, 0), max(-balance, 0)
        statement = get_statement(member, date(2026, 1, 1), day)
        assert (found.owed_minor, found.credit_minor, statement.closing_minor) == (owed, credit, balance)
        assert sum(item.open_minor for item in statement.open_items) == owed
        assert sum(row.open_minor for row in rows if row.member_id == member.id) == owed
        assert [balance_of(code, member_id=member.id) for code in (RECEIVABLES, PREPAYMENTS)] == [owed, -credit]
        assert not found.overdue_minor or reminded[member.id] == found.overdue_minor
    assert not [row.number for row in rows if row.open_minor and row.number in life.paid_by_name]
    figures, all_of_them = open_figures(day), standings.values()
    assert figures.open_minor == balance_of(RECEIVABLES)
    assert figures.overdue_minor == sum(one.overdue_minor for one in all_of_them)
    # A member that has left may still owe, but has no vote to lose.
    voters = db.session.scalars(select(Member.id).where(on_the_roll(day))).all()
    suspended = {member_id for member_id in voters if not standings[member_id].good}
    assert figures.suspended_members == len(suspended)
    assert {row.member_id for row in rows if row.suspends} <= suspended


def cancels_reclaim(note):
    """Such a note comes unasked, with a movement that makes up for it."""
    return note.cancels_id is not None and asks_refund_back(db.session.get(Invoice, note.cancels_id))


def compare_past(life):
    """On an earlier day that is still open, too, the books show each member's debt or credit of that day."""
    day = first_bookable_day(life.day - timedelta(days=life.chance.randint(1, 40)))
    # A correction of last year's dues goes into last year's books, although the member only gets it later.
    later = select(Invoice).join(Entry, Entry.id == Invoice.entry_id).where(Invoice.issued_on > day)
    notes = db.session.scalars(later.where(Entry.booked_on <= day)).all()
    notes = [note for note in notes if not cancels_reclaim(note)]
    for member in life.members:
        balance = get_statement(member, date(2026, 1, 1), day).closing_minor
        balance += sum(note.amount_minor for note in notes if note.member_id == member.id)
        in_the_books = [balance_of(code, member_id=member.id, until=day) for code in (RECEIVABLES, PREPAYMENTS)]
        assert in_the_books == [max(balance, 0), min(balance, 0)]


def compare_totals(life):
    """The sums of each year are those of the ledger's rows, and together those of the books."""
    years, rows = list_year_totals(life.day, fewest=1), [row for row in list_invoices(STAFF) if row.live]
    for year in years:
        own, figures = [row for row in rows if row.fiscal_year == year.year], year_figures(year.year, life.day)
        assert (
            year.invoiced_minor == figures.invoiced_minor == sum(row.amount_minor - row.credited_minor for row in own)
        )
        assert year.received_minor == figures.paid_minor == sum(row.paid_minor for row in own)
        assert year.late_members == len({row.member_id for row in own if row.days_late})
    assert sum(year.open_minor for year in years) == balance_of(RECEIVABLES)
    assert sum(year.overdue_minor for year in years) == open_figures(life.day).overdue_minor
    assert sum(row.written_off_minor for row in rows) == balance_of(WRITTEN_OFF)
    assert all(row.written_off_minor >= 0 for row in rows)


def euros(minor):
    return f"EUR {minor // 100:,}.{minor % 100:02}"


def compare_mails(life):
    """Whom the step concerns got one notice with the model's balance, and no email asks for more than is open."""
    addresses = life.addresses
    notices = life.mailbox.take("account-notice")
    assert sorted(mail.to for mail in notices) == sorted(addresses[key] for key in life.told)
    members = {address: key for key, address in addresses.items()}
    paid_references = {in_fours(reference_of(number)) for number in life.paid_by_name}
    for mail in notices:
        assert mail.facts.get("Reference") not in paid_references
        if "is merging into" in mail.subject:
            # The invoice of the member that merges awaits correction, so no figure would be true.
            assert any(list_differences(year) for year in (2026, 2027, 2028))
            mail.never_says("EUR")
            continue
        balance = life.model.balance(members[mail.to], life.told_of)
        if balance > 0:
            mail.says(f"You owe {euros(balance)} in total.")
        elif balance < 0:
            mail.says(f"{euros(-balance)} has been paid in advance")
        else:
            mail.says("Nothing is owed.")
        asked = standing_of(members[mail.to], life.told_of).next_minor
        assert mail.facts.get("Amount") == (euros(asked) if asked else None)
    rows = {row.number: row for row in list_invoices(STAFF)}
    for mail in life.mailbox.take("invoice-sending"):
        row = rows[re.search(r"\d{4}-\d{4}", mail.subject)[0]]
        assert mail.to == addresses[life.model.payer(row.member_id, life.day)]
        assert row.to_pay_minor <= max(0, life.model.balance(members[mail.to], life.day))
        assert mail.facts.get("Amount", "nothing to pay") in mail.subject
        assert ("Amount" in mail.facts) == bool(row.to_pay_minor)
        assert mail.facts.get("Reference") not in paid_references
        enclosed, *_credit_note = mail.files.values()
        is_its_note = (Invoice.corrects_id == row.id) | (Invoice.cancels_id == row.id)
        notes = db.session.scalars(select(Invoice.number).where(is_its_note)).all()
        if notes:
            assert all(number in enclosed.decode() for number in notes)
        else:
            assert enclosed == life.papers[row.id][0].encode()


def read_papers(invoices):
    """By invoice what was issued: the words, and the e-invoice. A later credit note is a dated addition to it."""
    as_issued = [Copy(copy.issued, []) for copy in list_copies(invoices)]
    documents = map(pdf_document, as_issued)
    return {one.id: (paper.html, paper.attachments) for one, paper in zip(invoices, documents, strict=True)}


def note_new_papers(life):
    new = db.session.scalars(select(Invoice).where(Invoice.id.not_in(life.papers))).all()
    life.papers |= read_papers(new)
    for note in filter(cancels_reclaim, new):
        life.tells(note.member_id)


def compare_pages(app, life):
    key = life.chance.choice([one.id for one in life.members if one.left_on is None] or [None])
    if key is not None:
        minor = standing_of(key, life.day).next_minor
        asked = [f"{minor // 100:,}.{minor % 100:02}"] if minor else []
        client = app.test_client().as_user(life.contacts[key], f"member:{key}")
        assert (
            re.findall(r"(?:Pay|We will collect) EUR\s([\d,.]+\d)(?: by direct debit)?<", client.get("/").text) == asked
        )
        card = client.get("/dues/mine").text.partition('id="pay"')[2]
        assert re.findall(r"EUR\s([\d,.]+\d)", card)[:1] == asked


@pytest.mark.parametrize(
    ("engine_name", "kind", "seed"),
    [
        ("sqlite", Life, 0),
        pytest.param("sqlite", MonthlyLife, 0, marks=pytest.mark.sweep),
        pytest.param("sqlite", Life, 1, marks=pytest.mark.sweep),
        pytest.param("postgresql", Life, 2, marks=pytest.mark.sweep),
        pytest.param("postgresql", MonthlyLife, 3, marks=pytest.mark.sweep),
    ],
)
@pytest.mark.slow
def test_everything_names_the_same_sum_after_every_step(app, at_d, kind, seed, monkeypatch):
    without_printing(monkeypatch)
    life, done = kind(seed), Counter()
    note_new_papers(life)
    for step in range(life.steps):
        life.day += timedelta(days=life.chance.choice([0, 0, 1, 3, 12]))
        deed = life.chance.choice(life.about_bills if step % 3 == 0 else DEEDS)
        life.told = []
        life.told_of = life.day
        with on_day(life.day):
            book_mergers()
            with suppress(RuleBrokenError), db.session.begin_nested():
                recovered = life.recovered()
                life.model.own.update(getattr(life, deed)(life.chance.choice(life.members)) or {})
                life.model.own.update(life.recovered())
                life.model.own.subtract(recovered)
                done[deed] += 1
                if deed in REOPENING:
                    life.paid_by_name.clear()
            db.session.commit()
            compare(life)
            compare_past(life)
            compare_totals(life)
            note_new_papers(life)
            compare_mails(life)
            compare_pages(app, life)
    with on_day(life.day):
        get_cluster().locale = "pt_PT"
        set_billing(SYSTEM, replace(SENDER, seller="Renamed"), from_day=date(2026, 1, 1))
        assert read_papers(db.session.scalars(select(Invoice)).all()) == life.papers
        assert [
            fault for check in checks.receivers() if "finance" in check.__module__ for fault in check().faults
        ] == []
    assert len(done) >= 10
    assert len(done.keys() & set(life.about_bills)) >= 5
    assert kind is Life or {"join", "leave_soon"} <= done.keys()
    assert life.day.year == 2027
