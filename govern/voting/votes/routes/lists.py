"""The list of votes, and its export."""

from typing import Any

from flask import request
from flask_babel import gettext as _
from sqlalchemy import Row
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel import clock
from govern.services.cluster.queries import get_cluster, today_here
from govern.services.files.routes import send_table
from govern.voting.votes import signals
from govern.voting.votes.models import Vote
from govern.voting.votes.queries.lists import VIEWS, VoteFilter, votes_statement
from govern.voting.votes.queries.turnouts import list_turnouts
from govern.voting.votes.routes import labels
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.rules.access import may_list_votes, may_manage_votes
from govern.voting.votes.rules.lifecycle import Room, VoteState, state_of
from govern.web import paging
from govern.web.access import allow, any_role, reader
from govern.web.pages import page
from govern.web.sheets import Cell


@bp.get("/")
@allow(may_list_votes)
def index() -> Response:
    """List the votes that the reader may see, page by page, each with whether they have voted."""
    chosen = _read_filter()
    votes = votes_statement(reader(), chosen)
    if chosen.view == "open":
        statement, backwards = paging.keyset_by_time(votes, Vote.closes_at, Vote.id, soonest_first=True)
    else:
        statement, backwards = paging.keyset(votes, Vote.id)
    rows = paging.cut(db.session.execute(statement).all(), backwards=backwards, key="key")
    open_votes = [row.Vote for row in rows.rows if state_of(row.Vote, clock.now()) is VoteState.OPEN]
    return page(
        "votes/index.html",
        # Papers and hands that are only added up leave no ballots to count before the vote closes.
        turnouts=list_turnouts({vote.id: vote.rule for vote in open_votes if vote.room in {None, Room.PHONES}}),
        fragment="list",
        chosen=chosen,
        found=rows,
        vote_labels=labels,
        state_of=lambda vote: state_of(vote, clock.now()),
        own=_own_ballot_tag,
        **list_frame(chosen.view),
    )


def list_frame(view: str) -> dict[str, Any]:
    return {"view": view, "may_manage": any_role(may_manage_votes), "others": signals.kind_pages.all().values()}


def _read_filter() -> VoteFilter:
    view = request.args.get("view", "open")
    return VoteFilter(view if view in VIEWS else "all", request.args.get("q", "").strip())


@bp.get("/export")
@allow(may_list_votes)
def export() -> Response:
    """All pages of the list as it is filtered, for spreadsheets."""
    zone = clock.zone_of(get_cluster().zone)
    head = [_("Question"), _("Decision"), _("Body"), _("Status"), _("Closes"), _("You")]
    rows: list[list[Cell]] = [
        [
            row.title,
            row.number or "",
            row.body_name,
            labels.tag_of(row.Vote, row.outcome).word,
            row.Vote.closes_at.astimezone(zone) if row.Vote.closes_at else "",
            # The tag's word, without its colour.
            _own_ballot_tag(row)[1],
        ]
        for row in db.session.execute(votes_statement(reader(), _read_filter()))
    ]
    return send_table(f"votes-{today_here()}", head, rows)


def _own_ballot_tag(row: Row[Any]) -> tuple[str, str]:
    """Return colour and word of the tag that says whether the reader has voted; empty for somebody off the roll."""
    if row.Elector is None:
        return "", ""
    if row.Elector.recused:
        return "mute", _("Conflict of interest")
    if not row.Elector.entitled:
        return "mute", _("No voting rights")
    if row.ballot_at:
        return "ok", _("Voted")
    if state_of(row.Vote, clock.now()) is VoteState.OPEN:
        return "warn", _("Not yet voted")
    return "mute", _("Did not vote")
