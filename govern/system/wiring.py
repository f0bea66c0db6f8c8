"""What this package adds to the application."""

from flask import Flask

from govern.pending import pending_items
from govern.people.accounts.routes.requests import add_request_kinds
from govern.people.installation.signals import unwatched_signs
from govern.services.files.signals import content_erased
from govern.system.actions.tasks import discard_download
from govern.system.pending import list_pending_items
from govern.system.queries.copies import get_copy_sign
from govern.system.routes.blueprint import bp
from govern.system.second_person import ACCEPTANCE
from govern.web.signals import nav_parents


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    nav_parents.fill(app, {"system": "cluster"})
    content_erased.connect(app, discard_download)
    pending_items.connect(app, list_pending_items)
    unwatched_signs.connect(app, get_copy_sign)
    add_request_kinds(app, ACCEPTANCE)
