"""What this package adds to the application."""

from flask import Flask

from govern.holdings import member_holdings
from govern.pending import pending_items, rare_items
from govern.people.accounts.routes.requests import add_request_kinds
from govern.people.accounts.routes.stand_in import allow_stand_ins
from govern.people.accounts.signals import seat_term
from govern.people.bodies.actions.corrections import APPLY_JOB, apply_version
from govern.people.bodies.actions.seats import check_sitter
from govern.people.bodies.actions.terms import warn_of_term_ends
from govern.people.bodies.holdings import list_holdings
from govern.people.bodies.pending import TREASURERS_TO_ASK, UNCHECKED_SEATS, list_pending_items
from govern.people.bodies.routes.blueprint import bp
from govern.people.bodies.routes.questions import ask_about_seat
from govern.people.bodies.second_person import SEAT_FACTS
from govern.services.jobs.signals import daily_jobs, jobs


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    seat_term.fill(app, check_sitter)
    pending_items.connect(app, list_pending_items)
    member_holdings.connect(app, list_holdings)
    rare_items.fill(app, {"unchecked_seat": UNCHECKED_SEATS, "treasurers_seat": TREASURERS_TO_ASK})
    jobs.fill(app, {APPLY_JOB: apply_version})
    daily_jobs.fill(app, {"bodies.warn_of_term_ends": warn_of_term_ends})
    add_request_kinds(app, SEAT_FACTS)
    allow_stand_ins(app, SEAT_FACTS, ask_about_seat)
