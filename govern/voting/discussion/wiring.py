"""What this package adds to the application."""

from flask import Flask

from govern.overview.routes.dossiers import Before
from govern.overview.signals import before_vote, exporting, pending
from govern.services.attachments.signals import holders
from govern.services.audit.signals import checks
from govern.voting.discussion.actions.amendments import follow_text, left_in_text, reopen_amendment, settle_by_vote
from govern.voting.discussion.actions.comments import tell_departments
from govern.voting.discussion.handlers import AMENDMENTS
from govern.voting.discussion.queries import check_comments, check_discussed, export_discussion, pending_items
from govern.voting.discussion.routes import bp
from govern.voting.discussion.routes.comments import PAPERS, tell_discussion, tell_unanswered
from govern.voting.votes.routes.ballots import PagePart
from govern.voting.votes.signals import (
    amendments,
    announced,
    annulled,
    before_opening,
    declared,
    opening_parts,
    reworded,
    title_links,
    withdrawn,
)


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    announced.connect(app, tell_departments)
    reworded.connect(app, follow_text)
    withdrawn.connect(app, reopen_amendment)
    before_opening.connect(app, check_discussed)
    amendments.fill(app, AMENDMENTS)
    declared.connect(app, settle_by_vote)
    annulled.connect(app, left_in_text)
    title_links.fill(app, {"discussion": PagePart("discussion/link.html")})
    opening_parts.fill(app, {"discussion": PagePart("discussion/unanswered.html", tell_unanswered)})
    before_vote.fill(app, {"discussion": Before("discussion/summary.html", "discussion/paper.html", tell_discussion)})
    holders.fill(app, {"comment": PAPERS})
    pending.connect(app, pending_items)
    exporting.connect(app, export_discussion)
    checks.connect(app, check_comments)
