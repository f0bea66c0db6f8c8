"""What this package adds to the application."""

from typing import Any

from flask import Flask

from govern.moving_in.actions import drop_forgotten_uploads
from govern.moving_in.kinds.decisions import DECISIONS, follow_paper_vote
from govern.moving_in.kinds.elections import ELECTION
from govern.moving_in.kinds.mandates import MANDATES
from govern.moving_in.kinds.offices import OFFICES, is_any_elected_on_paper
from govern.moving_in.kinds.open_items import OPEN_ITEMS
from govern.moving_in.kinds.tasks import TASKS
from govern.moving_in.routes.blueprint import bp
from govern.moving_in.signals import TableKind, table_kinds
from govern.paper_decisions.signals import taken_back
from govern.people.accounts.signals import any_elected
from govern.services.jobs.signals import daily_jobs
from govern.voting.votes.signals import matter_kinds

KINDS: tuple[TableKind[Any], ...] = (
    OFFICES,
    OPEN_ITEMS,
    MANDATES,
    TASKS,
    DECISIONS,
)


def register(app: Flask) -> None:
    app.register_blueprint(bp)
    any_elected.connect(app, is_any_elected_on_paper)
    daily_jobs.fill(app, {"moving_in.drop_uploads": drop_forgotten_uploads})
    matter_kinds.fill(app, {"election": ELECTION})
    taken_back.connect(app, follow_paper_vote)
    # A feature that is left out has no pages, and so no table either.
    table_kinds.fill(app, {kind.key: kind for kind in KINDS if kind.list_page in app.view_functions})
