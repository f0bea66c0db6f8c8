"""The list of people as a table for spreadsheets."""

from flask import request
from flask_babel import gettext as _
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.people.accounts import rules
from govern.people.accounts.actions.mails import ROLE_NAMES
from govern.people.accounts.models import Appointment
from govern.people.accounts.queries.people import people_statement
from govern.people.accounts.routes import people_bp
from govern.services.cluster.queries import today_here
from govern.services.files.routes import send_table
from govern.web.access import actor, allow
from govern.web.sheets import Cell


@people_bp.get("/people/export")
@allow(rules.may_invite)
def export() -> Response:
    """All pages of the list as it is filtered, with its columns."""
    words = request.args.get("q", "").strip()
    found = people_statement(actor(), today_here(), words=words, awaited=True)
    head = [_("Name"), _("E-mail"), _("Role"), _("Acts for"), _("Since"), _("Until"), _("Document")]
    rows: list[list[Cell]] = [
        [
            row.User.name,
            row.User.email,
            str(ROLE_NAMES[row.Appointment.role]),
            row.label or "",
            row.Appointment.valid_from,
            row.Appointment.valid_to or "",
            row.Appointment.document,
        ]
        for row in db.session.execute(found.order_by(Appointment.id.desc()))
    ]
    return send_table(f"people-{today_here()}", head, rows)
