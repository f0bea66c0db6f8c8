"""What this package adds to the application."""

from flask import Flask

from govern.pending import pending_items
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks
from govern.voting.discussion.actions.amendments import reopen_amendment, settle_by_vote
from govern.voting.discussion.actions.annulling import undo_amendment
from govern.voting.discussion.actions.consultation import tell_departments, tell_departments_of_withdrawal
from govern.voting.discussion.actions.rewording import follow_text
from govern.voting.discussion.handlers import AMENDMENTS
from govern.voting.discussion.pending import list_pending_items
from govern.voting.discussion.queries.checks import check_comments
from govern.voting.discussion.queries.exports import export_discussion
from govern.voting.discussion.queries.forum import check_amended_document, check_discussed
from govern.voting.discussion.routes.blueprint import bp
from govern.voting.discussion.routes.papers import PAPERS
from govern.voting.discussion.routes.summaries import describe_discussion, describe_unanswered
from govern.voting.votes.queries.dossiers import DossierSection
from govern.voting.votes.routes.page_parts import PagePart
from govern.voting.votes.signals import (
    amendment_decided,
    amendments,
    announced,
    annulled,
    before_opening,
    before_vote,
    exporting,
    opening_parts,
    reworded,
    title_links,
    withdrawn,
    withdrawn_by_hand,
)


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    announced.connect(app, tell_departments)
    reworded.connect(app, follow_text)
    withdrawn.connect(app, reopen_amendment)
    withdrawn_by_hand.connect(app, tell_departments_of_withdrawal)
    before_opening.connect(app, check_discussed, check_amended_document)
    amendments.fill(app, AMENDMENTS)
    amendment_decided.connect(app, settle_by_vote)
    annulled.connect(app, undo_amendment)
    title_links.fill(app, {"discussion": PagePart("discussion/link.html")})
    opening_parts.fill(app, {"discussion": PagePart("discussion/unanswered.html", describe_unanswered)})
    before_vote.fill(
        app, {"discussion": DossierSection("discussion/summary.html", "discussion/paper.html", describe_discussion)}
    )
    holders.fill(app, {"comment": PAPERS})
    exporting.connect(app, export_discussion)
    checks.connect(app, check_comments)
    pending_items.connect(app, list_pending_items)
