"""A secretariat that types, imports, books and corrects money through the pages."""

from collections import Counter
from datetime import date

from sqlalchemy import func, select

from govern.extensions import db
from govern.finance.banking.actions.booking import set_aside
from govern.finance.banking.queries.lines import list_open
from govern.finance.banking.queries.unconfirmed import list_unconfirmed
from govern.finance.dues.models import AccountNotice, Payment
from govern.finance.dues.queries.accounts import list_open_items, standing_of
from govern.finance.ledger.actions.manual_entries import book_by_hand
from govern.finance.ledger.rules.chart import BANK
from govern.finance.ledger.rules.entries import LegDraft
from govern.kernel.actor import SYSTEM, Role
from govern.services.audit.signals import checks
from govern.services.cluster.queries import today_here
from tests.support import factories
from tests.support.banking import billed, bring_in, camt, transaction
from tests.support.bookings import save
from tests.support.mailbox import Mailbox
from tests.support.pages import refusal
from tests.support.worlds import copied


@copied
def _staffed():
    members, _invoices, _account = billed(4)
    for member in members:
        factories.delegate(member, role=Role.DUES_CONTACT)
    return factories.staff()


class Office:
    """Four clinics owe 1,560.00 each since January, and the bank's statements begin then. It is November."""

    def __init__(self, app):
        staff_id = _staffed().id
        self.client = app.test_client().as_user(staff_id, "staff")
        self.line("1.00", day="2026-01-02", account="")
        set_aside(SYSTEM, list_open()[0].line)
        self.mailbox = Mailbox()
        self.told_id = 0

    def get(self, address):
        return self.client.get(address, follow_redirects=True)

    def line(self, amount, reference="", **others):
        """Import a line, and return the address of its page."""
        bring_in(camt(transaction(amount, reference, **others)))
        return f"/bank/lines/{list_open()[-1].line.id}"

    def send(self, address, *rows, **fields):
        return save(self.client, self.get(address), *rows, **fields)

    def save(self, address, *rows, **fields):
        answer = self.send(address, *rows, **fields)
        assert answer.status_code == 303, refusal(answer)

    def booked(self, amount, *rows, **others):
        """Import and book a line, and return the address that corrects it."""
        address = self.line(amount, **others)
        self.save(address, *rows)
        return f"{address}/correct"

    def pay(self, code, amount="1560", day="2026-02-10", **fields):
        """Type a payment, and return its entry."""
        self.save("/dues/payments/new", member=code, amount=amount, received_on=day, **fields)
        return db.session.scalar(select(func.max(Payment.entry_id)))

    def spend(self, minor, day=date(2026, 2, 10)):
        legs = [LegDraft("6900", minor), LegDraft(BANK, -minor)]
        return book_by_hand(SYSTEM, booked_on=day, text="Hall", document="Bill 4", legs=legs).id

    def owed(self):
        """What each clinic owes, in euros."""
        return [standing_of(key, today_here()).balance_minor // 100 for key in (1, 2, 3, 4)]

    def unpaid(self, member_id=1):
        """What is open of each of a clinic's bills, in euros."""
        unpaid = Counter()
        for item in list_open_items(today_here(), member_id):
            unpaid[item.invoice.number] += item.open_minor // 100
        return dict(unpaid)

    def unconfirmed(self):
        return [entry.minor // 100 for entry in list_unconfirmed()]

    def told(self):
        """The members that got a notice since this was last asked."""
        notices = db.session.scalars(select(AccountNotice).where(AccountNotice.id > self.told_id)).all()
        self.told_id = max([self.told_id, *[notice.id for notice in notices]])
        return sorted(notice.member_id for notice in notices)

    def faults(self):
        db.session.commit()
        return [fault for check in checks.receivers() if "finance" in check.__module__ for fault in check().faults]


def correction_of(entry_id):
    return f"/bank/entries/{entry_id}/correct"
