"""26 months of monthly dues, lived through the secretary's pages, equal a plain table of member by month."""

import calendar
import random
from collections import Counter
from dataclasses import dataclass, field
from datetime import date, timedelta

import pytest
from lxml import html

from govern.finance.banking.actions.accounts import add_account
from govern.finance.banking.queries.lines import list_open
from govern.finance.dues.actions.votes import tell_changed_votes
from govern.finance.dues.queries.accounts import list_open_items, list_standing
from govern.finance.invoices.queries.invoices import find_live_invoice
from govern.finance.ledger.queries.balances import balance_of
from govern.finance.ledger.rules.chart import BANK
from govern.kernel.actor import SYSTEM
from govern.people.accounts.queries.people import list_representatives
from govern.people.members.actions.register import report_units
from govern.people.members.queries.categories import get_category
from govern.people.members.queries.register import get_member
from govern.tariffs.years import add_months
from tests.support import by_the_month as dues
from tests.support.banking import IBAN, bring_in, camt, transaction
from tests.support.bookings import shown_values
from tests.support.mailbox import Mailbox
from tests.support.moving_in import faults_of_check
from tests.support.online import work
from tests.support.payers import without_printing

pytestmark = [pytest.mark.ci, pytest.mark.slow]

FIRST = date(2027, 1, 1)
NAMES = ("Aurora", "Borealis", "Cascadia", "Dolomite", "Estrela", "Fjordland", "Galatea", "Hesperia")
WAYS = ("ticks", "file", "both", "late file")
"""How a month's money is entered. A month of ticks alone leaves a gap between the bank's files."""
DEBTOR = 1
"""It pays nothing for the first 14 months, and is not reminded for the first five."""


@dataclass
class Row:
    """What a member was charged by month, which months it has paid, and which of those are entered."""

    id: int
    name: str
    category: str
    beds: int
    has_left: bool = False
    charged: dict = field(default_factory=dict)
    paid: set = field(default_factory=set)
    entered: set = field(default_factory=set)
    reminded: dict = field(default_factory=dict)

    @property
    def price(self):
        if self.category == "CLI":
            return 80
        return 200 if self.beds < 150 else 350

    @property
    def unpaid(self):
        return {month: euros for month, euros in self.charged.items() if month not in self.paid}


class Life:
    def __init__(self, seed, go_to):
        self.lot = random.Random(seed)  # noqa: S311 - no secret
        self.go_to = go_to
        self.mailbox = Mailbox()
        self.events = ["band"] * 7 + ["category"] * 6 + ["joiner"] * 4 + ["leaver"] * 3 + ["nothing"] * 6
        self.lot.shuffle(self.events)
        self.rows = []
        self.waiting_lines = []
        self.ticked = set()
        self.seen = Counter()
        go_to(date(2026, 12, 15))
        dues.found()
        add_account(SYSTEM, name="Main account", number=IBAN, currency="EUR")
        for category in ("HOS", "HOS", "CLI", "HOS"):
            self.add(category, joined_on=date(2020, 1, 1))
        dues.bill()

    def add(self, category, joined_on):
        name = NAMES[len(self.rows)]
        beds = 140 if category == "HOS" else None
        key = dues.add_member(get_category(category), name, beds, max(joined_on, FIRST).year, joined_on=joined_on)
        self.rows.append(Row(key, name, category, beds or 140))

    @property
    def members(self):
        return [row for row in self.rows if not row.has_left]

    def change_something(self, month):
        row = self.lot.choice(self.members[1:])
        event = self.events.pop()
        if event == "band":
            row = self.lot.choice([one for one in self.members if one.category == "HOS"])
            row.beds = 180 if row.beds < 150 else 120
            dues.change_figure(row.id, "beds", row.beds, month, month.year)
        elif event == "category":
            row.category = "CLI" if row.category == "HOS" else "HOS"
            dues.change_category(row.id, row.category, month)
            if row.category == "HOS":
                dues.change_figure(row.id, "beds", row.beds, month, month.year)
        elif event == "joiner":
            self.add(self.lot.choice(("HOS", "CLI")), joined_on=month)
            dues.bill(month.year)
        elif event == "leaver" and len(self.members) > 3:
            row.has_left = True
            dues.post_form(f"/members/{row.id}/leaving", on=month, reason="Letter")
        else:
            return
        self.seen[event] += 1
        dues.correct_invoices(month.year)

    def pay(self, number):
        """Return the transfers of this month as (row, year, months). Whoever pays, pays all that is due."""
        transfers = []
        for row in self.rows:
            is_silent = number < 14 if row.id == DEBTOR else self.lot.random() < 0.15
            if is_silent:
                continue
            for year in sorted({unpaid.year for unpaid in row.unpaid}):
                transfers.append((row, year, [unpaid for unpaid in row.unpaid if unpaid.year == year]))
            row.paid.update(row.charged)
        return transfers

    def tick(self, transfers):
        invoice_ids = [str(find_live_invoice(row.id, year).id) for row, year, _months in transfers]
        client = dues.secretary()
        shown = shown_values(client.get("/dues/")).to_dict()
        client.post("/dues/invoices/paid", data=shown | {"invoice": invoice_ids})

    def write_lines(self, transfers, day):
        lines = []
        for row, year, months in transfers:
            reference = find_live_invoice(row.id, year).number
            if self.lot.random() < 0.5:
                first_and_last = dict.fromkeys(calendar.month_name[one.month] for one in (months[0], months[-1]))
                reference += " " + "-".join(first_and_last)
            euros = sum(row.charged[one] for one in months)
            lines.append(transaction(f"{euros}.00", reference, name=row.name, day=day, ref=f"{day}-{row.id}-{year}"))
        return lines

    def match_file(self):
        """Import what the bank has, answer where the list asks, and press the one button."""
        if self.waiting_lines:
            bring_in(camt(*self.waiting_lines))
            self.waiting_lines = []
            client = dues.secretary()
            page = client.get("/bank/queue")
            values = shown_values(page).to_dict(flat=False)
            for row in list_open():
                line = row.line
                if f"tick-{line.id}" not in values:
                    continue
                values[f"tick-{line.id}"] = "same" if row.movement.booked_on.replace(day=1) in self.ticked else "new"
                box = html.fromstring(page.text).xpath(f"//tr[@id='line-{line.id}']//*[@name='line']/@value")
                values["line"] = [*values.get("line", []), *box]
            client.post("/bank/queue", data=values)
            assert list_open() == []

    def remind(self, today):
        self.mailbox.take()
        dues.secretary().post("/reminders/send")
        work()
        reached = {mail.to for mail in self.mailbox.take("dunning")}
        for row in self.members:
            if any(person.email in reached for _post, person in list_representatives(row.id, today)):
                for month in row.unpaid:
                    row.reminded.setdefault(month, today)

    def check_votes(self, today):
        standing = list_standing(today)
        for row in self.members:
            if not self.waiting_lines:
                row.entered = set(row.paid)
            owed = row.charged.keys() - row.entered
            long_overdue = [month for month in owed if today - month.replace(day=15) > timedelta(days=90)]
            was_told = any(today - row.reminded.get(month, today) >= timedelta(days=14) for month in long_overdue)
            assert standing[row.id].good or was_told, (row.name, today)
            self.seen["suspended"] += not standing[row.id].good
            self.seen["late but untold"] += bool(long_overdue and not was_told)

    def check_table(self, month, today):
        owed = Counter()
        for item in list_open_items(today):
            if item.instalment.period.start <= month:
                owed[item.member_id, item.instalment.period.start] += item.open_minor // 100
        assert owed == {(row.id, one): euros for row in self.rows for one, euros in row.unpaid.items()}, month
        assert balance_of(BANK) == 100 * sum(row.charged[one] for row in self.rows for one in row.paid), month

    def live(self, number):
        month = add_months(FIRST, number)
        self.go_to(month)
        self.change_something(month)
        for row in self.members:
            row.charged[month] = row.price

        today = month.replace(day=20)
        self.go_to(today)
        transfers = self.pay(number)
        way = self.lot.choice(WAYS)
        if way in ("ticks", "both"):
            # The list asks for all that is unpaid, so last month's file comes first.
            self.match_file()
            self.tick(transfers)
            self.ticked.add(month)
        if way != "ticks":
            self.waiting_lines += self.write_lines(transfers, month.replace(day=self.lot.randint(14, 20)))
        self.seen[way] += 1
        if way != "late file":
            self.match_file()
            self.check_table(month, today)
            if number >= 5:
                self.remind(today)
        tell_changed_votes()
        self.check_votes(today)
        if month.month == 12:
            self.bill_next_year(today)

    def bill_next_year(self, today):
        for row in self.members:
            if row.category == "HOS":
                report_units(SYSTEM, get_member(row.id), year=today.year + 1, units=row.beds, reported_on=today)
        dues.bill(today.year + 1)


@pytest.mark.repeats("seed")
@pytest.mark.parametrize("seed", [1, 2, 3, 4])
def test_26_months_equal_a_plain_table_and_nobody_loses_a_vote_unreminded(app, go_to, monkeypatch, seed):
    without_printing(monkeypatch)
    life = Life(seed, go_to)
    for number in range(26):
        life.live(number)
    life.match_file()
    last = add_months(FIRST, 25)
    life.check_table(last, last.replace(day=20))
    for row in life.rows:
        invoiced = {date(*month, 1): euros for month, euros in dues.charged(row.id).items()}
        assert {month: euros for month, euros in invoiced.items() if month <= last} == row.charged, row.name
    assert {"band", "category", "joiner", "leaver", *WAYS, "suspended", "late but untold"} <= set(+life.seen)
    assert faults_of_check() == []
