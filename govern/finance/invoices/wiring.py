"""What this package adds to the application."""

from flask import Flask
from sqlalchemy import select

from govern.finance.invoices.actions import ENCLOSURE
from govern.finance.invoices.handlers import INVOICES_ZIP, draft_wordings, invoice_enclosure, invoices_zip
from govern.finance.invoices.models import Invoice
from govern.finance.invoices.queries.invariants import CHECKS
from govern.finance.invoices.routes import bp
from govern.finance.invoices.rules import DOCUMENT
from govern.services.audit.signals import checks
from govern.services.documents.signals import DocumentKind, kinds
from govern.services.files.actions import Maker
from govern.services.files.signals import makers
from govern.services.notifications.signals import enclosures


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    makers.fill(app, {INVOICES_ZIP: Maker(make=invoices_zip)})
    kinds.fill(app, {DOCUMENT: DocumentKind(draft_wordings, select(Invoice.id))})
    enclosures.fill(app, {ENCLOSURE: invoice_enclosure})
    checks.connect(app, *CHECKS)
