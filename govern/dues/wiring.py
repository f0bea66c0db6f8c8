"""What this package adds to the application."""

from flask import Flask

from govern.audit.signals import checks
from govern.dues.handlers import MAKERS
from govern.dues.queries.income import years_of_entries
from govern.dues.queries.invariants import CHECKS
from govern.dues.queries.invoices import list_invoices_of, list_late, list_payments
from govern.dues.queries.standing import standing_of
from govern.dues.routes import bp
from govern.dues.routes.statements import proof_href
from govern.files.signals import makers
from govern.ledger.signals import entry_proof, income_years
from govern.members.handlers import DuesReader
from govern.members.signals import dues_reader


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    makers.fill(app, MAKERS)
    dues_reader.fill(app, DuesReader(standing_of, list_late, list_invoices_of, list_payments))
    entry_proof.fill(app, proof_href)
    income_years.fill(app, years_of_entries)
    checks.connect(app, *CHECKS)
