"""What this package adds to the application."""

from flask import Flask

from govern.pending import pending_items
from govern.people.installation.actions import warn_of_expiry
from govern.people.installation.pending import list_pending_items
from govern.people.installation.queries import list_signs, select_unconfirmed_restore
from govern.people.installation.routes.blueprint import bp
from govern.people.installation.rules.signs import paper_sign
from govern.people.installation.signals import unwatched_signs
from govern.services.audit.signals import unconfirmed_restore
from govern.services.cluster.signals import server_signs
from govern.services.jobs.signals import daily_jobs
from govern.web.pdf import can_make_pdf


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    server_signs.fill(app, list_signs)
    unwatched_signs.connect(app, lambda: paper_sign(able=can_make_pdf()))
    unconfirmed_restore.fill(app, select_unconfirmed_restore)
    pending_items.connect(app, list_pending_items)
    daily_jobs.fill(app, {"installation.warn_of_expiry": warn_of_expiry})
