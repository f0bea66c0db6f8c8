"""A vote that ends while somebody fills in a ballot: the page warns, and what was written is not lost."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from flask import jsonify, request
from flask_babel import gettext as _
from flask_babel import lazy_gettext as _l
from werkzeug.wrappers import Response

from govern.extensions import db
from govern.kernel import clock
from govern.kernel.local_time import time_here
from govern.people.accounts.routes.session import outlasts_vote
from govern.voting.votes import signals
from govern.voting.votes.forms.ballots import CHOICES, read_choice
from govern.voting.votes.queries.votes import VoteDetail, get_vote_detail
from govern.voting.votes.routes.blueprint import bp
from govern.voting.votes.routes.for_others import list_others
from govern.voting.votes.rules.access import may_see_vote
from govern.voting.votes.rules.lifecycle import TooLateError, VoteState
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.pages import page

BALLOT_FIELDS = {
    "choice": _l("Vote"),
    "reason": _l("Reason"),
    "mandate": _l("Member's resolution number"),
}


@bp.get("/<int:vote_id>/deadline")
@allow(may_see_vote, vote=get_vote_detail)
@outlasts_vote
def deadline(vote: VoteDetail) -> Response:
    """Tell the script of an open ballot page, as JSON, whether the vote is still open and until when.

    The server's time is sent too, because it decides and the reader's clock may be wrong.
    """
    closes_at = vote.vote.closes_at
    return jsonify(
        open=vote.state is VoteState.OPEN,
        now=clock.now().isoformat(),
        closes=closes_at.isoformat() if closes_at else None,
        shown=formats.current().closing_text(closes_at) if closes_at else "",
        told=describe_end(vote),
    )


def describe_end(vote: VoteDetail) -> str:
    """``This vote closed on Fri 18 Dec 2026, 15:20``."""
    if vote.state is VoteState.WITHDRAWN:
        return str(_("This vote was withdrawn"))
    if vote.vote.closes_at is None:
        return ""
    return str(_("This vote closed on %(moment)s", moment=formats.current().closing_text(vote.vote.closes_at)))


def or_too_late(view: Callable[..., Any]) -> Callable[..., Any]:
    """Decorate a view that takes a ballot: one that comes after the end is shown to its writer, and not lost."""

    @wraps(view)
    def guarded(**url_values: Any) -> Any:
        try:
            return view(**url_values)
        except TooLateError as late:
            db.session.rollback()
            # The decorated views name the vote's key in one of these two ways.
            vote = get_vote_detail(url_values.get("vote_id") or url_values["ballot_id"])
            if not may_see_vote(actor(), vote):
                raise
            now = time_here(clock.now())
            came = f"{formats.current().day(now)}, {now:%H:%M:%S}"
            values: dict[str, Any] = {
                "title": describe_end(vote),
                "told": str(late),
                "came": came,
                "written": _list_written(vote),
            }
            return page("votes/late.html", fragment="main", status=409, vote=vote, **values)

    return outlasts_vote(guarded)


def _list_written(vote: VoteDetail) -> list[tuple[str, str]]:
    """Return what a ballot that came too late said, as (label, text), to show to its writer. It is not stored."""
    found = _read_answers()
    # Ballots for other members were sent with it. The fields of each have a prefix of their own.
    if "all" in request.form:
        for other in list_others(vote):
            answers = _read_answers(f"{other.place}-")
            found += [(f"{other.elector.label}: {name}", text) for name, text in answers]
    # An election reads its own fields.
    if kind := signals.kind_pages.find(vote.vote.kind):
        found += kind.written(vote)
    return [(name, text) for name, text in found if text]


def _read_answers(prefix: str = "") -> list[tuple[str, str]]:
    sent = {field: request.form.get(prefix + field, "").strip() for field in BALLOT_FIELDS}
    if choice := read_choice(sent["choice"]):
        sent["choice"] = str(CHOICES[choice])
    return [(str(name), sent[field]) for field, name in BALLOT_FIELDS.items()]
