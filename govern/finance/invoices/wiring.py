"""What this package adds to the application."""

from flask import Flask
from sqlalchemy import exists, select

from govern.finance.invoices.actions.billing import follow_cluster_name
from govern.finance.invoices.actions.sending import ENCLOSURE
from govern.finance.invoices.handlers.papers import INVOICES_ZIP, draft_wordings, invoice_enclosure, invoices_zip
from govern.finance.invoices.models import Billing, Invoice
from govern.finance.invoices.pending import OPEN_CHOICE
from govern.finance.invoices.queries.invariants import CHECKS
from govern.finance.invoices.routes import bp
from govern.finance.invoices.rules.claims import DOCUMENT, OPENING
from govern.pending import rare_items
from govern.services.audit.signals import checks
from govern.services.cluster.signals import renamed
from govern.services.documents.signals import DocumentKind, kinds
from govern.services.files.rules.exports import Maker
from govern.services.files.signals import makers
from govern.services.notifications.signals import enclosures


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    makers.fill(app, {INVOICES_ZIP: Maker(make=invoices_zip)})
    # The paper of an imported invoice is not final until somebody has said who bills.
    is_imported = (Invoice.kind == OPENING) | (Invoice.sequence < 0)
    issued = select(Invoice.id).where(~is_imported | exists(Billing.id))
    kinds.fill(app, {DOCUMENT: DocumentKind(draft_wordings, issued)})
    enclosures.fill(app, {ENCLOSURE: invoice_enclosure})
    checks.connect(app, *CHECKS)
    renamed.connect(app, follow_cluster_name)
    rare_items.fill(app, {"billing": OPEN_CHOICE})
