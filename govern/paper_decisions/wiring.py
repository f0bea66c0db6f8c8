"""What this package adds to the application."""

from flask import Flask

from govern.paper_decisions.actions.meetings import close_record
from govern.paper_decisions.pending import DECISIONS_TO_CONFIRM, MINUTES_TO_ADD, make_passed_over_items
from govern.paper_decisions.queries import find_entry_document
from govern.paper_decisions.routes.blueprint import bp, meetings_bp
from govern.paper_decisions.routes.confirming import MINUTES
from govern.paper_decisions.routes.questions import ask_about_record, ask_about_undo
from govern.paper_decisions.second_person import PAPER_UNDO, PAPER_VOTE
from govern.pending import rare_items
from govern.people.accounts.routes.requests import add_request_kinds
from govern.people.accounts.routes.stand_in import allow_stand_ins
from govern.services.attachments.signals import holders
from govern.voting.votes.signals import closed_to_others


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    app.add_template_global(find_entry_document)
    app.register_blueprint(meetings_bp)
    holders.fill(app, {"paper_vote": MINUTES})
    rare_items.fill(app, {"passed_over": make_passed_over_items()})
    rare_items.fill(app, {"paper_minutes": MINUTES_TO_ADD, "meeting_decisions": DECISIONS_TO_CONFIRM})
    add_request_kinds(app, PAPER_VOTE, PAPER_UNDO)
    allow_stand_ins(app, PAPER_VOTE, ask_about_record)
    allow_stand_ins(app, PAPER_UNDO, ask_about_undo)
    closed_to_others.connect(app, close_record)
