"""Votes as other records embed them: many at once, in a bounded number of statements."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime

from sqlalchemy import Row, Select, or_, select

from govern.extensions import db
from govern.voting.votes import signals
from govern.voting.votes.models import Motion, Vote
from govern.voting.votes.queries.lists import in_state
from govern.voting.votes.queries.notes import Notes, list_notes
from govern.voting.votes.queries.votes import VoteDetail, select_details
from govern.voting.votes.rules.lifecycle import VoteState

MOST_OFFERED = 50


@dataclass(frozen=True, slots=True)
class Embedded:
    """A vote inside another record. ``options``: who or what can be chosen, where it is no motion."""

    detail: VoteDetail
    notes: Notes
    options: Sequence[str] = ()


def list_embedded(vote_ids: Collection[int]) -> dict[int, Embedded]:
    """Return these votes by id, each with its notes and, for an election, its options."""
    if not vote_ids:
        return {}
    statement = select_details().where(Vote.id.in_(vote_ids)).order_by(Vote.id)
    details = {row.Vote.id: VoteDetail.of(row) for row in db.session.execute(statement)}
    notes = list_notes(vote_ids)
    options: dict[int, list[str]] = {}
    for name, kind in signals.vote_kinds.all().items():
        ids_of_kind = [key for key, detail in details.items() if detail.vote.kind is name]
        if ids_of_kind:
            options |= kind.list_options(ids_of_kind)
    return {key: Embedded(detail, notes[key], options.get(key, ())) for key, detail in details.items()}


def list_votes_of_body(body_id: int, taken: Select[int], since: datetime) -> Sequence[Row[int, str]]:
    """(vote key, title) of the votes of a body that were not withdrawn, newest first, at most fifty.

    ``taken``: keys of those that are left out, as are all that closed before ``since``.
    """
    statement = (
        select(Vote.id, Motion.shown_title.label("title"))
        .join(Motion, Motion.id == Vote.motion_id)
        .where(Vote.body_id == body_id, ~in_state(VoteState.WITHDRAWN), Vote.id.not_in(taken))
        .where(or_(Vote.closes_at.is_(None), Vote.closes_at >= since), ~Vote.recorded)
        .order_by(Vote.id.desc())
        .limit(MOST_OFFERED)
    )
    return db.session.execute(statement).all()
