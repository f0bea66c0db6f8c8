"""What this package adds to the application."""

from flask import Flask
from sqlalchemy import exists

from govern.finance.banking.signals import debit_collector, needless_fees
from govern.finance.direct_debits.handlers import COLLECTOR
from govern.finance.direct_debits.mails import rewrite_announcement, rewrite_withdrawal
from govern.finance.direct_debits.models import Mandate
from govern.finance.direct_debits.pending import list_pending_items
from govern.finance.direct_debits.queries.batches import list_running
from govern.finance.direct_debits.queries.credits import list_needless_charges
from govern.finance.direct_debits.queries.payment_method import find_collecting, find_orders
from govern.finance.direct_debits.routes.batches import link
from govern.finance.direct_debits.routes.blueprint import bp
from govern.finance.dues.signals import collecting_mandates, dues_links, running_debits
from govern.finance.invoices.signals import debit_orders
from govern.pending import pending_items
from govern.services.cluster.rules.settings import Extra
from govern.services.cluster.signals import extra_data
from govern.services.notifications.signals import rewriters


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    debit_orders.fill(app, find_orders)
    debit_collector.fill(app, COLLECTOR)
    running_debits.fill(app, list_running)
    collecting_mandates.fill(app, find_collecting)
    rewriters.fill(app, {"debit": rewrite_announcement, "debit-withdrawn": rewrite_withdrawal})
    dues_links.connect(app, link)
    extra_data.fill(app, {Extra.DIRECT_DEBITS: exists(Mandate.id)})
    needless_fees.connect(app, list_needless_charges)
    pending_items.connect(app, list_pending_items)
