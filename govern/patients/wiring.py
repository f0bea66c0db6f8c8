"""What this package adds to the application."""

from flask import Flask
from flask_babel import gettext as _
from sqlalchemy import exists

from govern.patients.models import PatientRound
from govern.patients.pending import list_pending_items
from govern.patients.queries.answers import check_answers
from govern.patients.queries.results import list_measurements, list_struck_measurements
from govern.patients.routes.blueprint import bp
from govern.patients.rules.access import may_read_patient_results
from govern.pending import pending_items
from govern.services.audit.signals import checks
from govern.services.cluster.queries import has_data
from govern.services.cluster.rules.settings import Extra
from govern.services.cluster.signals import extra_data
from govern.tasks.signals import measurements, struck_measurements
from govern.web.navigation import NavEntry
from govern.web.signals import nav_entries


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    entry = NavEntry(
        lambda: _("Patient figures"),
        "activity",
        "patients.index",
        may_read_patient_results,
        "home",
        count_key="patients",
        extra=Extra.PATIENTS,
        is_listed=lambda actor: actor.is_staff or has_data(Extra.PATIENTS),
    )
    nav_entries.fill(app, {"patients": entry})
    extra_data.fill(app, {Extra.PATIENTS: exists(PatientRound.year)})
    pending_items.connect(app, list_pending_items)
    checks.connect(app, check_answers)
    measurements.fill(app, list_measurements)
    struck_measurements.fill(app, list_struck_measurements)
