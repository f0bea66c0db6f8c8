"""A vote that ends while somebody fills in its ballot: what was written is not lost."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from flask import Response, jsonify, request
from flask_babel import gettext as _
from flask_babel import lazy_gettext as lazy

from govern.extensions import db
from govern.kernel import clock
from govern.voting.votes import signals
from govern.voting.votes.forms import CHOICES, read_choice
from govern.voting.votes.queries.records import VoteDetail, get_sheet
from govern.voting.votes.routes import bp, words
from govern.voting.votes.routes.beside import list_others
from govern.voting.votes.rules.access import may_see
from govern.voting.votes.rules.course import TooLateError, VoteState
from govern.web import formats
from govern.web.access import actor, allow
from govern.web.pages import page

WRITTEN = {
    "choice": lazy("Vote"),
    "reason": lazy("Reason"),
    "mandate": lazy("Number of the resolution"),
}


@bp.get("/<int:vote_id>/deadline")
@allow(may_see, vote=get_sheet)
def deadline(vote: VoteDetail) -> Response:
    """Whether the vote is open and until when, for an open page: the clock that counts is this one."""
    closes_at = vote.vote.closes_at
    return jsonify(
        open=vote.state is VoteState.OPEN,
        now=clock.now().isoformat(),
        closes=closes_at.isoformat() if closes_at else None,
        shown=formats.current().closing_text(closes_at) if closes_at else "",
        told=ended(vote),
    )


def ended(vote: VoteDetail) -> str:
    """``This vote closed on Fri 18 Dec 2026, 15:20``."""
    if vote.state is VoteState.WITHDRAWN:
        return str(_("This vote was withdrawn"))
    if vote.vote.closes_at is None:
        return ""
    return str(_("This vote closed on %(moment)s", moment=formats.current().closing_text(vote.vote.closes_at)))


def or_too_late(view: Callable[..., Any]) -> Callable[..., Any]:
    """For a view that takes a ballot: one that comes after the end is shown again, with the way to the vote."""

    @wraps(view)
    def kept(**given: Any) -> Any:
        try:
            return view(**given)
        except TooLateError as late:
            db.session.rollback()
            vote = get_sheet(given.get("vote_id") or given["ballot_id"])
            if not may_see(actor(), vote):
                raise
            now = clock.now().astimezone(formats.current().zone)
            came = f"{formats.current().day(now)}, {now:%H:%M:%S}"
            shown: dict[str, Any] = {"title": ended(vote), "told": str(late), "came": came, "written": _written(vote)}
            return page("votes/late.html", status=409, vote=vote, words=words, **shown)

    return kept


def _written(vote: VoteDetail) -> list[tuple[str, str]]:
    """What the ballot said, a line for each field or option: it is shown to its writer and kept nowhere.

    Those for other members that were sent beside it are shown too.
    """
    found = _answers()
    if "all" in request.form:
        for other in list_others(vote):
            answers = _answers(f"{other.place}-")
            found += [(f"{other.elector.label}: {name}", text) for name, text in answers]
    if kind := signals.kind_pages.find(vote.vote.kind):
        found += kind.written(vote)
    return [(name, text) for name, text in found if text]


def _answers(prefix: str = "") -> list[tuple[str, str]]:
    sent = {field: request.form.get(prefix + field, "").strip() for field in WRITTEN}
    if choice := read_choice(sent["choice"]):
        sent["choice"] = str(CHOICES[choice])
    return [(str(name), sent[field]) for field, name in WRITTEN.items()]
