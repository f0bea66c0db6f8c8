"""What this package adds to the application."""

from flask import Flask
from sqlalchemy import exists

from govern.pending import pending_items, rare_items
from govern.people.accounts.signals import address_changed, belongings, succeeded
from govern.people.members.actions.contacts import forget_contacts
from govern.people.members.actions.importing import JOB, apply_in_worker
from govern.people.members.actions.leavers import follow_address, list_addresses
from govern.people.members.actions.licence_warnings import warn_of_licences
from govern.people.members.actions.recategorising import apply_due_categories
from govern.people.members.actions.representatives import follow_succession
from govern.people.members.actions.staff_votes import tell_of_staff_votes
from govern.people.members.actions.status import apply_due_changes
from govern.people.members.models import College
from govern.people.members.pending import UNREPRESENTED_MEMBERS, list_pending_items
from govern.people.members.routes.blueprint import bp
from govern.services.cluster.rules.settings import Extra
from govern.services.cluster.signals import extra_data
from govern.services.jobs.signals import daily_jobs, jobs, slow_jobs


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    jobs.fill(app, {"members.tell_of_staff_votes": tell_of_staff_votes})
    slow_jobs.fill(app, {JOB: apply_in_worker})
    daily_jobs.fill(
        app,
        {
            "members.apply_due_changes": apply_due_changes,
            "members.apply_due_categories": apply_due_categories,
            "members.warn_of_licences": warn_of_licences,
            "members.forget_contacts": forget_contacts,
        },
    )
    extra_data.fill(app, {Extra.COLLEGES: exists(College.id)})
    pending_items.connect(app, list_pending_items)
    rare_items.fill(app, {"unrepresented_members": UNREPRESENTED_MEMBERS})
    address_changed.connect(app, follow_address)
    belongings.connect(app, list_addresses)
    succeeded.connect(app, follow_succession)
