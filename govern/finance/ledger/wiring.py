"""What this package adds to the application."""

from flask import Flask
from sqlalchemy import ColumnElement, exists, select

from govern.finance.ledger.actions.chart import seed_chart
from govern.finance.ledger.actions.manual_entries import BY_HAND
from govern.finance.ledger.models import Account, Closing, Entry, Leg, Promise
from govern.finance.ledger.queries.chart import account_label
from govern.finance.ledger.queries.invariants import CHECKS
from govern.finance.ledger.routes.blueprint import bp
from govern.finance.ledger.routes.questions import ask_about_reopening
from govern.finance.ledger.rules.chart import BANK_CHARGES, WRITTEN_OFF, AccountKind
from govern.finance.ledger.second_person import REOPENING
from govern.people.accounts.routes.requests import add_request_kinds
from govern.people.accounts.routes.stand_in import allow_stand_ins
from govern.services.audit.signals import checks
from govern.services.cluster.rules.settings import Extra
from govern.services.cluster.signals import extra_data, founded


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    checks.connect(app, *CHECKS)
    founded.connect(app, seed_chart)
    add_request_kinds(app, REOPENING)
    allow_stand_ins(app, REOPENING, ask_about_reopening)
    app.add_template_global(account_label)
    extra_data.fill(app, {Extra.BOOKS: _holds_more_than_dues()})


def _holds_more_than_dues() -> ColumnElement[bool]:
    """Return the condition that the cluster uses the books for more than dues.

    Dues book themselves, with their bank charges and write-offs. Other costs, entries by hand, closings and promises
    show that somebody keeps the books.
    """
    costs = select(Account.code).where(
        Account.kind == AccountKind.EXPENSE, Account.code.not_in([BANK_CHARGES, WRITTEN_OFF])
    )
    spent = exists().where(Leg.account_code.in_(costs))
    typed = exists().where(Entry.source == BY_HAND)
    return exists(Closing.id) | exists(Promise.id) | spent | typed
