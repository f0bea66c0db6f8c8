"""What this package adds to the application."""

from flask import Flask

from govern.holdings import member_holdings
from govern.pending import pending_items, rare_items
from govern.people.accounts.actions.appointment_days import AFTER_JOB, FIRST_DAY_JOB, tell_after_deputy, tell_first_day
from govern.people.accounts.actions.help_address import follow_help_address, list_help_address
from govern.people.accounts.actions.invited import REMIND_JOB, mail_reminders
from govern.people.accounts.actions.leaving import FINISH_JOB, finish_leaving
from govern.people.accounts.actions.login import LINK_JOB, forget_expired, mail_sign_in_link
from govern.people.accounts.holdings import list_holdings
from govern.people.accounts.pending import (
    LOST_PHONES,
    NEW_NAMES,
    UNCONFIRMABLE_APPOINTMENTS,
    UNKNOWN_ENDINGS,
    list_pending_items,
)
from govern.people.accounts.queries.acting import list_liaison_appointments
from govern.people.accounts.queries.mailboxes import name_in_shared_mailbox
from govern.people.accounts.routes.blueprint import bp, people_bp
from govern.people.accounts.routes.questions import ask_about_erasure, ask_about_rescue, ask_about_term
from govern.people.accounts.routes.requests import add_request_kinds, foresee_request, view_request
from govern.people.accounts.routes.stand_in import allow_stand_ins
from govern.people.accounts.second_person import ERASURE, RESCUE, TERM_DATES
from govern.people.accounts.signals import address_changed, belongings
from govern.services.cluster.signals import liaison_appointments
from govern.services.jobs.signals import daily_jobs, jobs
from govern.services.notifications.signals import reader_name


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.register_blueprint(people_bp)
    jobs.fill(app, {LINK_JOB: mail_sign_in_link, FIRST_DAY_JOB: tell_first_day, AFTER_JOB: tell_after_deputy})
    jobs.fill(app, {REMIND_JOB: mail_reminders, FINISH_JOB: finish_leaving})
    daily_jobs.fill(app, {"accounts.forget_expired": forget_expired})
    liaison_appointments.fill(app, list_liaison_appointments)
    reader_name.fill(app, name_in_shared_mailbox)
    rare_items.fill(app, {"name": NEW_NAMES, "ending": UNKNOWN_ENDINGS, "lost_phone": LOST_PHONES})
    rare_items.fill(app, {"unconfirmable_appointment": UNCONFIRMABLE_APPOINTMENTS})
    pending_items.connect(app, list_pending_items)
    belongings.connect(app, list_help_address)
    address_changed.connect(app, follow_help_address)
    member_holdings.connect(app, list_holdings)
    add_request_kinds(app, ERASURE, RESCUE, TERM_DATES)
    allow_stand_ins(app, ERASURE, ask_about_erasure)
    allow_stand_ins(app, RESCUE, ask_about_rescue)
    allow_stand_ins(app, TERM_DATES, ask_about_term)
    app.add_template_global(view_request)
    app.add_template_global(foresee_request)
