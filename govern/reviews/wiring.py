"""What this package adds to the application."""

from flask import Flask

from govern.pending import pending_items
from govern.people.accounts.routes.requests import add_request_kinds
from govern.people.accounts.routes.stand_in import allow_stand_ins
from govern.people.accounts.signals import address_corrected
from govern.reviews.actions.annulments import withdraw_reviews
from govern.reviews.actions.clocks import restore_days, start_reviews
from govern.reviews.mails.news import mail_silence_changed
from govern.reviews.mails.notices import NOTICE, REPLY, rewrite_notice, rewrite_reply
from govern.reviews.pending import list_pending_items
from govern.reviews.queries.checks import check_ends, check_record
from govern.reviews.queries.liaisons import list_unreachable
from govern.reviews.routes.blueprint import bp
from govern.reviews.routes.briefs import enclose_brief, enclose_file_of_reply
from govern.reviews.routes.certificates import KINDS
from govern.reviews.routes.entries import ask_about_letter
from govern.reviews.rules.letters import LETTER_PLACE
from govern.reviews.second_person import ENTERED_LETTER, bar_conflicted
from govern.services.audit.signals import checks
from govern.services.cluster.signals import silence_changed
from govern.services.documents.signals import kinds
from govern.services.notifications.signals import enclosures, rewriters
from govern.voting.votes.queries.briefs import BRIEF
from govern.voting.votes.signals import annulled, settled, unreachable_departments


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    settled.connect(app, start_reviews)
    annulled.connect(app, withdraw_reviews)
    address_corrected.connect(app, restore_days)
    silence_changed.connect(app, mail_silence_changed)
    unreachable_departments.fill(app, list_unreachable)
    rewriters.fill(app, {NOTICE: rewrite_notice, REPLY: rewrite_reply})
    enclosures.fill(app, {BRIEF: enclose_brief, LETTER_PLACE: enclose_file_of_reply})
    add_request_kinds(app, ENTERED_LETTER)
    allow_stand_ins(app, ENTERED_LETTER, ask_about_letter)
    app.add_template_global(bar_conflicted)
    kinds.fill(app, KINDS)
    checks.connect(app, check_ends, check_record)
    pending_items.connect(app, list_pending_items)
