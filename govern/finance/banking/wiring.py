"""What this package adds to the application."""

from flask import Flask

from govern.finance.banking.actions.proposals import JOB, book_in_worker
from govern.finance.banking.actions.reopening import reopen_lines_of
from govern.finance.banking.handlers import follow_movement, follow_returned, follow_withdrawn
from govern.finance.banking.pending import list_pending_items
from govern.finance.banking.queries.accounts import list_ledger_accounts
from govern.finance.banking.queries.agreement import closing_points
from govern.finance.banking.queries.entries import check_not_booked
from govern.finance.banking.queries.invariants import CHECKS
from govern.finance.banking.queries.misread import check_misread
from govern.finance.banking.routes.blueprint import bp
from govern.finance.dues.signals import entry_withdrawn, payment_returned, payment_withdrawn
from govern.finance.ledger.signals import bank_accounts, before_closing, before_entering, entry_reversed
from govern.pending import pending_items
from govern.services.audit.signals import checks
from govern.services.jobs.signals import jobs


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    bank_accounts.fill(app, list_ledger_accounts)
    jobs.fill(app, {JOB: book_in_worker})
    before_closing.connect(app, closing_points)
    before_entering.connect(app, check_not_booked)
    checks.connect(app, *CHECKS, check_misread)
    payment_withdrawn.connect(app, follow_withdrawn)
    payment_returned.connect(app, follow_returned)
    entry_withdrawn.connect(app, follow_movement)
    entry_reversed.connect(app, reopen_lines_of)
    pending_items.connect(app, list_pending_items)
