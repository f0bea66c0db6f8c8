"""What this package adds to the application."""

from flask import Flask

from govern.finance.dues.handlers import MAKERS
from govern.finance.dues.queries.income import years_of_entries
from govern.finance.dues.queries.invariants import CHECKS
from govern.finance.dues.queries.invoices import list_invoices_of, list_late, list_payments
from govern.finance.dues.queries.standing import standing_of
from govern.finance.dues.routes import bp
from govern.finance.dues.routes.statements import proof_href
from govern.finance.ledger.signals import entry_proof, income_years
from govern.people.members.handlers import DuesReader
from govern.people.members.signals import dues_reader
from govern.services.audit.signals import checks
from govern.services.files.signals import makers


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    makers.fill(app, MAKERS)
    dues_reader.fill(app, DuesReader(standing_of, list_late, list_invoices_of, list_payments))
    entry_proof.fill(app, proof_href)
    income_years.fill(app, years_of_entries)
    checks.connect(app, *CHECKS)
