"""What this package adds to the application."""

from flask import Flask

from govern.finance.invoices.actions import ENCLOSURE
from govern.finance.invoices.handlers import MAKERS, invoice_enclosure
from govern.finance.invoices.queries.invariants import CHECKS
from govern.finance.invoices.routes import bp
from govern.services.audit.signals import checks
from govern.services.files.signals import makers
from govern.services.notifications.signals import enclosures


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    makers.fill(app, MAKERS)
    enclosures.fill(app, {ENCLOSURE: invoice_enclosure})
    checks.connect(app, *CHECKS)
