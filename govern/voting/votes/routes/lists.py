"""Lists of votes."""

from typing import Any

from flask import Response, request
from flask_babel import gettext as _
from sqlalchemy import Row
from werkzeug.wrappers import Response as File

from govern.extensions import db
from govern.kernel import clock
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_table
from govern.voting.votes import signals
from govern.voting.votes.queries.lists import VIEWS, VOTE_KEY, VoteFilter, votes_statement
from govern.voting.votes.routes import bp, words
from govern.voting.votes.rules.access import may_manage, may_read
from govern.voting.votes.rules.course import VoteState, state_of
from govern.web import paging
from govern.web.access import actor, allow
from govern.web.pages import page
from govern.web.sheets import Cell


@bp.get("/")
@allow(may_read)
def index() -> Response:
    """Votes this person may see, newest first."""
    chosen = _chosen()
    statement, backwards = paging.keyset(votes_statement(actor(), chosen), VOTE_KEY)
    rows = paging.cut(db.session.execute(statement).all(), backwards=backwards, key="key")
    return page(
        "votes/index.html",
        fragment="list",
        chosen=chosen,
        found=rows,
        words=words,
        state_of=lambda vote: state_of(vote, clock.now()),
        own=_own,
        may_manage=may_manage(actor()),
        others=signals.kind_pages.all().values(),
    )


def _chosen() -> VoteFilter:
    view = request.args.get("view", "open")
    return VoteFilter(view if view in VIEWS else "all", request.args.get("q", "").strip())


@bp.get("/export")
@allow(may_read)
def export() -> File:
    """All pages of the list as it is filtered, for spreadsheets."""
    zone = clock.zone_of(get_cluster().zone)
    head = [_("Question"), _("Decision"), _("Body"), _("State"), _("Closes"), _("You")]
    rows: list[list[Cell]] = [
        [
            row.title,
            row.number or "",
            row.body_name,
            words.tag_of(row.Vote, row.outcome)[1],
            row.Vote.closes_at.astimezone(zone) if row.Vote.closes_at else "",
            _own(row)[1],
        ]
        for row in db.session.execute(votes_statement(actor(), _chosen()))
    ]
    return send_table(f"votes-{today_here()}", head, rows)


def _own(row: Row[Any]) -> tuple[str, str]:
    """Whether the reader has voted: kind of tag and word; no word where it is not called."""
    if row.Elector is None:
        return "", ""
    if row.Elector.recused:
        return "mute", _("Conflict of interest")
    if not row.Elector.entitled:
        return "mute", _("No vote")
    if row.ballot_at:
        return "ok", _("Voted")
    if state_of(row.Vote, clock.now()) is VoteState.OPEN:
        return "warn", _("Not voted yet")
    return "mute", _("Did not vote")
