"""The small cluster keeps its books for 26 months from monthly bank files, beside a plain ledger that knows no Govern.

Health pays half of the advertising in advance, and Tourism a third of the training in arrears.
"""

import json
from calendar import monthrange
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import date, time, timedelta

import lxml.html
from sqlalchemy import select

from govern.budgets.actions.drafts import enter_lines
from govern.budgets.models import Budget, Statement
from govern.extensions import db
from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.queries.lines import list_open
from govern.finance.ledger.actions.manual_entries import book_opening
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel import clock
from govern.kernel.actor import SYSTEM
from govern.kernel.clock import at_local
from govern.reviews.actions.clocks import start_reviews
from govern.voting.votes.actions.motions import store_subjects
from govern.voting.votes.models import Motion
from govern.voting.votes.queries.matters import Settlement
from govern.voting.votes.rules.subjects import SubjectDraft
from tests.support import factories
from tests.support.banking import IBAN, balances, bring_in, camt, transaction
from tests.support.bookings import save
from tests.support.costs import scan, type_cost
from tests.support.reviews import decide, deliver
from tests.support.small_cluster import ZONE, found_small_cluster

OPENING = 90_000_00
ACCOUNT_OF_LINE = {"L1": "6900", "L2": "6300", "L3": "6300"}
SHARES = {"health": ("L2", 2), "tourism": ("L3", 3)}
"""The line of each ministry, and the part of it that it bears."""
NAMES = {"health": "SECRETARIA DE SALUD", "tourism": "TESORERIA ESTATAL"}
PRINTER = "Imprenta del Centro"


@dataclass
class PlainLedger:
    """``costs``: (day, year, line, minor). ``bank``: (day, minor). ``grants``: (day, ministry, minor)."""

    costs: list = field(default_factory=list)
    bank: list = field(default_factory=list)
    grants: list = field(default_factory=list)

    def spent(self, first, last, line, year=None):
        return sum(
            minor
            for day, of_year, code, minor in self.costs
            if first <= day <= last and code == line and year in {None, of_year}
        )

    def grant(self, ministry, last):
        """Paid, repaid, used, unspent and still owed."""
        line, part = SHARES[ministry]
        moved = [minor for day, payer, minor in self.grants if payer == ministry and day <= last]
        paid = sum(minor for minor in moved if minor > 0)
        repaid = -sum(minor for minor in moved if minor < 0)
        used = sum(self.spent(date.min, last, line, year) // part for year in (2027, 2028, 2029))
        left = paid - repaid - used
        return paid, repaid, used, max(left, 0), max(-left, 0)

    def balances(self, year):
        """Debits less credits at the end of a year: of the year itself for income and costs."""
        first, last = date(year, 1, 1), date(year, 12, 31)
        bank = sum(minor for day, minor in self.bank if day <= last)
        granted = sum(minor for day, _payer, minor in self.grants if day <= last)
        booked = sum(minor for day, _year, _line, minor in self.costs if day <= last)
        unspent, unspent_before = (
            sum(self.grant(ministry, day)[3] for ministry in SHARES) for day in (last, first - timedelta(days=1))
        )
        granted_in_year = sum(minor for day, _payer, minor in self.grants if first <= day <= last)
        return {
            "1000": OPENING + bank,
            "2000": granted - bank - booked,
            "2200": -unspent,
            "3000": -OPENING,
            "4200": -granted_in_year + unspent - unspent_before,
            "6300": self.spent(first, last, "L2") + self.spent(first, last, "L3"),
            "6900": self.spent(first, last, "L1"),
        }


@contextmanager
def on(day):
    with clock.frozen_at(at_local(day, time(12), ZONE)):
        yield


def amount(minor):
    return f"{minor / 100:.2f}"


class TwoYears:
    def __init__(self):
        self.plain = PlainLedger()
        self.statements = []
        self.due = []
        """(day, name, minor, text, what she chooses if the list ticks nothing) of transactions that are to come."""
        self.balance = OPENING
        with on(date(2026, 11, 2)):
            self.cluster = found_small_cluster()
            tourism = factories.department("turismo", "Secretaría de Turismo")
            factories.liaison(tourism, "Elena Prado")
            self.ministries = {"health": self.cluster.ministry_id, "tourism": tourism.id}
            add_account(SYSTEM, name="Cuenta de cheques", number=IBAN, currency="MXN")
            book_opening(SYSTEM, booked_on=date(2026, 11, 1), document="Saldo", legs=[LegDraft("1000", OPENING)])
            self.adopt(2027)
            self.client = self.cluster.secretary.client()

    def adopt(self, year):
        lines = [
            SubjectDraft("budget_line", "L1", "Oficina", 12_000_00, {}),
            SubjectDraft("budget_line", "L2", "Publicidad", 17_000_00, {self.ministries["health"]: 17_000_00}),
            SubjectDraft("budget_line", "L3", "Cursos", 12_000_00, {self.ministries["tourism"]: 6_000_00}),
        ]
        decision, vote, profile = decide(f"2026-{year - 2026:03}")
        factories.add(Budget(motion_id=vote.motion_id, year=year))
        store_subjects(db.session.get_one(Motion, vote.motion_id), lines)
        start_reviews(decision, vote, profile, lines)
        deliver()
        enter_lines(Settlement(decision, vote, lines, decision.decided_at.date()))

    def run(self):
        for number in range(26):
            year, month = 2027 + number // 12, number % 12 + 1
            last = date(year, month, monthrange(year, month)[1])
            with on(last):
                self.keep_month(number, last)
        return self

    def keep_month(self, number, last):
        year, month = last.year, last.month
        if month == 11:
            self.adopt(year + 1)
        self.cost_at_bank(last.replace(day=3), "INMOBILIARIA LEON", 900_00, year, "L1")
        # The printer's bill is entered at once, and paid in the next month.
        minor = 1_500_01 + 37_13 * number
        self.bill(last.replace(day=15), PRINTER, minor, f"PA-{101 + number}", "L2")
        self.due.append((last + timedelta(days=10), PRINTER.upper(), -minor, f"PAGO PA {101 + number}", ""))
        if (year, month) in {(2027, 8), (2028, 2)}:
            self.cost_at_bank(last.replace(day=5), PRINTER.upper(), -400_00, 2027, "L2")
        self.grants_of(last)
        # The trainer's bill is entered only after its payment, a month later. December's is paid in January.
        course = 2_000_00 + 11_11 * (number - number % 3)
        has_course = number % 3 == 0 and number > 0
        if has_course:
            self.due.append((last.replace(day=20), "AULA BAJIO SC", -course, "CURSO", f"line:{year}-L3"))
        self.book_file(last)
        if has_course:
            self.bill((last.replace(day=1) - timedelta(days=4)), "Aula Bajío", course, f"C{number}", "L3")
        if month == 1 and year > 2027:
            self.close(year - 1)
        if month in {2, 7}:
            for ministry in SHARES:
                self.issue_statement(ministry, last)

    def grants_of(self, last):
        moved = {(2027, 2): ("health", 17_000_00), (2028, 4): ("health", -3_000_00), (2028, 6): ("health", 14_000_00)}
        if last.month == 2 and last.year > 2027:
            moved[last.year, 2] = ("tourism", self.plain.grant("tourism", date(last.year - 1, 12, 31))[4])
        if (last.year, last.month) in moved:
            ministry, minor = moved[last.year, last.month]
            self.plain.grants.append((last.replace(day=12), ministry, minor))
            choice = f"payer:{self.ministries[ministry]}"
            self.due.append((last.replace(day=12), NAMES[ministry], minor, "CONVENIO", choice))

    def cost_at_bank(self, day, name, minor, year, line):
        self.plain.costs.append((day, year, line, minor))
        self.due.append((day, name, -minor, "", f"line:{year}-{line}"))

    def bill(self, day, supplier, minor, number, line):
        self.plain.costs.append((day, day.year, line, minor))
        type_cost(
            self.client, day, supplier, amount(minor), invoice=number, line=f"line:{day.year}-{line}", file=scan()
        )

    def book_file(self, last):
        """Import the month's file. Leave every tick of the list, and choose for the other rows."""
        month = sorted(each for each in self.due if each[0] <= last)
        self.due = [each for each in self.due if each[0] > last]
        self.plain.bank += [(day, minor) for day, _name, minor, _text, _choice in month]
        opening, self.balance = self.balance, self.balance + sum(each[2] for each in month)
        rows = [transaction(amount(minor), text, name=name, account="", day=day) for day, name, minor, text, _ in month]
        bring_in(camt(balances(opening, self.balance, last), *rows).replace(b"EUR", b"MXN"))
        line_ids = [row.line.id for row in list_open()]
        page = self.client.get("/bank/queue")
        ticks = lxml.html.fromstring(page.text).xpath("//input[@name='line']")
        choices = {}
        for line_id, tick, (*_row, choice) in zip(line_ids, ticks, month, strict=True):
            if not tick.checked:
                choices[f"account-{line_id}"] = choice
        self.client.post("/bank/queue", data={"line": [tick.get("value") for tick in ticks], **choices})
        assert [(row.movement.booked_on, row.line.counterparty) for row in list_open()] == []

    def close(self, year):
        page = self.client.get(f"/ledger/closings?last_on={year}-12-31")
        [form] = lxml.html.fromstring(page.text).xpath("//form[@action='/ledger/closings'][@method='post']")
        assert save(self.client, f"<main>{lxml.html.tostring(form, encoding='unicode')}</main>").status_code == 303

    def issue_statement(self, ministry, day):
        address = f"/budgets/departments/{self.ministries[ministry]}/next"
        page = self.client.get(address)
        if not lxml.html.fromstring(page.text).xpath("//input[@name='cost'][@checked]"):
            return
        assert save(self.client, page).status_code == 303
        newest = db.session.scalars(select(Statement).order_by(Statement.id.desc())).first()
        self.statements.append((ministry, day, self.plain.grant(ministry, day), json.loads(newest.content)))
