"""What this package adds to the application."""

from flask import Flask

from govern.finance.banking.actions.own_payments import follow_typed_payment
from govern.finance.banking.actions.proposals import JOB, book_in_worker
from govern.finance.banking.actions.reopening import follow_reversals
from govern.finance.banking.pending import list_pending_items
from govern.finance.banking.queries.accounts import list_ledger_accounts
from govern.finance.banking.queries.agreement import closing_points
from govern.finance.banking.queries.candidates import find_same_money
from govern.finance.banking.queries.debts import find_bank_words
from govern.finance.banking.queries.invariants import CHECKS
from govern.finance.banking.queries.misread import check_misread
from govern.finance.banking.queries.sources import list_transactions_of
from govern.finance.banking.routes import corrections
from govern.finance.banking.routes.blueprint import bp
from govern.finance.ledger.signals import (
    bank_accounts,
    bank_words,
    before_closing,
    entries_reversed,
    entry_transactions,
    payment_typed,
    same_money,
)
from govern.pending import pending_items
from govern.services.audit.signals import checks
from govern.services.jobs.signals import jobs


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.register_blueprint(corrections.bp)
    bank_accounts.fill(app, list_ledger_accounts)
    jobs.fill(app, {JOB: book_in_worker})
    before_closing.connect(app, closing_points)
    bank_words.fill(app, find_bank_words)
    same_money.fill(app, find_same_money)
    entry_transactions.fill(app, list_transactions_of)
    checks.connect(app, *CHECKS, check_misread)
    entries_reversed.connect(app, follow_reversals)
    pending_items.connect(app, list_pending_items)
    payment_typed.connect(app, follow_typed_payment)
