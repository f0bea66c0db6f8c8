"""What this package adds to the application."""

from flask import Flask

from govern.audit.signals import checks
from govern.files.signals import makers
from govern.invoices.actions import ENCLOSURE
from govern.invoices.handlers import MAKERS, invoice_enclosure
from govern.invoices.queries.invariants import CHECKS
from govern.invoices.routes import bp
from govern.notifications.signals import enclosures


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    makers.fill(app, MAKERS)
    enclosures.fill(app, {ENCLOSURE: invoice_enclosure})
    checks.connect(app, *CHECKS)
